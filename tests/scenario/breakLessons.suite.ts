import { expect, test } from 'vitest';
import { readWorkload } from '../../src/components/controllers/page/replicasLayout';
import { layoutRollout } from '../../src/components/controllers/page/rolloutLayout';
import { texts } from '../../src/components/controllers/page/workloadTexts';
import { observe } from '../../src/components/observe';
import { resolveMoment } from '../../src/player/lesson';
import { Runs } from '../../src/player/runs';
import { lookUp, outcomeOf } from '../../src/scenario/outcome';
import { partsFor } from '../support/parts';
import { SEEDS, SHIPPED, told } from './shipped';

/** The lessons that break something: their closing buttons mend it, by the time that they say so. */

const lesson = (id: string) =>
  SHIPPED.find((one) => one.id === id) ?? expect.fail(`there is no ${id}`);

/** Reads paths of the run with a button pressed at the lesson's end: when it explains itself, or at the run's end. */
function afterDeed(id: string, seed: number, deed: number, when: 'said' | 'end') {
  const scenario = lesson(id);
  const { at, after, actions } = scenario.closing?.deeds[deed] ?? expect.fail('there is no deed');
  const last = scenario.lesson.at(-1) ?? expect.fail('there is no step');
  const pressed = at ?? (resolveMoment(told(scenario, seed).history, last.stop)?.at ?? 0) + 1;
  const history = new Runs(scenario, seed, partsFor(scenario.cluster)).open(
    actions.map((action) => ({ at: pressed, action })),
  );
  const time = when === 'end' ? scenario.until : pressed + (after ?? 0);
  const outcome = outcomeOf(history.worldAt(history.stepAt(time)), history.watched, time);
  return (path: string) => lookUp(outcome, path);
}

test.each(SEEDS)('with the rule, the faults of break-raft break no promise, seed %i', (seed) => {
  expect(afterDeed('break-raft', seed, 0, 'said')('clients.writer.unknown')).toBe(1);
  const read = afterDeed('break-raft', seed, 0, 'end');
  // x=2 is gone all the same, but only x=1 had its "ok".
  expect(read('etcd.leaderCount')).toBe(1);
  expect(read('etcd.members.e2.keys.x')).toBe('1');
  expect(read('clients.writer.ok')).toBe(1);
  expect(read('raft.violations')).toBe(0);
});

test('the button of break-rollout brings the update to its end, with the node still closed', () => {
  const read = afterDeed('break-rollout', 42, 0, 'said');
  expect(read('objects.nodes.node-d.spec.unschedulable')).toBe(true);
  expect(read('pods.images.shop:2.ready')).toBe(3);
  expect(read('pods.active')).toBe(3);
});

test('break-rollout draws which node has room, and ties only placed pods to one', () => {
  const scenario = lesson('break-rollout');
  const { history } = told(scenario, scenario.seed);
  const size = { width: 390, height: 320 };
  const seen = [0, 3].map((index) => {
    const { stop, scene } = scenario.lesson[index] ?? expect.fail('there is no such step');
    const { at, step } = resolveMoment(history, stop) ?? expect.fail('it never comes');
    const objects = observe(history.worldAt(step), at, (id) => history.event(id), history.watched);
    const { nodes, pods, wires } = layoutRollout({
      ...readWorkload(objects),
      nodes: [...objects.values()].filter((one) => one.kind === 'node'),
      size,
      room: { x: 0, y: 0, ...size },
      show: new Set(scene?.show),
      selection: null,
      texts: texts.en,
    });
    return `${nodes.map(({ detail }) => detail).join(', ')}; ${wires.length} of ${pods.length}`;
  });
  expect(seen).toEqual(['full, full, full, has room; 3 of 3', 'full, full, full, closed; 3 of 4']);
});
