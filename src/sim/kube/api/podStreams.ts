/**
 * The messages of `logs`, `exec` and `attach`. A client talks to the API server, which relays each
 * stream to the kubelet of the pod's node. Every message carries the ID of the client's request.
 */

import type { Micros } from '../../base/kernel/types';
import type { ApiResponse } from './api';

/** Text written to stdout or stderr, including newlines. */
export interface OutputChunk {
  readonly text: string;
  readonly isError: boolean;
}

export type StreamEnd = { readonly exitCode: number } | { readonly error: string };

/** Output on an open stream, from the kubelet to the API server and from there to the client. */
export interface ApiStream {
  readonly type: 'ApiStream';
  readonly id: string;
  readonly chunks: readonly OutputChunk[];
  /** The process waits for input. A real stream does not say so; the console stops its clock here. */
  readonly awaitsInput?: true;
  readonly end?: StreamEnd;
}

export type StreamInput =
  | { readonly kind: 'input'; readonly text: string }
  | { readonly kind: 'endOfInput' }
  /** Ctrl+C on a terminal. */
  | { readonly kind: 'interrupt' };

/** Input on an open stream, from the client to the API server and from there to the kubelet. */
export interface ApiStreamInput {
  readonly type: 'ApiStreamInput';
  readonly id: string;
  readonly input: StreamInput;
}

/** core/v1 PodLogOptions, with `sinceSeconds` and `sinceTime` as a time of the run. */
export interface LogOptions {
  readonly kind: 'log';
  readonly follow: boolean;
  readonly previous: boolean;
  readonly timestamps: boolean;
  readonly since: Micros | null;
  readonly tailLines: number | null;
  readonly limitBytes: number | null;
}

/** core/v1 PodExecOptions and PodAttachOptions. */
export interface SessionOptions {
  readonly kind: 'exec' | 'attach';
  /** Empty for `attach`. */
  readonly command: readonly string[];
  readonly stdin: boolean;
  readonly stdout: boolean;
  readonly stderr: boolean;
  readonly tty: boolean;
  /** The kubelet admits the session and ends it at once; see `TUNNEL_HEADER`. */
  readonly isDelegated?: true;
}

/** Only asks whether the kubelet would open a tunnel to the pod. */
interface PortForwardOptions {
  readonly kind: 'portForward';
}

/** The API server's request to a kubelet's own server. */
export interface KubeletRequest {
  readonly type: 'KubeletRequest';
  readonly id: string;
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly options: LogOptions | SessionOptions | PortForwardOptions;
}

export type KubeletResult =
  /** A complete log. */
  | { readonly kind: 'text'; readonly text: string }
  /** `ApiStream` messages follow. */
  | { readonly kind: 'stream' }
  | {
      readonly kind: 'rejected';
      readonly code: 400 | 401 | 403 | 404 | 405 | 500;
      readonly message: string;
    }
  /** The host is on, and its kubelet is stopped. */
  | { readonly kind: 'refused' }
  /** The kubelet has no serving certificate yet, or the API server does not trust it. */
  | { readonly kind: 'handshakeFailed'; readonly error: string }
  /** The host accepts the connection, and its kubelet is paused. */
  | { readonly kind: 'stalled' };

export interface KubeletResponse {
  readonly type: 'KubeletResponse';
  readonly id: string;
  readonly result: KubeletResult;
}

export interface KubeletHangUp {
  readonly type: 'KubeletHangUp';
  readonly id: string;
}

/**
 * An Orrery-only request header. A pod read with it also finds the components of the control plane,
 * which have logs but no stored pods.
 */
export const CONTROL_PLANE_HEADER = 'orrery-control-plane';

/**
 * An Orrery-only request header. The API server and the kubelet only admit the port forward or the
 * session, which the terminal then plays itself.
 */
export const TUNNEL_HEADER = 'orrery-tunnel';

/** True if the response is only the head of a watch or a stream. */
export function isStreamStart({ code, body }: Pick<ApiResponse, 'code' | 'body'>): boolean {
  return body === null && (code === 200 || code === 101);
}

/** Formats the path that the kubelet serves (pkg/kubelet/server/server.go). */
export function formatKubeletPath({ namespace, pod, container, options }: KubeletRequest): string {
  if (options.kind === 'portForward') return `/portForward/${namespace}/${pod}`;
  return `/${options.kind === 'log' ? 'containerLogs' : options.kind}/${namespace}/${pod}/${container}`;
}
