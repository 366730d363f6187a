/** Where in the product the viewer is, as the link said. */
import type { PanelName } from '../scenario/panels';

/** What is on the stage: a shipped scenario, a document that came in the link, or a run that goes on elsewhere. */
export type StageRoute =
  | { readonly kind: 'scenario'; readonly id: string }
  | { readonly kind: 'custom'; readonly document: unknown }
  | { readonly kind: 'live'; readonly token: string; readonly document: unknown };

export const PENDING = {
  link: '#/why-pending',
  title: { en: 'Why is my pod Pending?', ko: '내 파드는 왜 Pending일까요?' },
} as const;

export const BUILDER = {
  link: '#/build',
  title: { en: 'Build a cluster', ko: '클러스터 만들기' },
} as const;

/** The builder with a lesson that already plays. */
export const NEW_LESSON = {
  link: '#/write-a-lesson',
  title: { en: 'Write a lesson', ko: '레슨 만들기' },
} as const;

/** A dialog, so it has no link. */
export const FIND = { title: { en: 'Find a run', ko: '실행 찾기' } } as const;

export type Place =
  /** The link has not been read yet. */
  | { readonly page: 'opening' }
  | { readonly page: 'gallery'; readonly notice: Notice | null }
  | { readonly page: 'pending' | 'build'; readonly notice: Notice | null }
  | {
      readonly page: 'stage';
      readonly route: StageRoute;
      /** What the link said about the view, so that links made from here say it too. */
      readonly explicit: Explicit;
      /** Panels that the link names; absent = those of the scenario. */
      readonly panels?: readonly PanelName[];
      readonly notice: Notice | null;
      /** The lesson's step from which one came to look closer, counted from 0; absent = one came another way. */
      readonly cameFrom?: number;
    }
  | {
      /** The same run as a lesson: one sentence, one picture, one thing that moves. */
      readonly page: 'lesson';
      readonly route: StageRoute;
      readonly explicit: Explicit;
      /** Counted from 0; the one behind the last is the lesson's end. */
      readonly step: number;
      /** One comes back to it: it is shown as it ended. */
      readonly isReturn?: true;
      readonly notice: Notice | null;
    };

export interface Explicit {
  readonly lang: boolean;
  readonly theme: boolean;
  readonly rate: boolean;
}

/** What was wrong with the link that led here. */
export type Notice =
  | Mismatch
  /** What the link names could not be fetched. */
  | { readonly kind: 'unfetched' }
  /** The link asks for what this run does not have; the nearest stands on the stage. */
  | { readonly kind: 'adjusted'; readonly clamps: readonly Clamp[] }
  | { readonly kind: 'missing'; readonly id: string; readonly near: readonly string[] }
  | {
      readonly kind: 'broken';
      readonly problems: readonly NoticedProblem[];
      readonly raw: string;
      readonly clamps?: readonly Clamp[];
    };

export interface Clamp {
  /** The part of the link: a time, a step, a focus, a branch, a branch beside. */
  readonly part: 't' | 'step' | 'f' | 'b' | 'd';
  readonly asked: string;
  /** '' = nothing in its place. */
  readonly instead: string;
}

/** A link's proof does not fit: the replay here is not the run that the link was made from. */
export interface Mismatch {
  readonly kind: 'mismatch';
  /** Engine that made the link; '' = it does not say. */
  readonly engine: string;
  readonly own: string;
  /** Moment of the link, virtual microseconds. */
  readonly at: number;
  /** Fingerprint in the link, and the one of the replay. */
  readonly said: string;
  readonly found: string;
  /** The link holds the way to its moment. */
  readonly hasWay: boolean;
  /** Virtual times between which the replay leaves the recorded way; null = it follows it to its end. */
  readonly departs: { readonly from: number; readonly to: number } | null;
}

export interface NoticedProblem {
  readonly kind: 'truncated' | 'tampered' | 'oversized' | 'newer' | 'invalid';
  /** The part of the link. */
  readonly part: string;
  /** The reader's own words, in English. */
  readonly detail: string;
}
