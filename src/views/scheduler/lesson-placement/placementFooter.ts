/** Lays out the verbatim text below the nodes: kubectl output, the pod's Event, or a field name. */

import type { MessageParts } from '../../../sim/control-plane/scheduler/types';
import type { Area } from '../../../viz/geometry';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import type { Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { isUnscheduled, type PlacementContext } from './placementContext';

interface Footer {
  readonly marks: readonly Mark[];
  readonly height: number;
  /** IDs of the nodes that the selected message fragment counts. */
  readonly countedNodeIds: readonly string[];
}

interface FooterBlock {
  readonly layer: string;
  /** Source of the text, or '' if the text itself shows it. */
  readonly title: string;
  readonly segments: readonly TextSegment[];
}
interface TextSegment extends Required<Pick<Mark, 'target'>> {
  readonly text: string;
  readonly className: string;
  readonly nodes?: readonly string[];
}

const LINE_HEIGHT = 16;

/** The footer is at the bottom of `space`. */
export function layoutFooter(ctx: PlacementContext, space: Area): Footer {
  const blocks = [buildKubectlBlock, buildMessageBlock, buildFieldBlock]
    .flatMap((build) => build(ctx))
    .filter(({ layer }) => ctx.show.has(layer));
  const charWidth = measureText(' ', BASE_FONT_SIZE, 'mono');
  const marks: Mark[] = [];
  let height = blocks.length === 0 ? 0 : 6;
  for (const { layer, title, segments } of blocks) {
    const getPosition = (row: number, column: number) => ({
      x: space.x + column * charWidth,
      y: height + (row + 0.5) * LINE_HEIGHT,
    });
    if (title !== '' && !ctx.isNarrow) {
      marks.push(
        createLabelMark({ id: title, layer, text: title, style: 'quiet' }, getPosition(0, 0)),
      );
      height += LINE_HEIGHT;
    }
    const runs = wrapSegments(segments, Math.floor(space.width / charWidth));
    for (const { segment, text, row, column } of runs) {
      const id = `${layer} ${row} ${column} ${text}`;
      const item = { ...segment.target, id, layer, text, style: `mono ${segment.className}` };
      marks.push(createLabelMark({ ...item, tone: 'scheduler' }, getPosition(row, column)));
    }
    height += ((runs.at(-1)?.row ?? 0) + 1) * LINE_HEIGHT;
  }
  const selected = blocks
    .flatMap(({ segments }) => segments)
    .find(({ target }) => target.entity === ctx.selection);
  return {
    marks: marks.map((mark) => ({ ...mark, y: mark.y + space.y + space.height - height })),
    height,
    countedNodeIds: (selected?.nodes ?? []).map((name) => `node/${name}`),
  };
}

/** Wraps text like a terminal with this many columns, but only at spaces. */
function wrapSegments(segments: readonly TextSegment[], columns: number) {
  const runs: { segment: TextSegment; text: string; row: number; column: number }[] = [];
  let [row, column] = [0, 0];
  for (const segment of segments)
    for (const word of segment.text.split(/(?<= )/)) {
      // One column is reserved, so that no line starts with a comma.
      if (column > 0 && /[\w…]/.test(word) && column + word.trimEnd().length >= columns)
        [row, column] = [row + 1, 0];
      const last = runs.at(-1);
      if (last?.segment === segment && last.row === row) last.text += word;
      else runs.push({ segment, text: word, row, column });
      column += word.length;
    }
  return runs.map((run) => ({ ...run, text: run.text.trimEnd() }));
}

const MAX_OUTPUT_LINES = 3;

function buildKubectlBlock({ instant }: PlacementContext): FooterBlock[] {
  const kubectl = instant.objects.get('kubectl/kubectl');
  const command = kubectl?.kind === 'kubectl' ? kubectl.commands.at(-1) : undefined;
  if (command === undefined) return [];
  const clickTarget = {
    entity: 'kubectl/kubectl',
    label: [command.line, ...command.output].join(': '),
  };
  const segments = [
    { text: `$ ${command.line}   `, className: 'quiet', target: clickTarget },
    // A drain prints the same line every five seconds.
    ...[...new Set(command.output)]
      .slice(-MAX_OUTPUT_LINES)
      .map((line) => ({ text: `${line} `, className: 'strong', target: clickTarget })),
  ];
  return [{ layer: 'kubectl', title: '', segments }];
}

function buildMessageBlock({ subject, review, labels }: PlacementContext): FooterBlock[] {
  if (
    subject === null ||
    review === null ||
    !isUnscheduled(subject) ||
    review.messageParts.length === 0
  )
    return [];
  const label = review.messageParts
    .map((part) => (typeof part === 'string' ? part : part.text))
    .join('');
  const segments = getFilterHalf(review.messageParts).map(
    (part, i): TextSegment =>
      typeof part === 'string'
        ? { text: part, className: '', target: { entity: 'message', label } }
        : {
            ...part,
            className: 'strong tone',
            target: {
              entity: `fragment-${i}`,
              label: labels.counts(part.nodes.toSorted().join(', ')),
            },
          },
  );
  return [{ layer: 'message', title: labels.event(subject.pod.metadata.name), segments }];
}

/** Collapses the preemption half. Clicking the ellipsis shows the whole message. */
function getFilterHalf(parts: MessageParts): MessageParts {
  const last = parts.findLastIndex((part) => typeof part !== 'string' && part.of === 'filter');
  const rest = parts.slice(last + 1);
  return last < 0 || rest.every((part) => part === '.')
    ? parts
    : [...parts.slice(0, last + 1), '. …'];
}

/**
 * Shows the pod's node affinity field name, split between its scheduling part and its execution
 * part.
 */
function buildFieldBlock({ subject, labels }: PlacementContext): FooterBlock[] {
  return Object.keys(subject?.pod.spec.affinity?.nodeAffinity ?? {}).map((name) => ({
    layer: 'field',
    title: 'spec.affinity.nodeAffinity',
    segments: name.split(/(?=Ignored)/).map((text, i) => ({
      text,
      className: i === 0 ? '' : 'strong tone',
      target: {
        entity: `field-${i}`,
        label: `${text}: ${i === 0 ? labels.whenPlaced : labels.whenRunning}`,
      },
    })),
  }));
}
