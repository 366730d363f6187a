/**
 * Draws the scheduler's verdict above a node, such as "tainted" or "fits · score 450", and the arrow
 * to it from the queued pod.
 */

import { shortenLabelKey } from '../../../explain/refusalTexts';
import type { Lang } from '../../../i18n/text';
import type {
  NodeVerdict,
  RefusalCause,
} from '../../../sim/cluster/inspection/scheduler/nodeVerdict';
import type { PluginRefusal } from '../../../sim/control-plane/scheduler/types';
import { MILLI_CPU_PER_CPU } from '../../../sim/kube/api/quantity';
import { type Area, getCenter, type Point } from '../../../viz/geometry';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createArrowMark } from '../../../viz/kit/link';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { summarizeRefusal } from '../summarizeRefusal';
import type { Domain } from './layoutNodeColumns';
import { formatGibibytes } from './resourceGauge';
import { type VerdictTexts, verdictTexts } from './verdictTexts';

/** The height of a row of verdicts, with the gap below it. */
export const VERDICT_PITCH = 23;
/** A narrower node has no room even for a check or a cross. */
const MIN_WIDTH = 22;
/** In a narrower box, a check or a cross replaces words that do not fit. */
const MIN_WIDTH_FOR_SHORTENED_WORDS = 60;
/** How far down an arrow runs before it turns, as a fraction of its height. */
const TURN_FRACTION = 0.4;
const TONES = { chosen: 'scheduler', feasible: 'muted', refused: 'fail' } as const;

export interface Verdict {
  /** The node or zone that it stands above. */
  readonly domain: string;
  /** Named in the verdict, if several workloads are compared. */
  readonly workload?: string;
  readonly label: string;
  /** From the longest to the shortest. */
  readonly wordings: readonly string[];
  readonly outcome: keyof typeof TONES;
}

/** As much of a scheduling attempt as the viewer may see. */
export interface ShownAttempt {
  /** In motion, the verdicts of one ID change in place, and those of another fade. */
  readonly id: string;
  readonly rows: readonly (readonly Verdict[])[];
  readonly hasArrows: boolean;
}

/** The arrows start at `port`, below the pod. */
export function layoutVerdicts(
  { id, rows, hasArrows }: ShownAttempt,
  domains: readonly Domain[],
  port: Point,
  row: Area,
): Mark[] {
  const drawn = domains.flatMap(({ name, box: { x, width }, rowOffset }, i) => {
    if (width < MIN_WIDTH) return [];
    const box = { ...row, x, width, y: row.y + rowOffset };
    const verdicts = rows.map((line) => line.find(({ domain }) => domain === name));
    const tags = verdicts.flatMap((verdict, line) =>
      verdict ? createVerdictTag(verdict, { ...box, y: box.y + line * VERDICT_PITCH }, id) : [],
    );
    const hasArrow = hasArrows && rowOffset === 0;
    const arrows = hasArrow ? [createArrow(`line/${name} ${id}`, verdicts[0], port, box)] : [];
    // Nodes are filtered in parallel, so revealing them from the left is as true as any order.
    const timeSpan = [(i + 0.25) / domains.length, (i + 1) / domains.length] as const;
    return [...arrows, ...tags].map((mark) => ({ ...mark, timeSpan }));
  });
  // The chosen arrow comes last, so that no other covers it.
  const chosen = rows[0]?.find(({ outcome }) => outcome === 'chosen');
  const isChosenArrow = ({ key }: Mark) => Number(key === `line/${chosen?.domain} ${id}`);
  return drawn.sort((a, b) => isChosenArrow(a) - isChosenArrow(b));
}

/** Centers the longest wording that fits at the top of `box`. */
export function createVerdictTag(verdict: Verdict, box: Area, attemptId = ''): Mark {
  const { domain, workload, label, outcome } = verdict;
  const entity = ['verdict', domain, workload].filter(Boolean).join('/');
  const item = { id: `${entity} ${attemptId}`, entity, label };
  const wordings = verdict.wordings.map((text) => (workload ? `${workload}: ${text}` : text));
  const icon = outcome === 'refused' ? 'cross' : 'check';
  const style = { ...item, tone: TONES[outcome], isSolid: true };
  // The shortest of several wordings says too little to give up words for an icon.
  const withIcon = wordings.slice(0, Math.max(1, wordings.length - 1));
  const candidates: TagItem[] = [
    ...withIcon.map((text): TagItem => ({ ...style, text, icon })),
    ...wordings.map((text) => ({ ...style, text })),
  ];
  const fallback: TagItem =
    box.width < MIN_WIDTH_FOR_SHORTENED_WORDS
      ? { ...style, text: '', icon }
      : { ...style, text: wordings.at(-1) ?? '' };
  const tag = candidates.find((candidate) => measureTag(candidate).width <= box.width) ?? fallback;
  const mark = createTagMark(tag, box, BASE_FONT_SIZE, box.width);
  return { ...mark, x: getCenter(box).x - mark.width / 2 };
}

/** The arrow leaves `from` downward, and turns above `row`. Without a verdict, it reaches the node. */
function createArrow(id: string, verdict: Verdict | undefined, from: Point, row: Area): Mark {
  const to = { x: getCenter(row).x, y: row.y - 1 + (verdict ? 0 : row.height) };
  const y = from.y + TURN_FRACTION * (row.y - from.y);
  const turns =
    Math.abs(to.x - from.x) < 1
      ? []
      : [
          { x: from.x, y },
          { x: to.x, y },
        ];
  const weight = verdict?.outcome === 'chosen' ? 'strong' : 'faint';
  return createArrowMark({ id, route: [from, ...turns, to], tone: 'scheduler', weight });
}

/** Returns wordings from the longest to the shortest. */
export function describeVerdict(
  { refusal, score }: NodeVerdict,
  showsScore: boolean,
  lang: Lang,
): string[] {
  const texts = verdictTexts[lang];
  if (refusal === null) return score && showsScore ? texts.score(score.total) : texts.fits();
  const { cause, operands } = refusal;
  const shortage = cause === 'reserved' ? undefined : describeShortage(refusal, texts);
  if (shortage) return shortage;
  if (cause === 'other') return [summarizeRefusal(refusal, lang)];
  const shortCauses: Partial<Record<RefusalCause, string>> = texts.shortCauses;
  const { key, operator, values } = operands[0] ?? {};
  const namesLabel = cause === 'label' && operator === 'In';
  return [
    ...(namesLabel ? [texts.lacks(`${shortenLabelKey(String(key))}: ${values}`)] : []),
    texts.causes[cause],
    shortCauses[cause] ?? texts.causes[cause],
  ];
}

/** Names every resource of which the node has too little, if those are CPU, memory or disk. */
function describeShortage(
  { plugin, operands }: PluginRefusal,
  texts: VerdictTexts,
): string[] | undefined {
  const names = operands.flatMap(({ resource }) => texts.resources[String(resource)] ?? []);
  const [name] = names;
  if (plugin !== 'NodeResourcesFit' || name === undefined) return undefined;
  if (operands.length > 1) return texts.tooLittle(names.join(', '));
  const { resource, allocatable, used } = operands[0] ?? {};
  const free = Math.max(0, Number(allocatable) - Number(used));
  if (resource === 'cpu') return texts.onlyFree(free / MILLI_CPU_PER_CPU);
  return [texts.onlyAmount(formatGibibytes(free), name), ...texts.tooLittle(name)];
}
