import { loadAdmissionCel } from '../apiserver/cel';
import type { ComponentModule } from '../cluster/contract';
import { describeManagerNote } from '../control-plane/clientLog';
import { asConfiguredProcess } from '../control-plane/configuredProcess';
import type { Component } from '../kernel/types';
import { isUnusedOnSpare } from '../node/topology';
import { createClientCertificate, type KubeSpec } from '../settings/spec';
import { createCustomControllers, findRuleProblems } from './controllers/custom';
import { CONTROLLERS, createControllerManager, getClusterControllers } from './manager';
import { buildControllersView, createManagerState } from './runtime/managerProcess';
import { asStaticPod } from './runtime/staticPod';
import type { ControllersState } from './types';

/** Component module of kube-controller-manager. */
export const controllers: ComponentModule = {
  kinds: ['controllers'],
  // The cast is safe because every entity bootstrapped here has this process's state.
  createResolver: (cluster, modules) => () => {
    const manager = createControllerManager(getClusterControllers({ cluster, modules }));
    const hosted = cluster.kube?.controlPlane
      ? asConfiguredProcess(manager, describeManagerNote)
      : asStaticPod(manager);
    return hosted as unknown as Component;
  },
  bootstrap: ({ kube }, seed) =>
    (kube?.controllers.names ?? []).map((name) => ({
      id: `controllers/${name}`,
      state: createInitialState(name, kube as KubeSpec, seed), // names exist only when kube is defined
      autoStart: true,
    })),
  prepare: async (settings) => {
    if (JSON.stringify(settings).includes('"custom":[')) await loadAdmissionCel();
  },
  getAccountRules: ({ controllers: { custom } }) =>
    Object.fromEntries(
      [...CONTROLLERS, ...createCustomControllers(custom)].flatMap(
        ({ name, account = name, rules }) => (rules ? [[account, rules]] : []),
      ),
    ),
  getRefusedInputs: (_world, _timeline, { kube }) => findRuleProblems(kube?.controllers.custom),
  getHost: (id) => id.slice(id.indexOf('/') + 1),
  outcomeSourceKind: 'controllers',
  outcome: ({ world }) => ({
    get queues() {
      const running = [...world.entities].flatMap(([id, { state }]) =>
        id.startsWith('controllers/') ? [...(state as ControllersState).controllers] : [],
      );
      return Object.fromEntries(
        running.map(([name, { queue }]) => [
          name,
          { waiting: queue.waiting.length + queue.again.length, delayed: queue.delayed.length },
        ]),
      );
    },
  }),
  *view({ world, runContext }) {
    const custom = runContext.cluster.kube?.controllers.custom;
    for (const [id, slot] of world.entities)
      if (id.startsWith('controllers/') && !isUnusedOnSpare(slot.state))
        yield [id, buildControllersView(id, slot.state as ControllersState, custom)];
  },
};

function createInitialState(name: string, kube: KubeSpec, seed: number): ControllersState {
  const { line, syncTime, watchDelay, mirrorOn, names } = kube.controllers;
  const lease = 'kube-controller-manager';
  return {
    ...createManagerState(
      { name, line, lease, credentials: createClientCertificate(`system:${lease}`) },
      kube,
      seed,
    ),
    syncTime,
    watchDelay,
    node: mirrorOn[names.indexOf(name)] ?? '',
  };
}
