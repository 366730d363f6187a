/** The board and the picture of the Deployment controller: a column of pods for each ReplicaSet. */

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
/** Pods keep their size for as long as a ReplicaSet has at most this many. */
const USUAL_POD_COUNT = 3;
const METER_HEIGHT = 54;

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
  const top = YOU_CARD_HEADER + 10;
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
    const bounds = area(i * (boxWidth + METER_GAP), 22, boxWidth, 28);
    return createBoxMark({ ...look, id: `meter/${i}`, label: texts.onlyReadyServe }, bounds, 13);
  });
  const title = texts.capacity(readyPods.length, total);
  const content = area(0, METER_HEIGHT + 10, width, height - METER_HEIGHT - 10);
  return [
    createLabelMark({ id: 'meter', text: title, style: 'strong' }, { x: 0, y: 9 }, 13),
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
  const gap = isNarrow ? 10 : 28;
  const fontSize = isNarrow ? 12 : 16;
  const width = (bounds.width + gap) / Math.max(2, columns.length) - gap;
  const sheetHeight = measureStoredObjectHeight(1, fontSize);
  const podTop = bounds.y + sheetHeight + 14;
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
    const podArea = area(x, podTop, Math.min(width, 260), bounds.y + bounds.height - podTop);
    return [
      createStoredObjectMark(sheet, area(x, bounds.y, width, sheetHeight), fontSize),
      ...layoutPodGrid(pods, podArea, USUAL_POD_COUNT),
    ];
  });
}
