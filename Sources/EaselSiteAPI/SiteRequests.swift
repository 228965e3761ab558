package enum SiteRequests {
  /// Every request of the site API.
  package static let all: [any SiteRequest.Type] = [
    GetSnapshot.self, GetSummary.self, Ping.self, ListEvents.self, ListAuditRecords.self, VerifyAudit.self,
    ListTasks.self, GetTaskLog.self, GetEngine.self, StartEngine.self, PollCluster.self, PlanChanges.self,
    SubmitChanges.self, CheckOnServer.self, StoreLayers.self, ListUnits.self, GetUsage.self, GetUnitLog.self,
    ProbeHost.self, ScanHostKey.self, ResolveHosts.self, ConfirmHostKey.self, RelocateHost.self, InstallAgent.self,
    GetSiteKey.self, SetSiteKey.self, Invite.self, ListInvitations.self, PrepareAcceptance.self, RejectHost.self,
    RevokeInvitation.self, AnswerGateway.self, GetMonitoring.self, ListWorkloads.self, GetPodLog.self,
    CheckNetwork.self,
    GetAddOnLog.self, ListClusterObjects.self, CheckUpgrade.self,
    CollectSupportFiles.self, GetKubeconfig.self, IssueCredential.self, ImportKubeconfig.self, MatchesLogin.self,
    SurveyCluster.self,
    SurveyHost.self, SurveyObjects.self, ListChoices.self, CheckAccount.self, CheckEnvironment.self,
    PrepareManagement.self, ListProviderImages.self, ListVersions.self, ListPublishedVersions.self, ResolveVersion.self,
    EstimateDownload.self, GetContent.self, GetContentSettings.self, VerifyContentFile.self, VerifyContent.self,
    AddContent.self, PullContent.self, GetWantedContent.self, SignContent.self, GetProfile.self, TrustKey.self,
    DistrustKey.self, AllowSources.self, DenySources.self, RemoveContent.self, CreateSite.self, LoadSite.self,
    BackUpSite.self,
    RestoreSite.self, ExportBackup.self, CheckSite.self, RecordUserChange.self, CreateBackupKey.self,
    TestNotifications.self, VerifyBackups.self, JoinFleet.self, SyncFleet.self, ApproveOrder.self,
    ResolveDifferences.self, SetFleetMode.self, LeaveFleet.self, UpgradeSite.self, GetSiteRelease.self,
    PackRelease.self,
  ]

  /// Those that declare their verb.
  package static let commands = all.compactMap { $0.asCommand }
}
