/**
 * Draws the scheduler's result (verdict) above a node in BinsPicture.tsx, such as "tainted" or
 * "fits · score 450", and the arrow to it from the queued pod.
 */

import { describeRefusal } from '../../../explain/refusalTexts';
import type { NodeVerdict, RefusalCause } from '../../../sim/cluster/inspection/scheduler/verdicts';
import { MILLI_CPU_PER_CPU } from '../../../sim/kube/api/quantity';
import { type Area, getCenter, type Point } from '../../../viz/geometry';
import { createArrowMark } from '../../../viz/kit/link';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { formatGibibytes } from '../node-columns/memoryGauge';
import { summarizeRefusal } from '../summarizeRefusal';
import { type BinsInput, hasReached } from './binsModel';
import { binsTexts } from './binsTexts';

/** The line starts at `from`, under the pod, and the verdict stands in `box`. */
export function layoutVerdict(input: BinsInput, node: string, from: Point, box: Area): Mark[] {
  const { attempt } = input;
  const verdict = hasReached(input, 'filter')
    ? attempt?.verdicts.find((item) => item.node === node)
    : undefined;
  const chosen = attempt?.preemption?.node ?? attempt?.node;
  const isChosen = chosen === node && hasReached(input, 'score');
  const { x } = getCenter(box);
  const turnY = from.y + 0.4 * (box.y - from.y);
  const end = { x, y: verdict ? box.y - 1 : box.y + box.height };
  const turns =
    Math.abs(x - from.x) < 1
      ? []
      : [
          { x: from.x, y: turnY },
          { x, y: turnY },
        ];
  const arrow = createArrowMark({
    id: `${isChosen ? 'choice' : 'line'}/${node}`,
    route: [from, ...turns, end],
    tone: 'scheduler',
    weight: isChosen ? 'strong' : 'faint',
  });
  if (verdict === undefined) return [arrow];
  const isRefused = verdict.refusal !== null && !isChosen;
  const style = {
    id: `verdict/${node}`,
    label: explainVerdict(input, verdict),
    isSolid: true,
    tone: isChosen ? 'scheduler' : isRefused ? 'fail' : 'muted',
  } as const;
  const wordings = listWordings(input, verdict, isChosen);
  const icon = isRefused ? 'cross' : 'check';
  const tag = wordings
    .map((text): TagItem => ({ ...style, text, icon }))
    .find((item) => measureTag(item).width <= box.width) ?? {
    ...style,
    text: wordings.at(-1) ?? '',
  };
  const mark = createTagMark(tag, box, 12, box.width);
  return [arrow, { ...mark, x: x - mark.width / 2 }];
}

/** From the longest to the shortest. */
function listWordings(input: BinsInput, verdict: NodeVerdict, isChosen: boolean): string[] {
  const { refusal, score } = verdict;
  const texts = binsTexts[input.lang];
  const victims = input.attempt?.preemption?.victims;
  if (isChosen && victims) return texts.evict(victims.join(', '));
  if (refusal === null)
    return score && hasReached(input, 'score') ? texts.score(score.total) : texts.fits;
  if (refusal.cause === 'other') return [summarizeRefusal(refusal, input.lang)];
  const { cause, operands } = refusal;
  const { allocatable, used } = operands.find(({ resource }) => resource === cause) ?? {};
  const free = Math.max(0, Number(allocatable) - Number(used));
  if (cause === 'cpu') return texts.onlyFree(free / MILLI_CPU_PER_CPU);
  if (cause === 'memory') return texts.onlyMemory(formatGibibytes(free));
  const shortCauses: Partial<Record<RefusalCause, string>> = texts.shortCauses;
  return [texts.causes[cause], shortCauses[cause] ?? texts.causes[cause]];
}

function explainVerdict({ lang }: BinsInput, { node, refusal, score }: NodeVerdict): string {
  if (refusal !== null) return `${node}: ${describeRefusal(refusal, lang)} (${refusal.plugin})`;
  const passes = binsTexts[lang].passes(node);
  if (score === null) return passes;
  return `${passes} ${binsTexts[lang].total}: ${score.total}`;
}
