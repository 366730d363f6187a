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
