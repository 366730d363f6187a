/** Builds and runs small consistency clusters for tests. */

import type { Action } from '../../../../src/actions/registry';
import { dispatchAction } from '../../../../src/actions/registry';
import { runUntil } from '../../../../src/sim/base/kernel/run';
import type { SimEvent } from '../../../../src/sim/base/kernel/types';
import type { NetworkSpec } from '../../../../src/sim/base/network/types';
import {
  createClusterSystem,
  createInitialWorld,
} from '../../../../src/sim/cluster/assembly/cluster';
import { createConsistencyNetwork } from '../../../../src/sim/databases/runtime/network';
import type {
  LaneClientState,
  OperationRecord,
} from '../../../../src/sim/databases/runtime/workloadTypes';
import type {
  ConsistencySpec,
  ProtocolSpec,
  WorkloadSpec,
} from '../../../../src/sim/kube/config/consistencySpec';
import type { ClusterSystem, ClusterWorld } from '../../../../src/sim/kube/contract/contract';
import { EMPTY_CLUSTER_SPEC, getComponentModules } from '../../../support/components';

export const MS = 1_000;
export const S = 1_000_000;

export interface ConsistencyOptions {
  readonly protocols: Readonly<Record<string, ProtocolSpec>>;
  readonly seed?: number;
  /** Seconds. */
  readonly until?: number;
  readonly nodes?: readonly string[];
  /** `same` = 0.5 ms one way everywhere; `cross` = regions {n1,n2} {n3,n4} {n5}, 40 ms between them. */
  readonly layout?: 'same' | 'cross';
  readonly workload?: Partial<WorkloadSpec>;
  readonly clocks?: ConsistencySpec['clocks'];
  readonly drift?: ConsistencySpec['drift'];
  readonly fsync?: number;
  readonly jitter?: number;
  /** Overrides for the layout's network. */
  readonly network?: Partial<NetworkSpec>;
  /** Actions, each with the second at which it runs. */
  readonly actions?: readonly (readonly [number, Action])[];
  /** Called with every event of the run. */
  readonly onEvent?: (event: SimEvent) => void;
}

export const FIVE_NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
export const THREE_REGIONS = [['n1', 'n2'], ['n3', 'n4'], ['n5']];

export function runConsistency(options: ConsistencyOptions): ClusterWorld {
  const [system, world] = startConsistency(options);
  return runUntil(system, world, { at: (options.until ?? 10) * S }, options.onEvent);
}

/** Builds the consistency cluster spec: lanes, workload and clocks. */
export function createConsistencySpec(options: ConsistencyOptions): ConsistencySpec {
  const { protocols, nodes = FIVE_NODES, layout = 'same' } = options;
  return {
    nodes,
    regions: layout === 'cross' ? THREE_REGIONS : [nodes],
    lanes: Object.entries(protocols).map(([name, protocol]) => ({
      name,
      title: { en: name, ko: name },
      preset: '',
      protocol,
    })),
    workload: {
      every: 100 * MS,
      reads: 0.5,
      keys: ['x'],
      timeout: S,
      start: 500 * MS,
      stop: null,
      adds: null,
      roam: null,
      readers: [],
      ...options.workload,
    },
    clocks: options.clocks ?? {},
    drift: options.drift ?? {},
    fsync: options.fsync ?? 0,
  };
}

/** Returns the system and its world before the first event. */
export function startConsistency(
  options: ConsistencyOptions,
): readonly [ClusterSystem, ClusterWorld] {
  const { seed = 1, actions = [] } = options;
  const spec = createConsistencySpec(options);
  const distances = {
    near: { kind: 'constant', value: 500 },
    far: { kind: 'constant', value: 40 * MS },
    jitter: options.jitter ?? 0,
  } as const;
  const network = { ...createConsistencyNetwork(spec, distances), ...options.network };
  const cluster = { ...EMPTY_CLUSTER_SPEC, network, lab: spec };
  const script = {
    timed: actions.map(([at, action]) => ({
      name: '',
      at: at * S,
      when: null,
      plus: 0,
      body: { type: 'action', action },
    })),
    conditional: [],
  };
  const system = createClusterSystem(script, cluster, getComponentModules(cluster), dispatchAction);
  return [system, createInitialWorld(system, cluster, getComponentModules(cluster), seed, [])];
}

/** Returns the finished operations of a lane's clients, in call order. */
export function getClientRecords(
  world: ClusterWorld,
  lane: string,
  kind = 'c',
): (OperationRecord & { client: string })[] {
  const found: (OperationRecord & { client: string })[] = [];
  for (const [id, slot] of world.entities) {
    if (!id.startsWith(`lab/${lane}/${kind}`)) continue;
    const { done } = slot.state as LaneClientState;
    for (const record of done) found.push({ ...record, client: id.slice(id.lastIndexOf('/') + 1) });
  }
  return found.sort((a, b) => a.call - b.call);
}

export const partitionAction = (...groups: string[][]): Action => ({ do: 'partition', groups });
export const healAction: Action = { do: 'heal' };

/** Median latencies in ms of successful operations: a write at n1, a write at n5, a read at n5. */
export function getMedianLatencies(world: ClusterWorld, lane: string): (number | undefined)[] {
  const ok = getClientRecords(world, lane).filter(
    (record) => record.outcome === 'ok' && record.call > S,
  );
  return [
    ['c1', 'put'],
    ['c5', 'put'],
    ['c5', 'get'],
  ].map(([client, op]) => {
    const times = ok
      .filter((record) => record.client === client && record.operation.op === op)
      .map(({ call, ret }) => (ret - call) / MS)
      .sort((a, b) => a - b);
    return times[times.length >> 1];
  });
}

interface RecordFilter {
  readonly clients: readonly string[];
  readonly op?: 'put' | 'get' | 'add';
  /** Seconds. */
  readonly from: number;
  readonly to: number;
}

/** Percentage of the matching calls that succeeded. */
export function getSuccessPercent(world: ClusterWorld, lane: string, which: RecordFilter): number {
  const matching = getClientRecords(world, lane).filter(
    ({ client, call, operation }) =>
      which.clients.includes(client) &&
      (which.op === undefined || operation.op === which.op) &&
      call >= which.from * S &&
      call < which.to * S,
  );
  return (100 * matching.filter(({ outcome }) => outcome === 'ok').length) / matching.length;
}

/** Alternates 1.5 s partitioned and 1.5 s healed, between two times in seconds. */
export function createFlappingActions(
  a: string[],
  b: string[],
  from: number,
  to: number,
): [number, Action][] {
  const actions: [number, Action][] = [];
  for (let at = from; at < to; at += 3)
    actions.push([at, partitionAction(a, b)], [at + 1.5, healAction]);
  return actions;
}
