/** A slide of the first hour: one run on a live picture, with a few steps that share it. */

import type { LocalizedText } from '../../../i18n/text';
import type { ObjectSource } from '../../../scenario/panel';
import type { PanelName } from '../../../scenario/panels';
import type { AnyAction } from '../../../sim/cluster/dispatch';

export interface Slide {
  /** Set if the slide starts a chapter: that chapter's index in `FIRST_HOUR.chapters`. */
  readonly opens?: number;
  /** Names the slide in menus, plans and handouts. */
  readonly title: LocalizedText;
  /** A scenario document. The slide opens at its poster. */
  readonly scenario: Readonly<Record<string, unknown>>;
  readonly panel: PanelName;
  /** The actions whose handles a student sees, such as `crash`. */
  readonly handles: readonly string[];
  /** Whether the gesture of a later step may come early, and then stays in the run. */
  readonly isAnyOrder?: true;
  readonly steps: readonly SlideStep[];
}

/** In a step's texts, code is in backticks and new terms are in asterisks. */
export interface SlideStep {
  readonly id: string;
  readonly sentence: LocalizedText;
  /** What to do, or with `options` what to predict. It follows the sentence, in bold. */
  readonly task: LocalizedText;
  /** Makes the step a prediction. After any answer, the page performs the gesture. */
  readonly options?: readonly SlideOption[];
  /** Only a prediction can do without one. */
  readonly gesture?: Gesture;
  /** Finding the handle is the task, so no halo gives it away at first. */
  readonly invitesLate?: true;
  /** What to say while the gesture plays, by the kind of caption. Other captions have no words. */
  readonly captions?: Readonly<Record<string, LocalizedText>>;
  /** The closing sentence. A function takes its names and numbers from the run. */
  readonly result: LocalizedText | ((objects: ObjectSource) => LocalizedText);
  /** Shows the panel's statechart or table, which the step speaks of. */
  readonly hasCompanion?: true;
  /** What an operator would type. */
  readonly commands?: readonly string[];
}

export interface SlideOption {
  readonly text: LocalizedText;
  /** The `data-entity` of the mark that stands for the option. A step's options all have one, or none. */
  readonly entity?: string;
  /** Why a wrong option is wrong. The step's result explains the right one. */
  readonly because?: LocalizedText;
  readonly isRight?: true;
}

export interface Gesture {
  /** Returns what "Show me" does in the run as it stands. */
  readonly find: (objects: ObjectSource) => Touch;
  /** A touch counts if its action has these fields, and leads to the outcome. */
  readonly accepts: AnyAction;
  /** The kind or outcome of the caption that shows the step's result. */
  readonly outcome: string;
  /** The step ends at that caption, and the run must pause there. Otherwise it ends at rest. */
  readonly pauses?: true;
}

export interface Touch {
  /** The `data-handle` that performs the action. The gesture of a prediction may have none. */
  readonly handle?: string;
  readonly action: AnyAction;
}
