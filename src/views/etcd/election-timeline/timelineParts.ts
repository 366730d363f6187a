/** What the parts of the election timeline share. */

import type { FigureProps } from '../../../hooks/viewProps';
import type { CampaignsView } from '../../../sim/control-plane/etcd/viewTypes';
import { type Area, getCenter } from '../../../viz/geometry';
import { placeSpan, type TimeScale } from '../../../viz/kit/lanes';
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
  readonly scale: TimeScale;
  readonly formatTime: (micros: number) => string;
  readonly getLane: (member: string) => Area;
}

/** The place of a bar in a member's lane, with a gap before the next bar. */
export function placeBar(context: Context, member: string, from: number, to: number): Area {
  const { scale, fontSize } = context;
  const lane = context.getLane(member);
  const height = Math.min(1.4 * fontSize, lane.height - 2);
  const span = placeSpan(scale, { y: getCenter(lane).y - height / 2, height }, from, to);
  return { ...span, width: span.width - 1 };
}

/** The lowest round trip between the first two members, in microseconds. */
export function getRoundTrip({ world }: Context): number | undefined {
  const [member, peer] = world.members;
  const latency = world.network?.links.find(
    ({ from, to }) => from === member?.name && to === peer?.name,
  )?.latency;
  return latency && 2 * ('value' in latency ? latency.value : 'min' in latency ? latency.min : 0);
}
