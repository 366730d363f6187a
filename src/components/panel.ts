import type { ComponentType } from 'react';
import type { ViewObject } from './list';
import type { FlightView } from './network/types';
import type { ClusterSpec } from './spec';

/**
 * What a panel says of itself: where it may stand, and how much room it needs. The stage lays out any set of
 * them, so a panel knows no other one. It is one record in its component's `page` folder and one line in
 * `panels.ts`.
 */
export interface Panel<Name extends string = string> extends Part {
  /** As scenarios write it. */
  readonly name: Name;
  /** As links write it, where that is shorter. */
  readonly short?: string;
  /** `main` = has a column of its own, `side` = beside the first of these, `below` = under them. */
  readonly area: Area;
  /** The least room beside another branch, or beside another panel on a wall. What it leaves out there it sees from `isHalf`. */
  readonly half: Size;
  /** It is as long as what it has to show, and is scrolled; the others fit into the room they get. */
  readonly isLong?: boolean;
  /** It grows narrower beside the inspector's sheet, instead of lying under it. */
  readonly givesWay?: boolean;
  /** More height than this is of no use to it, on a desk. */
  readonly most?: number;
  /** What of it stands under everything, over the full width. */
  readonly foot?: Part;
  /** The panel that it takes turns with: a word beside the deeds leads from each to the other. */
  readonly insteadOf?: string;
  /** It is this figure, live: the task of a lesson that is told on it opens here. Other runs have no word for it, unless it is `asked`. */
  readonly figure?: string;
  /** The map does not draw what that figure is about, so Explore keeps the picture at every step. */
  readonly isOnlyView?: boolean;
  /** Whether this cluster has something for it to show. */
  readonly offered: (cluster: ClusterSpec) => boolean;
  /** How the palette offers it where the scenario does not name it; absent = it does not. */
  readonly asked?: {
    readonly open: Bilingual;
    readonly close: Bilingual;
    /** Further words that find it. */
    readonly words: string;
  };
}

export type Area = 'main' | 'side' | 'below';

/** Something with a frame of its own. */
export interface Part {
  readonly title: Bilingual;
  /** The least room it needs to be read, in CSS pixels; what stands below gets exactly this height. */
  readonly least: Size | ((objects: ObjectSource, variant: Variant) => Size);
  readonly load: () => Promise<{ readonly default: ComponentType<PanelProps> }>;
}

/** What the stage tells every panel. The rest a panel takes from the store itself. */
export interface PanelProps {
  /** The objects of its branch, and the moment in virtual microseconds. */
  readonly instant: { readonly objects: Objects; readonly at: number };
  /** The room it has. A phone's page is as tall as it needs to be. */
  readonly size: Size;
  readonly variant: Variant;
  /** The branch on the stage, or the one beside it, which is there to be looked at. */
  readonly side: Side;
  /** Two branches share the stage. */
  readonly isHalf: boolean;
  /** Entities that are not the same in the branch beside; marked with ≠. */
  readonly differing: ReadonlySet<string>;
}

/**
 * A drawing that lessons are told on. It is the panel's own drawing with fewer layers: Explore shows them all, a
 * step of a lesson those that its words need.
 */
export interface Figure<Name extends string = string, Layer extends string = string> {
  /** As scenarios write it. */
  readonly name: Name;
  /** What steps can show of it. */
  readonly layers: readonly Layer[];
  /** What is drawn before a step says `show`; absent = the first layer. */
  readonly usual?: readonly NoInfer<Layer>[];
  /** Where the options of a question stand: right of the drawing, or in a row under it. A phone has them under it. */
  readonly asks: 'beside' | 'below';
  /** Its things move from each moment of a scene to the next, and are given the time for that. */
  readonly glides?: boolean;
  readonly load: () => Promise<{ readonly default: ComponentType<FigureProps> }>;
  /** What a lesson unfolds over the picture for whoever wants the numbers behind it; absent = the picture says them. */
  readonly numbers?: () => Promise<NumbersOf>;
}

export type NumbersOf = (picture: Pick<FigureProps, 'instant' | 'show' | 'lang'>) => NumbersTable;

/** A small table. The first cell of a row says whose numbers they are. */
export interface NumbersTable {
  readonly caption: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** What a lesson tells its figure. Everything that can be clicked or asked about carries `data-entity`, a layer `data-layer`. */
export interface FigureProps {
  /** The objects as they stand now; messages are where they are on screen. */
  readonly instant: PanelProps['instant'];
  /** The whole stage, in CSS pixels; its ground reaches to the edges. */
  readonly size: Size;
  /** The part of it in which things stand all through the lesson. The rest is for questions and cards. */
  readonly room: Size & { readonly x: number; readonly y: number };
  readonly variant: Variant;
  readonly show: ReadonlySet<string>;
  /** The layers of all steps together; absent = there are no others. */
  readonly ever?: ReadonlySet<string>;
  /** It is on its way from `instant`, with the layers that were `shown` there, to these objects; `share` is 0 to 1. */
  readonly glide?: {
    readonly shown: ReadonlySet<string>;
    readonly objects: Objects;
    readonly share: number;
    /** The virtual times of the two pictures; `instant.at` runs from one to the other. */
    readonly between?: readonly number[];
  } | null;
  /** Messages that have arrived in this step: each leaves a mark until the step ends. */
  readonly landed: readonly FlightView[];
  readonly lang: 'en' | 'ko';
  /** What the lesson calls entities that have no names of their own, by their ids. */
  readonly titles: Readonly<Record<string, Bilingual>>;
  /** What a question hangs on now, as an entity or a layer: a phone has room for a mark there. '' = nothing. */
  readonly asked: string;
  /** No motion: messages are whole arrows, and what has changed is outlined. */
  readonly still: boolean;
  readonly selection: string | null;
  readonly onSelect: (id: string | null) => void;
}

export type Side = 'own' | 'other';
/** On a desk, on a phone, on a classroom's wall. */
export type Variant = 'study' | 'article' | 'projector';

export interface Size {
  readonly width: number;
  readonly height: number;
}
export interface ObjectSource {
  values(): Iterable<ViewObject>;
}
interface Objects extends ObjectSource {
  get(key: string): ViewObject | undefined;
}
interface Bilingual {
  readonly en: string;
  readonly ko: string;
}

/** Keeps the name as it is written, from which `PanelName` is made. */
export function panel<const Name extends string>(record: Panel<Name>): Panel<Name> {
  return record;
}

/** Keeps names and layers as they are written. */
export function figure<const Name extends string, const Layer extends string>(
  record: Figure<Name, Layer>,
): Figure<Name, Layer> {
  return record;
}
