/**
 * The price (CPU time and memory) of each kind of work that the API server does. The numbers are
 * fitted to the LIST measurements in tests/conformance/vectors/metrics/list-cost.json, unless they
 * are marked as assumed.
 */

import type { Volume } from './weights';

/** The CPU time of a small read, and of a write, in microseconds. */
export const REQUEST_MICROS = 1_000;
export const WRITE_MICROS = 5_000;
/** The CPU time to encode and to decode a list, per object and per byte. */
const ENCODE_MICROS = { object: 75, byte: 0.0032 };
const DECODE_MICROS = { object: 70, byte: 0.0047 };
/** The CPU time to match one cached object against a selector. */
const FILTER_MICROS = 1.5;
/**
 * Assumed: the CPU time to send one watch event to one watcher. It is small because an event is
 * encoded once, and then only written to each connection.
 */
export const WATCH_EVENT_MICROS = 30;
/** Assumed: the CPU time of a health probe, for its TLS handshake and its checks. */
export const PROBE_MICROS = 20_000;

/** The encoding time and the size of protobuf, as a fraction of JSON's. */
const PROTOBUF_TIME_RATIO = 0.4;
export const PROTOBUF_SIZE_RATIO = 0.7;

/**
 * Bytes of memory per byte of a list: while it is read from etcd, and while it is encoded into a
 * single buffer instead of being streamed.
 */
const ETCD_MEMORY_RATIO = { streamed: 1.1, buffered: 1.45 };
const BUFFER_MEMORY_RATIO = 1;
/** Assumed: the memory of a cached object with its indexes, per byte of the object's JSON. */
export const CACHE_MEMORY_RATIO = 2;
/** Assumed: the memory of a watch event that is waiting to be sent. */
export const WATCH_EVENT_BYTES = 100;

export interface Price {
  readonly cpuMicros: number;
  readonly bytes: number;
}

export interface ListWork {
  /** The objects that the server examines. */
  readonly scanned: Volume;
  /** The objects that the server returns. */
  readonly sent: Volume;
  /** The number of objects per page, or 0 if the list is not paginated. */
  readonly pageSize: number;
  readonly isFromCache: boolean;
  readonly isProtobuf: boolean;
  readonly isStreamed: boolean;
}

function getMicros(rate: typeof ENCODE_MICROS, { count, bytes }: Volume): number {
  return count * rate.object + bytes * rate.byte;
}

/**
 * Returns the price of a list. Pagination saves no CPU time, but it divides the memory, because
 * only one page is held at a time.
 */
export function priceList(work: ListWork): Price {
  const { scanned, sent, pageSize, isFromCache, isProtobuf, isStreamed } = work;
  const pages = pageSize > 0 ? Math.max(1, Math.ceil(sent.count / pageSize)) : 1;
  const readMicros = isFromCache
    ? scanned.count * FILTER_MICROS
    : getMicros(DECODE_MICROS, scanned);
  const encodeMicros = getMicros(ENCODE_MICROS, sent) * (isProtobuf ? PROTOBUF_TIME_RATIO : 1);
  const etcdRatio = ETCD_MEMORY_RATIO[isStreamed ? 'streamed' : 'buffered'];
  const readBytes = isFromCache ? 0 : scanned.bytes * etcdRatio;
  const responseBytes = sent.bytes * (isProtobuf ? PROTOBUF_SIZE_RATIO : 1);
  const bufferBytes = isStreamed ? 0 : responseBytes * BUFFER_MEMORY_RATIO;
  return {
    cpuMicros: pages * REQUEST_MICROS + readMicros + encodeMicros,
    bytes: (readBytes + bufferBytes) / pages,
  };
}

/** Returns the price of loading all objects from etcd into the watch cache at startup. */
export function priceCacheFill(stored: Volume): Price {
  return {
    cpuMicros: getMicros(DECODE_MICROS, stored),
    bytes: stored.bytes * (CACHE_MEMORY_RATIO + ETCD_MEMORY_RATIO.streamed),
  };
}
