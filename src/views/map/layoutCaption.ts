/** What stands still during a caption: its bright subjects, its remark, and a pod that has gone. */

import type { Caption } from '../../player/captions/types';
import { area, areasOverlap, clamp, containsArea, type Point } from '../../viz/geometry';
import { createHalo } from '../../viz/kit/kitMark';
import { createTagMark, measureTag } from '../../viz/kit/tag';
import type { Mark } from '../../viz/marks';
import { getEndTone } from './layoutCaptionMessage';
import type { MapLayout } from './layoutMap';
import { findSubject, getDetails } from './mapCaption';
import { POWER_SPACE } from './mapContext';

const isBox = ({ className }: Mark) => /kit-(component|node)/.test(className);
/** What a remark or a pod's trace must not cover. */
const isSolid = ({ className }: Mark) => /kit-(pod|tag|member|handle|label|stage)/.test(className);

/** `gonePods` are the last marks of the subjects that no longer exist. */
export function addCaption(layout: MapLayout, caption: Caption, gonePods: readonly Mark[]): Mark[] {
  const { message, note } = getDetails(caption);
  const names = [...(caption.subjects ?? []), message?.from, message?.to, note?.on];
  const subjects = names.flatMap((name) => (name && findSubject(layout, name)) || []);
  const remark = layoutRemark(layout, caption);
  const isPlaying = caption.speed !== 'rest' && subjects.length > 0;
  const marks = layout.marks
    .filter((mark) => !(remark && mark.key.startsWith('status ') && areasOverlap(mark, remark)))
    .map((mark) => {
      if (subjects.includes(mark)) return brighten(mark);
      if (!isPlaying || !isBox(mark) || subjects.some((it) => containsArea(mark, it))) return mark;
      return { ...mark, className: `${mark.className} receded` };
    });
  const traces = gonePods
    .filter((pod) => !marks.some((mark) => isSolid(mark) && areasOverlap(mark, pod)))
    .map(toTrace);
  return [...marks, ...traces, ...(remark ? [remark] : [])];
}

/** A dashed outline says that something is off or pending, so it only gets the outer glow. */
function brighten(mark: Mark): Mark {
  const halo = createHalo(mark, mark.body?.radius ?? mark.height / 2);
  return {
    ...mark,
    parts: [...(mark.body?.dash ? halo.slice(0, 1) : halo), ...(mark.parts ?? [])],
  };
}

function toTrace({ target, ...pod }: Mark): Mark {
  const radius = pod.height / 2;
  return {
    ...pod,
    key: `gone ${pod.key}`,
    opacity: 0.5,
    body: { radius, stroke: 'edge', strokeWidth: 1.2, dash: '2 3' },
    parts: [{ path: `M${radius} ${radius}H${pod.width - radius}`, stroke: 'ink', strokeWidth: 1 }],
  };
}

/** The remark takes the first free place in its subject, or else lies on its lower edge. */
function layoutRemark(layout: MapLayout, caption: Caption): Mark | null {
  const { note } = getDetails(caption);
  const box = note && findSubject(layout, note.on);
  if (!note || !box) return null;
  const item = { id: 'remark', text: note.text[layout.context.lang], tone: getEndTone(note.on) };
  const { width, height } = measureTag(item);
  const left = box.x + 8;
  const bottom = box.y + box.height;
  const besideName = { x: box.x + box.width - POWER_SPACE - 6 - width, y: box.y + 5 };
  const nameEnd = left + 8 * (box.texts?.[0]?.text.length ?? 0);
  const places: Point[] = [
    { x: left, y: Math.min(box.y + 34, bottom - height - 2) },
    ...(besideName.x >= nameEnd ? [besideName] : []),
    { x: left, y: bottom - height - 5 },
  ];
  const free = places.find(({ x, y }) => {
    const place = area(x, y, width, height);
    return isBox(box) && !layout.marks.some((mark) => isSolid(mark) && areasOverlap(mark, place));
  });
  const outside = isBox(box)
    ? { x: left, y: bottom - height / 2 }
    : { x: box.x + box.width - width, y: box.y - height - 6 };
  const { x, y } = free ?? outside;
  const tag = createTagMark(item, {
    x: clamp(x, 2, layout.width - width - 2),
    y: clamp(y, 0, layout.height - height),
  });
  return { ...tag, body: { ...tag.body, stroke: 'tone', strokeWidth: 1 } };
}
