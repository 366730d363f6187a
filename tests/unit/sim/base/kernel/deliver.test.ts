import { describe, expect, test } from 'vitest';
import { ModelError } from '../../../../../src/sim/base/kernel/deliver';
import { FixedKeyMap } from '../../../../../src/sim/base/kernel/fixedKeyMap';
import { Heap } from '../../../../../src/sim/base/kernel/heap';
import { LinkedMap } from '../../../../../src/sim/base/kernel/linkedMap';
import { runUntil } from '../../../../../src/sim/base/kernel/run';
import { createScriptState } from '../../../../../src/sim/base/kernel/script';
import type {
  Component,
  Effect,
  PendingEvent,
  SimEvent,
  System,
  World,
} from '../../../../../src/sim/base/kernel/types';

/** Creates a system with one kind of component and a constant network latency of 10 µs. */
function createSystem(
  component: Component,
  changes: Partial<System<{ cut: boolean }>> = {},
): System<{ cut: boolean }> {
  return {
    components: () => component,
    network: {
      route: (net) => [net, [{ outcome: 'arrives', after: 10 }]],
      act: (_net, event) => [{ cut: event.body.type === 'cut' }, [], []],
      isUndeliverable: (net) => net.cut,
      onPowerCut: (net) => [net, []],
      onMessagesDropped: (net) => [net, []],
      hasPendingWake: () => false,
    },
    routeAction: (_world, body) => [{ to: body.type === 'cut' ? 'network' : 'a', body }],
    resolveAddress: (_world, to) => to,
    script: { timed: [], conditional: [] },
    checkInvariants: (invariantState) => invariantState,
    bounds: { eventsPerInstant: 100, eventsPerRun: 1_000 },
    ...changes,
  };
}

function createWorld(
  system: System<{ cut: boolean }>,
  names = ['a', 'b'],
): World<{ cut: boolean }> {
  const start: PendingEvent[] = names.map((to, seq) => ({
    at: 0,
    seq,
    kind: 'action',
    sentAt: 0,
    from: 'you',
    to,
    body: { type: 'START' },
    causes: [],
    key: '',
  }));
  return {
    at: 0,
    eventCount: 0,
    entities: FixedKeyMap.of(names.map((name) => [name, { state: 0, timers: LinkedMap.empty() }])),
    queue: Heap.of(start),
    posted: start.length,
    network: { cut: false },
    script: createScriptState(system.script),
    invariantState: null,
    eventsAtInstant: 0,
  };
}

function run(system: System<{ cut: boolean }>, at = 1_000): SimEvent[] {
  const events: SimEvent[] = [];
  runUntil(system, createWorld(system), { at }, (event) => events.push(event));
  return events;
}

const createCountingComponent = (
  effects: (type: string, state: number) => readonly Effect[],
): Component => ({
  react: (state, event) => [Number(state) + 1, effects(event.body.type, Number(state))],
});

describe('events', () => {
  test('list as causes the event that sent them and the causes of their notes', () => {
    const events = run(
      createSystem(
        createCountingComponent((type) => {
          if (type === 'START') return [{ kind: 'send', to: 'b', body: { type: 'hello' } }];
          return [{ kind: 'note', reason: 'both', about: 'b', data: {}, causes: [0, 1] }];
        }),
      ),
    );
    const hellos = events.filter(({ body }) => body.type === 'hello');
    expect(hellos.map(({ at }) => at)).toEqual([10, 10]);
    expect(hellos[0]?.causes).toEqual([0, 1]);
    expect(hellos[1]?.notes).toEqual([{ reason: 'both', about: 'b', data: {} }]);
  });

  test('do not fire for a replaced or canceled timer', () => {
    const events = run(
      createSystem(
        createCountingComponent((type) =>
          type === 'START'
            ? [
                { kind: 'timer', key: 't', after: 5, body: { type: 'early' } },
                { kind: 'timer', key: 't', after: 9, body: { type: 'late' } },
                { kind: 'timer', key: 'u', after: 7, body: { type: 'never' } },
                { kind: 'cancel', key: 'u' },
              ]
            : [],
        ),
      ),
    );
    expect(events.map(({ body }) => body.type)).toEqual(['START', 'START', 'late', 'late']);
  });

  test('are dropped at the moment of a partition if they are in flight', () => {
    const system = createSystem(
      createCountingComponent((type) =>
        type === 'START' ? [{ kind: 'send', to: 'b', body: { type: 'hello' } }] : [],
      ),
      {
        script: {
          timed: [{ name: 'cut', at: 4, when: null, plus: 0, body: { type: 'cut' } }],
          conditional: [],
        },
      },
    );
    const events = run(system);
    const dropped = events.filter(({ kind }) => kind === 'dropped');
    expect(
      dropped.map(({ at, sentAt, body }) => [
        at,
        sentAt,
        (body as unknown as { reason: string }).reason,
      ]),
    ).toEqual([
      [4, 0, 'cut'],
      [4, 0, 'cut'],
    ]);
    expect(events.some(({ body }) => body.type === 'hello')).toBe(false);
  });

  test('that match a condition trigger its action once, after its delay', () => {
    const system = createSystem(
      createCountingComponent((type) =>
        type === 'START' ? [{ kind: 'send', to: 'b', body: { type: 'hello' } }] : [],
      ),
      {
        script: {
          timed: [],
          conditional: [
            {
              name: 'x',
              at: null,
              when: (event) => event.body.type === 'hello',
              plus: 30,
              body: { type: 'poke' },
            },
          ],
        },
      },
    );
    const pokes = run(system).filter(({ body }) => body.type === 'poke');
    expect(pokes.map(({ at }) => at)).toEqual([40]);
  });
});

describe('a run', () => {
  test('does not mutate its initial world', () => {
    const system = createSystem(createCountingComponent(() => []));
    const start = createWorld(system);
    const before = JSON.stringify(start);
    runUntil(system, start, { at: 100 });
    expect(JSON.stringify(start)).toBe(before);
  });

  test('throws with the offending event when too many events happen at one instant', () => {
    const system = createSystem(
      createCountingComponent(() => [
        { kind: 'timer', key: 't', after: 0, body: { type: 'again' } },
      ]),
    );
    expect(() => run(system)).toThrow(ModelError);
    try {
      run(system);
    } catch (error) {
      expect((error as ModelError).message).toBe('at most 100 events happen at one instant');
      expect((error as ModelError).event.body.type).toBe('again');
    }
  });
});
