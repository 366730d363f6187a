/** The Explore panel that traces requests through the API server's pipeline. */

import './pipeline.css';
import { memo, useEffect, useState } from 'react';
import { usePanelQuery } from '../../../hooks/queryHooks';
import { useAllowsAction, useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { BranchSide, PanelProps } from '../../../hooks/viewProps';
import { formatRunTime } from '../../../player/narration';
import type { RequestFilter } from '../../../sim/apiserver/requestTraces';
import type { RequestTrace, StageOutcome, TraceStage } from '../../../sim/apiserver/traceBuilder';
import { changeView } from '../../../store/store';
import { area } from '../../../viz/geometry';
import { InlineMark } from '../../../viz/InlineMark';
import { createStageMark } from '../../../viz/kit/component';
import { measureText } from '../../../viz/text';
import { API_STAGES } from '../../map/mapModel';
import { STAGE_STATES } from './gateLayout';
import {
  describeAuthorizerDecisions,
  describeMissingResponse,
  findDivergence,
  formatStatusCode,
  type GateTexts,
  gateTexts,
} from './gateTexts';
import { createRequestDraft, WhatIfForm } from './WhatIfForm';

/** From this width on, the explanation is beside the list of requests. */
const WIDE_MIN_WIDTH = { desktop: 640, projector: 960 };
const REQUEST_FILTERS: readonly RequestFilter[] = ['all', 'refused', 'changes', 'mine'];

/** Shows any request of the run with all its stages, and the same request with one flag changed. */
export default function PipelinePanel({ size, variant, side }: PanelProps) {
  return (
    <Pipeline
      side={side}
      isWide={
        size.width >= (variant === 'projector' ? WIDE_MIN_WIDTH.projector : WIDE_MIN_WIDTH.desktop)
      }
    />
  );
}

const DEFAULT_SELECTION = { request: '', among: 'all' as RequestFilter, search: '' };

const Pipeline = memo(function Pipeline({ side, isWide }: { side: BranchSide; isWide: boolean }) {
  const texts = gateTexts[useOrreryState(({ view }) => view.lang)];
  const { store } = useOrrery();
  const allowsAction = useAllowsAction();
  const [localChoice, setLocalChoice] = useState(DEFAULT_SELECTION);
  const linked = useOrreryState(({ view }) => view.request);
  const option = useOrreryState(({ view }) => view.option);
  // The same ID can refer to a different request in the other branch.
  const choice = side === 'own' ? { ...localChoice, request: linked } : localChoice;
  const choose = (next: typeof DEFAULT_SELECTION) => {
    setLocalChoice(next);
    if (side === 'own') changeView(store, { request: next.request });
  };
  const [pickedStage, setPickedStage] = useState<{
    traceKey: string;
    stage: TraceStage;
    isVariant: boolean;
  } | null>(null);
  const result = usePanelQuery('pipeline', { ...choice, option }, side);
  // Links do not store the filter, so the first match becomes the selected request.
  const isFiltered = side === 'own' && (localChoice.among !== 'all' || localChoice.search !== '');
  const isResultCurrent =
    result?.among === localChoice.among && result.search === localChoice.search;
  const firstMatchId =
    isFiltered && isResultCurrent && linked === '' ? result.requests[0]?.id : undefined;
  useEffect(() => {
    if (firstMatchId !== undefined) changeView(store, { request: firstMatchId });
  }, [store, firstMatchId]);
  if (result === undefined) return <div data-busy />;
  const { trace, variant, options, requests } = result;
  const shownKey = `${trace?.id} ${option}`;
  const currentPick = pickedStage?.traceKey === shownKey ? pickedStage : null;
  const divergence = findDivergence(result, texts);
  const explained = (currentPick?.isVariant === false ? null : variant) ?? trace;
  const stage =
    currentPick?.stage ?? divergence?.stage ?? (explained && pickDefaultStage(explained));
  const draft = createRequestDraft(trace, result.requestChoices);
  const renderTrack = (rowTrace: RequestTrace) => (
    <StageTrack
      trace={rowTrace}
      isVariant={rowTrace === variant}
      chosen={rowTrace === explained ? stage : null}
      texts={texts}
      onChoose={(next) =>
        setPickedStage({ traceKey: shownKey, stage: next, isVariant: rowTrace === variant })
      }
    />
  );
  return (
    <section className="pipeline" aria-label={texts.title} data-wide={isWide}>
      {side === 'own' && allowsAction('request') && (
        <WhatIfForm
          draft={draft}
          requestChoices={result.requestChoices}
          texts={texts}
          onSend={() => choose(DEFAULT_SELECTION)}
        />
      )}
      {trace !== null && (
        <>
          <p className="pipeline-row" lang="en">
            <b>{trace.summary}</b>
            <code>
              {trace.method} {trace.path}
            </code>
            <span className="hint-text">{trace.user}</span>
          </p>
          {renderTrack(trace)}
          <label className="pipeline-row">
            <span className="label">{texts.variant}</span>
            <select
              disabled={options.length === 0}
              value={options.includes(option) ? option : ''}
              onChange={({ target }) => changeView(store, { option: target.value })}
            >
              <option value="">{texts.noVariant}</option>
              {options.map((item) => (
                <option key={item}>{item}</option>
              ))}
            </select>
          </label>
          {variant !== null && renderTrack(variant)}
        </>
      )}
      <div className="pipeline-foot">
        {explained === null ? (
          <div />
        ) : (
          <StageDetails
            trace={explained}
            stage={stage}
            option={explained === variant ? result.option : ''}
            cause={explained === variant && stage === divergence?.stage ? divergence.cause : ''}
            texts={texts}
          />
        )}
        <div className="pipeline-requests">
          <div className="pipeline-row">
            <span className="label">{texts.requests}</span>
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
          <ul lang="en">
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
      </div>
    </section>
  );
});

/**
 * Prefers the stage that blocked the request, then one that changed its object, then authorization.
 */
function pickDefaultStage({ steps, stage }: RequestTrace): TraceStage | null {
  if (stage === null) return null;
  const blocked = steps.find(({ outcome }) => outcome === 'stopped' || outcome === 'waiting');
  return (blocked ?? steps.find(({ changes }) => changes.length > 0))?.stage ?? 'authorization';
}

function StageTrack(props: {
  trace: RequestTrace;
  isVariant: boolean;
  chosen: TraceStage | null;
  texts: GateTexts;
  onChoose: (stage: TraceStage) => void;
}) {
  const { trace, isVariant, chosen, texts, onChoose } = props;
  const { steps, response, origin, loss } = trace;
  const fontSize = useOrreryState(({ view }) => (view.theme === 'projector' ? 15 : 12));
  return (
    <>
      <ol className={isVariant ? 'pipeline-track second' : 'pipeline-track'}>
        {steps.map(({ stage, outcome }) => (
          <li key={stage} data-major={[...API_STAGES, trace.stage].includes(stage)}>
            <button
              type="button"
              data-stage={stage}
              aria-label={`${texts.stageNames[stage]}: ${texts.outcomes[outcome]}`}
              aria-pressed={stage === chosen}
              onClick={() => onChoose(stage)}
            >
              <InlineMark mark={createTrackStage(texts.stageNames[stage], outcome, fontSize)} />
            </button>
          </li>
        ))}
      </ol>
      <p
        className="pipeline-verdict"
        data-refused={loss !== undefined || (response?.code ?? 0) >= 400}
      >
        <b>
          {response === null ? describeMissingResponse(trace, texts) : formatStatusCode(response)}
        </b>{' '}
        <code lang="en">{response?.message ?? loss?.error}</code>{' '}
        {response !== null &&
          origin !== '' &&
          (response.isCorsAllowed ? texts.corsAllowed : texts.corsBlocked)}
      </p>
    </>
  );
}

function createTrackStage(id: string, outcome: StageOutcome, fontSize: number) {
  const name = outcome === 'idle' ? `(${id})` : id;
  const bounds = area(2, 3, measureText(id, fontSize, 'strong') + 1.2 * fontSize, 2 * fontSize);
  const state = STAGE_STATES[outcome];
  return createStageMark({ id, name, tone: 'apiserver', state }, bounds, fontSize);
}

function StageDetails(props: {
  trace: RequestTrace;
  stage: TraceStage | null;
  option: string;
  cause: string;
  texts: GateTexts;
}) {
  const { trace, stage, option, cause, texts } = props;
  const step = trace.steps.find((candidate) => candidate.stage === stage);
  if (step === undefined)
    return trace.loss ? <div className="pipeline-why">{texts.clientError}</div> : <div />;
  const facts = stage === 'authorization' ? describeAuthorizerDecisions(trace, texts) : step.facts;
  return (
    <div className="pipeline-why">
      {option !== '' && <code>{option}</code>}
      {cause !== '' && <b>{cause}</b>}
      <p>
        {texts.stages[step.stage]} <b>{texts.outcomes[step.outcome]}</b>
      </p>
      {facts.length > 0 && (
        <pre lang={facts === step.facts ? 'en' : undefined}>{facts.join('\n')}</pre>
      )}
      {step.changes.map(({ by, lines }) => (
        // Defaults are collapsed, because they are numerous and always the same.
        <details
          open={by !== 'defaults'}
          key={by + lines.join()}
          className="pipeline-change"
          lang="en"
        >
          <summary>{by}</summary>
          <pre>{lines.join('\n')}</pre>
        </details>
      ))}
      {trace.response !== null && trace.response.verbatim !== '' && (
        <details>
          <summary>{texts.verbatim}</summary>
          <pre lang="en">{trace.response.verbatim}</pre>
        </details>
      )}
    </div>
  );
}
