/** The start of cloud-controller-manager in a pod (k8s.io/cloud-provider, app and options). */

import { expect, test } from 'vitest';
import type {
  ProgramLaunch,
  ProgramStart,
} from '../../../../../src/sim/kube/component-base/program';
import type { ControllersState } from '../../../../../src/sim/kube/controller-runtime/types';
import { cloudProgram } from '../../../../../src/sim/machines/programs/cloudProgram';
import { RELEASE } from '../../../../support/kubeObjects';

function start(flags: string[], account = 'cloud') {
  const launch = {
    argv: ['cloud-controller-manager', '--cluster-cidr=10.244.0.0/16', ...flags],
    files: { '/cloud.conf': { kind: 'file', text: '' } },
    account,
    tag: 'v1.34.9',
    cluster: { kube: { release: RELEASE } },
    machine: { name: 'cp-1', address: '10.0.0.11' },
    state: { name: 'cloud-cp-1', connection: {} },
    takenSockets: [],
    epoch: 0,
    now: 0,
  } as unknown as ProgramLaunch<ControllersState>;
  return cloudProgram.start(launch) as ProgramStart<Partial<ControllersState>>;
}

test("it listens on 10258, campaigns for its Lease, and uses its pod's ServiceAccount", () => {
  const { sockets, settings, log } = start([]);
  expect(sockets).toEqual([{ address: '0.0.0.0', port: 10_258, isTls: true }]);
  expect(settings).toMatchObject({
    election: { identity: 'cloud-cp-1', name: 'cloud-controller-manager' },
    connection: { credentials: { account: 'cloud' } },
  });
  expect(log?.at(-1)).toContain('acquire leader lease kube-system/cloud-controller-manager');
});

test('a pod without a ServiceAccount of its own has the default one', () => {
  expect(start([], '').settings?.connection?.credentials).toEqual({ account: 'default' });
});

test('flags rename the Lease, or turn the election off', () => {
  expect(start(['--leader-elect-resource-name=ccm']).settings?.election?.name).toBe('ccm');
  expect(start(['--leader-elect=false']).log?.at(-1)).toContain('Serving securely on [::]:10258');
});

test('it starts with the simulated provider and a configuration file that exists', () => {
  expect(start(['--cloud-provider=orrery', '--cloud-config=/cloud.conf']).exit).toBeUndefined();
});

test.each([
  ['--cloud-provider=aws', 255, 'unknown cloud provider "aws"'],
  ['--cloud-config=/gone', 255, "Couldn't open cloud provider configuration /gone"],
  ['--kubeconfig=/gone', 1, '/gone: no such file or directory'],
  ['--controllers=job', 1, 'is not in the list of known controllers'],
  ['--leader-elect-renew-deadline=20s', 2, 'panic: leaseDuration must be greater than'],
])('with %s, it exits with %i', (flag, code, message) => {
  const { exit, settings } = start([flag]);
  expect(exit?.code).toBe(code);
  expect(exit?.log?.join()).toContain(message);
  expect(settings).toBeUndefined();
});
