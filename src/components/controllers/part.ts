import type { Component } from '../../kernel/types';
import type { SimPart } from '../contract';
import { certificate, type KubeSpec } from '../spec';
import { newManager, viewControllers } from './sim/machinery/managing';
import { asStaticPod } from './sim/machinery/staticPod';
import { CONTROLLERS, controllersIn, controllersProcess } from './sim/manager';
import type { ControllersState } from './types';

/** kube-controller-manager, as the simulation knows it. */
export const controllers: SimPart = {
  kinds: ['controllers'],
  // Whoever is founded here has this process's state.
  reacting: (cluster, parts) => () =>
    asStaticPod(controllersProcess(controllersIn({ cluster, parts }))) as unknown as Component,
  found: ({ kube }, seed) =>
    (kube?.controllers.names ?? []).map((name) => ({
      id: `controllers/${name}`,
      state: stateOf(name, kube as KubeSpec, seed), // there are names only then
      starts: true,
    })),
  accountRules: Object.fromEntries(
    CONTROLLERS.flatMap(({ name, account = name, rules }) => (rules ? [[account, rules]] : [])),
  ),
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
  const { line, syncTime, mirrorOn, names } = kube.controllers;
  const lease = 'kube-controller-manager';
  return {
    ...newManager({ name, line, lease, credentials: certificate(`system:${lease}`) }, kube, seed),
    syncTime,
    node: mirrorOn[names.indexOf(name)] ?? '',
  };
}
