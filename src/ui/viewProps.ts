import type { FlightView } from '../components/network/types';
import type { ViewObject } from '../components/viewObject';
import type { ObjectSource, Size, Variant } from '../scenario/panel';
import type { Bilingual } from '../scenario/types';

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
interface Objects extends ObjectSource {
  get(key: string): ViewObject | undefined;
}
