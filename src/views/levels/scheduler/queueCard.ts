/**
 * Draws the scheduling queue in the levels in which the student plays the scheduler: the pod to
 * place, whose height shows its CPU request, and the pods that come after it.
 */

import type { Lang } from '../../../i18n/text';
import type { PicturePod } from '../../../scenario/levels/roles/scheduler';
import { MILLI_CPU_PER_CPU } from '../../../sim/kube/api/quantity';
import { type Area, area, clamp, getCenter } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createNoteMark } from '../../../viz/kit/note';
import type { Mark } from '../../../viz/marks';
import {
  createPodBlockMark,
  type PodBlock,
  toLevelBlock,
} from '../../scheduler/node-columns/podBlock';
import { createQueueBand } from '../../scheduler/node-columns/queueBand';
import {
  type SchedulerLevelTexts,
  schedulerLevelTexts,
} from '../../scheduler/node-columns/schedulerTexts';
import type { SchedulerScene } from './schedulerScene';

const HEADER_HEIGHT = 22;
const PADDING = 6;
const MIN_POD_HEIGHT = 30;
const ROW = { minHeight: 17, maxHeight: 26, gap: 2 };
const CAPTION_HEIGHT = 18;
const PENDING_PLACE = { height: 38, narrowWidth: 88 };
const NARROW_POD_WIDTH = 100;
/** Captures `3 Insufficient cpu` of `0/3 nodes are available: 3 Insufficient cpu.` */
const UNAVAILABILITY_REASONS = /available: (.*?)\.(?: |$)/;

interface QueueOptions {
  readonly bounds: Area;
  readonly cpuHeight: number;
  readonly isNarrow: boolean;
  readonly lang: Lang;
}

interface QueueCard {
  readonly card: readonly Mark[];
  readonly pods: readonly Mark[];
  /** Holds the handle that leaves the pod Pending, and afterwards the reason why it waits. */
  readonly pendingPlace: Area;
}

export function layoutQueueCard(scene: SchedulerScene, options: QueueOptions): QueueCard {
  const { bounds, cpuHeight, isNarrow, lang } = options;
  const texts = schedulerLevelTexts[lang];
  const [first, ...others] = scene.pods.filter(({ node }) => node === '').reverse();
  const podHeight = ((first?.milliCpu ?? MILLI_CPU_PER_CPU) / MILLI_CPU_PER_CPU) * cpuHeight;
  const { pod, later, pendingPlace } = divideCard(bounds, podHeight, isNarrow);
  const title = scene.isStudents ? texts.you : 'kube-scheduler';
  const you = { id: 'you', title: [title], label: texts.youLabel, tone: 'scheduler' } as const;
  const titlePlace = { titleEnd: bounds.width - 2 * PADDING, titleHeight: HEADER_HEIGHT + PADDING };
  const card = [createQueueBand({ ...you, ...titlePlace }, bounds)];
  const pods = layoutLaterPods(others, scene.upcoming, later, texts);
  if (first === undefined && pods.length === 0) {
    const at = { x: getCenter(bounds).x, y: getCenter(bounds).y + HEADER_HEIGHT / 2 };
    card.push(
      createLabelMark({ id: 'empty', text: texts.nothingPending, style: 'quiet middle' }, at),
    );
  }
  if (first === undefined) return { card, pods, pendingPlace };

  pods.push(createPodBlockMark(toLevelBlock(first, texts), pod));
  const reasons = UNAVAILABILITY_REASONS.exec(first.message)?.[1] ?? '';
  if (reasons !== '' || scene.leftPod === first.name) {
    // Of several reasons, the card has room for one. The label has them all.
    const [reason = ''] = reasons.split(', ');
    const paragraphs = [
      ['Pending', 'strong middle'],
      [reason, 'quiet middle'],
    ] as const;
    const label = first.message || 'Pending';
    const note = createNoteMark({ id: 'pending', label, paragraphs }, pendingPlace);
    card.push({ ...note, y: pendingPlace.y + (pendingPlace.height - note.height) / 2 });
  }
  return { card, pods, pendingPlace };
}

/** The parts stand in a row on a narrow canvas, and in a column on a wide one. */
function divideCard(card: Area, wantedPodHeight: number, isNarrow: boolean) {
  const x = card.x + PADDING;
  const y = card.y + HEADER_HEIGHT + PADDING;
  const width = card.width - 2 * PADDING;
  const height = card.height - HEADER_HEIGHT - 2 * PADDING;
  if (isNarrow) {
    const pendingX = x + width - PENDING_PLACE.narrowWidth;
    // A pod that is too tall for the card is drawn wider instead, so its area still shows its CPU.
    const stretch = Math.max(1, Math.round(wantedPodHeight / height));
    const podWidth = Math.min(stretch * NARROW_POD_WIDTH, pendingX - x);
    const laterX = x + podWidth + PADDING;
    return {
      pod: area(x, y, podWidth, clamp(wantedPodHeight, MIN_POD_HEIGHT, height)),
      later: area(laterX, y, pendingX - laterX, height),
      pendingPlace: area(pendingX, y, PENDING_PLACE.narrowWidth, height),
    };
  }
  const room = height - PENDING_PLACE.height - PADDING;
  const podHeight = clamp(wantedPodHeight, MIN_POD_HEIGHT, room);
  return {
    pod: area(x, y, width, podHeight),
    later: area(x, y + podHeight + PADDING, width, room - podHeight - PADDING),
    pendingPlace: area(x, y + room + PADDING, width, PENDING_PLACE.height),
  };
}

/** A row for each other waiting pod and each announced one, as far as they fit. */
function layoutLaterPods(
  waiting: readonly PicturePod[],
  upcoming: SchedulerScene['upcoming'],
  bounds: Area,
  texts: SchedulerLevelTexts,
): Mark[] {
  const announced = upcoming.map(
    (pod): PodBlock => ({ ...pod, state: 'pending', label: texts.announced(pod.name), notes: [] }),
  );
  const capacity = Math.max(0, Math.floor(bounds.height / ROW.minHeight));
  const blocks = [...waiting.map((pod) => toLevelBlock(pod, texts)), ...announced].slice(
    0,
    capacity,
  );
  if (blocks.length === 0 || bounds.width < NARROW_POD_WIDTH) return [];
  const hasCaption = waiting.length === 0 && blocks.length < capacity;
  const top = bounds.y + (hasCaption ? CAPTION_HEIGHT : 0);
  const pitch = Math.min(ROW.maxHeight, (bounds.y + bounds.height - top) / blocks.length);
  const rows = blocks.map((block, i) =>
    createPodBlockMark(block, area(bounds.x, top + i * pitch, bounds.width, pitch - ROW.gap)),
  );
  const caption = createLabelMark(
    { id: 'later', text: texts.later, style: 'quiet' },
    { x: bounds.x + PADDING, y: top - CAPTION_HEIGHT / 2 - ROW.gap },
  );
  return hasCaption ? [caption, ...rows] : rows;
}
