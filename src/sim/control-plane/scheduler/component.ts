import { SortedMap } from '../../base/kernel/sortedMap';
import type { Component } from '../../base/kernel/types';
import { getObjectKey } from '../../kube/api/api';
import { createProcessState } from '../../kube/api/processLifecycle';
import { createConnection } from '../../kube/client/apiClient';
import { createElection, isLeading } from '../../kube/client/leaderElection';
import { createRecorder } from '../../kube/client/recorder';
import { NO_SERIES } from '../../kube/component-base/metrics/series';
import { getExtraSchedulerNode, listAllExtraSchedulers } from '../../kube/config/extraSchedulers';
import {
  createClientCertificate,
  getApiServerIds,
  getNearestApiServerIndex,
  type KubeSpec,
} from '../../kube/config/spec';
import { isUnusedOnSpare } from '../../kube/config/topology';
import type { ComponentModule, EventLookup, RefusedInput } from '../../kube/contract/contract';
import { EMPTY_NODE_CACHE } from './framework/nodeCache';
import { rankNodes } from './framework/ranking';
import { schedulerProcess } from './framework/scheduler';
import { EMPTY_QUEUE } from './framework/schedulingQueue';
import { compileExpression, loadCel } from './plugins/expression';
import { DEFAULT_CONFIGURATION, getSchedulerName, getScoringStrategy } from './schedulerConfig';
import type {
  NodeScore,
  PluginScore,
  QueuedPod,
  QueuedPodView,
  SchedulerState,
  SchedulerView,
} from './types';

/** Component module of kube-scheduler. */
export const scheduler: ComponentModule = {
  kinds: ['scheduler'],
  // The cast is safe because every entity bootstrapped here has this process's state.
  createResolver: () => () => schedulerProcess as unknown as Component,
  bootstrap: ({ kube }, seed) =>
    [
      ...(kube?.scheduler.names ?? []).map((name) => `scheduler/${name}`),
      ...listAllExtraSchedulers(kube?.controlPlane),
    ].map((id) => ({
      id,
      state: createInitialState(id.slice(id.indexOf('/') + 1), kube as KubeSpec, seed), // names exist only when kube is defined
      autoStart: true,
    })),
  // The settings and the action both use the key `expression`, and a --config file may.
  prepare: async (source) => {
    if (/"expression":|\bExpression\b|KubeSchedulerConfiguration/.test(JSON.stringify(source)))
      await loadCel();
  },
  getRefusedInputs: (_world, timeline, { kube }) => [
    ...(kube?.scheduler.expressions ?? []).flatMap(({ path, source }) =>
      validateExpression(source, ['cluster', 'scheduler', ...path]),
    ),
    ...timeline.flatMap(({ expression }, i) => validateExpression(expression, ['timeline', i])),
  ],
  getHost: (id) => getExtraSchedulerNode(id) ?? id.slice(id.indexOf('/') + 1),
  outcomeSourceKind: 'scheduler',
  outcome: ({ world }) => ({
    get scores() {
      const states = [...world.entities].filter(([id]) => id.startsWith('scheduler/'));
      const bindings = states.flatMap(([, { state }]) => [
        ...(state as SchedulerState).bindings.values(),
      ]);
      return Object.fromEntries(
        bindings.map(({ queued }) => [
          getObjectKey(queued.pod),
          getPointsByNode(queued.last ? rankNodes(queued.last.feasible, queued.last.columns) : []),
        ]),
      );
    },
  }),
  *view({ world, at, getEvent }) {
    for (const [id, slot] of world.entities) {
      if (!id.startsWith('scheduler/')) continue;
      if (isUnusedOnSpare(slot.state)) continue;
      const view = buildSchedulerView(id, slot.state as SchedulerState);
      const bindings = listRecentBindings(id, world.eventCount, at, getEvent);
      yield [id, bindings.length === 0 ? view : { ...view, boundAt: Object.fromEntries(bindings) }];
    }
  },
};

/** How far back a view looks for bindings. The count bounds the cost in a large cluster. */
const RECENT = { micros: 500_000, events: 1_000 };

/** Returns the view IDs of the pods that a scheduler has just bound, each with the time. */
function listRecentBindings(id: string, eventCount: number, at: number, getEvent: EventLookup) {
  const bindings: [pod: string, at: number][] = [];
  for (let i = eventCount - 1; i >= Math.max(0, eventCount - RECENT.events); i -= 1) {
    const event = getEvent(i);
    if (event === undefined || event.at < at - RECENT.micros) break;
    if (event.to !== id) continue;
    for (const { reason, data } of event.notes)
      if (reason === 'bound') bindings.push([`pod/${data.pod}`, event.at]);
  }
  return bindings;
}

/**
 * Returns weighted points by node. `deciding` omits the plugins that give all nodes the same score.
 */
function getPointsByNode(scores: readonly NodeScore[]) {
  const isDeciding = ({ score }: PluginScore, i: number) =>
    scores.some(({ plugins }) => plugins[i]?.score !== score);
  const isLeading = ({ score }: PluginScore, i: number) =>
    scores.filter(({ plugins }) => (plugins[i]?.score ?? 0) >= score).length === 1;
  return Object.fromEntries(
    scores.map(({ node, total, plugins }) => {
      const pointsByPlugin = plugins.map(({ plugin, score, weight }) => [plugin, score * weight]);
      const deciding = plugins
        .filter(isDeciding)
        .reduce((sum, pluginScore) => sum + pluginScore.score * pluginScore.weight, 0);
      const leads = plugins.filter(isLeading).map(({ plugin }) => plugin);
      return [node, { total, deciding, leads, ...Object.fromEntries(pointsByPlugin) }];
    }),
  );
}

function validateExpression(source: unknown, path: RefusedInput['path']): RefusedInput[] {
  const result = typeof source === 'string' ? compileExpression(source) : null;
  if (result === null || typeof result === 'function') return [];
  const fix = 'fix the expression; every pod that it has to score stays Pending';
  return [{ path: [...path, 'expression'], message: result.message, fix }];
}

function createInitialState(name: string, kube: KubeSpec, seed: number): SchedulerState {
  const configuration = kube.scheduler.configurations[name] ?? DEFAULT_CONFIGURATION;
  return {
    ...createProcessState(kube.epoch, seed),
    name,

    release: kube.release,
    configuration,
    file: configuration,
    ending: null,
    connection: createConnection(
      createClientCertificate('system:kube-scheduler'),
      getApiServerIds(kube),
      getNearestApiServerIndex(kube, name),
    ),
    election: createElection(name, configuration.leaderElection.resourceName),
    recorder: createRecorder({ component: getSchedulerName(configuration.profiles[0] ?? {}) }),
    recentEventSeries: SortedMap.of(),
    cache: EMPTY_NODE_CACHE,
    queue: EMPTY_QUEUE,
    cycle: null,
    bindings: SortedMap.of(),
    nextStart: 0,
    randomCounter: 0,
    schedulingSince: null,
    flushAt: null,
    startedAt: 0,
    attemptDurations: NO_SERIES,
  };
}

const viewCache = new WeakMap<SchedulerState, SchedulerView>();

function buildSchedulerView(id: string, state: SchedulerState): SchedulerView {
  const cached = viewCache.get(state);
  if (cached !== undefined) return cached;
  const { name, status, cycle, queue, bindings } = state;
  const view: SchedulerView = {
    kind: 'scheduler',
    id,
    name,
    status,
    isLeading: isLeading(state),
    configuration: state.file,
    strategies: Object.fromEntries(
      state.file.profiles.map((profile) => [
        getSchedulerName(profile),
        getScoringStrategy(profile).type ?? 'LeastAllocated',
      ]),
    ),
    cycle:
      cycle === null
        ? null
        : {
            pod: getPodViewId(cycle.queued),
            phase: String(cycle.chart.value),
            since: cycle.startedAt,
            feasibleCount: cycle.found.feasible.length,
            rejectedCount: cycle.found.refusals.length,
          },
    queue: Object.values(queue.order).flatMap((order) =>
      // The order contains only queued pods.
      [...order.values()].map((key) => buildQueuedPodView(queue.pods.get(key) as QueuedPod)),
    ),
    bindings: [...bindings.values()].map(({ queued, node, phase }) => ({
      pod: getPodViewId(queued),
      node,
      phase,
    })),
  };
  viewCache.set(state, view);
  return view;
}

function getPodViewId({ pod: { metadata } }: Pick<QueuedPod, 'pod'>): string {
  return `pod/${metadata.namespace}/${metadata.name}`;
}

function buildQueuedPodView(queued: QueuedPod): QueuedPodView {
  const { subQueue, attempts, last, gate, backoffEnd } = queued;
  const isTimed = subQueue === 'backoffQ' || subQueue === 'errorBackoffQ';
  return {
    pod: getPodViewId(queued),
    part: subQueue,
    attempts,
    until: isTimed ? backoffEnd : null,
    message: gate?.reasons.join(', ') ?? last?.message ?? '',
  };
}
