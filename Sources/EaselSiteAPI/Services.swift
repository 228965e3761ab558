/// The services of one site. They can be called from any thread and throw `EaselError`.
package struct Services: Sendable {
  package let site: any SiteService
  package let planner: any PlanService
  package let versions: any VersionService
  package let content: any ContentService
  package let transfers: any TransferService
  package let hosts: any HostService
  package let invitations: any InvitationService
  package let accounts: any AccountService
  package let manifests: any ManifestService
  package let profiles: any ProfileService
  package let files: any FileService
  package let drafts: any DraftStore

  package init(
    site: any SiteService, planner: any PlanService, versions: any VersionService, content: any ContentService,
    transfers: any TransferService, hosts: any HostService, invitations: any InvitationService,
    accounts: any AccountService,
    manifests: any ManifestService, profiles: any ProfileService, files: any FileService, drafts: any DraftStore
  ) {
    self.site = site
    self.planner = planner
    self.versions = versions
    self.content = content
    self.transfers = transfers
    self.hosts = hosts
    self.invitations = invitations
    self.accounts = accounts
    self.manifests = manifests
    self.profiles = profiles
    self.files = files
    self.drafts = drafts
  }
}
