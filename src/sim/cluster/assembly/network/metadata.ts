/** The network's event types. */

import type { NetworkAction } from '../../../base/network/types';
import type { ComponentMetadata } from '../../../kube/contract/contract';

/**
 * The network records a note for each action, under the action's name, and when a connection breaks
 * or reopens.
 */
const NOTE_KINDS: Readonly<Record<NetworkAction['do'] | 'connection', true>> = {
  partition: true,
  heal: true,
  cut: true,
  isolate: true,
  link: true,
  relocate: true,
  reconnect: true,
  network: true,
  connection: true,
};

export const networkMetadata: ComponentMetadata = {
  eventTypes: Object.keys(NOTE_KINDS),
};
