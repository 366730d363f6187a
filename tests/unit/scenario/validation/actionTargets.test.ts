/** Actions that name several machines, or a whole component. */

import { expect, test } from 'vitest';
import { readDocument } from '../../../../src/scenario/read/readDocument';
import { getKnownNames } from '../../../../src/scenario/validation/checkTimeline';
import { resolveGroupNames } from '../../../../src/sim/cluster/assembly/groupNames';
import type { AnyAction } from '../../../../src/sim/kube/contract/dispatch';

const DOCUMENT = { apiVersion: 'orrery/v1', kind: 'Scenario', metadata: { name: 'a', title: 'A' } };

function readWithAction(cluster: object, action: AnyAction) {
  return readDocument({ ...DOCUMENT, cluster, timeline: [{ at: '1s', ...action }] });
}

function resolve(cluster: object, action: AnyAction): AnyAction[] {
  const read = readWithAction(cluster, action);
  const { scenario } = 'scenario' in read ? read : expect.fail(JSON.stringify(read));
  return resolveGroupNames(action, () => getKnownNames(scenario.cluster, []));
}

test.each([
  ['e1', ['e2', 'e3']],
  ['e2', ['e1', 'e3']],
])('cutting %s from etcd does not cut it from itself', (from, others) => {
  const cuts = resolve({ nodes: 1 }, { do: 'cut', from, to: 'etcd' });
  expect(cuts.map(({ to }) => to)).toEqual(others);
});

test('a node that is named etcd keeps its name', () => {
  const crash = { do: 'crash', target: 'etcd' };
  expect(resolve({ nodes: [{ name: 'etcd' }] }, crash)).toEqual([crash]);
});

test('a distance needs a machine that stays', () => {
  const lab = { nodes: 2, lanes: [{ name: 'store', preset: 'cassandra-one' }] };
  const move = (...targets: string[]) =>
    readWithAction({ lab }, { do: 'distance', targets, delay: '1s' });
  expect(move('n2')).toHaveProperty('scenario');
  expect(move('n1', 'n2')).toMatchObject({ findings: [{ path: ['timeline', 0, 'targets'] }] });
});
