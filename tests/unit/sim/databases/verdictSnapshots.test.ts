import { expect, test } from 'vitest';
import { checkHistory } from '../../../../src/sim/databases/checker/checkHistory';
import { getHistorySince } from '../../../../src/sim/databases/measure/historyFile';
import { checkLane } from '../../../../src/sim/databases/measure/laneChecker';
import { findAnomalyMark } from '../../../../src/sim/databases/measure/recordColumns';
import { MS, S } from './cluster';
import { RUN_SECONDS, runPresetsWithPartition } from './partitionedClients';

const NAMES = ['cassandra-one', 'mongodb-4', 'etcd-linearizable'];
const EVERY = 250 * MS;

test('the verdict at a time equals the verdict on the whole history up to then, in any query order', () => {
  const snapshotCount = (RUN_SECONDS * S) / EVERY;
  let marked = 0;
  for (const clients of runPresetsWithPartition(NAMES)) {
    for (let i = 0; i < snapshotCount; i += 1) {
      // 13 and the snapshot count are coprime, so this visits each time once, jumping back and
      // forth.
      const until = ((i * 13) % snapshotCount) * EVERY;
      const { labels, ...snapshot } = checkLane(clients, until + 17);
      const { ended, open } = getHistorySince(clients, [], until);
      const ops = [...ended, ...open].sort((a, b) =>
        a.client < b.client ? -1 : a.client > b.client ? 1 : a.id - b.id,
      );
      const fullVerdict = checkHistory({ initial: null, ops });
      expect(snapshot).toMatchObject({
        until,
        linearizable: fullVerdict.linearizable,
        open: ops.filter(({ f, outcome }) => f === 'write' && outcome === 'info').length,
        reads: ops.filter(({ f, outcome }) => f === 'read' && outcome === 'ok').length,
      });
      const { anomalies, staleness, culprits } = fullVerdict;
      expect({
        stale: labels?.stale,
        inversion: labels?.inversion,
        phantom: labels?.phantom,
        readYourWrites: labels?.readYourWrites,
        monotonicReads: labels?.monotonicReads,
        ages: labels?.ages.slice().sort((a, b) => a - b),
        read: labels?.proof?.read,
        against: labels?.proof?.against,
      }).toEqual({
        stale: anomalies?.stale.length,
        inversion: anomalies?.inversion.length,
        phantom: anomalies?.phantom.length,
        readYourWrites: anomalies?.readYourWrites.length,
        monotonicReads: anomalies?.monotonicReads.length,
        ages: staleness?.map(({ staleForMs }) => staleForMs).sort((a, b) => a - b),
        read: culprits?.at(-1)?.read,
        against: culprits?.at(-1)?.missed ?? culprits?.at(-1)?.seenBy ?? undefined,
      });
      for (const { id, client } of ops) {
        const isMarked = [...(anomalies?.stale ?? []), ...(anomalies?.inversion ?? [])].includes(
          id,
        );
        expect(labels && findAnomalyMark(labels.marks, client, id) !== null).toBe(isMarked);
        if (isMarked) marked += 1;
      }
    }
  }
  expect(marked).toBeGreaterThan(100);
});
