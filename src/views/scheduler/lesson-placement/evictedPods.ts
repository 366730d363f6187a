/**
 * In the lessons' scheduling figure (the layer `evicted`): draws a dotted outline in a node for the
 * pods that a taint has evicted from it.
 */

import { splitPodName } from '../../../explain/podNames';
import { containsArea } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import type { Mark } from '../../../viz/marks';
import { getPodSpace, MIN_BLOCK_HEIGHT } from '../node-columns/layoutNodeColumns';
import { comparisonTexts } from './comparisonTexts';
import type { PlacementContext } from './placementContext';
import { toPictureNode } from './placementNodes';

const GAP = 3;
const MAX_HEIGHT = 32;

/**
 * The outline is stacked above the node's remaining pods, because the evicted pods' CPU is free
 * again.
 */
export function layoutEvictedPods(
  ctx: PlacementContext,
  { marks, cpuHeight }: { readonly marks: readonly Mark[]; readonly cpuHeight: number },
): Mark[] {
  const texts = comparisonTexts[ctx.lang];
  return ctx.nodes.flatMap((node) => {
    const bin = marks.find(({ key }) => key === node.id);
    const names = ctx.evictions
      .filter((eviction) => eviction.node === node.name)
      .filter(
        ({ pod }) =>
          !ctx.pods.some(
            (item) => item.id === `pod/${pod}` && item.pod.spec.nodeName === node.name,
          ),
      )
      .map(({ pod }) => pod.slice(pod.indexOf('/') + 1));
    if (bin === undefined || names.length === 0) return [];
    const space = getPodSpace(toPictureNode(ctx, node), bin, cpuHeight);
    const pods = marks.filter(
      (mark) => mark.className.includes('kit-pod') && containsArea(bin, mark),
    );
    const stackTop = Math.min(space.y + space.height, ...pods.map(({ y }) => y)) - GAP;
    const height = Math.min(MAX_HEIGHT, cpuHeight - GAP, stackTop - space.y);
    if (height < MIN_BLOCK_HEIGHT) return [];
    const workloads = new Set(names.map((name) => splitPodName(name).workload));
    const item = {
      id: `evicted-${node.name}`,
      text: texts.evicted([...workloads].join(', ')),
      label: texts.evictedHint([...new Set(names)].join(', ')),
    };
    return createBoxMark(
      { ...item, variant: 'empty', isRound: true },
      { ...space, y: stackTop - height, height },
    );
  });
}
