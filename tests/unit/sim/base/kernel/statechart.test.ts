import { describe, expect, test } from 'vitest';
import { transition } from 'xstate';
import { createChart, setup } from '../../../../../src/sim/base/kernel/statechart';
import {
  applyRoleEvent,
  type RoleEvent,
  roleChart,
} from '../../../../../src/sim/control-plane/etcd/raft/roles';
import type { MemberState } from '../../../../../src/sim/control-plane/etcd/types';
import type { ClusterWorld } from '../../../../../src/sim/kube/contract/contract';
import { randomScenario } from '../../../../../tools/fuzz/randomWorld';
import { createHistory } from '../../../../support/components';

function getMemberState(world: ClusterWorld, id: string): MemberState {
  const slot = world.entities.get(id);
  if (slot === undefined) throw new Error(`there is no ${id}`);
  return slot.state as MemberState;
}

describe('the XState adapter', () => {
  test("agrees with XState's public transition() on the role changes of recorded runs", () => {
    const events: RoleEvent[] = [
      { type: 'TIMER_FIRED' },
      { type: 'TIMEOUT_NOW' },
      { type: 'PREVOTES_COUNTED' },
      { type: 'VOTES_COUNTED' },
      { type: 'QUORUM_CHECKED' },
      { type: 'REMOVED' },
      { type: 'HIGHER_TERM', term: 1_000, lead: 'e1' },
      { type: 'LEADER_HEARD', term: 1_000, lead: 'e2' },
    ];
    let compared = 0;
    for (const seed of [1, 2, 3]) {
      const history = createHistory({ scenario: randomScenario(seed, 'none'), seed, actions: [] });
      history.complete();
      for (const event of history.iterateEvents()) {
        if (!event.notes.some(({ reason }) => reason === 'role') || compared > 600) continue;
        const { raft } = getMemberState(history.worldAt(event.id), event.to);
        for (const fact of events) {
          const snapshot = roleChart.definition.resolveState({ value: raft.role, context: raft });
          const [after] = transition(roleChart.definition, snapshot, fact);
          const ours = roleChart.transition({ value: raft.role, context: raft }, fact);
          expect(ours.value).toEqual(after.value);
          expect(ours.context).toEqual(after.context);
          compared += 1;
        }
      }
    }
    expect(compared).toBeGreaterThan(500);
  });

  test('never mutates its input state', () => {
    const history = createHistory({ scenario: randomScenario(4, 'none'), seed: 4, actions: [] });
    history.complete();
    const { raft } = getMemberState(history.lastWorld, 'etcd/e1');
    const before = JSON.stringify(raft);
    applyRoleEvent(Object.freeze(raft), { type: 'HIGHER_TERM', term: 10_000, lead: null });
    expect(JSON.stringify(raft)).toBe(before);
  });

  test('throws on an action that the simulation does not support', () => {
    const rogue = setup({ actions: { shout: () => {} } }).createMachine({
      initial: 'a',
      states: { a: { on: { GO: { actions: 'shout' } } } },
    });
    const compiled = createChart<unknown, { type: string }>(rogue);
    const start = compiled.start(undefined);
    expect(() => compiled.transition(start, { type: 'GO' })).toThrow(
      'a simulation machine has no action shout',
    );
  });
});
