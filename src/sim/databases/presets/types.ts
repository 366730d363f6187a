import type { ProtocolSpec } from '../../kube/config/consistencySpec';

/** One product in one configuration. A label such as "CP" never belongs to a product alone. */
export interface StorePreset {
  readonly id: string;
  /** Product and configuration. */
  readonly title: string;
  /** The operations that this preset's label applies to. */
  readonly operation: string;
  readonly protocol: ProtocolSpec;
  /** By default the product answers before a disk has the write, so a power cut can lose it. */
  readonly syncsLater?: true;
  /** The product's class in the popular CAP triangle; null if the triangle does not list it. */
  readonly note: 'CA' | 'CP' | 'AP' | null;
  /**
   * The PACELC class that Abadi's paper gives the product's default configuration; null if none.
   */
  readonly paper: PacelcClass | null;
  readonly sources: readonly PresetSource[];
}

export type PacelcClass = 'PA/EL' | 'PA/EC' | 'PC/EL' | 'PC/EC';

export interface PresetSource {
  /** The values that this source supports. */
  readonly what: string;
  readonly url: string;
  /**
   * True if the value was read in this document or in a verbatim quote of it. False if it is
   * recalled, derived or assumed, as `what` says.
   */
  readonly confirmed: boolean;
}

/** The paper that gives a preset its PACELC class. It describes the products of 2012. */
export const ABADI_SOURCE: PresetSource = {
  what: 'PACELC class (Abadi, "Consistency Tradeoffs in Modern Distributed Database System Design", IEEE Computer, February 2012)',
  url: 'https://www.cs.umd.edu/~abadi/papers/abadi-pacelc.pdf',
  confirmed: true,
};

/**
 * Presets are written in the units of the products' documentation; a spec holds whole microseconds.
 */
export const MILLISECONDS = 1_000;
export const SECONDS = 1_000_000;
export const HOURS = 3_600 * SECONDS;
