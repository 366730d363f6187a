/** The tags in a card's header: one for each replica, with the leader's solid. */

import type { Area } from '../../viz/geometry';
import { createTagMark, measureTag, type TagItem } from '../../viz/kit/tag';
import type { Mark } from '../../viz/marks';
import type { MapContext } from './mapContext';
import type { MapComponent, MapInstance } from './mapModel';

const GAP = 4;
const ICON_TAG_WIDTH = 22;

/**
 * `header` is the space beside the name. Replicas that do not fit there go on the second line, from
 * `secondLineX` on, if there is one. etcd draws its members in its miniature.
 */
export function layoutInstances(
  context: MapContext,
  component: MapComponent,
  header: Area,
  secondLineX: number | null,
): Mark[] {
  const { model, texts } = context;
  const { instances } = model[component];
  if (component === 'etcd' || model.isBeforeStart || instances.length < 2) return [];
  // The Machines view shows healthy instances, so the card keeps the room for its job.
  const isWell = instances.every(
    ({ status, isCutOff, trouble }) => status === 'running' && !isCutOff && !trouble,
  );
  if (model.controlPlaneNodes && (isWell || model[component].isBeforeStart || model.unchecked))
    return [];
  const named = instances.map((instance) => describeInstance(context, component, instance));
  const numbered = named.map((tag, i) => ({
    ...tag,
    text: tag.isSolid ? `${i + 1} ${texts.leads}` : String(i + 1),
  }));
  const icons = named.map((tag) => ({ ...tag, text: '' }));
  const right = header.x + header.width;
  const place = (tags: readonly TagItem[], lineX?: number): Mark[] | null => {
    const widths = tags.map((tag) => (tag.text === '' ? ICON_TAG_WIDTH : measureTag(tag).width));
    const start = right + GAP - widths.reduce((sum, width) => sum + width + GAP, 0);
    if (start < (lineX ?? header.x - 8)) return null;
    let x = lineX ?? start;
    const y = header.y + (lineX !== undefined ? 23 : 5);
    return tags.map((tag, i) => {
      const mark = createTagMark(tag, { x, y }, 12, widths[i]);
      x += mark.width + GAP;
      return mark;
    });
  };
  return (
    place(named) ??
    place(numbered) ??
    (secondLineX === null ? null : place(numbered, secondLineX)) ??
    place(icons) ??
    []
  );
}

export function describeInstance(
  { model, texts }: Pick<MapContext, 'model' | 'texts'>,
  component: MapComponent,
  { id, name: host, profile, status, isLeading, isCutOff, trouble }: MapInstance,
): TagItem {
  const name = profile ?? host;
  const isAlone = model[component].instances.length === 1;
  const role = isAlone || component === 'apiserver' ? '' : isLeading ? texts.leads : texts.standby;
  const isStarting = component === 'apiserver' && !model.apiserver.isReady;
  const isFailing = trouble !== undefined && !isCutOff;
  const state = isFailing
    ? texts.states.failing
    : status !== 'running'
      ? texts.states[status]
      : isCutOff
        ? texts.cutOff
        : role || texts.states[isStarting ? 'starting' : 'running'];
  const isWell = status === 'running' && !isCutOff && !isFailing;
  const icon = isFailing
    ? 'warning'
    : status === 'stopped'
      ? 'cross'
      : status === 'paused'
        ? 'pause'
        : isCutOff
          ? 'slash'
          : role && !isLeading
            ? 'ring'
            : 'dot';
  return {
    id,
    label: `${name}: ${state}`,
    text: isAlone ? state : isLeading ? `${name} ${role}` : name,
    tone: isWell ? component : 'fail',
    icon,
    isSolid: isLeading && !isAlone,
  };
}
