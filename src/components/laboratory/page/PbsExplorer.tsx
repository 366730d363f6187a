import { attrs, type Layer, layer, say } from '../../../ui/svg';
import './pbs.css';
import { select } from 'd3-selection';
import type { ReactNode } from 'react';
import { useEffect, useId, useMemo, useState } from 'react';
import { Drawing } from '../../../ui/Drawing';
import { drawRules } from './drawPlane';
import type {
  CurveInput,
  CurveMarks,
  Estimate,
  LegName,
  Measured,
  Quorum,
  QuorumAnswer,
} from './estimate';
import { askOf, fitted, LEGS, layoutCurve, overlaps } from './estimate';
import { printShare } from './sentences';
import type { Lang } from './texts';

interface PbsProps {
  readonly estimate: Estimate;
  readonly measured: Measured | null;
  readonly lang: Lang;
  readonly scale: number;
  /** Of one chart, in CSS pixels. */
  readonly width: number;
}

const MOST = 7;
const HEIGHT = 208;
const ignore = () => {};

/** Probabilistically bounded staleness: what N, R and W promise before any network is cut. */
export default function PbsExplorer({ estimate, measured, lang, scale, width }: PbsProps) {
  const texts = pbsTexts[lang];
  const [quorum, setQuorum] = useState<Quorum>({ n: 3, r: 1, w: 1 });
  const [legs, setLegs] = useState<LegName>('disk');
  const { answer, failed } = useEstimate(estimate, quorum, legs);
  const { n, r, w } = quorum;
  const isSafe = overlaps(quorum);
  const sum = `R + W = ${r + w} ${isSafe ? '>' : '≤'} N = ${n}`;
  const set = (change: Partial<Quorum>) => setQuorum((old) => fitted({ ...old, ...change }));
  return (
    <div className="pbs">
      <div className="pbs-knobs">
        <p className="look">{texts.look}</p>
        {(['n', 'r', 'w'] as const).map((name) => (
          <Slider
            key={name}
            label={texts.slider[name]}
            value={quorum[name]}
            most={name === 'n' ? MOST : n}
            onChange={(value) => set({ [name]: value })}
          />
        ))}
        <label className="pbs-field">
          <span>{texts.legs}</span>
          <select value={legs} onChange={({ target }) => setLegs(legOf(target.value))}>
            {namesOf(LEGS).map((name) => (
              <option key={name} value={name}>
                {texts.leg[name]}
              </option>
            ))}
          </select>
        </label>
        <div className="pbs-region">
          <QuorumGrid quorum={quorum} caption={texts.grid} />
          <div>
            <p className="pbs-sum">{isSafe ? texts.overlap(sum) : texts.apart(sum)}</p>
            <p className="look">{texts.grid}</p>
          </div>
        </div>
      </div>
      {failed && <p role="status">{texts.failed}</p>}
      {answer !== null && (
        <Charts
          answer={answer}
          measured={measured}
          isSafe={isSafe}
          width={width / scale}
          scale={scale}
          texts={texts}
        />
      )}
    </div>
  );
}

function Charts({
  answer,
  measured,
  isSafe,
  width,
  scale,
  texts,
}: {
  answer: Answered;
  measured: Measured | null;
  isSafe: boolean;
  width: number;
  scale: number;
  texts: PbsTexts;
}) {
  const share = answer.consistent[0];
  return (
    <>
      <Chart
        title={texts.consistent}
        scale={scale}
        input={{
          width,
          height: HEIGHT,
          times: answer.waits,
          curves: [{ name: 'consistent', shares: answer.consistent }],
          dots: measured?.points ?? [],
          shaded: isSafe,
          xTitle: texts.wait,
        }}
      >
        {share !== undefined && <b>{texts.at(printShare(share), '0\u00a0ms')}</b>}
        {measured !== null && <span className="look">{texts.measured(measured.title)}</span>}
      </Chart>
      <Chart
        title={texts.done}
        scale={scale}
        input={{
          width,
          height: HEIGHT,
          times: answer.latencies,
          curves: [
            { name: 'reads', shares: answer.reads },
            { name: 'writes', shares: answer.writes },
          ],
          dots: [],
          shaded: false,
          xTitle: texts.latency,
        }}
      >
        <span className="look key">
          <i className="reads" />
          {texts.reads}
        </span>
        <span className="look key">
          <i className="writes" />
          {texts.writes}
        </span>
      </Chart>
    </>
  );
}

function Chart({
  title,
  input,
  scale,
  children,
}: {
  title: string;
  input: CurveInput;
  scale: number;
  children: ReactNode;
}) {
  const marks = useMemo(() => layoutCurve(input), [input]);
  return (
    <figure>
      <figcaption>
        <span className="label">{title}</span> {children}
      </figcaption>
      <Drawing
        className="pbs-chart"
        caption={`${title}, ${input.xTitle}`}
        marks={marks}
        draw={drawCurve}
        scale={scale}
        onSelect={ignore}
      />
    </figure>
  );
}

function Slider({
  label,
  value,
  most,
  onChange,
}: {
  label: string;
  value: number;
  most: number;
  onChange: (value: number) => void;
}) {
  const id = useId();
  return (
    <div className="pbs-field">
      <label htmlFor={id}>{label}</label>
      <output htmlFor={id}>{value}</output>
      <input
        id={id}
        type="range"
        min={1}
        max={most}
        step={1}
        value={value}
        disabled={most === 1}
        onChange={({ target }) => onChange(Number(target.value))}
      />
    </div>
  );
}

function namesOf(legs: typeof LEGS): readonly LegName[] {
  // The keys of a constant are its names; the library types them as any string.
  return Object.keys(legs) as LegName[];
}

function legOf(value: string): LegName {
  return namesOf(LEGS).find((name) => name === value) ?? 'disk';
}

const CELL = 18;

/** All pairs of R and W for N replicas: where they overlap is hatched, the chosen one is filled. */
function QuorumGrid({ quorum, caption }: { quorum: Quorum; caption: string }) {
  const { n, r, w } = quorum;
  const numbers = Array.from({ length: n }, (_, i) => i + 1);
  return (
    <table className="pbs-grid" aria-label={caption}>
      <tbody>
        {[...numbers].reverse().map((write) => (
          <tr key={write} style={{ height: CELL }}>
            <th scope="row">{write}</th>
            {numbers.map((read) => (
              <td
                key={read}
                data-overlaps={overlaps({ n, r: read, w: write })}
                aria-current={read === r && write === w}
                style={{ width: CELL }}
              >
                <span className="unseen">
                  {`R=${read} W=${write} R+W${overlaps({ n, r: read, w: write }) ? '>' : '≤'}N`}
                </span>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
      <tfoot>
        <tr>
          <td />
          {numbers.map((read) => (
            <th key={read} scope="col">
              {read}
            </th>
          ))}
        </tr>
      </tfoot>
    </table>
  );
}

/** Joins a chart of curves to SVG. */
function drawCurve(svg: SVGSVGElement, marks: CurveMarks): void {
  const root = select(svg);
  drawGround(layer(root, 'grid'), marks);
  drawCurves(layer(root, 'curves'), marks);
}

type Tick = CurveMarks['xTicks'][number];

function drawGround(root: Layer, marks: CurveMarks): void {
  const { left, right, top, bottom } = marks.plot;
  const { xTicks, yTicks, shaded, xTitle } = marks;
  root
    .selectAll<SVGRectElement, string>('rect')
    .data(shaded ? ['hatch'] : [])
    .join('rect')
    .call(attrs, { class: 'hatch', x: left, y: top, width: right - left, height: bottom - top });
  drawRules(root, marks);
  const words = (name: string, ticks: readonly Tick[]) =>
    root
      .selectAll<SVGTextElement, Tick>(`text.${name}`)
      .data(ticks)
      .join('text')
      .call(attrs, { class: name })
      .call(say, ({ text }) => text);
  words('x', xTicks).call(attrs, {
    x: ({ at }) => Math.min(at, right - 6),
    y: bottom + 17,
    'text-anchor': 'middle',
  });
  words('y', yTicks).call(attrs, { x: left - 7, y: ({ at }) => at + 4, 'text-anchor': 'end' });
  root
    .selectAll<SVGTextElement, string>('text.title')
    .data([xTitle])
    .join('text')
    .call(attrs, { class: 'title', x: right, y: bottom + 36, 'text-anchor': 'end' })
    .call(say, (title) => title);
}

function drawCurves(root: Layer, { curves, dots }: CurveMarks): void {
  root
    .selectAll<SVGPathElement, CurveMarks['curves'][number]>('path')
    .data(curves, ({ name }) => name)
    .join('path')
    .call(attrs, { class: ({ name }) => name, d: ({ path }) => path });
  root
    .selectAll<SVGCircleElement, CurveMarks['dots'][number]>('circle')
    .data(dots, ({ id }) => id)
    .join('circle')
    .call(attrs, { r: 4, cx: ({ x }) => x, cy: ({ y }) => y });
}

/** The answer to the newest question; the one before stays until it has come. `failed` = the newest one had none. */
function useEstimate(
  estimate: Estimate,
  { n, r, w }: Quorum,
  legs: LegName,
): { readonly answer: Answered | null; readonly failed: boolean } {
  const [answer, setAnswer] = useState<Answered | null>(null);
  const [failed, setFailed] = useState(false);
  useEffect(() => {
    let isWanted = true;
    const ask = askOf({ n, r, w }, legs);
    estimate(ask).then(
      (found) => {
        if (!isWanted) return;
        setFailed(false);
        setAnswer({ ...found, waits: ask.waits, latencies: ask.latencies });
      },
      () => {
        if (isWanted) setFailed(true);
      },
    );
    return () => {
      isWanted = false;
    };
  }, [estimate, n, r, w, legs]);
  return { answer, failed };
}

interface Answered extends QuorumAnswer {
  readonly waits: readonly number[];
  readonly latencies: readonly number[];
}

/** Words of the quorum explorer. N, R and W are names. */
interface PbsTexts {
  readonly look: string;
  readonly slider: Readonly<Record<'n' | 'r' | 'w', string>>;
  readonly legs: string;
  readonly leg: Readonly<Record<LegName, string>>;
  readonly overlap: (sum: string) => string;
  readonly apart: (sum: string) => string;
  readonly consistent: string;
  readonly wait: string;
  readonly latency: string;
  readonly done: string;
  readonly reads: string;
  readonly writes: string;
  readonly at: (share: string, ms: string) => string;
  readonly grid: string;
  readonly failed: string;
  readonly measured: (title: string) => string;
  readonly columns: readonly [string, string];
}

const en: PbsTexts = {
  look: 'One write and one read, played many times. Nothing is repaired and nothing fails.',
  slider: { n: 'N, replicas', r: 'R, answers a read waits for', w: 'W, acks a write waits for' },
  legs: 'How long messages take',
  leg: {
    ssd: 'LinkedIn, solid state',
    disk: 'LinkedIn, disks',
    exponential: 'exponential, mean 5 ms',
    wan: 'disks, other replicas 75 ms away',
  },
  overlap: (sum) => `${sum}: every read meets the newest completed write`,
  apart: (sum) => `${sum}: a read can miss the newest write`,
  consistent: 'P(a read sees the write)',
  wait: 'time since the write returned',
  latency: 'time since the call',
  done: 'share that is done',
  reads: 'reads',
  writes: 'writes',
  at: (share, ms) => `${share} after ${ms}`,
  grid: 'R to the right, W upwards; hatched: R\u00a0+\u00a0W\u00a0>\u00a0N',
  failed: 'The estimate could not be made.',
  measured: (title) => `dots: measured, ${title}`,
  columns: ['time', 'share'],
};

const ko: PbsTexts = {
  look: '쓰기 한 번과 읽기 한 번을 여러 번 돌려요. 복구도 고장도 없어요.',
  slider: {
    n: 'N, 복제본 수',
    r: 'R, 읽기가 기다리는 응답',
    w: 'W, 쓰기가 기다리는 확인',
  },
  legs: '메시지가 걸리는 시간',
  leg: {
    ssd: 'LinkedIn, SSD',
    disk: 'LinkedIn, 디스크',
    exponential: '지수 분포, 평균 5 ms',
    wan: '디스크, 다른 복제본은 75 ms 거리',
  },
  overlap: (sum) => `${sum}: 모든 읽기가 가장 새로 끝난 쓰기를 만나요`,
  apart: (sum) => `${sum}: 읽기가 가장 새로운 쓰기를 놓칠 수 있어요`,
  consistent: 'P(읽기가 쓰기를 봄)',
  wait: '쓰기가 끝난 뒤 지난 시간',
  latency: '호출 뒤 지난 시간',
  done: '끝난 비율',
  reads: '읽기',
  writes: '쓰기',
  at: (share, ms) => `${ms} 뒤 ${share}`,
  grid: '오른쪽으로 R, 위로 W. 빗금: R\u00a0+\u00a0W\u00a0>\u00a0N',
  failed: '계산하지 못했어요.',
  measured: (title) => `점: 측정값, ${title}`,
  columns: ['시간', '비율'],
};

export const pbsTexts = { en, ko } as const;
