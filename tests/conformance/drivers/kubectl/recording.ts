/** The format of a recorded kubectl session, as the vectors' README defines it. */

import type { KubeObject } from '../../../../src/sim/kube/api/types';

export const SECOND = 1_000_000;

export interface Recording {
  readonly name?: string;
  readonly setup?: readonly KubeObject[];
  /** What pods do beyond the usual, in prose. */
  readonly played?: string;
  /** The time from one command to the next, if the recording's own ages show a slow host. */
  readonly secondsPerStep?: number;
  readonly steps: readonly RecordedStep[];
}

/** One command of a recording. */
export interface RecordedStep {
  readonly run: string;
  readonly files?: Readonly<Record<string, string>>;
  readonly stdin?: string;
  /** What must have happened before the command, in prose. */
  readonly wait?: string;
  readonly played?: string;
  readonly stdout?: string;
  readonly stderr?: string;
  /** Null for a watch, which was stopped once its output ended. */
  readonly exit: number | null;
  readonly meanwhile?: readonly RecordedStep[];
}

export interface CommandOutput {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number | null;
}

export interface StepOutput extends CommandOutput {
  readonly meanwhile: readonly CommandOutput[];
}

/** Whether a file is a recorded kubectl session, regardless of its folder. */
export function isRecording(file: unknown): file is Recording {
  const { client, steps } = (file ?? {}) as { readonly client?: unknown; readonly steps?: unknown };
  return typeof client === 'string' && Array.isArray(steps);
}
