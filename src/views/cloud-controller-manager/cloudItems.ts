import type {
  CloudItem,
  CloudItemState,
} from '../../sim/cluster/inspection/cloud-controller-manager/queries';

/** The states of a place that holds nothing. */
const ABSENT_STATES: readonly CloudItemState[] = [
  ...(['unregistered', 'deleted', 'scrapped', 'noMachine', 'noRange', 'noRoute'] as const),
  ...(['noService', 'noBalancer', 'noClaim', 'noVolume'] as const),
];

export function itemExists({ state }: CloudItem): boolean {
  return !ABSENT_STATES.includes(state);
}
