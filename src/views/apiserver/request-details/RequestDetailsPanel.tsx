/**
 * The API server's details: the picture of one request, with other requests and what-ifs a click
 * away.
 *
 * A request's stages take no time unless one waits. Defaults, which decoding applies, first show at
 * mutating admission. `managedFields` is only in the raw response.
 */

import './requestDetails.css';
import { memo, useEffect, useState } from 'react';
import { Select } from '../../../components/Select';
import { usePanelQuery } from '../../../hooks/queryHooks';
import {
  useAllowsAction,
  useIsCompared,
  useOrrery,
  useOrreryState,
} from '../../../hooks/useOrrery';
import { useSize } from '../../../hooks/useSize';
import type { PanelProps } from '../../../hooks/viewProps';
import type { Size } from '../../../scenario/format/size';
import type { GateView } from '../../../sim/cluster/inspection/apiserver/gateView';
import type { RequestFilter } from '../../../sim/cluster/inspection/apiserver/requestTraces';
import { findLessonStepAt } from '../../../store/lessonSteps';
import { changeView, select } from '../../../store/store';
import { ExplainedDrawing } from '../../../viz/ExplainedDrawing';
import { fitScrollingCanvas } from '../../../viz/fluidCanvas';
import { useLabelScale } from '../../../viz/useLabelScale';
import { formatRunTime } from '../../../worker/lessons/narration';
import { type GatesFigureInput, layoutGatesFigure } from '../gates/layoutGatesFigure';
import {
  describeMissingResponse,
  findDivergence,
  formatStatusCode,
  requestDetailsTexts,
} from './requestDetailsTexts';
import { createRequestDraft, WhatIfForm } from './WhatIfForm';

const REQUEST_FILTERS: readonly RequestFilter[] = ['all', 'refused', 'changes', 'mine'];
const DEFAULT_SELECTION = { request: '', among: 'all' as RequestFilter, search: '' };
const DRAWERS = ['requests', 'whatIf', 'verbatim'] as const;

export default function RequestDetailsPanel({ size, variant }: PanelProps) {
  const labelScale = useLabelScale(size, variant);
  return <Pipeline {...size} {...{ labelScale }} gate={null} />;
}

/** Draws the request at the gates, with the flags and objects of the lesson step at the cursor. */
export function LessonGatesPanel({ size, variant }: PanelProps) {
  const labelScale = useLabelScale(size, variant);
  const layers = useOrreryState(({ run, place, instant }) => {
    if (run === null) return undefined;
    const { lesson } = run.input.scenario;
    // The summary task uses the last step's figure, whenever its actions take place.
    const isTask = place.page === 'stage' && place.fromLessonStep === lesson.length;
    return lesson.at(isTask ? -1 : findLessonStepAt(run.lesson.steps, instant.at))?.scene?.show;
  });
  const gate = new Map(usePanelQuery('figureViews', { figure: 'gate' })).get('gate');
  if (gate?.kind !== 'gate') return <div data-busy />;
  return <Pipeline {...size} {...{ labelScale }} gate={gate} layers={layers} />;
}

interface PipelineProps extends Size {
  readonly labelScale: number;
  readonly gate: GateView | null;
  readonly layers?: readonly string[] | undefined;
}

const Pipeline = memo(function Pipeline(props: PipelineProps) {
  const isCompared = useIsCompared();
  const lang = useOrreryState(({ view }) => view.lang);
  const texts = requestDetailsTexts[lang];
  const { store } = useOrrery();
  const allowsAction = useAllowsAction();
  const [localChoice, setLocalChoice] = useState(DEFAULT_SELECTION);
  const linked = useOrreryState(({ view }) => view.request);
  const option = useOrreryState(({ view }) => view.option);
  // The same ID can refer to a different request in the other branch.
  const choice = !isCompared ? { ...localChoice, request: linked } : localChoice;
  const choose = (next: typeof DEFAULT_SELECTION) => {
    setLocalChoice(next);
    if (!isCompared) changeView(store, { request: next.request });
  };
  const result = usePanelQuery('pipeline', { ...choice, option });
  // Links do not store the filter, so the first match becomes the selected request.
  const isFiltered = !isCompared && (localChoice.among !== 'all' || localChoice.search !== '');
  const isResultCurrent =
    result?.among === localChoice.among && result.search === localChoice.search;
  const firstMatchId =
    isFiltered && isResultCurrent && linked === '' ? result.requests[0]?.id : undefined;
  useEffect(() => {
    if (firstMatchId !== undefined) changeView(store, { request: firstMatchId });
  }, [store, firstMatchId]);
  const [drawer, setDrawer] = useState<(typeof DRAWERS)[number] | null>(null);
  const [details, setDetails] = useState({ allStages: false, allFields: false });
  const [showsOriginal, setShowsOriginal] = useState(false);
  if (result === undefined) return <div data-busy />;
  const { trace, variant, options, requests, requestChoices } = result;
  const divergence = findDivergence(result, texts);
  const shown = (showsOriginal ? null : variant) ?? trace;
  return (
    <section className="pipeline" aria-label={texts.title} style={{ height: props.height }}>
      <div className="pipeline-row">
        {DRAWERS.map((name) => (
          <button
            key={name}
            type="button"
            className="quiet"
            aria-expanded={name === drawer}
            onClick={() => setDrawer(name === drawer ? null : name)}
          >
            {texts[name]}
          </button>
        ))}
        {(['allStages', 'allFields'] as const).map((name) => (
          <button
            key={name}
            type="button"
            className="quiet"
            aria-pressed={details[name]}
            onClick={() => setDetails({ ...details, [name]: !details[name] })}
          >
            {texts[name]}
          </button>
        ))}
      </div>
      {drawer === 'requests' && (
        <div className="pipeline-requests">
          <div className="pipeline-row">
            {REQUEST_FILTERS.map((among) => (
              <button
                key={among}
                type="button"
                className="quiet"
                aria-pressed={among === choice.among}
                onClick={() => choose({ ...choice, among, request: '' })}
              >
                {texts.requestFilters[among]}
              </button>
            ))}
            <input
              type="search"
              aria-label={texts.search}
              placeholder={texts.search}
              value={choice.search}
              onChange={({ target }) => choose({ ...choice, search: target.value, request: '' })}
            />
          </div>
          {requests.length === 0 && <p className="hint-text">{texts.none}</p>}
          <ul translate="no" lang="en">
            {requests.map(({ id, code, summary, sender, at }) => (
              <li key={id}>
                <button
                  type="button"
                  aria-pressed={id === trace?.id}
                  onClick={() => choose({ ...choice, request: id })}
                >
                  <b data-refused={(code ?? 0) >= 400}>{code ?? '…'}</b>
                  <span>{summary}</span>
                  <span>{sender || texts.unknown}</span>
                  <time>{formatRunTime(at)}</time>
                </button>
              </li>
            ))}
          </ul>
        </div>
      )}
      {drawer === 'whatIf' && !isCompared && allowsAction('request') && (
        <WhatIfForm
          draft={createRequestDraft(trace, requestChoices)}
          requestChoices={requestChoices}
          texts={texts}
          onSend={() => choose(DEFAULT_SELECTION)}
        />
      )}
      {drawer === 'whatIf' && (
        <label className="pipeline-row">
          <span className="label">{texts.variant}</span>
          <Select
            disabled={options.length === 0}
            value={options.includes(option) ? option : ''}
            options={[['', texts.noVariant], ...options]}
            onChange={(chosen) => changeView(store, { option: chosen })}
          />
        </label>
      )}
      {drawer === 'verbatim' && <pre>{shown?.response?.verbatim ?? texts.noResponse}</pre>}
      {trace && variant && (
        <div className="pipeline-row">
          {[trace, variant].map((item) => (
            <button
              key={String(item === trace)}
              type="button"
              className="quiet pipeline-verdict"
              aria-pressed={item === shown}
              onClick={() => setShowsOriginal(item === trace)}
            >
              {item === trace ? texts.asItWas : option}:&nbsp;
              <b>
                {item.response
                  ? formatStatusCode(item.response)
                  : describeMissingResponse(item, texts)}
              </b>
            </button>
          ))}
          <p>{divergence?.cause}</p>
        </div>
      )}
      <RequestPicture
        key={`${trace?.id} ${option}`}
        {...props}
        trace={shown}
        lang={lang}
        selection={divergence && `station-${divergence.stage}`}
        showsAllStages={details.allStages}
        showsAllFields={details.allFields}
        onExpand={() => setDetails({ ...details, allFields: true })}
      />
    </section>
  );
});

/** Space for the scrollbar, and for the description of a clicked mark. */
const MARGIN = { width: 12, height: 24 };
const MIN_CANVAS_HEIGHT = 326;

interface PictureProps extends PipelineProps, Omit<GatesFigureInput, 'show'> {
  readonly onExpand: () => void;
}

function RequestPicture(props: PictureProps) {
  const isCompared = useIsCompared();
  const { store } = useOrrery();
  const [space, box] = useSize<HTMLDivElement>();
  const [clicked, setClicked] = useState<string | null>(null);
  const [stage, setStage] = useState<string | null>(null);
  const { width, height } = box ?? props;
  const room = { width: width - MARGIN.width, height: height - MARGIN.height };
  const canvas = fitScrollingCanvas(room, props.labelScale, MIN_CANVAS_HEIGHT);
  const { layers = [] } = props;
  const input = { ...props, ...canvas, selection: stage ?? props.selection };
  const show = new Set(['stations', 'request', 'filled', ...layers]);
  const marks = layoutGatesFigure({ ...input, show, canGrow: true });
  /** The server, a flag and the token file open the server's card, where they can be changed. */
  function onSelect(id: string | null): void {
    setClicked(id);
    if (id === 'evidence-rest') props.onExpand();
    if (id === 'sender' || id?.startsWith('station-')) setStage(id);
    const setting = id?.startsWith('token-file')
      ? 'tokens'
      : (id?.match(/^switch-(.+)/)?.[1] ?? '');
    if (isCompared || !props.gate || (setting === '' && id !== props.gate.id)) return;
    select(store, { kind: 'entity', id: props.gate.id });
    changeView(store, { setting, dock: 'inspect', hint: false });
  }
  return (
    <div ref={space} className="pipeline-picture">
      <ExplainedDrawing
        className="sheets-drawing"
        caption={requestDetailsTexts[props.lang].caption}
        height={height}
        scale={canvas.scale}
        marks={marks}
        selectedId={clicked}
        onSelect={onSelect}
      />
    </div>
  );
}
