/** The states of a member's statechart in one column, with the way up to leader and the way back. */

import { useSize } from '../../hooks/useSize';
import { formatRunTime } from '../../player/narration';
import type { ChartView } from '../../sim/contract';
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

const SIZE = { width: 350, height: 256 };
const BOX = area(88, 16, 116, 32);
const RETURN_X = 68;

export function RoleDiagram(props: RoleDiagramProps) {
  const [ref, size] = useSize<HTMLDivElement>();
  return (
    <div ref={ref} className="card-diagram">
      <Drawing
        className="raft-roles"
        caption={props.texts.roles.caption}
        marks={{ ...SIZE, marks: layoutRoles(props) }}
        draw={drawMarks}
        scale={Math.min(1.5, (size?.width || SIZE.width) / SIZE.width)}
        onSelect={props.onSelect}
      />
    </div>
  );
}

function layoutRoles({ chart, hasPreVote, texts }: RoleDiagramProps): Mark[] {
  if (chart === null) return [];
  const { last, transitions } = chart;
  const states = chart.states.filter(
    ({ path, active }) => path !== 'precandidate' || hasPreVote || active,
  );
  const taken = transitions.find(({ id }) => id === last?.transition);
  const pitch = (SIZE.height - 2 * BOX.y - BOX.height) / (states.length - 1);
  const createText = (text: string, x: number, y: number, style: string) =>
    createLabelMark({ id: `text ${x} ${y}`, text, style, tone: 'etcd' }, { x, y });
  const marks = states.flatMap(({ path, active }, i) => {
    const role = path as Role; // The states of this chart are the roles.
    const box = { ...BOX, y: BOX.y + i * pitch };
    const [x, y, top] = [box.x + box.width / 2, box.y + box.height / 2, BOX.y + BOX.height / 2];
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
              [RETURN_X, y],
              [RETURN_X, top],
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
  const lines = wrapText(texts.roles.leader, 12, RETURN_X - 14);
  return [
    ...marks,
    ...lines.map((line, i) => createText(line, RETURN_X - 8, 104 + 15 * i, 'right quiet')),
  ];
}
