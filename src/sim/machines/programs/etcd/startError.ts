/** The fatal error of a simulated etcd that fails at startup, for example on invalid flags. */

import type { Micros } from '../../../base/kernel/types';

export const BAD_FLAGS = 'failed to verify flags';
export const LISTENER_FAILED = 'listener failed';

/** `stage` is the `msg` of the last log line, and the message is its `error`. */
export class StartError extends Error {
  readonly stage: string;
  /** The lines that etcd logs before that one. */
  warnings: readonly string[] = [];
  /** How long etcd has waited for peers that did not answer. */
  waited: Micros = 0;
  constructor(message: string, stage = 'discovery failed') {
    super(message);
    this.stage = stage;
  }
}
