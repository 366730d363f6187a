/**
 * The scheduler's picture, from the top: its queue, an arrow and a verdict for each node, the points
 * behind the scores, and the nodes with their pods. The opened scheduler, the lessons, the levels and
 * the labs each fill in what their viewer may know, and draw their own layers over the result.
 */

import type { Lang } from '../../../i18n/text';
import { type Area, getCenter } from '../../../viz/geometry';
import type { Mark } from '../../../viz/marks';
import { measureTracks, splitStack } from '../../../viz/stack';
import { layoutNodeColumns, type NodeColumn, type NodeLayout } from './layoutNodeColumns';
import { layoutQueue, type Queue } from './layoutQueue';
import type { NodeGrid } from './placeColumns';
import { schedulerLevelTexts } from './schedulerTexts';
import { layoutScoreLines, type ScoreLines } from './scoreLines';
import { layoutVerdicts, type ShownAttempt } from './verdictTag';

export const ARROW_HEIGHT = 14;
const QUEUE_GAP = 3;

interface SchedulerPicture {
  /** They share the queue's row equally. */
  readonly queues: readonly Queue[];
  readonly columns: readonly NodeColumn[];
  readonly grid?: NodeGrid;
  readonly attempt?: ShownAttempt | undefined;
  readonly scores?: ScoreLines | undefined;
  readonly lang: Lang;
}

type PictureRows = Readonly<Record<'queue' | 'verdicts' | 'scores' | 'nodes', Area>>;
type RowHeights = Readonly<Record<'queue' | 'arrows' | 'verdicts' | 'scores', number>>;

interface PictureLayout {
  readonly queue: readonly Mark[];
  readonly verdicts: readonly Mark[];
  readonly scores: readonly Mark[];
  readonly nodes: NodeLayout;
}

/** The nodes get the height that the other rows leave. */
export function splitRows(
  space: Area,
  { queue = 0, arrows = ARROW_HEIGHT, verdicts = 0, scores = 0 }: Partial<RowHeights>,
): PictureRows {
  const rows = splitStack(space, [queue, arrows, verdicts, scores, {}]);
  return { queue: rows[0], verdicts: rows[2], scores: rows[3], nodes: rows[4] };
}

export function measureQueueRow(count: number, bandHeight: number): number {
  return measureTracks(Array(count).fill(bandHeight), QUEUE_GAP);
}

export function layoutPicture(picture: SchedulerPicture, rows: PictureRows): PictureLayout {
  const { queues, columns, grid, attempt, scores, lang } = picture;
  const tracks = queues.map(() => ({}));
  const bands = splitStack(rows.queue, tracks, { gap: QUEUE_GAP });
  const drawn = queues.map((queue, i) => layoutQueue(queue, bands[i] ?? rows.queue, lang));
  const subjectQueue = queues.findIndex(({ entries }) => entries.some((it) => it.isSubject));
  const port = {
    x: drawn[Math.max(0, subjectQueue)]?.subjectX ?? getCenter(rows.queue).x,
    y: rows.queue.y + rows.queue.height,
  };
  const nodes = layoutNodeColumns(columns, rows.nodes, schedulerLevelTexts[lang], grid);
  const layoutPoints = (table: ScoreLines) =>
    columns.flatMap(({ node }, i) => {
      const { x, width } = nodes.areas[i] ?? rows.nodes;
      return layoutScoreLines(table, node.name, { ...rows.scores, x, width });
    });
  return {
    queue: drawn.flatMap(({ marks }) => marks),
    verdicts: attempt ? layoutVerdicts(attempt, nodes.domains, port, rows.verdicts) : [],
    scores: scores ? layoutPoints(scores) : [],
    nodes,
  };
}
