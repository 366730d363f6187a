/** Conformance driver for the seats and the memory of a list. */

import { priceList } from '../../../src/sim/control-plane/apiserver/load/prices';
import { capSeats, estimateListSeats } from '../../../src/sim/control-plane/apiserver/load/seats';
import { parseRequestInfo } from '../../../src/sim/control-plane/apiserver/server/requestInfo';
import { DEFAULT_VERSION, hasChange, parseVersion } from '../../../src/sim/kube/api/release';
import { compareExactly } from './compare';
import type { Driver } from './types';

interface Recording {
  /** The number and total size of the recorded cluster's objects, by resource. */
  readonly stored: Readonly<Record<string, { readonly count: number; readonly bytes: number }>>;
  /** By priority level. */
  readonly nominalSeats: Readonly<Record<string, number>>;
}

const DEFAULT_QUEUING = { queues: 128, handSize: 6, queueLengthLimit: 50 };

/** A row with a path records the seats of that request. Any other records a list's memory. */
export const listCostDriver: Driver = (row, file) => {
  const release = parseVersion(String(row.emulates)) ?? DEFAULT_VERSION;
  if (typeof row.path !== 'string') {
    const volume = { count: 100, bytes: Number(row.responseBytes) };
    const { bytes } = priceList({
      scanned: volume,
      sent: volume,
      pageSize: 0,
      isFromCache: row.from === 'cache',
      isProtobuf: false,
      isStreamed: hasChange(release, 'streamedLists'),
    });
    const recorded = Math.round(Number(row.liveHeapMbPerRequest));
    return compareExactly('megabytes', recorded, Math.round(bytes / 1e6));
  }
  const { stored, nominalSeats } = file as unknown as Recording;
  const { verb, resource, query } = parseRequestInfo({ method: 'GET', path: row.path });
  const { count = 0, bytes = 0 } = stored[resource] ?? {};
  const wanted = estimateListSeats(release, {
    storedCount: verb === 'list' ? count : 1,
    storedBytes: verb === 'list' ? bytes : bytes / count,
    limit: Number(query.limit ?? 0),
    hasSelector: query.fieldSelector !== undefined,
    // The recording's etcd is too old for consistent lists from the cache.
    isFromCache: query.resourceVersion === '0',
  });
  const level = { seats: nominalSeats['global-default'] ?? 0, queuing: DEFAULT_QUEUING };
  return compareExactly('seats', row.seats, capSeats(wanted, level));
};
