/** Captions say what a picture shows while a touch plays, and set the pace at which it plays. */

import type { LocalizedText } from '../../i18n/text';
import type { PanelName } from '../../scenario/panels';
import type { UserAction } from '../../scenario/types';
import type { RunHistory } from '../../sim/cluster/contract';
import type { SimEvent } from '../../sim/kernel/types';

/** One moment of a run that is worth seeing. It is current until the next one. */
export interface Caption {
  /** The cursor from which it is true. Captions of one cursor are shown in their order. */
  readonly at: number;
  readonly eventCount: number;
  /** What happens, for a picture or a statechart that draws it, such as `filter`. */
  readonly kind: string;
  /** Without a sentence, the previous one stays, and the caption only changes the pace. */
  readonly sentence?: LocalizedText;
  /** The entities that the sentence speaks of, which the picture keeps bright. */
  readonly subjects?: readonly string[];
  /** Plain values for the picture, such as the two ends and the label of a message. */
  readonly details?: Readonly<Record<string, unknown>>;
  /** The screen seconds for which simulated time stands still at first. */
  readonly holdSeconds: number;
  /** Simulated seconds per screen second after that. At `rest`, nothing more is expected. */
  readonly speed: number | 'rest';
  /** A wait that begins here, with the time at which it is due. */
  readonly countdown?: { readonly name: LocalizedText; readonly until: number };
  /** What the run has now shown, such as `leaderReplaced`. It ticks the try that names it. */
  readonly outcomes?: readonly string[];
}

/**
 * Writes the captions of one picture from a run's events. Its state is immutable, so that a branch
 * continues from its parent's.
 */
export interface Narrator<State> {
  readonly initialState: State;
  /**
   * How long before its event a caption may be dated, as one for the sending of a message is.
   * Playback stays this far behind the events that have been read.
   */
  readonly lookaheadMicros: number;
  /** The speed at `rest` in a scenario with tries. The default is 1 with Kubernetes, or else 0.1. */
  readonly restSpeed?: number;
  /** Called for every event in order. It returns the same state for an event that is routine. */
  read(state: State, event: SimEvent, context: NarratorContext): State;
}

export interface NarratorContext {
  /** `worldAt` replays events, so it is for rare ones. */
  readonly history: RunHistory;
  /** The user's action that the event performs, if it is one. */
  readonly userAction: UserAction | null;
  /** By default, the caption's cursor is just after the event, or after all of an action's instant. */
  add(caption: Omit<Caption, 'at' | 'eventCount'> & { readonly at?: number }): void;
}

/** The caption at the cursor. */
export interface ShownCaption {
  readonly caption: Caption;
  /** The share of `holdSeconds` that has passed, from 0 to 1. It is 1 in a still. */
  readonly progress: number;
}

export interface CaptionRequest {
  readonly panel: PanelName;
  /** The caller has the captions up to this time already. */
  readonly after: number;
  /** The time up to which the run is to be computed and read. */
  readonly until: number;
}

export interface CaptionBatch {
  readonly captions: readonly Caption[];
  /** How far the run has been read. Within `lookaheadMicros` before it, captions may be missing. */
  readonly readUntil: number;
  readonly lookaheadMicros: number;
  readonly restSpeed: number;
}
