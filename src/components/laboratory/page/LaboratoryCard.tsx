import './card.css';
import { select } from '../../../store/store';
import { useAnswer, useChart, useIsStill, useMoment } from '../../../ui/asking';
import {
  CardHead,
  EventLinks,
  Fields,
  RawState,
  Recent,
  StateLine,
  useFire,
  WhatNext,
} from '../../../ui/card';
import { type CardText, useCardSay } from '../../../ui/cardWords';
import type { Say } from '../../../ui/i18n';
import { part } from '../../../ui/later';
import { printDuration, printTime } from '../../../ui/narration';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import type { ChartField } from '../../contract';
import type { ActorAnswer } from '../inquiries';
import type { LabClientView, LabNodeView, LabOperationView, LaneView } from '../laneView';
import { type LabInspectorTexts, texts } from './inspectorTexts';
import { ActorLinks, useRegister } from './OperationPart';
import { configurationOf, printMillis } from './sentences';

/** Something of a laboratory: a store, or what runs in it: a node, a watcher, a client, a request. */
export default function LabCard({ id }: { id: string }) {
  const say = useCardSay();
  const laneId = id.split('/').slice(0, 2).join('/');
  const lane = useOrreryState(({ instant }) => laneOf(instant.objects.get(laneId)));
  if (lane === null) return <p className="hint">{say('inspector.gone')}</p>;
  return id === laneId ? <LaneCard lane={lane} /> : <ActorCard key={id} id={id} lane={lane} />;
}

function laneOf(object: { readonly kind: string } | undefined): LaneView | null {
  // Only lanes are of this kind.
  return object?.kind === 'lane' ? (object as LaneView) : null;
}

/** One store: the values of its configuration under their own names, and who runs in it. */
function LaneCard({ lane }: { lane: LaneView }) {
  const say = useCardSay();
  const lang = useOrreryState(({ view }) => view.lang);
  const words = texts[lang];
  const { protocol, nodes, recent } = lane;
  const rows = [
    ...(lane.preset === '' ? [] : [{ name: 'preset', value: lane.preset }]),
    ...Object.entries(protocol).map(([name, value]) => ({
      name,
      value: printSetting(name, value, say('inspector.none')),
    })),
  ];
  return (
    <article data-entity={lane.id}>
      <CardHead
        glyph={null}
        name={lane.id}
        sentence={`${lane.title[lang]}: ${configurationOf(protocol, nodes.length)}`}
      />
      <section>
        <h3>{words.configuration}</h3>
        <Fields isWide rows={rows} />
      </section>
      <section>
        <h3>{words.nodes}</h3>
        <ActorLinks
          links={nodes.map(({ id, status, role }) => ({
            id,
            value: status === 'running' ? role : words.status[status],
          }))}
        />
      </section>
      <section>
        <h3>{words.clients}</h3>
        <ActorLinks
          links={recent.clients.map(({ name, operations }) => ({
            id: `${lane.id}/${name}`,
            value: operations.at(-1)?.outcome === 'open' ? 'waiting' : 'idle',
          }))}
        />
      </section>
      <Recent entity={lane.id} />
    </article>
  );
}

/** Settings that count; every other number is a length of time. */
const COUNTS = new Set(['n', 'r', 'w', 'minReplicas']);

function printSetting(name: string, value: unknown, none: string): string {
  if (value === null) return none;
  return typeof value === 'number' && !COUNTS.has(name) ? printDuration(value) : String(value);
}

// Brings the layout library along.
const StatechartFigure = part(() => import('../../../ui/chart/Statechart'));

/** What runs in a laboratory: its chart, its state, what it will do by itself, and what it has under way. */
function ActorCard({ id, lane }: { id: string; lane: LaneView }) {
  const say = useCardSay();
  const lang = useOrreryState(({ view }) => view.lang);
  const words = texts[lang];
  const register = useRegister();
  const isStill = useIsStill();
  const moment = useMoment();
  const answer = useAnswer('actor', isStill ? { entity: id } : null, `${moment} ${id}`);
  const chart = useChart(id, stateOf(lane, id));
  const fire = useFire(id);
  const client = lane.recent.clients.find(({ name }) => id === `${lane.id}/${name}`);
  const isRequest = id.split('/').length > 3;
  if (answer === null) return <Gone id={id} isRequest={isRequest} />;
  const state = <StateLine role={answer?.value ?? stateOf(lane, id)} />;
  return (
    <article data-entity={id} data-state={answer?.value ?? ''}>
      <CardHead glyph={null} name={id} sentence={sentenceOf(lane, id, register, words)} />
      {/* A request lives for moments: what it was does not stand beside what it is. */}
      {chart === null || (isRequest && !isStill) ? (
        state
      ) : (
        <StatechartFigure
          key={id}
          chart={chart}
          lang={lang}
          isStill={isStill}
          onFire={fire}
          meanwhile={state}
        />
      )}
      {answer === undefined ? (
        !isStill && <p>{words.pause}</p>
      ) : (
        <Told answer={answer} entity={id} />
      )}
      {client !== undefined && <Operations lane={lane} client={client} />}
      {answer !== undefined && <WhatNext dues={duesOf(answer, say)} chart={chart} onFire={fire} />}
      {answer !== undefined && !isRequest && answer.recent.length > 0 && (
        <section>
          <h3>{say('inspector.recent')}</h3>
          <EventLinks events={answer.recent} />
        </section>
      )}
      <RawState entity={id} />
    </article>
  );
}

function Told({ answer, entity }: { answer: ActorAnswer; entity: string }) {
  const say = useCardSay();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const { fields, others, request } = answer;
  return (
    <>
      <section>
        <h3>{say('inspector.fields')}</h3>
        <Fields isWide rows={fieldRows(fields, say('inspector.none'))} />
      </section>
      {request !== null && (
        <section>
          <h3>{words.belongs}</h3>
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
          <h3>{words.underWay}</h3>
          <ActorLinks links={others} />
        </section>
      )}
    </>
  );
}

function Gone({ id, isRequest }: { id: string; isRequest: boolean }) {
  const say = useCardSay();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  return (
    <article data-entity={id}>
      <CardHead
        glyph={null}
        name={id}
        sentence={isRequest ? words.forgotten : say('inspector.gone')}
      />
    </article>
  );
}

const COUNT = 8;

/** What a client of the laboratory did lately, newest first; each leads to its event. */
function Operations({ lane, client }: { lane: LaneView; client: LabClientView }) {
  const say = useCardSay();
  const register = useRegister();
  const newest = client.operations.toReversed().slice(0, COUNT);
  if (newest.length === 0) return null;
  return (
    <section data-operations={`${lane.id}/${client.name}`}>
      <h3>{say('inspector.operations')}</h3>
      <ul className="times">
        {newest.map((operation) => (
          <Row key={operation.id} operation={operation} register={register} />
        ))}
      </ul>
    </section>
  );
}

const SIGNS = { open: '…', ok: '✓', fail: '✕', info: '?' } as const;

function Row({ operation, register }: { operation: LabOperationView; register: string }) {
  const { store } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const { id, f, value, call, ret, outcome, mark, event } = operation;
  const what = f === 'read' ? `get ${register}` : `${f === 'add' ? 'add' : `put ${register}`}`;
  const said = f === 'read' ? (outcome === 'ok' ? ` → ${value ?? '∅'}` : '') : ` ${value ?? ''}`;
  return (
    <li data-operation={id}>
      <time>{printTime(call)}</time>
      <button
        type="button"
        className="row mono"
        onClick={() => select(store, { kind: 'event', id: event })}
      >
        <span className={outcome === 'ok' ? 'yes' : 'no'}>{SIGNS[outcome]}</span> {what}
        {said}
        <span className="answer">
          {words.outcome[outcome]}
          {ret !== null && `, ${printMillis(ret - call)}`}
          {mark !== null && `, ${words.mark[mark]}`}
        </span>
      </button>
    </li>
  );
}

/** What the player says of an actor, as rows of a card. */
function fieldRows(fields: ActorAnswer['fields'], none: string) {
  return fields.map(({ name, value, unit, old }) => ({
    name,
    value: print(value, unit, none),
    old: old === undefined ? null : print(old, unit, none),
  }));
}

function print(value: ChartField['value'], unit: ChartField['unit'], none: string): string {
  if (value === null || value === '') return none;
  if (typeof value !== 'number' || unit === undefined) return String(value);
  return unit === 'time' ? printTime(value) : printDuration(value);
}

/** Timers by what the process hears when they ring; the key tells those of one kind apart. */
function duesOf({ timers }: ActorAnswer, say: Say<CardText>) {
  return timers.map(({ at, name, key }) => ({
    key: `${key} ${at}`,
    at,
    text: say('due.timer', { name, key: key.slice(key.lastIndexOf('/') + 1) }),
    tone: 'plain' as const,
  }));
}

/** One line that says what something of a laboratory is now, from what the frame carries. */
function sentenceOf(
  lane: LaneView,
  id: string,
  register: string,
  words: LabInspectorTexts,
): string {
  const [, , name = '', machine] = id.split('/');
  const node = lane.nodes.find((one) => one.name === name);
  if (machine !== undefined) return words.request(machine, name);
  if (node !== undefined) return nodeSentence(node, register, words);
  const beside = `n${name.slice(1)}`;
  if (name.startsWith('w')) return words.watcher(beside);
  if (name.startsWith('r')) return words.roaming;
  const side = lane.nodes.find((one) => one.name === beside)?.side ?? '';
  const kind = name.startsWith('s') ? words.setClient(beside) : words.client(beside);
  return side === '' ? kind : `${kind}, ${words.side(side)}`;
}

function nodeSentence(
  { status, role, term, side, values }: LabNodeView,
  register: string,
  words: LabInspectorTexts,
): string {
  return [
    status === 'running' ? role : words.status[status],
    term === null ? '' : words.term(term),
    side === '' ? '' : words.side(side),
    values.length === 0 ? '' : `${register}=${values.join(' | ')}`,
  ]
    .filter((part) => part !== '')
    .join(', ');
}

/** The word of its chart as the frame tells it; '' = the frame does not. */
function stateOf(lane: LaneView, id: string): string {
  const name = id.slice(lane.id.length + 1);
  const node = lane.nodes.find((one) => one.name === name);
  if (node !== undefined) return node.status === 'running' ? node.role : node.status;
  const client = lane.recent.clients.find((one) => one.name === name);
  if (client === undefined) return '';
  return client.operations.at(-1)?.outcome === 'open' ? 'waiting' : 'idle';
}
