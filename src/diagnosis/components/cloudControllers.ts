/** Decides whether cloud-controller-manager runs the controller for a type of resource. */

import type { EntityId } from '../../sim/base/kernel/types';
import { isCloudControllerEnabled } from '../../sim/control-plane/cloud-controller-manager/cloudFlags';
import type { ControllersState } from '../../sim/kube/controller-runtime/types';
import type { ClusterMoment } from '../clusterMoment';

const CONTROLLERS = {
  machines: 'cloud-node-controller',
  routes: 'node-route-controller',
  loadBalancers: 'service-lb-controller',
} as const;

export type ManagedResourceType = keyof typeof CONTROLLERS;

/** Returns the controller, and one of the replicas, if it is disabled in every running replica. */
export function findDisabledCloudController(
  moment: ClusterMoment,
  type: ManagedResourceType,
): { readonly controller: string; readonly replica: EntityId } | null {
  const controller = CONTROLLERS[type];
  const replicas = moment.listEntities('cloud').flatMap((entity) => {
    const state = moment.getState<ControllersState>(entity);
    return state?.status === 'running' ? { entity, flags: state.flags } : [];
  });
  const replica = replicas[0]?.entity;
  const isOn = replicas.some(({ flags }) => isCloudControllerEnabled(controller, flags));
  return replica === undefined || isOn ? null : { controller, replica };
}
