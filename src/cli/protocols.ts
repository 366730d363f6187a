/** Reports the results of a consistency cluster run for `orrery sim`. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { History } from '../player/history';
import { ENGINE } from '../protocols/link/link';
import { type LaneReport, reportLanes } from '../sim/databases/measure/report';
import { formatRecordedHistory } from '../sim/databases/queries';

interface ProtocolReport extends LaneReport {
  /** The file that the history was written to; null if none was requested. */
  readonly historyFile: string | null;
}

/**
 * Returns a report for each lane at the end of the run, or null if the run has no consistency
 * cluster. With `directory`, writes each lane's history to a file there.
 */
export function reportProtocols(
  history: History,
  directory: string | null,
): Readonly<Record<string, ProtocolReport>> | null {
  const { runContext, lastWorld, endAt, input } = history;
  const { cluster, cuts } = runContext;
  const { lab } = cluster;
  if (lab === null) return null;
  const reports = reportLanes(lastWorld, lab, endAt, cuts);
  if (directory !== null) mkdirSync(directory, { recursive: true });
  return Object.fromEntries(
    lab.lanes.flatMap((lane) => {
      const report = reports[lane.name];
      if (report === undefined) return [];
      const historyFile = directory === null ? null : join(directory, `${lane.name}.json`);
      if (historyFile !== null)
        writeFileSync(
          historyFile,
          formatRecordedHistory(
            {
              scenario: input.scenario,
              seed: input.seed,
              world: lastWorld,
              at: endAt,
              engine: ENGINE,
            },
            lab,
            lane,
          ),
        );
      return [[lane.name, { ...report, historyFile }]];
    }),
  );
}
