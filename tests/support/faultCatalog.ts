/** Faults with a known cause, the clusters that they fit, and commands that harm nothing. */

/** A line of the terminal, or any other action. */
export type Step = string | Readonly<Record<string, unknown>>;

export interface Fault {
  readonly id: string;
  readonly cluster: keyof typeof CLUSTERS;
  /** Harmless steps that prepare the cluster for the fault. */
  readonly before?: readonly Step[];
  /** The fault itself. `orrery why` must blame all of these steps, and no other. */
  readonly steps: readonly Step[];
  /** Harmless steps that make the fault visible, such as a restart that reads a broken file. */
  readonly after?: readonly Step[];
  /** Must match the sentences and quotations of the chain of causes. */
  readonly explanation: RegExp;
  /** A restart of the API server repairs it, by restoring the built-in roles and bindings. */
  readonly endsWithRestart?: true;
}

export const CLUSTERS = {
  kubeadm: {
    controlPlane: { name: 'controlplane', terminal: 'controlplane', practice: true },
    nodes: [{ name: 'node01' }],
    storage: 'local',
  },
  replicated: { controlPlane: { nodes: 3 }, nodes: 2 },
  managed: { nodes: 2, etcd: { members: 3 }, cloud: {}, storage: 'csi' },
  etcd: { etcd: { members: 3 }, clients: [{ name: 'you' }] },
} as const;

/** What runs in each Kubernetes cluster before anything is broken. */
export const WORKLOADS: readonly Step[] = [
  'kubectl create deployment web --image=nginx:1.27 --replicas=2 --port=80 && kubectl expose deployment web --port=80',
  'kubectl create configmap settings --from-literal=mode=live && kubectl create deployment api --image=nginx:1.27 && kubectl set env deployment/api --from=configmap/settings',
];

// The helpers below return lines for the terminal.
const MANIFESTS = '/etc/kubernetes/manifests';
const PKI = '/etc/kubernetes/pki';
const editManifest = (program: string, script: string) =>
  `sed -i '${script}' ${MANIFESTS}/${program}.yaml`;
const addFlag = (program: string, flag: string) =>
  editManifest(program, `/^    - ${program}$/a\\    - ${flag}`);
const restartContainer = (program: string) => `crictl stop $(crictl ps -q --name ${program})`;
const onNode = (line: string, node = 'node01') => `ssh ${node} "${line}"`;
const RESTART_KUBELET = onNode('systemctl restart kubelet');
const patch = (object: string, change: object) =>
  `kubectl patch ${object} -p '${JSON.stringify(change)}'`;
const patchPods = (spec: object) => patch('deployment web', { spec: { template: { spec } } });
const patchContainer = (fields: object) =>
  patchPods({ containers: [{ name: 'nginx', ...fields }] });
const apply = (object: object) => `echo '${JSON.stringify(object)}' | kubectl apply -f -`;
const RECREATE_WEB_PODS = 'kubectl delete pods -l app=web --wait=false';
const RECREATE_API_POD = 'kubectl delete pods -l app=api --wait=false';
const createClaim = (spec: object) =>
  apply({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...spec },
  });
const CREATE_WEBHOOK = apply({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingWebhookConfiguration',
  metadata: { name: 'policy' },
  webhooks: [
    {
      name: 'policy.example.com',
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      clientConfig: { service: { name: 'policy', namespace: 'default' } },
      rules: [
        { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] },
      ],
    },
  ],
});

/** A fault in short form. `rest` has its optional fields. */
type Row = readonly [
  id: string,
  explanation: RegExp,
  steps: Step | readonly Step[],
  rest?: Partial<Fault>,
];

const inCluster = (cluster: Fault['cluster'], rows: readonly Row[]): Fault[] =>
  rows.map(([id, explanation, steps, rest]) => ({
    id,
    cluster,
    explanation,
    steps: [steps].flat(),
    ...rest,
  }));

const CONTROL_PLANE_FAULTS = inCluster('kubeadm', [
  [
    'scheduler-role',
    /pods\/binding/,
    "kubectl get clusterrole system:kube-scheduler -o yaml | sed 's/binding/bending/' | kubectl replace -f -",
    { after: [RECREATE_WEB_PODS], endsWithRestart: true },
  ],
  [
    'latent-kubeconfig',
    /cannot connect/,
    "sed -i 's/:6443/:6553/' /etc/kubernetes/scheduler.conf",
    { after: [addFlag('kube-scheduler', '--profiling=false')] },
  ],
  [
    'manager-signing-key',
    /becomes the leader|keeps exiting/,
    editManifest('kube-controller-manager', 's#pki/sa.key#pki/sa-old.key#'),
  ],
  [
    'etcd-data-removed',
    /no Node object/,
    'rm -rf /var/lib/etcd/member',
    { after: [restartContainer('etcd')] },
  ],
  [
    'scheduler-backup-wins',
    /kube-scheduler/,
    `sed s/--bind-address/--bind/ ${MANIFESTS}/kube-scheduler.yaml > ${MANIFESTS}/kube-scheduler.yaml.bak`,
  ],
  [
    'scheduler-requests',
    /kube-scheduler/,
    editManifest('kube-scheduler', 's/cpu: 100m/cpu: "64"/'),
  ],
  ['etcd-quota', /NOSPACE/, addFlag('etcd', '--quota-backend-bytes=1000')],
  [
    'apiserver-audit-unmounted',
    /no such file/,
    addFlag('kube-apiserver', '--audit-policy-file=/etc/kubernetes/audit.yaml'),
  ],
  [
    'etcd-port',
    /cannot use etcd at `127.0.0.1:2380`/,
    editManifest('kube-apiserver', 's/127.0.0.1:2379/127.0.0.1:2380/'),
  ],
  ['apiserver-flag', /unknown flag/, addFlag('kube-apiserver', '--no-such-flag=1')],
  ['apiserver-manifest-moved', /no manifest/, `mv ${MANIFESTS}/kube-apiserver.yaml /root/`],
  ['apiserver-manifest-invalid', /cannot read/, editManifest('kube-apiserver', 's/^spec:/spec/')],
  [
    'apiserver-image',
    /cannot start its container/,
    editManifest('kube-apiserver', 's/kube-apiserver:v/kube-apiserver:w/'),
  ],
  [
    'apiserver-key-removed',
    /no such file/,
    `rm ${PKI}/apiserver.key`,
    { after: [restartContainer('kube-apiserver')] },
  ],
  [
    'apiserver-etcd-ca',
    /cannot use etcd/,
    editManifest('kube-apiserver', 's#pki/etcd/ca.crt#pki/ca.crt#'),
  ],
  [
    'apiserver-port',
    /kube-apiserver/,
    editManifest('kube-apiserver', 's/secure-port=6443/secure-port=6444/'),
  ],
  [
    'apiserver-client-ca',
    /kube-apiserver/,
    editManifest(
      'kube-apiserver',
      's#- --client-ca-file=.*#- --client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt#',
    ),
  ],
  ['apiserver-no-node-authorizer', /kubelet/, editManifest('kube-apiserver', 's/Node,RBAC/RBAC/')],
  [
    'apiserver-certificate-expired',
    /expired/,
    { do: 'editFile', node: 'controlplane', path: `${PKI}/apiserver.crt`, expire: true },
    { after: [restartContainer('kube-apiserver')] },
  ],
  ['etcd-manifest-removed', /no manifest for etcd/, `rm ${MANIFESTS}/etcd.yaml`],
  [
    'etcd-certificate-path',
    /etcd/,
    editManifest('etcd', 's#--cert-file=.*#--cert-file=/etc/kubernetes/pki/etcd/srv.crt#'),
  ],
  [
    'etcd-listen-port',
    /cannot use etcd/,
    editManifest('etcd', '/listen-client-urls/s/2379/2479/g'),
  ],
  ['etcd-data-dir', /etcd/, editManifest('etcd', 's#/var/lib/etcd#/var/lib/etcd-new#')],
  [
    'scheduler-command',
    /kube-scheduler/,
    editManifest('kube-scheduler', 's/- kube-scheduler$/- kube-schedulerr/'),
  ],
  [
    'scheduler-kubeconfig-path',
    /no such file/,
    editManifest(
      'kube-scheduler',
      's#- --kubeconfig=.*#- --kubeconfig=/etc/kubernetes/sched.conf#',
    ),
  ],
  [
    'scheduler-server',
    /cannot connect/,
    "sed -i 's/:6443/:6553/' /etc/kubernetes/scheduler.conf",
    { after: [restartContainer('kube-scheduler')] },
  ],
  [
    'scheduler-binding',
    /not allowed/,
    'kubectl delete clusterrolebinding system:kube-scheduler',
    { after: [RECREATE_WEB_PODS], endsWithRestart: true },
  ],
  ['scheduler-probe', /probe/, editManifest('kube-scheduler', 's#path: /livez#path: /alive#')],
  [
    'manager-mount',
    /kube-controller-manager/,
    editManifest(
      'kube-controller-manager',
      's#path: /etc/kubernetes/pki#path: /etc/kubernetes/wrong#',
    ),
  ],
  [
    'manager-controllers',
    /replicaset-controller/,
    editManifest('kube-controller-manager', 's/--controllers=\\*/--controllers=*,-replicaset/'),
    { after: ['sleep 25; kubectl scale deployment web --replicas=3'] },
  ],
  [
    'manager-certificate-expired',
    /credentials/,
    {
      do: 'editFile',
      node: 'controlplane',
      path: '/etc/kubernetes/controller-manager.conf',
      expire: true,
    },
    { after: [restartContainer('kube-controller-manager')] },
  ],
  [
    'static-pod-path',
    /looks for static pods/,
    "sed -i 's#kubernetes/manifests#kubernetes/manifest#' /var/lib/kubelet/config.yaml",
    { after: ['systemctl restart kubelet'] },
  ],
  ['kubeconfig-port', /kubectl dials/, "sed -i 's/:6443/:6444/' /root/.kube/config"],
]);

const NODE_FAULTS = inCluster('kubeadm', [
  ['kubelet-masked', /kubelet/, onNode('systemctl mask --now kubelet')],
  [
    'kubelet-moved',
    /fails to start/,
    onNode('mv /usr/bin/kubelet /root/'),
    { after: [RESTART_KUBELET] },
  ],
  ['no-forwarding', /does not forward/, onNode('sysctl -w net.ipv4.ip_forward=0')],
  ['host-name', /node01/, onNode('hostnamectl set-hostname worker'), { after: [RESTART_KUBELET] }],
  [
    'cri-disabled',
    /CRI/,
    onNode(`echo 'disabled_plugins = [\\"cri\\"]' > /etc/containerd/config.toml`),
    { after: [onNode('systemctl restart containerd kubelet')] },
  ],
  [
    'kubelet-client-certificate',
    /kubectl logs/,
    editManifest('kube-apiserver', '/kubelet-client/d'),
    { after: ['sleep 40; kubectl logs deployment/web'] },
  ],
  ['kubelet-stopped', /is stopped/, onNode('systemctl stop kubelet')],
  ['containerd-stopped', /containerd on node01 is stopped/, onNode('systemctl stop containerd')],
  [
    'kubelet-ca-path',
    /client CA file/,
    onNode('sed -i s/ca.crt/ca-old.crt/ /var/lib/kubelet/config.yaml'),
    { after: [RESTART_KUBELET] },
  ],
  [
    'kubelet-server',
    /cannot connect/,
    onNode('sed -i s/:6443/:6553/ /etc/kubernetes/kubelet.conf'),
    { after: [RESTART_KUBELET] },
  ],
  [
    'kubelet-config-removed',
    /fails to start/,
    onNode('rm /var/lib/kubelet/config.yaml'),
    { after: [RESTART_KUBELET] },
  ],
  [
    'kubelet-executable',
    /fails to start/,
    onNode(
      'sed -i s#/usr/bin/kubelet#/usr/local/bin/kubelet# /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf',
    ),
    { after: [onNode('systemctl daemon-reload; systemctl restart kubelet')] },
  ],
  [
    'kubelet-swap',
    /swap/,
    onNode('touch /swap.img; swapon /swap.img'),
    { after: [RESTART_KUBELET] },
  ],
  [
    'kubelet-disabled',
    /disabled/,
    onNode('systemctl disable kubelet'),
    { after: [onNode('reboot')] },
  ],
  ['machine-off', /powered off/, { do: 'crash', target: 'node01' }],
  ['node-isolated', /cuts node01 off|is cut/, { do: 'isolate', target: 'node01' }],
  ['node-deleted', /no Node object/, 'kubectl delete node node01'],
  ['node-disk-full', /DiskPressure/, { do: 'fill', target: 'node01', what: 'disk', leaves: '1Mi' }],
  ['node-cordoned', /finds no node/, 'kubectl cordon node01', { after: [RECREATE_WEB_PODS] }],
  ['node-tainted', /finds no node/, 'kubectl taint node node01 repair=now:NoExecute'],
  [
    'node-label-removed',
    /finds no node/,
    'kubectl label node node01 disk-',
    {
      before: ['kubectl label node node01 disk=ssd', patchPods({ nodeSelector: { disk: 'ssd' } })],
      after: [RECREATE_WEB_PODS],
    },
  ],
]);

const OBJECT_FAULTS = inCluster('kubeadm', [
  [
    'latent-corefile',
    /coredns/,
    "kubectl -n kube-system get configmap coredns -o yaml | sed 's/forward/forwart/' | kubectl replace -f -",
    { after: ['kubectl -n kube-system set env deployment/coredns A=b'] },
  ],
  [
    'latent-cordon',
    /finds no node/,
    'kubectl cordon node01',
    {
      before: ['kubectl set env deployment/web A=b'],
      after: ['kubectl set env deployment/web A-'],
    },
  ],
  [
    'administrator-binding',
    /No role allows/,
    'kubectl delete clusterrolebinding kubeadm:cluster-admins',
  ],
  [
    'controller-binding',
    /No role allows/,
    'kubectl delete clusterrolebinding system:controller:replicaset-controller',
    { after: [RECREATE_WEB_PODS], endsWithRestart: true },
  ],
  ['broken-pod', /exits with code/, 'kubectl run job --image=busybox -- false'],
  [
    'limit-range',
    /LimitRange/,
    apply({
      apiVersion: 'v1',
      kind: 'LimitRange',
      metadata: { name: 'small' },
      spec: { limits: [{ type: 'Pod', max: { cpu: '10m' } }] },
    }),
    { after: [RECREATE_WEB_PODS] },
  ],
  [
    'toleration-removed',
    /finds no node/,
    patchPods({ tolerations: null }),
    {
      before: [
        patchPods({ tolerations: [{ key: 'gpu', operator: 'Exists' }] }),
        'kubectl taint node node01 gpu:NoSchedule',
      ],
    },
  ],
  ['proxy-deleted', /kube-proxy/, 'kubectl -n kube-system delete daemonset kube-proxy'],
  [
    'rollout-paused',
    /paused/,
    'kubectl rollout pause deployment web',
    { after: ['kubectl set image deployment/web nginx=nginx:1.28'] },
  ],
  ['image', /cannot get the image/, 'kubectl set image deployment/web nginx=nginx:1.91'],
  ['command', /exits with code/, patchContainer({ command: ['sh', '-c', 'exit 3'] })],
  [
    'readiness-port',
    /fails its probe/,
    patchContainer({ readinessProbe: { httpGet: { port: 81 } } }),
  ],
  [
    'liveness-port',
    /probe fails/,
    patchContainer({ livenessProbe: { httpGet: { port: 81 }, periodSeconds: 3 } }),
  ],
  [
    'memory-leak',
    /out of memory/,
    { do: 'afflict', pod: 'app=web', to: 'leak' },
    { before: ['kubectl set resources deployment web --limits=memory=64Mi'] },
  ],
  ['requests', /finds no node/, 'kubectl set resources deployment web --requests=cpu=64'],
  ['node-selector', /finds no node/, patchPods({ nodeSelector: { disk: 'nvme' } })],
  ['scheduler-name', /does not run/, patchPods({ schedulerName: 'other' })],
  [
    'service-account',
    /no `serviceaccount\/robot`/,
    'kubectl set serviceaccount deployment web robot',
  ],
  [
    'configmap-deleted',
    /no `configmap\/settings`/,
    'kubectl delete configmap settings',
    { after: [RECREATE_API_POD] },
  ],
  [
    'configmap-key',
    /no key `mode`/,
    patch('configmap settings', { data: { mode: null, mood: 'live' } }),
    { after: [RECREATE_API_POD] },
  ],
  [
    'secret-volume',
    /no `secret\/tls`/,
    patchPods({
      volumes: [{ name: 'tls', secret: { secretName: 'tls' } }],
      containers: [{ name: 'nginx', volumeMounts: [{ name: 'tls', mountPath: '/tls' }] }],
    }),
  ],
  [
    'quota',
    /ResourceQuota/,
    'kubectl create quota tight --hard=pods=1',
    { after: [RECREATE_WEB_PODS] },
  ],
  [
    'pod-security',
    /Namespace `default` does not allow/,
    'kubectl label namespace default pod-security.kubernetes.io/enforce=restricted',
    { after: [RECREATE_WEB_PODS] },
  ],
  ['webhook', /no `service\/policy`/, CREATE_WEBHOOK, { after: [RECREATE_WEB_PODS] }],
  [
    'selector',
    /selector `app=wbe` matches no pod/,
    patch('service web', { spec: { selector: { app: 'wbe' } } }),
  ],
  [
    'target-port',
    /do not listen/,
    patch('service web', { spec: { ports: [{ port: 80, targetPort: 8080 }] } }),
  ],
  ['dns-scaled-away', /kube-dns/, 'kubectl -n kube-system scale deployment coredns --replicas=0'],
  [
    'corefile',
    /coredns/,
    "kubectl -n kube-system get configmap coredns -o yaml | sed 's/forward/forwart/' | kubectl replace -f -",
    { after: ['kubectl -n kube-system delete pods -l k8s-app=kube-dns --wait=false'] },
  ],
  ['storage-class', /no `storageclass\/fast`/, createClaim({ storageClassName: 'fast' })],
  [
    'finalizer',
    /finalizer/,
    patch('namespace team', { metadata: { finalizers: ['example.com/hold'] } }),
    {
      before: ['kubectl create namespace team'],
      after: ['kubectl delete namespace team --wait=false'],
    },
  ],
]);

/** Two faults at once, both of which must be blamed. */
const FAULT_PAIRS = inCluster('kubeadm', [
  [
    'probe-behind-image',
    /second fault/,
    [
      patchContainer({ readinessProbe: { httpGet: { port: 81 } } }),
      'kubectl set image deployment/web nginx=nginx:1.91',
    ],
  ],
  [
    'quota-and-scale',
    /ResourceQuota/,
    ['kubectl create quota tight --hard=pods=5', 'kubectl scale deployment web --replicas=6'],
  ],
  [
    'two-flags',
    /kube-apiserver/,
    [
      addFlag('kube-apiserver', '--no-such-flag=1'),
      editManifest('kube-apiserver', 's/127.0.0.1:2379/127.0.0.1:2380/'),
    ],
  ],
  [
    'scheduler-and-kubelet',
    /kube-scheduler.*kubelet|kubelet.*kube-scheduler/s,
    [`mv ${MANIFESTS}/kube-scheduler.yaml /root/`, onNode('systemctl stop kubelet')],
  ],
  [
    'image-and-selector',
    /image.*selector/s,
    [
      'kubectl set image deployment/api nginx=nginx:1.91',
      patch('service web', { spec: { selector: { app: 'wbe' } } }),
    ],
  ],
  [
    'etcd-and-apiserver',
    /etcd.*unknown flag|unknown flag.*etcd/s,
    [`mv ${MANIFESTS}/etcd.yaml /root/`, addFlag('kube-apiserver', '--no-such-flag=1')],
  ],
]);

const stop = (target: string) => ({ do: 'crash', target });
const CREATE_LOAD_BALANCER = 'kubectl expose deployment web --name=shop --type=LoadBalancer';

const OTHER_FAULTS = [
  ...inCluster('replicated', [
    ['workstation-kubeconfig', /kubectl dials/, 'sed -i s/:6443/:6444/ ~/.kube/config'],
    [
      'member-removed',
      /was removed/,
      `etcdctl member remove $(etcdctl member list | grep cp-3 | cut -d, -f1)`,
    ],
    [
      'one-apiserver',
      /kube-apiserver on cp-2/,
      onNode(`rm ${MANIFESTS}/kube-apiserver.yaml`, 'cp-2'),
    ],
    ['one-machine', /cp-3 is powered off/, stop('cp-3')],
    [
      'two-members',
      /no quorum/,
      ['cp-1', 'cp-2'].map((node) => onNode(`rm ${MANIFESTS}/etcd.yaml`, node)),
    ],
  ]),
  ...inCluster('managed', [
    ['managed-apiserver', /kube-apiserver is not running/, stop('apiserver')],
    ['managed-scheduler', /frozen/, { do: 'pause', target: 'scheduler' }],
    ['managed-flag', /fails to start/, { do: 'flags', set: { 'authorization-mode': 'Nope' } }],
    [
      'managed-kubelet',
      /kubelet on node-a is not running/,
      { do: 'crash', target: 'node-a', signal: 'TERM' },
    ],
    ['managed-quorum', /no quorum/, [stop('e1'), stop('e2')]],
    [
      'cloud-rights',
      /denies/,
      { do: 'cloud', rights: { loadBalancers: 'denied' } },
      { after: [CREATE_LOAD_BALANCER] },
    ],
    [
      'cloud-quota',
      /quota/,
      { do: 'cloud', quota: { loadBalancers: 0 } },
      { after: [CREATE_LOAD_BALANCER] },
    ],
    [
      'cloud-manager',
      /cloud-controller-manager/,
      stop('cloud-controller-manager'),
      { after: [CREATE_LOAD_BALANCER] },
    ],
    ['afflicted-pods', /exits with code/, { do: 'afflict', pod: 'app=web', to: 'crash' }],
  ]),
  ...inCluster('etcd', [
    ['member-stopped', /e2 is not running/, stop('e2')],
    ['member-wiped', /e2/, { do: 'wipe', target: 'e2' }],
    ['quorum-cut', /no quorum/, [stop('e1'), { do: 'cut', from: 'e2', to: 'e3' }]],
    ['lossy-network', /no leader/, { do: 'network', loss: 1 }],
  ]),
];

export const FAULTS: readonly Fault[] = [
  ...CONTROL_PLANE_FAULTS,
  ...NODE_FAULTS,
  ...OBJECT_FAULTS,
  ...FAULT_PAIRS,
  ...OTHER_FAULTS,
];

const HARMLESS_KUBECTL: readonly Step[] = [
  'kubectl get pods -A --request-timeout=2s',
  'kubectl label deployment web team=blue --overwrite --request-timeout=2s',
  'kubectl annotate service web note=checked --overwrite --request-timeout=2s',
  'kubectl create configmap notes --from-literal=a=b --request-timeout=2s',
  'kubectl label nodes --all rack=r1 --overwrite --request-timeout=2s',
  'kubectl set env deployment/web LOG=debug --request-timeout=2s',
  `${patch('configmap settings', { data: { extra: 'yes' } })} --request-timeout=2s`,
];

/** Steps that must never be blamed, although they touch the same files and objects as the faults. */
export const HARMLESS: Readonly<Record<Fault['cluster'], readonly Step[]>> = {
  kubeadm: [
    ...HARMLESS_KUBECTL,
    `cp -r ${MANIFESTS} /root/backup`,
    editManifest('kube-apiserver', '$a# checked'),
    addFlag('kube-apiserver', '--event-ttl=2h'),
    addFlag('kube-scheduler', '--v=2'),
    addFlag('kube-controller-manager', '--terminated-pod-gc-threshold=100'),
    onNode('sed -i /^kind/amaxPods:\\ 100 /var/lib/kubelet/config.yaml'),
  ],
  replicated: HARMLESS_KUBECTL,
  managed: [...HARMLESS_KUBECTL, { do: 'cloud', latency: '20ms' }],
  etcd: ['put a 1', 'get a', 'del a'].map((command) => ({
    do: 'etcdctl',
    client: 'you',
    member: 'e3',
    command,
  })),
};

/** Faults with their repairs, after which a cluster is as it was. */
export const REPAIRED: Readonly<
  Record<Fault['cluster'], readonly (readonly [fault: Step, repair: Step])[]>
> = {
  kubeadm: [
    [onNode('systemctl stop kubelet'), onNode('systemctl start kubelet')],
    [
      editManifest('kube-scheduler', 's/--leader-elect=/--leader-elekt=/'),
      editManifest('kube-scheduler', 's/elekt/elect/'),
    ],
    [
      editManifest('kube-apiserver', 's/--allow-priv/--allow-prv/'),
      editManifest('kube-apiserver', 's/-prv/-priv/'),
    ],
    ['kubectl set image deployment/web nginx=nginx:1.91', 'kubectl rollout undo deployment/web'],
    ['kubectl cordon node01', 'kubectl uncordon node01'],
  ],
  replicated: [[{ do: 'isolate', target: 'cp-2' }, { do: 'heal' }]],
  managed: [
    [stop('e1'), { do: 'restart', target: 'e1' }],
    [
      { do: 'cloud', outage: true },
      { do: 'cloud', outage: false },
    ],
  ],
  etcd: [
    [stop('e2'), { do: 'restart', target: 'e2' }],
    [{ do: 'isolate', target: 'e3' }, { do: 'heal' }],
  ],
};
