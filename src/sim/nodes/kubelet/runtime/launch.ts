/** Starts a container's first process: a program of the image, an unknown one, or the shell. */

import type { Micros } from '../../../base/kernel/types';
import type { Container } from '../../../kube/api/types';
import { getImageProgram, isEtcdClient, isShell } from '../../host/componentImages';
import { getContainerSpec } from '../../host/containerd';
import type { RuntimeContainer } from '../../host/kubeletTypes';
import type { PodProcess } from '../../host/runtime/types';
import { isStaticPod } from '../mirrorPod';
import { findMountMismatch } from '../refusals/mountErrors';
import {
  type ContainerImage,
  classifyExecutable,
  findProgramKey,
  formatMissingExecutable,
  getBaseName,
  SCENARIO_PROGRAM,
} from './containerImage';
import { runEntrypointScript } from './entrypoint';
import { expandReferences, getDeclaredVariables, getImage } from './environment';
import { mayHaveEtcdTools, readFiles, resolvePath } from './fileSystem';
import { type PodRun, updateContainer, updateContents } from './podRun';
import { assumeProgram, finishMainStart, startProgram, startUnknownProgram } from './programs';

/** As the first of `args`, these are taken to replace the command of an image that is unknown. */
const COMMAND_LIKE =
  /^(\/(usr\/)?bin\/)?((ba|da|a)?sh|sleep|echo|cat|ls|tail|env|printenv|true|false|etcd[cu]tl)$/;
/** A command that may read the variables of Services. */
const SERVICE_VARIABLE_USE = /_SERVICE_(HOST|PORT)|\w_PORT|\b(printenv|env|envsubst)\b|\.sh\b/;

/** `command` replaces the image's entrypoint and its default arguments; `args` only the latter. */
export function getCommandLine(
  { command = [], args = [] }: Pick<Container, 'command' | 'args'>,
  { record, isOpaque }: ContainerImage,
): readonly string[] {
  if (command.length > 0) return [...command, ...args];
  if (isOpaque) return COMMAND_LIKE.test(args[0] ?? '') ? args : [];
  const entrypoint = record.script ? [record.script.path] : (record.entrypoint ?? []);
  return [...entrypoint, ...(args.length > 0 ? args : record.command)];
}

export function mayReadServices(argv: readonly string[]): boolean {
  return argv.some((arg) => SERVICE_VARIABLE_USE.test(arg));
}

export function expandArguments(run: PodRun, container: RuntimeContainer, argv: readonly string[]) {
  if (!argv.some((arg) => arg.includes('$'))) return argv;
  const variables = getDeclaredVariables(run, container);
  return argv.map((arg) => expandReferences(arg, variables));
}

export function classifyCommand(run: PodRun, container: RuntimeContainer, path: string) {
  const component = run.state.os && getImageProgram(container.image);
  if (
    isEtcdClient(path) &&
    (!component || component === 'etcd') &&
    mayHaveEtcdTools(run, getImage(run, container))
  )
    return 'shell';
  const isForClients = component === 'etcd' && !isStaticPod(container.instance.snapshot.pod);
  if (isForClients && isShell(path)) return 'shell';
  // Of these images, only kube-proxy's has other tools.
  if (component && component !== 'kube-proxy')
    return getBaseName(path) === component ? 'unknown' : 'missing';
  return classifyExecutable(
    getImage(run, container),
    path,
    (file) => resolvePath(run, container, file) in readFiles(run, container),
  );
}

export function addProcess(
  run: PodRun,
  at: Micros,
  process: Pick<PodProcess, 'id' | 'containerId' | 'role' | 'argv'> & Partial<PodProcess>,
): void {
  const added: PodProcess = {
    hasStdin: false,
    hasTty: false,
    shell: null,
    wakeAt: at,
    killAt: null,
    events: [],
    openCalls: [],
    listeners: [],
    batchOutput: null,
    throttledUntil: Number.MIN_SAFE_INTEGER,
    awaitsServices: false,
    watchesFiles: false,
    wantsInput: false,
    isBusy: false,
    ...process,
  };
  updateContents(run, { processes: [...run.contents.processes, added] });
}

/** Ends a container that runc could not set up, and returns containerd's message. */
function failStart(run: PodRun, { id, startedAt }: RuntimeContainer, error: string): string {
  const message = `failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: ${error}`;
  const end = { at: startedAt, exitCode: 128, reason: 'StartError', message };
  updateContainer(run, id, (failed) => ({ ...failed, end }));
  return message;
}

/** Returns why the container cannot start, or null. */
export function launchContainer(run: PodRun, container: RuntimeContainer): string | null {
  const mountError = findMountMismatch(run, container);
  if (mountError !== null) return failStart(run, container, mountError);
  const { id, startedAt: at } = container;
  const spec = getContainerSpec(container);
  const image = getImage(run, container);
  const commandLine = getCommandLine(spec, image);
  const scripted = runEntrypointScript(run, container, commandLine, at);
  const unexpanded = scripted ?? commandLine;
  const argv = expandArguments(run, container, unexpanded);
  const start = { containerId: id, argv, at, isMain: true };
  const [path = ''] = argv;
  if (
    argv.length === 0 ||
    (!spec.command?.length && !spec.args?.length && isScenarioProgram(image))
  ) {
    finishMainStart(run, start, startUnknownProgram(run, start));
    return null;
  }
  // The default command of a known image exists, and looking for it would read the file system.
  const isDefault =
    !spec.command?.length && !spec.args?.length && findProgramKey(image, argv) !== null;
  const kind = isDefault ? 'program' : classifyCommand(run, container, path);
  if (kind === 'missing' && scripted !== null) {
    const log = [`${image.record.script?.path}: exec: ${path}: not found`];
    finishMainStart(run, start, { log, exitCode: 127 });
  } else if (kind === 'missing') return failStart(run, container, formatMissingExecutable(path));
  else if (kind === 'shell')
    addProcess(run, at, {
      id,
      containerId: id,
      role: 'main',
      argv: unexpanded,
      hasStdin: spec.stdin === true,
      hasTty: spec.tty === true,
      awaitsServices:
        spec.stdin === true || mayReadServices([...unexpanded, JSON.stringify(spec.env ?? '')]),
    });
  else {
    const outcome = startProgram(run, start);
    if (outcome === 'unknown') assumeProgram(run, container, start);
    else finishMainStart(run, start, outcome);
  }
  return null;
}

/** A scenario's entry describes the default program, unless that is a server from the catalog. */
function isScenarioProgram(image: ContainerImage): boolean {
  const { spec, record } = image;
  if (spec === null || spec.contents?.command !== undefined) return false;
  const programs = record.programs ?? {};
  const key = findProgramKey(image, [...(record.entrypoint ?? []), ...record.command]);
  return SCENARIO_PROGRAM in programs || key === null || programs[key]?.port === undefined;
}
