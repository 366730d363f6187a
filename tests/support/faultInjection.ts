/** Injects random faults into a whole cluster. */

import type { AnyAction } from '../../src/sim/kube/contract/dispatch';
import type { KubeCluster } from './kubeCluster';

/** Has two API servers, so that one can lag behind the other. */
export const FAULT_TEST_CLUSTER = {
  nodes: 2,
  apiserver: { replicas: 2 },
  controllers: { replicas: 2 },
};
export const NODES = ['node-a', 'node-b'];
const SERVERS = ['apiserver-1', 'apiserver-2'];
export const FAULT_TARGETS = [
  ...SERVERS,
  'controller-manager-1',
  'controller-manager-2',
  'scheduler',
  'e1',
  'e2',
  'e3',
  ...NODES,
];

/** The kinds of fault. `FAULTS` gives the actions that start and end each one. */
export type FaultKind = 'crash' | 'freeze' | 'cut' | 'deaf' | 'slow';
export const FAULTS: Readonly<
  Record<FaultKind, (target: string) => readonly [begins: AnyAction, ends: AnyAction]>
> = {
  crash: (target: string) => [
    { do: 'crash', target, signal: 'KILL' },
    { do: 'restart', target },
  ],
  freeze: (target: string) => [
    { do: 'pause', target },
    { do: 'resume', target },
  ],
  cut: (target: string) => [{ do: 'isolate', target }, reconnectAction(target)],
  /**
   * A one-way partition: the target receives nothing from one API server, but can still send to it.
   */
  deaf: (target: string) => [
    { do: 'cut', from: getOtherApiServer(target), to: target, oneWay: true },
    reconnectAction(target),
  ],
  /** A slow link, so that watches and caches lag behind. */
  slow: (target: string) => [latencyAction(target, 2_500_000), latencyAction(target, 1_000)],
};

export const reconnectAction = (from: string) => ({
  do: 'reconnect',
  from,
  to: null,
  oneWay: false,
});
const getOtherApiServer = (target: string) => SERVERS.find((server) => server !== target) as string;
const latencyAction = (target: string, value: number) => ({
  do: 'link',
  from: target.startsWith('e') ? 'apiserver-2' : getOtherApiServer(target),
  to: target,
  oneWay: false,
  latency: { kind: 'constant', value },
});

export interface Fault {
  readonly kind: FaultKind;
  readonly target: string;
  /**
   * The number of events to wait after the previous fault. Most events are only milliseconds apart.
   */
  readonly after: number;
  /** Duration in milliseconds. */
  readonly lasts: number;
}

/** Redelivers some recent watch messages, so that they arrive late and out of order. */
function repeatWatches(cluster: KubeCluster, events: number): void {
  for (const { id, kind, to, body } of cluster.events.slice(-events - 1))
    if (kind === 'message' && body.type === 'ApiWatch' && id % 3 === 0) cluster.send(to, body);
}

/** Returns functions that run a cluster through faults, calling `onEvent` after each event. */
export function createFaultRunner(cluster: KubeCluster, onEvent: () => void) {
  let pendingRecoveries: { readonly at: number; readonly action: AnyAction }[] = [];
  const until = (condition: () => boolean, within: number) =>
    cluster.runUntilTrue(() => {
      onEvent();
      for (const { at, action } of pendingRecoveries)
        if (at <= cluster.now) cluster.runAction(action);
      pendingRecoveries = pendingRecoveries.filter(({ at }) => at > cluster.now);
      return condition();
    }, within);
  const injectFaults = (faults: readonly Fault[], meanwhile = () => {}) => {
    for (const { kind, target, after, lasts } of faults) {
      const next = cluster.events.length + after;
      until(() => cluster.events.length >= next, 100);
      repeatWatches(cluster, after);
      const [begins, ends] = FAULTS[kind](target);
      cluster.runAction(begins);
      meanwhile();
      pendingRecoveries.push({ at: cluster.now + lasts / 1_000, action: ends });
    }
    until(() => pendingRecoveries.length === 0, 100);
  };
  return { until, injectFaults };
}
