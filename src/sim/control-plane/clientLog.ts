/** What the scheduler and the controller manager print while they run. */

import { findKindByResource } from '../apiserver/kinds';
import type { ControllersState } from '../controller-manager/types';
import type { CandidateState } from '../kube/client/leaderElection';
import type { ProgramOutput } from '../node/program';
import type { RecordedNote } from './configuredProcess';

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
    case 'listFailed': {
      const { apiVersion = '', resource = '' } =
        connection.informers.get(String(data.informer)) ?? {};
      const kind = findKindByResource(apiVersion, resource)?.kind ?? 'PartialObjectMetadata';
      const type = `*${apiVersion.split('/').at(-1)}.${kind}`;
      const error = JSON.stringify(`failed to list ${type}: ${data.error}`);
      return {
        log: [
          `E reflector.go:205] "Failed to watch" err=${error} logger="UnhandledError" reflector="k8s.io/client-go/informers/factory.go:160" type="${type}"`,
        ],
      };
    }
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
