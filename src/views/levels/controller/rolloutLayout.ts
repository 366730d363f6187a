/**
 * Lays out the level (a game) in which the student plays the Deployment controller. The board,
 * shown during a decision, has only the replica counts that the controller reads. The picture,
 * shown afterwards, has the actual pods. Both have a column of pods for each ReplicaSet.
 */

import type { Lang } from '../../../i18n/text';
import type {
  RolloutBoard,
  RolloutPicture,
  ShownReplicaSet,
} from '../../../scenario/levels/roles/controller';
import { sumBy } from '../../../sim/kernel/lists';
import { type Area, area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { getWorkloadTone } from '../../../viz/kit/describePods';
import { createLabelMark } from '../../../viz/kit/label';
import type { PodItem } from '../../../viz/kit/pod';
import { createStoredObjectMark, measureStoredObjectHeight } from '../../../viz/kit/storedObject';
import type { Mark } from '../../../viz/marks';
import type { LevelCanvas } from '../roleView';
import { layoutYouCard, YOU_CARD_HEADER } from '../youCard';
import { controllerLevelTexts } from './controllerTexts';
import { layoutPodGrid, toPodItem } from './podGrid';

const PADDING = 14;
const METER_GAP = 6;
/**
 * A column is sized for at least this many pods, so that pods do not resize as the count changes.
 */
const USUAL_POD_COUNT = 3;
const METER_HEIGHT = 54;
/** The meter, above the columns, shows how many of the wanted replicas serve requests. */
const METER = { titleY: 9, boxTop: 22, boxHeight: 28, fontSize: 13 };
const GAP_ABOVE_COLUMNS = 10;
const GAP_ABOVE_PODS = 14;
const COLUMN_GAP = { narrow: 10, wide: 28 };
const FONT_SIZE = { narrow: 12, wide: 16 };
/** The width is split into at least this many columns, even if there is only one ReplicaSet. */
const MIN_COLUMN_COUNT = 2;
const MAX_PODS_WIDTH = 260;

interface Column {
  readonly set: ShownReplicaSet;
  readonly pods: readonly PodItem[];
}

export function layoutRolloutBoard(board: RolloutBoard, canvas: LevelCanvas, lang: Lang): Mark[] {
  const texts = controllerLevelTexts[lang];
  const { width, height } = canvas;
  // The controller reads only the counts of each ReplicaSet, so these pods have no names.
  const columns = board.sets.map((set) => ({
    set,
    pods: Array.from({ length: set.size }, (_, i): PodItem => {
      const isReady = i < set.available;
      const status = isReady ? texts.ready : texts.notReady;
      return {
        id: `${set.name}/${i}`,
        label: `${set.image}: ${status}`,
        workload: set.image,
        suffix: '',
        tone: getWorkloadTone(set.image),
        state: isReady ? 'ready' : 'notReady',
        status,
      };
    }),
  }));
  const you = { title: texts.you('deployment-controller'), label: texts.youSeeCounts, lang };
  const top = YOU_CARD_HEADER + GAP_ABOVE_COLUMNS;
  const content = area(PADDING, top, width - 2 * PADDING, height - top - PADDING);
  return [
    ...layoutYouCard({ ...you, tone: 'controller-manager' }, area(0, 0, width, height)),
    ...layoutColumns(columns, content, canvas, lang),
  ];
}

export function layoutRolloutPicture(picture: RolloutPicture, canvas: LevelCanvas, lang: Lang) {
  const texts = controllerLevelTexts[lang];
  const { width, height } = canvas;
  const columns = picture.sets.map((set) => ({
    set,
    pods: set.pods.map((pod): PodItem => {
      const item = toPodItem(pod, 'cluster');
      const status = item.state === 'ready' ? texts.ready : texts.notReady;
      return { ...item, tone: getWorkloadTone(set.image), status };
    }),
  }));
  const readyPods = columns.flatMap(({ pods }) => pods).filter(({ state }) => state === 'ready');
  const total = sumBy(columns, ({ pods }) => pods.length);
  // The meter has a box for each wanted replica, which is red unless a ready pod fills it.
  const boxCount = Math.max(picture.wanted, readyPods.length);
  const boxWidth = (width + METER_GAP) / boxCount - METER_GAP;
  const meter = Array.from({ length: boxCount }, (_, i) => {
    const pod = readyPods[i];
    const look = pod
      ? ({ variant: 'tinted', tone: pod.tone, icon: 'check', text: texts.serves } as const)
      : ({ variant: 'solid', tone: 'fail', icon: 'cross', text: texts.noServingPod } as const);
    const bounds = area(i * (boxWidth + METER_GAP), METER.boxTop, boxWidth, METER.boxHeight);
    return createBoxMark(
      { ...look, id: `meter/${i}`, label: texts.onlyReadyServe },
      bounds,
      METER.fontSize,
    );
  });
  const title = texts.capacity(readyPods.length, total);
  const content = area(
    0,
    METER_HEIGHT + GAP_ABOVE_COLUMNS,
    width,
    height - METER_HEIGHT - GAP_ABOVE_COLUMNS,
  );
  return [
    createLabelMark(
      { id: 'meter', text: title, style: 'strong' },
      { x: 0, y: METER.titleY },
      METER.fontSize,
    ),
    ...meter,
    ...layoutColumns(columns, content, canvas, lang),
  ];
}

function layoutColumns(
  columns: readonly Column[],
  bounds: Area,
  { isNarrow }: LevelCanvas,
  lang: Lang,
): Mark[] {
  const texts = controllerLevelTexts[lang];
  const gap = isNarrow ? COLUMN_GAP.narrow : COLUMN_GAP.wide;
  const fontSize = isNarrow ? FONT_SIZE.narrow : FONT_SIZE.wide;
  const width = (bounds.width + gap) / Math.max(MIN_COLUMN_COUNT, columns.length) - gap;
  const sheetHeight = measureStoredObjectHeight(1, fontSize);
  const podTop = bounds.y + sheetHeight + GAP_ABOVE_PODS;
  return columns.flatMap(({ set, pods }, i) => {
    const x = bounds.x + i * (width + gap);
    const sheet = {
      id: `set/${set.name}`,
      label: `ReplicaSet ${set.name}`,
      kind: i === columns.length - 1 ? texts.newSet : texts.oldSet,
      name: set.image,
      lines: [`replicas: ${set.size}`],
      tone: getWorkloadTone(set.image),
    };
    const podArea = area(
      x,
      podTop,
      Math.min(width, MAX_PODS_WIDTH),
      bounds.y + bounds.height - podTop,
    );
    return [
      createStoredObjectMark(sheet, area(x, bounds.y, width, sheetHeight), fontSize),
      ...layoutPodGrid(pods, podArea, USUAL_POD_COUNT),
    ];
  });
}
