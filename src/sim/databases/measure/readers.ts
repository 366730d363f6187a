/** Builds the client and latency views for the consistency cluster's lesson figures. */

import type { ConsistencySpec, LaneSpec } from '../../kube/config/consistencySpec';
import type { QueryContext } from '../../kube/contract/contract';
import type { AdditionsView, LatencyView, OperationRecord, ReaderView } from '../laneView';
import { getLaneProtocol } from '../runtime/lanes';
import { getShortName } from '../runtime/protocol';
import type { LaneClientState } from '../runtime/workloadTypes';
import { getRequestRange, getSortedPercentile } from './counts';
import { getRunningStates } from './lane';
import { getSortedLatencies } from './pacelc';
import { getLaneClients } from './recordColumns';

type RunMoment = Pick<QueryContext, 'history' | 'world' | 'at'>;

/** Returns the clients that only read or only write, each with its latest result. */
export function getReaderViews({ history, world, at }: RunMoment): readonly ReaderView[] {
  const { cluster, cuts } = history.runContext;
  const { lab } = cluster;
  if (lab === null) return [];
  const changes = cuts.flatMap(({ from, to }) => [from, to ?? from]);
  const since = Math.max(0, ...changes.filter((change) => change <= at));
  return lab.lanes.flatMap((lane) => {
    const clients = getLaneClients(world, lab, lane, 'c');
    return clients
      .filter(({ spec }) => spec.reads === 1 || spec.reads === 0)
      .map((client) => viewReader(lab, lane, client, clients, since));
  });
}

/** `since` is the time of the latest change to the network. */
export function viewReader(
  consistency: ConsistencySpec,
  lane: LaneSpec,
  client: LaneClientState,
  clients: readonly LaneClientState[],
  since: number,
): ReaderView {
  const { spec, open } = client;
  return {
    kind: 'reader',
    id: `lab/${lane.name}/${spec.name}`,
    lane: lane.name,
    node: getShortName(spec.node),
    key: spec.keys[0] ?? 'x',
    writes: spec.reads === 0 || client.done.at(client.done.length - 1)?.f === 'write',
    ahead: consistency.clocks[getShortName(spec.node)] ?? 0,
    askedAt: open?.call ?? null,
    heard: getLatestResult(client, clients, since),
  };
}

/** Returns each store's median latency over the latest period without a partition. */
export function getLatencyViews({ history, world, at }: RunMoment): readonly LatencyView[] {
  const { cluster, cuts } = history.runContext;
  const { lab } = cluster;
  if (lab === null) return [];
  const from = cuts.findLast(({ to }) => to !== null && to <= at)?.to ?? 0;
  const to = Math.min(at, (cuts.find((partition) => partition.from >= from)?.from ?? at + 1) - 1);
  return lab.lanes.map((lane) => {
    const ranges = getLaneClients(world, lab, lane, 'c').map((client) =>
      getRequestRange(client, from, to),
    );
    return {
      kind: 'latency',
      id: `latency/${lane.name}`,
      median: getSortedPercentile(getSortedLatencies(ranges), 0.5),
    };
  });
}

/** Samples the last addition at the first two nodes and the last node that acknowledged any. */
export function getAdditionsViews({ history, world, at }: RunMoment): readonly AdditionsView[] {
  const { cluster, cuts } = history.runContext;
  const { lab } = cluster;
  const partition = cuts.findLast(({ from }) => from <= at);
  if (lab === null || lab.workload.adds === null || partition === undefined) return [];
  return lab.lanes.map((lane) => {
    const { elements } = getLaneProtocol(lane);
    const states = getRunningStates(world, lab, lane);
    const held = new Set(states.flatMap((state) => [...elements(state, 'set')]));
    const samples = getLaneClients(world, lab, lane, 's').flatMap(({ spec, done }) => {
      const last = [...done].findLast(
        ({ outcome, call, ret }) =>
          outcome === 'ok' && call >= partition.from && ret <= (partition.to ?? at),
      );
      const value = last === undefined ? null : getWrittenValue(last);
      return value === null
        ? []
        : { node: getShortName(spec.node), value, isLost: !held.has(value) };
    });
    return {
      kind: 'additions',
      id: `additions/${lane.name}`,
      samples: samples.filter((_, i) => i < 2 || i === samples.length - 1),
    };
  });
}

function getLatestResult(
  { done }: LaneClientState,
  clients: readonly LaneClientState[],
  since: number,
): ReaderView['heard'] {
  const last = done.at(done.length - 1);
  // A result from before the last network change says nothing about the current network.
  return last === undefined || last.call < since ? null : viewResult(last, clients);
}

type Histories = readonly { readonly done: Iterable<OperationRecord> }[];

export function viewResult(last: OperationRecord, clients: Histories): ReaderView['heard'] {
  const { outcome, value, ret, call } = last;
  const missed = outcome === 'ok' && last.f === 'read' ? findMissedValue(last, clients) : null;
  return { outcome, value: getWrittenValue(last) ?? value, sentAt: call, took: ret - call, missed };
}

/**
 * Returns the newest value that a read missed, by the checker's definition: written after the value
 * read, and acknowledged before the read was sent. The checker itself runs only four times a
 * second.
 */
function findMissedValue(read: OperationRecord, clients: Histories): string | null {
  const writes = clients.flatMap(({ done }) =>
    [...done].filter(({ f, operation }) => f === 'write' && operation.key === read.operation.key),
  );
  // The user may write a value twice.
  const returnedWrite = writes.findLast(
    (write) =>
      write.call <= read.ret && getWrittenValue(write) === read.value && write.outcome !== 'fail',
  );
  // It is unknown when an unacknowledged write took effect.
  if (read.value !== null && returnedWrite?.outcome !== 'ok') return null;
  const missed = writes.filter(
    ({ outcome, call, ret }) =>
      outcome === 'ok' && call > (returnedWrite?.ret ?? -1) && ret < read.call,
  );
  const newest = missed.reduce<OperationRecord | null>(
    (last, write) => (last === null || write.ret > last.ret ? write : last),
    null,
  );
  return newest === null ? null : getWrittenValue(newest);
}

function getWrittenValue({ operation }: OperationRecord): string | null {
  return operation.op === 'get' ? null : operation.value;
}
