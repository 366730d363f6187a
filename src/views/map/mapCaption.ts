/**
 * Reads what the cluster map should draw for a caption (one step of the narration): a message
 * between two components, a note on a shape, or a pod that is being bound.
 */

import type { Caption } from '../../explain/captions/types';
import type { LocalizedText } from '../../i18n/text';
import type { Mark } from '../../viz/marks';
import type { MapLayout } from './layoutMap';
import type { MapComparison, MapModel } from './mapModel';

export interface CaptionMessage {
  readonly from: string;
  readonly to: string;
  readonly label: LocalizedText;
  readonly isLost?: true;
}

interface CaptionDetails {
  readonly message?: CaptionMessage;
  readonly note?: { readonly on: string; readonly text: LocalizedText; readonly isFailure?: true };
  readonly pod?: string;
  /** The event in which the scheduler chose a node for the pod, or found none. */
  readonly decision?: number;
  readonly comparison?: MapComparison;
}

export function getDetails(caption: Caption | undefined): CaptionDetails {
  return caption?.details ?? {};
}

/** The pod that travels to its node during a caption. */
export function getBoundPod(caption: Caption | undefined): string | undefined {
  const { pod } = getDetails(caption);
  if (caption?.kind !== 'bind' || pod === undefined) return undefined;
  return pod.startsWith('pod/') ? pod : `pod/${pod}`;
}

export function listNamedNodes({ nodes }: MapModel, caption: Caption | undefined): string[] {
  const words = new Set(caption?.sentence?.en.match(/\w+(?:[-.]\w+)*/g));
  return nodes.flatMap(({ name }) => (words.has(name) ? name : []));
}

/** A subject is a component's name, `node/NAME`, `service` or a pod's ID. */
export function findSubject({ marks, userPlaces }: MapLayout, subject: string): Mark | undefined {
  const id =
    subject === 'service' ? userPlaces[0]?.service.id : subject.replace(/^node\//, 'kubelet/');
  const keys = [id, `card ${id}`, `held ${id}`];
  return marks.find(({ key, standsFor }) => keys.includes(key) || standsFor?.includes(id ?? ''));
}
