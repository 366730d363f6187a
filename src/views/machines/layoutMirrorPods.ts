/** Tags each static pod with the state of its mirror pod in the API. */

import type { FigureProps } from '../../hooks/viewProps';
import type { Lang } from '../../i18n/text';
import { createTagMark, measureTag, type TagItem } from '../../viz/kit/tag';
import { assignLayer, type Mark } from '../../viz/marks';
import { COMPONENT_TONES } from './capsules';
import type { MachinesModel } from './machinesModel';
import { machinesTexts } from './machinesTexts';

/**
 * The mirror pods of a node are first created within seconds of each other. A mirror pod that is
 * younger than the oldest by more than this is therefore tagged as new (re-created).
 */
const NEW_AFTER_MILLIS = 10_000;
const TAG_RIGHT_MARGIN = 14;

/**
 * Classifies a mirror pod. `createdAt` is null if the pod is missing from the API or terminating.
 * `oldest` is the earliest creation time among the mirror pods of the same node.
 */
function getMirrorState(createdAt: number | null, oldest: number): 'deleted' | 'new' | 'stored' {
  if (createdAt === null) return 'deleted';
  return createdAt - oldest > NEW_AFTER_MILLIS ? 'new' : 'stored';
}

/** Returns a tag for the right end of each static pod's shape, which is looked up in `marks`. */
export function layoutMirrorPods(
  { machines }: MachinesModel,
  objects: FigureProps['instant']['objects'],
  marks: readonly Mark[],
  lang: Lang,
): Mark[] {
  const texts = machinesTexts[lang].mirrorPod;
  const tags = machines.flatMap(({ slots }) => {
    const creationTimes = slots.map(({ pod }) => {
      const mirror = pod && objects.get(pod.id);
      return mirror?.kind === 'pod' && !mirror.isEnding ? Date.parse(mirror.createdAt ?? '') : null;
    });
    const oldest = Math.min(...creationTimes.filter((time) => time !== null));
    return slots.flatMap(({ id, pod, component }, index) => {
      const podMark = marks.find((mark) => mark.key === id);
      if (podMark === undefined || !pod?.file) return [];
      const state = getMirrorState(creationTimes[index] ?? null, oldest);
      const tones = { deleted: 'fail', new: COMPONENT_TONES[component], stored: 'muted' } as const;
      const tag: TagItem = {
        id: `${id} mirror`,
        entity: pod.id,
        text: texts[state],
        label: `${pod.name}: ${texts[state]}`,
        tone: tones[state],
        isSolid: state !== 'stored',
      };
      const { width, height } = measureTag(tag);
      const x = podMark.x + podMark.width - width - TAG_RIGHT_MARGIN;
      return createTagMark(tag, { x, y: podMark.y + (podMark.height - height) / 2 });
    });
  });
  return assignLayer('mirrors', tags);
}
