/**
 * What travels between the page and the worker. Of what the other end has, only the changes are sent: a run that
 * plays sends sixty frames a second, and a branch shares its past with the run that it left.
 */

import type { RunInput, UserAction } from '../scenario/types';
import type { Ask } from '../search/question';
import { type Patch, patched, patchOf } from './patch';
import type { Frame, Move, Opened, Opening, QueryName, RunView } from './types';

export type Call =
  | { readonly call: 'open'; readonly input: RunInput; readonly opening: Opening }
  | { readonly call: 'seek'; readonly to: Move; readonly within?: number }
  | { readonly call: 'query'; readonly name: QueryName; readonly ask: unknown }
  | { readonly call: 'follow'; readonly done: readonly UserAction[]; readonly now: number }
  /** Asks whether anybody is there. */
  | { readonly call: 'ping' }
  /** Computes what will probably be opened next. */
  | { readonly call: 'foresee'; readonly input: RunInput }
  /** Of a worker that searches and plays nothing: one expedition, and what a question can name. */
  | { readonly call: 'explore'; readonly ask: Ask; readonly expedition: number }
  | { readonly call: 'paths'; readonly ask: Ask };

export type Request = Call & { readonly id: number };

export type Reply =
  | { readonly id: number; readonly answer: unknown }
  | { readonly id: number; readonly error: string }
  /** The run that was opened with this call has grown. */
  | { readonly id: number; readonly grown: WireRun };

export type WireOpened = Omit<Opened, 'run'> & { readonly run: WireRun };

interface WireRun {
  /** Names of the branches, in order. */
  readonly names: readonly string[];
  readonly patch: Patch | null;
}

/** A frame without what the store makes of the frame before. */
export function lean(frame: Frame): Frame {
  const changed = frame.changed.map((change) =>
    change.patch === undefined ? change : { key: change.key, patch: change.patch },
  );
  return { ...frame, changed };
}

/** The sending end. */
export class Sender {
  private sent: RunView | null = null;

  pack(run: RunView): WireRun {
    const names = Object.keys(run.timelines);
    const patch = patchOf(baseOf(this.sent, names), run);
    this.sent = run;
    return { names, patch };
  }
}

/** The receiving end; it has to hear everything, in order. */
export class Receiver {
  private heard: RunView | null = null;

  unpack({ names, patch }: WireRun): RunView {
    const base = baseOf(this.heard, names);
    // The sender has made the patch from the same base, and of a whole run where there is none.
    this.heard = (patch === null ? base : patched(base, patch)) as RunView;
    return this.heard;
  }
}

/** What both ends know: a branch that is new to them begins like the one that was looked at. */
function baseOf(run: RunView | null, names: readonly string[]): RunView | null {
  if (run === null) return null;
  const [shown] = Object.values(run.timelines);
  const timelines = names.flatMap((name) => {
    const timeline = run.timelines[name] ?? shown;
    return timeline === undefined ? [] : [[name, timeline] as const];
  });
  return { ...run, timelines: Object.fromEntries(timelines) };
}

/** Fields of an answer that have `bytes` were packed for this one journey: they are handed over, not copied. */
export function handedOver(answer: unknown): ArrayBuffer[] {
  if (typeof answer !== 'object' || answer === null || Array.isArray(answer)) return [];
  return Object.values(answer).flatMap((field) =>
    field?.bytes instanceof ArrayBuffer ? [field.bytes] : [],
  );
}
