/** What a link holds: a route, and the parameters of a moment. */

import type { LinkProblem } from './payload';
import type { LinkStory } from './story';

export interface Link {
  readonly route: Route;
  readonly view: LinkViewState;
  /** Parameters that this version does not know, kept verbatim. Absent if there are none. */
  readonly others?: Readonly<Record<string, string>>;
  /** Set if the route would open another cluster without `view.revision`. It is not in the URL. */
  readonly needsRevision?: true;
  /** Set if the route would open other steps without `view.edition`. It is not in the URL. */
  readonly needsEdition?: true;
}
export type Route =
  | { readonly kind: 'home' }
  /** The tool that explains why a pod is Pending. Its input is never part of a link. */
  | { readonly kind: 'pending' }
  /** The scenario builder. `text` is a draft carried in the link, including its comments. */
  | {
      readonly kind: 'build';
      readonly text?: string;
      readonly isNewLesson?: true;
      readonly isNewLab?: true;
    }
  /** A chapter's summary, or its self-test. */
  | { readonly kind: 'review' | 'self-test'; readonly chapter: string }
  /** The course. `topic` chooses the lessons to show, and may be ''. */
  | { readonly kind: 'course'; readonly topic: string }
  /** The notes. `section` is the id of a part or section, or '' for the top. */
  | { readonly kind: 'notes'; readonly section: string }
  /** The lists of labs, levels and stories, exam practice, and the instructors' page. */
  | { readonly kind: 'labs' | 'levels' | 'exam' | 'instructors' | 'hard-way' | 'stories' }
  /** The choice of an own app, or with `storedAs` a run of one that this browser has stored. */
  | { readonly kind: 'own-app'; readonly storedAs?: string | undefined }
  | { readonly kind: 'lab'; readonly id: string }
  | AssignmentRoute
  /** A talk, or the talk builder if the payload is ''. */
  | { readonly kind: 'talk'; readonly payload: string }
  | { readonly kind: 'scenario'; readonly id: string }
  /** A scenario document carried in the link. */
  | {
      readonly kind: 'custom';
      readonly document: unknown;
      /** The id under which this browser stores an own app's document. See `formatAddress`. */
      readonly storedAs?: string;
    }
  /** The run of the server that served the page, available to anyone with the token. */
  | { readonly kind: 'live'; readonly token: string }
  | { readonly kind: 'unknown'; readonly path: string };

/** A page for assignments. It decodes its own payload, which is '' if there is none. */
export interface AssignmentRoute {
  readonly kind: 'assign' | 'assignment' | 'hand-in' | 'grade';
  readonly payload: string;
}

export interface LinkViewState {
  /** Model time in microseconds. */
  readonly t?: number;
  /** Number of events delivered; takes precedence over `t` unless the run has changed. */
  readonly k?: number;
  /** How far the user has extended the run, in microseconds. */
  readonly until?: number;
  readonly seed?: number;
  /** One-based lesson screen. An answer counts as a separate screen. */
  readonly step?: number;
  /** The step as the page numbers it: `4`, or `4a` for its answer. Takes precedence over `step`. */
  readonly number?: string;
  /** The `id` of a lesson step. Takes precedence over `number` and `step`. */
  readonly stepId?: string;
  /** The edition of the shipped lesson, to which the step belongs. */
  readonly edition?: string;
  /**
   * Set if the step is where a student stopped. The current edition then opens at the first step
   * that they have not read.
   */
  readonly resumes?: true;
  /** The setting of the step's experiment, as in `effect.NoExecute,toleration.none,run`. */
  readonly trial?: string;
  /** The experiment's free controls, as in `effect,toleration`. The others keep their values. */
  readonly varied?: string;
  /** Panels from left to right. */
  readonly panels?: readonly string[];
  /** The active tab of a panel that has several. */
  readonly tab?: string;
  /**
   * Id of the request shown in the pipeline panel; `option` is the `--flag=value` that it is
   * compared under.
   */
  readonly request?: string;
  readonly option?: string;
  /** Id of the workload to draw, if the focus does not determine it. */
  readonly workload?: string;
  /** From older links, which showed this object's sequence diagram. It is selected instead. */
  readonly followed?: string;
  /** Opens the failure table: a number of instances, and perhaps a cell, as in `3/etcd/write`. */
  readonly failures?: string;
  readonly focus?: string;
  readonly lang?: 'en' | 'ko';
  readonly theme?: 'light' | 'dark' | 'projector';
  /** Simulated seconds per real second, or `events` to play event by event. */
  readonly rate?: number | 'events';
  /** Opens the run without its lesson. */
  readonly free?: true;
  /** Makes the link a what-if of its step, which ends at this time without the user's actions. */
  readonly stepEnd?: number;
  /** The section of the notes to which a what-if leads back. */
  readonly notesSection?: string;
  /** User actions as plain data; the caller validates them. */
  readonly actions?: unknown;
  /** The trace's fingerprint at the linked moment; `engine` is the version that computed it. */
  readonly fingerprint?: string;
  readonly engine?: string;
  /** For a link to a whole run, which opens at its start: the fingerprint of a later moment. */
  readonly check?: LinkCheck;
  /** The revision of the shipped lab or starting cluster. */
  readonly revision?: string;
  /**
   * Checksums along the run up to the linked moment, which let a replay locate where it diverges.
   */
  readonly checksums?: string;
  /** Letter of the active branch; `beside` is what it is compared with. */
  readonly branch?: string;
  readonly beside?: string;
  /** Times of bookmarks, microseconds. */
  readonly bookmarks?: readonly number[];
  /** Bookmark names in the same order; '' if unnamed. */
  readonly bookmarkNames?: readonly string[];
  /** Without a moment, the run plays from its first action. */
  readonly story?: LinkStory;
}

export interface LinkCheck {
  readonly at: number;
  /** Absent if the moment is between two events. */
  readonly eventCount?: number;
  readonly fingerprint: string;
}

export interface ParsedLink {
  readonly link: Link;
  /** The parts that could not be parsed. The rest of the link is still valid. */
  readonly problems: readonly LinkProblem[];
}
