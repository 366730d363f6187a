/**
 * Follows pages of kubernetes.io in the playground, with the commands for Debian. `follow` runs
 * a command of the page with its placeholders filled in, and `ok` does what the page says in prose.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { testCases } from '../../../../support/testCases';
import { MANIFESTS, openScenario, PKI, TLS } from './cluster';

const PLAYGROUND = readFileSync('public/examples/playground.yaml', 'utf8');
const CONTROL_PLANE = ['cp-1', 'cp-2', 'cp-3'];
const NODES = [...CONTROL_PLANE, 'node-a', 'node-b', 'node-c'];
const onEach = (nodes: readonly string[], line: string) =>
  nodes.map((node) => `ssh ${node} '${line}'`).join(' && ');

async function openGuide(text = PLAYGROUND) {
  const cluster = await openScenario(text);
  const commands = new Set<string>();
  const failed: Record<string, string> = {};
  async function follow(...lines: string[]) {
    for (const line of lines) {
      const { output, exitCode } = await cluster.type(line);
      commands.add(line.replace(/cp-\d|node-\w/, 'NODE'));
      if (exitCode !== 0) failed[line] = output;
    }
  }
  return { ...cluster, follow, getResult: () => ({ commands: commands.size, failed }) };
}

const deploy = (name: string) =>
  `kubectl create deployment ${name} --image=nginx --replicas=2 && kubectl rollout status deployment/${name} --timeout=90s`;

test('Certificate Management with kubeadm: check and renew', async () => {
  const { ok, follow, getResult } = await openGuide();
  const readSerial = () => ok(`openssl x509 -in ${PKI}/apiserver.crt -noout -serial`);
  for (const node of CONTROL_PLANE) {
    await ok(`ssh ${node}`);
    const serial = await readSerial();
    await follow('kubeadm certs check-expiration', 'kubeadm certs renew all');
    await ok(`mv ${MANIFESTS}/*.yaml /tmp && sleep 20 && mv /tmp/*.yaml ${MANIFESTS} && sleep 20`);
    await follow(
      'sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config',
      'sudo chown $(id -u):$(id -g) $HOME/.kube/config',
    );
    expect(await readSerial()).not.toBe(serial);
    expect(await ok('cat ~/.kube/config')).toBe(await ok('cat /etc/kubernetes/admin.conf'));
    await ok('exit');
  }
  await ok(deploy('web'));
  expect(getResult()).toEqual({ commands: 4, failed: {} });
});

testCases(['1.37.0', '1.36.3'], (_, i) => i === 0)(
  'Upgrading kubeadm clusters: from %s',
  async (from) => {
    const { run, ok, follow, getResult } = await openGuide(
      PLAYGROUND.replace(/kubeVersion: .*/, `kubeVersion: ${from}`),
    );
    const install = (...names: string[]) =>
      follow(
        `sudo apt-mark unhold ${names.join(' ')}`,
        'sudo apt-get update',
        `sudo apt-get install -y ${names.map((name) => `${name}='1.37.1-*'`).join(' ')}`,
        `sudo apt-mark hold ${names.join(' ')}`,
      );
    await ok(deploy('web'));
    for (const node of NODES) {
      await ok(`ssh ${node}`);
      await ok('sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list');
      await follow('sudo apt update', 'sudo apt-cache madison kubeadm');
      await install('kubeadm');
      if (node === 'cp-1') {
        await follow(
          'kubeadm version',
          'sudo kubeadm upgrade plan',
          'killall -s SIGTERM kube-apiserver',
          'sleep 20',
          'sudo kubeadm upgrade apply v1.37.1',
        );
        expect(await ok('kubectl get daemonset kube-proxy -n kube-system -o wide')).toContain(from);
      } else await follow('sudo kubeadm upgrade node');
      await ok('exit');
      await follow(`kubectl drain ${node} --ignore-daemonsets`);
      await ok(`ssh ${node}`);
      await install('kubelet', 'kubectl');
      await follow('sudo systemctl daemon-reload', 'sudo systemctl restart kubelet');
      await ok('exit');
      await follow(`kubectl uncordon ${node}`);
    }
    await run.advance(20);
    await follow('kubectl get nodes');
    expect(getResult()).toEqual({ commands: 20, failed: {} });
    expect((await ok('kubectl get nodes')).match(/ Ready .* v1.37.1/g)).toHaveLength(6);
    const images = await ok(
      "kubectl get pods -n kube-system -o jsonpath='{.items[*].spec.containers[*].image}'",
    );
    expect(images.match(/\/kube-\S+:v1.37.1/g)).toHaveLength(15);
    // The page's recovery line has no version, which the real command requires too.
    await ok('sudo kubeadm upgrade apply --force v1.37.1');
  },
);

test('Operating etcd clusters: backup and restore', async () => {
  const { run, ok, follow, getResult } = await openGuide();
  await ok(deploy('web'));
  await follow(
    'ETCDCTL_API=3 etcdctl -h',
    `ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 ${TLS} snapshot save /opt/backup.db`,
  );
  await ok(
    `export ENDPOINT=10.0.0.12:2379 ${TLS.replace(/--(\w+)/g, (_, name) => `ETCDCTL_${name.toUpperCase()}`)}`,
  );
  const removed = [
    'etcdctl --write-out=table snapshot status snapshot.db',
    'etcdctl --data-dir /var/lib/other snapshot restore snapshot.db',
  ];
  await follow(
    'ETCDCTL_API=3 etcdctl --endpoints $ENDPOINT snapshot save snapshot.db',
    'etcdutl --write-out=table snapshot status snapshot.db',
    'etcdutl --data-dir /var/lib/alone snapshot restore snapshot.db',
    'export ETCDCTL_API=3',
    ...removed,
  );
  await ok('kubectl delete deployment web && sleep 5');
  await ok(onEach(CONTROL_PLANE, `mv ${MANIFESTS}/kube-*.yaml /tmp`));
  // For several members, the page refers to etcd's own guide.
  const getUrl = (node: string) => `https://10.0.0.1${node.at(-1)}:2380`;
  const members = CONTROL_PLANE.map((node) => `${node}=${getUrl(node)}`);
  for (const node of CONTROL_PLANE)
    await ok(
      `scp snapshot.db ${node}:/tmp/ && ssh ${node} etcdutl snapshot restore /tmp/snapshot.db --data-dir /var/lib/restored --name ${node} --initial-cluster ${members} --initial-advertise-peer-urls ${getUrl(node)}`,
    );
  await ok(
    onEach(
      CONTROL_PLANE,
      `sed -i "s,path: /var/lib/etcd,path: /var/lib/restored," ${MANIFESTS}/etcd.yaml`,
    ),
  );
  await ok(`sleep 15 && ${onEach(CONTROL_PLANE, `mv /tmp/*.yaml ${MANIFESTS}`)} && sleep 20`);
  await ok(`${onEach(NODES, 'systemctl restart kubelet')} && sleep 10`);
  await follow('kubectl -n kube-system delete pod etcd-cp-1', 'systemctl restart kubelet.service');
  await ok(deploy('later'));
  expect(run.getValue('reallyRunning.labels.app=web')).toBe(2);
  expect(run.getValue('etcd')).toMatchObject({ voters: 3, leaderCount: 1 });
  // The page marks these as deprecated, and the real etcdctl 3.6 lacks them too.
  const failed = Object.fromEntries(
    removed.map((line) => [line, expect.stringContaining('etcdutl')]),
  );
  expect(getResult()).toEqual({ commands: 10, failed });
});

test('Issue a Certificate for a Kubernetes API Client Using A CertificateSigningRequest', async () => {
  const { ok, follow, getResult } = await openGuide();
  await follow(
    'openssl genrsa -out myuser.key 3072',
    'openssl req -new -key myuser.key -out myuser.csr -subj "/CN=myuser"',
    'cat myuser.csr | base64 | tr -d "\\n"',
  );
  await follow(
    `cat <<EOF | kubectl apply -f -
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: { name: myuser }
spec:
  request: ${await ok('base64 -w0 myuser.csr')}
  signerName: kubernetes.io/kube-apiserver-client
  expirationSeconds: 86400
  usages: [client auth]
EOF`,
    'kubectl get csr',
    'kubectl certificate approve myuser',
    'kubectl get csr/myuser -o yaml',
    "kubectl get csr myuser -o jsonpath='{.status.certificate}'| base64 -d > myuser.crt",
    'kubectl config set-credentials myuser --client-key=myuser.key --client-certificate=myuser.crt --embed-certs=true',
    'kubectl config set-context myuser --cluster=kubernetes --user=myuser',
    'kubectl --context myuser auth whoami',
    'kubectl create role developer --verb=create --verb=get --verb=list --verb=update --verb=delete --resource=pods',
    'kubectl create rolebinding developer-binding-myuser --role=developer --user=myuser',
  );
  expect(await ok('kubectl --context myuser auth whoami')).toMatch(/Username +myuser/);
  await ok('kubectl --context myuser get pods && ! kubectl --context myuser get secrets');
  expect(getResult()).toEqual({ commands: 13, failed: {} });
});

test('Accessing the Kubernetes API from a Pod', async () => {
  const { ok } = await openGuide();
  await ok('kubectl run web --image=nginx && kubectl wait pod/web --for=condition=Ready');
  const commands = [
    'APISERVER=https://kubernetes.default.svc',
    'SERVICEACCOUNT=/var/run/secrets/kubernetes.io/serviceaccount',
    'NAMESPACE=$(cat $SERVICEACCOUNT/namespace)',
    'TOKEN=$(cat $SERVICEACCOUNT/token)',
    'CACERT=$SERVICEACCOUNT/ca.crt',
    'curl --cacert $CACERT --header "Authorization: Bearer $TOKEN" -X GET $APISERVER/api',
  ];
  const output = await ok(`kubectl exec web -- bash -ec '${commands.join('\n')}'`);
  expect(JSON.parse(output)).toMatchObject({ kind: 'APIVersions', versions: ['v1'] });
});
