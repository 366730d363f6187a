/** The ImageLocality plugin. */

import { memoizeByIdentity } from '../../../base/kernel/memoize';
import type { Node } from '../../../kube/api/types';
import { MAX_NODE_SCORE, type PluginFactory } from '../framework/framework';
import { addToTally, getNodeAggregate, type Tally } from '../framework/nodeCache';
import type { PluginDefinition } from '../framework/pluginDefinition';
import type { NodeInfo } from '../types';

const MEBIBYTE = 1024 * 1024;
/**
 * Images below the minimum pull in no time. Above the per-container maximum, size makes no further
 * difference.
 */
const MIN_THRESHOLD_BYTES = 23 * MEBIBYTE;
const MAX_CONTAINER_THRESHOLD_BYTES = 1000 * MEBIBYTE;

/**
 * Prefers nodes that already have the pod's images, scaled down for images that few nodes have
 * (plugins/imagelocality).
 */
export const imageLocality: PluginFactory = () => ({
  name: 'ImageLocality',
  preScore: ({ spec: { containers, initContainers = [] } }, _feasible, snapshot) => {
    const podImages = [...initContainers, ...containers].map(({ image = '' }) =>
      normalizeImageName(image),
    );
    const counts = getNodeAggregate(snapshot, NODES_PER_IMAGE)();
    const presentImages = podImages
      .map((image) => ({ image, nodes: counts.get(image)?.sum ?? 0 }))
      .filter(({ nodes }) => nodes > 0);
    const getSizeOnNode = ({ node }: NodeInfo, image: string) =>
      (node && getImageSizes(node).get(image)) ?? 0;
    const maxThreshold = MAX_CONTAINER_THRESHOLD_BYTES * podImages.length;
    return {
      signature: [presentImages, maxThreshold],
      score: (_pod, node) => {
        let sum = 0;
        for (const { image, nodes } of presentImages)
          sum += Math.trunc(getSizeOnNode(node, image) * (nodes / snapshot.order.length));
        return sum <= MIN_THRESHOLD_BYTES
          ? 0
          : Math.trunc(
              (MAX_NODE_SCORE * (Math.min(sum, maxThreshold) - MIN_THRESHOLD_BYTES)) /
                (maxThreshold - MIN_THRESHOLD_BYTES),
            );
      },
      operands: (_pod, node) =>
        presentImages
          .map((entry) => ({ ...entry, size: getSizeOnNode(node, entry.image) }))
          .filter(({ size }) => size > 0),
    };
  },
});

/** `nginx` means `nginx:latest`. A colon before the last slash belongs to a port. */
function normalizeImageName(image: string): string {
  return image.lastIndexOf(':') > image.lastIndexOf('/') ? image : `${image}:latest`;
}

/**
 * Returns image sizes under each of an image's names. Uncached, scheduling dissimilar pods on 5,000
 * nodes with 50 images each takes 3 times as long.
 */
const getImageSizes = memoizeByIdentity((node: Node): ReadonlyMap<string, number> => {
  const nodeImages = node.status?.images ?? [];
  return new Map(
    nodeImages.flatMap(({ names, sizeBytes }) => names.map((name) => [name, sizeBytes] as const)),
  );
});

/** Counts the nodes that have each image. */
const NODES_PER_IMAGE = {
  key: 'images',
  empty: (): Tally => new Map(),
  count(counts: Tally, { node }: NodeInfo, sign: 1 | -1) {
    if (node !== null)
      for (const image of getImageSizes(node).keys()) addToTally(counts, image, 1, sign);
  },
};

export const imageLocalityDefinition = {
  name: 'ImageLocality',
  isDefault: true,
  points: ['score'],
  create: imageLocality,
} as const satisfies PluginDefinition;
