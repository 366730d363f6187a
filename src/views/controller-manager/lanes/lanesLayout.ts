/** Lays out each controller manager instance, with a lane for each busy controller. */

import { formatFactDuration } from '../../../player/narration';
import type {
  ControllerLane,
  LanesView,
  ManagerReplicaView,
} from '../../../sim/controller-manager/view-models/laneViews';
import { type Area, area } from '../../../viz/geometry';
import { createComponentMark } from '../../../viz/kit/component';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createQueueMark } from '../../../viz/kit/queue';
import { createTagMark, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import {
  formatManagerStatus,
  getLeaseCountdown,
  type LaneTexts,
  stripControllerSuffix,
  stripDefaultNamespace,
} from './laneTexts';

interface LanesInput {
  readonly view: LanesView;
  readonly width: number;
  readonly labels: LaneTexts;
  readonly now: number;
  /** A mark's ID has the form `INSTANCE CONTROLLER PART`. */
  readonly selectedId: string;
}

/** A tag if it has a tone, and otherwise plain text. */
type Item = TagItem & { readonly style?: string };

const tone = 'controller-manager';
/** Where each column starts and ends, as a share of the width. The controller's name comes first. */
const COLUMNS = [
  ['cache', 0.2, 0.3],
  ['queue', 0.31, 0.47],
  ['worker', 0.49, 0.65],
  ['later', 0.66, 0.86],
  ['last', 0.87, 1],
] as const;
/** Below this width, a lane has a row for each column. */
const MIN_COLUMNS_WIDTH = 640;
const [ROW_HEIGHT, HEADER_HEIGHT, PADDING, GAP] = [26, 34, 14, 8];

export function layoutLanes(input: LanesInput) {
  const marks: Mark[] = [];
  let y = 2;
  for (const manager of input.view.replicas) {
    const content = layoutManager(manager, y + HEADER_HEIGHT, input);
    const { name, role, failure } = manager;
    const card = createComponentMark(
      {
        id: name,
        name: `${name} · ${formatManagerStatus(manager, input.now, input.labels)}`,
        label: failure || input.labels.roles[role][1],
        state: role === 'stopped' ? 'down' : 'running',
        tone,
      },
      area(2, y, input.width - 4, content.bottom - y),
    );
    marks.push(card, ...content.marks);
    y = content.bottom + GAP;
  }
  return { width: input.width, height: y, marks };
}

function layoutManager(manager: ManagerReplicaView, top: number, input: LanesInput) {
  const { view, labels, now, selectedId } = input;
  const width = input.width - 2 * PADDING;
  const isWide = width >= MIN_COLUMNS_WIDTH;
  const marks: Mark[] = [];
  let bottom = top;
  function addRow(
    ...cells: (readonly [items: readonly Item[], from: number, to: number, trayId?: string])[]
  ): void {
    const y = bottom;
    for (const [items, from, to, trayId] of cells) {
      const named = items.map((item) => ({ ...item, id: `${manager.name} ${item.id}` }));
      const cell = flowItems(named, area(PADDING + from * width, y, (to - from) * width, 0));
      if (trayId)
        marks.push(
          createQueueMark(
            { id: `${manager.name} ${trayId} tray`, tone, label: labels.queue[1] },
            cell.bounds,
          ),
        );
      marks.push(...cell.marks);
      bottom = Math.max(bottom, y + cell.bounds.height + (isWide ? GAP : 4));
    }
  }
  const toHeading = (
    id: string,
    [text, label]: readonly [string, string],
    style = 'quiet',
  ): Item => ({ id, text, label, style });
  const toName = (controller: string, label: string): Item => ({
    id: `${controller} name`,
    text: stripControllerSuffix(controller),
    label,
  });

  if (view.lease?.holder === manager.name) {
    const { text, explanation } = getLeaseCountdown(view.lease, now, labels);
    addRow([[{ id: 'lease', text: `${labels.lease}: ${text}`, label: explanation, tone }], 0, 1]);
  }
  const busy = manager.lanes.filter(
    ({ isIdle, name }) => !isIdle || selectedId.startsWith(`${manager.name} ${name} `),
  );
  if (isWide && busy.length > 0)
    addRow(...COLUMNS.map(([id, from, to]) => [[toHeading(id, labels[id])], from, to] as const));
  for (const lane of busy) {
    const name = {
      ...toName(lane.name, labels.lane(lane.name, lane.workers, lane.syncs)),
      style: 'strong',
    };
    const cells = describeLane(lane, input);
    const toCell = (column: keyof typeof cells, from: number, to: number) => {
      const items = cells[column].map((item) => ({ ...item, id: `${lane.name} ${item.id}` }));
      return [items, from, to, column === 'queue' ? lane.name : ''] as const;
    };
    if (isWide) addRow([[name], 0, 0.2], ...COLUMNS.map(([id, from, to]) => toCell(id, from, to)));
    else {
      addRow([[name], 0, 1]);
      for (const [id] of COLUMNS.filter(([column]) => cells[column].length > 0))
        addRow([[toHeading(`${lane.name} ${id} title`, labels[id])], 0, 0.3], toCell(id, 0.3, 1));
    }
  }
  const idle = manager.lanes
    .filter((lane) => !busy.includes(lane))
    .map((lane): Item => {
      const [item, behind] = [
        toName(lane.name, `${lane.name}: ${labels.idle[1]}`),
        countUnseenChanges(lane),
      ];
      return behind > 0
        ? { ...item, text: `${item.text} · ${labels.behind(behind)}`, tone: 'stale' }
        : { ...item, tone: 'muted' };
    });
  if (idle.length > 0) addRow([[toHeading('idle', labels.idle, 'strong'), ...idle], 0, 1]);
  const disabled = manager.disabled.map(
    (name): Item => ({
      ...toName(name, `${name}: ${labels.off[1]}`),
      tone: 'muted',
      icon: 'cross',
    }),
  );
  if (disabled.length > 0) addRow([[toHeading('off', labels.off, 'strong'), ...disabled], 0, 1]);
  return { marks, bottom };
}

/** Places items from left to right, in as many rows as they need. */
function flowItems(items: readonly Item[], bounds: Area) {
  const maxWidth = bounds.width - GAP;
  let [x, y] = [0, 0];
  const marks = items.map((item) => {
    const create = item.tone === undefined ? createLabelMark : createTagMark;
    const mark = create(item, bounds, BASE_FONT_SIZE, maxWidth);
    if (x > 0 && x + mark.width > maxWidth) [x, y] = [0, y + ROW_HEIGHT];
    const left = bounds.x + GAP / 2 + x;
    x += mark.width + GAP;
    return { ...mark, x: left, y: bounds.y + y + (ROW_HEIGHT - mark.height) / 2 };
  });
  return { marks, bounds: { ...bounds, height: y + ROW_HEIGHT } };
}

function countUnseenChanges({ caches }: ControllerLane): number {
  return caches.reduce((sum, { behind }) => sum + behind, 0);
}

function describeLane(
  lane: ControllerLane,
  { labels, now }: LanesInput,
): Record<(typeof COLUMNS)[number][0], Item[]> {
  const { name, caches, waiting, working, workers, delayed, hidden, last } = lane;
  const toKey = (place: string, key: string, label: string, detail = ''): Item => {
    const text = `${key === '*' ? labels.allKeys : stripDefaultNamespace(key)} ${detail}`.trim();
    return { id: `${place} ${key}`, text, label, tone, isCode: true };
  };
  const toNote = (id: string, text: string, label: string): Item => ({
    id,
    text,
    label,
    style: 'quiet',
  });
  const listRest = (id: 'queue' | 'later', count: number) =>
    count > 0 ? [toNote(id, labels.others(count), labels[id][1])] : [];
  const stale = caches.filter(({ behind, hasSynced }) => behind > 0 || !hasSynced);
  const lag = stale.every(({ hasSynced }) => hasSynced)
    ? labels.behind(countUnseenChanges(lane))
    : labels.filling;
  const later = delayed.flatMap((item): Item[] => {
    const wait = formatFactDuration(Math.max(0, item.at - now));
    if (item.failures === 0) return [toKey('later', item.key, labels.plannedSync(item.key), wait)];
    const waits = item.ladder.map((rung) => formatFactDuration(rung.wait)).join(' → ');
    return [
      { ...toKey('later', item.key, labels.failed(item), wait), tone: 'fail' },
      toNote(`ladder ${item.key}`, `✕${item.failures}`, `${labels.ladder[1]} ${waits}`),
    ];
  });
  if (delayed.length > 0 && delayed.every(({ failures }) => failures === 0)) {
    const label = labels.plannedSync(delayed.map(({ key }) => key).join(', '));
    later.push(toNote('awaited', labels.plannedSyncReasons[name] ?? labels.nextSync, label));
  }
  const finished: Item | null = last && {
    ...toKey('last', last.key, labels.syncFinished(last.key, last.error)),
    tone: last.error ? 'fail' : 'muted',
    icon: last.error ? 'cross' : 'check',
  };
  return {
    cache: [
      stale.length > 0
        ? { id: 'cache', text: lag, label: stale.map(labels.lag).join(' '), tone: 'stale' }
        : toNote(
            'cache',
            labels.fresh,
            labels.cacheUpToDate(caches.map((item) => item.name).join(', ')),
          ),
    ],
    queue: [
      ...waiting.map((item) => ({
        ...toKey('waits', item.key, labels.keyQueued(item), item.adds > 1 ? `${item.adds}→1` : ''),
        isSolid: !item.isHeld,
      })),
      ...listRest('queue', hidden.waiting),
    ],
    worker: [
      toNote('workers', `${working.length}/${workers}`, labels.lane(name, workers, lane.syncs)),
      ...working.map(({ key, pendingRequest }) => ({
        ...toKey('works', key, labels.workerProcessing(key, pendingRequest)),
        isSolid: true,
      })),
    ],
    later: [...later, ...listRest('later', hidden.delayed)],
    last: finished ? [finished] : [],
  };
}
