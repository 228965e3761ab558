import EaselSiteAPI

extension Services {
  /// The services of a site on this machine.
  package static func local(_ site: LocalSiteService) -> Services {
    let directory = site.directory
    return Services(
      site: site, planner: LocalPlanService(directory), versions: LocalVersionService(directory),
      content: LocalContentService(directory: directory), transfers: LocalTransferService(directory),
      hosts: LocalHostService(directory), invitations: LocalInvitationService(directory),
      accounts: LocalAccountService(directory), manifests: YAMLManifestService(directory: directory),
      profiles: LocalProfileService(directory: directory),
      files: LocalFileService(), drafts: Drafts(directory))
  }
}
