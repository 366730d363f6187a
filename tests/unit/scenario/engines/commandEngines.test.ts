/** Which engine the shell commands of older links and documents get. */

import { describe, expect, test } from 'vitest';
import { ENGINE } from '../../../../src/protocols/link/link';
import {
  isOlderEngine,
  markActions,
  markPackedCommands,
  markScenarioCommands,
} from '../../../../src/scenario/engines/commandEngines';
import { keepRaftBatching } from '../../../../src/scenario/engines/raftBatching';
import type { Scenario } from '../../../../src/scenario/format/types';

const CURRENT = Number(ENGINE);
const LS = { do: 'kubectl', command: 'ls' };

test('work without an engine is older, and that of this or a later engine is not', () => {
  const engines = [undefined, CURRENT - 1, ENGINE, CURRENT + 1];
  expect(engines.map((engine) => isOlderEngine(engine))).toEqual([true, true, false, false]);
});

test.each([
  [{}, 8, { engine: 15 }],
  [{}, 18, { engine: 18 }],
  [{ legacyShell: true }, 18, { engine: 15 }],
  [{ legacyShell: false }, 15, { engine: 17 }],
  [{ legacyShell: false }, 19, { engine: 19 }],
  [{ legacyShell: true, engine: 18 }, 19, { engine: 18 }],
  [{ engine: CURRENT }, 15, {}],
  [{ legacyShell: 'yes' }, 15, { legacyShell: 'yes' }],
])('a command with %j that engine %i has saved gets %j', (fields, engine, expected) => {
  expect(markActions({ ...LS, ...fields }, engine)).toEqual({ ...LS, ...expected });
});

test.each([
  ['another action', { do: 'exec', command: 'ls' }],
  ['a shell action without a command', { do: 'kubectl' }],
  ['a Kubernetes object', { apiVersion: 'v1', data: LS }],
  ['null', null],
])('%s is left alone', (_, value) => {
  expect(markActions([value], 18)).toEqual([value]);
});

describe("a link's commands", () => {
  test('stay as they are in the current engine', () => {
    const packed = [[1, 'kubectl', { legacyShell: true }]];
    expect(markPackedCommands(packed, ENGINE)).toBe(packed);
  });

  test.each([[null], ['text'], [[[1, 'kubectl']]], [[[1, 'kubectl', {}, 4]]], [{ b: [7] }]])(
    'that are damaged, like %j, are left for the reader to report',
    (packed) => {
      expect(markPackedCommands(packed, 18)).toEqual(packed);
    },
  );
});

test("a document's commands are marked in its timeline, branches, summary and lab", () => {
  const createScenario = (action: object) =>
    ({
      timeline: [{ action }],
      branches: [{ actions: [action] }],
      summary: { whatIf: [action] },
      lab: { solution: [{ action }] },
      lesson: [LS],
    }) as unknown as Scenario;
  const scenario = createScenario(LS);
  expect(markScenarioCommands(scenario, 18)).toEqual(createScenario({ ...LS, engine: 18 }));
  expect(markScenarioCommands(scenario)).toEqual(createScenario({ ...LS, engine: 15 }));
  expect(markScenarioCommands(scenario, CURRENT)).toBe(scenario);
});

test.each([
  ['names no engine', { kubelets: Array(100) }, undefined],
  ['has only etcd', null, 15],
])('a document that %s gets no batching', (_, kube, engine) => {
  const scenario = { cluster: { etcd: {}, kube } } as unknown as Scenario;
  expect(keepRaftBatching(scenario, engine)).toBe(scenario);
});
