import { expect, test } from 'vitest';
import { SECOND } from '../../../../../src/sim/base/kernel/time';
import type { FileTree } from '../../../../../src/sim/kube/component-base/files';
import { createUnit } from '../../../../../src/sim/machines/os/unitFiles';
import {
  formatProperties,
  formatStatus,
  formatUnits,
  getFileState,
} from '../../../../../src/sim/machines/terminal/tools/unitReports';
import type { MachineState, Unit } from '../../../../../src/sim/nodes/host/machineTypes';
import { parseOptions } from '../../../../../src/sim/nodes/shell/commands/options';
import { ToolBench } from '../../../../support/toolBench';
import { toFiles } from '../os/files';

const PATH = '/etc/systemd/system/db.service';
const SERVICE = '[Service]\nExecStart=/usr/bin/etcd\n';
const INSTALLABLE = `${SERVICE}[Install]\nWantedBy=multi-user.target\n`;
const LINK: FileTree = {
  '/etc/systemd/system/multi-user.target.wants/db.service': { kind: 'link', text: PATH },
};

const createService = (change: Partial<Unit>): Unit => ({
  ...createUnit({ [PATH]: SERVICE }),
  pid: 700,
  ...change,
});
const createMachine = (units: Record<string, Unit>) =>
  ({ units, files: toFiles({ [PATH]: SERVICE }), journal: [] }) as unknown as MachineState;
const parse = (...args: string[]) =>
  parseOptions({ name: 'systemctl', args }, 'p= value a failed state=');

test.each<[state: string, files: FileTree]>([
  ['not-found', {}],
  ['masked', toFiles({ [PATH]: '' })],
  ['static', toFiles({ [PATH]: SERVICE })],
  ['disabled', toFiles({ [PATH]: INSTALLABLE })],
  ['enabled', { ...toFiles({ [PATH]: INSTALLABLE }), ...LINK }],
])('a unit file is %s', (state, files) => {
  expect(getFileState({ ...createMachine({}), files }, 'db')).toBe(state);
});

test.each([
  [0.5, '500ms'],
  [59, '59s'],
  [60, '1min 0s'],
  [299, '4min 59s'],
  [300, '5min'],
  [3_600, '1h 0min'],
])('status shows %d seconds as %s', (seconds, age) => {
  const bench = new ToolBench();
  bench.now = seconds * SECOND;
  expect(formatStatus(createMachine({ db: createService({}) }), 'db', 0, bench.io)).toContain(
    `; ${age} ago`,
  );
});

test.each<[unit: Partial<Unit>, status: RegExp, properties: string]>([
  [
    { state: 'active' },
    /^● .*Active: active \(running\) since.*Main PID: 700/s,
    '700\nsuccess\nrunning\n',
  ],
  [{ exitCode: 0 }, /^○ .*inactive \(dead\) since.*status=0\/SUCCESS/s, '0\nsuccess\ndead\n'],
  [
    { state: 'activating', exitCode: 1, result: 'exit-code' },
    /activating \(auto-restart\) \(Result: exit-code\).*status=1\/FAILURE/s,
    '0\nexit-code\nauto-restart\n',
  ],
  [
    { hasFailed: true, exitCode: 137, result: 'signal' },
    /^× .*Active: failed \(Result: signal\).*code=killed, signal=KILL/s,
    '0\nsignal\nfailed\n',
  ],
])('status and show of the unit %j', (change, status, properties) => {
  const db = createService(change);
  expect(formatStatus(createMachine({ db }), 'db', 0, new ToolBench().io)).toMatch(status);
  expect(
    formatProperties(
      'db',
      db,
      createMachine({ db }),
      parse('-p', 'MainPID,Result,SubState', '--value'),
    ),
  ).toBe(properties);
});

test.each([
  [[], ['broken', 'web']],
  [['-a'], ['broken', 'idle', 'web']],
  [['--failed'], ['broken']],
  [['--state=running'], ['web']],
])('list-units %j shows %j', (args, names) => {
  const machine = createMachine({
    web: createService({ state: 'active' }),
    idle: createService({}),
    broken: createService({ hasFailed: true }),
  });
  expect(formatUnits('list-units', machine, parse(...args)).match(/^\w+(?=\.service)/gm)).toEqual(
    names,
  );
});
