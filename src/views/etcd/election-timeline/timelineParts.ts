/** What the parts of the election timeline share. */

import type { CampaignsView } from '../../../sim/control-plane/etcd/viewTypes';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { type BoxItem, createBoxMark } from '../../../viz/kit/box';
import { fitMarkText, type Mark } from '../../../viz/marks';
import type { FigureProps } from '../../../hooks/viewProps';
import type { RaftWorld } from '../raftWorld';
import type { PastOutage, PastTimer, RoleSpan } from './roleSpans';

export interface TimelineInput extends Pick<FigureProps, 'instant' | 'bounds' | 'show' | 'lang'> {
  readonly world: RaftWorld;
  readonly fontSize: number;
}

export interface Context extends TimelineInput {
  readonly view: CampaignsView;
  readonly spans: readonly RoleSpan[];
  readonly outages: readonly PastOutage[];
  readonly timers: readonly PastTimer[];
  /** True if the run has any outage, even if none has begun yet. */
  readonly hasOutages: boolean;
  readonly toX: (micros: number) => number;
  readonly formatTime: (micros: number) => string;
  readonly getLane: (member: string) => Area;
}

/** The place of a bar in a member's lane, with a gap before the next bar. */
export function placeBar(context: Context, member: string, from: number, to: number): Area {
  const { toX, fontSize } = context;
  const lane = context.getLane(member);
  const height = Math.min(1.4 * fontSize, lane.height - 2);
  return area(toX(from), getCenter(lane).y - height / 2, toX(to) - toX(from) - 1, height);
}

/** Draws a bar with the first of `wordings` that fits. */
export function createBar(
  item: BoxItem,
  wordings: readonly string[],
  box: Area,
  fontSize: number,
): Mark {
  const className = item.variant === 'solid' ? 'middle strong inverse' : 'middle';
  const place = { x: box.width / 2, y: box.height / 2, className };
  const texts = fitMarkText(wordings, [fontSize], box.width - 4, place);
  return { ...createBoxMark(item, box, fontSize), texts };
}

/** The lowest round trip between the first two members, in microseconds. */
export function getRoundTrip({ world }: Context): number | undefined {
  const [member, peer] = world.members;
  const latency = world.network?.links.find(
    ({ from, to }) => from === member?.name && to === peer?.name,
  )?.latency;
  return latency && 2 * ('value' in latency ? latency.value : 'min' in latency ? latency.min : 0);
}
