/**
 * Stateless random numbers. A number depends only on the run's seed, a stream name and a counter
 * that the stream's owner keeps, so adding an entity never changes another entity's numbers.
 */

/** A stream's name, or for streams that are used by every event, the result of `openStream`. */
export type RandomStream = string | { readonly name: string; readonly hash: number };

/** Hashes a stream's name once for all of its numbers. */
export function openStream(name: string): RandomStream {
  return { name, hash: hashText(name) };
}

/** Returns the `n`th uniform unsigned 32-bit integer of `stream` under `seed`. */
export function randomUint32(seed: number, stream: RandomStream, n: number): number {
  const hash = typeof stream === 'string' ? hashText(stream) : stream.hash;
  return mix(mix(hash ^ mix(seed | 0)) + Math.imul(n | 0, 0x9e3779b1)) >>> 0;
}

/** Returns a uniform number in [0, 1) with 32 bits of resolution. */
export function randomFraction(seed: number, stream: RandomStream, n: number): number {
  return randomUint32(seed, stream, n) / 4294967296;
}

/** Returns a uniform integer in [min, max], both included. */
export function randomInteger(
  seed: number,
  stream: RandomStream,
  n: number,
  range: { readonly min: number; readonly max: number },
): number {
  return range.min + Math.floor(randomFraction(seed, stream, n) * (range.max - range.min + 1));
}

// The MurmurHash3 finalizer (public domain): every input bit affects every output bit.
function mix(value: number): number {
  let h = value | 0;
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return h ^ (h >>> 16);
}

// Hashing the stream name is the most expensive step and names recur, so the hashes are cached.
const streamHashCache = new Map<string, number>();
/** Some streams are named after an object, so a long run has no bound on their number. */
const MAX_CACHED_STREAMS = 20_000;

function hashText(text: string): number {
  const cached = streamHashCache.get(text);
  if (cached !== undefined) return cached;
  let h = 0x811c9dc5;
  for (let i = 0; i < text.length; i += 1) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
  const hash = mix(h);
  if (streamHashCache.size >= MAX_CACHED_STREAMS) streamHashCache.clear();
  streamHashCache.set(text, hash);
  return hash;
}
