import { type Mark, widthOf } from '../../../../ui/marks';
import type { Wording } from '../../types';
import { isWaiting, type Stage } from './placementFrame';
import { texts } from './placementWords';

/** Machine text under the nodes, verbatim: what kubectl prints, the pod's event, the name of a field. */
interface Foot {
  /** From the lower edge of the nodes. */
  readonly marks: readonly Mark[];
  readonly height: number;
  /** Ids of the nodes that the selected part of the message counts. */
  readonly counted: readonly string[];
}

interface Passage {
  readonly layer: string;
  /** Whose words they are; '' = they say it themselves. */
  readonly title: string;
  readonly pieces: readonly Piece[];
}
interface Piece extends Required<Pick<Mark, 'is'>> {
  readonly text: string;
  readonly look: string;
  readonly nodes?: readonly string[];
}

/** A title and one large line: nodes need not move when it comes. */
const KEPT = 62;

export function footOf(stage: Stage): Foot {
  const { room, show, ever, isNarrow, big, small, selection } = stage;
  const passages = [...printed(stage), ...message(stage), ...field(stage)].filter(({ layer }) =>
    show.has(layer),
  );
  const marks: Mark[] = [];
  let y = passages.length === 0 ? 0 : isNarrow ? 4 : 12;
  for (const { layer, title, pieces } of passages) {
    const all = pieces.map(({ text }) => text).join('');
    const size = !isNarrow && widthOf(all, big, 'mono') <= room.width ? big : small;
    const height = Math.round(size * (isNarrow ? 1.2 : 1.4));
    if (title !== '' && !isNarrow) {
      const words = [{ text: title, x: 0, y: 11, size: small, look: 'quiet' }];
      marks.push({ key: title, look: 'plain', layer, x: room.x, y, width: 0, height: 22, words });
      y += 22;
    }
    const letter = widthOf(' ', size, 'mono');
    const runs = flowed(pieces, Math.floor(room.width / letter));
    for (const { piece, text, row, column } of runs)
      marks.push({
        key: `${layer} ${row} ${column} ${text}`,
        look: 'plain',
        layer,
        is: piece.is,
        x: room.x + column * letter,
        y: y + row * height,
        width: text.length * letter,
        height,
        words: [{ text, x: 0, y: height / 2, size, look: `mono ${piece.look}` }],
      });
    y += ((runs.at(-1)?.row ?? 0) + 1) * height;
  }
  const isKept = !isNarrow && stage.form === 'rows' && (ever.has('message') || ever.has('field'));
  const chosen = passages.flatMap(({ pieces }) => pieces).find(({ is }) => is.entity === selection);
  return {
    marks,
    height: Math.max(y, isKept ? KEPT : 0),
    counted: (chosen?.nodes ?? []).map((name) => `node/${name}`),
  };
}

/** As a terminal of so many columns would print them, but broken at spaces. */
function flowed(pieces: readonly Piece[], columns: number) {
  const runs: { piece: Piece; text: string; row: number; column: number }[] = [];
  let [row, column] = [0, 0];
  for (const piece of pieces)
    for (const word of piece.text.split(/(?<= )/)) {
      // One column is kept, so that no line begins with a comma.
      if (column > 0 && /\w/.test(word) && column + word.trimEnd().length >= columns)
        [row, column] = [row + 1, 0];
      const last = runs.at(-1);
      if (last?.piece === piece && last.row === row) last.text += word;
      else runs.push({ piece, text: word, row, column });
      column += word.length;
    }
  return runs.map((run) => ({ ...run, text: run.text.trimEnd() }));
}

const MOST_LINES = 3;

function printed({ instant }: Stage): Passage[] {
  const kubectl = instant.objects.get('kubectl/kubectl');
  const command = kubectl?.kind === 'kubectl' ? kubectl.commands.at(-1) : undefined;
  if (command === undefined) return [];
  const is = { entity: 'kubectl/kubectl', label: [command.line, ...command.output].join(': ') };
  const pieces = [
    { text: `$ ${command.line}   `, look: 'quiet', is },
    // A drain says the same every five seconds.
    ...[...new Set(command.output)]
      .slice(-MOST_LINES)
      .map((line) => ({ text: `${line} `, look: 'strong', is })),
  ];
  return [{ layer: 'kubectl', title: '', pieces }];
}

function message({ subject, review, lang }: Stage): Passage[] {
  if (subject === null || review === null || !isWaiting(subject) || review.wording.length === 0)
    return [];
  const words = texts[lang];
  const label = review.wording.map((one) => (typeof one === 'string' ? one : one.text)).join('');
  const pieces = firstHalf(review.wording).map(
    (one, i): Piece =>
      typeof one === 'string'
        ? { text: one, look: '', is: { entity: 'message', label } }
        : {
            ...one,
            look: 'linked',
            is: { entity: `fragment-${i}`, label: words.counts(one.nodes.toSorted().join(', ')) },
          },
  );
  return [{ layer: 'message', title: words.event(subject.pod.metadata.name), pieces }];
}

/** What preemption adds is folded: a click on the dots says all of it. */
function firstHalf(wording: Wording): Wording {
  const last = wording.findLastIndex((one) => typeof one !== 'string' && one.of === 'filter');
  const rest = wording.slice(last + 1);
  return last < 0 || rest.every((one) => one === '.')
    ? wording
    : [...wording.slice(0, last + 1), '. …'];
}

/** The pod's own rule about nodes, cut where its name turns from placing to running. */
function field({ subject, lang }: Stage): Passage[] {
  const words = texts[lang];
  return Object.keys(subject?.pod.spec.affinity?.nodeAffinity ?? {}).map((name) => ({
    layer: 'field',
    title: 'spec.affinity.nodeAffinity',
    pieces: name.split(/(?=Ignored)/).map((text, i) => ({
      text,
      look: i === 0 ? '' : 'strong linked',
      is: {
        entity: `field-${i}`,
        label: `${text}: ${i === 0 ? words.whenPlaced : words.whenRunning}`,
      },
    })),
  }));
}
