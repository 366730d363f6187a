/**
 * Draws PACELC's two trade-offs in the replicated databases' figure, each as a tree with two
 * branches: availability or consistency in a partition (P), and else (E) latency or consistency. A
 * database's finished reads select one branch of each.
 */

import type { Lang } from '../../../i18n/text';
import type { SentRequest } from '../../../sim/databases/laneView';
import { type Area, getCenter } from '../../../viz/geometry';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import type { Mark, Tone } from '../../../viz/marks';
import { splitRow } from '../../../viz/stack';
import { formatSpan } from '../laneSummary';
import { findFitting } from '../stores/storeMarks';
import { layoutFork } from './choiceFork';
import { measureHealthyChoice, measurePartitionChoice } from './measuredChoices';
import { REQUEST_TEXTS } from './requestTexts';

const BRANCHES = { P: ['PA', 'PC'], E: ['EL', 'EC'] } as const;
const VERDICT_WIDTH = 60;
const FORK_GAP = 16;

/** Without `hasBothChoices`, only the second tree is drawn. */
export function layoutPacelcChoices(
  sent: readonly SentRequest[],
  box: Area,
  tone: Tone,
  lang: Lang,
  hasBothChoices = true,
): Mark[] {
  const texts = REQUEST_TEXTS[lang];
  const healthy = measureHealthyChoice(sent);
  const partition = measurePartitionChoice(sent);
  // A request's `group` is null once its partition has healed.
  const isHealed = partition?.read.group === null;
  // An earlier partition's result would give an experiment's outcome away before its run.
  const measured = { P: isHealed && !healthy ? null : partition, E: healthy };
  const forks = (hasBothChoices ? splitRow(box, [{}, {}], { gap: FORK_GAP }) : [box]).flatMap(
    (half, i) => {
      const id = hasBothChoices && i === 0 ? 'P' : 'E';
      const result = measured[id];
      const branches = BRANCHES[id].map((choice) => ({
        id: choice,
        name: texts.choices[choice],
        remarks:
          result?.choice === choice
            ? texts.findings[choice](result.read.node, formatSpan(result.read.heard?.took ?? 0))
            : texts.costs[choice],
        isChosen: result?.choice === choice,
      }));
      const name = hasBothChoices ? texts.forks[id] : texts.healthy;
      const headings = id === 'P' && result && isHealed ? texts.earlierPartition : [name];
      const heading = findFitting(headings, BASE_FONT_SIZE, half.width - VERDICT_WIDTH);
      return layoutFork({ id, heading, branches, tone }, half);
    },
  );
  if (!measured.P || !measured.E) return forks;
  const text = `${measured.P.choice}/${measured.E.choice}`;
  const verdict = { id: 'pacelc', text, style: 'middle strong tone', tone };
  return [...forks, createLabelMark(verdict, { x: getCenter(box).x, y: box.y + 12 }, 18)];
}
