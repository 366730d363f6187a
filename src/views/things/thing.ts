import type { Action } from '../../actions/registry';
import type { PanelProps } from '../../hooks/viewProps';
import type { Lang } from '../../i18n/text';
import type { Scenario } from '../../scenario/types';

/** What the card of a pressed thing shows. */
export interface Thing {
  readonly name: string;
  readonly sentence: string;
  readonly handles?: readonly ThingHandle[];
}

export interface ThingHandle {
  /** A verb and its subject, as for a handle in a picture. */
  readonly id: string;
  readonly text: string;
  readonly action: Action;
}

export interface ThingContext {
  readonly objects: PanelProps['instant']['objects'];
  readonly cluster: Scenario['cluster'];
  readonly lang: Lang;
  /** The picture is the scheduler's, which alone shows and tells what a node's handles do. */
  readonly isPlacement?: boolean;
}
