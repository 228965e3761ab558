/// The codes of Easel's own errors. Scripts depend on them: add one, but never rename one. docs/reference/errors.md explains each.
package enum ErrorCode: String, Sendable, CaseIterable {
  case accountExists, accountInUse, addressInUse, addressNotOnHost, addressTaken, adopted, adoptedByAnotherSite
  case agentBinaryMismatch, agentBinaryMissing, agentError, agentMissing, agentNotRestarted, agentOfImage
  case agentOutdated, agentRestarting, alreadyExists, ambiguous, ambiguousDisk, anotherHost, answersNotFound
  case archiveInvalid, authenticationFailed, backupDamaged, backupIncomplete, backupOfAnotherCluster
  case backupVersionDiffers, badHostName, badInterval, badRegistration, badRequest, badWorld, beingDeleted, beingMoved
  case binaryFile, boxBusy, buildFailed, builtInProfile, changedInCluster, chartNotFound, clusterAPIObject
  case clusterClass, clusterExists, clusterLost, componentsInvalid, conflict, connectionLost, contentBusy
  case contentChanged, contentDigest, contentDiskFull, contentFileTooLarge, contentIncomplete, contentInUse
  case contentInvalid, contentMediumGone, contentMissing, contentNotWritable, contentOutside, contentRefused
  case contentUnreadable, contentUnsigned, contentUnwritable, contractMismatch, controlPlaneSize, copiesLost, corrupt
  case credentialsExpire, credentialsRefused, dataAtRisk, definitionDamaged, definitionExists, definitionNotFound
  case definitionUnreadable, differentClusters, digestDiffers, directoryNotEmpty, diskFull, disruptionBudget
  case distributionUnknown, downgrade, downloadFailed, duplicateField, duplicateHost, duplicateLayer
  case duplicateManifest, duplicateMirror, duplicateObject, duplicatePool, duplicateProfile, duplicateRegistry
  case duplicateTaint, duplicateVariable, endpointFixed, endpointWouldBeLost, engineEnded, engineHindered
  case engineLockFailed, engineNotStarted, expired, fileBusy, fileNotWritten, fileUnreadable, folderExists
  case foreignOwner, forgeBusy, gatewayFailed, gatewayInUse, gatewayUnreadable, hasQuorum, helmFailed, helmMissing
  case hostChange, hostClaimed, hostExists, hostFree, hostInOtherCluster, hostInUse, hostKeyChanged, hostKeyDiffers
  case hostKeyUnknown, hostNotEligible, hostRejected, hostRemoved, hostSimulated, hostsOmitted, hostUnreachable
  case imageDiffers, imageInvalid, imageNotFound, imageOfProfile, imagesIncomplete, imagesUnknown, imageTooLarge
  case imageUnchanged, incompleteManifest, indexIncomplete, interrupted, invalid, invalidAddress, invalidAnswer
  case invalidArgument, invalidCertificate, invalidChart, invalidCIDR, invalidCode, invalidCredentials
  case invalidDefinition, invalidEndpoint, invalidFlag, invalidHostKey, invalidImage, invalidJournal, invalidKey
  case invalidLabel, invalidLayer, invalidLock, invalidLogin, invalidManifest, invalidName, invalidPack, invalidPatch
  case invalidPath, invalidPort, invalidProfile, invalidRegistry, invalidReplicas, invalidRollout, invalidServer
  case invalidSetting, invalidSiteAddress, invalidSSH, invalidTaint, invalidURL, invalidValue, invalidValues
  case invalidVariable, invalidVersion, invalidYAML, invitationClosed, invitationNotFound, keyExists, keyExposed
  case keyMissing, keyNotFound, keyOfTunnel, keyReused, keysInDefinition, kindMissing, kubeadmFailed, kustomization
  case lastControlPlane, layerMissing, layerOrder, leadershipLost, leaseLost, libcurlMissing, lockMismatch
  case loginFailed, loginMissing, managementInUse, maskedValue, memberUnhealthy, memoryMissing, missingCredentials
  case missingDependency, missingField, missingValue, missingVariables, nameTaken, needsLocalSite, needsRoot
  case negativeNumber, networkFixed, networkNotSupported, networkTooSmall, newerBackup, newerContent, newerSchema
  case newerState, noAccount, noAcknowledgement, noAddOnLogs, noAddress, noBackup, noBackupFiles, noCertManager
  case noChoices, noClusterAPI, noContext, noControlFolder, noCredentials, noDisk, noHost, noHostKey, noHostLogs
  case noHostUsage, noImage, noJournal, noKubeadmControlPlane, noKubeconfig, noLayers, noMajority, noManagement, noNAT
  case noNetworkLayer, noObjects, noPassphrase, noPassword, noPowerButton, noRole, noSecrets, noSite, noSpaceForImage
  case noSpareMachine, noSuchBackup, noSuchHost, noSuchLog, noSuchMethod, noSuchObject, noSuchOperation, noSuchPack
  case noSuchProfile, noSuchStep, noSuchTask, noSurvivor, notAbortable, notABox, notAbsolute, notAcknowledged
  case notAllowed, notAMember, notAnAddOnProfile, notApplicable, notCarriedOver, notConfirmed, notCopied, notDeleted
  case noTerminal, notEstablished, notFollowed, notFound, notHealthy, nothingImported, nothingToAccept
  case nothingToRepair, notInEnvironment, notInitialized, notIssued, notItsOwnManager, notJoined, notLeaving
  case notListed, notLocked, notManaged, notMoving, notObserved, notOff, notOneCluster, notOverSSH, notOwned, notOwner
  case notPalette, notPending, notRunning, notSaved, notSeen, notSkippable, notStopped, notText, noTunnelPort, notYet
  case noUnit, noVersion, operationAborted, operationEnded, operationFailed, operationRunning, operationStopped
  case otherAccount, otherCluster, otherMove, outOfMemory, outputUnreadable, outsideFolder, overlap
  case ownedByAnotherSite, packsConflict, paletteExport, passphrasesDiffer, patternFailed, paused, permanent
  case permissionsMissing, planInputInvalid, planSuperseded, poolMissing, profileFolder, profileInUse, profileMissing
  case profileNotFound, programFailed, protocolDiffers, providerMissing, providersNotReady, providersOutdated
  case pushFailed, quorumAtRisk
  case quorumLost, readOnly, readOnlyUsr, releaseDiffers, releaseTooLarge, removesControlPlane, reservedLabel
  case reservedName, reservedSetting, roleRequired, rolloutUnderWay, runnerNotRunning, sameCluster, secretDamaged
  case secretInDefinition, secretsLost, settingsNotKept, severalClusters, severalFreeHosts, signatureInvalid
  case simulated, simulatedSite, siteExists, siteGone, siteKeyFailed, siteKeyOpen, siteKeyRefused, siteKeyUnreadable
  case siteMissing, siteOnBox, siteReplaced, skipsMinor, sourceLost, sourceNotTrusted, sourcesUnreadable, stillOwned
  case storeBusy, storeFailed, subnetDiffers, sudoNotAllowed, sudoPasswordNeeded, sudoPasswordWrong, systemDiffers
  case takenOver, taskInputInvalid, templateExists, templateMissing, timedOut, timeout, tooLarge, toolMissing
  case tooManyHosts, tooManyObjects, tooManyQueries, tooManyRequests, tooManyUpstreams, transferStopped, truncated
  case trustUnreadable, unbelievableEpoch, unexpected, unknownAccount, unknownAddOn, unknownArgument
  case unknownAuthProvider, unknownCluster, unknownContext, unknownDistribution, unknownEnvironment, unknownField
  case unknownHost, unknownKind, unknownMachine, unknownManagement, unknownOperation, unknownOption, unknownPool
  case unknownProfile, unknownRegistry, unknownRequest, unknownStep, unknownTask, unknownType, unknownUser
  case unknownVariable, unknownVerb, unknownVersion, unknownWorkflow, unreachable, unreadable, unreadableFile
  case unsafeDirectory, untrusted, unusedField, unwritableFolder, usage, verbWithoutPlan, versionNotAllowed
  case versionNotFound, versionNotSupported, versionOfImage, versionTooOld, versionUnsupported, waitingForControlPlane
  case wantedUnreadable, wrongArchitecture, wrongDigest, wrongEnvironment, wrongPassphrase, wrongPassword
  case wrongThumbprint, wrongTransport, wrongType
  case copyFailed, notDelivered, nothingToPatch, notSchedulable, notScheduled, noWindow
  case branchRewound, cannotManage, fingerprintDiffers, fleetBusy
  case fleetConflict, forgedOrder, forgedReport, invalidOrder, noFleet
  case notASigner, otherFleet, repositoryLost, repositoryUnreachable, rolloutRunning, stickDamaged, unknownSite
  case invalidRelease, notKubeadm, onlyWatched, siteUpgrading, targetFailed, unknownVolume
  case upgradeFailed, volumeNotCovered, volumeNotRestored, volumeNotSaved
  case apiDown = "APIDown"
  case apiNotAnswering = "APINotAnswering"
  case sshMissing = "SSHMissing"

  /// As it is printed: `HostClaimed`.
  package var text: String { rawValue.prefix(1).uppercased() + rawValue.dropFirst() }
}
