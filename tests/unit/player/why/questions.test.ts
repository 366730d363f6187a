/** The questions of the terminal and of the page, in a cluster of three etcd members. */

import { describe, expect, test } from 'vitest';
import { findAction } from '../../../../src/player/findAction';
import { queryChain, queryProblems, queryProof } from '../../../../src/player/why/queries';
import { WhyRun } from '../../../support/whyRuns';

const healthy = WhyRun.start('etcd');
const broken = healthy.fork();
const firstStopAt = broken.do({ do: 'crash', target: 'e1' });
const secondStopAt = broken.do({ do: 'crash', target: 'e2' }, 8);

const getCursor = ({ history, now }: WhyRun) => ({ history, at: now, eventCount: history.length });
const cursor = getCursor(broken);
const stops = queryChain(cursor, { subject: 'etcd' })?.actions.map(({ event }) => event) ?? [];

describe('`orrery why`', () => {
  test('ends with status 0, unless its subject does not exist', () => {
    const type = (line: string) => broken.fork().type(`${line} > /dev/null 2>&1; echo $?`);
    expect(['orrery why', 'orrery why 1', 'orrery why e9'].map(type)).toEqual(['0', '0', '1']);
  });

  test('lists a problem with a cause below it', () => {
    expect(broken.fork().type('orrery why').split('\n').slice(0, 3)).toEqual([
      '1 problem:',
      '1. etcd has no quorum: 1 of 3 members can work together.',
      '   etcd member e1 is not running.',
    ]);
  });

  test('replays only on request', () => {
    expect(broken.fork().type('orrery why 1')).not.toContain('Replayed');
    expect(broken.fork().type('orrery why 1 --prove')).toContain(
      'Replayed without these actions, the symptom is gone.',
    );
  });

  test('calls an election no problem', () => {
    const run = healthy.fork();
    for (const target of ['e1', 'e2', 'e3']) run.do({ do: 'crash', target }, 0.1);
    for (const target of ['e1', 'e2', 'e3']) run.do({ do: 'restart', target }, 0.01);
    expect(run.type('orrery why')).toMatch(
      /^No problem found\. Checked: .*\n\nStill changing:\n {2}etcd/,
    );
  });
});

describe('the page', () => {
  test('is told of the moment that it asks about, and of the latest for any later one', () => {
    const listIds = (at: number) => queryProblems(cursor, { at })?.map(({ id }) => id);
    expect(listIds(firstStopAt - 1)).toEqual([]);
    expect(listIds(secondStopAt - 1)).toEqual(['process:etcd/e1']);
    expect(listIds(broken.now * 2)).toEqual(['quorum']);
  });

  test('is led from a member that runs to the quorum that it lacks', () => {
    expect(queryChain(cursor, { subject: 'etcd/e3' })?.symptom).toBe('quorum');
    expect(queryChain(getCursor(healthy), { subject: 'etcd/e3' })?.verdict).toBe('healthy');
    expect(queryChain(cursor, { subject: 'etcd/e9' })?.verdict).toBe('notFound');
  });

  test("gets a proof only for a replay without the symptom's own cause", async () => {
    const prove = async (events: readonly number[]) =>
      (await queryProof(cursor, { symptom: 'process:etcd/e1', events }))?.result;
    expect(await prove(stops.slice(0, 1))).toBe('gone');
    expect(await prove(stops.slice(1))).toBe('remains');
  });

  test('gets none without actions, with an event that is no action, or once it has left', async () => {
    const request = { symptom: 'quorum', events: stops };
    const lastEvent = cursor.eventCount - 1;
    expect(await queryProof(cursor, { ...request, events: [] })).toBeNull();
    expect(await queryProof(cursor, { ...request, events: [...stops, lastEvent] })).toBeNull();
    expect(await queryProof({ ...cursor, isAbandoned: () => true }, request)).toBeNull();
  });

  test("a cut's proof is not spoiled by another cut", async () => {
    const run = healthy.fork();
    run.do({ do: 'isolate', target: 'e1' }, 1);
    run.do({ do: 'isolate', target: 'e2' }, 1);
    const { symptom = '', actions = [] } = queryChain(getCursor(run), { subject: 'network' }) ?? {};
    expect(actions).toHaveLength(2);
    const events = actions.slice(0, 1).map(({ event }) => event);
    expect((await queryProof(getCursor(run), { symptom, events }))?.result).toBe('gone');
  });
});

test("an action is behind its own event, and none is behind the run's first timer", () => {
  expect(stops.map((event) => findAction(broken.history, event)?.at)).toEqual([
    firstStopAt,
    secondStopAt,
  ]);
  const firstTimer = Array.from({ length: 100 }, (_, id) => broken.history.event(id)).find(
    (event) => event?.kind === 'timer',
  );
  expect(findAction(broken.history, firstTimer?.id ?? expect.fail('no timer'))).toBeUndefined();
});
