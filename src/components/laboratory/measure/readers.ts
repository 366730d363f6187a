import type { Moment } from '../../contract';
import type { LabRecord, LatencyView, ReaderView } from '../laneView';
import { shortName } from '../sim/replication';
import type { LabClientState } from '../sim/workloadTypes';
import { rankOf, stretchOf } from './counts';
import { clientsOf } from './ledger';
import { timesOf } from './point';

type Then = Pick<Moment, 'history' | 'world' | 'at'>;

/** The clients that only read or only write, with what each has heard last. */
export function readersAt({ history, world, at }: Then): readonly ReaderView[] {
  const { cluster, cuts } = history.watched;
  const { lab } = cluster;
  if (lab === null) return [];
  const changes = cuts.flatMap(({ from, to }) => [from, to ?? from]);
  const since = Math.max(0, ...changes.filter((change) => change <= at));
  return lab.lanes.flatMap((lane) => {
    const clients = clientsOf(world, lab, lane, 'c');
    return clients
      .filter(({ spec }) => spec.reads === 1 || spec.reads === 0)
      .map((client): ReaderView => {
        const { spec, open } = client;
        return {
          kind: 'reader',
          id: `lab/${lane.name}/${spec.name}`,
          lane: lane.name,
          node: shortName(spec.node),
          key: spec.keys[0] ?? 'x',
          writes: spec.reads === 0,
          ahead: lab.clocks[shortName(spec.node)] ?? 0,
          askedAt: open?.call ?? null,
          heard: heardBy(client, clients, since),
        };
      });
  });
}

/** Of each store, over the last stretch without a cut. */
export function latenciesAt({ history, world, at }: Then): readonly LatencyView[] {
  const { cluster, cuts } = history.watched;
  const { lab } = cluster;
  if (lab === null) return [];
  const from = cuts.findLast(({ to }) => to !== null && to <= at)?.to ?? 0;
  const to = Math.min(at, (cuts.find((cut) => cut.from >= from)?.from ?? at + 1) - 1);
  return lab.lanes.map((lane) => {
    const asked = clientsOf(world, lab, lane, 'c').map((client) => stretchOf(client, from, to));
    return { kind: 'latency', id: `latency/${lane.name}`, median: rankOf(timesOf(asked), 0.5) };
  });
}

function heardBy(
  { done }: LabClientState,
  clients: readonly LabClientState[],
  since: number,
): ReaderView['heard'] {
  const last = done.at(done.length - 1);
  // What was heard before a cut says nothing about the network as it is now.
  if (last === undefined || last.call < since) return null;
  const { outcome, value, ret, call } = last;
  const missed = outcome === 'ok' && last.f === 'read' ? missedBy(last, clients) : null;
  return { outcome, value: valueIn(last) ?? value, sentAt: call, took: ret - call, missed };
}

/**
 * The newest value that a read should have known, by the definition that the checker goes by: it was written after
 * the one that was read, and confirmed before the read was sent. The checker itself looks four times a second only.
 */
function missedBy(read: LabRecord, clients: readonly LabClientState[]): string | null {
  const writes = clients.flatMap(({ done }) =>
    [...done].filter(({ f, operation }) => f === 'write' && operation.key === read.operation.key),
  );
  const own = writes.find((one) => valueIn(one) === read.value);
  // Nobody knows when a write took effect that its client has not heard of.
  if (read.value !== null && own?.outcome !== 'ok') return null;
  const missed = writes.filter(
    ({ outcome, call, ret }) => outcome === 'ok' && call > (own?.ret ?? -1) && ret < read.call,
  );
  const newest = missed.reduce<LabRecord | null>(
    (last, one) => (last === null || one.ret > last.ret ? one : last),
    null,
  );
  return newest === null ? null : valueIn(newest);
}

function valueIn({ operation }: LabRecord): string | null {
  return operation.op === 'get' ? null : operation.value;
}
