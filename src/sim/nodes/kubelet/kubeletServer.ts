/** The kubelet's own server, which the API server asks for logs, exec and attach (pkg/kubelet/server). */

import type { Body, CurrentEvent, Effect } from '../../base/kernel/types';
import type { UnreachableBody } from '../../base/network/types';
import { formatLogText, getFollowOptions } from '../../kube/api/logText';
import type {
  ApiStream,
  ApiStreamInput,
  KubeletHangUp,
  KubeletRequest,
  KubeletResponse,
  KubeletResult,
  LogOptions,
  SessionOptions,
} from '../../kube/api/podStreams';
import { setProcessTimer } from '../../kube/api/processLifecycle';
import type { ContainerStatus, PodStatus } from '../../kube/api/types';
import { findLatestContainer, isRunning } from '../host/containerd';
import { getRuntimePod, isRuntimeDown, type KubeletContext } from '../host/kubeletContext';
import type { KubeletState, KubeletStream, PodWorker } from '../host/kubeletTypes';
import type { CommandCall, CommandReport, LogLine } from '../host/runtime/contract';
import { attachToContainer, closeCommand, sendToCommand, startCommand } from './runtime/commands';
import { readContainerLog } from './runtime/containerLogs';

/** A followed log is read at least this often (cri-client pkg/logs/logs.go, logForceCheckPeriod). */
const LOG_POLL_INTERVAL_MICROS = 1_000_000;

const BROKEN = { chunks: [], end: { error: 'unexpected EOF' } } as const;

const RUNTIME_DOWN_ERROR =
  'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: no such file or directory"';

const NO_REPORT: CommandReport = { output: [], exitCode: null, wantsInput: false };

interface StreamCallback extends Body {
  readonly type: 'LOG_POLL' | 'SESSION_OUTPUT';
  readonly id: string;
}

type ServerEvent =
  | KubeletRequest
  | KubeletHangUp
  | ApiStreamInput
  | StreamCallback
  | UnreachableBody;

/** Answers a request that reaches a host whose kubelet is not running. */
export function refuseKubeletRequest(
  { status, machine }: KubeletState,
  { body, from }: CurrentEvent,
): Effect[] {
  const result = { kind: status === 'paused' ? 'stalled' : 'refused' } as const;
  const { id } = body as KubeletRequest;
  const response: KubeletResponse = { type: 'KubeletResponse', id, result };
  return machine.offSince === null ? [{ kind: 'send', to: from, body: response }] : [];
}

/** Returns whether the event belonged to this module. */
export function handleServerEvent(ctx: KubeletContext): boolean {
  const body = ctx.event.body as ServerEvent;
  switch (body.type) {
    case 'KubeletRequest':
      serveRequest(ctx, body);
      return true;
    case 'KubeletHangUp':
    case 'ApiStreamInput':
    case 'LOG_POLL':
    case 'SESSION_OUTPUT': {
      const stream = ctx.state.streams?.find(({ id }) => id === body.id);
      if (stream === undefined) {
        // A host that has rebooted resets the connection.
        if (body.type === 'ApiStreamInput')
          send(ctx, { id: body.id, server: ctx.event.from }, BROKEN);
      } else if (body.type === 'KubeletHangUp') closeStream(ctx, stream);
      else if (body.type === 'ApiStreamInput') passInput(ctx, stream, body);
      else if (stream.kind === 'log') pollLog(ctx, stream);
      else if (body.type === 'LOG_POLL') relayReport(ctx, stream, NO_REPORT);
      else relayReport(ctx, stream, (body as CommandCall<StreamCallback>).report);
      return true;
    }
    case 'UNREACHABLE':
      dropLostStreams(ctx, body);
      // The API client must see this event too.
      return false;
    default:
      return false;
  }
}

function dropLostStreams(ctx: KubeletContext, { peer }: UnreachableBody): void {
  for (const stream of ctx.state.streams ?? [])
    if (stream.server === peer) closeStream(ctx, stream);
}

/** Breaks all streams as the kubelet exits. */
export function closeAllStreams(ctx: KubeletContext): void {
  for (const stream of ctx.state.streams ?? []) send(ctx, stream, BROKEN);
}

function serveRequest(ctx: KubeletContext, request: KubeletRequest): void {
  const { namespace, pod: name, options } = request;
  const worker = [...ctx.state.workers.values()].find(
    ({ isGone, pod: { metadata } }) =>
      !isGone && metadata.name === name && metadata.namespace === namespace,
  );
  if (worker === undefined)
    respond(ctx, request, { kind: 'rejected', code: 404, message: 'pod does not exist' });
  else if (options.kind === 'log') serveLog(ctx, request, options, worker);
  else if (isRuntimeDown(ctx.state))
    respond(ctx, request, { kind: 'rejected', code: 500, message: RUNTIME_DOWN_ERROR });
  else if (options.kind === 'portForward') respond(ctx, request, { kind: 'text', text: '' });
  else serveSession(ctx, request, options, worker);
}

function respond(ctx: KubeletContext, { id }: KubeletRequest, result: KubeletResult): void {
  const body: KubeletResponse = { type: 'KubeletResponse', id, result };
  ctx.effects.push({ kind: 'send', to: ctx.event.from, body });
}

function serveLog(
  ctx: KubeletContext,
  request: KubeletRequest,
  options: LogOptions,
  { pod, status }: PodWorker,
): void {
  const instance = selectLogInstance({ ...pod.status, ...status }, request, options.previous);
  if ('error' in instance) {
    respond(ctx, request, { kind: 'rejected', code: 400, message: instance.error });
    return;
  }
  const { uid } = pod.metadata;
  const containerId = instance.containerID.replace(/^.*:\/\//, '');
  const log = readContainerLog(ctx, uid, containerId);
  if (log === null || isRuntimeDown(ctx.state)) {
    // The kubelet has already sent 200, so its error becomes the body.
    const text = `unable to retrieve container logs for ${instance.containerID}`;
    respond(ctx, request, { kind: 'text', text });
    return;
  }
  const text = formatLogText(log.lines, options, ctx.state.epoch);
  const isLive = options.follow && isInstanceRunning(ctx, uid, containerId);
  const followOptions = isLive ? getFollowOptions(options, text) : null;
  if (followOptions === null) {
    respond(ctx, request, { kind: 'text', text });
    return;
  }
  const stream: KubeletStream = {
    kind: 'log',
    ...{ id: request.id, server: ctx.event.from, uid, containerId, options: followOptions },
    sentLines: log.dropped + log.lines.length,
  };
  respond(ctx, request, { kind: 'stream' });
  if (text !== '') send(ctx, stream, { chunks: [{ text, isError: false }] });
  continueFollowing(ctx, stream);
}

/** Chooses the instance whose log is read (kubelet_pods.go, validateContainerLogStatus). */
function selectLogInstance(
  { containerStatuses = [], initContainerStatuses = [] }: PodStatus,
  { pod, container }: KubeletRequest,
  isPrevious: boolean,
): { readonly containerID: string } | { readonly error: string } {
  const subject = `container "${container}" in pod "${pod}"`;
  const status = [...containerStatuses, ...initContainerStatuses].find(
    ({ name }) => name === container,
  );
  if (status === undefined) return { error: `${subject} is not available` };
  const { state, lastState } = status;
  const previous = lastState.terminated?.containerID;
  if (isPrevious)
    return previous
      ? { containerID: previous }
      : { error: `previous terminated ${subject} not found` };
  const containerID = state.running
    ? status.containerID
    : state.terminated?.containerID || previous;
  if (containerID) return { containerID };
  if (state.terminated || lastState.terminated) return { error: `${subject} is terminated` };
  return { error: `${subject} is waiting to start${formatWaitingReason(status)}` };
}

function formatWaitingReason({ state: { waiting } }: ContainerStatus): string {
  if (waiting === undefined) return ' - no logs yet';
  if (waiting.reason === 'ErrImagePull') return ": image can't be pulled";
  if (waiting.reason === 'ImagePullBackOff') return ': trying and failing to pull image';
  return `: ${waiting.reason}`;
}

function isInstanceRunning(ctx: KubeletContext, uid: string, containerId: string): boolean {
  const instance = getRuntimePod(ctx, uid)?.containers.find(({ id }) => id === containerId);
  return instance !== undefined && isRunning(instance, ctx.now);
}

type LogStream = Extract<KubeletStream, { readonly kind: 'log' }>;

function continueFollowing(ctx: KubeletContext, stream: KubeletStream): void {
  saveStream(ctx, stream);
  const poll: StreamCallback = { type: 'LOG_POLL', id: stream.id };
  setProcessTimer(ctx, `log/${stream.id}`, LOG_POLL_INTERVAL_MICROS, poll);
}

/** Lines that were discarded between two reads are skipped, as after a rotation. */
function readNewLines(
  ctx: KubeletContext,
  { uid, containerId, sentLines }: Pick<KubeletStream, 'uid' | 'containerId' | 'sentLines'>,
): [lines: readonly LogLine[], sentLines: number] {
  const { lines = [], dropped = 0 } = readContainerLog(ctx, uid, containerId) ?? {};
  return [lines.slice(Math.max(0, sentLines - dropped)), dropped + lines.length];
}

function pollLog(ctx: KubeletContext, stream: LogStream): void {
  const { uid, containerId } = stream;
  const [newLines, sentLines] = readNewLines(ctx, stream);
  const text = formatLogText(newLines, stream.options, ctx.state.epoch);
  const chunks = text === '' ? [] : [{ text, isError: false }];
  const options = isInstanceRunning(ctx, uid, containerId)
    ? getFollowOptions(stream.options, text)
    : null;
  if (options === null) {
    send(ctx, stream, { chunks, end: { exitCode: 0 } });
    removeStream(ctx, stream);
    return;
  }
  if (text !== '') send(ctx, stream, { chunks });
  continueFollowing(ctx, { ...stream, options, sentLines });
}

function serveSession(
  ctx: KubeletContext,
  request: KubeletRequest,
  options: SessionOptions,
  { pod }: PodWorker,
): void {
  const { id, container } = request;
  const { uid } = pod.metadata;
  const isAttach = options.kind === 'attach';
  const reject = (code: 400 | 404, message: string) =>
    respond(ctx, request, { kind: 'rejected', code, message });
  const instance = findLatestContainer(getRuntimePod(ctx, uid), container);
  if (!options.stdin && !options.stdout && !options.stderr)
    reject(400, 'you must specify at least 1 of stdin, stdout, stderr');
  else if (!isAttach && options.command.length === 0) reject(400, 'missing required cmd');
  else if (instance === null || !isRunning(instance, ctx.now)) {
    const fullName = `${pod.metadata.name}_${pod.metadata.namespace}`;
    const attachError = `container ${container} not found in pod ${fullName}`;
    reject(404, isAttach ? attachError : `container not found ("${container}")`);
  } else if (options.isDelegated) {
    respond(ctx, request, { kind: 'stream' });
    send(ctx, { id, server: ctx.event.from }, { chunks: [], end: { exitCode: 0 } });
  } else {
    const spec = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].find(
      ({ name }) => name === container,
    );
    const stream: KubeletStream = {
      kind: 'session',
      ...{ id, server: ctx.event.from, uid, containerId: instance.id, options },
      sentLines: isAttach ? countPastLines(ctx, uid, instance.id, options.tty) : 0,
      ownsStdin: options.stdin && (!isAttach || spec?.stdinOnce === true),
    };
    saveStream(ctx, stream);
    respond(ctx, request, { kind: 'stream' });
    startSession(ctx, stream, container);
  }
}

type SessionStream = Extract<KubeletStream, { readonly kind: 'session' }>;

/**
 * Returns the number of log lines that `attach` skips. It shows a prompt that was printed earlier,
 * as a real shell repeats it when the size of the terminal arrives.
 */
function countPastLines(
  ctx: KubeletContext,
  uid: string,
  containerId: string,
  hasTty: boolean,
): number {
  const [lines, count] = readNewLines(ctx, { uid, containerId, sentLines: 0 });
  return count - Number(hasTty && lines.at(-1)?.text.endsWith('\n') === false);
}

function startSession(ctx: KubeletContext, stream: SessionStream, container: string): void {
  const { id, uid, options } = stream;
  const notify: StreamCallback = { type: 'SESSION_OUTPUT', id };
  if (options.kind === 'attach') {
    attachToContainer(ctx, uid, container, id, notify);
    continueFollowing(ctx, stream);
    return;
  }
  const { command: argv, stdin: hasStdin, tty: hasTty } = options;
  const error = startCommand(ctx, { uid, container, id, argv, hasStdin, hasTty, notify });
  if (error === null) return;
  send(ctx, stream, { chunks: [], end: { error: formatStartError(error) } });
  removeStream(ctx, stream);
}

function formatStartError(error: string): string {
  if (error.startsWith('Orrery: ')) return error;
  return `Internal error occurred: Internal error occurred: error executing command in container: ${error}`;
}

/**
 * `attach` takes its output from the log, which also has what no script has printed, such as an
 * access log. A terminal has one output, so stderr arrives as stdout.
 */
function relayReport(ctx: KubeletContext, stream: SessionStream, report: CommandReport): void {
  const { options } = stream;
  const { exitCode, wantsInput } = report;
  const isAttach = options.kind === 'attach';
  const [output, sentLines] = isAttach ? readNewLines(ctx, stream) : [report.output, 0];
  const chunks: { text: string; isError: boolean }[] = [];
  for (const line of output) {
    const isError = line.stream === 'stderr' && !options.tty;
    if (!(isError ? options.stderr : options.stdout)) continue;
    const last = chunks.at(-1);
    if (last?.isError === isError) last.text += line.text;
    else chunks.push({ text: line.text, isError });
  }
  // `attach` does not report the exit code of the container.
  const end = exitCode === null ? null : { exitCode: isAttach ? 0 : exitCode };
  if (chunks.length > 0 || wantsInput || end !== null)
    send(ctx, stream, { chunks, ...(end ? { end } : wantsInput && { awaitsInput: true }) });
  if (end !== null) removeStream(ctx, stream);
  else if (isAttach) continueFollowing(ctx, { ...stream, sentLines });
}

function passInput(ctx: KubeletContext, stream: KubeletStream, { input }: ApiStreamInput): void {
  if (stream.kind !== 'session' || !stream.options.stdin) return;
  const { uid, id, ownsStdin, options } = stream;
  if (input.kind === 'interrupt') sendToCommand(ctx, uid, id, { kind: 'signal', signal: 'INT' });
  else if (input.kind === 'input' || ownsStdin || options.tty) sendToCommand(ctx, uid, id, input);
  else {
    // The container's stdin stays open for the next client, and this one is detached.
    send(ctx, stream, { chunks: [], end: { exitCode: 0 } });
    closeStream(ctx, stream);
  }
}

function closeStream(ctx: KubeletContext, stream: KubeletStream): void {
  removeStream(ctx, stream);
  if (stream.kind !== 'session') return;
  if (stream.ownsStdin && stream.options.kind === 'attach')
    sendToCommand(ctx, stream.uid, stream.id, { kind: 'endOfInput' });
  closeCommand(ctx, stream.uid, stream.id);
}

function send(
  ctx: KubeletContext,
  { id, server }: Pick<KubeletStream, 'id' | 'server'>,
  content: Omit<ApiStream, 'type' | 'id'>,
): void {
  const body: ApiStream = { type: 'ApiStream', id, ...content };
  ctx.effects.push({ kind: 'send', to: server, body });
}

function saveStream(ctx: KubeletContext, stream: KubeletStream): void {
  const others = (ctx.state.streams ?? []).filter(({ id }) => id !== stream.id);
  ctx.state = { ...ctx.state, streams: [...others, stream] };
}

function removeStream(ctx: KubeletContext, stream: KubeletStream): void {
  const streams = (ctx.state.streams ?? []).filter(({ id }) => id !== stream.id);
  ctx.state = { ...ctx.state, streams };
  ctx.effects.push({ kind: 'cancel', key: `log/${stream.id}` });
}
