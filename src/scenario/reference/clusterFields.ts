/** Describes the fields of etcd, the network, the clients and the consistency lab. */

import { type FieldGroup, getActionPaths } from './fieldGroup';

export const CLUSTER_FIELDS: readonly FieldGroup[] = [
  {
    title: 'Cluster',
    paths: ['cluster'],
    fields: {
      etcd: 'The etcd members and their settings.',
      network: 'The links between the machines.',
      clients: 'The clients of etcd.',
      lab: 'Makes the run a consistency lab, which compares replicated stores in place of the etcd cluster.',
      nodes:
        'Runs Kubernetes on top of etcd, with this many nodes (`node-a`, `node-b` and so on) or with the listed ones. `0` gives a control plane without nodes.',
      controlPlane:
        'Makes a kubeadm cluster with `1` or `3` control plane nodes, each with one replica of every component. `nodes` then counts only the workers.',
      images:
        'Adds images to the catalog or overrides them, by name. A name without a tag applies to all tags.',
      calls:
        "The calls that a workload's pods make for each request, whatever their image. A key such as `web` or `shop/cart` names a controller of pods, or a bare pod.",
      cloud:
        'Makes the nodes machines of a cloud provider, and runs a cloud-controller-manager. Only then does a Service of type LoadBalancer get an EXTERNAL-IP.',
      storage:
        "Adds a provisioner and a default StorageClass; a driver's name alone is enough. Without it, a PersistentVolumeClaim waits for a PersistentVolume that you create.",
      networkPlugin:
        'With `missing`, the nodes stay `NotReady` until a network agent runs on them, as after `kubeadm init`. The default is `installed`.',
      zones: "The latencies between zones, and the control plane's place in them.",
      metrics:
        "Scrapes the kubelets every 15 s, and reports that window's average CPU. A HorizontalPodAutoscaler and `kubectl top` need this or a metrics-server.",
      requestCosts:
        "Makes API requests take the server's CPU, memory and seats. `standsFor` and an image's `apiRequests` turn this on too.",
      standsFor: 'Lets one simulated node or object stand for many, in costs, seats and metrics.',
      urls: 'The text that `kubectl -f`, `curl` and `wget` get for each URL, in the terminal but not in pods.',
      apiserver: 'The settings of kube-apiserver.',
      scheduler: 'The settings of kube-scheduler.',
      controllers: 'The settings of kube-controller-manager.',
    },
  },
  {
    title: 'etcd',
    paths: ['cluster.etcd'],
    fields: {
      preset:
        'Supplies the settings that you leave out. `etcd-3.4` has no pre-vote, and `paper` has no pre-vote, no check-quorum and fine-grained ticks.',
      members:
        'The voting members: their number (they are named e1, e2, …), or a list of names. A member cannot be named `leader`, `follower` or `any`.',
      learners: 'The names of members that do not vote. They count toward the limit of members.',
      heartbeat:
        "The interval between the leader's heartbeats, `--heartbeat-interval`. The default is `100ms`, or `50ms` with `paper`.",
      election:
        'The election timeout, `--election-timeout`. The default is ten ticks, usually `1s`.',
      tick: "The length of one tick of Raft's clock. The default is the heartbeat interval, or a fifth of it with `paper`.",
      timeoutTicks: 'The range from which a member draws its election timeout, in ticks.',
      'timeoutTicks.min': 'The shortest timeout.',
      'timeoutTicks.max': 'The longest timeout, which can also be drawn.',
      fsync: 'How long the disk takes to make a write durable.',
      batch:
        'With `true`, the leader merges its Raft messages for up to 20 ms. A large rollout then has half the events, but requests take longer, and a faster disk has no effect on the leader.',
      preVote: 'Whether a member asks if it could win before it starts an election.',
      checkQuorum: 'Whether a leader steps down when it loses contact with a majority.',
      readOnly:
        "With `lease`, a linearizable read trusts the leader's lease instead of asking a majority.",
      initialElectionTickAdvance: 'With `true`, a member skips most of its first election timeout.',
      rules: "Raft's safety rules. Turn one off to see what it prevents.",
      'rules.ownTermCommit': 'A leader counts replicas only to commit an entry of its own term.',
      'rules.oneVotePerTerm': 'A member votes for at most one candidate in a term.',
      'rules.persistBeforeAnswer': 'A member writes to its disk before it responds.',
      maxSizePerMessage:
        'The most bytes in one append, by default 1 MiB. With 0, each append has one entry.',
      snapshotCount:
        "The number of applied entries between two snapshots. The default is that of etcd's release.",
      snapshotCatchUp: 'The number of entries that are kept after a snapshot, by default 5,000.',
      quota: 'The limit of the database in bytes, `--quota-backend-bytes`.',
      strictReconfigCheck: 'With `true`, etcd rejects membership changes that endanger the quorum.',
      autoCompaction: 'Compacts old revisions automatically. It is off by default.',
      'autoCompaction.mode': 'Whether revisions are kept by their age or by their number.',
      'autoCompaction.retention':
        'How much is kept: a duration of at least `1s` for `periodic`, or a count for `revision`.',
      history: 'Log entries that were committed before the run.',
      'history.term': 'The term of these entries.',
      'history.entries': 'How many entries the term has.',
      compacted: 'How many entries of `history` are in a snapshot.',
    },
  },
  {
    title: 'Network',
    paths: ['cluster.network'],
    fields: {
      clientLatency: 'The one-way delay between a client and a member.',
      raw: 'With `true`, messages are bare packets, and a lost packet stays lost.',
      links: 'Settings for individual links. What a link leaves out comes from the network.',
    },
  },
  {
    title: 'Link quality',
    paths: [
      'cluster.network',
      'cluster.network.links',
      ...getActionPaths('link'),
      ...getActionPaths('network'),
    ],
    fields: {
      latency: 'The one-way delay of a message.',
      jitter: 'A random extra delay of up to this much.',
      loss: 'The probability that a packet is lost.',
      duplicate:
        'The probability that a packet arrives twice. It works only in a network with `raw: true`.',
      reorder:
        'Whether packets can overtake each other. It works only in a network with `raw: true`.',
    },
  },
  {
    title: 'Links',
    paths: ['cluster.network.links', ...getActionPaths('link')],
    fields: {
      from: 'The machine at one end of the link.',
      to: 'The machine at the other end.',
      oneWay: 'With `true`, the settings apply only in the direction from `from` to `to`.',
    },
  },
  {
    title: 'Latency',
    paths: ['cluster.network.latency'],
    fields: {
      min: 'The shortest delay of a uniform range.',
      max: 'The longest delay of that range.',
      exponential: 'Adds an exponentially distributed delay to a minimum.',
      'exponential.min': 'The shortest delay.',
      'exponential.mean': 'The mean of the added delay.',
      pareto: 'Draws most delays from a uniform range, and some from a long tail.',
      'pareto.min': 'The shortest delay of the range.',
      'pareto.max': 'The longest delay of the range.',
      'pareto.weight': 'The probability that a delay comes from the tail.',
      'pareto.scale': 'The scale of the Pareto distribution.',
      'pareto.shape': 'Its shape, above 0. A lower number gives a longer tail.',
      trace: 'A list of delays, which are used in turn.',
    },
  },
  {
    title: 'Clients',
    paths: ['cluster.clients'],
    fields: {
      name: 'The name by which actions refer to the client.',
      title: 'Its label in a figure. The default is the name.',
      member:
        "Where it sends its requests: a member's name, `leader`, or `any` for each member in turn.",
      loop: 'An `open` loop sends a request at every interval, whether or not the last was answered. A `closed` loop waits for each response, and then for the interval.',
      every: 'The interval of the loop.',
      start: 'When the loop starts.',
      stop: 'When the loop stops.',
      op: 'Whether the loop writes or reads.',
      key: 'The key that it writes or reads.',
      consistency: 'The kind of read, for `get`.',
      timeout:
        "How long the client waits, as etcdctl does. With `none`, it waits for the server's own response after 7 s.",
    },
  },
  {
    title: 'Machines and stores',
    paths: ['cluster.lab'],
    fields: {
      nodes: 'The number of machines, named n1, n2 and so on. n1 is the first leader or primary.',
      regions: 'Groups of machines that are near each other. The default is one region.',
      sites:
        'Names for exactly two regions. Without a workload, the stores are then drawn as at `#/s/try-partition`.',
      near: 'The one-way latency within a region.',
      far: 'The one-way latency between regions.',
      jitter: 'A random extra delay of up to this much.',
      fifo: 'With `false`, messages can overtake each other.',
      fsync: 'How long a disk takes to make a write durable.',
      clocks: 'How far the wall clock of a machine is ahead, by machine.',
      drift:
        'How fast the clock of a machine gains, in parts per million. It affects timers and leases.',
      lanes: 'The stores to compare.',
      'lanes.name': 'The name by which actions and paths refer to the store.',
      'lanes.preset':
        'The product and its settings, such as `etcd-linearizable` or `cassandra-one`.',
      'lanes.title': "The store's name on the page.",
      'lanes.set': 'Overrides settings of the preset, as in `{ reads: serializable }`.',
      workload: 'The requests that the clients send by themselves.',
      'workload.every':
        "The interval between a client's requests. A request is due even if the client is busy.",
      'workload.reads': 'The share of requests that are reads.',
      'workload.readers': 'The machines whose clients only read.',
      'workload.keys': 'The keys that the clients use. Only the workload may write them.',
      'workload.timeout': 'How long a client waits for a response.',
      'workload.start': 'When the clients start.',
      'workload.stop': 'When the clients stop. `0s` turns the workload off.',
      'workload.adds': 'The interval between additions to a set, which reveal lost writes.',
      'workload.roam': 'Adds a client that moves from machine to machine.',
      'workload.roam.path': 'The machines that it visits.',
      'workload.roam.stay': 'How long it stays at each.',
    },
  },
];
