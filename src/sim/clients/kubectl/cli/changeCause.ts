/** `--record` (cli-runtime genericclioptions/record_flags.go). */

import { isJsonObject } from '../../../base/kernel/json';
import type { KubeObject } from '../../../kube/api/types';
import { interceptRequests, MERGE_PATCH_HEADERS } from './patchHelpers';
import { type KubectlCommand, type Shell, sendRequest } from './program';

export const CHANGE_CAUSE_ANNOTATION = 'kubernetes.io/change-cause';
const RECORDING_COMMANDS =
  /^(annotate|apply|autoscale|create|edit|expose|label|patch|replace|run|scale|set (image|resources|selector|serviceaccount))$/;

export function withChangeCause<T>(shell: Shell, object: T): T {
  if (!shell.getBool('record')) return object;
  const { metadata }: Partial<KubeObject> = Object(object);
  const annotations = { ...metadata?.annotations, [CHANGE_CAUSE_ANNOTATION]: shell.commandLine };
  return { ...object, metadata: { ...metadata, annotations } };
}

/** Adds the flag to a command that has it in the real kubectl. */
export function withRecordFlag(command: KubectlCommand): KubectlCommand {
  if (!RECORDING_COMMANDS.test(command.name)) return command;
  // These two record the cause in a patch of its own.
  const isSeparate = command.name === 'patch' || command.name === 'scale';
  return {
    ...command,
    flags: { ...command.flags, record: 'switch' },
    run(shell) {
      if (shell.hasFlag('record'))
        shell.err('Flag --record has been deprecated, --record will be removed in the future\n');
      if (!shell.getBool('record')) return command.run(shell);
      return interceptRequests(command.run(shell), function* (request) {
        const isWrite = request.method !== 'GET' && request.method !== 'DELETE';
        if (isWrite && !isSeparate && isJsonObject(request.body))
          return yield* sendRequest(shell, {
            ...request,
            body: withChangeCause(shell, request.body),
          });
        const response = yield* sendRequest(shell, request);
        if (!isWrite || !isSeparate || response.error !== '') return response;
        const isScale = Object(response.body).kind === 'Scale';
        const recorded = yield* sendRequest(shell, {
          method: 'PATCH',
          path: isScale ? request.path.replace(/\/scale(?=\?|$)/, '') : request.path,
          headers: MERGE_PATCH_HEADERS,
          body: withChangeCause(shell, {}),
        });
        return isScale || recorded.error !== '' ? response : recorded;
      });
    },
  };
}
