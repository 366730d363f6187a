/** Describes the fields of the schedulers and their plugins. */

import type { FieldGroup } from './fieldGroup';

export const SCHEDULER_FIELDS: readonly FieldGroup[] = [
  {
    title: 'Scheduler',
    paths: ['cluster.scheduler', 'cluster.scheduler.others'],
    fields: {
      replicas: 'The number of instances. One is active, and the others are on standby.',
      profiles: 'The profiles, which share one process and one queue.',
      percentageOfNodesToScore:
        'The scheduler stops looking once this share of the nodes is feasible. 0 adapts to the size of the cluster.',
      podInitialBackoffSeconds: 'How long a pod waits after its first failed attempt.',
      podMaxBackoffSeconds: 'The longest wait between two attempts.',
      leaderElection: 'How the instances choose the active one.',
      'leaderElection.leaderElect': 'Whether an instance must hold the lease to schedule.',
      'leaderElection.resourceName': 'The name of the lease.',
      apiVersion: 'Accepted so that you can paste a real configuration.',
      kind: 'Accepted so that you can paste a real configuration.',
      others: 'More scheduler processes, with the same fields.',
      'others.name': 'The name of the process, and the default name of its lease and its profile.',
    },
  },
  {
    title: 'Profiles',
    paths: ['cluster.scheduler.profiles'],
    fields: {
      schedulerName:
        'Pods with this `schedulerName` use the profile. A pod that names no existing profile stays Pending without an event.',
      percentageOfNodesToScore: "Overrides the scheduler's setting for this profile.",
      plugins:
        'Changes the plugins under `multiPoint`, or under one extension point such as `filter` or `score`.',
      'plugins.enabled': 'The plugins to add.',
      'plugins.enabled.name': "The plugin's name.",
      'plugins.enabled.weight': 'The factor by which its scores count.',
      'plugins.disabled': 'The plugins to remove.',
      'plugins.disabled.name': "The plugin's name, or `*` for all.",
      'plugins.disabled.weight': 'Accepted as in a real configuration.',
      pluginConfig: 'The settings of individual plugins.',
      'pluginConfig.name': "The plugin's name.",
      'pluginConfig.args': "The plugin's real arguments.",
    },
  },
  {
    title: 'Plugin arguments',
    paths: ['cluster.scheduler.profiles.pluginConfig.args'],
    fields: {
      apiVersion: 'Accepted so that you can paste real arguments.',
      kind: 'Accepted so that you can paste real arguments.',
      ignoredResources: 'For NodeResourcesFit: extended resources that its filter ignores.',
      ignoredResourceGroups:
        'For NodeResourcesFit: groups of such resources, such as `example.org`.',
      scoringStrategy: 'For NodeResourcesFit: how it scores a node.',
      'scoringStrategy.type':
        'Whether it prefers empty nodes, prefers full ones, or follows a curve.',
      'scoringStrategy.resources': 'The resources that count.',
      'scoringStrategy.resources.name': 'The resource, such as `cpu`.',
      'scoringStrategy.resources.weight': 'How much it counts.',
      'scoringStrategy.requestedToCapacityRatio': 'The curve of `RequestedToCapacityRatio`.',
      'scoringStrategy.requestedToCapacityRatio.shape': 'The points of the curve.',
      'scoringStrategy.requestedToCapacityRatio.shape.utilization':
        'The requested share of the resource, in percent.',
      'scoringStrategy.requestedToCapacityRatio.shape.score': 'The score at that share.',
      resources: 'For NodeResourcesBalancedAllocation: the resources to balance.',
      'resources.name': 'The resource, such as `cpu`.',
      'resources.weight': 'The weight of the resource.',
      addedAffinity:
        'For NodeAffinity: an affinity that applies to every pod of the profile, besides its own.',
      hardPodAffinityWeight:
        "For InterPodAffinity: the weight of an existing pod's required affinity to the new pod.",
      ignorePreferredTermsOfExistingPods:
        'For InterPodAffinity: ignores the preferences of existing pods, unless the new pod has affinities too.',
      defaultingType:
        'For PodTopologySpread: `System` uses the built-in default constraints, and `List` uses `defaultConstraints`.',
      defaultConstraints: 'For PodTopologySpread: the constraints for pods that have none.',
      'defaultConstraints.maxSkew':
        "The largest allowed difference between the domains' numbers of pods.",
      'defaultConstraints.topologyKey': 'The node label whose values are the domains.',
      'defaultConstraints.whenUnsatisfiable':
        'Whether the constraint is required or only preferred.',
      'defaultConstraints.minDomains':
        'With fewer domains than this, the lowest count is taken as 0.',
      'defaultConstraints.nodeAffinityPolicy':
        "Whether only the nodes that match the pod's node affinity count.",
      'defaultConstraints.nodeTaintsPolicy':
        'Whether only the nodes whose taints the pod tolerates count.',
      minCandidateNodesPercentage:
        'For DefaultPreemption: the share of the nodes to find as candidates, in percent.',
      minCandidateNodesAbsolute:
        'For DefaultPreemption: the least number of candidates to look for.',
      bindTimeoutSeconds: 'For VolumeBinding: how long it waits for volumes to be bound.',
      filterTimeout: 'For DynamicResources. It is accepted, but devices are not modeled.',
      expression:
        'For Expression: a CEL expression that gives each feasible node an integer from 0 to 100.',
    },
  },
  {
    title: 'Added affinity',
    paths: ['cluster.scheduler.profiles.pluginConfig.args.addedAffinity'],
    fields: {
      requiredDuringSchedulingIgnoredDuringExecution: 'What a node must match.',
      'requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms':
        'The node must match one of these terms.',
      preferredDuringSchedulingIgnoredDuringExecution: "What raises a node's score.",
      'preferredDuringSchedulingIgnoredDuringExecution.weight': 'How much the preference counts.',
      'preferredDuringSchedulingIgnoredDuringExecution.preference':
        'The term that a preferred node matches.',
    },
  },
  {
    title: 'Node selector terms',
    paths: [
      'cluster.scheduler.profiles.pluginConfig.args.addedAffinity.preferredDuringSchedulingIgnoredDuringExecution.preference',
    ],
    fields: {
      matchExpressions: "Requirements on the node's labels, which must all hold.",
      'matchExpressions.key': 'The label or the field.',
      'matchExpressions.operator': 'How it is compared with `values`.',
      'matchExpressions.values': 'The values to compare with.',
      matchFields: "Requirements of the same form on the node's fields, such as `metadata.name`.",
    },
  },
];
