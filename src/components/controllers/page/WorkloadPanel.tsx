import '../../../ui/sheets.css';
import './course.css';
import { select as selectNode } from 'd3-selection';
import { useEffect, useState } from 'react';
import { workloadOf } from '../../../store/selectors';
import { changeView, select } from '../../../store/store';
import { useAsked } from '../../../ui/asking';
import { Drawing } from '../../../ui/Drawing';
import { drawMarks } from '../../../ui/marks';
import { printTime } from '../../../ui/narration';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { attrs, layer } from '../../../ui/svg';
import type { PanelProps } from '../../../ui/viewProps';
import { type CourseMarks, layoutCourse, type SumRow, scalingRows } from './courseLayout';
import { headlineOf, texts } from './courseTexts';

/** The column of sums with its gap, and the lines above and below the drawing. */
const SUMS = 248;
const LINES = 92;
/** The same column in a wall's letters, and the height of the sums where they stand below. */
const WALL_SUMS = 304;
const SUMS_BELOW = 112;

/** The workload that the selection belongs to: its pods over time, and the sum that decides what comes next. */
export default function WorkloadPanel({ instant, size, side, variant }: PanelProps) {
  const { store } = useOrrery();
  const say = texts[useOrreryState(({ view }) => view.lang)];
  const selected = useOrreryState(({ selection }) =>
    selection?.kind === 'entity' ? selection.id : '',
  );
  const isMaximized = useOrreryState(({ view }) => view.maximized);
  const [clicked, setClicked] = useState<string | null>(null);
  // It stays while one looks at a node or an event, and when the selected pod has gone.
  const kept = useOrreryState(({ workload }) => workload);
  const chosen = workloadOf(instant.objects, selected) ?? kept;
  const course = useAsked('workloadCourse', { ids: [chosen] }, side);
  // An answer may still be of the run before.
  const shown = chosen || (side === 'own' && workloadOf(instant.objects, course?.why.id ?? ''));
  const isFirst = kept === '';
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new run forgets the choice.
  useEffect(() => {
    if (shown) store.setState({ workload: shown });
  }, [store, shown, isFirst]);
  if (course === undefined) return <div data-busy />;
  if (course === null) return <p className="course">{say.empty}</p>;
  const { why, choices, sums, scaling } = course;
  const current = chosen || why.id;
  const chooser = (
    <select aria-label={say.workload} value={current} onChange={({ target }) => pick(target.value)}>
      {[...new Set([...choices, current])].map((id) => (
        <option key={id} value={id}>
          {id.replace('/default/', '/')}
        </option>
      ))}
    </select>
  );
  if (instant.objects.get(current) === undefined)
    return (
      <div className="course">
        <header>
          {chooser}
          <p>{say.absent}</p>
        </header>
      </div>
    );
  const isWide = size.width >= 580;
  const isWall = (variant === 'projector' || isMaximized) && size.width >= 900;
  const isRoomy = isWall || (size.width >= 900 && size.height > 520);
  const scale = isWall && isMaximized ? 4 / 3 : isRoomy ? 7 / 6 : 1;
  const beside = isWall ? WALL_SUMS : isWide ? SUMS : variant === 'article' ? 0 : 16;
  const stacked = variant === 'article' ? 320 : Math.max(220, size.height - LINES - SUMS_BELOW);
  const paper = {
    width: Math.floor((size.width - beside) / scale),
    height: Math.floor((isWide ? Math.max(180, size.height - LINES) : stacked) / scale),
  };
  const drawn = layoutCourse(course, instant.at, paper, say);
  const marks = drawn.marks.map((mark) =>
    mark.is?.entity === selected && selected !== why.id ? { ...mark, look: 'plain chosen' } : mark,
  );
  function pick(id: string | null): void {
    setClicked(id);
    if (id?.includes('/')) select(store, { kind: 'entity', id });
  }
  function explain(): void {
    pick(why.id);
    changeView(store, { inspectorOpen: true });
  }
  return (
    <div
      className={isWall ? 'course wide wall' : isWide ? 'course wide' : 'course'}
      style={variant === 'article' ? undefined : { height: size.height }}
    >
      <header>
        {chooser}
        <p>
          {headlineOf(course, say)}{' '}
          {why.question !== 'state' && side === 'own' && (
            <button type="button" onClick={explain}>
              {say.why(why)}
            </button>
          )}
        </p>
      </header>
      <div className="sheets live">
        <Drawing
          className="course-drawing"
          caption={say.caption}
          marks={{ ...drawn, marks }}
          draw={drawCourse}
          scale={scale}
          onSelect={pick}
        />
        <p aria-live="polite">{marks.find(({ is }) => is?.entity === clicked)?.is?.label}</p>
      </div>
      <div className="course-sums">
        {course.schedule !== null && <code>schedule: "{course.schedule}"</code>}
        {scaling !== null && (
          <>
            <button type="button" onClick={() => pick(scaling.id)}>
              {say.looked(printTime(scaling.at))}
            </button>
            <Reckoning
              rows={scalingRows(scaling, say)}
              foot={`minReplicas: ${scaling.min}, maxReplicas: ${scaling.max}`}
            />
          </>
        )}
        {sums.map(({ lines, fields }) => (
          <Reckoning
            key={lines.at(-1)?.[0]}
            foot={fields}
            rows={lines.map(([term, number, sign = '']) => [
              say.terms[term],
              `${sign} ${number}`.replace('-', '−'),
            ])}
          />
        ))}
      </div>
    </div>
  );
}

/** As on paper: the result stands under a line. */
function Reckoning({ rows, foot }: { readonly rows: readonly SumRow[]; readonly foot: string }) {
  return (
    <table>
      {foot !== '' && <caption>{foot}</caption>}
      <tbody>
        {[...rows.entries()].map(([line, [name, value]]) => (
          <tr key={line}>
            {value === undefined ? (
              <td colSpan={2}>{name}</td>
            ) : (
              <>
                <th scope="row">{name}</th>
                <td>{value}</td>
              </>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function drawCourse(svg: SVGSVGElement, marks: CourseMarks): void {
  layer(selectNode(svg), 'levels')
    .selectAll<SVGGElement, CourseMarks['paths'][number]>('g')
    .data(marks.paths)
    .join((enter) => enter.append('g').call((group) => group.append('path')))
    .call(attrs, { 'data-entity': ({ key }) => (key === 'renewed' ? 'ready' : key) })
    .select('path')
    .call(attrs, { class: ({ key }) => `level-${key}`, d: ({ d }) => d });
  drawMarks(svg, marks);
}
