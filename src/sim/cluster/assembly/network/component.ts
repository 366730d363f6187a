import { failInvariant } from '../../../base/kernel/assert';
import type { Component } from '../../../base/kernel/types';
import { type FlapperState, flapper, IDLE_FLAPPER_STATE } from '../../../base/network/faults';
import { FLAPPER_ID } from '../../../base/network/flapper';
import type { ClusterWorld, ComponentModule } from '../../../kube/contract/contract';
import { getVisibleHosts } from '../../inspection/hosts';
import { toNetworkView } from './observer';

/**
 * The network component module: the links between a run's hosts, and the flapper that cuts and
 * restores them on a timer.
 */
export const network: ComponentModule = {
  kinds: ['network', 'you'],
  createResolver: () => (id) => {
    if (id !== FLAPPER_ID) failInvariant(`${id} is the flapper`);
    // The cast is safe: the flapper's state is created below.
    return flapper as unknown as Component;
  },
  bootstrap: (_cluster, _seed, lateJoiners) =>
    lateJoiners.map(() => ({ id: FLAPPER_ID, state: IDLE_FLAPPER_STATE, autoStart: false })),
  getLateJoiners: (_cluster, actions) =>
    actions.some((action) => action.do === 'flap') ? ['flapper'] : [],
  *view({ world, runContext }) {
    const { names, voters } = getVisibleHosts(world, runContext);
    const zones = runContext.cluster.kube?.zones;
    yield ['network', toNetworkView(world.network, names, voters, getFlappingHosts(world), zones)];
  },
};

const NO_HOSTS: readonly string[] = [];

function getFlappingHosts(world: ClusterWorld): readonly string[] {
  const slot = world.entities.get(FLAPPER_ID);
  return slot === undefined ? NO_HOSTS : Object.keys((slot.state as FlapperState).flaps);
}
