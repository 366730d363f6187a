/** The runs that limit what the rules of the member and replica levels may claim. */

import { describe, expect, test } from 'vitest';
import type { RaftPicture } from '../../../../src/scenario/levels/roles/member';
import type { ReplicaPicture } from '../../../../src/scenario/levels/roles/replica';
import { SHIPPED_LEVELS } from '../../../support/labs';
import { openLevelText } from '../../../support/levels';

type Edit = readonly [text: string | RegExp, replacement: string];

/** Plays an edited level. Without `moves`, the real component decides. */
async function playEdited<Picture>(id: string, edits: Edit[], moves: string[] | null = null) {
  let text = SHIPPED_LEVELS.find((level) => level.id === id)?.text ?? '';
  for (const [before, after] of edits) {
    expect(text).toMatch(before);
    text = text.replace(before, after);
  }
  const level = await openLevelText(text);
  const played = await level.play(moves);
  const { steps } = await (moves ? level.replayer.play(moves) : level.replayer.playComponent());
  const pictures = played.frames.map(({ picture }) => picture as Picture);
  const events = steps.map(({ event }) => event);
  return { ...played, events, pictures, last: pictures.at(-1) as Picture };
}

function addActions(...actions: string[]): Edit {
  return ['\ntimeline:', `\ntimeline:${actions.map((action) => `\n  - { ${action} }`).join('')}`];
}

describe('an etcd member', () => {
  const DEFAULTS: Edit = ['preset: paper', 'preset: etcd-3.5'];

  test('does not vote in each term: it rightly refuses the only candidate of term 4', async () => {
    const { turns, status } = await playEdited('be-member-log', []);
    expect(status).toBe('solved');
    expect(turns.slice(0, 2)).toMatchObject([
      { choice: 'reject', known: { term: 4, vote: null } },
      { known: { term: 7 } },
    ]);
  });

  test("with etcd's defaults ignores a candidate soon after hearing a leader", async () => {
    const { turns, events } = await playEdited('be-member-vote', [DEFAULTS]);
    expect(turns).toHaveLength(2);
    const request = events.findLast(({ to, body }) => to === 'etcd/e3' && body.type === 'PreVote');
    expect(request?.notes.map(({ reason }) => reason)).toEqual(['ignored']);
  });

  test("with etcd's defaults steps down while it is cut off", async () => {
    const { pictures } = await playEdited<RaftPicture>('be-member-read', [
      DEFAULTS,
      ['election: 10s', 'election: 1s'],
    ]);
    const cutOff = pictures[pictures.findIndex(({ cuts }) => cuts.length === 0) - 1];
    expect(cutOff?.members[2]).toMatchObject({ name: 'e3', role: 'follower', term: 2 });
  });

  test('pays time, and not only availability, for a fourth copy', async () => {
    const findAnswerTime = async (...moves: string[]) => {
      const { events } = await playEdited('be-member-commit', [], ['wait', 'commit', ...moves]);
      return events.findLast(({ body }) => body.type === 'Response')?.at ?? 0;
    };
    const withThree = await findAnswerTime('wait', 'commit');
    expect(await findAnswerTime('wait', 'wait', 'commit')).toBeGreaterThan(withThree + 150_000);
  });

  test('needs more than a confirmed leader for a read: the index must be applied', async () => {
    const { events } = await playEdited('be-member-read', [
      addActions(
        'at: 3300ms, do: cut, from: e3, to: e1',
        'at: 3310ms, do: put, client: writer, member: e3, key: x, value: 9',
        'at: 3350ms, do: reconnect, from: e3, to: e1',
        'at: 3351ms, do: get, client: writer, member: e1, key: x',
      ),
    ]);
    const confirmation = events.find(({ body }) => body.type === 'ReadIndexResp');
    const answer = events.find(({ from, body }) => from === 'etcd/e1' && body.type === 'Response');
    expect(answer?.body).toMatchObject({ value: '9' });
    expect(answer?.sentAt).toBeGreaterThan(confirmation?.at ?? Number.POSITIVE_INFINITY);
  });
});

describe('a replica', () => {
  const listResults = ({ reads }: ReplicaPicture) => reads[0]?.runs.map(({ result }) => result);

  test('on the larger side of a partition answers, and is not stale', async () => {
    const edits: Edit[] = [['[[n1, n2], [n3]]', '[[n1, n3], [n2]]']];
    // Its copy now differs between the runs, so it is asked once for each.
    const { last } = await playEdited<ReplicaPicture>('be-replica-cap', edits, ['wait', 'wait']);
    expect(listResults(last)).toEqual(['fresh', 'fresh']);
  });

  test('that is cut off misses no confirmed write if writes need all replicas', async () => {
    const edits: Edit[] = [[/r: <<r>> }/g, 'r: <<r>>, w: 3 }']];
    const { last } = await playEdited<ReplicaPicture>('be-replica-cap', edits, ['answer']);
    expect(listResults(last)).toEqual(['fresh', 'fresh']);
  });

  test('reads the latest value at once if the write has waited instead', async () => {
    const edits: Edit[] = [
      ['r: <<r>> }', 'r: <<r>>, w: 3 }'],
      ['1.004s', '1.083s'],
    ];
    const played = await playEdited<ReplicaPicture>('be-replica-pacelc', edits, ['answer']);
    expect(played.last.reads[0]?.runs).toMatchObject([{ result: 'fresh', value: '25', millis: 0 }]);
    expect(played.events.find(({ body }) => body.type === 'Response')?.at).toBe(1_081_000);
  });

  test('with R + W > N can miss an unconfirmed write, which a larger R finds', async () => {
    const readValue = async (count: string) => {
      const edits: Edit[] = [['w: 2 }', 'w: 3 }']];
      const { last } = await playEdited<ReplicaPicture>('be-replica-quorum', edits, [count]);
      return last.reads[0]?.runs[0]?.value;
    };
    expect([await readValue('3'), await readValue('4')]).toEqual(['1', '2']);
  });
});
