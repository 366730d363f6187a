import fc from 'fast-check';
import { expect, test } from 'vitest';
import { buildMachineView } from '../../../../../src/sim/machines/os/machineView';
import { readKubelet } from '../../../../../src/sim/nodes/host/access';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import { countRuns } from '../../../../support/seeds';
import { ETCD_TLS } from '../terminal/session';
import { openNodeShell, START_WEB } from './nodeShell';

const HEALTH_URLS = {
  etcd: 'http://127.0.0.1:2381/livez',
  'kube-apiserver': 'https://127.0.0.1:6443/version',
  'kube-controller-manager': 'https://127.0.0.1:10257/healthz',
  'kube-scheduler': 'https://127.0.0.1:10259/healthz',
  'cloud-controller-manager': 'https://127.0.0.1:10258/healthz',
};

const CHANGES = Object.keys(HEALTH_URLS).flatMap((name) => [
  `crictl stop $(crictl ps -q --name ${name})`,
  ...(name.startsWith('cloud')
    ? ['systemctl stop kubelet', 'systemctl start kubelet']
    : [`mv $M/${name}.yaml /tmp`, `mv /tmp/${name}.yaml $M`, `flag ${name} --nonsense`]),
]);

test('after any stops and starts, all ways of asking agree on what runs', () => {
  const property = fc.property(
    fc.array(fc.constantFrom(...CHANGES), { minLength: 2, maxLength: 5 }),
    (changes) => {
      const { cluster, sh } = openNodeShell();
      // Without the kubelet and after every deadline, no crash loop changes an answer.
      sh(`${changes.join('; sleep 3; ')}; sleep 5; systemctl stop kubelet; sleep 45`);
      const { pods } = buildMachineView(
        readKubelet(cluster.world.entities, 'cp-1') as KubeletState,
      );
      for (const [name, url] of Object.entries(HEALTH_URLS)) {
        const { port } = new URL(url);
        const isDrawn = pods.some(
          ({ component, phase }) => component === name && phase === 'Running',
        );
        for (const question of [
          `crictl ps | grep ${name}`,
          `pgrep -f ^${name}`,
          `ps -C ${name}`,
          `ss -tln | grep :${port}`,
          `nc -z 127.0.0.1 ${port}`,
          `curl -skf ${url}`,
        ])
          expect(sh(`${question} >/dev/null && echo true || echo false`), question).toBe(
            `${isDrawn}\n`,
          );
      }
    },
  );
  fc.assert(property, { numRuns: countRuns(6) });
});

// A line on cp-1, and part of what it prints. nodeShell.ts explains `flag` and `$M`.
test.each([
  ['nc -zv 127.0.0.1 12345', 'Connection refused'],
  ['nc -zv 10.0.0.11 10259', 'Connection refused'],
  ['nc -zv node-a 22', 'succeeded'],
  ['ssh node-a nc -zv cp-1 2380', 'succeeded'],
  ['ssh node-a nc -zv cp-1 2381', 'Connection refused'],
  ['mv $M/kube-apiserver.yaml /tmp; sleep 3; curl -k https://127.0.0.1:6443/livez', 'curl: (7)'],
  ['ssh node-a poweroff; nc -zv -w 1 node-a 10250', 'timed out'],
  ['curl -k https://localhost:2379/health', 'certificate required'],
  [`curl ${ETCD_TLS} https://127.0.0.1:2379/health`, '"health":"true"'],
  ['curl -k https://node-a:10250/pods', 'Unauthorized'],
  ['flag kube-scheduler --secure-port=10300; sleep 5; ss -tlnp | grep sched', '127.0.0.1:10300'],
  [
    'flag kube-scheduler --secure-port=10249; sleep 5; crictl logs $(crictl ps -ql)',
    'address already in use',
  ],
  [
    `${START_WEB}; kubectl patch svc web -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'; curl cp-1:30080`,
    'Welcome to nginx',
  ],
  [`${START_WEB}; kubectl exec web -- curl -sS 10.0.0.11:2381/health`, 'curl: (7)'],
  ['pgrep kube-controller-manager', 'longer than 15 characters'],
  [
    'pkill kube-scheduler; sleep 15; pgrep -ol "etcd|scheduler"; pgrep -nl "etcd|scheduler"',
    /^\d+ etcd\n\d+ kube-scheduler\n$/,
  ],
  ['crictl ps -o json --label io.kubernetes.container.name=etcd | grep -c RUNNING', /^1\n$/],
  [
    'systemctl stop kubelet; systemctl is-active kubelet containerd; echo $?',
    'inactive\nactive\n0',
  ],
  ['crictl pods --state NotReady -q; crictl img | grep -c etcd', /^1\n$/],
  ['crictl inspect -o yaml $(crictl ps -q --name etcd)', 'state: CONTAINER_RUNNING'],
  [
    `test "$(crictl inspect -o go-template --template '{{.info.pid}}' $(crictl ps -q --name etcd))" = $(pidof etcd); echo $?`,
    /^0\n$/,
  ],
  ['sleep 9; crictl logs --since 5s $(crictl ps -q --name etcd)', /^$/],
  ["journalctl -u 'kube*' --since yesterday --until now", 'Started kubelet'],
  [
    'rm /var/lib/kubelet/config.yaml; systemctl restart kubelet; journalctl -p warning -o cat',
    /^kubelet.service: Failed with result 'exit-code'.\n$/,
  ],
  [
    'systemctl stop kubelet; ks exec etcd-cp-1 -- etcdctl version',
    /10250: connect: connection refused/,
  ],
  ['systemctl stop containerd; ks exec etcd-cp-1 -- etcdctl version', 'containerd.sock'],
  ['pkill nothing; echo $?', /^1\n$/],
  ['command -v df >/dev/null || echo missing', /^Orrery: df is not simulated/],
  ['command -v helm || echo missing', /^missing\n$/],
  ['id -u nobody', /^Orrery: the user nobody is not simulated/],
  ['TZ=Asia/Seoul date', /^Orrery: the time zone/],
  ['systemctl is-active docker', /^inactive\n$/],
  ['systemctl disable kubelet 2>/dev/null; systemctl enable -q kubelet', /^$/],
  ['systemctl show -p ActiveState --value kubelet', /^active\n$/],
  ['systemctl list-units --type=timer', 'not simulated'],
  ['touch b; sleep 1; touch c; sleep 1; mv b a; cp -p a d; ls -t a c d | xargs', 'c a d'],
  ['stat -c "%a %U:%G" $M/etcd.yaml', '600 root:root'],
  ['touch -d "2020-02-03 04:05" a; ls -l a', 'Feb  3  2020 a'],
])('%s', (line, expected) => {
  expect(openNodeShell().sh(line)).toMatch(expected);
});

test.each([
  ['kubelet', /dial tcp 10.0.0.21:10250: connect: connection refused/],
  ['containerd', /containerd.sock|unable to retrieve container logs/],
])('without %s, a running pod has no logs, exec or port forward', (unit, error) => {
  const { sh } = openNodeShell();
  sh('exit');
  sh(`${START_WEB}; kubectl port-forward web 8080:80`);
  expect(sh('curl -sS localhost:8080')).toContain('Welcome to nginx');
  sh(`ssh node-a systemctl stop ${unit}`);
  expect(sh('curl -sS localhost:8080')).toContain('lost connection to pod');
  for (const command of ['logs web', 'exec web -- ls', 'port-forward web 8080:80'])
    expect(sh(`kubectl ${command}`), command).toMatch(error);
  sh(`ssh node-a systemctl start ${unit}; sleep 5; kubectl port-forward web 8080:80`);
  expect(sh('curl -sS localhost:8080')).toContain('Welcome to nginx');
});

test('a TLS Secret takes a certificate only with its own key', () => {
  const { sh } = openNodeShell();
  const create = 'kubectl create secret tls s --cert /etc/kubernetes/pki/ca.crt --key';
  expect(sh(`${create} /etc/kubernetes/pki/apiserver.key`)).toContain('does not match public key');
  expect(sh(`${create} /etc/kubernetes/pki/ca.key; kubectl get secret s`)).toMatch(/tls +2/);
});

test('a snapshot is as large as its database, and its hash', () => {
  const { sh } = openNodeShell();
  sh(`etcdctl ${ETCD_TLS} snapshot save s.db; cp s.db t.db`);
  const size = JSON.parse(sh('etcdutl snapshot status t.db -w json')).totalSize + 32;
  expect(sh('stat -c %s t.db; wc -c < t.db')).toBe(`${size}\n${size}\n`);
  expect(sh('etcdutl snapshot restore t.db --data-dir /tmp/d')).toContain('http://localhost:2380');
});

test('curl -d drops the line breaks of a file, and --data-binary keeps them', () => {
  const { sh } = openNodeShell();
  for (const part of ['certificate', 'key'])
    sh(
      `grep client-${part}-data /etc/kubernetes/admin.conf | sed 's/.*: //' | base64 -d > ${part}`,
    );
  const post = (option: string) =>
    sh(
      `curl -sk --cert certificate --key key -H 'Content-Type: application/json' ${option} @body https://127.0.0.1:6443/api/v1/namespaces`,
    );
  sh(String.raw`printf '{"metadata":{"name":"a\nb"}}' > body`);
  expect(JSON.parse(post('--data-binary'))).toMatchObject({ code: 400 });
  expect(JSON.parse(post('-d'))).toMatchObject({ metadata: { name: 'ab' } });
});
