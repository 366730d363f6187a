/** The opened etcd at its fullest: four members, the leader cut off, another off, and a write. */

import { describe, expect, test } from 'vitest';
import { observeCluster } from '../../../../../src/diagnosis/observeCluster';
import { sampleLine } from '../../../../../src/views/etcd/ring/clients';
import { areasOverlap, insetArea } from '../../../../../src/viz/geometry';
import type { Mark } from '../../../../../src/viz/marks';
import { findMarkProblems } from '../../../../support/geometry';
import { bootPicture, playPresses } from '../../../../support/gestures';
import { drawOpenedEtcd, OPENED_ETCD } from '../../../explain/captions/etcd/opened-ring/picture';

const { history } = playPresses(OPENED_ETCD, bootPicture(OPENED_ETCD), [
  [22.2, 'add-member'],
  [40, { do: 'isolate', target: 'e3' }],
  [40.1, 'power/e1'],
  [40.2, 'write'],
]);

/** Some moments have requests for votes on their way. */
const VOTES = Array.from({ length: history.length }, (_, i) => history.event(i))
  .filter(({ at, body }) => at > 41e6 && body.type === 'PreVote')
  .slice(0, 6)
  .map(({ at }) => at - 1);
const MOMENTS = [...VOTES, 44e6].map((at) => {
  const world = history.worldAt(history.getEventCountAt(at));
  return { at, objects: observeCluster(world, at, (id) => history.event(id), history.runContext) };
});

const list = (marks: readonly Mark[], key: RegExp) => marks.filter((mark) => key.test(mark.key));
const getText = ({ texts }: Mark) => texts?.[0]?.text;

function sampleFirstPart({ x, y, parts }: Mark) {
  const [x1, y1, x2, y2] = parts[0].path.match(/-?[\d.]+/g).map(Number);
  return sampleLine({ x: x + x1, y: y + y1 }, { x: x + x2, y: y + y2 });
}

describe.each([
  [969, 496, 'study'],
  [1026, 556, 'study'],
  [374, 382, 'article'],
])('at %i by %i', (width, height, variant) => {
  const rings = ['en', 'ko'].flatMap((lang) =>
    MOMENTS.map(
      ({ at, objects }) =>
        drawOpenedEtcd(history, at, { size: { width, height }, variant, lang, objects }).ring,
    ),
  );

  test('no wire of the API server strikes through a label', () => {
    for (const ring of rings) {
      const steps = list(ring.marks, /^apiserver.* wire/).flatMap(sampleFirstPart);
      const struck = list(ring.marks, / (role|term|activity|log)$|^count |^side of /).filter(
        (label) => steps.some((step) => areasOverlap(step, insetArea(label, 3))),
      );
      expect(steps.length).toBeGreaterThan(0);
      expect(struck.map(({ key }) => key)).toEqual([]);
      expect(findMarkProblems(ring, 12)).toEqual([]);
    }
  });

  test('the label of the member that is off is close to it', () => {
    for (const { marks } of rings) {
      const [member] = list(marks, /^etcd\/e1$/);
      const lines = list(marks, /^etcd\/e1 (role|log|activity)$/).filter(getText);
      const bottom = Math.max(...lines.map((line) => line.y + line.height));
      expect(member.y - bottom).toBeLessThan(2 * lines[0].height);
    }
  });

  test('each count names its side', () => {
    const { marks } = rings[MOMENTS.length - 1];
    const read = (first: string) =>
      list(marks, new RegExp(`^(note of|count) ${first}`))
        .map(getText)
        .join(' ');
    expect(read('e1')).toMatch(/e1, e2, e4:? 2 of 4/);
    expect(read('e3')).toMatch(/e3:? 1 of 4/);
  });

  test('a message with words covers neither a member nor the partition', () => {
    expect(VOTES.length).toBeGreaterThan(0);
    for (const { marks } of rings) {
      const kept = [
        ...list(marks, /^etcd\/e\d$/),
        ...list(marks, /^border$/).flatMap(sampleFirstPart),
      ];
      const covering = list(marks, /^flight/).filter(
        (tag) => getText(tag) && kept.some((other) => areasOverlap(other, tag)),
      );
      expect(covering.map(getText)).toEqual([]);
    }
  });
});
