import { SortedMap } from '../../kernel/sortedMap';
import type { Component } from '../../kernel/types';
import { keyOf } from '../../kube/api';
import { connect } from '../../kube/client/apiClient';
import { candidate, isLeading } from '../../kube/client/leaderElection';
import { recorder } from '../../kube/client/recorder';
import type { Refused, SimPart } from '../contract';
import { apiServersOf, certificate, type KubeSpec, nearestServer } from '../spec';
import { type Configuration, schedulerNameOf, strategyOf } from './schedulerConfig';
import { NO_NODES } from './sim/nodeCache';
import { compiled, fetchCel } from './sim/plugins/expression';
import { schedulerProcess } from './sim/scheduler';
import { NO_PODS } from './sim/schedulingQueue';
import type {
  NodeScore,
  PluginScore,
  QueuedPod,
  QueuedPodView,
  SchedulerState,
  SchedulerView,
} from './types';

/** kube-scheduler, as the simulation knows it. */
export const scheduler: SimPart = {
  kinds: ['scheduler'],
  // Whoever is founded here has this process's state.
  reacting: () => () => schedulerProcess as unknown as Component,
  found: ({ kube }, seed) =>
    (kube?.scheduler.names ?? []).map((name) => ({
      id: `scheduler/${name}`,
      state: stateOf(name, kube as KubeSpec, seed), // there are names only then
      starts: true,
    })),
  // Settings and the verb have it under the same name.
  prepare: async (written) => {
    if (JSON.stringify(written).includes('"expression":')) await fetchCel();
  },
  refused: (_world, timeline, { kube }) => [
    ...(kube?.scheduler.expressions ?? []).flatMap(({ path, source }) =>
      mistakesIn(source, ['cluster', 'scheduler', ...path]),
    ),
    ...timeline.flatMap(({ expression }, i) => mistakesIn(expression, ['timeline', i])),
  ],
  machineOf: (id) => id.slice(id.indexOf('/') + 1),
  outcomeFrom: 'scheduler',
  outcome: ({ world }) => ({
    get scores() {
      const states = [...world.entities].filter(([id]) => id.startsWith('scheduler/'));
      const bindings = states.flatMap(([, { state }]) => [
        ...(state as SchedulerState).bindings.values(),
      ]);
      return Object.fromEntries(
        bindings.map(({ queued }) => [keyOf(queued.pod), pointsOf(queued.last?.scores ?? [])]),
      );
    },
  }),
  *view({ world }) {
    for (const [id, slot] of world.entities)
      if (id.startsWith('scheduler/')) yield [id, viewScheduler(id, slot.state as SchedulerState)];
  },
};

/** By node. `deciding` leaves out the plugins that give all nodes the same. */
function pointsOf(scores: readonly NodeScore[]) {
  const decides = ({ score }: PluginScore, i: number) =>
    scores.some(({ plugins }) => plugins[i]?.score !== score);
  return Object.fromEntries(
    scores.map(({ node, total, plugins }) => {
      const each = plugins.map(({ plugin, score, weight }) => [plugin, score * weight]);
      const deciding = plugins
        .filter(decides)
        .reduce((sum, one) => sum + one.score * one.weight, 0);
      return [node, { total, deciding, ...Object.fromEntries(each) }];
    }),
  );
}

function mistakesIn(source: unknown, path: Refused['path']): Refused[] {
  const made = typeof source === 'string' ? compiled(source) : null;
  if (made === null || typeof made === 'function') return [];
  const remedy = 'mend the expression: until then each pod that it should score stays Pending';
  return [{ path: [...path, 'expression'], message: made.message, remedy }];
}

function stateOf(name: string, kube: KubeSpec, seed: number): SchedulerState {
  const configuration = kube.scheduler.configurations[name] as Configuration; // each name has one
  return {
    status: 'stopped',
    starts: 0,
    inbox: [],
    name,
    epoch: kube.epoch,
    seed,
    release: kube.release,
    configuration,
    file: configuration,
    ending: null,
    connection: connect(
      certificate('system:kube-scheduler'),
      apiServersOf(kube),
      nearestServer(kube, name),
    ),
    election: candidate(name, configuration.leaderElection.resourceName),
    recorder: recorder({ component: schedulerNameOf(configuration.profiles[0] ?? {}) }),
    told: SortedMap.of(),
    cache: NO_NODES,
    queue: NO_PODS,
    cycle: null,
    bindings: SortedMap.of(),
    nextStart: 0,
    draws: 0,
    worksSince: null,
    flushAt: null,
  };
}

const views = new WeakMap<SchedulerState, SchedulerView>();

function viewScheduler(id: string, state: SchedulerState): SchedulerView {
  const known = views.get(state);
  if (known !== undefined) return known;
  const { name, status, cycle, queue, bindings } = state;
  const view: SchedulerView = {
    kind: 'scheduler',
    id,
    name,
    status,
    isLeading: isLeading(state),
    configuration: state.file,
    strategies: Object.fromEntries(
      state.file.profiles.map((one) => [
        schedulerNameOf(one),
        strategyOf(one).type ?? 'LeastAllocated',
      ]),
    ),
    cycle:
      cycle === null
        ? null
        : {
            pod: idOf(cycle.queued),
            phase: String(cycle.chart.value),
            since: cycle.startedAt,
          },
    queue: Object.values(queue.order).flatMap((order) =>
      // The order names nobody else.
      [...order.values()].map((key) => viewQueued(queue.pods.get(key) as QueuedPod)),
    ),
    bindings: [...bindings.values()].map(({ queued, node }) => ({ pod: idOf(queued), node })),
  };
  views.set(state, view);
  return view;
}

function idOf({ pod: { metadata } }: Pick<QueuedPod, 'pod'>): string {
  return `pod/${metadata.namespace}/${metadata.name}`;
}

function viewQueued(queued: QueuedPod): QueuedPodView {
  const { part, attempts, last, gate, backoffEnd } = queued;
  const isTimed = part === 'backoffQ' || part === 'errorBackoffQ';
  return {
    pod: idOf(queued),
    part,
    attempts,
    until: isTimed ? backoffEnd : null,
    message: gate?.reasons.join(', ') ?? last?.message ?? '',
  };
}
