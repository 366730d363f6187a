/**
 * Describes the paths into a run's outcome (see outcome.ts) for the reference. Words in capitals are
 * placeholders, and `{a, b}` means either `a` or `b`.
 */

export const PATH_DESCRIPTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  etcd: {
    'etcd.{leaderCount, leader, term, voters, quorum}': 'The state of the cluster.',
    'etcd.learners': 'The number of learners, if there are any.',
    'etcd.members.NAME.{status, serving, exit}': "The state of a member's process.",
    'etcd.members.NAME.{role, term, lead, vote, commit, applied, last}': "A member's Raft state.",
    'etcd.members.NAME.unconfirmedReads': "Reads that a level's student answered early.",
    'etcd.members.NAME.{revision, keys.KEY}': "A member's data.",
    'clients.NAME.{ok, failed, unknown, waiting}': "A client's requests, counted by outcome.",
    'clients.NAME.last.{label, outcome, text, code}': "A client's last request.",
    'raft.violations': "The number of violations of Raft's invariants.",
    'events.total': 'The number of simulation events.',
  },
  etcdctl: {
    'etcd.members.NAME.{compacted, alarms, size}': "The state of a member's database.",
    'etcd.members.NAME.records.KEY.{create, mod, version}': "A key's revisions and version.",
    'etcd.members.NAME.leases.ID.{ttl, remaining, keys}':
      'A lease. `remaining` is in milliseconds, or -1 if this member does not track the expiry.',
    'clients.NAME.watches.N.{state, member, count, delivered, revisions, error}':
      'A watch. N starts at 1.',
  },
  kubernetes: {
    'objects.RESOURCE.NAMESPACE/NAME.FIELD or objects.nodes.NAME.FIELD':
      'A field of an object as stored in etcd. Select a list element by its index (`.0` or `[0]`), `name` or `type`.',
    'pods.{total, active, pending, running, succeeded, failed, scheduled, ready, ending, restarts}':
      'Pod counts. `active` pods have neither ended nor been deleted, and `ready` counts only active pods.',
    'pods.labels.KEY=VALUE.… or pods.images.IMAGE.… or pods.nodes.NODE.…':
      'The same counts for a subset of the pods.',
    'events.reasons.REASON.{count, message, object, source}':
      'The number of Kubernetes Events with a reason, and the newest one. `object` looks like `Pod/web-1`.',
    'scores.NAMESPACE/POD.NODE.{total, deciding, leads, PLUGIN}':
      'Weighted scores, available from `scheduled` until `bound`. `deciding` sums the plugins whose scores differ between nodes. `leads` lists those that score this node above all others.',
    'queues.CONTROLLER.{waiting, delayed, workers}':
      'The keys in the work queue of a controller such as `replicaset-controller`, those to be requeued later, and its workers.',
    'kubectl.last.{line, output, failed} or kubectl.commands.N.… or kubectl.failed':
      'Commands and their output. N starts at 0. `isRunning` exists until a command ends.',
  },
  selections: {
    'select.RESOURCE [in NAMESPACE] [with SELECTOR].{total, items}':
      'The number and the list of the objects of a built-in resource that match a label selector.',
    'select.pods [in NAMESPACE] [on NODE] [with SELECTOR].…':
      'The counts of `pods`, and for the active pods `items`, the number of their `nodes` and `zones`, `maxPerNode` and `maxPerZone`.',
    'endpoints.NAMESPACE/SERVICE.{total, ready, pods, ports}':
      "A Service's endpoints in its EndpointSlices, the names of the ready pods, and the target ports.",
    'workloads.missing':
      'How many pods the workloads want that are not Ready. Jobs do not count, and a pod without an owner does.',
    'encrypted.RESOURCE/NAMESPACE/NAME': 'Whether etcd holds the object encrypted.',
    'rights.USER[+GROUP…]':
      'Everything that RBAC allows the user, as a list of texts such as `list pods in shop`.',
    'can.USER[+GROUP…] VERB RESOURCE[/SUBRESOURCE] [named NAME] [in NAMESPACE]':
      'Whether RBAC allows a request for a built-in resource. Without `in`, it is a request for all namespaces. Other authorizers are ignored.',
  },
  machines: {
    'machines.NODE.isOff': 'Whether the machine is powered off.',
    'machines.NODE.cpu.{used, percent, requested, free}': "The machine's CPU.",
    'machines.NODE.pods.NAME.{cpu.used, cpu.requested, memory}': "A pod's resources.",
    fullestZone: 'The zone whose machines have the most pods.',
    'reallyRunning.{total, labels.KEY=VALUE}': 'The number of pods with a running container.',
  },
  controlPlaneNodes: {
    'machines.NODE.units.{kubelet, containerd}.{state, isEnabled, restarts}':
      'A systemd unit. Its state is `active`, `activating` or `inactive`.',
    'machines.NODE.components.NAME.{isRunning, isReady, phase, restarts, image, command}':
      'A component, such as `kube-scheduler`.',
    'machines.NODE.certificateDays':
      "Whole days from time 0 until the first of kubeadm's certificates expires.",
    'machines.NODE.kubeletVersion': 'The release of the running kubelet.',
    'machines.NODE.packages.NAME.{version, isHeld}': 'An installed package.',
    'machines.NODE.files': 'The texts of the files, by path.',
  },
  services: {
    'services.SERVICE.{served, failed}': 'Requests since the run began.',
    'services.SERVICE.{refused, timeout, error}':
      'The failed ones. `error` is a 5xx response or an unknown name.',
    'services.SERVICE.servedByPod':
      'Of the last 40 requests, the count of each pod that served any, highest first.',
    'services.SERVICE.answers': 'Whether every TCP port answers.',
    'services.SERVICE.ports.PORT.answers':
      'Whether the port, by number or name, has endpoints and a program responds at each.',
    'services.SERVICE.ports.PORT.{endpoints, answering}':
      'The endpoints that get its traffic, and those that would respond.',
  },
  users: {
    'services.SERVICE.users.servedFor':
      'Seconds for which requests have kept arriving and none has failed.',
    'services.SERVICE.users.successPercent':
      'The share of the last 10 s that was served, or 0 without requests.',
    'services.SERVICE.users.{served, failed, rate}':
      'Requests since the run began, and those sent each second now.',
    'users.{served, failed}': 'The sums over all Services.',
  },
  cloud: {
    'cloud.machines.NODE.state': '`running`, `shutdown` or `deleted`.',
    'cloud.routes.NODE.destinationCIDR': "The route to a node's pods.",
    'cloud.loadBalancers.SERVICE.{ip, hosts}':
      'A load balancer. Outside `default`, write `NAMESPACE/SERVICE`.',
    'cloud.reportedGone.NODE': 'Exists if a recent call was told that the machine is gone.',
    'cloud.volumes.NAME.attachedTo': 'The machine that a volume is attached to.',
  },
  consistencyLab: {
    'lab.LANE.SIDE.{read, write, both}.{offered, sent, ok, refused, timedOut, p50, p99, stale}':
      'Request statistics for the last 10 s, starting no earlier than the last network change. SIDE is `A`, `B` and so on during a partition, and otherwise `all`.',
    'lab.LANE.verdict.{linearizable, stale, inversion, reads, staleForMax, …}':
      'The results of the history checker.',
    'lab.LANE.{lost, acknowledged, divergence, answered, stale, latency, leader}':
      'Results for the whole lane.',
    'lab.LANE.{running, regions, cutOff}':
      'The number of running nodes, of regions that have one, and of nodes outside the largest side.',
    'lab.LANE.sent.KEY.PLACE.{read, write}.{ok, failed, stale, fastest}':
      'The results of `send`. PLACE is `all`, a node, or the `majority` or `minority` of the current partition.',
    'lab.LANE.requests.N.{node, result, took}':
      'Each `send`, counted from 0. Its result is `open`, `ok`, `failed`, `stale` or `erased`.',
    'lab.LANE.erased':
      "The writes of `send` that got an OK during a partition, and then lost to the other side's value.",
    'lab.LANE.values.NODE': "A node's value of the key that the picture shows.",
    'lab.LANE.letters.{p, e}': "The lane's measured PACELC letters.",
  },
};
