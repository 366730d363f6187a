/** Two task pages of kubernetes.io, command by command, on the playground's cluster. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { bootCluster, ETCD_TLS, openSession } from './session';

const { cluster, kubeVersion } = parse(readFileSync('public/examples/playground.yaml', 'utf8'));
const openPlayground = () => openSession(bootCluster(cluster, { kubeVersion }));

test('Create static Pods', () => {
  const { type, edit } = openPlayground();
  const manifest = '/etc/kubernetes/manifests/static-web.yaml';
  const findWeb = () => /^(\w{13}) .* Running +web +(\d+)/m.exec(type('crictl ps'))?.slice(1) ?? [];
  type('ssh node-a');
  type('mkdir -p /etc/kubernetes/manifests/');
  type(`cat <<EOF >${manifest}
apiVersion: v1
kind: Pod
metadata: { name: static-web, labels: { role: myrole } }
spec:
  containers:
    - { name: web, image: nginx, ports: [{ name: web, containerPort: 80, protocol: TCP }] }
EOF`);
  edit(
    'vi /etc/default/kubelet',
    () => 'KUBELET_EXTRA_ARGS="--pod-manifest-path=/etc/kubernetes/manifests/"\n',
  );
  type('systemctl restart kubelet; sleep 20');
  const [id, attempt] = findWeb();
  expect(attempt).toBe('0');

  type('exit');
  expect(type('kubectl get pods')).toMatch(/static-web-node-a +1\/1 +Running/);
  expect(type('kubectl delete pod static-web-node-a; sleep 5')).toContain('deleted');
  expect(type('kubectl get pods')).toMatch(/static-web-node-a +1\/1 +Running +0/);

  type('ssh node-a');
  expect(type(`crictl stop ${id} # replace with the ID of your container`)).toBe(`${id}\n`);
  type('sleep 20');
  const [restarted, secondAttempt] = findWeb();
  expect(secondAttempt).toBe('1');
  expect(type(`crictl logs ${restarted}`)).toContain('/docker-entrypoint.sh');

  type(`mv ${manifest} /tmp`);
  type('sleep 20');
  expect(findWeb()).toEqual([]);
  type('mv /tmp/static-web.yaml  /etc/kubernetes/manifests/');
  type('sleep 20');
  expect(findWeb()).toHaveLength(2);

  edit(
    'vi /etc/default/kubelet',
    () => 'KUBELET_EXTRA_ARGS="--manifest-url=http://example.org/pod.yaml"\n',
  );
  type('systemctl restart kubelet');
  expect(type('journalctl -u kubelet')).toMatch(/Orrery.*manifest-url/);
});

test('Encrypting Confidential Data at Rest', () => {
  const { type, edit } = openPlayground();
  const file = '/etc/kubernetes/enc/enc.yaml';
  const nodes = ['cp-1', 'cp-2', 'cp-3'];
  const createKey = (name: string) =>
    `{ name: ${name}, secret: ${type('head -c 32 /dev/urandom | base64').trim()} }`;
  const aescbc = (...keys: string[]) => `{ aescbc: { keys: [${keys}] } }`;
  const identity = '{ identity: {} }';
  let resources = 'secrets, configmaps, pandas.awesome.bears.example';
  function configure(...providers: string[]): void {
    edit(
      `vi ${file}`,
      () => `---
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [${resources}]
    providers: [${providers}]
`,
    );
    type(`for node in cp-2 cp-3; do scp ${file} $node:${file}; done`);
  }
  function reconfigure(...providers: string[]): void {
    configure(...providers);
    for (const node of nodes)
      type(
        `ssh ${node} 'cd /etc/kubernetes; mv manifests/kube-apiserver.yaml .; sleep 6; mv kube-apiserver.yaml manifests; sleep 8'`,
      );
  }
  const readStored = (name: string) =>
    type(
      `ETCDCTL_API=3 etcdctl \\\n ${ETCD_TLS} \\\n get /registry/secrets/default/${name} | hexdump -C`,
    ).replace(/^.{60}\||\|\n/gm, '');
  const rewriteAll = () =>
    type('kubectl get secrets --all-namespaces -o json | kubectl replace -f -');

  type('kubectl create secret generic older --from-literal=mykey=olddata');
  type('ssh cp-1');
  type(`for node in ${nodes.join(' ')}; do ssh $node mkdir -m 700 /etc/kubernetes/enc; done`);
  const first = createKey('key1');
  configure(aescbc(first), identity);
  for (const node of nodes) {
    edit(`ssh ${node} sudo vi /etc/kubernetes/manifests/kube-apiserver.yaml`, (text) =>
      text
        .replace('- kube-apiserver\n', `$&    - --encryption-provider-config=${file}  # added\n`)
        .replace('volumeMounts:\n', '$&    - { name: enc, mountPath: /etc/kubernetes/enc }\n')
        .replace('  volumes:\n', '$&  - { name: enc, hostPath: { path: /etc/kubernetes/enc } }\n'),
    );
    type('sleep 15');
  }
  type('kubectl create secret generic secret1 -n default --from-literal=mykey=mydata');
  expect(readStored('secret1')).toContain('secret1.k8s:enc:aescbc:v1:key1:');
  expect(readStored('secret1')).not.toContain('mydata');
  expect(type('kubectl get secret secret1 -n default -o yaml')).toContain('mykey: bXlkYXRh');
  expect(readStored('older')).toContain('olddata');
  rewriteAll();
  expect(readStored('older')).toContain('k8s:enc:aescbc:v1:key1:');

  const second = createKey('key2');
  // From here on the page's file lists only Secrets, and has no `identity`.
  resources = 'secrets';
  reconfigure(aescbc(first, second));
  reconfigure(aescbc(second, first));
  rewriteAll();
  expect(readStored('older')).toContain('k8s:enc:aescbc:v1:key2:');

  reconfigure(identity, aescbc(second));
  rewriteAll();
  expect(readStored('secret1')).toContain('mydata');
});

test('Configure Multiple Schedulers', () => {
  const { type, edit } = openSession();
  const save = (file: string, ...objects: object[]) =>
    type(
      `cat > ${file} <<'END'\n---\n${objects.map((it) => JSON.stringify(it)).join('\n---\n')}\nEND`,
    );
  const metadata = { name: 'second', namespace: 'kube-system' };
  const grant = (kind: string, role: string) => ({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: `${kind}Binding`,
    metadata: { ...metadata, name: `second-${role}` },
    subjects: [{ kind: 'ServiceAccount', ...metadata }],
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind, name: role },
  });
  const config = JSON.stringify({
    apiVersion: 'kubescheduler.config.k8s.io/v1',
    kind: 'KubeSchedulerConfiguration',
    profiles: [{ schedulerName: 'second' }],
    leaderElection: { leaderElect: true, resourceNamespace: 'kube-system', resourceName: 'second' },
  });
  const probe = { httpGet: { path: '/healthz', port: 10_259, scheme: 'HTTPS' } };
  const container = {
    name: 'scheduler',
    image: 'registry.k8s.io/kube-scheduler:v1.34.3',
    command: ['/usr/local/bin/kube-scheduler', '--config=/etc/second/config'],
    livenessProbe: probe,
    readinessProbe: probe,
    volumeMounts: [{ name: 'config', mountPath: '/etc/second' }],
  };
  const labels = { component: 'scheduler' };
  const volumes = [{ name: 'config', configMap: { name: 'second' } }];
  const template = {
    metadata: { labels },
    spec: { serviceAccountName: 'second', containers: [container], volumes },
  };
  save(
    'second.yaml',
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    grant('ClusterRole', 'system:kube-scheduler'),
    grant('ClusterRole', 'system:volume-scheduler'),
    grant('Role', 'extension-apiserver-authentication-reader'),
    { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { config } },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { selector: { matchLabels: labels }, template },
    },
  );
  expect(type('kubectl create -f second.yaml')).not.toContain('Warning');
  expect(type('sleep 20; kubectl get pods --namespace=kube-system')).toMatch(
    /second-\S+ +1\/1 +Running/,
  );
  for (const [i, schedulerName] of [undefined, 'default-scheduler', 'second'].entries()) {
    const spec = {
      schedulerName,
      containers: [{ name: 'pause', image: 'registry.k8s.io/pause:3.8' }],
    };
    save(`pod${i}.yaml`, { apiVersion: 'v1', kind: 'Pod', metadata: { name: `pod${i}` }, spec });
    type(`kubectl create -f pod${i}.yaml`);
  }
  // The role allows only the default scheduler's Lease.
  expect(type('sleep 10; kubectl get pods')).toMatch(/pod1 .*Running.*\npod2 .*Pending/);
  edit('kubectl edit clusterrole system:kube-scheduler', (text) =>
    text.replace(/^( +- )kube-scheduler$/gm, '$&\n$1second'),
  );
  expect(type('sleep 30; kubectl get pods').match(/Running/g)).toHaveLength(3);
  expect(type('kubectl get events -o wide')).toMatch(
    /Scheduled +pod\/pod2 +second, second-second-/,
  );
});
