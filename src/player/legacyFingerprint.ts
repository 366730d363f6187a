/** Verifies links whose `h=` is eight bare hex digits: a hash of the world's state, field names included. */

import { OLD_STATE_FIELD_NAMES, RENAMED_STATE_FIELDS } from '../protocols/aliases';
import { restoreFieldNames } from '../protocols/restoreFieldNames';
import type { ClusterWorld } from '../sim/contract';
import { canonicalJson } from '../sim/kernel/json';
import { createLineHasher } from '../sim/kernel/sha256';
import { DEFAULT_CONTROLLER_RATE_LIMITER } from '../sim/kube/client/workqueue';
import { nextTask } from './nextTask';

/**
 * Whether the state can still be written as those links hashed it. A renamed field needs only an entry in
 * the alias table. Set this to false when the state changes in a way that the table cannot undo, such as a new
 * field: such links are then checked by their trace checksums, event count and time (see `checkProof`).
 */
export const CAN_REPRODUCE_STATE_HASH: boolean = true;

/** The worlds that those links hashed did not have these entities, which are idle in their runs. */
const NEWER_ENTITY = /^(kube-proxy|traffic)\//;

export function isStateFingerprint(fingerprint: string): boolean {
  return /^[0-9a-f]{8}$/.test(fingerprint);
}

/** Returns the first eight hex digits of SHA-256 over the world's canonical JSON, with the original field names. */
export async function computeStateFingerprint(world: ClusterWorld): Promise<string> {
  const hasher = createLineHasher('');
  let slices = 0;
  const restored = restoreFieldNames(omitNewerEntities(world), RENAMED_STATE_FIELDS);
  for (const slice of sliceCanonicalJson(restored)) {
    // A large cluster takes seconds, and the page treats a worker that is silent for so long as dead.
    if (slices > 0) await nextTask();
    slices += 1;
    hasher.add(slice);
  }
  return hasher.digest().slice(0, 8);
}

function omitNewerEntities(world: Partial<ClusterWorld>): object {
  if (world.entities === undefined) return world;
  const entities = [...world.entities].filter(([id]) => !NEWER_ENTITY.test(id));
  return { ...world, entities: Object.fromEntries(entities) };
}

/** A slice of this size is written and hashed in a few milliseconds. */
const SLICE_CHARS = 200_000;

/** Yields the text of `canonicalJson` a slice at a time. */
function* sliceCanonicalJson(root: object): Generator<string> {
  /** Finished text and objects still to expand, with the next one last. */
  const stack: (string | object)[] = [root];
  let slice = '';
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    if (typeof next === 'string') slice += next;
    else for (const piece of splitIntoPieces(next).reverse()) stack.push(piece);
    if (slice.length < SLICE_CHARS) continue;
    yield slice;
    slice = '';
  }
  yield slice;
}

/** Those links hashed the mirroring controller's queue with the default rate limiter. */
function restoreLimiter(key: string, field: unknown): unknown {
  if (key !== 'endpointslice-mirroring-controller') return field;
  const { queue }: { queue?: object } = Object(field);
  return queue === undefined
    ? field
    : { ...Object(field), queue: { ...queue, limiter: DEFAULT_CONTROLLER_RATE_LIMITER } };
}

const POD_CONTENT_FIELDS = ['contents', 'volumeData', 'claimLocations', 'instance'];

/**
 * Those links hashed no files, logs or processes of pods. A container's program had a list of files,
 * and a flag for web servers.
 */
function omitPodContents(value: object): object {
  if (!['sandbox', 'boots', 'probes', 'cgroup'].some((key) => key in value)) return value;
  const rest = Object.fromEntries(
    Object.entries(value).filter(([key]) => !POD_CONTENT_FIELDS.includes(key)),
  );
  if (!('cgroup' in rest)) return rest;
  const added = { files: [], isWebServer: /\/(nginx|httpd)[:@]/.test(String(rest.image)) };
  for (const key of ['program', 'programWithoutFault'])
    if (rest[key] !== undefined) rest[key] = { ...Object(rest[key]), ...added };
  return rest;
}

function splitIntoPieces(value: object): (string | object)[] {
  const toPiece = (field: unknown) =>
    typeof field === 'object' && field !== null ? field : (canonicalJson(field) ?? '');
  if ('toJSON' in value && typeof value.toJSON === 'function') return [toPiece(value.toJSON())];
  // A Kubernetes object has no renamed fields, and a user may have given it any key.
  if ('metadata' in value) return [canonicalJson(value)];
  const isList = Array.isArray(value);
  const fields = isList
    ? value.entries()
    : Object.entries(omitPodContents(value))
        .filter(([, field]) => field !== undefined && typeof field !== 'function')
        .map(
          ([key, field]) =>
            [OLD_STATE_FIELD_NAMES.get(key) ?? key, restoreLimiter(key, field)] as const,
        )
        .sort(([a], [b]) => (a < b ? -1 : 1));
  const pieces: (string | object)[] = [isList ? '[' : '{'];
  for (const [key, field] of fields)
    pieces.push(
      (pieces.length > 1 ? ',' : '') + (isList ? '' : `${JSON.stringify(key)}:`),
      toPiece(field),
    );
  pieces.push(isList ? ']' : '}');
  return pieces;
}
