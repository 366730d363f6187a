import { describe, expect, test } from 'vitest';
import type { SchedulerState } from '../../../../../src/sim/control-plane/scheduler/types';
import { parseArguments } from '../../../../../src/sim/machines/programs/flags/parseArguments';
import { ControlPlane, getManifestPath } from '../../../../support/controlPlane';

const [SERVER, SCHEDULER, MANAGER] = [
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
] as const;
const SCHEDULER_FILE = `apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
`;

describe('arguments', () => {
  test('lists add up, the last of other values wins, and a value may be the next word', () => {
    const args = '--etcd-servers=a --etcd_servers b -v2 --v=3 --profiling false'.split(' ');
    expect(parseArguments(SERVER, args)).toEqual({
      flags: { 'etcd-servers': 'a,b', v: '3', profiling: 'true' },
      operands: ['false'],
    });
  });

  test.each([
    [SERVER, '--secure-port 1', 'unknown flag: --secure-port 1'],
    [SERVER, '---a', 'bad flag syntax: ---a'],
    [SERVER, '--v=x', '"-v, --v" flag: strconv.ParseUint: parsing "x": invalid syntax'],
    [SERVER, '--etcd-servers=a"b', 'column 2: bare " in non-quoted-field'],
    [SERVER, '--etcd-servers="b', 'column 3: extraneous or missing " in quoted-field'],
    ['kubelet', '--feature-gates=a', 'malformed pair, expect string=bool'],
    ['etcd', '--foo', 'flag provided but not defined: -foo'],
    ['etcd', '--snapshot-count=x', 'invalid value "x" for flag -snapshot-count: parse error'],
  ] as const)('%s %s', (program, word, message) => {
    expect(String(parseArguments(program, [word]))).toContain(message);
  });
});

describe('kube-apiserver', () => {
  test('its flags decide what it admits, whom it knows and what it records', () => {
    const plane = new ControlPlane();
    plane.reconfigure(SERVER, {
      set: {
        'allow-privileged': 'false',
        'enable-admission-plugins': 'AlwaysPullImages',
        'default-unreachable-toleration-seconds': '20',
        'service-node-port-range': '8000-8000',
        'cors-allowed-origins': '^https://app\\.example$',
        'token-auth-file': '/etc/tokens.csv',
        'audit-policy-file': '/etc/audit.yaml',
        'audit-log-path': '/var/log/audit.log',
        profiling: 'false',
      },
      files: {
        '/etc/tokens.csv': 'sesame,guest,1\n',
        '/etc/audit.yaml':
          'apiVersion: audit.k8s.io/v1\nrules: [{level: Metadata, users: [guest]}]',
      },
      mounts: ['/var/log'],
    });
    expect(plane.attempt('kubectl run a --image=nginx:1.27 --privileged').stderr).toContain(
      'disallowed by cluster policy',
    );
    expect(plane.run('kubectl run a --image=nginx:1.27 -o yaml')).toMatch(
      /imagePullPolicy: Always.*tolerationSeconds: 20\n/s,
    );
    expect(plane.run('kubectl expose pod a --port=80 --type=NodePort -o yaml')).toContain(
      'nodePort: 8000',
    );
    const reply = plane.run(
      "curl -sk -H 'Authorization: Bearer sesame' https://localhost:6443/api/v1/pods",
    );
    expect(reply).toMatch(/guest.* cannot list/);
    expect(JSON.parse(plane.run('tail -1 /var/log/audit.log'))).toMatchObject({
      user: { username: 'guest' },
      responseStatus: { code: 403 },
    });
    const headers = { origin: 'https://app.example' };
    expect(plane.cluster.request('GET', '/api', undefined, headers).headers).toMatchObject({
      'access-control-allow-origin': headers.origin,
    });
    expect(
      plane.readLog(SERVER).match(/(?<=^Orrery: kube-apiserver runs with ).*(?=, but)/gm),
    ).toEqual(['--profiling']);
  });

  test('a bootstrap token authenticates', () => {
    const plane = new ControlPlane();
    const token = plane.run('kubeadm token create').trim();
    const ask = (text: string) =>
      plane.run(`curl -sk -H 'Authorization: Bearer ${text}' https://localhost:6443/api/v1/pods`);
    expect(ask(token)).toContain(`system:bootstrap:${token.slice(0, 6)}`);
    expect(ask(`${token.slice(0, 7)}${'a'.repeat(16)}`)).toContain('Unauthorized');
  });

  test('each instance has the release of its own image', () => {
    const plane = new ControlPlane({ controlPlane: 3 });
    plane.run(`sed -i s/v1.34.3/v1.35.0/ ${getManifestPath(SERVER)}; sleep 50`);
    expect(plane.run('kubectl version --server=https://10.0.0.11:6443')).toContain(
      'Server Version: v1.35.0',
    );
    expect(plane.run('kubectl version --server=https://10.0.0.12:6443')).toContain(
      'Server Version: v1.34.3',
    );
  });

  test('the load balancer skips a server without etcd, and a second endpoint brings it back', () => {
    const plane = new ControlPlane({ controlPlane: 3 });
    plane.run(`mv ${getManifestPath('etcd')} /root; sleep 5; kubectl create configmap a`);
    const direct = 'kubectl get cs etcd-0 --server=https://10.0.0.11:6443';
    expect(plane.run(direct)).toContain('Unhealthy');
    expect(plane.attempt(direct.replace('cs etcd-0', '--raw /readyz')).stderr).toMatch(
      /^Error from server \(InternalError\): an error on the server .*\[-\]etcd failed/,
    );
    plane.reconfigure(SERVER, {
      set: { 'etcd-servers': 'https://127.0.0.1:2379,https://10.0.0.12:2379' },
    });
    expect(plane.run(direct)).toContain('Healthy');
  });

  test('the kubelet restarts a server that rejects its probes', () => {
    const plane = new ControlPlane();
    plane.configure(SERVER, { set: { 'anonymous-auth': 'false' } });
    plane.cluster.runFor(300);
    expect(plane.run('kubectl get pod -n kube-system kube-apiserver-cp-1')).toMatch(
      /0\/1 +Running +1 /,
    );
  });
});

test("the scheduler's file names its profiles, and flags override its leader election", () => {
  const plane = new ControlPlane();
  plane.reconfigure(SCHEDULER, {
    set: { config: '/etc/s.yaml', 'leader-elect-lease-duration': '40s', v: '2' },
    files: {
      '/etc/s.yaml': `${SCHEDULER_FILE}leaderElection: {leaseDuration: 30s, resourceName: mine}\nprofiles: [{schedulerName: mine}]`,
    },
  });
  plane.run(
    `kubectl run a --image=nginx; kubectl run b --image=nginx --overrides='{"spec":{"schedulerName":"mine"}}'; sleep 1`,
  );
  expect(plane.run('kubectl get pods --field-selector spec.nodeName=node-a -o name')).toBe(
    'pod/b\n',
  );
  expect(plane.run('kubectl get lease -n kube-system mine -o yaml')).toMatch(
    /holderIdentity: cp-1_.*leaseDurationSeconds: 40/s,
  );
  expect(plane.readLog(SCHEDULER)).toContain('Successfully bound pod to node');
});

test("the manager's grace period decides when a node is not ready", () => {
  const plane = new ControlPlane();
  plane.reconfigure(MANAGER, {
    set: { 'node-monitor-grace-period': '15s', 'leader-elect': 'false' },
  });
  expect(
    plane.run('ssh node-a systemctl stop kubelet; sleep 22; kubectl get node node-a'),
  ).toContain('NotReady');
});

test('a tiny retry period does not flood the run', () => {
  const plane = new ControlPlane();
  plane.reconfigure(SCHEDULER, { set: { 'leader-elect-retry-period': '1us' } });
  expect(plane.cluster.events.length).toBeLessThan(10_000);
});

test('a stopped scheduler shows in the component statuses', () => {
  const plane = new ControlPlane();
  expect(plane.run(`mv ${getManifestPath(SCHEDULER)} /root; sleep 3; kubectl get cs`)).toMatch(
    /scheduler +Unhealthy .*10259: connect: connection refused.*\ncontroller-manager +Healthy/,
  );
});

test('the actions that change settings edit the manifests', () => {
  const plane = new ControlPlane();
  const { cluster } = plane;
  cluster.runAction({ do: 'reconfigure', target: 'scheduler', strategy: 'MostAllocated' });
  cluster.runAction({ do: 'flags', target: 'controller-manager', set: { controllers: '*,-job' } });
  cluster.runAction({ do: 'tokens', file: 'sesame,guest,1' });
  cluster.runAction({ do: 'flags', set: { 'token-auth-file': '/etc/kubernetes/tokens.csv' } });
  cluster.runFor(60);
  const { configuration } = cluster.getState<SchedulerState>('scheduler/kube-scheduler-cp-1');
  expect(JSON.stringify(configuration)).toContain('MostAllocated');
  expect(plane.readLog(MANAGER)).toContain('is disabled" controller="job-controller"');
  expect(
    plane.run("curl -sk -H 'Authorization: Bearer sesame' https://localhost:6443/api/v1/pods"),
  ).toContain('guest');
});
