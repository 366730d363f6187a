import type { Area, Mark } from '../../../../ui/marks';
import type { StagedPod } from '../../placement';
import type { PluginScore } from '../../types';
import { type Frame, isWaiting, type NodeBox } from './placementFrame';
import { texts } from './placementWords';

/** Two nodes pull at one pod, each with its points. Under the rope these are added up as on paper. */

/** Layers, and the plugins whose points they show. */
const VOICES = [
  ['room', 'NodeResourcesFit'],
  ['image', 'ImageLocality'],
] as const;

/** The most that a plugin gives (framework.MaxNodeScore). */
const FULL = 100;

function scoreOf({ review }: Frame, { name }: NodeBox, plugin: string): PluginScore | undefined {
  return review?.nodes
    .find((one) => one.name === name)
    ?.score?.plugins.find((one) => one.plugin === plugin);
}

/** Of the points that are shown. */
function sumOf(frame: Frame, box: NodeBox): number {
  return VOICES.filter(([layer]) => frame.show.has(layer))
    .flatMap(([, plugin]) => scoreOf(frame, box, plugin) ?? [])
    .reduce((sum, { score, weight }) => sum + score * weight, 0);
}

function measuresOf({ field, room, isNarrow }: Frame) {
  const top = field.y + field.height;
  const rest = Math.min(isNarrow ? 224 : 380, room.y + room.height - top - 12);
  return {
    middle: field.x + field.width / 2,
    top,
    rope: top + rest * 0.22,
    sums: top + rest * 0.46,
    line: rest * 0.17,
  };
}

/** Where the waiting pod hangs. */
export function knotOf(frame: Frame, pod: StagedPod): Area {
  const { middle, rope } = measuresOf(frame);
  const [left = 0, right = 0] = frame.boxes.map((box) => sumOf(frame, box));
  const lead = frame.show.has('pull') ? Math.max(-1, Math.min(1, (right - left) / FULL)) : 0;
  const size = frame.sizeOf(pod);
  return {
    ...size,
    x: middle + lead * frame.field.width * 0.25 - size.width / 2,
    y: rope - size.height / 2,
  };
}

export function ropeMarks(frame: Frame): Mark[] {
  const { form, subject, boxes } = frame;
  if (form !== 'rope' || subject === null) return [];
  const { middle, top, rope } = measuresOf(frame);
  const knot = knotOf(frame, subject);
  const ends = boxes.map((box, i): Mark => {
    const x = box.x + box.width * (i === 0 ? 0.2 : 0.8);
    const width = knot.x + i * knot.width - x;
    return {
      key: `rope ${i}`,
      look: 'line rope',
      layer: 'rope',
      x,
      y: top,
      width,
      height: rope - top,
    };
  });
  const even = {
    key: 'even',
    look: 'line even',
    layer: 'rope',
    x: middle,
    y: knot.y - 8,
    width: 0,
    height: knot.height + 8,
  };
  return [...(isWaiting(subject) ? [even, ...ends] : []), ...pointMarks(frame)];
}

function pointMarks(frame: Frame): Mark[] {
  const { boxes, show, lang, big, isNarrow, field, review } = frame;
  if (!review?.nodes.some(({ score }) => score !== null)) return [];
  const words = texts[lang];
  const { middle, sums, line } = measuresOf(frame);
  const [title, number] = isNarrow ? [40, 34] : [80, 56];
  const most = Math.max(2 * FULL, ...boxes.map((box) => sumOf(frame, box)));
  const unit = (field.width / 2 - title - number) / most;
  const row = (
    layer: string,
    position: number,
    name: string,
    points: readonly number[],
    label: string,
  ): Mark[] => {
    const y = sums + position * line;
    const look = layer === 'sums' ? 'strong' : '';
    const word = { y: line / 2, size: big };
    const half = title + number;
    const is = { entity: `points-${layer}`, label };
    return [
      {
        x: middle - half,
        y,
        width: 2 * half,
        height: line,
        key: `points ${layer}`,
        look: 'plain',
        layer,
        is,
        words: [
          {
            ...word,
            text: name,
            x: half,
            look: `middle ${name.includes('×') ? 'strong own' : 'quiet'}`,
          },
          ...points.map((own, i) => ({
            ...word,
            text: String(own),
            x: i === 0 ? number / 2 : 2 * half - number / 2,
            look: `middle ${look}`,
          })),
        ],
      },
      ...points.map((own, i) => ({
        x: i === 0 ? middle - half - own * unit : middle + half,
        y: y + line * 0.25,
        width: own * unit,
        height: line * 0.5,
        key: `bar ${layer} ${i}`,
        look: layer === 'sums' && boxes[i]?.name === review.node ? 'amount best' : 'amount',
        layer,
        is,
      })),
    ];
  };
  return [
    ...VOICES.flatMap(([layer, plugin], i) => {
      const scores = boxes.flatMap((box) => scoreOf(frame, box, plugin) ?? []);
      const weight = scores[0]?.weight ?? 1;
      const name =
        words.voices[layer] + (show.has('weights') && weight !== 1 ? ` × ${weight}` : '');
      // Until they are added up, multiplying is left to whoever guesses.
      const points = scores.map(({ score }) => score * (show.has('sums') ? weight : 1));
      return row(
        layer,
        i,
        name,
        points,
        `${plugin}: ${words.gives[layer]} ${words.weighs(weight)}`,
      );
    }),
    {
      key: 'under',
      look: 'line',
      layer: 'sums',
      x: middle - title - number,
      y: sums + VOICES.length * line,
      width: 2 * (title + number),
      height: 0,
    },
    ...row(
      'sums',
      VOICES.length,
      new Set(review.nodes.map(({ score }) => score?.total)).size === 1 ? words.tie : words.sum,
      boxes.map((box) => sumOf(frame, box)),
      words.sumOfShown,
    ),
  ];
}
