import './latency.css';
import { select } from 'd3-selection';
import { memo, useMemo } from 'react';
import type { Queries } from '../../../player/types';
import { changeView } from '../../../store/store';
import { useBranch, useLatest } from '../../../ui/asking';
import { Drawing } from '../../../ui/Drawing';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { attrs, changed, type Layer, layer, say } from '../../../ui/svg';
import { TableHead } from '../../../ui/TableHead';
import { usePicking } from '../../../ui/usePicking';
import type { PanelProps } from '../../../ui/viewProps';
import type { Answer, Asked, Outcome, Settled } from '../types';
import {
  type Known,
  knownAt,
  type LatencyMarks,
  layoutLatency,
  type RequestMark,
} from './latencyLayout';
import { type LatencyTexts, latencyTexts } from './latencyTexts';

/** Everything is half as large again on a projector, so that nothing is smaller than 18 px. */
const PROJECTOR = 1.5;
/** Two lines above the drawing, and the least and the most that the drawing has a use for. */
const HEAD = 48;
const LOW = 184;
const HIGH = 344;
/** Milliseconds between two questions while the run is being computed. */
const GROWING = 500;

/** How long clients waited, each request at the time of its answer. Another run begins with nothing. */
export default function LatencyPanel(props: PanelProps) {
  const run = useOrreryState(({ run }) => `${run?.input.scenario.id} ${run?.input.seed}`);
  return <Latency key={run} {...props} />;
}

function Latency({ instant, size, variant, side }: PanelProps) {
  const { store } = useOrrery();
  const { lang, tableView } = useOrreryState(({ view }) => view);
  const end = useOrreryState((state) => state.instant.end.at);
  const { selection, onSelect } = usePicking(side);
  const texts = latencyTexts[lang];
  const answers = useAnswers(side);
  const known = useMemo(() => {
    const clients = [...instant.objects.values()].filter((object) => object.kind === 'client');
    return knownAt(instant.at, answers, clients);
  }, [instant, answers]);
  const scale = variant === 'projector' ? PROJECTOR : 1;
  const width = size.width / scale;
  // A phone's page is as long as it needs to be.
  const room = variant === 'article' ? LOW : (size.height - HEAD * scale) / scale;
  const height = Math.floor(Math.min(HIGH, Math.max(LOW, room)));
  const marks = useMemo(
    () => layoutLatency({ known, now: instant.at, end, width, height, selection, texts }),
    [known, instant.at, end, width, height, selection, texts],
  );
  const isEmpty = known.ended.length + known.waiting.length === 0;
  return (
    <figure className={`latency ${variant}`}>
      <figcaption>
        <span className="label">{texts.title}</span>
        <button
          type="button"
          data-turns-table
          aria-pressed={tableView}
          onClick={() => changeView(store, { tableView: !tableView })}
        >
          {tableView ? texts.drawing : texts.table}
        </button>
        <p className="look">{isEmpty ? texts.none : <Counts known={known} texts={texts} />}</p>
      </figcaption>
      {tableView ? (
        <div className="latency-table" style={{ height: marks.height * scale }}>
          <table aria-label={texts.title}>
            <TableHead columns={texts.columns} />
            <tbody>
              {known.waiting.toReversed().map((one) => (
                <Row
                  key={`${one.client} ${one.sentAt} ${one.label}`}
                  asked={one}
                  when="–"
                  took={texts.duration(instant.at - one.sentAt)}
                  outcome={texts.outcomes.waiting}
                  onSelect={() => onSelect(`client/${one.client}`)}
                />
              ))}
            </tbody>
            <EndedRows ended={known.ended} texts={texts} onSelect={onSelect} />
          </table>
          {known.ended.length > ROWS && (
            <p className="look">{texts.earlier(known.ended.length - ROWS)}</p>
          )}
        </div>
      ) : (
        <Drawing
          className="latency-drawing"
          caption={texts.title}
          marks={marks}
          draw={drawLatency}
          scale={scale}
          onSelect={onSelect}
        />
      )}
    </figure>
  );
}

const NOTHING: Queries['notes']['answer'] = [];

/** What every client of the branch heard in the whole run, as far as it has been computed. */
function useAnswers(side: PanelProps['side']): readonly Answer[] {
  const branch = useBranch();
  const other = useOrreryState(({ branches, beside }) =>
    side === 'own' ? undefined : branches.list.find(({ name }) => name === beside?.name),
  );
  const length = useOrreryState(({ instant }) => instant.end.step);
  const key = `${branch} ${length} ${other?.name} ${other?.actions.length}`;
  const ask = { reason: 'answer', ...(other && { actions: other.actions }) };
  const notes = useLatest('notes', ask, key, GROWING) ?? NOTHING;
  return useMemo(() => notes.map(answerOf), [notes]);
}

/** As `sim/client.ts` notes it. */
function answerOf({ event, at, about, data }: Queries['notes']['answer'][number]): Answer {
  return {
    event,
    at,
    client: about,
    label: String(data.label),
    member: String(data.member).slice('etcd/'.length),
    sentAt: Number(data.sentAt),
    outcome: data.outcome as Settled,
    text: String(data.text),
  };
}

/** How many ended in which way, with the shape that stands for it. */
function Counts({ known, texts }: { known: Known; texts: LatencyTexts }) {
  const counts: Record<Outcome, number> = {
    ok: 0,
    failed: 0,
    unknown: 0,
    waiting: known.waiting.length,
  };
  for (const { outcome } of known.ended) counts[outcome] += 1;
  return (Object.keys(counts) as Outcome[])
    .filter((outcome) => counts[outcome] > 0)
    .map((outcome) => (
      <span key={outcome} className="latency-count">
        <svg className="request" data-outcome={outcome} viewBox="-6 -6 12 12" aria-hidden="true">
          <path className="body" d={outcome === 'waiting' ? 'M-6 0H6' : SHAPES[outcome]} />
        </svg>
        {counts[outcome]} {texts.outcomes[outcome]}
      </span>
    ));
}

/** Rows of the table; a run can have thousands of requests. */
const ROWS = 200;

interface RowProps {
  readonly asked: Asked;
  readonly when: string;
  readonly took: string;
  readonly outcome: string;
  readonly onSelect: () => void;
}

function Row({ asked, when, took, outcome, onSelect }: RowProps) {
  return (
    <tr>
      <th scope="row">
        <button type="button" onClick={onSelect}>
          {asked.label}
        </button>
      </th>
      <td>{asked.client}</td>
      <td>{asked.member}</td>
      <td>{when}</td>
      <td>{took}</td>
      <td>{outcome}</td>
    </tr>
  );
}

interface EndedProps {
  readonly ended: readonly Answer[];
  readonly texts: LatencyTexts;
  readonly onSelect: (id: string) => void;
}

/** The newest first. */
const EndedRows = memo(
  function EndedRows({ ended, texts, onSelect }: EndedProps) {
    return (
      <tbody>
        {ended
          .slice(-ROWS)
          .reverse()
          .map((one) => (
            <Row
              key={one.event}
              asked={one}
              when={texts.time(one.at)}
              took={texts.duration(one.at - one.sentAt)}
              outcome={`${texts.outcomes[one.outcome]}${one.outcome === 'ok' ? '' : `: ${one.text}`}`}
              onSelect={() => onSelect(`event/${one.event}`)}
            />
          ))}
      </tbody>
    );
  },
  // While the run plays there is a new list in every frame, mostly with the same answers in it.
  (one, other) =>
    one.texts === other.texts &&
    one.onSelect === other.onSelect &&
    one.ended.length === other.ended.length &&
    one.ended.at(-1) === other.ended.at(-1),
);

/** A dot, a cross, an open diamond; what waits has no end yet. */
const SHAPES: Readonly<Record<Outcome, string>> = {
  ok: 'M-2.75 0a2.75 2.75 0 1 0 5.5 0a2.75 2.75 0 1 0 -5.5 0',
  failed: 'M-3.5 -3.5l7 7m0 -7l-7 7',
  unknown: 'M0 -4.5L4.5 0L0 4.5L-4.5 0z',
  waiting: '',
};

export function drawLatency(svg: SVGSVGElement, marks: LatencyMarks): void {
  const root = select(svg);
  drawAxes(layer(root, 'axes'), marks);
  drawRequests(layer(root, 'requests'), marks.requests);
}

function drawAxes(root: Layer, marks: LatencyMarks): void {
  const { left, right, top, bottom, durations, times, now, median } = marks;
  const lines = {
    grid: durations.map(({ y }) => `M${left} ${y}H${right}`).join(''),
    median: median === null ? '' : `M${left} ${median.y}H${right}`,
    now: `M${now} ${top - 6}V${bottom}`,
  };
  root
    .selectAll<SVGPathElement, readonly [string, string]>('path')
    .data(Object.entries(lines), ([name]) => name)
    .join('path')
    .call(attrs, { class: ([name]) => name, d: ([, d]) => d });
  const words = [
    ...durations.map((one) => ({ ...one, y: one.y + 4, name: 'duration', anchor: 'end' })),
    ...times.map((one) => ({ ...one, name: 'time', anchor: 'middle' })),
    ...(median === null ? [] : [{ ...median, y: median.y - 5, name: 'usual', anchor: 'end' }]),
  ];
  root
    .selectAll<SVGTextElement, (typeof words)[number]>('text')
    .data(words)
    .join('text')
    .call(attrs, {
      class: ({ name }) => name,
      x: ({ x }) => x,
      y: ({ y }) => y,
      'text-anchor': ({ anchor }) => anchor,
    })
    .call(say, ({ text }) => text);
}

function drawRequests(root: Layer, requests: readonly RequestMark[]): void {
  const all = root
    .selectAll<SVGGElement, RequestMark>('g')
    .data(requests, ({ key }) => key)
    .join((enter) => {
      const group = enter.append('g').attr('tabindex', -1).attr('role', 'button');
      group.append('title');
      group.append('path').attr('class', 'tail');
      group.append('circle').attr('class', 'reach').attr('r', 9);
      group.append('path').attr('class', 'body');
      return group;
    });
  const groups = changed(all).call(attrs, {
    class: ({ isSelected, isFaint }) =>
      `request${isSelected ? ' selected' : ''}${isFaint ? ' faint' : ''}`,
    'data-entity': ({ id }) => id,
    'data-outcome': ({ outcome }) => outcome,
    'aria-pressed': ({ isSelected }) => String(isSelected),
    'aria-label': ({ label }) => label,
    transform: ({ x, y }) => `translate(${x} ${y})`,
  });
  groups.select('title').call(say, ({ label }) => label);
  groups.select('.tail').call(attrs, { d: ({ tail }) => `M${-tail} 0H0` });
  groups.select('.body').call(attrs, { d: ({ outcome }) => SHAPES[outcome] });
}
