/**
 * Draws a pod as a block whose height is proportional to its CPU request. The block uses the same
 * colors and state icons as the pods in the other views.
 */

import { splitPodName } from '../../../explain/podNames';
import type { Lang } from '../../../i18n/text';
import type { PicturePod } from '../../../scenario/levels/roles/scheduler';
import { MILLI_CPU_PER_CPU } from '../../../sim/kube/api/quantity';
import type { Area, Point } from '../../../viz/geometry';
import { getPodState, getWorkloadTone } from '../../../viz/kit/describePods';
import { DELETE_RADIUS } from '../../../viz/kit/handle';
import { createIcon } from '../../../viz/kit/icons';
import { createKitMark } from '../../../viz/kit/kitMark';
import { buildHatch } from '../../../viz/kit/paths';
import { createPodShape, POD_STATE_ICONS, type PodState } from '../../../viz/kit/pod';
import { fitMarkText, type Mark, type MarkText, markText, type Tone } from '../../../viz/marks';
import { measureText, truncateEnd } from '../../../viz/text';
import type { SchedulerLevelTexts } from './schedulerTexts';
import { verdictTexts } from './verdictTexts';

const GENERATED_SUFFIX_CHARS = 5;
const MAX_RADIUS = 12;
const LINE_HEIGHT = 15;
const TEXT_X = 22;
const PADDING = 8;
const FONT_SIZE = 12;
const NOTE = { rightMargin: 2, verticalMargins: 6, overhang: 3 };
/** The space for a delete handle, at the right of a block. */
export const DELETE_SPACE = 18;
const DELETE_INSET = 12;
/** A narrower block with a handle gives up its icon, and then the handle, to keep its name. */
const MIN_WIDTH_FOR_ICON = 92;
const MIN_WIDTH_FOR_HANDLE = 74;
const ICON = { x: 12, radius: 5 };
/** The distance between the diagonal lines on a terminating pod. */
const HATCH_SPACING = 7;
/** Parts of a `FailedScheduling` message. */
const CAUSE_PATTERNS = [
  ['cpu', /Insufficient cpu/],
  ['memory', /Insufficient memory/],
  ['taint', /taint/],
  ['label', /node affinity/],
  ['antiAffinity', /anti-affinity/],
] as const;
/** What a slot of the queue has room for. */
const MAX_WAIT_NOTE_WIDTH = 138;

export interface PodBlock {
  readonly name: string;
  readonly milliCpu: number;
  readonly state: PodState;
  readonly label: string;
  /** Printed instead of the CPU request, in a picture about another resource. */
  readonly request?: string;
  /** Lines of text below the name, most important first. Lines that do not fit are omitted. */
  readonly notes: readonly string[];
  readonly entity?: string;
  /** Replaces the color that follows from the name. */
  readonly tone?: Tone | undefined;
  /** The mark's key, if the name is not unique. */
  readonly id?: string;
  /** A level is decided by the notes, so they may fill the block to its edges. */
  readonly needsNotes?: boolean;
  /** On one line, the first note replaces the request, as it does in a block with a handle. */
  readonly prefersNote?: boolean;
  /** The scheduler has found no node for it, which the first note says in red. */
  readonly isUnschedulable?: boolean;
  /** The room that a handle takes at the right of the name. */
  readonly handleSpace?: number;
  /** Shown instead of a generated name. */
  readonly shortName?: string;
  /** Keeps the name's line free of the request. */
  readonly isNameAlone?: boolean;
  /** The request gets no line of its own. */
  readonly hasOnlyNotes?: boolean;
}

export function formatCpu(milliCpu = 0): string {
  return `${milliCpu / MILLI_CPU_PER_CPU} CPU`;
}

/** `message` is the pod's `FailedScheduling` message, if it has one. */
export function toWaitingBlock(block: PodBlock, message: string, lang: Lang): PodBlock {
  const notes = [describeWait(message, lang)];
  return { ...block, state: 'pending', notes, isUnschedulable: message !== '' };
}

function describeWait(message: string, lang: Lang): string {
  const reasons = /available: (.*?)\.(?: |$)/.exec(message)?.[1]?.split(', ');
  if (reasons === undefined) return 'Pending';
  const cause = CAUSE_PATTERNS.find(([, pattern]) => reasons.every((text) => pattern.test(text)));
  const reason = cause ? verdictTexts[lang].causes[cause[0]] : verdictTexts[lang].fitsNowhere;
  const text = `Pending: ${reason}`;
  return measureText(text, FONT_SIZE) <= MAX_WAIT_NOTE_WIDTH ? text : reason;
}

export function toPodBlock(pod: PicturePod, texts: SchedulerLevelTexts): PodBlock {
  const { name, milliCpu, priority, tolerates, printedStatus, message } = pod;
  const notes = [
    ...(priority === 0 ? [] : [texts.priority(priority)]),
    ...tolerates.map(texts.tolerates),
  ];
  const label = [
    texts.podLabel(name, formatCpu(milliCpu), printedStatus),
    ...notes.map((note) => `(${note})`),
    message,
  ];
  return {
    name,
    milliCpu,
    state: getPodState(pod),
    label: label.filter(Boolean).join(' '),
    notes,
  };
}

export function toLevelBlock(pod: PicturePod, texts: SchedulerLevelTexts): PodBlock {
  return { ...toPodBlock(pod, texts), shortName: getPlainName(pod), needsNotes: true };
}

/** Leaves out a generated ending: `shop-5d4f8b7c9-kbmx7` is `shop`, and `web-1` stays whole. */
export function getPlainName({ name }: Pick<PicturePod, 'name'>): string {
  const { workload, suffix } = splitPodName(name);
  return suffix.length === GENERATED_SUFFIX_CHARS ? workload : name;
}

export function getPodKey(name: string): string {
  return `pod/${name}`;
}

export function createPodBlockMark(pod: PodBlock, bounds: Area): Mark {
  const { name, state, label, entity, id = getPodKey(name) } = pod;
  const title = pod.shortName ?? name;
  const { width, height } = bounds;
  // The icon also gives way if that is enough to keep the name whole.
  const spare = width - measureText(title, FONT_SIZE, 'strong') - (pod.handleSpace ?? 0);
  const isIconInTheWay = spare >= PADDING && spare < TEXT_X + PADDING / 2;
  const hasIcon = !isIconInTheWay && (!pod.handleSpace || width >= MIN_WIDTH_FOR_ICON);
  const handleSpace = width >= MIN_WIDTH_FOR_HANDLE ? (pod.handleSpace ?? 0) : 0;
  const textX = hasIcon ? TEXT_X : handleSpace > 0 ? PADDING - 2 : PADDING / 2;
  const radius = Math.min(MAX_RADIUS, height / 2);
  const isFailing = state === 'failing';
  // A block of one line shows the note that it needs in place of its request.
  const isOneLine = height + NOTE.overhang < 2 * LINE_HEIGHT;
  const cpu =
    (pod.needsNotes && isOneLine && (pod.handleSpace || pod.prefersNote)
      ? pod.notes[0]
      : undefined) ??
    pod.request ??
    formatCpu(pod.milliCpu);
  const textWidth = width - textX - (hasIcon ? PADDING / 2 : 1) - handleSpace;
  const isCpuBesideName =
    !pod.isNameAlone &&
    handleSpace === (pod.handleSpace ?? 0) &&
    measureText(`${title}  ${cpu}`, FONT_SIZE, 'strong') <= textWidth - PADDING / 2;
  const noteWidth = pod.needsNotes ? textWidth : textWidth + handleSpace;
  const countNotes = (room: number) => Math.max(0, Math.floor(room / LINE_HEIGHT) - 1);
  const roomyCount = countNotes(height - NOTE.verticalMargins);
  const neededCount = pod.needsNotes ? countNotes(height + NOTE.overhang) : 0;
  // The CPU request never takes the margins, because the block's height already shows it.
  const notes = [...pod.notes, ...(isCpuBesideName || pod.hasOnlyNotes ? [] : [cpu])].slice(
    0,
    Math.max(roomyCount, Math.min(neededCount, pod.notes.length)),
  );
  const firstLineY = (height - notes.length * LINE_HEIGHT) / 2;
  const getColor = (note: string) =>
    pod.isUnschedulable && note === pod.notes[0] ? 'no' : 'quiet';
  const texts: MarkText[] = [
    markText(
      truncateEnd(title, FONT_SIZE, textWidth, 'strong'),
      textX,
      firstLineY,
      FONT_SIZE,
      'strong',
    ),
    ...(isCpuBesideName
      ? [
          markText(
            cpu,
            width - PADDING - handleSpace,
            firstLineY,
            FONT_SIZE,
            `right ${getColor(cpu)}`,
          ),
        ]
      : []),
    ...notes.flatMap((note, i) => {
      const fitsUnderName = measureText(note, FONT_SIZE) <= noteWidth;
      const x = fitsUnderName ? textX : Math.min(textX, PADDING);
      const placement = { x, y: firstLineY + (i + 1) * LINE_HEIGHT, className: getColor(note) };
      return fitMarkText([note], [FONT_SIZE], width - x - NOTE.rightMargin, placement);
    }),
  ];
  const hatch = {
    path: buildHatch(width, height, radius, HATCH_SPACING),
    stroke: 'tint',
    strokeWidth: 1.6,
  } as const;
  const iconCenter = { x: ICON.x, y: firstLineY };
  const icon = createIcon(
    POD_STATE_ICONS[state],
    iconCenter,
    ICON.radius,
    isFailing ? 'fail' : 'tone',
  );
  const item = { id, label, ...(entity !== undefined && { entity }) };
  return createKitMark(
    'pod',
    item,
    pod.tone ?? getWorkloadTone(splitPodName(name).workload),
    bounds,
    {
      body: { ...createPodShape(state, bounds, 1).body, radius },
      parts: [...(state === 'terminating' ? [hatch] : []), ...(hasIcon ? icon : [])],
      texts,
    },
  );
}

/** A pod's delete button is at the end of the line with its name. A narrow pod has none. */
export function findDeleteCenter({ x, y, width, height, texts }: Mark): Point | undefined {
  if (width < MIN_WIDTH_FOR_HANDLE) return undefined;
  const highest = Math.min(DELETE_RADIUS, height / 2);
  return { x: x + width - DELETE_INSET, y: y + Math.max(highest, texts?.[0]?.y ?? 0) };
}
