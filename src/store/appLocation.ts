/** The current page and its route, as resolved from the URL. */

import type { Origin } from '../migrations/findRevision';
import type { AssignmentRoute, LinkProblem } from '../protocols/link/link';
import type { PanelName } from '../scenario/format/panels';
import type { ExperimentSetting, RunInput } from '../scenario/format/types';
import type { BranchSet } from './branches';

/** The source of a run: a bundled scenario, a document in the link, or a live run on a server. */
export type RunRoute =
  | { readonly kind: 'scenario'; readonly id: string }
  | { readonly kind: 'custom'; readonly document: unknown; readonly storedAs?: string }
  | { readonly kind: 'live'; readonly token: string; readonly document: unknown };

/** The home page. */
export const CLUSTER_PAGE = {
  link: '#/',
  title: { en: 'Live cluster', ko: '라이브 클러스터' },
} as const;

/** The home page's list of stories and examples. */
export const STORIES_PAGE = { link: '#/stories', title: { en: 'Stories', ko: '이야기' } } as const;

export const PENDING_PAGE = {
  link: '#/why-pending',
  title: { en: 'Why is my pod Pending?', ko: '내 파드는 왜 Pending일까요?' },
} as const;

export const FAILURES_PAGE = {
  link: '#/failures',
  title: { en: 'What still works if this is down?', ko: '이것이 멈춰도 동작하는 것은?' },
} as const;

/** The home page's tab for the user's app, before one runs in it. */
export const OWN_APP_PAGE = {
  link: '#/own-app',
  title: { en: 'Your own app', ko: '내 앱' },
} as const;

export const BUILDER_PAGE = {
  link: '#/build',
  title: { en: 'Build a cluster', ko: '클러스터 만들기' },
} as const;

/** The builder, opened with the lesson template. */
export const NEW_LESSON_PAGE = {
  link: '#/write-a-lesson',
  title: { en: 'Write a lesson', ko: '레슨 만들기' },
} as const;

export const TALK_PAGE = {
  link: '#/talk',
  title: { en: 'Build a talk', ko: '강의 만들기' },
} as const;

export const COURSE_PAGE = { link: '#/course', title: { en: 'Course', ko: '코스' } } as const;

export const NOTES_PAGE = { link: '#/notes', title: { en: 'Notes', ko: '노트' } } as const;

export const LEVELS_PAGE = {
  link: '#/levels',
  title: { en: 'Levels', ko: '레벨' },
} as const;

/** Has the levels and the labs, and opens on the levels. */
export const PRACTICE_PAGE = {
  link: LEVELS_PAGE.link,
  title: { en: 'Practice', ko: '연습' },
} as const;

export const INSTRUCTORS_PAGE = {
  link: '#/instructors',
  title: { en: 'For instructors', ko: '강사용' },
} as const;

export const LABS_PAGE = {
  link: '#/labs',
  title: { en: 'Labs and guides', ko: '실습·가이드' },
} as const;

/** A shipped lab, or a scenario document with a `lab` section. */
export type LabSource =
  | Exclude<RunRoute, { readonly kind: 'live' | 'scenario' }>
  | {
      readonly kind: 'lab';
      readonly id: string;
      /** Chooses the revision, unless the student has work on another and `isAttempt` is unset. */
      readonly origin?: Origin;
      readonly isAttempt?: boolean;
    };

/** A dialog, so it has no link. */
export const FIND_DIALOG = { title: { en: 'Find a run', ko: '실행 찾기' } } as const;

/** When the actions run that an earlier release saved, in microseconds. A notice names those that fail. */
type OlderActionTimes = readonly number[];

export type AppLocation =
  /** The URL has not been read yet. */
  | { readonly page: 'opening' }
  | { readonly page: 'talk'; readonly payload: string; readonly notice: LinkNoticeData | null }
  | { readonly page: 'home'; readonly notice: LinkNoticeData | null }
  | {
      readonly page:
        | 'pending'
        | 'build'
        | 'labs'
        | 'exam'
        | 'levels'
        | 'instructors'
        | 'hard-way'
        | 'stories'
        | 'own-app';
      readonly notice: LinkNoticeData | null;
    }
  | { readonly page: 'course'; readonly topic: string; readonly notice: LinkNoticeData | null }
  | {
      readonly page: 'notes';
      /** The id of a part or section, `terms` for the index, or '' for the top. */
      readonly section: string;
      /** The link parameter `set`, which plays the section's figure. */
      readonly setting: string | undefined;
      readonly notice: LinkNoticeData | null;
    }
  | {
      /** A lab's page opens its own run. */
      readonly page: 'lab';
      readonly source: LabSource;
      readonly seed: number | undefined;
      /** The packed actions of an attempt to replay. */
      readonly attempt: unknown;
      /** The attempt's time, in simulated microseconds. */
      readonly at: number | undefined;
      /** The attempt's fingerprint at that time, if the link has one. */
      readonly fingerprint?: string;
      readonly olderActionTimes?: OlderActionTimes;
      readonly notice: LinkNoticeData | null;
    }
  | {
      readonly page: 'assignment';
      readonly address: AssignmentRoute;
      readonly notice: LinkNoticeData | null;
    }
  | {
      readonly page: 'review' | 'self-test';
      /** The chapter's slug. */
      readonly chapter: string;
      readonly notice: LinkNoticeData | null;
    }
  | {
      readonly page: 'stage';
      readonly route: RunRoute;
      /** Which view settings the link specified, so that links made from here include them too. */
      readonly explicit: ExplicitViewParams;
      /** The panels that the link names. If absent, the scenario's are used. */
      readonly panels?: readonly PanelName[];
      /** The home page has opened the run, at its own address. */
      readonly isHome?: true;
      /** The first panel is a lesson's picture, which is shown alone and not inside the map. */
      readonly showsPicture?: boolean;
      readonly notice: LinkNoticeData | null;
      /** The 0-based lesson step from which Explore was opened, if any. */
      readonly fromLessonStep?: number;
      readonly whatIf?: WhatIf;
      readonly olderActionTimes?: OlderActionTimes;
    }
  | {
      /** The run on the lesson page. */
      readonly page: 'lesson';
      readonly route: RunRoute;
      readonly explicit: ExplicitViewParams;
      /** 0-based. One past the last step is the summary. */
      readonly step: number;
      /** The user is returning to this step, so its end is shown. */
      readonly isReturn?: true;
      /** It may belong to another step, which then is as it was left. */
      readonly trial?: Trial | undefined;
      readonly variation?: Variation | undefined;
      readonly notice: LinkNoticeData | null;
    };

/** A detour from a lesson's step, on the stage. It shows the step's figure, and leads back. */
export interface WhatIf {
  /** The lesson's own run, which the way back opens again. */
  readonly lesson: RunInput;
  readonly step: number;
  /** Set if the open run is that of an experiment's setting. */
  readonly trial?: Trial | undefined;
  /** The figure's layers, if not the step's. */
  readonly layers?: readonly string[];
  /** When the step ends without the user's actions. Older links do not say. */
  readonly endsAt?: number | undefined;
  /** Set if Run in this section of the notes has opened the what-if. The way back leads there. */
  readonly notesSection?: string | undefined;
  /** The lesson as it was left. A what-if that a link has opened leads to the step's end. */
  readonly left?: {
    readonly place: Extract<AppLocation, { readonly page: 'lesson' }>;
    readonly branchSet: BranchSet;
  };
}

/** An experiment that a link has reduced to some of its controls, without its goals. */
export interface Variation {
  /** The link's trial, whose setting fixes the other controls. */
  readonly trial: Trial;
  /** The names of the free controls. */
  readonly free: readonly string[];
}

/** What the user has chosen in an experiment. At the summary, it opens the dial. */
export interface Trial {
  readonly step: number;
  readonly setting: ExperimentSetting;
  /**
   * Not run yet; run by the user; run by "Show me"; the new case before its run, and with it; or
   * run, with the rule above it.
   */
  readonly phase: 'set' | 'run' | 'show' | 'ask' | 'answer' | 'rule';
  /** In the phase `answer`, the index of the option that the user or the class has predicted. */
  readonly guess?: number;
  /** In the phase `rule`, set if the new case stays in the picture. */
  readonly followsNewCase?: true;
  /** In the phase `set`, the index of the control on which a class votes. */
  readonly votedControl?: number;
  /** In the phase `run`, set if a class has voted for the setting. */
  readonly isVoted?: true;
}

export interface ExplicitViewParams {
  readonly lang: boolean;
  readonly theme: boolean;
  readonly rate: boolean;
}

/** A problem with the link that opened this page. */
export type LinkNoticeData =
  | FingerprintMismatch
  /** `also` is what else is wrong with the link. */
  | { readonly kind: 'version'; readonly note: VersionNote; readonly also: LinkNoticeData | null }
  /** The link's scenario could not be fetched. */
  | { readonly kind: 'unfetched' }
  /** The address names an own app that this browser does not have. */
  | { readonly kind: 'missingApp' }
  /** The link asks for something that the run does not have; the nearest match is shown. */
  | { readonly kind: 'adjusted'; readonly adjustments: readonly LinkAdjustment[] }
  | { readonly kind: 'missing'; readonly id: string; readonly similarIds: readonly string[] }
  | {
      readonly kind: 'broken';
      readonly problems: readonly LinkNoticeProblem[];
      readonly raw: string;
      readonly adjustments?: readonly LinkAdjustment[];
    };

/** The link or its document was made for an earlier version of Orrery or of a lesson. */
export interface VersionNote {
  readonly reason:
    | 'ambiguousStep'
    | 'archivedLesson'
    | 'revisedLesson'
    | 'earlierEdition'
    | 'unknownEdition'
    | 'firstUnreadStep'
    | 'newPlayground'
    | 'olderLink'
    | 'olderLab'
    | 'olderStart'
    | 'unknownRevision'
    | 'replacedStep';
  /** A link to the version that is not shown. */
  readonly otherLink?: string;
}

export interface LinkAdjustment {
  /** The link parameter: time, event number, step number, step id, setting, free controls, focus, branch, or compared branch. */
  readonly part: 't' | 'k' | 'step' | 's' | 'set' | 'vary' | 'f' | 'b' | 'd';
  readonly requested: string;
  /** Empty if nothing replaced it. */
  readonly used: string;
}

/** The local replay does not match the link's fingerprint. */
export interface FingerprintMismatch {
  readonly kind: 'mismatch';
  /** The engine version that made the link; '' if unknown. */
  readonly engine: string;
  readonly localEngine: string;
  /** The link's moment, in simulated microseconds. */
  readonly at: number;
  /** Whether that is the link's `t`. A link may have only an event number. */
  readonly isAtLinkedTime: boolean;
  /** The link has no actions, so their loss would explain the difference. */
  readonly mayBeCutShort: boolean;
  /** The link's fingerprint, and the replay's. */
  readonly expected: string;
  readonly actual: string;
  /** Whether the link has checkpoints on the way to its moment. */
  readonly hasChecksums: boolean;
  /**
   * The simulated times between which the replay diverges from the checkpoints; null if it matches
   * all of them.
   */
  readonly divergence: { readonly from: number; readonly to: number } | null;
  readonly adjustments: readonly LinkAdjustment[];
}

export interface LinkNoticeProblem {
  readonly kind: LinkProblem['kind'] | 'actionLimit';
  /** The link parameter. */
  readonly part: string;
  /** The parser's message, in English. */
  readonly detail: string;
}
