/** The panels that show a controller's reconciles, or a pod's way through the scheduler. */

import './path.css';
import { useMemo, useState } from 'react';
import { Checkbox } from '../../components/Checkbox';
import { Select } from '../../components/Select';
import { usePanelQuery } from '../../hooks/queryHooks';
import { useIsCompared, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useSize } from '../../hooks/useSize';
import type { PanelProps } from '../../hooks/viewProps';
import type { ChartPathRequest, ChartPathView } from '../../sim/cluster/inspection/chartPathView';
import { formatSelection } from '../../store/selection';
import { changeView } from '../../store/store';
import { Drawing } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import { BASE_FONT_SIZE } from '../../viz/kit/kitMark';
import { highlightMarks } from '../../viz/marks';
import { useLabelScale } from '../../viz/useLabelScale';
import type { ChartDetail } from './buildPathChart';
import { describePass, getChartName, layoutPath, type PathOptions } from './layoutPath';
import { getPassKind, pathTexts } from './pathTexts';

const QUERIES = {
  'controller-manager': 'reconcilePath',
  'cloud-controller-manager': 'cloudReconcilePath',
  scheduler: 'schedulingPath',
} as const;
type Part = keyof typeof QUERIES;

const CHART_LAYERS = new Set(['chart', 'path', 'values', 'notes', 'calls']);
const LAYERS = new Set(['cache', 'queue', ...CHART_LAYERS]);
/** With room to spare, the labels grow by this many pixels. */
const MAX_FONT_GROWTH = 2;

export const ReconcilePanel = (props: PanelProps) => (
  <PathPanel {...props} part="controller-manager" />
);
export const CloudReconcilePanel = (props: PanelProps) => (
  <PathPanel {...props} part="cloud-controller-manager" />
);
export const AttemptsPanel = (props: PanelProps) => <PathPanel {...props} part="scheduler" />;

interface PathPanelProps extends Pick<PanelProps, 'size' | 'variant'> {
  readonly part: Part;
  /** Begins with all states of this chart, whatever is selected. */
  readonly opensWhole?: ChartPathRequest;
}

export function PathPanel({ part, size, variant, opensWhole }: PathPanelProps) {
  const isCompared = useIsCompared();
  const { session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const texts = pathTexts[lang];
  const followed = useRequest(part);
  const [ownRequest, setOwnRequest] = useState(opensWhole);
  const [request, choose] = ownRequest ? ([ownRequest, setOwnRequest] as const) : followed;
  const view = usePanelQuery(QUERIES[part], request);
  const [selection, setSelection] = useState<string | null>(null);
  // Until the user chooses, the chart has as much detail as fits.
  const [isPathOnly, setPathOnly] = useState<boolean | null>(opensWhole ? false : null);
  const [space, box] = useSize<HTMLDivElement>();
  const fontSize = BASE_FONT_SIZE * useLabelScale(size, variant);
  const drawing = useMemo(() => {
    if (view === undefined) return undefined;
    const details: ChartDetail[] = isPathOnly === false ? [] : ['path', 'brief'];
    const options: PathOptions = {
      ...(box ?? size),
      lang,
      tone: part,
      show: part === 'controller-manager' ? CHART_LAYERS : LAYERS,
      details: isPathOnly ? details : ['whole', ...details],
      fontSizes: { min: fontSize, max: fontSize + MAX_FONT_GROWTH },
    };
    const full = layoutPath(view, options);
    if (full.height <= options.height) return full;
    const alone = layoutPath(view, { ...options, show: CHART_LAYERS });
    return alone.height <= options.height ? alone : full;
  }, [view, box, size, lang, part, isPathOnly, fontSize]);
  const kind = getPassKind(view?.chart ?? '');
  const selected = drawing?.marks.find(({ target }) => target?.entity === selection);

  const renderPassButton = (direction: 'previous' | 'next', eventCount: number | null) => (
    <button
      type="button"
      className="btn"
      aria-label={texts[direction][kind]}
      title={texts[direction][kind]}
      // A disabled button would lose the keyboard focus at the first and the last pass.
      aria-disabled={eventCount === null || isCompared}
      onClick={() => {
        if (view === undefined || eventCount === null || isCompared) return;
        choose({ chart: view.chart, key: view.key });
        session.pauseAndSeek({ eventCount });
      }}
    >
      {direction === 'previous' ? '‹' : '›'}
    </button>
  );
  return (
    <div
      className="chart-path"
      style={{ height: size.height }}
      data-busy={view === undefined || undefined}
      data-machine={view?.shape?.id}
    >
      {view && (
        <header>
          <ChartChoice part={part} view={view} choose={choose} />
          <Checkbox checked={drawing?.detail !== 'whole'} onChange={setPathOnly}>
            {texts.pathOnly}
          </Checkbox>
          <span className="chart-path-legend">{texts.legend.join('\u2003')}</span>
          <div className="chart-path-steps">
            <output>{describePass(view, lang)}</output>
            {renderPassButton('previous', view.previousEventCount)}
            {renderPassButton('next', view.nextEventCount)}
          </div>
        </header>
      )}
      <div ref={space} className="chart-path-space">
        {view && drawing && (
          <Drawing
            className="chart-path-drawing"
            caption={texts.caption(getChartName(view.chart, lang))}
            marks={{ ...drawing, marks: highlightMarks(drawing.marks, selection) }}
            draw={drawMarks}
            scale={1}
            onSelect={(id) => setSelection(id === selection ? null : id)}
          />
        )}
      </div>
      <p aria-live="polite">{selected?.target?.label}</p>
    </div>
  );
}

/** The menus for the controller or chart, and for the object. */
export function ChartChoice(props: {
  readonly part: Part;
  readonly view: ChartPathView;
  readonly choose: (request: ChartPathRequest) => void;
}) {
  const { part, view, choose } = props;
  const lang = useOrreryState((state) => state.view.lang);
  const texts = pathTexts[lang];
  return (
    <>
      <Select
        aria-label={part === 'scheduler' ? texts.chart : texts.controller}
        value={view.chart}
        options={view.charts.map((chart) => [chart, getChartName(chart, lang)])}
        onChange={(chart) => choose({ chart, key: part === 'scheduler' ? view.key : '' })}
      />
      <Select
        aria-label={part === 'scheduler' ? texts.pod : texts.object}
        value={view.key}
        disabled={view.keys.length === 0}
        options={
          view.keys.length === 0
            ? [['', texts.none]]
            : view.keys.map((key) => (key === '*' ? [key, texts.periodic] : key))
        }
        onChange={(key) => choose({ chart: view.chart, key })}
      />
    </>
  );
}

/** Follows the selected object, until the user chooses another one in the panel. */
export function useRequest(part: Part) {
  const { store } = useOrrery();
  const selection = useOrreryState((state) => formatSelection(state.selection)) ?? '';
  const run = useOrreryState((state) => state.run?.input.scenario.id);
  const owner = `${run} ${part}`;
  const choice = useOrreryState(({ view }) =>
    view.chartChoice?.owner === owner ? view.chartChoice : undefined,
  );
  const [kind = '', ...name] = selection.split('/');
  const isFollowed = part === 'scheduler' ? kind === 'pod' : kind in CONTROLLERS_BY_KIND[part];
  const chart = part === 'scheduler' ? (choice?.chart ?? '') : CONTROLLERS_BY_KIND[part][kind];
  const request: ChartPathRequest =
    isFollowed && choice?.selection !== selection
      ? { chart: chart ?? '', key: name.join('/') }
      : { chart: choice?.chart ?? '', key: choice?.key ?? '' };
  return [
    request,
    (next: ChartPathRequest) => changeView(store, { chartChoice: { ...next, selection, owner } }),
  ] as const;
}

const CONTROLLERS_BY_KIND: Readonly<
  Record<Exclude<Part, 'scheduler'>, Readonly<Record<string, string>>>
> = {
  'controller-manager': Object.fromEntries(
    ['deployment', 'replicaset', 'statefulset', 'daemonset', 'job', 'cronjob', 'namespace'].map(
      (kind) => [kind, `${kind}-controller`],
    ),
  ),
  'cloud-controller-manager': { node: 'cloud-node-controller', service: 'service-lb-controller' },
};
