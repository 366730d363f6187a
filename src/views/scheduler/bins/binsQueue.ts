/** Draws the scheduler's queue of Pending pods, as a band above the nodes in BinsPicture.tsx. */

import type { Lang } from '../../../i18n/text';
import type { PodView } from '../../../sim/cluster/inspection/apiserver/objectViews';
import { DEFAULT_SCHEDULER } from '../../../sim/control-plane/scheduler/schedulerConfig';
import { type Area, clamp, getCenter } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import type { Mark } from '../../../viz/marks';
import { splitRow, splitStack } from '../../../viz/stack';
import { measureText } from '../../../viz/text';
import { createPowerHandle } from '../clusterHandles';
import { createPodBlockMark } from '../node-columns/podBlock';
import { createEmptySlot, createQueueBand, QUEUE_PADDING } from '../node-columns/queueBand';
import { schedulerLevelTexts } from '../node-columns/schedulerTexts';
import { verdictTexts } from '../node-columns/verdictTexts';
import { type BinsInput, getShortName, isWaiting, toBlock } from './binsModel';
import { binsTexts } from './binsTexts';

const SLOT_WIDTH = { min: 148, max: 164 };
const POWER_SPACE = 28;
const TITLE_WIDTH = 104;
/** Parts of a `FailedScheduling` message. */
const CAUSE_PATTERNS = [
  ['cpu', /Insufficient cpu/],
  ['memory', /Insufficient memory/],
  ['taint', /taint/],
  ['label', /node affinity/],
  ['antiAffinity', /anti-affinity/],
] as const;

/** The first slot is for the pod that the sentence is about, even before and after its wait. */
export function layoutQueue(input: BinsInput, band: Area): Mark[] {
  const { cluster, attempt, arrivingPod, lang } = input;
  const texts = binsTexts[lang];
  const firstId = arrivingPod ?? attempt?.podId;
  const first = cluster.pods.find(({ id }) => id === firstId);
  const unstored = arrivingPod ? [{ name: arrivingPod.replace(/.*\//, '') }] : [];
  const pods: (PodView | Pick<PodView, 'name'>)[] = [
    ...(first ? [first] : unstored),
    ...cluster.pods.filter(({ id, node }) => node === '' && id !== firstId),
  ];
  const [, row] = splitStack(band, [QUEUE_PADDING, {}, QUEUE_PADDING]);
  const [, room, power] = splitRow(row, [
    QUEUE_PADDING,
    {},
    cluster.isSchedulerOff === null ? QUEUE_PADDING : POWER_SPACE,
  ]);
  const space = room.width - measureText(texts.morePods(pods.length), 12, 'strong');
  const preferred = clamp(Math.floor(space / 2) - QUEUE_PADDING, SLOT_WIDTH.min, SLOT_WIDTH.max);
  const slotWidth = Math.min(preferred, pods.length > 1 ? space - QUEUE_PADDING : room.width);
  const capacity = Math.max(1, Math.floor(space / (slotWidth + QUEUE_PADDING)));
  const shown = pods.slice(0, capacity);
  const slots = splitRow(room, [...shown.map(() => slotWidth), {}], { gap: QUEUE_PADDING });
  const marks = shown.map((pod, i) => {
    const slot = slots[i] ?? room;
    if (!('id' in pod))
      return createEmptySlot({ id: 'arriving' }, [texts.arriving(pod.name)], slot);
    return isWaiting(input, pod)
      ? layoutWaitingPod(input, pod, slot)
      : createEmptySlot({ id: `left/${pod.id}` }, [`${getShortName(pod)} → ${pod.node}`], slot);
  });
  const at = { x: (slots.at(-1) ?? room).x, y: getCenter(band).y };
  const others = pods.slice(capacity).map(({ name }) => name);
  if (others.length > 0) {
    const text = texts.morePods(others.length);
    const label = texts.morePodsLabel(others.join(', '));
    marks.push(createLabelMark({ id: 'queue/more', text, label, style: 'strong' }, at));
  }
  if (pods.length === 0) {
    const text = schedulerLevelTexts[lang].nothingPending;
    marks.push(createLabelMark({ id: 'queue/none', text, style: 'quiet' }, { ...at, x: at.x + 6 }));
  }
  const usedUntil = Math.max(...marks.map(({ x, width }) => x + width));
  const right = power.x;
  if (cluster.isSchedulerOff !== null) {
    const target = cluster.reconfigureTarget ?? 'scheduler';
    marks.push(createPowerHandle(target, cluster.isSchedulerOff, { ...at, x: right + 12 }, lang));
  }
  return [
    layoutBand(input, band, right - usedUntil >= TITLE_WIDTH ? right - band.x - 6 : null),
    ...marks,
  ];
}

function layoutBand(
  { cluster, isOpened, lang }: BinsInput,
  band: Area,
  titleEnd: number | null,
): Mark {
  const texts = binsTexts[lang];
  const { isSchedulerDown, scheduler } = cluster;
  const packs = scheduler?.strategies[DEFAULT_SCHEDULER] === 'MostAllocated';
  const strategy = packs ? [texts.strategies.MostAllocated] : [];
  const lines = [
    ...(isOpened ? [] : ['kube-scheduler']),
    ...(isSchedulerDown ? [texts.notWorking] : strategy),
  ];
  const item = { id: 'queue', entity: scheduler?.id ?? 'queue', label: texts.schedulerLabel };
  const title = titleEnd === null ? { title: [], titleEnd: 0 } : { title: lines, titleEnd };
  return createQueueBand({ ...item, ...title, tone: isSchedulerDown ? 'fail' : 'scheduler' }, band);
}

function layoutWaitingPod(input: BinsInput, pod: PodView, slot: Area): Mark {
  const { cluster, attempt, phase, lang } = input;
  const isInAttempt = pod.id === attempt?.podId && phase !== 'done';
  const queued = cluster.scheduler?.queue.find((item) => item.pod === pod.id);
  const message = isInAttempt ? '' : (queued?.message ?? '');
  const note = describeWait(message, lang);
  const block = { ...toBlock(pod, lang, message), state: 'pending', notes: [note] } as const;
  return createPodBlockMark({ ...block, isUnschedulable: message !== '' }, slot);
}

function describeWait(message: string, lang: Lang): string {
  const reasons = /available: (.*?)\.(?: |$)/.exec(message)?.[1]?.split(', ');
  if (reasons === undefined) return 'Pending';
  const cause = CAUSE_PATTERNS.find(([, pattern]) => reasons.every((text) => pattern.test(text)));
  const reason = cause ? verdictTexts[lang].causes[cause[0]] : binsTexts[lang].fitsNowhere;
  const text = `Pending: ${reason}`;
  return measureText(text, 12) <= SLOT_WIDTH.min - 10 ? text : reason;
}
