/**
 * What the rest of the kubelet exchanges with the container runtime. The runtime imports none of its
 * callers. It reports to them with `call` effects on the kubelet itself, which routes them by type.
 */

import type { Body, Micros } from '../../../base/kernel/types';
import type { NetworkRequest } from '../../../kube/component-base/networkRequests';
import type { OutputLine, ProgramRequest } from '../../shell/types';

export interface LogLine extends OutputLine {
  readonly at: Micros;
}

/** The newest lines of one container instance. */
export interface ContainerLog {
  readonly lines: readonly LogLine[];
  /** Number of older lines that were discarded. `dropped + lines.length` never shrinks. */
  readonly dropped: number;
}

export interface CommandRequest {
  /** The pod's UID. */
  readonly uid: string;
  readonly container: string;
  /** Chosen by the caller, and unique within the pod. */
  readonly id: string;
  readonly argv: readonly string[];
  readonly hasStdin?: boolean;
  readonly hasTty?: boolean;
  /** The kubelet is called with this body plus a `report` field: a `CommandCall`. */
  readonly notify: Body;
  /** For probes and hooks: one report at the end, and tools that are not simulated succeed. */
  readonly isBatch?: boolean;
  /** The command is killed after this time. */
  readonly timeout?: Micros;
}

export interface CommandReport {
  /** The output since the last report. */
  readonly output: readonly OutputLine[];
  /** Null while the command runs. It is 137 if its container ended or its time ran out. */
  readonly exitCode: number | null;
  /** The command waits for a line of input. */
  readonly wantsInput: boolean;
  readonly isTimedOut?: true;
  /** The exit code of a probe or hook rests on a tool or a file that is not simulated. */
  readonly isAssumed?: true;
}

export type CommandCall<Notify extends Body = Body> = Notify & { readonly report: CommandReport };

/** The kubelet is called with this when a process resolves a name, connects or sends a request. */
export interface NetworkCall {
  readonly type: 'NETWORK_CALL';
  /** The pod's UID. */
  readonly uid: string;
  readonly processId: string;
  readonly request: NetworkRequest & { readonly id: number };
}

/** The kubelet's machine is called with this when a process starts etcdctl or etcdutl. */
export interface ToolCall extends Pick<NetworkCall, 'uid' | 'processId'> {
  readonly type: 'TOOL_CALL';
  readonly request: ProgramRequest & { readonly id: number };
}

/** A connection that has reached a pod. */
export interface PodRequest {
  readonly port: number;
  /** The client's IP address, for the access log. */
  readonly from: string;
  /** For a probe, the only container that may be assumed to listen on every port. */
  readonly container?: string;
  /** Absent if the client only connects. */
  readonly http?: {
    readonly method: string;
    readonly path: string;
    readonly hostHeader: string;
    readonly userAgent: string;
    readonly isTls?: boolean;
  };
}
