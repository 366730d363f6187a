/**
 * The message protocol between the page and the worker. Only changes are sent, because playback
 * sends sixty frames a second and a branch shares its prefix with its parent.
 */

import type { CommandSearch } from '../../explain/why/types';
import type { FindRequest } from '../../find/request';
import type { SavedRun } from '../../migrations/savedRun';
import { applyPatch, createPatch, type Patch } from '../../player/patch';
import type { RunInput, UserAction } from '../../scenario/format/types';
import type { LabJob } from '../../scenario/grading/gradeLab';
import type { CursorMove, Frame, OpenOptions, OpenResult, QueryName, RunView } from './types';

/** A call from the page to the worker. */
export type WorkerCall =
  | { readonly call: 'open'; readonly input: RunInput; readonly options: OpenOptions }
  | { readonly call: 'seek'; readonly to: CursorMove; readonly within?: number }
  | { readonly call: 'query'; readonly name: QueryName; readonly request: unknown }
  | { readonly call: 'follow'; readonly newActions: readonly UserAction[]; readonly now: number }
  /** Checks that the worker is alive. */
  | { readonly call: 'ping' }
  /** Loads the code of all runs, so that they play without a network. */
  | { readonly call: 'prefetch' }
  /** Precomputes the run that will probably be opened next. */
  | { readonly call: 'precompute'; readonly input: RunInput }
  /**
   * For a find worker, which plays nothing: run one batch, or list the paths that a goal can
   * name.
   */
  | { readonly call: 'findBatch'; readonly request: FindRequest; readonly batch: number }
  | { readonly call: 'paths'; readonly request: FindRequest }
  /** For a grading worker, which plays nothing either. */
  | { readonly call: 'gradeLab'; readonly job: LabJob }
  | { readonly call: 'migrateRun'; readonly run: SavedRun };

export type WorkerRequest = WorkerCall & { readonly id: number };

export type WorkerReply =
  | { readonly id: number; readonly answer: unknown }
  | { readonly id: number; readonly error: string }
  /** More of the run opened by this call has been computed. */
  | { readonly id: number; readonly progress: WireRun }
  /** See `PlayerListener.onSearch`. */
  | { readonly id: -1; readonly search: CommandSearch | null }
  /** A sign of life. While the worker loads code, it may not be able to give another. */
  | { readonly id: -1; readonly isLoading: boolean };

export type WireOpenResult = Omit<OpenResult, 'run'> & { readonly run: WireRun };

interface WireRun {
  readonly patch: Patch | null;
}

/** Drops the values that the store can rebuild from the previous frame and a patch. */
export function toWireFrame(frame: Frame): Frame {
  const changed = frame.changed.map((change) =>
    change.patch === undefined ? change : { key: change.key, patch: change.patch },
  );
  const { own, other } = frame.compared ?? {};
  const compared = other && { ...(own && { own: toWireFrame(own) }), other: toWireFrame(other) };
  return { ...frame, changed, ...(compared && { compared }) };
}

/** Encodes each run view as a patch against the previous one. */
export class RunViewEncoder {
  private sent: RunView | null = null;

  pack(run: RunView): WireRun {
    const patch = createPatch(this.sent, run);
    this.sent = run;
    return { patch };
  }
}

/** Decodes run views. It must receive every one, in order. */
export class RunViewDecoder {
  private received: RunView | null = null;

  unpack({ patch }: WireRun): RunView {
    const base = this.received;
    // The encoder used the same base, or sent the whole run if there was none.
    this.received = (patch === null ? base : applyPatch(base, patch)) as RunView;
    return this.received;
  }
}

/**
 * Result fields with a `bytes` buffer were packed for this message only, so they are transferred
 * instead of copied.
 */
export function getTransferables(answer: unknown): ArrayBuffer[] {
  if (typeof answer !== 'object' || answer === null || Array.isArray(answer)) return [];
  return Object.values(answer).flatMap((field) =>
    field?.bytes instanceof ArrayBuffer ? [field.bytes] : [],
  );
}
