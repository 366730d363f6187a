/** Describes each action's own fields. The action itself is described in its definition. */

import type { ActionName } from '../../actions/registry';
import type { FieldGroup } from './fieldGroup';

const CLIENT_TIMEOUT =
  "How long the client waits. With `none`, it waits for the server's own response after 7 s.";
const LANE = 'The name of the store, as under `cluster.lab.lanes`.';
const NODE = 'A node, or `control-plane` for all control plane nodes.';
const OBJECT_OR_TYPE = 'An object such as `deployment/web`, or a type together with a `selector`.';
const OBJECT = 'An object such as `deployment/web`.';
const SELECTOR = 'The labels of the objects, such as `app=web`.';
const FIRST = 'Limits the action to this many of the matching objects.';
const NAMESPACE = 'The namespace of the object.';
const SAVED_FILE = 'The name of a file that `save` has written.';

export const ACTION_FIELDS: Partial<Record<ActionName, FieldGroup['fields']>> = {
  restart: { target: 'The process, machine or component to start.' },
  resume: { target: 'The process to resume.' },
  crash: {
    target: 'The process, machine or component to stop.',
    signal: '`KILL` stops it immediately, and `TERM` after it has transferred its leadership.',
    powerCut: 'With `true`, what the process has sent is no longer retransmitted.',
  },
  pause: { target: 'The process to freeze.' },
  partition: { groups: 'The groups of machines, by name. A machine in two groups is a bridge.' },
  cutZones: { zones: 'The zones to cut off.' },
  cut: {
    from: 'The machine at one end of the link.',
    to: 'The machine at the other end.',
    oneWay: 'With `true`, only the direction from `from` to `to` is cut.',
  },
  isolate: { target: 'The machine to cut off.' },
  reconnect: {
    from: 'The machine at one end of the link.',
    to: 'The machine at the other end. Without it, all links of `from` are reconnected.',
    oneWay: 'With `true`, only the direction from `from` to `to` is reconnected.',
  },
  relocate: {
    target: 'The machine to move.',
    beside: 'A machine in the new region.',
  },
  distance: {
    targets: 'The machines that are far from the others.',
    delay: 'The one-way delay of the new links.',
  },
  network: { between: 'Changes only the links among these machines.' },
  flap: {
    target: 'The machine to disconnect.',
    every: 'The length of a period.',
  },
  fire: {
    target: 'The process whose statechart gets the event.',
    event: 'The name of the event, as the statechart shows it.',
  },
  transfer: { to: 'The member that should lead.' },
  compact: {
    target: 'The member whose log is compacted.',
    index: 'The last index to compact.',
  },
  slow: {
    target: 'The member whose disk changes.',
    disk: 'The time of one write. Omit it to restore the normal speed.',
  },
  wipe: { target: 'The member that loses its data.' },
  startMember: {
    target: 'The member to start.',
    clusterState:
      '`--initial-cluster-state`: `existing` joins, and `new` bootstraps. It applies to an empty data directory, and persists.',
    forceNewCluster: 'With `true`, it becomes the only member.',
    dataDir: 'Selects another data directory, which is empty unless a snapshot was restored there.',
  },
  addMember: {
    member: 'The name of the new member.',
    learner: 'With `true`, it joins as a learner.',
  },
  removeMember: { member: 'The member to remove.' },
  promote: { member: 'The learner to promote.' },
  set: {
    rule: 'The rule to change.',
    to: 'Whether the rule is on.',
    target: 'The member to change. The default is all members.',
    restart: 'Members that are then killed and started again, as a changed flag requires.',
  },
  electionTimeout: { to: 'The new timeout, of at least five heartbeat intervals.' },
  put: {
    client: 'The client that writes.',
    member: 'The member that gets the request.',
    key: 'The key to write.',
    value: 'The value to write.',
    timeout: CLIENT_TIMEOUT,
  },
  get: {
    client: 'The client that reads.',
    member: 'The member that gets the request.',
    key: 'The key to read.',
    consistency: 'The kind of read.',
    timeout: CLIENT_TIMEOUT,
  },
  etcdctl: {
    client: 'The client on which the command runs.',
    member: 'The member that it talks to, unless the command has `--endpoints`.',
    command:
      'The line as typed, with or without `etcdctl`, or an `export` line. Use `etcdutl` for `snapshot restore` and `snapshot status`, which etcd 3.6 removed from etcdctl.',
    timeout: CLIENT_TIMEOUT,
  },
  quit: {
    client: 'The client whose processes end.',
    signal: 'With `INT` (Ctrl+C), the client first releases its lock or resigns from its election.',
  },
  clients: { every: 'The new interval.' },
  reads: {
    lane: LANE,
    mode: 'The new read mode.',
  },
  quorums: {
    lane: LANE,
    r: 'How many replicas must answer a read.',
    w: 'How many replicas must answer a write.',
  },
  replicas: {
    lane: LANE,
    n: 'The number of replicas, at most as many as at the start.',
  },
  follow: {
    op: 'The kind of operation to follow.',
    node: 'Follows only an operation at this node.',
  },
  send: {
    node: 'The node that gets the request.',
    lane: 'Sends the request only to this store.',
    key: 'The key to read or write.',
    value: 'The value to write. Without it, the request is a read.',
    option:
      "A product's own option, such as `CONSISTENCY ONE`. It applies in the stores that know it.",
    timeout: 'How long the client waits for a response.',
    line: 'The etcdctl command that the terminal shows for the request.',
  },
  useStore: {
    lane: LANE,
    store: 'The store to run instead.',
  },
  useLeader: { node: 'The node that leads first.' },
  addNode: { target: 'The node to add.' },
  load: {
    label: 'The label of the pods, such as `app=web`.',
    cpu: 'The total load, such as `900m`.',
    namespace: 'The namespace of the pods.',
  },
  power: {
    zone: 'The zone of the nodes.',
    to: 'Whether the nodes go off or on.',
    powerCut: 'With `true`, what the nodes have sent is no longer retransmitted.',
  },
  afflict: {
    pod: 'The name of a pod, or a label such as `app=web`.',
    namespace: 'The namespace of the pods.',
    to: 'The fault, which lasts until `recover`.',
  },
  fill: {
    target: 'The node to fill.',
    what: 'The resource to fill.',
    leaves: 'The amount that stays free. `all` undoes the action.',
  },
  editFile: {
    node: NODE,
    path: 'The path of the file.',
    text: 'The new contents of the file.',
    replace: 'A text in the file, each occurrence of which becomes `with`.',
    with: 'The text that takes the place of `replace`.',
    moveTo: 'Moves the file to this path.',
    remove: 'Removes the file.',
    expire: 'Lets the certificate in the file expire.',
  },
  systemctl: {
    node: NODE,
    verb: 'What systemctl does.',
    unit: 'The unit that it does this to.',
  },
  traffic: {
    service: 'The Service that gets the requests. A new load for it replaces the earlier one.',
    namespace: 'The namespace of the Service.',
    rate: 'How many requests are simulated each second. 0 stops them.',
    weight:
      'How many requests each one stands for, which share its result. A high weight costs the simulation nothing, so prefer it to a high rate.',
    port: 'The port of the Service. The default is its first.',
    path: 'The path of the requests.',
    from: 'The node on which the clients run, instead of several in turn.',
  },
  kubectl: {
    command: 'The line to run.',
    files: 'The contents of files, by path. Later commands can also read them.',
    stdin: 'The standard input, as for `-f -`.',
    newShell: 'With `true`, the terminal first leaves any node, and forgets aliases and functions.',
    reveals: 'With `true`, `orrery why` answers in a lab that is no homework.',
    member: "The member to which the workstation's etcdctl connects.",
  },
  input: {
    text: 'The lines to type.',
    key: 'The key to press.',
    edits:
      'Closes the editor of `vi`, `nano` or `kubectl edit`, and saves these changes if there are any.',
    'edits.line': 'The line at which the change starts.',
    'edits.remove': 'The text that is removed there.',
    'edits.insert': 'The text that is inserted there.',
    request: 'Sends the input unchanged to the stream of this request.',
  },
  apply: {
    objects: 'The manifests to apply.',
    serverSide:
      'With `true`, the API server merges them, and rejects a change to a field that another manager owns.',
    manager: 'The name of the field manager.',
    force: 'With `true`, a server-side apply takes such fields over.',
  },
  delete: {
    object: OBJECT_OR_TYPE,
    selector: SELECTOR,
    first: FIRST,
    namespace: NAMESPACE,
    gracePeriod: 'The grace period in seconds. 0 means `--force`.',
    cascade: '`orphan` keeps the dependents, and `foreground` deletes them first.',
  },
  scale: {
    object: OBJECT_OR_TYPE,
    selector: SELECTOR,
    first: FIRST,
    namespace: NAMESPACE,
    replicas: 'The new number of replicas.',
    inTurn: 'The actions that have this run one after another.',
  },
  save: {
    object: OBJECT,
    namespace: NAMESPACE,
    file: 'The name of the file to write.',
  },
  edit: {
    file: SAVED_FILE,
    patch: 'The strategic merge patch. `null` removes a field.',
  },
  replace: { file: SAVED_FILE },
  kill: {
    target: 'A component, a node, or a pod such as `pod/web-1`.',
    namespace: 'The namespace of the pod.',
    container: 'Kills only this container of the pod.',
  },
  request: {
    method: 'The HTTP method.',
    path: 'The path, with any query.',
    body: 'The body of the request.',
    headers: 'The HTTP headers.',
  },
  hangup: { request: 'The id of the request.' },
  flood: {
    callers:
      'How many callers read at the same time. Without `by`, they act as the controller manager, because the administrator is exempt from all limits.',
    rounds: 'How many times in a row each caller reads.',
    weight:
      'How many callers each one stands for. With a weight, requests cost something from then on.',
    path: 'The path that they read.',
  },
  cordon: { node: 'The node to cordon.' },
  uncordon: { node: 'The node to uncordon.' },
  drain: {
    node: 'The node to drain.',
    ignoreDaemonSets: 'With `true`, the drain continues although the node has pods of DaemonSets.',
    deleteEmptyDirData: 'With `true`, pods with an `emptyDir` volume are evicted too.',
    force: 'With `true`, pods without a controller are evicted too.',
    timeout:
      'For how many seconds an eviction that a PodDisruptionBudget rejects is retried, every 5 s. 0 means forever.',
  },
  label: {
    node: 'The node to label.',
    changes: '`disk=ssd` adds a label, and `disk-` removes it.',
  },
  taint: {
    node: 'The node to taint.',
    changes: '`repair:NoSchedule` adds a taint, and `repair-` removes it.',
  },
  setImage: {
    object: OBJECT,
    namespace: NAMESPACE,
    container: 'The container that gets the image. `*` means every container.',
    image: 'The new image.',
  },
  rollBack: {
    object: OBJECT,
    namespace: NAMESPACE,
    toRevision: 'The revision to return to. 0 means the previous one.',
  },
  expose: {
    object: OBJECT,
    namespace: NAMESPACE,
    port: 'The port of the Service. The default is the container ports.',
    type: 'The type of the Service.',
    service: 'The name of the Service. The default is the name of the object.',
  },
  reconfigure: {
    target: 'The scheduler process to change.',
    profile: 'The profile to change. The default is the first.',
    weights: 'New weights, by the name of the plugin.',
    strategy: 'The scoring strategy of NodeResourcesFit.',
    expression: 'A CEL expression that scores each feasible node.',
  },
  flags: {
    target:
      'The process to change, by default all API servers. `controller-manager` and `cloud-controller-manager` mean all their replicas.',
    set: 'Real flag names with their values. `null` removes a flag.',
    audit: 'Replaces the policy in the `--audit-policy-file`.',
  },
  tokens: {
    target: 'The API server whose file is replaced. The default is all of them.',
    file: 'The new contents of the token file.',
  },
  machine: {
    target: 'The node whose machine changes.',
    to: 'What the provider does. `start` creates the machine if it does not exist.',
  },
  useKubernetes: { version: 'The Kubernetes release, such as `1.36.3`.' },
  useEtcd: { version: 'The etcd release, such as `3.6.16`.' },
  openPart: {
    part: 'The number of the part.',
    setup: "With `true`, the part's `setup` and `foreground` also run.",
  },
  move: { choice: "One of the decision's options." },
};
