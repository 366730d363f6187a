/**
 * Serves `exec` and `attach` over WebSocket. The first byte of each message is its channel
 * (apimachinery pkg/util/remotecommand/constants.go).
 */

import type { IncomingMessage, ServerResponse } from 'node:http';
import { StringDecoder } from 'node:string_decoder';
import { type WebSocket, WebSocketServer } from 'ws';
import type { StreamEnd, StreamInput } from '../../sim/kube/api/podStreams';
import { parseBoolParam, parseRequestUrl } from '../../sim/kube/api/requestUrl';
import { createLineEditor } from './lineEditor';
import type { Exchange, LiveRun, Responder } from './liveRun';
import type { Pacer } from './pacer';
import {
  createResponder,
  MAX_BODY_BYTES,
  MAX_UNREAD_BYTES,
  pickForwardedHeaders,
  sendErrorStatus,
} from './requestHandler';
import type { ClientIdentity } from './tokens';

/** v5 adds the message that closes standard input. The Python and JavaScript clients ask for v4. */
const PROTOCOLS = ['v5.channel.k8s.io', 'v4.channel.k8s.io'];
const CHANNELS = { stdin: 0, stdout: 1, stderr: 2, error: 3, close: 255 } as const;

const webSockets = new WebSocketServer({
  noServer: true,
  clientTracking: false,
  maxPayload: MAX_BODY_BYTES,
  handleProtocols: (offered) => PROTOCOLS.find((protocol) => offered.has(protocol)) ?? false,
});

export function isRemoteCommand({ url = '/', method }: IncomingMessage): boolean {
  const { target } = parseRequestUrl(url);
  const isSession = target?.resource === 'pods' && ['exec', 'attach'].includes(target.subresource);
  return isSession && (method === 'GET' || method === 'POST');
}

/** An authenticated upgrade request. `response` carries any answer other than 101. */
interface UpgradeRequest {
  readonly identity: ClientIdentity;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** The bytes that followed the headers. */
  readonly head: Buffer;
}

export function handleRemoteCommand(
  { live, pacer, onSent = () => {} }: { live: LiveRun; pacer: Pacer; onSent?: () => void },
  { identity: { token }, request, response, head }: UpgradeRequest,
): void {
  const { url = '/', headers, socket } = request;
  const upgrade = headers.upgrade ?? '';
  const offered = headers['sec-websocket-protocol']?.split(/\s*,\s*/) ?? [];
  const isWebSocket = upgrade.toLowerCase() === 'websocket';
  if (isWebSocket && !PROTOCOLS.some((protocol) => offered.includes(protocol))) {
    const message = `Orrery: exec and attach need the WebSocket protocol ${PROTOCOLS.join(' or ')}`;
    sendErrorStatus(response, 400, 'BadRequest', message);
    return;
  }
  const hasTty = parseBoolParam(parseRequestUrl(url).query.tty) === true;
  const plain = createResponder(request, response, onSent, (body) => body);
  let webSocket: WebSocket | undefined;
  let exchange: Exchange;

  const write = (channel: number, text: string) => {
    const content = hasTty && channel === CHANNELS.stdout ? text.replaceAll('\n', '\r\n') : text;
    if ((webSocket?.bufferedAmount ?? 0) > MAX_UNREAD_BYTES) webSocket?.terminate();
    else webSocket?.send(Buffer.concat([Buffer.of(channel), Buffer.from(content)]), () => onSent());
  };
  const sendInput = (input: StreamInput) => {
    pacer.catchUp();
    live.sendInput(exchange, input);
    pacer.reschedule();
  };
  // An action cannot be added while the run advances, so the caller defers this.
  const retryAsPost = () => {
    if (socket.destroyed) return;
    pacer.catchUp();
    open('POST');
    pacer.reschedule();
  };
  const isKubectl = /^kubectl\b/.test(headers['user-agent'] ?? '');
  const open = (method: 'GET' | 'POST') => {
    const responder: Responder = {
      ...plain,
      onResponse(apiResponse) {
        // After a 403 kubectl falls back to a POST over SPDY, which a role with only `create` allows.
        if (apiResponse.code === 403 && method === 'GET' && isWebSocket && isKubectl)
          setImmediate(retryAsPost);
        else if (apiResponse.code !== 101) plain.onResponse(apiResponse);
        else
          webSockets.handleUpgrade(request, socket, head, (accepted) => {
            webSocket = accepted;
            const echo = (text: string) => write(CHANNELS.stdout, text);
            readInput(accepted, sendInput, hasTty ? createLineEditor(echo, sendInput) : null);
            // An empty message tells the client that the session has started.
            echo('');
          });
      },
      onStreamOutput({ chunks, end }) {
        for (const { text, isError } of chunks)
          write(isError ? CHANNELS.stderr : CHANNELS.stdout, text);
        if (end === undefined) return;
        write(CHANNELS.error, JSON.stringify({ metadata: {}, ...toStatus(end) }));
        webSocket?.close(1000);
      },
    };
    exchange = live.request(
      {
        do: 'request',
        ...(token !== undefined && { by: { token } }),
        method,
        path: url,
        headers: { ...pickForwardedHeaders(method, headers, false), upgrade },
      },
      responder,
    );
  };
  open(request.method === 'POST' ? 'POST' : 'GET');
  socket.on('close', () => live.hangUp(exchange));
}

function readInput(
  webSocket: WebSocket,
  send: (input: StreamInput) => void,
  typeKeys: ((keys: string) => void) | null,
): void {
  const decoder = new StringDecoder();
  webSocket.on('error', () => webSocket.terminate());
  webSocket.on('message', (message: Buffer) => {
    const [channel, closed] = message;
    if (channel === CHANNELS.close && closed === CHANNELS.stdin) send({ kind: 'endOfInput' });
    const text = channel === CHANNELS.stdin ? decoder.write(message.subarray(1)) : '';
    if (typeKeys !== null) typeKeys(text);
    else if (text !== '') send({ kind: 'input', text });
  });
}

/** kubelet pkg/cri/streaming/remotecommand/exec.go. */
function toStatus(end: StreamEnd): object {
  if ('error' in end)
    return { status: 'Failure', message: end.error, reason: 'InternalError', code: 500 };
  if (end.exitCode === 0) return { status: 'Success' };
  return {
    status: 'Failure',
    message: `command terminated with non-zero exit code: command terminated with exit code ${end.exitCode}`,
    reason: 'NonZeroExitCode',
    details: { causes: [{ reason: 'ExitCode', message: String(end.exitCode) }] },
  };
}
