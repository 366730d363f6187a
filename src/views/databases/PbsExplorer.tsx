/** Interactive explorer of partial quorums. */

import './pbs.css';
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { Dial } from '../../components/Dial';
import { Select } from '../../components/Select';
import { useAsync } from '../../hooks/useAsync';
import { Drawing } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import type { Lang } from './consistencyTexts';
import { formatPercent } from './laneSummary';
import { findOverlapMarks } from './overlapMarks';
import type {
  CurveInput,
  EstimateQuorum,
  LegName,
  MeasuredStaleness,
  Quorum,
  QuorumEstimate,
} from './pbsEstimate';
import {
  clampQuorum,
  createQuorumQuery,
  LEG_PRESETS,
  layoutCurve,
  quorumsOverlap,
} from './pbsEstimate';

interface PbsProps {
  readonly estimate: EstimateQuorum;
  readonly measured: MeasuredStaleness | null;
  readonly lang: Lang;
  readonly scale: number;
  /** Width of one chart, in CSS pixels. */
  readonly width: number;
}

const MAX_REPLICAS = 7;
const CHART_HEIGHT = 208;
const noop = () => {};

/** Probabilistically bounded staleness: what N, R and W guarantee without any network partition. */
export default function PbsExplorer({ estimate, measured, lang, scale, width }: PbsProps) {
  const texts = pbsTexts[lang];
  const [quorum, setQuorum] = useState<Quorum>({ n: 3, r: 1, w: 1 });
  const [legs, setLegs] = useState<LegName>('disk');
  const { answer, failed, isStale } = useEstimate(estimate, quorum, legs);
  const { n, r, w } = quorum;
  const hasOverlap = quorumsOverlap(quorum);
  const sum = `R + W = ${r + w} ${hasOverlap ? '>' : '≤'} N = ${n}`;
  const updateQuorum = (change: Partial<Quorum>) =>
    setQuorum((old) => clampQuorum({ ...old, ...change }));
  return (
    <div className="pbs" data-stale={isStale}>
      <div className="pbs-knobs">
        <p className="hint-text">{texts.intro}</p>
        {(['n', 'r', 'w'] as const).map((name) => {
          const quorums = Array.from({ length: name === 'n' ? MAX_REPLICAS : n }, (_, i) =>
            clampQuorum({ ...quorum, [name]: i + 1 }),
          );
          return (
            <Dial
              key={name}
              label={texts.dial[name]}
              stops={quorums.map((_, i) => ({ value: i, text: String(i + 1) }))}
              value={quorum[name] - 1}
              marks={findOverlapMarks(quorums, lang)}
              isPending={isStale && !failed}
              onChange={(i) => updateQuorum({ [name]: i + 1 })}
            />
          );
        })}
        <label className="pbs-field">
          <span>{texts.latencyModel}</span>
          <Select
            value={legs}
            options={getLegNames(LEG_PRESETS).map((name) => [name, texts.latencyPresets[name]])}
            onChange={setLegs}
          />
        </label>
        <div className="pbs-region">
          <QuorumGrid quorum={quorum} caption={texts.gridLegend} />
          <div>
            <p className="pbs-sum">{hasOverlap ? texts.overlap(sum) : texts.noOverlap(sum)}</p>
            <p className="hint-text">{texts.gridLegend}</p>
          </div>
        </div>
      </div>
      {failed && <p role="status">{texts.failed}</p>}
      {answer !== null && (
        <Charts
          answer={answer}
          measured={measured}
          hasOverlap={hasOverlap}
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
  hasOverlap,
  width,
  scale,
  texts,
}: {
  answer: EstimateWithTimes;
  measured: MeasuredStaleness | null;
  hasOverlap: boolean;
  width: number;
  scale: number;
  texts: typeof en;
}) {
  const share = answer.consistent[0];
  return (
    <>
      <Chart
        title={texts.consistent}
        scale={scale}
        input={{
          width,
          height: CHART_HEIGHT,
          times: answer.waits,
          curves: [{ name: 'consistent', shares: answer.consistent }],
          dots: measured?.points ?? [],
          shaded: hasOverlap,
          xTitle: texts.wait,
        }}
      >
        {share !== undefined && <b>{texts.shareAfter(formatPercent(share), '0\u00a0ms')}</b>}
        {measured !== null && <span className="hint-text">{texts.measured(measured.title)}</span>}
      </Chart>
      <Chart
        title={texts.completedShare}
        scale={scale}
        input={{
          width,
          height: CHART_HEIGHT,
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
        <span className="hint-text key">
          <i className="reads" />
          {texts.reads}
        </span>
        <span className="hint-text key">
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
        draw={drawMarks}
        scale={scale}
        onSelect={noop}
      />
    </figure>
  );
}

function getLegNames(legs: typeof LEG_PRESETS): readonly LegName[] {
  // `Object.keys` types the keys of a constant as plain strings.
  return Object.keys(legs) as LegName[];
}

const CELL_SIZE = 18;

/**
 * Shows all pairs of R and W for N replicas. Overlapping quorums are hatched, and the chosen pair
 * is filled.
 */
function QuorumGrid({ quorum, caption }: { quorum: Quorum; caption: string }) {
  const { n, r, w } = quorum;
  const numbers = Array.from({ length: n }, (_, i) => i + 1);
  return (
    <table className="pbs-grid" aria-label={caption}>
      <tbody>
        {[...numbers].reverse().map((write) => (
          <tr key={write} style={{ height: CELL_SIZE }}>
            <th scope="row">{write}</th>
            {numbers.map((read) => (
              <td
                key={read}
                data-overlaps={quorumsOverlap({ n, r: read, w: write })}
                aria-current={read === r && write === w}
                style={{ width: CELL_SIZE }}
              >
                <span className="sr-only">
                  {`R=${read} W=${write} R+W${quorumsOverlap({ n, r: read, w: write }) ? '>' : '≤'}N`}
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

/**
 * Returns the latest estimate, keeping the previous one until it arrives. `failed` is true if the
 * latest query failed.
 */
function useEstimate(
  estimate: EstimateQuorum,
  { n, r, w }: Quorum,
  legs: LegName,
): {
  readonly answer: EstimateWithTimes | null;
  readonly failed: boolean;
  readonly isStale: boolean;
} {
  const { data, error, isStale } = useAsync(
    async () => {
      const query = createQuorumQuery({ n, r, w }, legs);
      return { ...(await estimate(query)), waits: query.waits, latencies: query.latencies };
    },
    [estimate, n, r, w, legs],
    { keepsPrevious: true, showsError: true },
  );
  return { answer: data ?? null, failed: error !== null, isStale };
}

interface EstimateWithTimes extends QuorumEstimate {
  readonly waits: readonly number[];
  readonly latencies: readonly number[];
}

/** Texts of the quorum explorer. N, R and W are not translated. */
const en = {
  intro: 'One write and one read, simulated many times. Nothing is repaired and nothing fails.',
  dial: { n: 'N, replicas', r: 'R, answers a read waits for', w: 'W, acks a write waits for' },
  latencyModel: 'How long messages take',
  latencyPresets: {
    ssd: 'LinkedIn, solid state',
    disk: 'LinkedIn, disks',
    exponential: 'exponential, mean 5 ms',
    wan: 'disks, other replicas 75 ms away',
  },
  overlap: (sum: string) => `${sum}: every read sees the latest completed write`,
  noOverlap: (sum: string) => `${sum}: a read can miss the newest write`,
  consistent: 'P(a read sees the write)',
  wait: 'time since the write returned',
  latency: 'time since the call',
  completedShare: 'share that is done',
  reads: 'reads',
  writes: 'writes',
  shareAfter: (share: string, ms: string) => `${share} after ${ms}`,
  gridLegend: 'R to the right, W upwards; hatched: R\u00a0+\u00a0W\u00a0>\u00a0N',
  failed: 'The estimate could not be made.',
  measured: (title: string) => `dots: measured, ${title}`,
};

const ko: typeof en = {
  intro: '쓰기 한 번과 읽기 한 번을 여러 번 돌려요. 복구도 고장도 없어요.',
  dial: {
    n: 'N, 복제본 수',
    r: 'R, 읽기가 기다리는 응답',
    w: 'W, 쓰기가 기다리는 확인',
  },
  latencyModel: '메시지가 걸리는 시간',
  latencyPresets: {
    ssd: 'LinkedIn, SSD',
    disk: 'LinkedIn, 디스크',
    exponential: '지수 분포, 평균 5 ms',
    wan: '디스크, 다른 복제본은 75 ms 거리',
  },
  overlap: (sum) => `${sum}: 모든 읽기가 마지막으로 완료된 쓰기를 봐요`,
  noOverlap: (sum) => `${sum}: 읽기가 가장 새로운 쓰기를 놓칠 수 있어요`,
  consistent: 'P(읽기가 쓰기를 봄)',
  wait: '쓰기가 끝난 뒤 지난 시간',
  latency: '호출 뒤 지난 시간',
  completedShare: '끝난 비율',
  reads: '읽기',
  writes: '쓰기',
  shareAfter: (share, ms) => `${ms} 뒤 ${share}`,
  gridLegend: '오른쪽으로 R, 위로 W. 빗금: R\u00a0+\u00a0W\u00a0>\u00a0N',
  failed: '계산하지 못했어요.',
  measured: (title) => `점: 측정값, ${title}`,
};

export const pbsTexts = { en, ko } as const;
