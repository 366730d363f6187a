/**
 * Code that the worker fetches only when a run calls it (ARCHITECTURE.md, "Code that few runs need"). A piece is one
 * file of the build, called `COMPONENT.TOPIC`; a line is a module of that component, and stands in one piece:
 *
 *   'sim/job'             all of its functions
 *   'sim/job: -hearPod'   all but these
 *   'sim/job: sync'       these, by the name of a function, a constant or a property
 *
 * What only they use goes with them, other modules too.
 */
export const PIECES: Readonly<Record<string, readonly string[]>> = {
  'apiserver.workloads': [
    'kinds/autoscalerKind',
    'kinds/budgetKind',
    'kinds/jobKinds',
    'kinds/setKinds',
    'sim/eviction',
  ],
  'apiserver.storage': ['kinds/storageKinds', '../../kube/storage: -claimsOf'],
  'apiserver.extensions': [
    'kinds/definitionKind: -definedBy -valueAt',
    'cel/index: -fetchAdmissionCel',
    'kinds/matchRules',
    'kinds/schemaRules',
    'kinds/webhookKinds',
    'sim/admission/matching',
    'sim/backends',
    'sim/admission/validatingAdmissionPolicy: -validate',
    'sim/admission/webhooks: call outcomeOf callNext labelled',
    'sim/aggregator: discovering check registering reporting probed',
    'sim/definitions: customKindAt saying named establishing endingDefinition cleaning',
    'sim/fields/shapes: described',
  ],
  'apiserver.quotas': [
    'kinds/quotaKinds',
    'sim/admission/resourceQuota: growthOf unspecified',
    '../../kube/quotas',
  ],
  'apiserver.access': [
    'kinds/configKinds: secretKind',
    'kinds/rbacKinds: withGroups bindingCauses',
    'sim/access/authentication: bearerOf tokenOf isOwnToken',
    'sim/access/roleRules: uncovered escalationBy',
  ],
  'apiserver.paths': ['sim/discovery', 'sim/health'],
  'apiserver.policies': [
    'kinds/flowKinds',
    'kinds/networkKinds',
    'sim/access/reviews: -questionRule',
    'sim/admission/alwaysPullImages',
    'sim/admission/extendedResourceToleration',
    'sim/admission/limitPodHardAntiAffinityTopology',
    'sim/admission/limitRanger: withDefaults errorsOf',
    'sim/admission/namespaceAutoProvision',
    'sim/admission/nodeRestriction: mirrorError checkOwner claimError',
    'sim/admission/podNodeSelector',
    'sim/admission/podSecurity: warningsOfExisting',
    'sim/admission/podSecurityStandards: -violationsOf',
    'sim/admission/podTolerationRestriction',
    'sim/audit: -audit -recordAnswer -record',
    'sim/fairness: handOf turnAway dropped',
  ],
  'apiserver.requests': [
    'kinds/eventKind: columns fields',
    'kinds/nodeKind: columns',
    'kinds/podColumns: podColumns',
    'kinds/podKind: changeCauses',
    'kinds/serviceKind: updated columns',
    'kinds/sourceRules: fileCauses fieldCauses valueFromCauses',
    'sim/bodyText: -fetchYaml',
    'sim/deleting: evicted endingNamespace deleteCollection',
    'sim/fields/managers: conflictsOf lastApplied noted',
    'sim/fields/merging: mergeItems keyError',
    'sim/openapi',
    'sim/patching: jsonPatched',
    'sim/writing: createByApply',
    'sim/reading: askPage page tooLate',
    'sim/table: -formOf',
  ],
  'controllers.daemonset': ['sim/daemonset/index: hearSet sync', 'sim/daemonset/posts'],
  'controllers.disruption': ['sim/disruption: -hearPod'],
  'controllers.endpoints': [
    'sim/endpoints/backing: -choosesPods -hearService -hearPod',
    'sim/endpoints/slices: sync',
    'sim/endpoints/subsets: sync',
  ],
  'controllers.removal': [
    'sim/garbagecollector: release finish waitForDependents collect',
    'sim/namespace: -namespaces',
    'sim/nodelifecycle: markNotReady silent',
  ],
  'controllers.storage': [
    'sim/ephemeral: sync',
    'sim/persistentvolume',
    'sim/protection: -hearPod',
  ],
  'kubelet.volumes': ['sim/claimedVolumes: -hearFetched -releaseClaims', 'sim/configMaps: errorOf'],
  'scheduler.volumes': [
    'sim/binding: prepare hearReserved pollBinding',
    'sim/plugins/nodeVolumeLimits: attachmentsOf excess',
    'sim/plugins/volumeBinding: unusable outOfReach nearMiss progressOf checkTaken checkOrdered',
    'sim/plugins/volumeZone: elsewhere noVolume',
  ],
  'client.requests': ['sim/client: -labelOf'],
  'etcd.ctl': ['ctl/printAnswer: directCtl'],
  'etcd.upkeep': [
    'kv/apply: alarm changeAuth beginDefrag',
    'kv/auth: -permissionError',
    'raft/configuration: simple enterJoint leaveJoint applyMembershipChange',
    'sim/member: reconfigure objection leave',
  ],
  // A lesson's scenes need the scenery alone; the rest is for a click.
  'apiserver.inquiries': ['inquiries: objectAnswer lastAnswers auditLog explain pipeline'],
  'etcd.inquiries': ['inquiries: memberActor keyAnswer reachedAnswer', 'explain'],
  'scheduler.inquiries': ['inquiries: -scenery'],
  'network.faults': ['sim/connections: -route', 'sim/faults: -sidesOf -reach'],
};
