import './card.css';
import { lazyComponent } from '../../hooks/lazyModule';
import { useChart, useIsPaused } from '../../hooks/queryHooks';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useRunQuery } from '../../hooks/useRunQuery';
import type { Translate } from '../../hooks/useTexts';
import type {
  LaneClientView,
  LaneNodeView,
  LaneOperationView,
  LaneView,
} from '../../sim/databases/laneView';
import type { LaneActorView } from '../../sim/databases/queries';
import type { ChartField } from '../../sim/kube/contract/contract';
import { select } from '../../store/store';
import { formatFactDuration, formatRunTime } from '../../worker/lessons/narration';
import { type CardLabelKey, useCardTranslate } from '../cards/cardLabels';
import {
  CardHead,
  EventLinks,
  Fields,
  Fold,
  RawState,
  RecentEvents,
  StateLine,
  useFireEvent,
  WhatNext,
} from '../cards/cardParts';
import { type LaneInspectorTexts, laneInspectorTexts } from './inspectorTexts';
import { describeConfiguration, formatRoundedLatency } from './laneSummary';
import { ActorLinks, useRegisterName } from './OperationSection';

/**
 * Inspector card for a consistency cluster store, or for a node, sentinel, client or request within
 * it.
 */
export default function ConsistencyCard({ id }: { id: string }) {
  const t = useCardTranslate();
  const laneId = id.split('/').slice(0, 2).join('/');
  const lane = useOrreryState(({ instant }) => asLaneView(instant.objects.get(laneId)));
  if (lane === null) return <p className="hint">{t('inspector.gone')}</p>;
  return id === laneId ? <LaneCard lane={lane} /> : <ActorCard key={id} id={id} lane={lane} />;
}

function asLaneView(object: { readonly kind: string } | undefined): LaneView | null {
  // The cast is safe: only lane views have this kind.
  return object?.kind === 'lane' ? (object as LaneView) : null;
}

/** Shows a store's configuration with its original field names, and its nodes and clients. */
function LaneCard({ lane }: { lane: LaneView }) {
  const t = useCardTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const inspectorTexts = laneInspectorTexts[lang];
  const { protocol, nodes, recent } = lane;
  const rows = [
    ...(lane.preset === '' ? [] : [{ name: 'preset', value: lane.preset }]),
    ...Object.entries(protocol).map(([name, value]) => ({
      name,
      value: formatSetting(name, value, t('inspector.none')),
    })),
  ];
  return (
    <article data-entity={lane.id}>
      <CardHead
        glyph={null}
        name={lane.id}
        sentence={`${lane.title[lang]}: ${describeConfiguration(protocol, nodes.length)}`}
      />
      <section>
        <h3>{inspectorTexts.configuration}</h3>
        <Fields isWide rows={rows} />
      </section>
      <section>
        <h3>{inspectorTexts.nodes}</h3>
        <ActorLinks
          links={nodes.map(({ id, status, role }) => ({
            id,
            value: status === 'running' ? role : inspectorTexts.status[status],
          }))}
        />
      </section>
      <section>
        <h3>{inspectorTexts.clients}</h3>
        <ActorLinks
          links={recent.clients.map(({ name, operations }) => ({
            id: `${lane.id}/${name}`,
            value: operations.at(-1)?.outcome === 'open' ? 'waiting' : 'idle',
          }))}
        />
      </section>
      <RecentEvents entity={lane.id} />
    </article>
  );
}

/** Settings that are counts. Every other number is a duration. */
const COUNT_SETTINGS = new Set(['n', 'r', 'w', 'minReplicas']);

function formatSetting(name: string, value: unknown, none: string): string {
  if (value === null) return none;
  return typeof value === 'number' && !COUNT_SETTINGS.has(name)
    ? formatFactDuration(value)
    : String(value);
}

// Loaded lazily because it pulls in the layout library.
const StatechartFigure = lazyComponent(() => import('../../viz/statechart/Statechart'));

/**
 * Shows a consistency cluster actor's statechart, its state, its pending timers and its running
 * requests.
 */
function ActorCard({ id, lane }: { id: string; lane: LaneView }) {
  const t = useCardTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const inspectorTexts = laneInspectorTexts[lang];
  const register = useRegisterName();
  const isPaused = useIsPaused();
  const answer = useRunQuery('actor', isPaused ? { entity: id } : null).data;
  const chart = useChart(id, getActorState(lane, id));
  const fire = useFireEvent(id);
  const client = lane.recent.clients.find(({ name }) => id === `${lane.id}/${name}`);
  const isRequest = id.split('/').length > 3;
  if (answer === null) return <MissingActor id={id} isRequest={isRequest} />;
  const state = <StateLine role={answer?.value ?? getActorState(lane, id)} />;
  return (
    <article data-entity={id} data-state={answer?.value ?? ''}>
      <CardHead
        glyph={null}
        name={id}
        sentence={describeActor(lane, id, register, inspectorTexts)}
      />
      {/* A request is short-lived, so its outdated chart is hidden during playback. */}
      {chart === null || (isRequest && !isPaused) ? (
        state
      ) : (
        <StatechartFigure
          key={id}
          chart={chart}
          lang={lang}
          isPaused={isPaused}
          onFire={fire}
          fallback={state}
        />
      )}
      {answer === undefined ? (
        !isPaused && <p>{inspectorTexts.pauseToRead}</p>
      ) : (
        <ActorDetails answer={answer} entity={id} />
      )}
      {client !== undefined && <OperationList lane={lane} client={client} />}
      {answer !== undefined && (
        <WhatNext timers={toTimerRows(answer, t)} chart={chart} onFire={fire} />
      )}
      {answer !== undefined && !isRequest && answer.recent.length > 0 && (
        <Fold title={t('inspector.recent')}>
          <EventLinks events={answer.recent} />
        </Fold>
      )}
      <RawState entity={id} />
    </article>
  );
}

function ActorDetails({ answer, entity }: { answer: LaneActorView; entity: string }) {
  const t = useCardTranslate();
  const inspectorTexts = laneInspectorTexts[useOrreryState(({ view }) => view.lang)];
  const { fields, others, request } = answer;
  return (
    <>
      <section>
        <h3>{t('inspector.fields')}</h3>
        <Fields isWide rows={toFieldRows(fields, t('inspector.none'))} />
      </section>
      {request !== null && (
        <section>
          <h3>{inspectorTexts.belongsTo}</h3>
          <ActorLinks
            links={[
              { id: request.slice(0, request.indexOf('#')), value: null },
              { id: entity.split('/').slice(0, 3).join('/'), value: null },
            ]}
          />
        </section>
      )}
      {others.length > 0 && (
        <section>
          <h3>{inspectorTexts.inProgress}</h3>
          <ActorLinks links={others} />
        </section>
      )}
    </>
  );
}

function MissingActor({ id, isRequest }: { id: string; isRequest: boolean }) {
  const t = useCardTranslate();
  const inspectorTexts = laneInspectorTexts[useOrreryState(({ view }) => view.lang)];
  return (
    <article data-entity={id}>
      <CardHead
        glyph={null}
        name={id}
        sentence={isRequest ? inspectorTexts.requestGone : t('inspector.gone')}
      />
    </article>
  );
}

const MAX_RECENT_OPERATIONS = 8;

/**
 * Lists a consistency cluster client's latest operations, newest first. Each links to its event.
 */
function OperationList({ lane, client }: { lane: LaneView; client: LaneClientView }) {
  const t = useCardTranslate();
  const register = useRegisterName();
  const newest = client.operations.toReversed().slice(0, MAX_RECENT_OPERATIONS);
  if (newest.length === 0) return null;
  return (
    <section data-operations={`${lane.id}/${client.name}`}>
      <h3>{t('inspector.operations')}</h3>
      <ul className="times">
        {newest.map((operation) => (
          <OperationRow key={operation.id} operation={operation} register={register} />
        ))}
      </ul>
    </section>
  );
}

const OUTCOME_SYMBOLS = { open: '…', ok: '✓', fail: '✕', info: '?' } as const;

function OperationRow({ operation, register }: { operation: LaneOperationView; register: string }) {
  const { store } = useOrrery();
  const inspectorTexts = laneInspectorTexts[useOrreryState(({ view }) => view.lang)];
  const { id, f, value, call, ret, outcome, mark, event } = operation;
  const command = f === 'read' ? `get ${register}` : `${f === 'add' ? 'add' : `put ${register}`}`;
  const valueText =
    f === 'read' ? (outcome === 'ok' ? ` → ${value ?? '∅'}` : '') : ` ${value ?? ''}`;
  return (
    <li data-operation={id}>
      <time>{formatRunTime(call)}</time>
      <button
        type="button"
        className="row mono"
        onClick={() => select(store, { kind: 'event', id: event })}
      >
        <span className={outcome === 'ok' ? 'yes' : 'no'}>{OUTCOME_SYMBOLS[outcome]}</span>{' '}
        {command}
        {valueText}
        <span className="answer">
          {inspectorTexts.outcome[outcome]}
          {ret !== null && `, ${formatRoundedLatency(ret - call)}`}
          {mark !== null && `, ${inspectorTexts.mark[mark]}`}
        </span>
      </button>
    </li>
  );
}

/** Converts an actor's fields to card rows. */
function toFieldRows(fields: LaneActorView['fields'], none: string) {
  return fields.map(({ name, value, unit, old }) => ({
    name,
    value: formatField(value, unit, none),
    previousValue: old === undefined ? null : formatField(old, unit, none),
  }));
}

function formatField(value: ChartField['value'], unit: ChartField['unit'], none: string): string {
  if (value === null || value === '') return none;
  if (typeof value !== 'number' || unit === undefined) return String(value);
  return unit === 'time' ? formatRunTime(value) : formatFactDuration(value);
}

/**
 * Names each timer by the event that it delivers. The key distinguishes timers of the same kind.
 */
function toTimerRows({ timers }: LaneActorView, t: Translate<CardLabelKey>) {
  return timers.map(({ at, name, key }) => ({
    key: `${key} ${at}`,
    at,
    text: t('due.timer', { name, key: key.slice(key.lastIndexOf('/') + 1) }),
    tone: 'plain' as const,
  }));
}

/** Describes a consistency cluster actor's current state in one line, from the frame's data. */
function describeActor(
  lane: LaneView,
  id: string,
  register: string,
  inspectorTexts: LaneInspectorTexts,
): string {
  const [, , name = '', chartId] = id.split('/');
  const node = lane.nodes.find((candidate) => candidate.name === name);
  if (chartId !== undefined) return inspectorTexts.request(chartId, name);
  if (node !== undefined) return describeNode(node, register, inspectorTexts);
  const hostName = `n${name.slice(1)}`;
  if (name.startsWith('w')) return inspectorTexts.watcher(hostName);
  if (name.startsWith('r')) return inspectorTexts.roamingClient;
  const side = lane.nodes.find((candidate) => candidate.name === hostName)?.side ?? '';
  const kind = name.startsWith('s')
    ? inspectorTexts.setClient(hostName)
    : inspectorTexts.client(hostName);
  return side === '' ? kind : `${kind}, ${inspectorTexts.side(side)}`;
}

function describeNode(
  { status, role, term, side, values }: LaneNodeView,
  register: string,
  inspectorTexts: LaneInspectorTexts,
): string {
  return [
    status === 'running' ? role : inspectorTexts.status[status],
    term === null ? '' : inspectorTexts.term(term),
    side === '' ? '' : inspectorTexts.side(side),
    values.length === 0 ? '' : `${register}=${values.join(' | ')}`,
  ]
    .filter((part) => part !== '')
    .join(', ');
}

/**
 * Returns the actor's statechart state according to the frame; '' if the frame does not have it.
 */
function getActorState(lane: LaneView, id: string): string {
  const name = id.slice(lane.id.length + 1);
  const node = lane.nodes.find((candidate) => candidate.name === name);
  if (node !== undefined) return node.status === 'running' ? node.role : node.status;
  const client = lane.recent.clients.find((candidate) => candidate.name === name);
  if (client === undefined) return '';
  return client.operations.at(-1)?.outcome === 'open' ? 'waiting' : 'idle';
}
