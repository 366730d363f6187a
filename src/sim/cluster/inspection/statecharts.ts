/**
 * Every statechart of the simulation, as JSON that XState's `createMachine` accepts. Importing this
 * list loads every component's code, so the page asks the worker for it.
 */

import { assert } from '../../base/kernel/assert';
import type { Chart } from '../../base/kernel/statechart';
import { connectionChart } from '../../base/network/connection';
import { requestChart } from '../../control-plane/apiserver/server/requestChart';
import { roleChart } from '../../control-plane/etcd/raft/roles';
import { attemptChart } from '../../control-plane/scheduler/framework/attemptChart';
import { queueChart } from '../../control-plane/scheduler/framework/queueChart';
import {
  nodeChart,
  operationChart as quorumChart,
} from '../../databases/protocols/leaderless/rules';
import { multiMasterChart } from '../../databases/protocols/multiMaster/node';
import { replicaChart, sentinelChart } from '../../databases/protocols/primary/rules';
import { coordinatorChart, participantChart } from '../../databases/protocols/primary2pc/rules';
import { timelineChart } from '../../databases/protocols/recordTimeline';
import { singleChart } from '../../databases/protocols/single';
import { operationChart } from '../../databases/runtime/protocol';
import { clientChart } from '../../databases/runtime/workload';
import { electionChart } from '../../kube/client/leaderElection';
import { reflectorChart } from '../../kube/client/reflector';
import { workerChart } from '../../kube/controller-runtime/syncRunner';
import { podWorkerChart } from '../../nodes/kubelet/podWorker';
import { RECONCILE_CHARTS } from './reconcileCharts';

type ChartDefinition = Chart<unknown, { type: string }>['definition'];

const CHARTS_BY_AREA: Readonly<
  Record<string, readonly { readonly definition: ChartDefinition }[]>
> = {
  etcd: [roleChart],
  'kube-apiserver': [requestChart],
  'kube-scheduler': [attemptChart, queueChart],
  controllers: [...RECONCILE_CHARTS, workerChart],
  'client-go': [reflectorChart, electionChart],
  kubelet: [podWorkerChart],
  network: [connectionChart],
  'consistency lab': [
    clientChart,
    operationChart,
    singleChart,
    replicaChart,
    sentinelChart,
    participantChart,
    coordinatorChart,
    nodeChart,
    quorumChart,
    multiMasterChart,
    timelineChart,
  ],
};

export interface Statechart {
  /** The statechart's id, unless another statechart has that id too. */
  readonly id: string;
  /** The part of the simulation that runs the statechart. */
  readonly area: string;
  readonly definition: ChartDefinition;
}

export const STATECHARTS: readonly Statechart[] = Object.entries(CHARTS_BY_AREA).flatMap(
  ([area, charts]) =>
    charts.map(({ definition }) => ({
      id: definition === quorumChart.definition ? 'quorumOperation' : definition.id,
      area,
      definition,
    })),
);

export function findStatechart(id: string): Statechart | undefined {
  return STATECHARTS.find((chart) => chart.id === id);
}

/** The folded charts that are named after their controller, and not after its statechart. */
const FOLDED_CHART_SOURCES: Readonly<Record<string, string>> = {
  replication: 'replicaSet',
  binder: 'claim',
  node: 'nodeLifecycle',
  service: 'loadBalancer',
};

/** Finds the statechart of a drawn chart, by its id and any of its states' paths. */
export function findStatechartOfShape({
  id,
  states,
}: {
  readonly id: string;
  readonly states: readonly string[];
}): Statechart | undefined {
  // Only a folded chart is asked for without states.
  const sourceId = states.length === 0 ? (FOLDED_CHART_SOURCES[id] ?? id) : id;
  return STATECHARTS.find(
    ({ definition }) =>
      definition.id === sourceId && states.every((path) => path in definition.states),
  );
}

/**
 * Formats a statechart's definition. Guards and actions appear by name. The context is left out,
 * because it is the running simulation's state.
 */
export function formatStatechart({ id, definition }: Statechart): string {
  const { context: _context, ...config } = definition.config;
  const rejectFunctions = (key: string, value: unknown): unknown => {
    assert(typeof value !== 'function', `the statechart ${id} names its ${key} in setup`);
    return value;
  };
  return `${JSON.stringify(config, rejectFunctions, 2)}\n`;
}
