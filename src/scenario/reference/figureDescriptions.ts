/** Describes each figure and its layers. Every lesson loads `figures.ts`, so the texts are here. */

import { FLAG_NAMES } from '../../sim/kube/config/flagNames';
import type { FigureName } from '../format/figures';

interface FigureDescription {
  readonly description: string;
  readonly layers: Readonly<Record<string, string>>;
}

const PATH_LAYERS = {
  path: 'Marks the visited states.',
  pathOnly: 'Hides the states that were not visited.',
  values: 'What decided each guard on the path.',
  notes: 'What the states do.',
  calls: "The states' API calls.",
};

export const FIGURE_DESCRIPTIONS: Readonly<Record<FigureName, FigureDescription>> = {
  ring: {
    description: 'The ring of etcd members, and their clients.',
    layers: {
      members: 'The members, each with its role and term.',
      leader: 'Which member leads.',
      timers: 'The election timers. Members show them anyway, except with `copies`.',
      votes: 'The votes of an election.',
      terms:
        'The terms, even where they would be left out: with `copies`, before the first election, and in term 1 if another step has `terms`.',
      values:
        "Each member's two latest keys, or one. Without `copies`, the values of a single key look like `logs`.",
      clients: 'The clients.',
      majority:
        'A count such as "✓ 4 of 5: quorum", one for each side of a partition, or else one with "needs 3".',
      copies: "Each member's copy of the data.",
      file: "The first client's first write, as a file.",
      disks: "Each member's disk.",
      snapshot: 'The latest file of `etcdctl snapshot save`.',
      voters: 'For replacing e3 with e4: the voters and their count.',
      newcomer: 'For replacing e3 with e4: e4 before etcd knows it.',
      supposed: 'For replacing e3 with e4: the count if e4 voted.',
      removed: 'With `voters`: also the members that have left the cluster.',
      rivals: "With `votes`: a term's last two candidates.",
      logs: "Each member's last two writes. It counts the earlier ones among a log's last 64 entries and each client's last 16 operations.",
      entries: "Each member's newest entry.",
      latest: "Only each client's latest write.",
      empty: 'The next empty entry after the latest write.',
      distances: 'Faster links to the first member as shorter ones.',
      ownTerms: "The terms on the leader's appends, or on their responses.",
      titled: 'Only the clients that have a `title`.',
      leases: 'With `copies`: the first lease and its key.',
      preVote: 'Whether pre-vote is on.',
      ownTermCommit: 'Whether the rule `ownTermCommit` is on.',
      persistBeforeAnswer: 'Whether the rule `persistBeforeAnswer` is on.',
      stopwatch:
        'Instead of the ring: roles, votes, timers, pauses and crashes over time, with the timeout and the round trip.',
      zones:
        'The members in zones, by the first letter of their names. It adds `leader`, `values`, the first client, and the quorum in an outage.',
      controls: "An experiment's controls.",
      statechart: "A member's statechart, beside the figure.",
    },
  },
  revisions: {
    description: "The revisions of etcd's store on an axis.",
    layers: {
      revisions: 'The revisions.',
      members: 'The members, at the revisions that they have.',
      watches: 'The clients that watch.',
      apiserver: 'The first watching client as the API server.',
    },
  },
  machines: {
    description: 'The nodes of `cluster.controlPlane`, and the workers.',
    layers: {
      machines: 'The control plane nodes.',
      pods: 'Their static pods.',
      files: 'Their manifest files.',
      workers: 'The workers.',
      pending: 'With `workers`: the Pending pods.',
      versions: 'The versions of the components.',
      certificates: "A node's certificates, if there is room.",
      mirrors: 'The mirror pods.',
      unknownHealth: 'For a question: hides whether the scheduler and the controller manager work.',
      unknownKubelets: "For a question: hides the kubelets' versions.",
    },
  },
  stores: {
    description:
      'One row for each store of a consistency lab, with readers and writers at its ends.',
    layers: {
      names: "The stores' titles.",
      strict: 'The store with linearizable reads.',
      local: 'The store with serializable reads.',
      first: 'Selects the first store.',
      second: 'Selects the second store.',
      third: 'Selects the third store.',
      fourth: 'Selects the fourth store.',
      places: 'The regions, with their latencies.',
      readers:
        "The clients of the first and last machines if they only read. If neither does, another machine's where that half is free.",
      writers:
        "The same for clients that only write. With `requests`, a site's last request of either kind, if it has the latest request's `option`.",
      values: 'The value that each node has.',
      owners: 'Which machines own the key.',
      aboard: 'The clients on their machines.',
      copies: 'Whose acknowledgment arrived in this step.',
      clocks: 'The timestamps of writes.',
      answers: "The clients' latest responses, also when they are not new.",
      times: 'How long a request took.',
      letters: 'The measured CAP class. With `classes` on a healthy network, the PACELC class.',
      alone: 'The acknowledged additions that only the first machine has.',
      list: 'Three additions from the last partition.',
      lost: 'Which writes were lost or kept.',
      stale: 'A summary of the stale reads.',
      plane: 'The PACELC plane, instead of the rows.',
      requests:
        "Only the first store, with a plate for each of its two `sites`. Each site's client shows the result of its last `send`.",
      trips:
        "With `requests`: the round trips of the slower site's linearizable read. Those to the other site are red.",
      choices:
        "PACELC's two choices, measured from the reads. Without `requests`, both are open under the stores.",
      timestamps:
        "With `requests`: each site's write in a partition (saved, erased or rejected), and whether both sides wrote.",
      classes:
        'One store without clients: its usual CAP class beside the measured one, what a write and a read need, and the last three `send` requests since the network changed.',
      controls: "An experiment's controls, all as buttons. It implies `requests`.",
    },
  },
  cluster: {
    description:
      'The map of the control plane, with the queues and stages inside each component that is shown.',
    layers: {
      kubectl: 'kubectl.',
      apiserver: 'The API server.',
      etcd: 'etcd.',
      place: "The first pod's place in etcd.",
      controllers: 'The controller manager.',
      scheduler: 'The scheduler.',
      nodes: 'The nodes.',
      cloud: 'The cloud-controller-manager.',
      outline: 'The name and job of each component that is not shown.',
      proxy: "Each node's kube-proxy.",
      ownership:
        'In etcd, the first Deployment of `default` with its labels, and a Service that it owns.',
      stages:
        "Instead of the map: one pod's Deployment, creation, node and start, with the stage at which the work stops in red. It is for a run that applies one app and may delete its pod.",
      controls: "With `stages`: an experiment's controls, those with `on: kubectl` first.",
    },
  },
  replicas: {
    description: 'The desired pods, the actual pods and their nodes.',
    layers: {
      wanted: 'The owner, with the number of pods that it wants.',
      nodes: 'The nodes.',
      pods: 'The pods.',
      controller: 'The controller.',
      labels:
        "The selector's first label, and each pod's label with that key, or else its first. It counts the other distinct labels, except `pod-template-hash`.",
      surplus: 'Marks the count as wrong also when there are too many pods.',
      statechart: "The ReplicaSet controller's statechart, beside the figure.",
      counted:
        "A frame around the pods that the selector matches, and the controller's latest correction. It has room for four pods and four nodes.",
      controls: "With `counted`: an experiment's controls.",
    },
  },
  rollout: {
    description:
      "A Deployment's rolling update: its old and new pods between the highest and lowest allowed counts.",
    layers: {
      pods: 'The old and new pods.',
      most: 'The highest allowed number of pods.',
      least: 'The lowest allowed number of available pods.',
      sets: 'The pods by ReplicaSet.',
      spare: 'The calculation of how many ready pods may go.',
      deadline:
        'The progress deadline. With `unplaced` in an experiment: the ready pods over time, and each wait of three seconds or more for a node.',
      nodes: 'The pods by node.',
      unplaced:
        'Marks pods without a node in red, and gives each of the `nodes` up to four slots for pods.',
    },
  },
  queue: {
    description: "The ReplicaSet controller's loop.",
    layers: {
      changes: 'The changes that arrive.',
      queue: 'The work queue.',
      keys: 'The keys in the work queue. Without this layer, the queue shows a question mark.',
      worker: 'The worker.',
      counts: 'The desired number of pods, and the number in the cache.',
      server: 'The API server.',
      ladder:
        "With `simple`: the delays after the key's last six failures, in place of the cache and the event handler.",
      simple:
        'Leaves out the reflector and its change queue, and draws several changes of `replicas` as they merge into one key.',
      workerLanes:
        'In an experiment: the queues and the first three workers of the ReplicaSet and Job controllers, from `from` to `until`. Other layers then change nothing, except `controls`.',
      controls:
        "With `workerLanes`: an experiment's controls, each `on` `replicaset-controller` or `job-controller`.",
    },
  },
  managers: {
    description: 'Two instances of kube-controller-manager, and their Lease.',
    layers: {
      process: 'The first instance. Alone, it names twelve controllers.',
      second: 'The second instance.',
      lease: 'The Lease.',
      countdown: 'The time that is left of the lease.',
      pods: 'The pods.',
      turns: 'Who led when, and any network partition.',
      options: 'The settings of leader election.',
      work: 'Instead of the picture: what each instance creates for one Deployment, up to two pods each.',
      controls: "With `work`: an experiment's controls.",
    },
  },
  heartbeats: {
    description:
      "Each node's heartbeats on a time axis, and the stages from its silence to an eviction.",
    layers: {
      beats: 'The heartbeats.',
      clock: 'The time on the axis, which then covers at least a minute.',
      pods: 'The pods on the nodes.',
      grace: 'The grace period of a silent node.',
      taints: "The node's taints.",
      toleration: 'How long the pods tolerate the taint.',
      evictor: 'The eviction of the pods.',
      heirs: 'The replacement pods.',
      stateful: "A StatefulSet's pods.",
      namesakes: "The replacements of a StatefulSet's pods.",
      zones: "Each zone's state and its limit on evictions, and all of a node's taints.",
      outages:
        "Instead of the picture: up to three nodes, their pods and heartbeats, and the grace period and toleration of each labeled node's first pod.",
      controls: "With `outages`: an experiment's controls.",
    },
  },
  cloud: {
    description: 'cloud-controller-manager beside its provider.',
    layers: {
      machines: 'The machines. Each says what its Node reports.',
      routes: 'The routes.',
      loadBalancers: 'The load balancers.',
      volumes: 'The volumes.',
      call: "The latest call about the last of these resources that is shown. With `nodeObjects`, the manager's latest question, and for one machine its heartbeats and the questions over time.",
      calls: 'The latest call about each kind of resource.',
      event: 'The latest Event, while it is recent.',
      nodeObjects:
        'With `machines`, instead of the picture: up to three machines above their Node objects, and the pods that select a zone. Two machines also show their IDs.',
      requests:
        "With `machines`, instead of the picture: the first load balancer's last 40 requests through two machines, to three pods on each, or to a missing route. It needs `carriesTraffic`.",
      controls: "With `nodeObjects` or `requests`: an experiment's controls.",
    },
  },
  namespace: {
    description: 'A namespace and its contents, and what its deletion waits for.',
    layers: {
      account: "The namespace's ServiceAccount.",
      service: 'The Service in the namespace.',
      endpoints: "The Service's endpoints.",
      controller: 'The controller.',
      held: 'An object with a finalizer.',
      apis: 'The APIs that the controller asks.',
      backend: 'The Service behind an API that does not respond.',
      conditions: "The namespace's conditions.",
      retry: 'When the controller tries again.',
    },
  },
  services: {
    description:
      'The first Service that the scenario creates, above the pods that it selects or nearly selects.',
    layers: {
      service: 'The Service.',
      endpoints:
        "Each selected pod's endpoint in the EndpointSlice, joined to the pod while it is ready.",
      controller: 'The controller.',
      balancer: "The Service's load balancer.",
      ports: 'With `service`: the ports.',
    },
  },
  placement: {
    description:
      "The nodes as bins that their pods' CPU requests fill, below the pods that wait for one.",
    layers: {
      nodes: 'The nodes. Those that do not fit side by side continue in further rows.',
      waiting: 'The pods that wait for a node.',
      pods: 'The pods on the nodes.',
      needs: 'All that a pod requires.',
      rules: "A pod's selector and affinities.",
      field: "The field name of a pod's node affinity.",
      labels: "The nodes' labels.",
      taints: "The nodes' taints.",
      soft: '`PreferNoSchedule` taints.',
      tolerations: "The pods' tolerations.",
      priorities: "The pods' priorities.",
      asked: 'An arrow to each node of the latest attempt, without its verdict.',
      verdicts: 'The filter results of the latest attempt.',
      message: "The latest attempt's `FailedScheduling` message.",
      totals: 'The scores of the latest attempt.',
      rope: 'Above each node, its points, which the next layers reveal one by one.',
      room: 'With `rope`: the points of NodeResourcesFit.',
      image:
        'With `rope`: the points of ImageLocality. With `terms`, it keeps that line when all nodes tie.',
      pull: 'Nothing beyond `rope`, whose bars show which node leads.',
      weights: "The plugins' weights, and a changed scoring strategy.",
      sums: "With `rope`: the sum of each node's points.",
      controls:
        "An experiment's controls at the left, on a card for each thing that they are `on`.",
      taintMatch:
        "For an experiment: the pod's closest toleration against one taint of each node, by key, value and effect.",
      evicted: 'For an experiment: the outline of the pods that a taint has evicted.',
      nomination: 'The node for which a waiting pod is nominated.',
      grace: 'The seconds that are left for a deleted pod.',
      countdown: 'The seconds that are left for a pod that tolerates a taint.',
      later: 'The time since the last command.',
      kubectl: 'The last command.',
      zones: 'The zones around their nodes.',
      free: "With `zones` or `terms`: the nodes' free CPU.",
      talk: 'With `zones`: the traffic between pods, with its latency. An annotation such as `orrery/target-latency-ms: "2"` on the new pod adds a target.',
      areas:
        "The nodes that the new pod's first pod affinity or anti-affinity term marks out, dashed if preferred and hatched if closed. If the pod has no required term, a placed pod's required anti-affinity against it comes first.",
      together: 'Outlines in red the pods of one workload that share a node.',
      rollout:
        "Calls the pods old or new, by whether they had a node at the start. It shows the verdicts, each pod's anti-affinity, the number of ready pods, a node that has opened, and old pods that `maxUnavailable` holds.",
      spread: 'The rule of the first Deployment, with its pods as equal blocks in the nodes.',
      counts: 'With `spread`: the numbers of pods.',
      ceiling:
        'With `spread`: the line at the lowest count plus `maxSkew`. It needs one node in each domain.',
      reasons:
        'With `spread`: the reasons of the first failed attempt, under the nodes that they apply to.',
      use: 'Only the first node, with a gauge of its used CPU beside its `pods`.',
      seats: "With `use`: each pod's usage inside its request.",
      overcommit: 'With `use`: the sum of the limits.',
      limits:
        'Instead of the bins: the last Pod that kubectl sent, with its request, its usage against its limits, its QoS class, its restarts or rejection, and the users of `traffic`. Until its needs are measured, they come from the annotations `orrery/needs-cpu` and `orrery/needs-memory`.',
      capacity:
        "Each node's memory and disk, each pod's requests, and a row of verdicts for up to three new workloads. A verdict names every resource that the node lacks.",
      selectors:
        "Each new pod's `nodeSelector`, and a row of verdicts for up to three new workloads. A label that a node has lost is struck out, and a new one is outlined.",
      terms:
        "Above each node, each plugin's points for the first pod that misses the node in its annotation `orrery/target-node`. With `spread`, it explains the last pod of an uneven pile.",
      plain: 'Nothing beyond `verdicts`, which are in everyday words.',
      memory:
        'Only the first node, with its used and requested memory and a row for each of its pods.',
      schedulers: "Each scheduler's queue, with the pods that name it.",
      events: 'With `schedulers`: the Events of a pod whose scheduler is missing.',
      statechart:
        'The scheduler\'s statechart, beside the figure. A waiting pod stays in "Filter" unless the step shows `totals` or `message`.',
    },
  },
  disks: {
    description: 'Pods, their claims, their volumes, and where those are attached.',
    layers: {
      pods: 'The pods.',
      claims: 'Their PersistentVolumeClaims.',
      volumes: 'The PersistentVolumes.',
      nodes: 'The nodes.',
      ages: 'The ages of the objects.',
      heir: "A pod's and its volume's ages, where the pod is younger.",
      doubt: "A question mark for a deleted claim's volume.",
      holds: 'The finalizers that block a deletion.',
      guards: 'All other finalizers.',
      troubles: 'Why something is stuck.',
      specs: 'Sizes, with reclaim policies.',
      classes: 'Sizes, with access modes and classes.',
      sizes: "Each claim's and volume's size as a bar.",
      contents:
        'Instead of the rows: up to three nodes in their zones, each with one pod and the files of its `emptyDir`, `hostPath` PV or CSI disk. A waiting pod is above the node that its `nodeSelector` names.',
      controls: "With `contents`: an experiment's controls.",
    },
  },
  owners: {
    description: 'The first workload without an owner, beside its controller.',
    layers: {
      owner: 'The workload.',
      age: 'Its age.',
      news: 'The latest Event of each level.',
      chain: 'The levels below the workload.',
      pods: 'Its pods.',
      warning: 'The latest Event, if it is a warning.',
      retry: 'When the controller tries again after a warning.',
      quota: "The namespace's quota.",
      needs: "The requests in the workload's template.",
      images: 'The images of the current and the previous template.',
      selector: "The workload's selector.",
    },
  },
  jobs: {
    description: "A Job's attempts on a time axis, or a CronJob's schedule.",
    layers: {
      deployment: 'A Deployment, for comparison.',
      tries: 'The attempts of the first Job without an owner.',
      limit: "The Job's limit of attempts.",
      schedule: 'The schedule of the first CronJob.',
      minutes: 'The times that the CronJob has missed.',
      warning: 'The latest warning.',
      deadline: 'The line at `activeDeadlineSeconds`.',
      controls: "An experiment's controls.",
    },
  },
  copies: {
    description: 'The first object that the action `save` reads, between two saved files.',
    layers: {
      stored: 'The stored object.',
      copies: "The saved files. `ann.yaml` is labeled as Ann's.",
      answers: "The API server's responses.",
    },
  },
  fields: {
    description:
      'The first object that is applied with `serverSide`, and the managers of its main fields.',
    layers: {
      request: 'The latest write.',
      stored: 'The stored object.',
      managers: 'The manager of each field.',
      answer: "The API server's response.",
    },
  },
  gate: {
    description:
      "The latest `request` action on its way through the first API server, or else the request that decided kubectl's latest command.",
    layers: {
      stations: 'The stages that a request passes.',
      request: 'The request. One with an `Origin` header gets a browser window.',
      rights: "The permissions that authorization checks in the request's namespace.",
      bindings: 'Up to two bindings that users have made.',
      accounts: 'Up to two pods, with their ServiceAccounts.',
      quota:
        "The quota in the request's namespace. Without `stations` and `request`, lanes with the namespace's permissions, each pod's port, and a quota on `pods`.",
      names: "The names that are checked in the request's namespace.",
      switches:
        "Seven of the server's flags. On a small phone their labels are about 9 px, so prefer one flag in a step.",
      file: "The server's tokens, on disk and in memory.",
      filled: 'The object at mutating admission, with who set each field.',
      cpuLimits:
        "Lanes with each pod's CPU request and limit, the LimitRange's default, and a quota on `limits.cpu`, which only these pods fill.",
      privileges:
        "Lanes with one user's binding, `--allow-privileged` and the bans of PodSecurity. A token holder's privileged pod is red if it is stored.",
      controls:
        "With lanes: an experiment's controls. `on` is `gate/` and `authentication`, `authorization`, `mutation`, `validation` or `admission`.",
      ...Object.fromEntries(FLAG_NAMES.map((flag) => [flag, 'The flag of this name.'])),
    },
  },
  fairness: {
    description:
      "The first API server's priority levels. It omits `system`, `workload-high` and `catch-all`, and shows one level of your own.",
    layers: {
      levels: 'The levels, with their current seats.',
      queues: 'The queues of two users in each level.',
      cpu: "The server's CPU. It needs request costs.",
      cache: 'The lists that the watch cache and etcd serve. It needs request costs.',
    },
  },
  zones: {
    description: 'The zones, with their control plane components and nodes.',
    layers: {
      parts: "Each zone's control plane components.",
      pods: 'The pods.',
      changes: 'Whether the cluster can still make changes.',
      clock:
        'How long a zone has been cut off. Without it, components have the roles that they believe they have.',
      beliefs: "The pods' statuses according to the API server.",
      doubt: 'Question marks for the pods behind a partition.',
      count: 'The number of pods according to the API server.',
      truth: 'How many pods really run.',
      stateful: 'Counts the pods of StatefulSets instead.',
      schedulers: 'The schedulers too, and the pods of every workload.',
    },
  },
  reconcile: {
    description: "A controller's loop, or the statechart of its latest reconcile.",
    layers: {
      cache: 'Highlights the cache.',
      queue: 'Highlights the work queue.',
      chart:
        'The statechart of the Deployment controller, or of the one that a layer names. Alone, it gives away no answer.',
      reflector: 'Highlights the reflector.',
      fifo: 'Highlights the queue of changes.',
      handler: 'Highlights the event handler.',
      worker: 'Highlights the worker.',
      deployment: 'Selects the Deployment controller.',
      replicaset: 'Selects the ReplicaSet controller.',
      statefulset: 'Selects the StatefulSet controller.',
      daemonset: 'Selects the DaemonSet controller.',
      job: 'Selects the Job controller.',
      simple: 'Only the worker, and those of `cache`, `handler` and `queue` that the step shows.',
      ...PATH_LAYERS,
    },
  },
  attempts: {
    description:
      "The scheduler's statechart for the first pod by name in the queue, or else the newest.",
    layers: {
      cache: "The scheduler's cache.",
      queue: 'The scheduling queue.',
      chart: 'The statechart. Alone, it gives away no answer.',
      attempt: "Selects the statechart of the pod's latest attempt.",
      stay: 'Selects the statechart of its stay in the queues.',
      nodes: 'The nodes.',
      ...PATH_LAYERS,
    },
  },
  charts: {
    description:
      "Metrics over time, up to `until`, with the timeline's commands marked. A step draws the first four layers of its `show`.",
    layers: {
      users: "The share of the users' requests that succeed.",
      requests: "The API servers' responses a second.",
      latency: 'The 99th percentile of their latency, without watches.',
      rejected: 'Their responses with code 429.',
      queued: 'The requests in the queues of Priority and Fairness.',
      memory: "The largest API server's memory, and its restarts.",
      fsync: "The 99th percentile of the slowest etcd member's disk writes.",
      leader: 'The etcd members that have a leader.',
      database: "The size of the largest member's database.",
      pending: "The pods in the scheduler's queues.",
      cpu: "The mean CPU of the workload's pods.",
      replicas: "The workload's ready replicas.",
      podMemory: "The memory of the workload's largest pod, and its restarts.",
      dns: 'The memory of the largest CoreDNS pod, and its restarts.',
    },
  },
};
