import './pipeline.css';
import { memo, useEffect, useState } from 'react';
import { changeView } from '../../../../store/store';
import { useAsked } from '../../../../ui/asking';
import { printTime } from '../../../../ui/narration';
import { useOrrery, useOrreryState } from '../../../../ui/orrery';
import type { PanelProps, Side } from '../../../../ui/viewProps';
import type { Among, Passage, Step } from '../../passages';
import { decisionsOf, type GateTexts, partingOf, silenceOf, texts, verdictOf } from './gateTexts';
import { draftOf, WhatIfForm } from './WhatIfForm';

/** From this width on all stages stand in one line. */
const WIDE = { desk: 640, wall: 960 };
const AMONG: readonly Among[] = ['all', 'refused', 'changes', 'mine'];

/** Any request of the run with all its stages, and the same request under another option. */
export default function PipelinePanel({ size, variant, side }: PanelProps) {
  return (
    <Pipeline
      side={side}
      isWide={size.width >= (variant === 'projector' ? WIDE.wall : WIDE.desk)}
    />
  );
}

const NEWEST = { request: '', among: 'all' as Among, search: '' };

const Pipeline = memo(function Pipeline({ side, isWide }: { side: Side; isWide: boolean }) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const { store } = useOrrery();
  const [own, setOwn] = useState(NEWEST);
  const linked = useOrreryState(({ view }) => view.request);
  const option = useOrreryState(({ view }) => view.option);
  // An id may mean another request in the other branch.
  const choice = side === 'own' ? { ...own, request: linked } : own;
  const choose = (next: typeof NEWEST) => {
    setOwn(next);
    if (side === 'own') changeView(store, { request: next.request });
  };
  const [mark, setMark] = useState<{ of: string; stage: Step; isSecond: boolean } | null>(null);
  const answer = useAsked('pipeline', { ...choice, option }, side);
  // No link says how the list was narrowed, so what that has brought up becomes the chosen request.
  const isNarrowed = side === 'own' && (own.among !== 'all' || own.search !== '');
  const isAnswered = answer?.among === own.among && answer.search === own.search;
  const found = isNarrowed && isAnswered && linked === '' ? answer.requests[0]?.id : undefined;
  useEffect(() => {
    if (found !== undefined) changeView(store, { request: found });
  }, [store, found]);
  if (answer === undefined) return <div data-busy />;
  const { passage, variant, options, requests } = answer;
  const shown = `${passage?.id} ${option}`;
  const marked = mark?.of === shown ? mark : null;
  const parting = partingOf(answer, words);
  const told = (marked?.isSecond === false ? null : variant) ?? passage;
  const stage = marked?.stage ?? parting?.stage ?? (told && tellingStage(told));
  const draft = draftOf(passage, answer.cast);
  const track = (one: Passage) => (
    <Track
      passage={one}
      isSecond={one === variant}
      chosen={one === told ? stage : null}
      words={words}
      onChoose={(next) => setMark({ of: shown, stage: next, isSecond: one === variant })}
    />
  );
  return (
    <section className="pipeline" aria-label={words.title} data-wide={isWide}>
      {side === 'own' && (
        <WhatIfForm draft={draft} cast={answer.cast} words={words} onSend={() => choose(NEWEST)} />
      )}
      {passage !== null && (
        <>
          <p className="pipeline-row" lang="en">
            <b>{passage.wish}</b>
            <code>
              {passage.method} {passage.path}
            </code>
            <span className="look">{passage.user}</span>
          </p>
          {track(passage)}
          <label className="pipeline-row">
            <span className="label">{words.variant}</span>
            <select
              disabled={options.length === 0}
              value={options.includes(option) ? option : ''}
              onChange={({ target }) => changeView(store, { option: target.value })}
            >
              <option value="">{words.noVariant}</option>
              {options.map((one) => (
                <option key={one}>{one}</option>
              ))}
            </select>
          </label>
          {variant !== null && track(variant)}
        </>
      )}
      <div className="pipeline-foot">
        {told === null ? (
          <div />
        ) : (
          <Why
            passage={told}
            stage={stage}
            option={told === variant ? answer.option : ''}
            cause={told === variant && stage === parting?.stage ? parting.cause : ''}
            words={words}
          />
        )}
        <div className="pipeline-requests">
          <div className="pipeline-row">
            <span className="label">{words.requests}</span>
            {AMONG.map((among) => (
              <button
                key={among}
                type="button"
                className="quiet"
                aria-pressed={among === choice.among}
                onClick={() => choose({ ...choice, among, request: '' })}
              >
                {words.among[among]}
              </button>
            ))}
            <input
              type="search"
              aria-label={words.search}
              placeholder={words.search}
              value={choice.search}
              onChange={({ target }) => choose({ ...choice, search: target.value, request: '' })}
            />
          </div>
          {requests.length === 0 && <p className="look">{words.none}</p>}
          <ul lang="en">
            {requests.map(({ id, code, wish, who, at }) => (
              <li key={id}>
                <button
                  type="button"
                  aria-pressed={id === passage?.id}
                  onClick={() => choose({ ...choice, request: id })}
                >
                  <b data-refused={(code ?? 0) >= 400}>{code ?? '…'}</b>
                  <span>{wish}</span>
                  <span>{who || words.unknown}</span>
                  <time>{printTime(at)}</time>
                </button>
              </li>
            ))}
          </ul>
        </div>
      </div>
    </section>
  );
});

/** What one asks first: where it is held, else what was made of its object, else who allowed it. */
function tellingStage({ steps, stage }: Passage): Step | null {
  if (stage === null) return null;
  const held = steps.find(({ fate }) => fate === 'stopped' || fate === 'waiting');
  return (held ?? steps.find(({ changes }) => changes.length > 0))?.stage ?? 'authorization';
}

function Track(props: {
  passage: Passage;
  isSecond: boolean;
  chosen: Step | null;
  words: GateTexts;
  onChoose: (stage: Step) => void;
}) {
  const { passage, isSecond, chosen, words, onChoose } = props;
  const { steps, answer, origin, loss } = passage;
  return (
    <>
      <ol className={isSecond ? 'pipeline-track second' : 'pipeline-track'}>
        {steps.map(({ stage, fate }) => (
          <li key={stage}>
            <button
              type="button"
              data-stage={stage}
              data-fate={fate}
              data-last={stage === passage.stage}
              aria-label={`${words.stages[stage][0]}: ${words.fates[fate]}`}
              aria-pressed={stage === chosen}
              onClick={() => onChoose(stage)}
            >
              <span>{words.stages[stage][0]}</span>
              <i />
            </button>
          </li>
        ))}
      </ol>
      <p
        className="pipeline-verdict"
        data-refused={loss !== undefined || (answer?.code ?? 0) >= 400}
      >
        <b>{answer === null ? silenceOf(passage, words) : verdictOf(answer)}</b>{' '}
        <code lang="en">{answer?.message ?? loss?.error}</code>{' '}
        {answer !== null && origin !== '' && (answer.isForPage ? words.handed : words.hidden)}
      </p>
    </>
  );
}

function Why(props: {
  passage: Passage;
  stage: Step | null;
  option: string;
  cause: string;
  words: GateTexts;
}) {
  const { passage, stage, option, cause, words } = props;
  const step = passage.steps.find((one) => one.stage === stage);
  if (step === undefined)
    return passage.loss ? <div className="pipeline-why">{words.clientSays}</div> : <div />;
  const facts = stage === 'authorization' ? decisionsOf(passage, words) : step.facts;
  return (
    <div className="pipeline-why">
      {option !== '' && <code>{option}</code>}
      {cause !== '' && <b>{cause}</b>}
      <p>
        {words.stages[step.stage][1]} <b>{words.fates[step.fate]}</b>
      </p>
      {facts.length > 0 && (
        <pre lang={facts === step.facts ? 'en' : undefined}>{facts.join('\n')}</pre>
      )}
      {step.changes.map(({ by, lines }) => (
        // Defaults are many, and always the same.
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
      {passage.answer !== null && passage.answer.verbatim !== '' && (
        <details>
          <summary>{words.verbatim}</summary>
          <pre lang="en">{passage.answer.verbatim}</pre>
        </details>
      )}
    </div>
  );
}
