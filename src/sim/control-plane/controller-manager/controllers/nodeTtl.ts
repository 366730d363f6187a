/** The TTL controller, which tells kubelets how long they may cache objects (pkg/controller/ttl). */

import { getObjectKey } from '../../../kube/api/api';
import type { Node } from '../../../kube/api/types';
import { NODE_TTL_ANNOTATION } from '../../../kube/api/wakeUp';
import type { InformerChange } from '../../../kube/client/informer';
import { getCached } from '../../../kube/controller-runtime/caches';
import {
  callApi,
  defineController,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';
import { buildPatchRequest } from '../../../kube/controller-runtime/controllerRef';

/** The ranges of cluster sizes overlap, so that one node does not flip the TTL of all. */
const TTL_BOUNDARIES = [
  { min: 0, max: 100, seconds: 0 },
  { min: 90, max: 500, seconds: 15 },
  { min: 450, max: 1_000, seconds: 30 },
  { min: 900, max: 2_000, seconds: 60 },
  { min: 1_800, max: Number.POSITIVE_INFINITY, seconds: 300 },
];

/** Its memory is an index into `TTL_BOUNDARIES`. */
export const ttlController = defineController<number>({
  name: 'ttl-controller',
  wakesOn: 'nodeTtl',
  workers: 5,
  retries: Number.POSITIVE_INFINITY,
  memory: 0,
  eventHandlers: {
    nodes: ({ type, object }: InformerChange<Node>, ctx) => {
      const count = ctx.caches.informers.get('nodes')?.objects.size ?? 0;
      const { min = 0, max = 0 } = TTL_BOUNDARIES[ctx.memory] ?? {};
      if (count > max || count < min) ctx.updateMemory((step) => step + (count > max ? 1 : -1));
      if (type !== 'deleted' && !hasTtl(object, ctx.memory)) ctx.enqueue(getObjectKey(object));
    },
  },
  *sync({ caches, key, memory }) {
    const node = getCached(caches, 'nodes', key);
    if (node === null || hasTtl(node, memory)) return;
    const annotations = { [NODE_TTL_ANNOTATION]: formatTtl(memory) };
    const response = yield* callApi(
      buildPatchRequest('nodes', node, { metadata: { annotations } }),
    );
    if (response.code !== 404) yield* unwrapResponse(response);
  },
});

function formatTtl(step: number): string {
  return String(TTL_BOUNDARIES[step]?.seconds);
}

function hasTtl({ metadata }: Node, step: number): boolean {
  return metadata.annotations?.[NODE_TTL_ANNOTATION] === formatTtl(step);
}
