import type { Node } from '../../../../kube/types';
import type { NodeInfo } from '../../types';
import { BEST, type PluginFactory } from '../framework';
import { aggregated, type Tally, tally } from '../nodeCache';
import type { PluginDefinition } from '../pluginDefinition';

const MEBIBYTE = 1024 * 1024;
/** Less than this is fetched in no time; more than that, for each container, makes no difference any more. */
const LEAST = 23 * MEBIBYTE;
const MOST = 1000 * MEBIBYTE;

/** Nodes are better that have the pod's images already, unless few others have them (plugins/imagelocality). */
export const imageLocality: PluginFactory = () => ({
  name: 'ImageLocality',
  preScore: ({ spec: { containers, initContainers = [] } }, _feasible, snapshot) => {
    const all = [...initContainers, ...containers].map(({ image = '' }) => withTag(image));
    const counts = aggregated(snapshot, HOLDERS)();
    const held = all
      .map((image) => ({ image, nodes: counts.get(image)?.sum ?? 0 }))
      .filter(({ nodes }) => nodes > 0);
    const sizeOn = ({ node }: NodeInfo, image: string) => (node && imagesOf(node).get(image)) ?? 0;
    const most = MOST * all.length;
    return {
      score: (_pod, node) => {
        let sum = 0;
        for (const { image, nodes } of held)
          sum += Math.trunc(sizeOn(node, image) * (nodes / snapshot.order.length));
        return sum <= LEAST
          ? 0
          : Math.trunc((BEST * (Math.min(sum, most) - LEAST)) / (most - LEAST));
      },
      operands: (_pod, node) =>
        held
          .map((one) => ({ ...one, size: sizeOn(node, one.image) }))
          .filter(({ size }) => size > 0),
    };
  },
});

/** `nginx` is `nginx:latest`; a colon before the last slash belongs to a port. */
function withTag(image: string): string {
  return image.lastIndexOf(':') > image.lastIndexOf('/') ? image : `${image}:latest`;
}

const images = new WeakMap<Node, ReadonlyMap<string, number>>();

/** Sizes by all names that an image has. */
function imagesOf(node: Node): ReadonlyMap<string, number> {
  let found = images.get(node);
  if (found === undefined) {
    const all = node.status?.images ?? [];
    found = new Map(
      all.flatMap(({ names, sizeBytes }) => names.map((name) => [name, sizeBytes] as const)),
    );
    images.set(node, found);
  }
  return found;
}

/** How many nodes have each image. */
const HOLDERS = {
  key: 'images',
  empty: (): Tally => new Map(),
  count(counts: Tally, { node }: NodeInfo, sign: 1 | -1) {
    if (node !== null) for (const image of imagesOf(node).keys()) tally(counts, image, 1, sign);
  },
};

export const imageLocalityDefinition = {
  name: 'ImageLocality',
  isDefault: true,
  points: ['score'],
  create: imageLocality,
} as const satisfies PluginDefinition;
