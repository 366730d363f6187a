import { describe, expect, it } from 'vitest';
import { checkHistory } from '../../../../src/sim/databases/checker/checkHistory';
import { parseHistories } from '../../../../src/sim/databases/checker/parseHistory';
import {
  formatHistoryFile,
  getRecordedOperations,
} from '../../../../src/sim/databases/measure/historyFile';
import { viewLanes } from '../../../../src/sim/databases/measure/lane';
import { getLaneClients } from '../../../../src/sim/databases/measure/recordColumns';
import { reportLanes } from '../../../../src/sim/databases/measure/report';
import type { ConsistencyOptions } from './cluster';
import {
  createConsistencySpec,
  FIVE_NODES,
  getClientRecords,
  healAction,
  partitionAction,
  runConsistency,
  S,
} from './cluster';
import { etcd, mongo } from './specs';

const PARTITION_ACTIONS: ConsistencyOptions['actions'] = [
  [3, partitionAction(['n1'], FIVE_NODES.slice(1))],
  [8, healAction],
];
const options: ConsistencyOptions = {
  protocols: { etcd, mongo },
  until: 10,
  actions: PARTITION_ACTIONS,
};
const world = runConsistency(options);
const spec = createConsistencySpec(options);

function exportHistory(name: string): string {
  const lane = spec.lanes.find((one) => one.name === name);
  if (lane === undefined) throw new Error(`there is a lane ${name}`);
  return formatHistoryFile(
    { scenario: 'test', seed: 1, engine: '2', lane: name, title: name, at: 10 * S },
    getRecordedOperations(getLaneClients(world, spec, lane, 'c')),
  );
}

describe("a lane's exported history file", () => {
  it.each(['etcd', 'mongo'])('parses without errors: %s', (name) => {
    const parsed = parseHistories(JSON.parse(exportHistory(name)));
    expect('problems' in parsed ? parsed.problems : []).toEqual([]);
  });

  it('contains every operation once, in call order, with unknown outcomes marked', () => {
    const [history] = JSON.parse(exportHistory('etcd')).histories;
    const all = getClientRecords(world, 'etcd');
    expect(history.ops.length).toBeGreaterThanOrEqual(all.length);
    expect(history.ops.length).toBeLessThanOrEqual(all.length + FIVE_NODES.length);
    expect(history.ops.map(({ id }: { id: number }) => id)).toEqual([...history.ops.keys()]);
    const calls = history.ops.map(({ call }: { call: number }) => call);
    expect(calls).toEqual([...calls].sort((a: number, b: number) => a - b));
    const unknown = history.ops.filter(({ outcome }: { outcome: string }) => outcome === 'info');
    expect(unknown.length).toBeGreaterThan(3);
    for (const { ret } of unknown) expect(ret).toBeNull();
    expect(history.source).toMatchObject({ lane: 'etcd', seed: 1, until: 10_000 });
  });

  it.each(['etcd', 'mongo'])('gets the same verdict as the page shows for the run: %s', (name) => {
    const parsed = parseHistories(JSON.parse(exportHistory(name)));
    const [history] = 'histories' in parsed ? parsed.histories : [];
    if (history === undefined) throw new Error('there is a history');
    const verdict = checkHistory(history);
    const shown = viewLanes(world, spec, 10 * S, [])[
      spec.lanes.findIndex((lane) => lane.name === name)
    ];
    expect(verdict.linearizable).toBe(shown?.verdict.linearizable);
    expect(verdict.anomalies?.stale.length).toBe(shown?.verdict.stale);
    expect(verdict.anomalies?.inversion.length).toBe(shown?.verdict.inversion);
  });
});

describe("a lane's report", () => {
  const sides = [
    { letter: 'A', members: ['n1'] },
    { letter: 'B', members: FIVE_NODES.slice(1) },
  ];
  const cuts = [{ from: 3 * S, to: 8 * S, sides }] as never;
  const report = reportLanes(world, spec, 10 * S, cuts);

  it('counts each request in one window and side', () => {
    for (const name of ['etcd', 'mongo']) {
      const { windows, availability } = report[name] ?? { windows: [], availability: [] };
      expect(windows.map(({ kind }) => kind)).toEqual(['healthy', 'cut', 'healed']);
      const sent = availability
        .flatMap((table) => Object.values(table))
        .reduce((all, { write, read }) => all + write.sent + read.sent, 0);
      expect(sent).toBe(getClientRecords(world, name).length);
    }
  });

  it('distinguishes an election pause from a side that never recovers', () => {
    const [recovery] = report.etcd?.recovery ?? [];
    expect(recovery?.from).toBe(3_000);
    expect(recovery?.firstWrite.A).toBeNull();
    expect(recovery?.firstWrite.B).toBeGreaterThan(500);
    expect(recovery?.firstWrite.B).toBeLessThan(4_000);
    expect(report.etcd?.violations).toMatchObject({ linearizable: true, stale: 0 });
  });

  it('counts every stale read in the staleness histogram', () => {
    const { violations, staleness } = report.mongo ?? {};
    const counted = staleness?.histogram.reduce((all, { reads }) => all + reads, 0);
    expect(counted).toBe(violations?.stale);
  });
});
