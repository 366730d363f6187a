/** What the scheduler and the controller manager print while they run. */

import type { ControllersState } from '../controller-manager/types';
import type { CandidateState } from '../kube/client/leaderElection';
import type { ProgramOutput } from '../node/program';
import type { RecordedNote } from './configuredProcess';
import { formatWatchFailure } from './klog';

function describeClientNote(
  { reason, data }: RecordedNote,
  { election, connection }: CandidateState,
  lastLine: string,
): ProgramOutput | null {
  const lease = `kube-system/${election.name}`;
  switch (reason) {
    case 'elected':
      return { log: [`I leaderelection.go:271] successfully acquired lease ${lease}`] };
    case 'leaseUnread':
      return {
        log: [`E leaderelection.go:448] error retrieving resource lock ${lease}: ${data.error}`],
      };
    case 'leaseLost':
      return {
        log: [
          `I leaderelection.go:297] failed to renew lease ${lease}: context deadline exceeded`,
          lastLine,
        ],
        exit: { code: 1 },
      };
    case 'listFailed':
      return { log: [formatWatchFailure(connection, data)] };
    default:
      return null;
  }
}

export const describeSchedulerNote = (note: RecordedNote, state: CandidateState) =>
  describeClientNote(note, state, 'E server.go:319] "Leaderelection lost"');

export function describeManagerNote(
  note: RecordedNote,
  state: ControllersState,
): ProgramOutput | null {
  if (note.reason !== 'controllersStarted')
    return describeClientNote(note, state, 'E controllermanager.go:343] "leaderelection lost"');
  const { error, enabled, disabled } = note.data as {
    error: string;
    enabled: string[];
    disabled: string[];
  };
  if (error !== '')
    return {
      log: [
        `E controllermanager.go:250] "Error starting controllers" err=${JSON.stringify(error)}`,
      ],
      exit: { code: 1 },
    };
  return {
    log: [
      ...disabled.map(
        (name) =>
          `I controllermanager.go:744] "Warning: controller is disabled" controller="${name}"`,
      ),
      ...enabled.map(
        (name) => `I controllermanager.go:781] "Started controller" controller="${name}"`,
      ),
    ],
  };
}

export function describeCloudNote(
  note: RecordedNote,
  state: ControllersState,
): ProgramOutput | null {
  if (note.reason !== 'controllersStarted') return describeManagerNote(note, state);
  const { enabled, disabled } = note.data as { enabled: string[]; disabled: string[] };
  return {
    log: [
      ...disabled.map((name) => `W controllermanager.go:306] "${name}" is disabled`),
      ...enabled.map((name) => `I controllermanager.go:329] Started "${name}"`),
    ],
  };
}
