import { expect, test } from 'vitest';
import { readAppColumn } from '../../../../../src/diagnosis/failures/appColumns';
import type { Column, TablePlan } from '../../../../../src/diagnosis/failures/types';
import {
  describeCell,
  describeSuccess,
} from '../../../../../src/features/activities/failures/cellView';
import {
  findLinkedAddress,
  formatTableAddress,
  getAddressGroup,
  parseTableAddress,
} from '../../../../../src/features/activities/failures/tableAddress';
import {
  askFailureQuestion,
  failureTexts,
} from '../../../../../src/features/activities/failures/texts';
import { splitIntoPages } from '../../../../../src/features/activities/failures/useShownColumns';
import { parseLink } from '../../../../../src/protocols/link/link';

const COUNTS = { stoppedCount: 1, instanceCount: 1 };

test.each([
  ['1', 'control-plane'],
  ['1/workloads', 'workloads'],
  ['2/nodes/answer', 'nodes'],
  ['1/statefulset_db.v2_prod', 'workloads'],
  ['1/zone_EU_west-1/users/answer', 'nodes'],
])('a link keeps the address %s', async (text, group) => {
  const { link } = await parseLink(`#/s/playground?failures=${text}`);
  const address = parseTableAddress(link.view.failures ?? '');

  expect(formatTableAddress(address)).toBe(text);
  expect(getAddressGroup(address)).toBe(group);
});

test('a column’s name tells its kind, name and namespace', () => {
  expect(readAppColumn('statefulset_db.v2_prod')).toEqual({
    kind: 'StatefulSet',
    name: 'db.v2',
    namespace: 'prod',
  });
  expect(readAppColumn('zone_EU_west')).toEqual({ kind: 'zone', name: 'EU_west' });
  expect(parseTableAddress('1/job_x/users').cell).toBeNull();
});

test('a talk takes a workload’s cell, but does not mistake a group for the control plane', () => {
  expect(findLinkedAddress('#/s/x?failures=1/pod_a.b/users')?.cell?.column).toBe('pod_a.b');
  expect(findLinkedAddress('#/s/x?failures=1/workloads')).toBeNull();
});

test('a question says how its workload is down', () => {
  const ask = (column: Column) => askFailureQuestion({ column, check: 'scale', ...COUNTS }, 'en');

  expect(ask('deployment_web_prod')).toBe(
    'Deployment prod/web is scaled to 0. You scale another workload up by one. Does its new pod start?',
  );
  expect(ask('daemonset_logs')).toMatch(/^DaemonSet logs now selects no node/);
});

test('users who had to wait are not called “still served”', () => {
  const cell = { column: 'node_node-a', check: 'users' } as const;
  const result = { kind: 'works', seconds: 352, isDelayed: true } as const;
  const results = { 'node_node-a/users': result };

  expect(describeCell(cell, undefined, results, true, failureTexts.en)).toEqual({
    state: 'late',
    sign: '6 min',
    description: 'Yes, but requests fail for 6 min',
  });
  expect(describeSuccess({ ...cell, ...COUNTS }, result, 'en')).toBe(
    'node-a has lost power. Requests failed, and all users were served again after 6 min.',
  );
});

test('a workload that could not be stopped gives no answer', () => {
  const plan = { checks: { users: {} }, outages: { pod_a: {} } } as unknown as TablePlan;
  const results = { 'pod_a/users': { kind: 'notStopped' } } as const;
  const cell = { column: 'pod_a', check: 'users' } as const;

  expect(describeCell(cell, plan, results, false, failureTexts.en)).toMatchObject({
    state: 'void',
    description: 'Its pods could not be stopped.',
  });
});

test('the pages have all columns in order, and at most five each', () => {
  const columns = Array.from({ length: 11 }, (_, i): Column => `pod_${i}`);
  const pages = splitIntoPages(columns);

  expect(pages.flat()).toEqual(columns);
  expect(pages.map(({ length }) => length)).toEqual([4, 4, 3]);
});
