/** Encodes and decodes payloads: the compressed parameters of a link that shares a run. */

/**
 * A payload is `VERSION.BASE64URL`. Version 1 is deflated JSON. Version 2 is JSON compressed by
 * `commandCoder.ts`, which is specialized for terminal commands.
 */
const PAYLOAD_VERSION = 1;
const COMMANDS_VERSION = 2;
/** The link parameter that holds the user's actions. */
const ACTIONS_PART = 'a';
/** Loads the version 2 coder on demand. Resolves to null if the module cannot be fetched. */
const loadCommandCoder = () => import('./commandCoder').catch(() => null);
/** Decompression stops at this size. Orrery never creates a larger link. */
export const MAX_PAYLOAD_BYTES = 5 * 1024 * 1024;

export type DecodeResult = { readonly value: unknown } | { readonly problem: LinkProblem };

/** Why a part of a link could not be parsed. */
export interface LinkProblem {
  /** `truncated` is a cut within the part, and `cutShort` a likely cut before it. */
  readonly kind: 'truncated' | 'cutShort' | 'tampered' | 'oversized' | 'newer' | 'invalid';
  /** The part of the link: `payload`, `a`, `t`, … */
  readonly part: string;
  readonly message: string;
}

/**
 * Encodes a payload as its format version plus deflated JSON in base64url. Browsers and Node both
 * have the compression streams. Keys keep their order: a manifest's key order is stored in etcd, so
 * sorting would change the run.
 */
export async function encodePayload(value: unknown): Promise<string> {
  const bytes = new TextEncoder().encode(JSON.stringify(value));
  const packed = await readStream(
    new Blob([bytes]).stream().pipeThrough(new CompressionStream('deflate-raw')),
    Number.POSITIVE_INFINITY,
  );
  return `${PAYLOAD_VERSION}.${toBase64Url(packed ?? new Uint8Array())}`;
}

/**
 * Encodes the user's actions. Uses version 2 if they contain commands, the coder can be loaded and
 * its result is shorter. Otherwise uses version 1.
 */
export async function encodeCommands(actions: unknown): Promise<string> {
  const json = JSON.stringify(actions);
  const deflated = await encodePayload(actions);
  const hasCommands = json.includes('"command":');
  const packed = hasCommands ? (await loadCommandCoder())?.compressCommands(json) : undefined;
  const coded = packed ? `${COMMANDS_VERSION}.${toBase64Url(packed)}` : deflated;
  return coded.length < deflated.length ? coded : deflated;
}

/** Returns a payload's value, or a problem. Never throws. `part` names the part of the link. */
export async function decodePayload(text: string, part: string): Promise<DecodeResult> {
  // Line wrapping may have inserted whitespace, which no payload contains.
  const match = /^(\d{1,6})\.(.*)$/s.exec(text.replace(/\s+/g, ''));
  if (match === null)
    return createProblem('truncated', part, 'the link is cut off or was never complete');
  const [, version, encoded = ''] = match;
  // Version 2 is accepted only for the parameter that holds the actions.
  const usesCoder = Number(version) === COMMANDS_VERSION && part === ACTIONS_PART;
  const coder = usesCoder ? await loadCommandCoder() : null;
  if (usesCoder && coder === null)
    return createProblem('invalid', part, 'the code that reads it did not load; reload the page');
  if (!usesCoder && Number(version) !== PAYLOAD_VERSION)
    return createProblem(
      'newer',
      part,
      `the link was made with a newer version (format ${version})`,
    );
  if (!/^[\w-]*$/.test(encoded))
    return createProblem('tampered', part, 'the link contains invalid characters');
  let bytes: Uint8Array | null;
  try {
    const packed = fromBase64Url(encoded);
    bytes = coder
      ? coder.expandCommands(packed)
      : await readStream(
          new Blob([packed]).stream().pipeThrough(new DecompressionStream('deflate-raw')),
          MAX_PAYLOAD_BYTES,
        );
  } catch {
    return createProblem('truncated', part, 'the link is cut off or corrupted');
  }
  if (bytes === null) return createProblem('oversized', part, 'the link contains more than 5 MB');
  try {
    const json = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return hasNoProtoKey(json)
      ? { value: JSON.parse(json) }
      : createProblem('tampered', part, 'the link contains a key that is not allowed');
  } catch {
    return createProblem('tampered', part, 'the link is corrupted');
  }
}

/** Whether `json` is free of `__proto__` keys, which could be used for prototype pollution. */
function hasNoProtoKey(json: string): boolean {
  let safe = true;
  JSON.parse(json, (key, inner: unknown) => {
    if (key === '__proto__') safe = false;
    return inner;
  });
  return safe;
}

function createProblem(kind: LinkProblem['kind'], part: string, message: string): DecodeResult {
  return { problem: { kind, part, message } };
}

/** Reads a stream to its end; null if it is longer than `max` bytes. */
async function readStream(
  stream: ReadableStream<Uint8Array>,
  max: number,
): Promise<Uint8Array<ArrayBuffer> | null> {
  const reader = stream.getReader();
  const chunks: Uint8Array[] = [];
  let length = 0;
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    length += next.value.length;
    if (length > max) {
      await reader.cancel();
      return null;
    }
    chunks.push(next.value);
  }
  const bytes = new Uint8Array(length);
  let position = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, position);
    position += chunk.length;
  }
  return bytes;
}

function toBase64Url(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return btoa(text).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Throws if a cut has left a length that base64 cannot have. */
function fromBase64Url(text: string): Uint8Array<ArrayBuffer> {
  const plain = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(plain, (char) => char.charCodeAt(0));
}
