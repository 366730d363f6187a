/** Turns the operation of a scenario action into tasks. Most run the terminal's command. */

import { assert } from '../../base/kernel/assert';
import { applyMergePatch, isJsonObject } from '../../base/kernel/json';
import { buildApiPath } from '../../kube/api/api';
import { applyStrategicMergePatch } from '../../kube/api/strategicMerge';
import type { Deployment, KubeList, KubeObject } from '../../kube/api/types';
import { applyAll, flattenList } from './applyTask';
import { parseCommandLine } from './cli/commandLine';
import { DELETE_COMMAND } from './cli/deleteCommand';
import { EXPOSE_COMMAND } from './cli/exposeCommand';
import { LABEL_AND_NODE_COMMANDS } from './cli/labelAndNodeCommands';
import { FatalError, fatal, type Program, type Shell, sendRequestOrFail } from './cli/program';
import { REPLACE_COMMANDS } from './cli/replaceCommands';
import { resolveKind } from './cli/resources';
import { SET_COMMANDS } from './cli/setCommands';
import { createClientError } from './errors';
import { listCommandWords } from './formatCommand';
import { formatObjectName, type KubectlTask, type TaskTerminal } from './taskSteps';
import type { KubectlOperation, ObjectSelector, SavedFile } from './types';
import { undoRollout, warnOfAppliedWorkload } from './undoTask';

const ACTION_COMMANDS = [
  DELETE_COMMAND,
  EXPOSE_COMMAND,
  ...LABEL_AND_NODE_COMMANDS,
  ...REPLACE_COMMANDS,
  ...SET_COMMANDS,
];

/** A task's output, and its access to the files of `save`. */
export interface ActionTerminal extends TaskTerminal, Pick<Shell, 'hasChange'> {
  readonly input: SavedFile | undefined;
  write(name: string, file: SavedFile): void;
}

/**
 * Creates a command's task at an index, or returns null if there are no more. Tasks run in order
 * even if earlier ones failed.
 */
export function createTask(
  operation: KubectlOperation,
  taskIndex: number,
  terminal: ActionTerminal,
): KubectlTask | null {
  if (operation.verb !== 'apply')
    return taskIndex === 0 ? toTask(runOperation(operation, terminal), terminal) : null;
  const manifest = operation.objects[taskIndex];
  return manifest === undefined ? null : applyAll(terminal, flattenList(manifest), operation);
}

function* runOperation(operation: KubectlOperation, terminal: ActionTerminal): Program {
  const shell = createShell(terminal);
  if (operation.verb === 'edit') {
    const input = terminal.input ?? fatal(`the path "${operation.file}" does not exist`);
    const patched = applyStrategicMergePatch(input.read.kind, input.content, operation.patch);
    if (patched.error !== '') fatal(patched.error);
    const content = isJsonObject(patched.value) ? patched.value : {};
    terminal.write(operation.file, { ...input, content });
  } else if (operation.verb === 'save') {
    const { body } = yield* fetchSelected<KubeObject>(shell, operation.object);
    // managedFields are printed only with --show-managed-fields.
    const read = applyMergePatch(body, { metadata: { managedFields: null } }) as KubeObject;
    terminal.write(operation.file, { read, content: { ...read } });
  } else if (operation.verb === 'rollBack') {
    const { kind, path, body } = yield* fetchSelected<Deployment>(shell, operation.object);
    const title = formatObjectName(kind, operation.object.name);
    warnOfAppliedWorkload(shell, kind, body);
    yield* undoRollout(terminal, { live: body, path, title }, operation.toRevision);
  } else if ('object' in operation && operation.object.name === '' && operation.object.first) {
    const { body } = yield* fetchSelected<KubeList>(shell, operation.object);
    const names = body.items.slice(0, operation.object.first).map(({ metadata }) => metadata.name);
    if (names.length === 0) terminal.print('No resources found');
    else yield* runCommand(listCommandWords(operation, names), terminal);
  } else yield* runCommand(listCommandWords(operation), terminal);
}

/** Reads the named object or, without a name, the list, as `kubectl get` does. */
function* fetchSelected<T>(shell: Shell, { type, name, namespace, selector }: ObjectSelector) {
  const kind = yield* resolveKind(shell, type);
  const location = { namespace: kind.isNamespaced ? namespace : undefined };
  const filter = selector && `labelSelector=${encodeURIComponent(selector)}&`;
  const path =
    name === ''
      ? `${buildApiPath(kind, location)}?${filter}limit=500`
      : buildApiPath(kind, { ...location, name });
  return { kind, path, body: yield* sendRequestOrFail<T>(shell, { method: 'GET', path }) };
}

function runCommand([name, ...words]: readonly string[], terminal: ActionTerminal): Program {
  const command = ACTION_COMMANDS.find((candidate) => candidate.name === name);
  assert(command !== undefined, 'every other operation has a command');
  return command.run(createShell(terminal, parseCommandLine(command, words)));
}

/** An action has no kubeconfig, runs no program in a pod, and has no flag that needs the clock. */
function createShell(
  terminal: ActionTerminal,
  line = parseCommandLine({ name: '', flags: {} }, []),
): Shell {
  const listLines = (text: string) => text.replace(/\n$/, '').split('\n');
  const fail: Shell['fail'] = (error) =>
    terminal.fail(typeof error === 'string' ? createClientError(error) : error);
  const out = (text: string) => listLines(text).forEach(terminal.print);
  let hasFailed = false;
  return {
    ...line,
    namespace: line.getString('namespace', 'default'),
    hasChange: terminal.hasChange,
    now: () => 0,
    out,
    // `drain` prints its own error and the details that follow it, instead of calling `fail`.
    err(text) {
      hasFailed ||= text.startsWith('error: ');
      if (hasFailed) fail(text.trimEnd());
      else out(text);
    },
    fail,
    exit() {},
    read: () => terminal.input && JSON.stringify(terminal.input.content),
    write() {},
    files: () => [],
    answerInquiry: () => null,
  };
}

/** The only watch of these commands is that of `delete`, which reads the object when it closes. */
function* toTask(program: Program, terminal: TaskTerminal): KubectlTask {
  try {
    for (let step = program.next(); !step.done; ) {
      const effect = step.value;
      if (effect.kind === 'request' || effect.kind === 'pause') step = program.next(yield effect);
      else if (effect.kind === 'open') step = program.next(yield { ...effect, kind: 'deletion' });
      else step = program.next({ code: 200, body: 'closed', error: '', warnings: [] });
    }
  } catch (error) {
    if (!(error instanceof FatalError)) throw error;
    terminal.fail(error.error);
  }
}
