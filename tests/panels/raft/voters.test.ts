import { expect, test } from 'vitest';
import { texts } from '../../../src/components/etcd/page/raftTexts';
import { seatsIn, votersOf } from '../../../src/components/etcd/page/stageVoters';
import type { MemberView } from '../../../src/components/etcd/types';
import { member } from '../../support/member';

const seats = seatsIn({ x: 0, y: 0, width: 704, height: 560 }, false);

test.each<[MemberView['membership'][], string, number[]]>([
  [['voter', 'voter', 'voter'], 'two of three', [0, 1, 2]],
  [['voter', 'voter', 'none', 'learner'], 'two of two', [0, 1]],
  [['voter', 'voter', 'none', 'voter'], 'two of three', [0, 1, 3]],
])('of %j a majority is %s, and the line goes around the voters', (all, words, inside) => {
  const members = all.map((membership, i) => ({ ...member(`e${i + 1}`), membership }));
  const { path, count } = votersOf(members, seats, new Set(), texts.en);
  const across = path.match(/(?<=[ML])[\d.]+/g)?.map(Number) ?? [];
  expect(count.text).toBe(`a majority: ${words}`);
  expect(seats.flatMap(({ x }, i) => (across.includes(Math.round(x)) ? [i] : []))).toEqual(inside);
});
