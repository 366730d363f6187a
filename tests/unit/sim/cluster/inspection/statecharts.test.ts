import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runOrrery } from '../../../../../src/cli/orrery';
import { getChartShape } from '../../../../../src/sim/base/kernel/chartShape';
import { assign, createChart } from '../../../../../src/sim/base/kernel/statechart';
import {
  findStatechartOfShape,
  STATECHARTS,
  type Statechart,
} from '../../../../../src/sim/cluster/inspection/statecharts';
import { attemptChart } from '../../../../../src/sim/control-plane/scheduler/framework/attemptChart';
import { createPodChart } from '../../../../../src/sim/control-plane/scheduler/framework/podChart';
import { queueChart } from '../../../../../src/sim/control-plane/scheduler/framework/queueChart';
import { FOLDED_CHART_IDS } from '../../../../../src/sim/kube/contract/foldedChart';
import { startExportedChart } from '../../../../support/stockXState';

test('every statechart of the simulation is listed under an id of its own', () => {
  const defined = readdirSync('src/sim', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => [
      ...readFileSync(`src/sim/${file}`, 'utf8').matchAll(/\.createMachine\(\{\s+id: '([^']+)'/g),
    ])
    .map(([, id]) => id);
  expect(STATECHARTS.map(({ definition }) => definition.id).sort()).toEqual(defined.sort());
  expect(new Set(STATECHARTS.map(({ id }) => id)).size).toBe(defined.length);
  for (const { id, definition } of STATECHARTS) {
    const states = getChartShape(definition).states.map(({ path }) => path);
    expect(findStatechartOfShape({ id: definition.id, states })?.id).toBe(id);
  }
});

test('every statechart beside a picture is found by its id alone', () => {
  expect(FOLDED_CHART_IDS.filter((id) => !findStatechartOfShape({ id, states: [] }))).toEqual([]);
});

/** Returns the next-state function of the runner that the simulation uses for this statechart. */
function createRunner({ definition }: Statechart, answer: (guard: string) => boolean) {
  const replace = <T>(named: object, create: (name: string) => T) =>
    Object.fromEntries(Object.keys(named).map((name) => [name, create(name)]));
  const { guards, actions } = definition.implementations;
  const answering = definition.provide({
    guards: replace(guards, (name) => () => answer(name)),
    actions: replace(actions, () => assign({})),
  });
  if (definition === attemptChart.definition || definition === queueChart.definition) {
    const { select } = createPodChart(answering);
    return (state: string, event: string) => select(state, event, {} as never)?.target ?? state;
  }
  const { transition } = createChart(answering);
  return (value: string, type: string) => transition({ value, context: {} }, { type }).value;
}

// reconcileCharts.test.ts also replays the paths of recorded reconciles.
test.each(STATECHARTS)('the exported $id statechart takes the same paths in XState', (chart) => {
  const { states, transitions } = getChartShape(chart.definition);
  const events = [...new Set(transitions.map(({ event }) => event))];
  let holding: string | null = null;
  const answer = (guard: string) => guard === holding;
  const getNextState = createRunner(chart, answer);
  const initial = states.find((state) => state.initial)?.path ?? '';
  // Each reachable state, with the events and answers that lead to it.
  const paths = new Map<string, (readonly [string, string | null])[]>([[initial, []]]);
  for (const [state, path] of paths) {
    const guards = transitions.filter(({ source }) => source === state).map(({ guard }) => guard);
    for (const event of events)
      for (const guard of new Set([null, ...guards])) {
        const longer = [...path, [event, guard] as const];
        const actor = startExportedChart(chart.id, answer);
        for (const [type, holds] of longer) {
          holding = holds;
          actor.send({ type });
        }
        const next = getNextState(state, event) as string;
        const { value, status } = actor.getSnapshot();
        expect(value, `${state} ${event} [${guard}]`).toBe(next);
        if (status === 'active' && !paths.has(next)) paths.set(next, longer);
      }
  }
  const inner = states.filter(({ path }) => chart.definition.root.states[path]?.type !== 'final');
  expect([...paths.keys()].sort()).toEqual(inner.map(({ path }) => path).sort());
});

describe('orrery statechart', () => {
  async function run(...args: string[]) {
    const printed = { out: '', err: '' };
    const io = {
      out: (text: string) => (printed.out += text),
      err: (text: string) => (printed.err += text),
    };
    return { code: await runOrrery(['statechart', ...args], io as never), ...printed };
  }

  test('lists the statecharts', async () => {
    expect((await run()).out).toMatch(/^raft +etcd$/m);
  });

  test('prints a statechart with its guards by name', async () => {
    const { code, out } = await run('raft');
    expect(code).toBe(0);
    expect(JSON.parse(out).states.candidate.on.VOTES_COUNTED[0]).toMatchObject({
      guard: 'hasWon',
      target: 'leader',
    });
  });

  test('suggests the closest id', async () => {
    const { code, err } = await run('rafd');
    expect(code).toBe(2);
    expect(err).toContain('there is no machine "rafd"; did you mean "raft"?');
  });
});
