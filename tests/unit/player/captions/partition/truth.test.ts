import { expect, test } from 'vitest';
import { checkRuns, findFalseClaims } from '../../../../support/claims';
import { bootPicture, type Press, playPresses } from '../../../../support/gestures';
import { withoutSliders } from '../replicaFacts';
import { SITES } from './sites';

const booted = bootPicture(SITES);
const quickly = (...handles: string[]) =>
  handles.map((handle, i): Press => [3.1 + i / 1e4, handle]);
const WITHOUT_QUORUM = quickly('power/n2', 'power/n3', 'write');
const HEALED: Press[] = [
  [4, 'cut'],
  [5, 'write'],
  [8, 'cut'],
];

test.each<[string, Press[], string]>([
  [
    'a write without a quorum',
    WITHOUT_QUORUM,
    'In etcd, the write of 11 got no OK, but may still commit',
  ],
  ['the quorum returns', [...WITHOUT_QUORUM, [9, 'power/n2']], 'etcd committed 11 after all'],
  [
    'a quorum returns without the write',
    [...WITHOUT_QUORUM, [9, 'power/n1'], [10, 'power/n2'], [11, 'power/n3']],
    'In etcd, the write of 11 got no OK, and is lost',
  ],
  ['a read while a write is open', [...WITHOUT_QUORUM, [9, 'read']], 'because n3 is off'],
  [
    'a write to a machine that is off',
    quickly('power/n1', 'write'),
    'In etcd and Cassandra, the write of 11 got no OK, and is lost',
  ],
  [
    'the leader dies after passing it on',
    quickly('write', 'power/n1'),
    'etcd committed 11 after all',
  ],
  [
    'a read outlasts the next one',
    [...quickly('power/n3', 'read'), [4, 'power/n3'], [6, 'read']],
    'An earlier request',
  ],
  [
    'Frankfurt stays behind',
    [...quickly('power/n2', 'cut', 'write'), [3.2, 'power/n2'], [4, 'read']],
    'Not all have the newest value',
  ],
  ['a cut', quickly('cut'), 'etcd can work on n1 and n2 alone'],
  ['a cut in which nothing is missed', quickly('cut', 'cut'), 'nothing to catch up on'],
  ['a write across a heal', [...HEALED, [8.5, 'write']], 'caught up'],
  [
    'one of two replicas returns',
    [...quickly('power/n2', 'write'), [4, 'cut'], [5, 'write'], [5.1, 'power/n2']],
    '12 is saved, but it has not reached Frankfurt',
  ],
  ['a burst of writes', quickly('write', 'write', 'write'), '3 requests ended this way'],
  ['a burst of reads', quickly('cut', 'read', 'read'), '2 requests ended this way'],
])('%s: the story is true, and ends with the answer', (name, presses, ending) => {
  const run = playPresses(SITES, booted, presses);
  expect(checkRuns(SITES, [[name, run]])).toEqual({});
  expect(run.captions.at(-1)?.sentence?.en).toContain(ending);
});

test('a read across a heal gets the new price from etcd', () => {
  const run = playPresses(SITES, booted, [...HEALED, [8.5, 'read']]);
  expect(checkRuns(SITES, [['a read across a heal', run]])).toEqual({});
  expect(run.captions.findLast(({ kind }) => kind === 'answer')?.sentence?.en).toContain(
    'etcd says 11',
  );
});

test('Korean counts seconds in 초', () => {
  const { captions } = playPresses(SITES, booted, quickly('cut', 'read'));
  expect(captions.at(-1)?.sentence?.ko).toContain('5초 동안');
});

test('random gestures on the stores are told truly', () => {
  expect(findFalseClaims(SITES, 10)).toEqual({});
});

test('so are long runs of faults and requests', () => {
  expect(findFalseClaims(withoutSliders(SITES), 5)).toEqual({});
});
