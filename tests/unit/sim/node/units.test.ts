import { expect, test } from 'vitest';
import { bootCluster, MANIFESTS } from './machineCluster';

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
