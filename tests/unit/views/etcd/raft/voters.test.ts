import { expect, test } from 'vitest';
import type { MemberView } from '../../../../../src/sim/etcd/viewTypes';
import { layoutSeats, layoutVoters } from '../../../../../src/views/etcd/figureVoters';
import { raftTexts } from '../../../../../src/views/etcd/raftTexts';
import { createMemberView } from '../../../../support/memberView';

const seats = layoutSeats({ x: 0, y: 0, width: 704, height: 560 }, false);

test.each<[MemberView['membership'][], string, number[]]>([
  [['voter', 'voter', 'voter'], 'two of three', [0, 1, 2]],
  [['voter', 'voter', 'none', 'learner'], 'two of two', [0, 1]],
  [['voter', 'voter', 'none', 'voter'], 'two of three', [0, 1, 3]],
])('of %j a majority is %s, and the outline surrounds the voters', (all, words, inside) => {
  const members = all.map((membership, i) => ({ ...createMemberView(`e${i + 1}`), membership }));
  const { path, count } = layoutVoters(members, seats, new Set(), raftTexts.en);
  const across = path.match(/(?<=[ML])[\d.]+/g)?.map(Number) ?? [];
  expect(count.text).toBe(`a majority: ${words}`);
  expect(seats.flatMap(({ x }, i) => (across.includes(Math.round(x)) ? [i] : []))).toEqual(inside);
});
