/** The states of a member's statechart in one column, with the way up to leader and the way back. */

import { useSize } from '../../hooks/useSize';
import { formatRunTime } from '../../player/narration';
import type { ChartView } from '../../sim/cluster/contract';
import type { Role } from '../../sim/etcd/raft/types';
import { Drawing } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import { area } from '../../viz/geometry';
import { createStageMark } from '../../viz/kit/component';
import { createLabelMark } from '../../viz/kit/label';
import { createArrowMark } from '../../viz/kit/link';
import type { Mark } from '../../viz/marks';
import { wrapText } from '../../viz/text';
import type { RaftTexts } from './raftTexts';

interface RoleDiagramProps {
  /** Null until it has loaded. */
  readonly chart: ChartView | null;
  readonly hasPreVote: boolean;
  readonly texts: RaftTexts;
  readonly onSelect: (id: string | null) => void;
}

const HEIGHT = 256;
/** The first state's box, and where the arrows run. A narrow dock gets less space, not smaller text. */
const WIDE = { width: 350, first: area(88, 16, 116, 32), forwardX: 146, returnX: 68 };
const NARROW = { width: 272, first: area(72, 16, 100, 32), forwardX: 90, returnX: 60 };

export function RoleDiagram(props: RoleDiagramProps) {
  const [ref, size] = useSize<HTMLDivElement>();
  const width = size?.width || WIDE.width;
  const form = width < WIDE.width ? NARROW : WIDE;
  return (
    <div ref={ref} className="card-diagram">
      <Drawing
        className="raft-roles"
        caption={props.texts.roles.caption}
        marks={{ width: form.width, height: HEIGHT, marks: layoutRoles(props, form) }}
        draw={drawMarks}
        scale={Math.max(1, Math.min(1.5, width / form.width))}
        onSelect={props.onSelect}
      />
    </div>
  );
}

function layoutRoles(
  { chart, hasPreVote, texts }: RoleDiagramProps,
  { first, forwardX: x, returnX }: typeof WIDE,
): Mark[] {
  if (chart === null) return [];
  const { last, transitions } = chart;
  const states = chart.states.filter(
    ({ path, active }) => path !== 'precandidate' || hasPreVote || active,
  );
  const taken = transitions.find(({ id }) => id === last?.transition);
  const pitch = (HEIGHT - 2 * first.y - first.height) / (states.length - 1);
  const createText = (text: string, x: number, y: number, style: string) =>
    createLabelMark({ id: `text ${x} ${y}`, text, style, tone: 'etcd' }, { x, y });
  const marks = states.flatMap(({ path, active }, i) => {
    const role = path as Role; // The states of this chart are the roles.
    const box = { ...first, y: first.y + i * pitch };
    const [y, top] = [box.y + box.height / 2, first.y + first.height / 2];
    const isTaken = (target?: string) => taken?.source === path && taken.target === target;
    const createArrow = (target: string, corners: readonly (readonly [number, number])[]) =>
      createArrowMark({
        id: `${path} to ${target}`,
        route: corners.map((corner) => ({ x: corner[0], y: corner[1] })),
        cornerRadius: 8,
        ...(isTaken(target) ? { tone: 'etcd', weight: 'strong' } : { weight: 'faint' }),
      });
    const name = texts.role[role];
    const since = active && last ? texts.roles.since(formatRunTime(last.at)) : '';
    const cause =
      since === '' ? {} : { entity: `event/${last?.event}`, label: `${name}, ${since}` };
    const next = states[i + 1]?.path;
    return [
      createStageMark(
        { id: path, name, tone: 'etcd', state: active ? 'active' : 'ahead', ...cause },
        box,
        13,
      ),
      createText(since, box.x + box.width + 12, y, 'quiet'),
      ...(i > 0
        ? [
            createArrow('follower', [
              [box.x, y],
              [returnX, y],
              [returnX, top],
              [box.x - 2, top],
            ]),
          ]
        : []),
      ...(next
        ? [
            createArrow(next, [
              [x, box.y + box.height],
              [x, box.y + pitch - 3],
            ]),
            createText(
              texts.roles[role],
              x + 12,
              y + pitch / 2,
              isTaken(next) ? 'strong tone' : 'quiet',
            ),
          ]
        : []),
    ];
  });
  const lines = wrapText(texts.roles.leader, 12, returnX - 10);
  return [
    ...marks,
    ...lines.map((line, i) => createText(line, returnX - 8, 104 + 15 * i, 'right quiet')),
  ];
}
