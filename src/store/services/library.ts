import type { Appearance } from '../../components/etcd/types';
import type { Lang } from '../../i18n/text';
import type { Bilingual, Scenario } from '../../scenario/types';

/** The shipped scenarios: a list of what there is, in the order of the catalogue, and each one by its id. */

export interface Library {
  /** One entry for each; read once. */
  list(): Promise<readonly CatalogueEntry[]>;
  /** The scenario itself; null = there is none of this name. */
  find(id: string): Promise<Scenario | null>;
  /** Its first picture; null = there is none of this name. */
  picture(id: string): Promise<Picture | null>;
  /** Its file as it is written. */
  text(id: string): Promise<string | null>;
}

/** What lists of scenarios show of one, so that no list needs the scenarios themselves. */
export interface CatalogueEntry extends Pick<Scenario, 'id' | 'title' | 'summary' | 'minutes'> {
  /** What its lesson asks first; null = nothing. */
  readonly question: Bilingual | null;
  /** Of the path's first lesson: what is typed first in its run. */
  readonly command?: string;
  /** Codes of the study note's claims that its lesson shows, each with the first such step, counted from 1. */
  readonly notes: Readonly<Record<string, number>>;
  /** A cluster to play with: it has no lesson and is on no path. */
  readonly isExample?: boolean;
}

/** What somebody sees of a lesson before it begins: a real instant of its own run, drawn while the page is built. */
export type Picture =
  /** The lesson's figure as its first step leaves it, as SVG in each language and room. */
  | {
      readonly kind: 'figure';
      readonly drawn: Readonly<Record<Lang, Drawn>>;
      /** Of a lesson with a `command`: the whole cluster as that finds it. */
      readonly overview?: Readonly<Record<Lang, Drawn>>;
    }
  /** A lesson that is told beside the panels has its poster, small and without words. */
  | { readonly kind: 'mini'; readonly layout: MiniLayout };

type Drawn = Readonly<Record<PictureRoom, string>>;

/** What it is drawn for, on a desk and on a phone, so that its letters keep their size. CSS pixels. */
export const PICTURE_ROOMS = {
  wide: { width: 800, height: 408 },
  narrow: { width: 390, height: 556 },
} as const;
export const OVERVIEW_ROOMS = {
  wide: { width: 856, height: 360 },
  narrow: { width: 358, height: 312 },
} as const;
export type PictureRoom = keyof typeof PICTURE_ROOMS;

/** The marks of a poster: a ring of members and the last entries of their logs, or the nodes of a laboratory. */
export interface Point {
  readonly x: number;
  readonly y: number;
}
export interface MiniMember extends Point {
  readonly key: string;
  readonly name: string;
  readonly appearance: Appearance;
  /** Its term; '' = it has none. */
  readonly text: string;
}
export interface MiniCell {
  readonly key: string;
  readonly x: number;
  readonly y: number;
  readonly term: number;
  readonly isCommitted: boolean;
}
export interface MiniLayout {
  readonly ground: number;
  readonly members: readonly MiniMember[];
  readonly links: readonly { readonly key: string; readonly from: Point; readonly to: Point }[];
  /** The cut as a line across the ground, and the ground on the first side of it. */
  readonly cut: {
    readonly from: Point;
    readonly to: Point;
    readonly side: readonly Point[];
  } | null;
  readonly cells: readonly MiniCell[];
  readonly cellSize: { readonly width: number; readonly height: number };
  /** The commit stair as an SVG path; '' = nothing is committed in view. */
  readonly stair: string;
}

/** All posters have the same size. */
export const miniSize = { width: 288, height: 162 } as const;
