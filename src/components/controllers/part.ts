import type { Component } from '../../kernel/types';
import { connect } from '../../kube/client/apiClient';
import { candidate, isLeading } from '../../kube/client/leaderElection';
import { recorder } from '../../kube/client/recorder';
import type { SimPart } from '../contract';
import { apiServersOf, certificate, type KubeSpec } from '../spec';
import { flagsOf, type ManagerFlags } from './managerFlags';
import { controllersProcess } from './sim/manager';
import { asStaticPod } from './sim/staticPod';
import type { ControllersState, ControllersView } from './types';

const manager = asStaticPod(controllersProcess);

/** kube-controller-manager, as the simulation knows it. */
export const controllers: SimPart = {
  kinds: ['controllers'],
  // Whoever is founded here has this process's state.
  reacting: () => () => manager as unknown as Component,
  found: ({ kube }, seed) =>
    (kube?.controllers.names ?? []).map((name) => ({
      id: `controllers/${name}`,
      state: stateOf(name, kube as KubeSpec, seed), // there are names only then
      starts: true,
    })),
  machineOf: (id) => id.slice(id.indexOf('/') + 1),
  outcomeFrom: 'controllers',
  outcome: ({ world }) => ({
    get queues() {
      const running = [...world.entities].flatMap(([id, { state }]) =>
        id.startsWith('controllers/')
          ? Object.entries((state as ControllersState).controllers)
          : [],
      );
      return Object.fromEntries(
        running.map(([name, { queue }]) => [
          name,
          { waiting: queue.waiting.length + queue.again.length, delayed: queue.delayed.length },
        ]),
      );
    },
  }),
  *view({ world }) {
    for (const [id, slot] of world.entities)
      if (id.startsWith('controllers/'))
        yield [id, viewControllers(id, slot.state as ControllersState)];
  },
};

function stateOf(name: string, kube: KubeSpec, seed: number): ControllersState {
  return {
    status: 'stopped',
    starts: 0,
    inbox: [],
    name,
    epoch: kube.epoch,
    seed,
    release: kube.release,
    line: kube.controllers.line,
    syncTime: kube.controllers.syncTime,
    flags: flagsOf({}, kube.release) as ManagerFlags, // the defaults are sound
    failure: null,
    node: kube.controllers.mirrorOn[kube.controllers.names.indexOf(name)] ?? '',
    formerStarts: 0,
    connection: connect(certificate('system:kube-controller-manager'), apiServersOf(kube)),
    election: candidate(name, 'kube-controller-manager'),
    recorder: recorder({ component: 'kube-controller-manager' }),
    controlled: {},
    controllers: {},
  };
}

const views = new WeakMap<ControllersState, ControllersView>();

function viewControllers(id: string, state: ControllersState): ControllersView {
  const known = views.get(state);
  if (known !== undefined) return known;
  const { name, status, controllers, connection } = state;
  const view: ControllersView = {
    kind: 'controllers',
    id,
    line: state.line,
    failure: state.failure?.why ?? '',
    name,
    status,
    isLeading: isLeading(state),
    controllers: Object.entries(controllers).map(([name, { queue, workers }]) => ({
      name,
      waiting: queue.waiting,
      delayed: queue.delayed,
      workers: workers.map(({ stage, syncing }) => ({ stage, key: syncing?.key ?? '' })),
    })),
    caches: Object.entries(connection.informers).map(([name, { objects, version, heardAt }]) => ({
      name,
      objects: objects.size,
      version,
      heardAt,
    })),
  };
  views.set(state, view);
  return view;
}
