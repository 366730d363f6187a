/** Describes the fields of nodes and images, and of the load that they cause. */

import type { FieldGroup } from './fieldGroup';

export const NODE_FIELDS: readonly FieldGroup[] = [
  {
    title: 'Nodes',
    paths: ['cluster.nodes'],
    fields: {
      name: 'The name of the node.',
      cpu: 'Its CPU, in cores.',
      memory: 'Its memory.',
      disk: 'The size of its disk.',
      pods: 'The most pods that it runs.',
      resources: 'Its other resources, such as `nvidia.com/gpu`.',
      labels: 'The labels of the Node.',
      zone: 'Its zone. This sets the label `topology.kubernetes.io/zone`.',
      taints: 'The taints of the Node.',
      'taints.key': "The taint's key.",
      'taints.value': "The taint's value.",
      'taints.effect': 'What happens to pods that do not tolerate the taint.',
      images: 'The images that are already on its disk, and listed in its status.',
      readyAfter: 'How long the node is not Ready after each start.',
      paths:
        'Files for `hostPath` volumes, besides those of a new Linux host. A directory ends with `/`, a socket ends with `.sock`, and a device is under `/dev`.',
      later: 'With `true`, the node joins when a `restart` action powers it on.',
      addable:
        'With `true`, the node is not drawn until the action `addNode`, or the user, adds it.',
      eviction: "The kubelet's eviction settings, as in a KubeletConfiguration.",
      'eviction.hard':
        'The thresholds at which pods are evicted immediately. If you set one, the others are turned off.',
      'eviction.soft': 'The thresholds at which pods are evicted after a grace period.',
      'eviction.softGracePeriod': 'That grace period, for each signal.',
      'eviction.maxPodGracePeriod': 'The most seconds that a pod gets to stop in a soft eviction.',
      'eviction.pressureTransitionPeriod': 'How long a pressure condition outlasts its cause.',
    },
  },
  {
    title: 'Zones',
    paths: ['cluster.zones'],
    fields: {
      near: 'The one-way latency between nodes in the same zone.',
      far: 'The one-way latency between zones.',
      holds:
        'The parts of the control plane in each zone. A component uses the API server in its own zone first, and moves to the next when it loses that connection.',
    },
  },
  {
    title: 'Images',
    paths: ['cluster.images'],
    fields: {
      size: 'The size of the image, such as `300M`.',
      missing: 'With `true`, no registry has the image.',
      ready: 'How long after its start the program passes its probes, or `never`.',
      hangs: 'The program stops responding after this time.',
      exits: 'The code with which the program exits.',
      after: 'How long it runs before it exits.',
      first: 'Only this many starts on each node fail. Later ones exit with 0.',
      before: 'The program fails only if it starts before this time, on any node.',
      uses: 'What the program uses when it is idle.',
      'uses.cpu': 'Its CPU, such as `300m`.',
      'uses.memory': 'Its memory at the start.',
      'uses.grows': 'How much more memory it uses every second.',
      'uses.writes': "How much it writes to the node's disk every second.",
      perRequest:
        'What it takes to serve one request, whether from `traffic`, another pod or the terminal.',
      'perRequest.cpu':
        "The time that a request takes on one core. Beyond the container's limit, requests wait, and once half a second of work is queued, the excess times out.",
      'perRequest.memory':
        'What a request keeps in use for a second. Beyond its limit, the container is `OOMKilled` immediately.',
      'perRequest.calls':
        'The hosts that the pod calls for each request, in order. A name alone means port 80 of a Service.',
      asks: 'Makes the pods send requests to other pods.',
      'asks.label': 'The label of the pods that they ask, such as `app=cache`.',
      'asks.every': 'The interval between two requests.',
      apiRequests: 'The requests that each running container sends to the API server.',
      user: 'The user that the image runs as, a number or a name. `runAsNonRoot` checks it.',
      command: "The default command, which a container's `args` replace.",
      env: "The image's environment variables.",
      files: 'The files in the image, by path.',
      ports: 'The ports on which the program listens. Other ports refuse connections.',
      logs: 'The lines that it prints at its start.',
      http: 'Its response to each path. Other paths give 404.',
      'http.status': 'The status code of the response.',
      'http.body': 'The body of the response.',
      requires: 'The program exits with 1 unless these variables are set.',
    },
  },
  {
    title: 'Calls',
    paths: ['cluster.calls', 'cluster.images.perRequest.calls'],
    fields: {
      host: 'The name that the pod looks up and connects to. A name on the internet is assumed to answer once it has been resolved.',
      port: 'The port that it connects to.',
      retries: 'How often it tries again after a failure.',
      optional: 'With `true`, the pod ignores a failed call. Otherwise it responds with 503.',
      variable:
        'Only in `cluster.calls`: each pod takes the host and any port from this variable, and makes no call if it lacks the variable.',
    },
  },
  {
    title: 'Request costs',
    paths: ['cluster.requestCosts'],
    fields: {
      cpu: 'The CPU limit of a managed API server, by default 4.',
      memory:
        'Its memory limit, by default `8Gi`. Above it, the server exits and restarts a second later.',
      from: "Earlier requests are free, so that the scenario's objects are set up quickly. The default is `10s`.",
    },
  },
  {
    title: 'One stands for many',
    paths: ['cluster.standsFor'],
    fields: {
      worker:
        'How many nodes each worker stands for. The number also applies to its Node, its Lease, its pods and the requests of all of them.',
      objects:
        "Numbers for individual objects. The first entry that matches an object overrides the worker's number.",
      'objects.kind': 'The kind of the objects, which may be that of a custom resource.',
      'objects.namespace': 'Matches only objects in this namespace.',
      'objects.name': 'Matches only objects with this name.',
      'objects.label': 'Matches only objects with this label, such as `app=operator`.',
      'objects.count': 'How many objects each of them stands for.',
    },
  },
  {
    title: "An image's requests",
    paths: ['cluster.images.apiRequests'],
    fields: {
      verb: 'What the request does. `watch` lists and watches as an informer does, and lists again if it must.',
      resource: 'The plural name of the resource.',
      apiVersion: "The resource's group and version.",
      namespace: 'Without a namespace, the request is for all of them.',
      name: 'The name of the object. A `delete` without a name deletes the collection.',
      labelSelector: 'Selects objects by their labels, as in the API.',
      fieldSelector: 'Selects objects by their fields, as in the API.',
      resourceVersion: '`0` reads from the watch cache in every release, and ignores `limit`.',
      limit: "The size of a list's pages. The default is one page.",
      protobuf: 'With `true`, the response is protobuf instead of JSON.',
      body: 'The object to create, or a merge patch. `$(NOW)` in it is the time, which makes each patch a change.',
      every:
        'The pause after each response, longer if the container lacks CPU. Without it, the request is sent at the start, until it succeeds.',
      atStart: 'With `false`, the first request waits for `every` too.',
      timeout: 'When the client gives up. It then waits for a seat for only a quarter of this.',
      retries: 'How often the client obeys a `Retry-After`, by default 10 times.',
      backoff: 'The pause after a failure. The default is `every`, or 5 s.',
      expires:
        'The program hangs until the first success, and whenever the last one is older than this. That is how its users get hurt.',
    },
  },
];
