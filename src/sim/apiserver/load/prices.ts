/**
 * The CPU time and memory of the API server's work. The figures are fitted to the lists of
 * tests/conformance/vectors/metrics/list-cost.json, unless they are marked as assumed.
 */

import type { Volume } from './weights';

/** The CPU time of a small read, and of a write, in microseconds. */
export const REQUEST_MICROS = 1_000;
export const WRITE_MICROS = 5_000;
/** For each object of a list, and for each of its bytes. */
const ENCODE_MICROS = { object: 75, byte: 0.0032 };
const DECODE_MICROS = { object: 70, byte: 0.0047 };
/** To test one cached object against a selector. */
const FILTER_MICROS = 1.5;
/** Assumed: an event is encoded once, and then only written to each connection. */
export const WATCH_EVENT_MICROS = 30;
/** Assumed: a probe's TLS handshake and its checks. */
export const PROBE_MICROS = 20_000;

/** Protobuf compared with JSON. */
const PROTOBUF_TIME_RATIO = 0.4;
export const PROTOBUF_SIZE_RATIO = 0.7;

/** Memory per byte of a list, while it is read from etcd and while it is encoded in one piece. */
const ETCD_MEMORY_RATIO = { streamed: 1.1, buffered: 1.45 };
const BUFFER_MEMORY_RATIO = 1;
/** Assumed: a decoded object with its indexes, per byte of JSON. */
export const CACHE_MEMORY_RATIO = 2;
/** Assumed: what an event that waits to be sent holds. */
export const WATCH_EVENT_BYTES = 100;

export interface Price {
  readonly cpuMicros: number;
  readonly bytes: number;
}

export interface ListWork {
  /** What the server looks at, and what of that it sends. */
  readonly scanned: Volume;
  readonly sent: Volume;
  /** The objects in one page; 0 = all. */
  readonly pageSize: number;
  readonly isFromCache: boolean;
  readonly isProtobuf: boolean;
  readonly isStreamed: boolean;
}

function getMicros(rate: typeof ENCODE_MICROS, { count, bytes }: Volume): number {
  return count * rate.object + bytes * rate.byte;
}

/** Pages cost as much time as one list, but only one of them is in memory at once. */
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

/** A starting server lists everything from etcd, and keeps it. */
export function priceCacheFill(stored: Volume): Price {
  return {
    cpuMicros: getMicros(DECODE_MICROS, stored),
    bytes: stored.bytes * (CACHE_MEMORY_RATIO + ETCD_MEMORY_RATIO.streamed),
  };
}
