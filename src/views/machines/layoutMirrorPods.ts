/** Tags each static pod with the state of its mirror pod in the API. */

import type { FigureProps } from '../../hooks/viewProps';
import type { Lang } from '../../i18n/text';
import { createTagMark, measureTag, type TagItem } from '../../viz/kit/tag';
import { assignLayer, type Mark } from '../../viz/marks';
import { COMPONENT_TONES, type MachinesModel } from './machinesModel';
import { machinesTexts } from './machinesTexts';

/** A machine's mirror pods are created within seconds of each other, so a later one is a new one. */
const NEW_AFTER_MILLIS = 10_000;

/** `marks` holds the capsules, on whose right ends the tags are placed. */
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
      const capsule = marks.find((mark) => mark.key === id);
      if (capsule === undefined || !pod?.file) return [];
      const createdAt = creationTimes[index] ?? null;
      const state =
        createdAt === null ? 'deleted' : createdAt - oldest > NEW_AFTER_MILLIS ? 'new' : 'stored';
      const tag: TagItem = {
        id: `${id} mirror`,
        entity: pod.id,
        text: texts[state],
        label: `${pod.name}: ${texts[state]}`,
        tone: state === 'deleted' ? 'fail' : state === 'new' ? COMPONENT_TONES[component] : 'muted',
        isSolid: state !== 'stored',
      };
      const { width, height } = measureTag(tag);
      const x = capsule.x + capsule.width - width - 14;
      return createTagMark(tag, { x, y: capsule.y + (capsule.height - height) / 2 });
    });
  });
  return assignLayer('mirrors', tags);
}
