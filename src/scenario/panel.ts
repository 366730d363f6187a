import type { ClusterSpec } from '../components/spec';
import type { ViewObject } from '../components/viewObject';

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
}
/** On a desk, on a phone, on a classroom's wall. */
export type Variant = 'study' | 'article' | 'projector';

export interface Size {
  readonly width: number;
  readonly height: number;
}
export interface ObjectSource {
  values(): Iterable<ViewObject>;
}
interface Bilingual {
  readonly en: string;
  readonly ko: string;
}

/** Keeps the name as it is written, from which `PanelName` is made. */
export function panel<const Name extends string>(record: Panel<Name>): Panel<Name> {
  return record;
}
