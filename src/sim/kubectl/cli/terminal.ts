/**
 * Runs console lines as simulated processes. Each resumes when a result arrives and prints as it
 * goes.
 */

import type { Body } from '../../kernel/types';
import type { ApiWatch } from '../../kube/api';
import {
  type ApiResult,
  cancelRequest,
  removePendingRequests,
  sendRequest,
  sendStreamInput,
} from '../../kube/client/apiClient';
import { type ApiStream, isStreamStart, type StreamInput } from '../../kube/podStreams';
import { addNote, type StepContext, setProcessTimer } from '../../kube/processLifecycle';
import { isWatch } from '../../kube/requestUrl';
import type { Status } from '../../kube/types';
import { type NetworkResult, type SendRequestBody, TRAFFIC_ID } from '../../kube-proxy/types';
import type { KubeSpec } from '../../spec';
import type {
  KubectlBody,
  KubectlState,
  OutputChunk,
  RequestResult,
  RunningCommand,
  ShellJob,
} from '../types';
import { normalizePath } from './consoleFiles';
import { addModelWarnings } from './modelWarnings';
import { type NetworkEffect, nextWatchEvents, type PodStreamEffect, type Program } from './program';
import type { ConsoleIo } from './runKubectl';
import { runLine } from './shell';
import { queueInput, queueOutput, takeStreamEvent, updateStreams } from './terminalStreams';

type KubectlContext = StepContext<KubectlState>;
type ConsoleCommand = RunningCommand & { readonly job: ShellJob };

/** Routes a response or a timer to the line with this number. */
export interface LineCallback extends Body {
  readonly type: 'FOR_LINE';
  readonly number: number;
}

export function startLine(
  ctx: KubectlContext,
  { line, files = {}, stdin }: Extract<KubectlBody, { type: 'TYPE' }>,
): void {
  const texts = Object.entries(files).reduce(
    (merged, [name, text]) => withFile(merged, name, text),
    ctx.state.consoleFiles,
  );
  ctx.state = { ...ctx.state, consoleFiles: texts };
  resumeLine(ctx, addLine(ctx, line, stdin), null);
}

function withFile(files: KubectlState['consoleFiles'], file: string, text: string | null) {
  return text === null ? files.without(normalizePath(file)) : files.with(normalizePath(file), text);
}

function addLine(ctx: KubectlContext, line: string, stdin?: string): ConsoleCommand {
  const number = ctx.state.commands.length + 1;
  const job: ShellJob = {
    consoleFiles: ctx.state.consoleFiles,
    stdin,
    responses: [],
    stream: '',
    unreadWatchEvents: [],
    isListening: false,
  };
  const command: ConsoleCommand = {
    ...{ number, line, since: ctx.now, endedAt: null, output: [], failed: false, said: [], job },
    ...{ order: { verb: 'shell' }, task: 0, responses: [], printed: [], errors: [] },
  };
  ctx.state = { ...ctx.state, commands: [...ctx.state.commands, command] };
  addNote(ctx, 'typed', { number, command: line });
  return command;
}

function findRunningLine({ state }: KubectlContext, number: number): ConsoleCommand | undefined {
  const command = state.commands[number - 1];
  return command?.job === undefined ? undefined : (command as ConsoleCommand);
}

const toOkResult = (body: unknown): RequestResult => ({ code: 200, body, error: '', warnings: [] });

/** Called when a pause ends or a wait for watch events times out. */
export function wakeLine(ctx: KubectlContext, { number }: LineCallback): void {
  const command = findRunningLine(ctx, number);
  if (command !== undefined) resumeLine(ctx, command, toOkResult('silence'));
}

function sendToNetwork(
  ctx: KubectlContext,
  { source, request }: NetworkEffect,
  token: LineCallback,
): void {
  const body: SendRequestBody = {
    type: 'SEND_REQUEST',
    source,
    request,
    callback: { to: ctx.self, token },
  };
  ctx.effects.push({ kind: 'call', to: TRAFFIC_ID, body });
}

export function onLineNetworkResult(
  ctx: KubectlContext,
  { token, reply }: NetworkResult<LineCallback>,
): void {
  const command = findRunningLine(ctx, token.number);
  if (command !== undefined) resumeLine(ctx, command, toOkResult(reply));
}

export function onLineResponse(
  ctx: KubectlContext,
  { what, request, code, body, error, warnings }: ApiResult,
): void {
  const command = findRunningLine(ctx, (what as LineCallback).number);
  if (command === undefined) return;
  const { method, path } = request;
  // An open watch ends this way when its connection is lost.
  if (isWatch(request) && request.id === command.job.stream && command.job.isOpen) {
    deliverWatchEvents(ctx, command, 'closed');
    return;
  }
  if (command.job.podStreams?.open.includes(request.id)) {
    const end = { error: 'unexpected EOF' };
    const lost: ApiStream = { type: 'ApiStream', id: request.id, chunks: [], end };
    offerStreamEvent(ctx, { ...command, job: queueOutput(command.job, lost) });
    return;
  }
  if (!isWatch(request) && isStreamStart({ code, body })) {
    const job = updateStreams(command.job, ({ open }) => ({ open: [...open, request.id] }));
    resumeLine(ctx, { ...command, job }, toOkResult({ streamId: request.id }));
    return;
  }
  const hasChanged = method !== 'GET' && error === '' && !/dryRun=|reviews(\?|$)/.test(path);
  const job = isWatch(request) ? { ...command.job, isOpen: error === '' } : command.job;
  const response = { type: 'ApiResponse', id: request.id, code, body, warnings } as const;
  // `port-forward` has its own message.
  const skipsModelWarnings =
    body === null || (code === 404 && /\/pods\/[^/]+\/portforward\b/.test(path));
  const annotated = skipsModelWarnings
    ? response
    : addModelWarnings(request, response, ctx.state.spec as KubeSpec);
  const result = {
    code: annotated.code,
    body: annotated.body,
    error: annotated.body === body ? error : ((annotated.body as Status).message ?? error),
    warnings: annotated.warnings ?? [],
  };
  resumeLine(ctx, { ...command, job, ...(hasChanged && { hasChanged }) }, result);
}

export function onLineWatchEvents(
  ctx: KubectlContext,
  { id, events, ends }: ApiWatch,
  { number }: LineCallback,
): void {
  if (ends)
    removePendingRequests(
      ctx,
      ctx.state.connection.calls.filter(({ request }) => request.id === id),
    );
  for (const batch of [
    ...(events.length > 0 ? [events] : []),
    ...(ends ? ['closed' as const] : []),
  ]) {
    const command = findRunningLine(ctx, number);
    if (command?.job.stream === id) deliverWatchEvents(ctx, command, batch);
  }
}

/** Events that arrive while the command is busy are queued. */
function deliverWatchEvents(
  ctx: KubectlContext,
  command: ConsoleCommand,
  batch: ShellJob['unreadWatchEvents'][number],
): void {
  const { job } = command;
  if (job.isListening) resumeLine(ctx, command, toOkResult(batch));
  else
    saveCommand(ctx, {
      ...command,
      job: { ...job, unreadWatchEvents: [...job.unreadWatchEvents, batch] },
    });
}

export function onLineStreamOutput(
  ctx: KubectlContext,
  message: ApiStream,
  { number }: LineCallback,
): void {
  const command = findRunningLine(ctx, number);
  if (command !== undefined)
    offerStreamEvent(ctx, { ...command, job: queueOutput(command.job, message) });
}

function findLatestLine(ctx: KubectlContext): ConsoleCommand | undefined {
  return findRunningLine(ctx, ctx.state.commands.findLast(({ job }) => job)?.number ?? 0);
}

/** Types into the latest line that still runs. Without one, the input is shown with an error. */
export function typeInput(ctx: KubectlContext, input: StreamInput): void {
  const command = findLatestLine(ctx);
  if (command !== undefined) {
    offerStreamEvent(ctx, { ...command, job: queueInput(command.job, input) });
    return;
  }
  if (input.kind !== 'input') return;
  const text = 'Orrery: no command reads this input; start one with kubectl exec -it POD -- sh\n';
  finishLine(ctx, appendOutput(ctx, addLine(ctx, input.text), [{ text, isError: true }]), 1);
}

/** Saves the command, and resumes it if it waits for a stream and has something to read. */
function offerStreamEvent(
  ctx: KubectlContext,
  command: ConsoleCommand,
  mode = command.job.podStreams?.receiving ?? null,
): void {
  const [job, event] = mode === null ? [command.job, null] : takeStreamEvent(command.job, mode);
  saveCommand(ctx, { ...command, job });
  if (event !== null) resumeLine(ctx, { ...command, job }, toOkResult(event));
  else if (mode === 'lines') addNote(ctx, 'prompted', { number: command.number });
}

function performStreamEffect(
  ctx: KubectlContext,
  command: ConsoleCommand,
  effect: PodStreamEffect,
): void {
  if (effect.kind === 'receive') {
    offerStreamEvent(ctx, command, effect.terminal);
    return;
  }
  if (effect.kind === 'send') sendStreamInput(ctx, effect.id, effect.input);
  else cancelRequest(ctx, effect.id);
  resumeLine(ctx, command, toOkResult(null));
}

/**
 * Ctrl+C. Requests already sent are not canceled. A session with a terminal passes it to the
 * command that runs in the container.
 */
export function interruptLines(ctx: KubectlContext): void {
  if (findLatestLine(ctx)?.job.podStreams?.receiving === 'signals') {
    typeInput(ctx, { kind: 'interrupt' });
    return;
  }
  for (const { number } of ctx.state.commands) {
    const command = findRunningLine(ctx, number);
    if (command !== undefined) finishLine(ctx, command, 130);
  }
}

/** A running line: its generator, and what it has produced since it last resumed. */
interface LineExecution {
  readonly program: Program<number>;
  step: IteratorResult<Program extends Generator<infer W, unknown, never> ? W : never, number>;
  readonly progress: { at: number; said: OutputChunk[]; written: [string, string | null][] };
}

/**
 * Live generators, keyed by the results received so far. Replaying a command after every result
 * would be quadratic, so the first caller to continue from a state reuses the generator. Others,
 * such as another branch, replay it.
 */
const executionCache = new WeakMap<ShellJob['responses'], LineExecution>();

function startExecution(
  { line, since, job }: ConsoleCommand,
  { epoch, spec }: KubectlContext['state'],
): LineExecution {
  const progress: LineExecution['progress'] = { at: since, said: [], written: [] };
  let { consoleFiles } = job;
  const createWriter = (isError: boolean) => (text: string) => {
    if (text !== '') progress.said.push({ text, isError });
  };
  const io: ConsoleIo = {
    release: (spec as KubeSpec).release,
    now: () => (epoch + progress.at) / 1_000,
    out: createWriter(false),
    err: createWriter(true),
    read: (file) => (file === '-' ? job.stdin : consoleFiles.get(normalizePath(file))),
    write(file, text) {
      consoleFiles = withFile(consoleFiles, file, text);
      progress.written.push([file, text]);
    },
    files: () => [...consoleFiles.keys()],
  };
  const program = withDeletionWatches(runLine(line, io));
  return { program, step: program.next(), progress };
}

function advanceExecution(
  execution: LineExecution,
  [at, result]: ShellJob['responses'][number],
): void {
  Object.assign(execution.progress, { at, said: [], written: [] });
  execution.step = execution.program.next(result);
}

/** Implements the tasks' `deletion` effect with a watch. */
function* withDeletionWatches(program: Program<number>): Program<number> {
  let step = program.next();
  while (!step.done) {
    const effect = step.value;
    const result = yield effect.kind === 'deletion'
      ? { kind: 'open', request: effect.request }
      : effect;
    for (let isDone = effect.kind !== 'deletion' || result.error !== ''; !isDone; ) {
      const events = yield* nextWatchEvents();
      isDone =
        typeof events === 'string' ||
        events.some(({ type }) => type === 'DELETED' || type === 'ERROR');
    }
    step = program.next(result);
  }
  return step.value;
}

/** Runs the line until it must wait or it ends. `newResult` is null when the line starts. */
function resumeLine(
  ctx: KubectlContext,
  before: ConsoleCommand,
  newResult: RequestResult | null,
): void {
  let execution = executionCache.get(before.job.responses);
  executionCache.delete(before.job.responses);
  if (execution === undefined) {
    execution = startExecution(before, ctx.state);
    for (const pastResult of before.job.responses) advanceExecution(execution, pastResult);
  }
  const last = [ctx.now, newResult as RequestResult] as const;
  if (newResult !== null) advanceExecution(execution, last);
  const results = newResult === null ? before.job.responses : [...before.job.responses, last];
  const command = appendOutput(
    ctx,
    { ...before, job: { ...before.job, responses: results, isListening: false } },
    execution.progress.said,
  );
  for (const [name, text] of execution.progress.written)
    ctx.state = { ...ctx.state, consoleFiles: withFile(ctx.state.consoleFiles, name, text) };
  if (execution.step.done) {
    finishLine(ctx, command, execution.step.value);
    return;
  }
  executionCache.set(results, execution);
  const { number, job } = command;
  const [effect, callback, key] = [
    execution.step.value,
    { type: 'FOR_LINE', number } as LineCallback,
    `command/${number}`,
  ];
  const [next, ...unread] = job.unreadWatchEvents;
  if (before.job.isListening) ctx.effects.push({ kind: 'cancel', key });
  saveCommand(ctx, command);
  if (effect.kind === 'inspect' || effect.kind === 'call' || effect.kind === 'etcd') return;
  if (effect.kind === 'pause') setProcessTimer(ctx, key, effect.after, callback);
  else if (effect.kind === 'request') sendRequest(ctx, effect.request, callback);
  else if (effect.kind === 'network') sendToNetwork(ctx, effect, callback);
  else if (effect.kind === 'receive' || effect.kind === 'send' || effect.kind === 'hangUp')
    performStreamEffect(ctx, command, effect);
  else if (effect.kind !== 'changes') {
    closeStream(ctx, job);
    saveCommand(ctx, {
      ...command,
      job: {
        ...job,
        stream: sendRequest(ctx, effect.request, callback),
        isOpen: false,
        unreadWatchEvents: [],
      },
    });
  } else if (next !== undefined)
    resumeLine(ctx, { ...command, job: { ...job, unreadWatchEvents: unread } }, toOkResult(next));
  else {
    saveCommand(ctx, { ...command, job: { ...job, isListening: true } });
    if (effect.within !== null)
      setProcessTimer(ctx, key, Math.max(0, Math.round(effect.within)), callback);
  }
}

function closeStream(ctx: KubectlContext, { stream }: ShellJob): void {
  if (ctx.state.connection.calls.some(({ request }) => request.id === stream))
    cancelRequest(ctx, stream);
}

/** Number of lines per output chunk that are recorded in the trace. The console shows them all. */
const MAX_TRACED_LINES = 3;

function appendOutput(
  ctx: KubectlContext,
  command: ConsoleCommand,
  newChunks: readonly OutputChunk[],
): ConsoleCommand {
  if (newChunks.length === 0) return command;
  const toLines = (chunks: readonly OutputChunk[]) =>
    chunks
      .map(({ text }) => text)
      .join('')
      .replace(/\n$/, '')
      .split('\n');
  const isError = newChunks.some((chunk) => chunk.isError && !chunk.text.startsWith('Warning: '));
  for (const line of toLines(newChunks).slice(0, MAX_TRACED_LINES))
    addNote(ctx, 'printed', { number: command.number, line, isError });
  const allChunks = [...(command.said ?? []), ...newChunks];
  return { ...command, said: allChunks, output: toLines(allChunks) };
}

function finishLine(ctx: KubectlContext, { job, ...command }: ConsoleCommand, exit: number): void {
  closeStream(ctx, job);
  for (const id of job.podStreams?.open ?? []) cancelRequest(ctx, id);
  ctx.effects.push({ kind: 'cancel', key: `command/${command.number}` });
  addNote(ctx, 'ended', { number: command.number, exit });
  saveCommand(ctx, { ...command, exit, failed: exit !== 0, endedAt: ctx.now });
}

function saveCommand(ctx: KubectlContext, command: RunningCommand): void {
  ctx.state = { ...ctx.state, commands: ctx.state.commands.with(command.number - 1, command) };
}
