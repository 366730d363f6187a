/**
 * Starts and stops the programs that an image's record describes, and those that are unknown.
 *
 * Simplified: Databases need no password once their data directory has been initialized. One that
 * mounts a claim or hostPath only outside that directory is assumed to have its data there.
 */

import type { Micros } from '../../../base/kernel/types';
import { getImageProgram } from '../../host/componentImages';
import { getContainerSpec, isRunning } from '../../host/containerd';
import { inferPorts, isHung, SHUTDOWN_MICROS } from '../../host/containerPrograms';
import type { ProgramFailure, ProgramRecord } from '../../host/images/types';
import type { ContainerProgram, RuntimeContainer } from '../../host/kubeletTypes';
import type { Server, Variables } from '../../host/runtime/types';
import { copyContainer } from '../../host/updates';
import { findProgramKey, getBaseName, SCENARIO_PROGRAM } from './containerImage';
import { getEnvironment, getImage, getTemplateSource } from './environment';
import { isWithin, readFiles, readTextFile, resolvePath, writeFiles } from './fileSystem';
import { getNginxConfigPath, hasDefaultNginxConfig, loadNginxConfig } from './nginx';
import {
  appendLog,
  appendTemplates,
  findContainerById,
  type PodRun,
  settleEnd,
  toOutput,
  updateContainer,
  updateContents,
  updateInstance,
} from './podRun';
import { fillTemplate, getTemplateValues } from './templates';
import { getMounts } from './volumeMounts';

export interface ProgramStart {
  readonly containerId: string;
  readonly argv: readonly string[];
  readonly at: Micros;
  /** Absent for the container's own environment. */
  readonly env?: Variables;
  readonly cwd?: string;
  /** It becomes the container's first process. */
  readonly isMain: boolean;
  readonly parent?: Server['parent'];
}

/** A program that ends returns its output. */
export type ProgramOutcome = ProgramFailure | 'serving' | 'unknown';

const GO_BIND_FAILURE: ProgramFailure = {
  log: ['{slashDate} {time} listen tcp :{port}: bind: address already in use'],
  exitCode: 1,
};
/** The file that marks a database's directory as initialized. */
const DATA_MARKER = 'orrery-initialized';

/** `key` names the program. By default it is found from the command line. */
export function startProgram(run: PodRun, start: ProgramStart, key?: string): ProgramOutcome {
  const container = findContainerById(run, start.containerId);
  if (container === undefined) return 'unknown';
  const image = getImage(run, container);
  const name = key ?? findProgramKey(image, start.argv);
  const program = name === null ? undefined : image.record.programs?.[name];
  if (name === null || program === undefined) return 'unknown';
  const outcome = runProgram(run, container, start, name, program);
  if (typeof outcome === 'string') return outcome;
  const values = getTemplateValues(getTemplateSource(run, container, start.at));
  return { ...outcome, log: outcome.log.map((line) => fillTemplate(line, values)) };
}

function runProgram(
  run: PodRun,
  container: RuntimeContainer,
  start: ProgramStart,
  name: string,
  program: ProgramRecord,
): ProgramOutcome {
  const { argv, at, isMain, parent } = start;
  if (program.isInterpreter)
    return argv.length > 1 || getContainerSpec(container).stdin
      ? 'unknown'
      : { log: [], exitCode: 0 };
  if (program.exitCode !== undefined)
    return { log: program.startLog ?? [], exitCode: program.exitCode };
  if (program.check) {
    // These tools are mostly probes, so they ask the container's own server whatever its port.
    const { respondsAfter } = container.program;
    const age = at - container.startedAt;
    if (container.instance.servers.length === 0 && argv.some((arg) => /^(-h|--host)/.test(arg)))
      return 'unknown';
    const isUp = respondsAfter !== null && age >= respondsAfter && !isHung(container.program, age);
    return isUp ? { log: [program.check.up], exitCode: 0 } : program.check.down;
  }
  const failure = checkRequirements(run, container, start, program);
  if (failure !== null) return failure;
  let server: Server = {
    program: name,
    argv,
    ports: findPorts(run, container, start, name, program),
    since: at,
    requestCount: 0,
    isMain,
    ...(parent && { parent }),
    ...(start.cwd !== undefined && { directory: start.cwd }),
  };
  const { foregroundFlag } = program;
  let isDaemon = foregroundFlag !== undefined && !argv.some((arg) => foregroundFlag.test(arg));
  if (program.hasNginxConfig) {
    const prepared = prepareNginx(run, container, start, server);
    if ('exitCode' in prepared) return prepared;
    ({ server, isDaemon } = prepared);
  }
  // A system program binds its ports itself, from the machine's table of processes.
  const isOwn = run.state.os && /^(etcd|kube-|cloud-)/.test(getImageProgram(container.image));
  const taken = isOwn ? undefined : server.ports.find((port) => isPortTaken(run, port, at));
  if (taken !== undefined) {
    const bindFailure = program.bindFailure ?? GO_BIND_FAILURE;
    return {
      ...bindFailure,
      log: bindFailure.log.map((line) => fillTemplate(line, { port: taken })),
    };
  }
  addServer(run, container.id, isDaemon ? detachServer(server) : server);
  appendTemplates(run, container.id, {
    stream: 'stdout',
    templates: program.startLog ?? [],
    source: getTemplateSource(run, container, at),
    port: server.ports[0] ?? 0,
  });
  return isDaemon ? { log: [], exitCode: 0 } : 'serving';
}

function detachServer({ parent: _parent, ...server }: Server): Server {
  return { ...server, isMain: false };
}

function prepareNginx(
  run: PodRun,
  container: RuntimeContainer,
  { argv, at }: ProgramStart,
  server: Server,
): ProgramFailure | { readonly server: Server; readonly isDaemon: boolean } {
  const hasFlag = (pattern: RegExp) => argv.some((arg) => pattern.test(arg));
  const isForeground = hasFlag(/daemon\s+off/);
  if (hasFlag(/^--/)) return { log: ['nginx: invalid option: "-"'], exitCode: 1 };
  if (hasFlag(/^-[vV]$/)) return { log: ['nginx version: nginx/{version}'], exitCode: 0 };
  if (isForeground && hasDefaultNginxConfig(container, argv)) return { server, isDaemon: false };
  const config = loadNginxConfig(run, container, argv);
  if (typeof config === 'string')
    return {
      log: [`{slashDate} {time} [emerg] 1#1: ${config}`, `nginx: [emerg] ${config}`],
      exitCode: 1,
    };
  const path = getNginxConfigPath(argv);
  if (hasFlag(/^-[tT]$/))
    return {
      log: [
        `nginx: the configuration file ${path} syntax is ok`,
        `nginx: configuration file ${path} test is successful`,
      ],
      exitCode: 0,
    };
  const loaded = {
    virtualHosts: config.servers,
    ports: [...new Set(config.servers.flatMap(({ ports }) => ports))],
  };
  if (!argv.includes('-s'))
    return { server: { ...server, ...loaded }, isDaemon: config.isDaemon && !isForeground };
  const { servers } = container.instance;
  const master = servers.find(({ program }) => program === server.program);
  if (master === undefined)
    return {
      log: [`nginx: [error] open() "${config.pidFile}" failed (2: No such file or directory)`],
      exitCode: 1,
    };
  if (argv.includes('reload'))
    setServers(
      run,
      container.id,
      at,
      servers.map((item) => (item === master ? { ...item, ...loaded } : item)),
    );
  else if (hasFlag(/^(quit|stop)$/) && master.isMain)
    settleEnd(run, container.id, { exit: { at: at + SHUTDOWN_MICROS, exitCode: 0 } });
  return { log: ['{slashDate} {time} [notice] 40#40: signal process started'], exitCode: 0 };
}

/** Returns how the program fails for lack of a variable, or null. A database then writes its data. */
function checkRequirements(
  run: PodRun,
  container: RuntimeContainer,
  { at, env: givenEnv }: ProgramStart,
  { requires, requiresAll = [] }: ProgramRecord,
): ProgramFailure | null {
  if (requires === undefined && requiresAll.length === 0) return null;
  const env = givenEnv ?? getEnvironment(run, container);
  const missing = requiresAll.find((name) => !env[name]);
  if (missing !== undefined) return { log: [`The variable ${missing} is not set`], exitCode: 1 };
  // A scenario's entry decides by itself whether the image's program exits.
  if (requires === undefined || getImage(run, container).spec !== null) return null;
  const directory = env.PGDATA ?? requires.dataDirectory;
  const marker = `${directory}/${DATA_MARKER}`;
  const mounts = getMounts(run, container);
  const before = readFiles(run, container, mounts);
  if (marker in before) return null;
  const { anyOf, obsoleteMount, dataDirectory } = requires;
  if (
    obsoleteMount &&
    directory === dataDirectory &&
    mounts.some(({ path }) => path === obsoleteMount.path)
  )
    return obsoleteMount;
  if (anyOf.length === 0 || anyOf.some((name) => env[name] || env[`${name}_FILE`])) {
    writeFiles(run, container, {
      before,
      after: { ...before, [marker]: { kind: 'file', text: '' } },
      at,
    });
    return null;
  }
  // A claim that is mounted elsewhere is assumed to hold a database that was set up by other means.
  const claims = mounts.filter(({ target }) => 'store' in target);
  const hasOtherData = claims.length > 0 && !claims.some(({ path }) => isWithin(directory, path));
  return hasOtherData ? null : { log: requires.log, exitCode: 1 };
}

function findPorts(
  run: PodRun,
  container: RuntimeContainer,
  { argv, env }: ProgramStart,
  name: string,
  { port, portPattern, portVariable, configFile }: ProgramRecord,
): readonly number[] {
  if (name === SCENARIO_PROGRAM) return getImage(run, container).spec?.contents?.ports ?? [];
  if (port === undefined) return [];
  const args = argv.slice(1);
  const path = args.find((arg) => arg.endsWith('.conf')) ?? configFile;
  const config = path && readTextFile(readFiles(run, container), resolvePath(run, container, path));
  const configured =
    portPattern?.exec(`${args.join(' ')}\n${config ?? ''}`)?.[1] ??
    (portVariable && (env ?? getEnvironment(run, container))[portVariable]);
  return [Number(configured) || port];
}

/** The containers of a pod share its ports, and pods with `hostNetwork` share those of the host. */
function isPortTaken({ state, pod, contents }: PodRun, port: number, at: Micros): boolean {
  const neighbors = contents.snapshot.pod.spec.hostNetwork
    ? [...state.machine.pods.values()].filter(
        (other) => other.uid !== pod.uid && other.contents?.snapshot.pod.spec.hostNetwork,
      )
    : [];
  return [pod, ...neighbors].some(({ containers }) =>
    containers.some(
      (container) =>
        isRunning(container, at) &&
        container.instance.servers.some(({ ports }) => ports.includes(port)),
    ),
  );
}

function addServer(run: PodRun, id: string, server: Server): void {
  const container = findContainerById(run, id);
  if (container === undefined) return;
  setServers(run, id, server.since, [...container.instance.servers, server]);
  const { spec } = getImage(run, container);
  if (server.isMain && spec !== null && spec.exits !== null)
    settleEnd(run, id, {
      exit: { at: server.since + spec.after, exitCode: container.instance.exitCode ?? spec.exits },
    });
}

/** Replaces a container's servers, and derives from them what probes and clients see. */
export function setServers(run: PodRun, id: string, at: Micros, servers: readonly Server[]): void {
  updateInstance(run, id, { servers });
  updateContents(run, { changedAt: at });
  run.needsEvent = true;
  updateContainer(run, id, (container) => {
    const { record, spec } = getImage(run, container);
    const isUnspecific = ({ program, ports }: Server) =>
      program === null || (program === SCENARIO_PROGRAM && ports.length === 0);
    const [first] = servers.filter((server) => isUnspecific(server) || server.ports.length > 0);
    const main = servers.find(({ isMain }) => isMain);
    const delay = spec === null ? 0 : spec.ready;
    const ignoresSigterm =
      !main || (main.program !== null && record.programs?.[main.program]?.ignoresSigterm);
    const change: Partial<ContainerProgram> = {
      respondsAfter: first && delay !== null ? first.since - container.startedAt + delay : null,
      sigtermExitDelay: ignoresSigterm ? null : SHUTDOWN_MICROS,
      ports: servers.some(isUnspecific)
        ? inferPorts(getContainerSpec(container))
        : servers.flatMap(({ ports }) => ports),
    };
    const { program, programWithoutFault } = container;
    return copyContainer(container, {
      program: { ...program, ...change },
      ...(programWithoutFault && { programWithoutFault: { ...programWithoutFault, ...change } }),
    });
  });
}

/** Makes an unknown program, or the one that the scenario describes, the container's first process. */
export function startUnknownProgram(run: PodRun, start: ProgramStart): ProgramOutcome {
  const outcome = startProgram(run, start, SCENARIO_PROGRAM);
  if (outcome !== 'unknown') return outcome;
  const { containerId, argv, at } = start;
  addServer(run, containerId, {
    program: null,
    argv,
    ports: [],
    since: at,
    requestCount: 0,
    isMain: true,
  });
  return 'serving';
}

/** Init containers and the pods of Jobs are meant to end. */
export function isMeantToEnd(run: PodRun, container: RuntimeContainer): boolean {
  const { metadata, spec } = container.instance.snapshot.pod;
  const own = getContainerSpec(container);
  if (getImage(run, container).spec !== null || own.restartPolicy === 'Always') return false;
  return (
    spec.initContainers?.includes(own) === true ||
    metadata.ownerReferences?.some(({ kind }) => kind === 'Job') === true
  );
}

/** Decides what a container does whose command is not simulated, and says so in its log. */
export function assumeProgram(run: PodRun, container: RuntimeContainer, start: ProgramStart): void {
  const { argv, at } = start;
  const isOneLiner =
    /^(python3?|node|perl) (-\S+ )*-\w*[ce] /.test(
      `${getBaseName(argv[0] ?? '')} ${argv.slice(1).join(' ')}`,
    ) && !/while|serve|listen|sleep|setInterval/i.test(argv.join(' '));
  const ends = isOneLiner || isMeantToEnd(run, container);
  const assumption = ends ? 'to succeed at once' : 'to run until it is stopped';
  const line = `Orrery: this container's program is not simulated, and is assumed ${assumption}`;
  appendLog(run, container.id, at, toOutput('stderr', [line]));
  finishMainStart(run, start, ends ? { log: [], exitCode: 0 } : startUnknownProgram(run, start));
}

/** Ends the container if its first process has ended. */
export function finishMainStart(
  run: PodRun,
  { containerId, at }: ProgramStart,
  outcome: ProgramOutcome,
): void {
  if (typeof outcome === 'string') return;
  const { log, exitCode, after = 0 } = outcome;
  appendLog(run, containerId, at, toOutput(exitCode === 0 ? 'stdout' : 'stderr', log));
  settleEnd(run, containerId, { exit: { at: at + after, exitCode } });
}

/** Prints what the container's first process says when it gets SIGTERM. */
export function logShutdown(run: PodRun, container: RuntimeContainer, at: Micros): void {
  const { program = null } = container.instance.servers.find(({ isMain }) => isMain) ?? {};
  const { stopLog } =
    (program !== null && getImage(run, container).record.programs?.[program]) || {};
  if (stopLog === undefined) return;
  const source = getTemplateSource(run, container, at);
  appendTemplates(run, container.id, { stream: 'stderr', templates: stopLog, source });
}
