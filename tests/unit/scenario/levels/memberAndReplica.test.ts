/** What the moves of an etcd member and of a replica really cause. */

import { describe, expect, test } from 'vitest';
import type { RaftPicture } from '../../../../src/scenario/levels/roles/member';
import type { ReplicaPicture } from '../../../../src/scenario/levels/roles/replica';
import { readLabText, SHIPPED_LEVELS } from '../../../support/labs';
import { openLevel } from '../../../support/levels';

async function play<Picture>(id: string, moves: readonly string[] | null) {
  const played = await (await openLevel(id)).play(moves);
  return { ...played, picture: played.frames.at(-1)?.picture as Picture };
}

describe('an etcd member', () => {
  test('elects two leaders by voting twice in a term', async () => {
    const { picture, turns } = await play<RaftPicture>('be-member-vote', ['grant', 'grant']);
    expect(picture.rivals).toEqual(['e1', 'e2']);
    expect(turns[1]).toMatchObject({
      componentChoice: 'reject',
      known: { vote: 'e1' },
      reason: { isUpToDate: true },
      requests: ['MsgVoteResp → e2 term=2 reject=false'],
    });
  });

  test.each([
    [['grant'], 'x=1'],
    [['reject', 'grant', 'grant'], 'x=3'],
  ])('has a confirmed write overwritten after the votes %j', async (moves, write) => {
    const { picture } = await play<RaftPicture>('be-member-log', moves);
    expect(picture.requests.at(-1)).toMatchObject({ pair: write, result: 'lost' });
    const own = picture.members.find(({ name }) => name === 'e3');
    expect(own?.log.map((entry) => entry.write)).not.toContain(write);
  });

  test('confirms a write that is then lost by committing without a quorum', async () => {
    const { picture, turns } = await play<RaftPicture>('be-member-commit', ['commit']);
    expect(turns[0]).toMatchObject({
      known: { pending: { acks: ['e1', 'e3'] } },
      reason: { quorum: 3 },
      requests: ['PutResponse revision=3'],
    });
    expect(picture.requests).toMatchObject([{ pair: 'x=1', result: 'lost' }]);
    expect(picture.newest).toBe('e4');
  });

  test('serves a stale value by answering a read unconfirmed', async () => {
    const { picture } = await play<RaftPicture>('be-member-read', ['answer']);
    expect(picture.requests.at(-1)).toMatchObject({ pair: 'x=1', result: 'stale' });
  });

  test('asks every follower to confirm a read, also those that it cannot reach', async () => {
    const { turns } = await play('be-member-read', ['wait']);
    expect(turns[0]?.requests).toEqual(['MsgHeartbeat → e1 e2 e4 e5']);
  });

  test.each(['vote', 'log', 'commit', 'read'])(
    'survives every sequence of moves in be-member-%s, also beyond a broken invariant',
    async (name) => {
      const { replayer, judge } = await openLevel(`be-member-${name}`);
      let endings = 0;
      async function explore(moves: readonly string[]): Promise<void> {
        const { next } = await replayer.play(moves);
        for (const option of next?.options ?? []) await explore([...moves, option]);
        if (next !== null) return;
        endings += 1;
        expect((await judge(moves)).failure).toBeNull();
      }
      await explore([]);
      expect(endings).toBeGreaterThan(7);
    },
  );

  test.each(['vote', 'log', 'commit', 'read'])('solves be-member-%s by itself', async (name) => {
    expect((await play(`be-member-${name}`, null)).status).toBe('solved');
  });
});

describe('a replica', () => {
  const listResults = ({ reads }: ReplicaPicture) =>
    reads[0]?.runs.map(({ result, value }) => `${result} ${value}`.trim());

  test('is asked once for two runs that look alike, and no move is right in both', async () => {
    const answered = await play<ReplicaPicture>('be-replica-cap', ['answer']);
    expect(answered.turns).toHaveLength(1);
    expect(listResults(answered.picture)).toEqual(['fresh 90', 'stale 90']);
    const waited = await play<ReplicaPicture>('be-replica-cap', ['wait']);
    expect(listResults(waited.picture)).toEqual(['unanswered', 'unanswered']);
    expect(waited.turns[0]?.requests).toEqual(['GET balance → n1 n2']);
    expect(waited.next?.subject).toBe('likes');
  });

  test('pays a round trip for the latest value', async () => {
    const { picture } = await play<ReplicaPicture>('be-replica-pacelc', ['wait']);
    const run = picture.reads[0]?.runs[0];
    expect(run).toMatchObject({ result: 'fresh', value: '25', own: { value: '20' } });
    expect(run?.millis).toBeGreaterThanOrEqual(80);
    const patient = await play<ReplicaPicture>('be-replica-pacelc', ['wait', 'wait', 'wait']);
    expect(patient.picture.reads[2]).toMatchObject({ key: 'views', runs: [{ result: 'late' }] });
  });

  test.each([
    ['3', 'stale 1', ['counted', 'counted', 'reachable']],
    ['4', 'fresh 2', ['counted', 'counted', 'counted']],
    ['5', 'unanswered', ['counted', 'counted', 'counted']],
  ])('reads with R = %s after a write with W = 2: %s', async (count, result, states) => {
    const { picture } = await play<ReplicaPicture>('be-replica-quorum', [count]);
    expect(picture.reads[0]?.written).toBe(2);
    expect(listResults(picture)).toEqual([result]);
    expect(picture.reads[0]?.runs[0]?.peers.map(({ state }) => state)).toEqual([...states, 'down']);
  });

  test('a request to a lane that does not exist is an error', () => {
    const text = SHIPPED_LEVELS.find(({ id }) => id === 'be-replica-cap')?.text ?? '';
    expect(() => readLabText(text.replace('lane: written', 'lane: writen'))).toThrow(
      /there is no lane writen/,
    );
  });
});
