/**
 * Advances the shell processes of a pod through virtual time. Sleeping and printing cause no events:
 * a pod is brought up to date when something reads or changes it, and a forecast finds the next
 * instant at which it acts on the outside.
 */

import type { Micros } from '../../../base/kernel/types';
import { isEtcdClient } from '../../host/componentImages';
import {
  getContainerSpec,
  isRunning,
  MIN_GRACE_MICROS,
  SIGKILL_EXIT_CODE,
} from '../../host/containerd';
import type { RuntimeContainer } from '../../host/kubeletTypes';
import type { CommandReport, NetworkCall, ToolCall } from '../../host/runtime/contract';
import type { PodProcess } from '../../host/runtime/types';
import { advanceProcess, startProcess } from '../../shell/process';
import type { OutputLine, ProgramRequest, ShellEvent, Signal } from '../../shell/types';
import { dependsOnUnknownFiles, includesLastingProgram } from './assumptions';
import { runEntrypointScript } from './entrypoint';
import { getEnvironment } from './environment';
import {
  buildMachine,
  getTerminationMessagePath,
  getWorkingDirectory,
  readFiles,
  writeFiles,
} from './fileSystem';
import { expandArguments } from './launch';
import {
  appendLog,
  findContainerById,
  findProcess,
  limitEnd,
  type PodRun,
  settleEnd,
  toOutput,
  updateContents,
  updateProcess,
  withEnd,
} from './podRun';
import { assumeProgram, isMeantToEnd, logShutdown, setServers, startProgram } from './programs';
import { renderLog } from './storedLog';

/** A process may take 20 steps a second, or one step every 5 s that uses the shell's whole budget. */
const STEP_COST_MICROS: Micros = 50_000;
const BUSY_STEP_COST_MICROS: Micros = 5_000_000;
/** Steps that together cost this much may come in one burst. */
const BURST_MICROS: Micros = 50_000_000;
const BUSY_STEP_MICROS: Micros = 10_000;
const FORECAST_STEPS = 16;
/** Limits the work after a long outage of the kubelet. The processes miss the remaining time. */
const MAX_CATCH_UP_STEPS = 2_000;
const MAX_BATCH_OUTPUT_LINES = 100;
/** The kubelet's limits for a termination message, and for the log lines that replace it. */
const MAX_TERMINATION_MESSAGE_CHARS = 4_096;
const MAX_FALLBACK_LOG_LINES = 80;

const UNKNOWN_FILES_NOTICE = 'Orrery: the real image may have files that are not simulated';

function getDueTime({ wakeAt, killAt, throttledUntil }: PodProcess): Micros {
  const never = Number.POSITIVE_INFINITY;
  return Math.min(Math.max(wakeAt ?? never, throttledUntil), killAt ?? never);
}

/** A process still runs at the instant of its container's end, which may be its own exit. */
function findNextProcess(run: PodRun): { process: PodProcess; at: Micros } | null {
  let next: { process: PodProcess; at: Micros } | null = null;
  for (const process of run.contents.processes) {
    const at = getDueTime(process);
    const container = findContainerById(run, process.containerId);
    if (container && isRunning(container, at - 1) && at < (next?.at ?? Number.POSITIVE_INFINITY))
      next = { process, at };
  }
  return next;
}

/** Brings a pod up to the present, or to the instant at which its host lost power. */
export function catchUp(run: PodRun): void {
  if (run.contents.processes.length === 0) return;
  const { offSince } = run.state.machine;
  const until = Math.min(run.now, offSince ?? run.now);
  let steps = 0;
  for (let next = findNextProcess(run); next && next.at <= until; next = findNextProcess(run)) {
    stepProcess(run, next.process, steps < MAX_CATCH_UP_STEPS ? next.at : until);
    steps += 1;
  }
  for (const process of run.contents.processes) {
    const container = findContainerById(run, process.containerId);
    if (!container || !isRunning(container, until))
      removeProcess(run, process, until, {
        exitCode: (process.role === 'main' ? container?.end?.exitCode : null) ?? SIGKILL_EXIT_CODE,
      });
  }
}

/**
 * Gives the containers the ends that their processes will reach if nothing interferes. Returns when
 * the pod next needs an event, or null.
 */
export function forecast(run: PodRun): Micros | null {
  const { processes } = run.contents;
  if (processes.length === 0) return null;
  const isAffected = ({ id }: RuntimeContainer) =>
    processes.some(({ containerId }) => containerId === id);
  const withEnds = (source: PodRun) => ({
    ...run.pod,
    containers: run.pod.containers.map((container) =>
      isAffected(container)
        ? withEnd(
            container,
            (findContainerById(source, container.id) ?? container).instance,
            run.now,
          )
        : container,
    ),
  });
  const future: PodRun = { ...run, pod: withEnds(run), isForecast: true, needsEvent: false };
  let settled = { ...future };
  let dueAt: Micros | null = null;
  for (let steps = 0, next = findNextProcess(future); next; next = findNextProcess(future)) {
    const { process, at } = next;
    const isWatched = process.listeners.length > 0 || process.isBusy || process.awaitsServices;
    if (!isWatched && steps < FORECAST_STEPS) stepProcess(future, process, at);
    if (isWatched || steps === FORECAST_STEPS || future.needsEvent) {
      dueAt = at;
      break;
    }
    settled = { ...future };
    steps += 1;
  }
  run.pod = withEnds(settled);
  for (const { listeners, containerId } of processes) {
    const end = findContainerById(run, containerId)?.end;
    if (listeners.length > 0 && end) dueAt = Math.min(dueAt ?? end.at, end.at);
  }
  return dueAt;
}

export function queueEvent(run: PodRun, id: string, event: ShellEvent, at: Micros): void {
  const process = findProcess(run, id);
  if (process === undefined) return;
  const wakeAt = process.shell === null ? process.wakeAt : Math.min(process.wakeAt ?? at, at);
  updateProcess(run, id, { events: [...process.events, event], wakeAt });
}

function stepProcess(run: PodRun, process: PodProcess, at: Micros): void {
  const container = findContainerById(run, process.containerId);
  if (container === undefined) return;
  if (process.killAt !== null && at >= process.killAt) {
    removeProcess(run, process, at, { exitCode: SIGKILL_EXIT_CODE, isTimedOut: true });
    return;
  }
  if (process.argv.length === 0) {
    removeProcess(run, process, at, { exitCode: 0 });
    return;
  }
  const { epoch } = run.state;
  const machine = buildMachine(run, container, at);
  const [event, ...events] =
    process.shell === null ? [undefined, ...process.events] : process.events;
  const step = advanceProcess(
    process.shell ?? createShell(run, container, process),
    machine,
    event,
    undefined,
    run.environment.getKubectl(),
  );
  writeFiles(run, container, { before: machine.files, after: step.files, at });
  const isLogged = (line: OutputLine) => process.role === 'main' || line.isForMain === true;
  const logged = step.output.filter(isLogged);
  const output = step.output.filter((line) => line.isForMain !== true);
  if (process.role === 'main' || logged.length > 0) appendLog(run, container.id, at, logged);
  const caller = { uid: run.pod.uid, processId: process.id };
  const isTool = ({ argv }: ProgramRequest) => run.state.os !== undefined && isEtcdClient(argv[0]);
  const calls = step.requests.flatMap((request): NetworkCall | ToolCall | [] => {
    if (request.kind !== 'program') return { type: 'NETWORK_CALL', ...caller, request };
    return isTool(request) ? { type: 'TOOL_CALL', ...caller, request } : [];
  });
  const closed = [...step.canceled, ...(event?.kind === 'reply' ? [event.id] : [])];
  const sleepEnd = step.wakeAt === null ? null : Math.max(at + 1, Math.ceil(step.wakeAt - epoch));
  const cost = step.isBusy ? BUSY_STEP_COST_MICROS : STEP_COST_MICROS;
  const next: PodProcess = {
    ...process,
    shell: step.process,
    wakeAt: events.length > 0 ? at : step.isBusy ? at + BUSY_STEP_MICROS : sleepEnd,
    events: events.filter((queued) => queued !== undefined),
    openCalls: [
      ...process.openCalls.filter(({ request }) => !closed.includes(request.id)),
      ...calls,
    ],
    batchOutput:
      process.batchOutput && [...process.batchOutput, ...output].slice(0, MAX_BATCH_OUTPUT_LINES),
    throttledUntil: Math.max(process.throttledUntil, at - BURST_MICROS) + cost,
    awaitsServices: false,
    watchesFiles: step.watchesFiles,
    wantsInput: step.wantsInput,
    isBusy: step.isBusy,
  };
  updateProcess(run, process.id, next);
  post(run, calls);
  for (const signal of step.signalsToMain) signalContainer(run, container.id, signal, at);
  if (step.exitCode !== null) {
    finishProcess(run, next, at, { ...step, output, exitCode: step.exitCode });
    return;
  }
  if (next.batchOutput === null && (output.length > 0 || step.wantsInput || process.wantsInput))
    report(run, next, { output, exitCode: null, wantsInput: step.wantsInput });
  removeServers(run, next, at, step.canceled);
  for (const request of step.requests)
    if (request.kind === 'program' && !isTool(request)) runRequestedProgram(run, next, request, at);
}

function createShell(run: PodRun, container: RuntimeContainer, process: PodProcess) {
  const { role, argv, hasStdin, hasTty, batchOutput } = process;
  const env = getEnvironment(run, container);
  return startProcess(
    role === 'main' ? expandArguments(run, container, argv) : argv,
    hasTty ? { ...env, TERM: 'xterm' } : env,
    {
      cwd: getWorkingDirectory(run, container),
      pid: role === 'main' ? 1 : 30 + 10 * run.contents.processes.length,
      hasStdin,
      hasTty,
      assumesSuccess: role === 'main' ? !hasStdin : batchOutput !== null,
    },
  );
}

/** The exit code of the shell's own commands that are not simulated. */
const UNSIMULATED_EXIT_CODE = 125;

function runRequestedProgram(
  run: PodRun,
  process: PodProcess,
  { id, argv: given, env, cwd, isMain: replacesShell }: ProgramRequest & { readonly id: number },
  at: Micros,
): void {
  const container = findContainerById(run, process.containerId);
  if (container === undefined) return;
  const argv = runEntrypointScript(run, container, given, at) ?? given;
  const isMain = replacesShell && process.role === 'main';
  const parent = { processId: process.id, requestId: id };
  const start = { containerId: container.id, argv, env, cwd, at, isMain, parent };
  let outcome = startProgram(run, start);
  if (outcome === 'serving') return;
  if (outcome === 'unknown') {
    const isAttended =
      process.batchOutput === null && (process.role !== 'main' || process.hasStdin);
    if (process.role === 'main' && !isAttended && !isMeantToEnd(run, container)) {
      assumeProgram(run, container, start);
      return;
    }
    const log = [`Orrery: "${argv.join(' ').slice(0, 80)}" is not simulated`];
    outcome = { log, exitCode: isAttended ? UNSIMULATED_EXIT_CODE : 0 };
  }
  const { log, exitCode: code, after = 0 } = outcome;
  const text = log.map((line) => `${line}\n`).join('');
  const reply = {
    kind: 'exited',
    code,
    ...(code === 0 ? { stdout: text } : { stderr: text }),
  } as const;
  queueEvent(run, process.id, { kind: 'reply', id, reply }, at + after);
}

function finishProcess(
  run: PodRun,
  process: PodProcess,
  at: Micros,
  step: {
    readonly exitCode: number;
    readonly output: readonly OutputLine[];
    readonly unsimulated: readonly string[];
  },
): void {
  const { exitCode, output } = step;
  const container = findContainerById(run, process.containerId);
  if (container === undefined) return;
  const isUnfounded = exitCode !== 0 && dependsOnUnknownFiles(run, container, process, output);
  if (process.role !== 'main') {
    const { batchOutput } = process;
    const isAssumed = batchOutput !== null && isUnfounded;
    const hasGap =
      step.unsimulated.length > 0 || batchOutput?.some(({ text }) => text.startsWith('Orrery: '));
    removeProcess(run, process, at, {
      exitCode: isAssumed ? 0 : exitCode,
      output: isUnfounded ? [...output, ...toOutput('stderr', [UNKNOWN_FILES_NOTICE])] : output,
      ...((isAssumed || hasGap) && { isAssumed: true }),
    });
    return;
  }
  // A script that ends only because a program in it is not simulated would have kept running.
  const isCutShort =
    exitCode === 0 &&
    !isMeantToEnd(run, container) &&
    includesLastingProgram(run, container, step.unsimulated) &&
    (container.instance.snapshot.pod.spec.restartPolicy === 'Always' ||
      (output.at(-1)?.text.includes('Orrery: ') ?? true));
  const isStopping = container.instance.stop !== undefined;
  removeProcess(run, process, at, { exitCode, output });
  if ((isUnfounded || isCutShort) && !process.hasStdin && !isStopping)
    assumeProgram(run, container, {
      containerId: container.id,
      argv: process.argv,
      at,
      isMain: true,
    });
  else {
    const message = readTerminationMessage(run, container, exitCode);
    settleEnd(run, container.id, { exit: { at, exitCode, ...(message !== '' && { message }) } });
  }
}

function readTerminationMessage(
  run: PodRun,
  container: RuntimeContainer,
  exitCode: number,
): string {
  const text = readFiles(run, container)[getTerminationMessagePath(container)]?.text ?? '';
  const usesLog =
    text === '' &&
    exitCode !== 0 &&
    getContainerSpec(container).terminationMessagePolicy === 'FallbackToLogsOnError';
  // A forecast keeps no log, so this exit must happen in an event.
  if (usesLog) run.needsEvent = true;
  const lines = usesLog
    ? renderLog(container.instance.log).lines.slice(-MAX_FALLBACK_LOG_LINES)
    : [{ text }];
  return lines
    .map((line) => line.text)
    .join('')
    .slice(-MAX_TERMINATION_MESSAGE_CHARS);
}

export function removeProcess(
  run: PodRun,
  process: PodProcess,
  at: Micros,
  result: Partial<CommandReport> & { readonly exitCode: number },
): void {
  updateContents(run, { processes: run.contents.processes.filter(({ id }) => id !== process.id) });
  const output = process.batchOutput ?? result.output ?? [];
  report(run, process, { ...result, output, wantsInput: false });
  if (process.role !== 'main') removeServers(run, process, at, null);
  const container = findContainerById(run, process.containerId);
  if (process.role !== 'preStop' || !container || !isRunning(container, at)) return;
  // The container gets the rest of the grace period, and at least two seconds.
  const killAt = Math.max(process.killAt ?? at, at + MIN_GRACE_MICROS);
  limitEnd(run, container.id, { at: killAt, exitCode: SIGKILL_EXIT_CODE });
  signalContainer(run, container.id, 'TERM', at);
}

/** Stops the servers that a process waits for: those of some requests, or all. */
function removeServers(
  run: PodRun,
  process: PodProcess,
  at: Micros,
  requestIds: readonly number[] | null,
): void {
  const servers = findContainerById(run, process.containerId)?.instance.servers ?? [];
  const kept = servers.filter(
    ({ parent }) =>
      parent?.processId !== process.id || requestIds?.includes(parent.requestId) === false,
  );
  if (kept.length < servers.length) setServers(run, process.containerId, at, kept);
}

/** Signals a container's first process. */
function signalContainer(run: PodRun, id: string, signal: Signal, at: Micros): void {
  const container = findContainerById(run, id);
  // Within its own PID namespace, the first process does not even get SIGKILL.
  if (container === undefined || signal === 'KILL') return;
  const { sigtermExitDelay } = container.program;
  if (!container.instance.servers.some(({ isMain }) => isMain))
    queueEvent(run, id, { kind: 'signal', signal }, at);
  else if (['TERM', 'INT', 'QUIT'].includes(signal) && sigtermExitDelay !== null) {
    logShutdown(run, container, at);
    limitEnd(run, id, { at: at + sigtermExitDelay, exitCode: 0 });
  }
}

function report(run: PodRun, { listeners }: PodProcess, commandReport: CommandReport): void {
  post(
    run,
    listeners.map(({ notify }) => ({ ...notify, report: commandReport })),
  );
}

function post(run: PodRun, calls: PodRun['contents']['outbox']): void {
  if (calls.length === 0) return;
  updateContents(run, { outbox: [...run.contents.outbox, ...calls] });
  run.needsEvent = true;
}
