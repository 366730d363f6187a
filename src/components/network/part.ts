import { broken } from '../../kernel/assert';
import type { Component } from '../../kernel/types';
import type { ClusterWorld, SimPart } from '../contract';
import { machinesOf } from '../machines';
import { FLAPPER } from './flapper';
import { viewNetwork } from './observe';
import { type FlapperState, flapper, restingFlapper } from './sim/faults';

/** The wires between the machines of a run, and the hand that pulls them by itself. */
export const network: SimPart = {
  kinds: ['network', 'you'],
  reacting: () => (id) => {
    if (id !== FLAPPER) broken(`${id} is the flapper`);
    // It is founded below.
    return flapper as unknown as Component;
  },
  found: (_cluster, _seed, later) =>
    later.map(() => ({ id: FLAPPER, state: restingFlapper, starts: false })),
  joining: (_cluster, done) => (done.some((deed) => deed.do === 'flap') ? ['flapper'] : []),
  *view({ world, watched }) {
    const { names, voters } = machinesOf(world, watched);
    const zones = watched.cluster.kube?.zones;
    yield ['network', viewNetwork(world.network, names, voters, flapping(world), zones)];
  },
};

const NOBODY: readonly string[] = [];

function flapping(world: ClusterWorld): readonly string[] {
  const slot = world.entities.get(FLAPPER);
  return slot === undefined ? NOBODY : Object.keys((slot.state as FlapperState).flaps);
}
