/** Builds the simulation actions for the cluster map's buttons: cut, delete and scale. */

import type { AnyAction } from '../../sim/kube/contract/dispatch';
import type { MapModel } from './mapModel';

/** Cuts or heals the links between `from` and every API server. */
export function getWireAction({ apiserver }: MapModel, from: string, isCut: boolean): AnyAction {
  const [first, second] = apiserver.instances;
  const to = first && !second ? first.name : 'kube-apiserver';
  return { do: isCut ? 'reconnect' : 'cut', from, to, oneWay: false };
}

/** `id` is that of the object's view, such as `pod/default/web-1`. */
function selectObject(id: string) {
  const [kind, namespace, name] = id.split('/');
  return { object: `${kind}/${name}`, namespace, selector: '', first: null };
}

export function getDeleteAction(id: string): AnyAction {
  return { do: 'delete', ...selectObject(id), gracePeriod: null };
}

export function getScaleAction(id: string, replicas: number): AnyAction {
  return { do: 'scale', ...selectObject(id), replicas, inTurn: true };
}
