/// The codes of Easel's own errors. Scripts depend on them: add one, but never rename one. docs/errors.md is generated from this.
package enum ErrorCode: String, Sendable, CaseIterable {
  case accountExists, accountInUse, addressInUse, addressNotOnHost, addressTaken, adopted, adoptedByAnotherSite
  case agentBinaryMismatch, agentBinaryMissing, agentError, agentMissing, agentNotRestarted, agentOfImage
  case agentOutdated, agentRestarting, alreadyExists, ambiguous, ambiguousDisk, anotherHost, answersNotFound
  case archiveInvalid, authenticationFailed, backupDamaged, backupIncomplete, backupOfAnotherCluster
  case backupVersionDiffers, badHostName, badInterval, badRegistration, badWorld, beingDeleted, beingMoved, binaryFile
  case boxBusy, buildFailed, builtInProfile, changedInCluster, chartNotFound, clusterAPIObject, clusterClass
  case clusterExists, clusterLost, componentsInvalid, conflict, connectionLost, contentBusy, contentChanged
  case contentDigest, contentDiskFull, contentFileTooLarge, contentIncomplete, contentInUse, contentInvalid
  case contentMediumGone, contentMissing, contentNotWritable, contentOutside, contentRefused, contentUnreadable
  case contentUnsigned, contentUnwritable, contractMismatch, controlPlaneSize, copiesLost, corrupt, credentialsExpire
  case credentialsRefused, definitionDamaged, definitionExists, definitionNotFound, definitionUnreadable
  case differentClusters, digestDiffers, directoryNotEmpty, diskFull, disruptionBudget, distributionUnknown, downgrade
  case downloadFailed, duplicateField, duplicateHost, duplicateLayer, duplicateManifest, duplicateMirror
  case duplicateObject, duplicatePool, duplicateProfile, duplicateRegistry, duplicateTaint, duplicateVariable
  case endpointFixed, endpointWouldBeLost, engineEnded, engineHindered, engineLockFailed, engineNotStarted, expired
  case fileBusy, fileNotWritten, fileUnreadable, folderExists, foreignOwner, forgeBusy, gatewayFailed, gatewayInUse
  case gatewayUnreadable, hasQuorum, helmFailed, helmMissing, hostChange, hostClaimed, hostExists, hostFree
  case hostInOtherCluster, hostInUse, hostKeyChanged, hostKeyDiffers, hostKeyUnknown, hostNotEligible, hostRejected
  case hostRemoved, hostSimulated, hostsOmitted, hostUnreachable, imageDiffers, imageInvalid, imageNotFound
  case imageOfProfile, imagesIncomplete, imagesUnknown, imageTooLarge, imageUnchanged, incompleteManifest
  case indexIncomplete, interrupted, invalid, invalidAddress, invalidAnswer, invalidArgument, invalidCertificate
  case invalidChart, invalidCIDR, invalidCode, invalidCredentials, invalidDefinition, invalidEndpoint, invalidFlag
  case invalidHostKey, invalidImage, invalidJournal, invalidKey, invalidLabel, invalidLayer, invalidLock, invalidLogin
  case invalidManifest, invalidName, invalidPack, invalidPatch, invalidPath, invalidPort, invalidProfile
  case invalidRegistry, invalidReplicas, invalidRollout, invalidServer, invalidSetting, invalidSSH, invalidTaint
  case invalidURL, invalidValue, invalidValues, invalidVariable, invalidVersion, invalidYAML, invitationClosed
  case invitationNotFound, keyExists, keyExposed, keyMissing, keyNotFound, keyOfTunnel, keyReused, keysInDefinition
  case kindMissing, kubeadmFailed, kustomization, lastControlPlane, layerMissing, layerOrder, leadershipLost
  case leaseLost, libcurlMissing, lockMismatch, loginFailed, loginMissing, managementInUse, maskedValue
  case memberUnhealthy, memoryMissing, missingCredentials, missingDependency, missingField, missingValue
  case missingVariables, nameTaken, needsRoot, negativeNumber, networkFixed, networkNotSupported, networkTooSmall
  case newerBackup, newerContent, newerSchema, newerState, noAccount, noAcknowledgement, noAddOnLogs, noAddress
  case noBackup, noBackupFiles, noCertManager, noChoices, noClusterAPI, noContext, noControlFolder, noCredentials
  case noDisk, noHost, noHostKey, noHostLogs, noHostUsage, noImage, noJournal, noKubeadmControlPlane, noKubeconfig
  case noLayers, noMajority, noManagement, noNAT, noNetworkLayer, noObjects, noPassphrase, noPassword, noPowerButton
  case noSecrets, noSite, noSpaceForImage, noSpareMachine, noSuchBackup, noSuchHost, noSuchLog, noSuchMethod
  case noSuchObject, noSuchOperation, noSuchPack, noSuchProfile, noSuchStep, noSuchTask, noSurvivor, notAbortable
  case notABox, notAbsolute, notAcknowledged, notAllowed, notAMember, notAnAddOnProfile, notApplicable, notCarriedOver
  case notConfirmed, notCopied, notDeleted, noTerminal, notEstablished, notFollowed, notFound, notHealthy
  case nothingImported, nothingToAccept, nothingToRepair, notInEnvironment, notInitialized, notIssued
  case notItsOwnManager, notJoined, notLeaving, notListed, notLocked, notManaged, notMoving, notObserved, notOff
  case notOneCluster, notOverSSH, notOwned, notOwner, notPalette, notPending, notRunning, notSaved, notSeen
  case notSkippable, notStopped, notText, noTunnelPort, notYet, noUnit, noVersion, operationAborted, operationEnded
  case operationFailed, operationRunning, operationStopped, otherAccount, otherCluster, otherMove, outOfMemory
  case outputUnreadable, outsideFolder, overlap, ownedByAnotherSite, packsConflict, paletteExport, passphrasesDiffer
  case patternFailed, paused, permanent, permissionsMissing, planInputInvalid, planSuperseded, poolMissing
  case profileFolder, profileInUse, profileMissing, profileNotFound, programFailed, protocolDiffers, providerMissing
  case providersNotReady, pushFailed, quorumAtRisk, quorumLost, readOnly, readOnlyUsr, releaseTooLarge
  case removesControlPlane, reservedLabel, reservedName, reservedSetting, roleRequired, rolloutUnderWay
  case runnerNotRunning, sameCluster, secretDamaged, secretInDefinition, secretsLost, settingsNotKept, severalClusters
  case severalFreeHosts, signatureInvalid, simulated, simulatedSite, siteExists, siteGone, siteKeyFailed, siteKeyOpen
  case siteKeyRefused, siteKeyUnreadable, siteMissing, siteOnBox, siteReplaced, skipsMinor, sourceLost
  case sourceNotTrusted, sourcesUnreadable, stillOwned, storeBusy, storeFailed, subnetDiffers, sudoNotAllowed
  case sudoPasswordNeeded, sudoPasswordWrong, systemDiffers, takenOver, taskInputInvalid, templateExists
  case templateMissing, timedOut, timeout, tooLarge, toolMissing, tooManyHosts, tooManyObjects, tooManyQueries
  case tooManyRequests, tooManyUpstreams, transferStopped, truncated, trustUnreadable, unbelievableEpoch, unexpected
  case unknownAccount, unknownAddOn, unknownArgument, unknownAuthProvider, unknownCluster, unknownContext
  case unknownDistribution, unknownEnvironment, unknownField, unknownHost, unknownKind, unknownMachine
  case unknownManagement, unknownOperation, unknownOption, unknownPool, unknownProfile, unknownRegistry
  case unknownRequest, unknownStep, unknownTask, unknownType, unknownUser, unknownVariable, unknownVerb
  case unknownVersion, unknownWorkflow, unreachable, unreadable, unreadableFile, unsafeDirectory, untrusted
  case unusedField, unwritableFolder, usage, verbWithoutPlan, versionNotAllowed, versionNotFound, versionNotSupported
  case versionOfImage, versionTooOld, versionUnsupported, waitingForControlPlane, wantedUnreadable, wrongArchitecture
  case wrongDigest, wrongEnvironment, wrongPassphrase, wrongPassword, wrongThumbprint, wrongTransport, wrongType
  case apiDown = "APIDown"
  case apiNotAnswering = "APINotAnswering"
  case sshMissing = "SSHMissing"

  /// As it is printed: `HostClaimed`.
  package var text: String { rawValue.prefix(1).uppercased() + rawValue.dropFirst() }
}
