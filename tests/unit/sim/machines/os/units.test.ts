import { expect, test } from 'vitest';
import { bootCluster, MANIFESTS } from './machineCluster';
import { openEmptyMachines } from './nodeShell';

const CONFIG = '/var/lib/kubelet/config.yaml';
const DROP_IN = '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf';
const UNIT = 'machines.node-a.units.kubelet';

test.each(['kubelet', 'containerd'])(
  'without %s, containers run on, but none is started or stopped',
  async (unit) => {
    const { act, edit, systemctl, getComponent } = await bootCluster();
    await systemctl('cp-1', 'stop', 1, unit);
    await act({ do: 'crash', target: 'kube-controller-manager-cp-1' }, 1);
    await edit('cp-1', `${MANIFESTS}/kube-scheduler.yaml`, { remove: true }, 25);
    expect(getComponent('kube-scheduler')).toHaveProperty('isRunning', true);
    expect(getComponent('kube-controller-manager')).toHaveProperty('isRunning', false);
    await systemctl('cp-1', 'start', 25, unit);
    expect(getComponent('kube-scheduler')).toHaveProperty('phase', '');
    expect(getComponent('kube-controller-manager')).toMatchObject({ isReady: true, restarts: 1 });
    expect(getComponent('etcd')).toMatchObject({ isReady: true, restarts: 0 });
  },
);

test('a kubelet with a bad setting is retried every 10 s until the file is repaired', async () => {
  const { run, edit, systemctl, type } = await bootCluster();
  for (const [path, good, bad, message] of [
    ['/etc/default/kubelet', 'ARGS=', 'ARGS="--max-pods=x"', 'failed to parse kubelet flag'],
    [CONFIG, 'pki/ca.crt', 'pki/CA.crt', 'unable to load client CA file'],
    [CONFIG, 'kind: ', 'kind ', 'failed to decode: yaml: line'],
    [CONFIG, 'containerd.sock', 'docker.sock', 'validate CRI v1 runtime API'],
    [
      '/etc/kubernetes/kubelet.conf',
      'current.pem',
      'old.pem',
      'unable to load bootstrap kubeconfig',
    ],
  ] as const) {
    await edit('node-a', path, { replace: good, with: bad }, 1);
    expect(run.getValue(UNIT)).toHaveProperty('state', 'active');
    await systemctl('node-a', 'restart', 11);
    expect(run.getValue(UNIT)).toMatchObject({ state: 'activating', exitCode: 1, restarts: 1 });
    expect(await type('ssh node-a journalctl -u kubelet -n 4')).toContain(message);
    await edit('node-a', path, { replace: bad, with: good }, 10);
  }
});

test('a drop-in applies only after daemon-reload', async () => {
  const { run, edit, systemctl } = await bootCluster();
  await edit('node-a', DROP_IN, { replace: '/usr/bin', with: '/usr/local/bin' }, 1);
  await systemctl('node-a', 'restart');
  expect(run.getValue(UNIT)).toHaveProperty('state', 'active');
  await systemctl('node-a', 'daemon-reload');
  await systemctl('node-a', 'restart');
  expect(run.getValue(UNIT)).toMatchObject({ state: 'activating', exitCode: 203 });
});

test('a disabled kubelet does not start at boot', async () => {
  const { run, act, systemctl } = await bootCluster();
  await systemctl('node-a', 'disable');
  await act({ do: 'crash', target: 'node-a' }, 1);
  await act({ do: 'restart', target: 'node-a' }, 1);
  expect(run.getValue('machines.node-a')).toMatchObject({
    isOff: false,
    units: { kubelet: { state: 'inactive' }, containerd: { state: 'active' } },
  });
});

function openUnits(units: Readonly<Record<string, string>>) {
  const session = openEmptyMachines();
  for (const [name, text] of Object.entries(units))
    session.sh(`cat > /etc/systemd/system/${name}.service <<'END'\n${text}\nEND`);
  return session;
}

const INSTALL = '[Install]\nWantedBy=multi-user.target';
const STORE = `[Service]\nExecStart=/usr/bin/etcd\nRestart=always\nRestartSec=0.5s 1s\n${INSTALL}`;
const client = (needs: string) =>
  `[Unit]\n${needs}\n[Service]\nExecStart=/usr/bin/kube-scheduler --master=https://127.0.0.1:6443\n${INSTALL}`;

test('Requires= starts, stops and restarts with the other unit, and After= gives the order', () => {
  const { sh } = openUnits({ a: client('Requires=z.service\nAfter=z.service'), z: STORE });
  const getPid = (name: string) => Number(sh(`systemctl show ${name} -p MainPID --value`));
  expect(sh('systemctl start a; systemctl is-active a z')).toBe('active\nactive\n');
  for (const line of ['systemctl restart z', 'pkill -9 etcd; sleep 2']) {
    const before = getPid('a');
    sh(line);
    expect(getPid('z')).toBeGreaterThan(before);
    expect(getPid('a')).toBeGreaterThan(getPid('z'));
  }
  expect(sh('systemctl stop z; systemctl is-active a z')).toBe('inactive\ninactive\n');
});

test.each([
  ['After=z.service', 'active\ninactive\n'],
  ['Wants=z.service docker.service network-online.target', 'active\nactive\n'],
  [
    'Requires=z.service docker.service',
    'inactive\ninactive\nFailed to start a.service: Unit docker.service not found.\n',
  ],
])('a unit with %s', (needs, output) => {
  const { sh } = openUnits({ a: client(needs), z: STORE });
  expect(sh('systemctl start a; systemctl is-active a z')).toBe(output);
});

test('a setting without an effect is named in the terminal and in the journal', () => {
  const { sh } = openUnits({
    db: '[Unit]\nRestart=always\n[Service]\nType=notify\nUser=etcd\nGroup=root\nExecStart=/usr/bin/etcd \\ \n  --name=a',
  });
  const list = 'Restart=always under [Unit], Type=notify, User=etcd, --name=a\n';
  expect(sh('systemctl start db')).toContain(list);
  expect(sh('journalctl -u db')).toContain(list);
});

test('a command line may have comments between its lines, and the host name', () => {
  const { sh } = openUnits({
    db: '[Service]\nExecStart=/usr/bin/etcd \\\n  # --name=old \\\n  --name %H',
  });
  expect(sh('systemctl start db; pgrep -a etcd')).toMatch(/^\d+ \S+ --name controlplane\n$/);
});
