import type { ProtocolSpec } from '../types';

/** One product in one configuration. A label such as "CP" never belongs to a product alone. */
export interface Preset {
  readonly id: string;
  /** Product and configuration. */
  readonly title: string;
  /** The operations that a label of this preset is about. */
  readonly operation: string;
  readonly protocol: ProtocolSpec;
  /** Where the study note files the product; null = the note does not name it. */
  readonly note: 'CA' | 'CP' | 'AP' | null;
  /** The PACELC class that Abadi's paper gives this product as it came by default; null = none. */
  readonly paper: PacelcClass | null;
  readonly sources: readonly Source[];
}

export type PacelcClass = 'PA/EL' | 'PA/EC' | 'PC/EL' | 'PC/EC';

export interface Source {
  /** The values that it is the source of. */
  readonly what: string;
  readonly url: string;
  /** The value was read in this document or in a word-for-word quote of it; false = remembered, derived or our assumption, as `what` says. */
  readonly confirmed: boolean;
}

/** The paper that gives a preset its PACELC class; it speaks of the products of 2012. */
export const ABADI: Source = {
  what: 'PACELC class (Abadi, "Consistency Tradeoffs in Modern Distributed Database System Design", IEEE Computer, February 2012)',
  url: 'https://www.cs.umd.edu/~abadi/papers/abadi-pacelc.pdf',
  confirmed: true,
};

/** Presets are written in the units of the products' own documents; a spec holds whole microseconds. */
export const MILLISECONDS = 1_000;
export const SECONDS = 1_000_000;
export const HOURS = 3_600 * SECONDS;
