/** The simulated kubectl process: handles its messages and drives each command's tasks. */

import { assert } from '../../base/kernel/assert';
import type { Body, Component } from '../../base/kernel/types';
import type { ApiClientMessage, ApiResponse } from '../../kube/api/api';
import { type ApiWatch, buildApiPath } from '../../kube/api/api';
import type { ApiStream } from '../../kube/api/podStreams';
import {
  addNote,
  createProcessWith,
  type ProcessContext,
  setProcessTimer,
} from '../../kube/api/processLifecycle';
import { hasChange } from '../../kube/api/release';
import { isWatch } from '../../kube/api/requestUrl';
import type { KubeList, Node } from '../../kube/api/types';
import {
  type ApiResult,
  cancelRequest,
  type PendingRequest,
  type RequestOptions,
  removePendingRequests,
  resetConnection,
  sendRequest,
  sendStreamInput,
  settleRequests,
} from '../../kube/client/apiClient';
import type { ResponseBody } from '../../kube/etcd-api/messages';
import type { DaemonOutputBody } from '../../nodes/host/machineTypes';
import type { NetworkResult } from '../../nodes/host/serviceTypes';
import type { CallOutput } from '../etcdctl/types';
import { formatErrors } from './errors';
import type { WhyBody } from './explainer';
import { formatCommandLine } from './formatCommand';
import { withIdentity } from './identity';
import type { KubectlTask, TaskEffect } from './taskSteps';
import { createTask } from './tasks';
import type { TerminalLoader } from './terminal';
import type { LineCallback } from './terminalTypes';
import type {
  CommandError,
  KubectlBody,
  KubectlOperation,
  KubectlState,
  RequestResult,
  RunningCommand,
  SavedFile,
} from './types';
import { allowsPage, createPreflight } from './webPage';

type KubectlContext = ProcessContext<KubectlState, TerminalLoader>;

/** Routes a response or a timer to the command with this number. */
interface CommandCallback extends Body {
  readonly type: 'FOR_COMMAND';
  readonly number: number;
}

/** Interval between checks that the API server is serving. */
const READY_POLL_INTERVAL_MICROS = 500_000;
/** The file name under which a scenario's objects are applied. */
export const SCENARIO_OBJECTS_FILE = 'objects.yaml';

/** Each kubectl command is a separate process, so several can run at once. */
export const createKubectlProcess = (loader: TerminalLoader): Component<KubectlState> =>
  createProcessWith<KubectlState, TerminalLoader>(loader, {
    resetState: (state) => ({ ...state, connection: resetConnection(state.connection) }),
    start: (ctx) => {
      if (ctx.state.objects.length > 0)
        setProcessTimer(ctx, 'ready', READY_POLL_INTERVAL_MICROS, { type: 'READY' });
    },
    handleEvent,
  });

function handleEvent(ctx: KubectlContext): void {
  const body = ctx.event.body as
    | KubectlBody
    | CommandCallback
    | LineCallback
    | CallOutput
    | WhyBody
    | DaemonOutputBody
    | ResponseBody
    | NetworkResult<LineCallback>
    | ApiClientMessage
    | ApiStream
    | { type: 'READY' };
  const terminal = ctx.environment.getTerminal();
  switch (body.type) {
    case 'READY':
      sendRequest(
        ctx,
        {
          method: 'GET',
          path: buildApiPath({ apiVersion: 'v1', resource: 'nodes' }),
          timeout: READY_POLL_INTERVAL_MICROS,
        },
        { type: 'READY_SEEN' },
      );
      return;
    case 'ASK': {
      const preflight = createPreflight(body.ask);
      sendManualRequest(ctx, preflight ?? body.ask, preflight && body.ask);
      return;
    }
    case 'FLOOD':
      for (let i = 0; i < body.callers; i += 1) sendFloodRequest(ctx, body);
      return;
    case 'HANG_UP':
      cancelRequest(ctx, body.request);
      return;
    case 'RUN':
      startCommand(ctx, body.order);
      return;
    case 'TYPE':
      assert(terminal !== undefined, 'the console is fetched before a run that uses it');
      terminal.startLine(ctx, body);
      return;
    case 'CLOSE_EDITOR':
      terminal?.closeEditor(ctx, body.edits);
      return;
    case 'WHY':
      terminal?.onWhyAnswer(ctx, body);
      return;
    case 'CallOutput':
      terminal?.onEtcdOutput(ctx, body);
      return;
    case 'Response':
      terminal?.onEtcdResponse(ctx, body);
      return;
    case 'INTERRUPT':
      terminal?.interruptLines(ctx);
      return;
    case 'INPUT':
      if (body.request === undefined) terminal?.typeInput(ctx, body.input);
      else sendStreamInput(ctx, body.request, body.input);
      return;
    case 'ApiStream':
      onStreamOutput(ctx, body);
      return;
    case 'DAEMON_OUTPUT':
      terminal?.onDaemonOutput(ctx, body);
      return;
    case 'FOR_LINE':
      terminal?.wakeLine(ctx, body);
      return;
    case 'NetworkResult':
      terminal?.onLineNetworkResult(ctx, body);
      return;
    case 'FOR_COMMAND':
      resumeCommand(ctx, body.number, EMPTY_RESULT);
      return;
    case 'ApiWatch':
      onWatchEvents(ctx, body);
      return;
    default:
      for (const response of settleRequests(ctx, body)) onResponse(ctx, response);
  }
}

interface ManualCallback extends Body {
  readonly type: 'ASKED';
  /** The request that a browser holds back until this preflight has allowed it. */
  readonly held?: RequestOptions;
}

function sendManualRequest(
  ctx: KubectlContext,
  ask: RequestOptions,
  held: RequestOptions | null,
): void {
  const callback: ManualCallback = { type: 'ASKED', ...(held && { held }) };
  // No retries: a manual request should show its 429.
  const request = sendRequest(ctx, { ...ask, retries: 0 }, callback);
  addNote(ctx, 'asked', { request, method: ask.method, path: ask.path });
}

function onManualResponse(ctx: KubectlContext, { what, request, code, error }: ApiResult): void {
  const { held } = what as ManualCallback;
  if (code === 0) addNote(ctx, 'unanswered', { request: request.id, error });
  else if (held && allowsPage(ctx.event.body as ApiResponse)) sendManualRequest(ctx, held, null);
}

type FloodMessage = Extract<KubectlBody, { readonly type: 'FLOOD' }>;

function sendFloodRequest(ctx: KubectlContext, message: FloodMessage): void {
  const nextRound: FloodMessage = { ...message, rounds: message.rounds - 1 };
  if (message.rounds > 0) sendRequest(ctx, message.ask, nextRound);
}

/** How long to wait for a cloud's first nodes before applying the objects anyway. */
const MAX_NODE_INIT_WAIT_MICROS = 12_000_000;

/**
 * Cloud nodes become schedulable one by one. Without waiting, the first node would get all the
 * scenario's pods.
 */
function areNodesInitializing({ state, now }: KubectlContext, list: unknown): boolean {
  const { items } = list as KubeList<Node>; // This is the response to a node list.
  const isNotReady = ({ spec }: Node) =>
    spec?.taints?.some(({ key }) => /\/(uninitialized|not-ready|network-unavailable)$/.test(key));
  return (
    now < MAX_NODE_INIT_WAIT_MICROS &&
    (items.length < state.awaitedNodeCount ||
      (state.awaitedNodeCount > 0 && items.some(isNotReady)))
  );
}

const EMPTY_RESULT: RequestResult = { code: 200, body: null, error: '', warnings: [] };

function onResponse(ctx: KubectlContext, response: ApiResult): void {
  const { what, request, code, body, error, warnings } = response;
  if (what.type === 'READY_SEEN') {
    if (code === 200 && !areNodesInitializing(ctx, body))
      startCommand(ctx, { verb: 'apply', objects: ctx.state.objects, file: SCENARIO_OBJECTS_FILE });
    else setProcessTimer(ctx, 'ready', READY_POLL_INTERVAL_MICROS, { type: 'READY' });
  }
  if (what.type === 'FOR_LINE') ctx.environment.getTerminal()?.onLineResponse(ctx, response);
  if (what.type === 'FLOOD') sendFloodRequest(ctx, what as FloodMessage);
  if (what.type === 'ASKED') onManualResponse(ctx, response);
  // A watch that opened successfully delivers its events separately.
  if (what.type !== 'FOR_COMMAND' || (isWatch(request) && error === '')) return;
  resumeCommand(ctx, (what as CommandCallback).number, { code, body, error, warnings });
}

/**
 * Commands watch only for deletion. If the stream ends first, the command checks the object again.
 */
function onWatchEvents(ctx: KubectlContext, watch: ApiWatch): void {
  const { id, events, ends } = watch;
  const watchCall = ctx.state.connection.calls.find(({ request }) => request.id === id);
  if (watchCall === undefined) return;
  if (watchCall.what.type === 'FOR_LINE') {
    ctx.environment.getTerminal()?.onLineWatchEvents(ctx, watch, watchCall.what as LineCallback);
    return;
  }
  if (watchCall.what.type !== 'FOR_COMMAND') {
    // A manual request's watch events are read from the trace by its caller.
    if (ends) removePendingRequests(ctx, [watchCall]);
    return;
  }
  if (!(ends || events.some(({ type }) => type === 'DELETED' || type === 'ERROR'))) return;
  if (ends) removePendingRequests(ctx, [watchCall]);
  else cancelRequest(ctx, id);
  resumeCommand(ctx, getCommandNumber(watchCall), EMPTY_RESULT);
}

/** The output of a manual request's stream is read from the trace by its caller. */
function onStreamOutput(ctx: KubectlContext, message: ApiStream): void {
  const call = ctx.state.connection.calls.find(({ request }) => request.id === message.id);
  if (call === undefined) return;
  if (message.end !== undefined) removePendingRequests(ctx, [call]);
  if (call.what.type === 'FOR_LINE')
    ctx.environment.getTerminal()?.onLineStreamOutput(ctx, message, call.what as LineCallback);
}

/** The cast is safe: this is called only for a command's watch. */
function getCommandNumber({ what }: PendingRequest): number {
  return (what as CommandCallback).number;
}

function startCommand(ctx: KubectlContext, operation: KubectlOperation): void {
  const number = ctx.state.commands.length + 1;
  const input = 'file' in operation ? ctx.state.files.get(operation.file) : undefined;
  const command: RunningCommand = {
    number,
    line: formatCommandLine(operation),
    since: ctx.now,
    endedAt: null,
    output: [],
    failed: false,
    order: operation,
    ...(input !== undefined && { input }),
    task: 0,
    responses: [],
    printed: [],
    errors: [],
  };
  ctx.state = { ...ctx.state, commands: [...ctx.state.commands, command] };
  addNote(ctx, 'typed', { number, command: command.line });
  if (!takesTurns(command) || findCommandInTurn(ctx) === command) advanceCommand(ctx, command);
}

/** Concurrent writes can overtake each other, so that the last count asked for would be lost. */
function takesTurns({ order }: RunningCommand): boolean {
  return order.verb === 'scale' && order.inTurn === true;
}

function findCommandInTurn({ state }: KubectlContext): RunningCommand | undefined {
  return state.commands.find((command) => command.endedAt === null && takesTurns(command));
}

/** A task that is under way, with all that it has produced. */
interface Execution {
  readonly task: KubectlTask | null;
  readonly lines: string[];
  readonly errors: CommandError[];
  readonly files: Map<string, SavedFile>;
}

/**
 * Live tasks, keyed by their results so far. A drain may never end, so replaying it for each result
 * would be quadratic. The first caller to continue from a state takes the task; a branch replays it.
 */
const executions = new WeakMap<RunningCommand['responses'], Execution>();

function startExecution(
  ctx: KubectlContext,
  { order, task: taskIndex, input, printed }: RunningCommand,
): Execution {
  const { release } = ctx.state.spec;
  const output: Omit<Execution, 'task'> = { lines: [], errors: [], files: new Map() };
  const task = createTask(order, taskIndex, {
    input,
    printed,
    hasChange: (name) => hasChange(release, name),
    write: (name, file) => output.files.set(name, file),
    print: (line) => output.lines.push(line),
    fail: (error) => output.errors.push({ ...error, task: taskIndex }),
  });
  return { task, ...output };
}

function resumeCommand(ctx: KubectlContext, number: number, result: RequestResult): void {
  const command = ctx.state.commands[number - 1];
  if (command === undefined) return;
  const live = executions.get(command.responses);
  executions.delete(command.responses);
  advanceCommand(ctx, { ...command, responses: [...command.responses, result] }, live);
}

/** Runs the command until it must wait or it ends. `live` lacks only the last response. */
function advanceCommand(ctx: KubectlContext, initial: RunningCommand, live?: Execution): void {
  let command = initial;
  for (
    let execution = live ?? startExecution(ctx, command);
    ;
    execution = startExecution(ctx, command)
  ) {
    const { task, lines, errors, files } = execution;
    if (task === null) {
      finishCommand(ctx, command);
      return;
    }
    let step = execution === live ? undefined : task.next();
    for (const result of command.responses.slice(step ? 0 : -1)) step = task.next(result);
    const output = [...command.printed, ...lines];
    for (const line of output.slice(command.output.length)) recordOutput(ctx, command, line);
    command = { ...command, output };
    if (step?.done === false) {
      executions.set(command.responses, execution);
      saveCommand(ctx, command);
      performEffect(ctx, step.value, command);
      return;
    }
    for (const [name, file] of files)
      ctx.state = { ...ctx.state, files: ctx.state.files.with(name, file) };
    command = {
      ...command,
      task: command.task + 1,
      responses: [],
      printed: output,
      errors: [...command.errors, ...errors],
    };
  }
}

function performEffect(
  ctx: KubectlContext,
  effect: TaskEffect,
  { number, order: operation }: RunningCommand,
): void {
  const callback: CommandCallback = { type: 'FOR_COMMAND', number };
  if (effect.kind === 'pause') setProcessTimer(ctx, `command/${number}`, effect.after, callback);
  else sendRequest(ctx, withIdentity(effect.request, operation.by), callback);
}

/** Errors are printed together, after all other output. */
function finishCommand(ctx: KubectlContext, command: RunningCommand): void {
  const errors = formatErrors(command.errors);
  for (const line of errors) recordOutput(ctx, command, line, true);
  const failed = errors.length > 0;
  const output = [...command.output, ...errors];
  saveCommand(ctx, { ...command, output, failed, endedAt: ctx.now });
  const next = takesTurns(command) && findCommandInTurn(ctx);
  if (next) advanceCommand(ctx, next);
}

function recordOutput(
  ctx: KubectlContext,
  { number }: RunningCommand,
  line: string,
  isError = false,
): void {
  addNote(ctx, 'printed', { number, line, isError });
}

function saveCommand(ctx: KubectlContext, command: RunningCommand): void {
  const commands = ctx.state.commands.with(command.number - 1, command);
  ctx.state = { ...ctx.state, commands };
}
