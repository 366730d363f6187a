import type { FigureProps } from '../../hooks/viewProps';
import type {
  CloudItem,
  CloudItemState,
  CloudView,
} from '../../sim/cluster/inspection/cloud-controller-manager/queries';

/** The states of an object or resource that does not exist. */
const ABSENT_STATES: readonly CloudItemState[] = [
  ...(['unregistered', 'deleted', 'scrapped', 'noMachine', 'noRange', 'noRoute'] as const),
  ...(['noService', 'noBalancer', 'noClaim', 'noVolume'] as const),
];

/** The view that pairs the objects in etcd with the provider's resources. */
export function findCloudView(objects: FigureProps['instant']['objects']): CloudView | undefined {
  const view = objects.get('cloud');
  return view?.kind === 'border' ? view : undefined;
}

export function itemExists({ state }: CloudItem): boolean {
  return !ABSENT_STATES.includes(state);
}
