/**
 * Divides the canvas of a level in which the student plays an etcd member. That member is at the top
 * of etcd's ring, the clients are in the upper left corner, and the logs are beside or below it.
 */

import type { Lang } from '../../../i18n/text';
import { type Area, area, type Point } from '../../../viz/geometry';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { LOG_TABLE } from '../../etcd/logTable';
import { type RaftTexts, raftTexts } from '../../etcd/raftTexts';
import { measureRing } from '../../etcd/ring/arrangeRing';
import type { CaptionArea } from '../../etcd/ring/captionLines';
import type { RingGeometry } from '../../etcd/ring/ringContext';
import type { LevelCanvas } from '../roleView';
import { type MemberLevelTexts, memberLevelTexts } from './memberTexts';
import type { RaftScene, SceneMember, ShownData } from './raftScene';

/** The height of the line under the table of logs that says how to read it. */
export const LEGEND_HEIGHT = 16;
const LOGS = { width: 270, gap: 8 };
/** In a higher area, the ring would be upright. */
const MAX_HEIGHT_SHARE = 0.6;
/** In font sizes: how far a ring of many members moves down to clear the clients' terminal. */
const TERMINAL_HEIGHT = 2.4;

export interface StagedMember extends SceneMember, Point {
  readonly caption: CaptionArea;
}

export interface RaftStage extends RingGeometry {
  readonly scene: RaftScene;
  readonly shownData: ShownData;
  readonly texts: MemberLevelTexts;
  readonly ringTexts: RaftTexts;
  /** The ring's area. */
  readonly bounds: Area;
  readonly logs: Area;
  /** Clockwise from the played member. */
  readonly members: readonly StagedMember[];
  getPlace(member: string): Point;
}

export function createRaftStage(
  scene: RaftScene,
  shownData: ShownData,
  { canvas, lang }: { readonly canvas: LevelCanvas; readonly lang: Lang },
): RaftStage {
  const count = scene.members.length;
  const { bounds, logs } = divideCanvas(canvas, shownData === 'logs' ? count : 0);
  const { geometry, placeCaptions } = measureRing({
    bounds,
    count,
    minFontSize: BASE_FONT_SIZE,
    terminalHeight: count > 3 ? TERMINAL_HEIGHT : 0,
    everShows: (layer) => layer === 'values' && shownData === 'values',
  });
  const { slots, center } = geometry;
  const captions = placeCaptions(slots);
  const first = scene.members.findIndex(({ name }) => name === scene.you);
  const members = [...scene.members.slice(first), ...scene.members.slice(0, first)].map(
    (member, i) => ({ ...member, ...(slots[i] ?? center), caption: captions[i] as CaptionArea }),
  );
  return {
    ...geometry,
    ...{ scene, shownData, bounds, logs, members },
    texts: memberLevelTexts[lang],
    ringTexts: raftTexts[lang],
    getPlace: (member) => slots[members.findIndex(({ name }) => name === member)] ?? center,
  };
}

function divideCanvas({ width, height, isNarrow }: LevelCanvas, logCount: number) {
  if (logCount === 0) {
    const ringHeight = isNarrow ? height : Math.min(height, MAX_HEIGHT_SHARE * width);
    return { bounds: area(0, 0, width, ringHeight), logs: area(0, 0, 0, 0) };
  }
  const logsHeight = measureLogsHeight(logCount);
  if (isNarrow) {
    const y = height - logsHeight;
    return { bounds: area(0, 0, width, y), logs: area(0, y, width, logsHeight) };
  }
  const x = width - LOGS.width;
  return {
    bounds: area(0, 0, x - LOGS.gap, height),
    logs: area(x, (height - logsHeight) / 2, LOGS.width, logsHeight),
  };
}

function measureLogsHeight(memberCount: number): number {
  const { headerHeight, rowPitch } = LOG_TABLE;
  return (headerHeight + memberCount * rowPitch) * BASE_FONT_SIZE + LEGEND_HEIGHT;
}
