/** Downloads a run's stored start, its precomputed first seconds. If that fails, the run computes them. */

import type { RunInput } from '../../scenario/types';
import { getEntityHost } from '../../sim/cluster/hosts';
import { loadComponents } from '../../sim/cluster/registry';
import { createLinkLookup } from '../../sim/network/links';
import type { ClusterSpec } from '../../sim/settings/spec';
import type { StoredStartFile } from './builtFiles';
import { decodeGraph, type EncodedGraph } from './objectGraph';
import { getStartKey, type StoredStart } from './storedStart';

/** A file holds this as JSON. It is compressed by the build, because not every host compresses. */
export interface StoredStartJson {
  readonly name: string;
  readonly graph: EncodedGraph;
}

/** Resolves to null if the run has no stored start, or it cannot be had in time. Never rejects. */
export type StoredStartLoader = (input: RunInput) => Promise<StoredStart | null>;

/** How long a run waits for its file once its code has arrived: about as long as a start takes to compute. */
const MAX_WAIT_MS = 3_000;

export function createStoredStartLoader(
  files: readonly StoredStartFile[],
  fetchFile: (name: string) => Promise<Response>,
  maxWaitMs = MAX_WAIT_MS,
): StoredStartLoader {
  /** Finished loads are not kept: a run appends to the start's lists, which would keep it in memory. */
  const activeLoads = new Map<string, Promise<StoredStart | null>>();

  async function load(name: string, cluster: ClusterSpec): Promise<StoredStart> {
    const [json, modules, { createVocabulary }] = await Promise.all([
      fetchFile(name).then(readCompressedJson),
      loadComponents(cluster),
      import('./vocabulary'),
    ]);
    if (json.name !== name) throw new Error(`${name} holds the start of another build`);
    const linkBetween = createLinkLookup((id) => getEntityHost(modules, id));
    return decodeGraph(json.graph, createVocabulary(linkBetween)) as StoredStart;
  }

  return async (input) => {
    const name = files.find(({ key, until }) => getStartKey(input, until) === key)?.name;
    if (name === undefined) return null;
    const { cluster } = input.scenario;
    const loading =
      activeLoads.get(name) ??
      load(name, cluster)
        .catch(() => null)
        .finally(() => activeLoads.delete(name));
    activeLoads.set(name, loading);
    // The player reports code that cannot be loaded.
    await loadComponents(cluster).catch(() => null);
    return new Promise((resolve) => {
      const timeout = setTimeout(resolve, maxWaitMs, null);
      void loading.then(resolve).finally(() => clearTimeout(timeout));
    });
  };
}

/** Rejects a damaged file too, because gzip has a checksum. */
function readCompressedJson({ body }: Response): Promise<StoredStartJson> {
  return new Response(body?.pipeThrough(new DecompressionStream('gzip'))).json();
}
