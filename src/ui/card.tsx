import { type ReactNode, useCallback, useState } from 'react';
import type { Process } from '../actions/definition';
import type { ChartTransitionView, ChartView, EventView } from '../components/contract';
import type { Appearance } from '../components/etcd/types';
import type { ViewObject } from '../components/viewObject';
import { recentEvents } from '../store/selectors';
import { select } from '../store/store';
import { useAnswer, useIsStill, useMoment } from './asking';
import { texts } from './cardTexts';
import { useCardSay } from './cardWords';
import { part } from './later';
import { printTime } from './narration';
import { useOrrery, useOrreryState } from './orrery';
import { useCopy } from './useCopy';

/** The few forms that all cards are made of. */

type ProcessView = Extract<ViewObject, Process>;

/**
 * The card of a process as every frame shows it: whether it runs, what its component has to tell, and what happened
 * there last.
 */
export function ProcessCard<K extends ProcessView['kind']>(props: {
  readonly id: string;
  readonly kind: K;
  /** What it does besides running; '' = nothing. */
  readonly sentence: (view: Extract<ProcessView, { readonly kind: K }>) => string;
  readonly children: (view: Extract<ProcessView, { readonly kind: K }>) => ReactNode;
}) {
  const { id, kind, sentence, children } = props;
  const say = useCardSay();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const found = useOrreryState(({ instant }) => instant.objects.get(id));
  if (found?.kind !== kind) return <p className="hint">{say('inspector.gone')}</p>;
  const view = found as Extract<ProcessView, { readonly kind: K }>; // by its kind
  const does = view.status === 'running' ? sentence(view) : '';
  return (
    <article data-entity={id}>
      <CardHead glyph={null} name={id} sentence={does || words.status[view.status]} />
      {children(view)}
      <Recent entity={id} />
    </article>
  );
}

export function CardHead(props: { glyph: Appearance | null; name: string; sentence: string }) {
  return (
    <header className={props.glyph === null ? 'card-head plain' : 'card-head'}>
      {props.glyph !== null && <RoleGlyph appearance={props.glyph} />}
      <h2 className="mono">{props.name}</h2>
      <p>{props.sentence}</p>
    </header>
  );
}

interface FieldRow {
  readonly name: string;
  readonly value: string;
  /** Who is meant by it: a click selects them. */
  readonly to?: string;
  /** What it was before; absent or null = nothing changed. */
  readonly old?: string | null;
}

/** Name and value in two columns of pairs, values verbatim; `isWide` = one pair in a row, for long names; what has changed has a dot and its old value. */
export function Fields({ rows, isWide = false }: { rows: readonly FieldRow[]; isWide?: boolean }) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  return (
    <dl className={isWide ? 'fields wide' : 'fields'}>
      {rows.map(({ name, value, to = '', old = null }) => (
        <div key={name} className={old === null ? '' : 'changed'} data-field={name}>
          <dt>
            {name}
            {old !== null && <span className="unseen"> ({words.changed})</span>}
          </dt>
          <dd>
            {old !== null && <span className="old">{old} → </span>}
            {to === '' ? value : <EntityLink id={to}>{value}</EntityLink>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** A name that selects whom it means. */
export function EntityLink({ id, children }: { id: string; children: ReactNode }) {
  const { store } = useOrrery();
  return (
    <button
      type="button"
      className="link mono"
      onClick={() => select(store, { kind: 'entity', id })}
    >
      {children}
    </button>
  );
}

/** Links in a row. */
export function EntityLinks({ ids }: { ids: readonly string[] }) {
  return (
    <ul className="plain chips">
      {ids.map((id) => (
        <li key={id}>
          <EntityLink id={id}>{id}</EntityLink>
        </li>
      ))}
    </ul>
  );
}

/** The shapes of experience.md §7: role by form, colour only repeats it. Decorative: words stand beside it. */
function RoleGlyph({ appearance, size = 24 }: { appearance: Appearance; size?: number }) {
  return (
    <svg
      className={`glyph glyph-${appearance}`}
      width={size}
      height={size}
      viewBox="0 0 24 24"
      aria-hidden="true"
    >
      {appearance === 'leader' && <circle className="ring" cx="12" cy="12" r="10.5" />}
      <circle className="body" cx="12" cy="12" r="7" />
      {appearance === 'candidate' && <path className="fill" d="M12 5a7 7 0 0 0 0 14z" />}
      {appearance === 'learner' && <circle className="fill" cx="12" cy="12" r="2.5" />}
      {appearance === 'stopped' && <path className="cross" d="M5 5l14 14M19 5L5 19" />}
    </svg>
  );
}

/** The active state in a word, where the chart is not there yet. */
export function StateLine({ role }: { role: string }) {
  const say = useCardSay();
  return (
    <p className="states">
      <span className="unseen">{say('inspector.state')}: </span>
      <span className="state mono">{role}</span>
    </p>
  );
}

/** Events by time, each a way to its own card. */
export function EventLinks({ events }: { events: readonly EventView[] }) {
  const { store } = useOrrery();
  return (
    <ul className="times">
      {events.map(({ id, at, label }) => (
        <li key={id}>
          <time>{printTime(at)}</time>
          <button
            type="button"
            className="row mono"
            data-event={id}
            onClick={() => select(store, { kind: 'event', id })}
          >
            {label}
          </button>
        </li>
      ))}
    </ul>
  );
}

const count = 6;

/** The newest events of one entity; each leads to its verbatim body. */
export function Recent({ entity }: { entity: string }) {
  const say = useCardSay();
  const timeline = useOrreryState(({ run }) => run?.timeline ?? null);
  const event = useOrreryState(({ instant }) => instant.event);
  if (timeline === null) return null;
  const events = recentEvents(timeline, entity, { event }, count);
  if (events.length === 0) return null;
  return (
    <section>
      <h3>{say('inspector.recent')}</h3>
      <EventLinks events={events} />
    </section>
  );
}

// Its sentences are fetched with the first thing that is selected.
const WhyCard = part(() => import('./WhyCard'));

/** The why of a selection, where it is known. */
export function Why({ selection, title }: { selection: string; title?: string }) {
  return <WhyCard selection={selection} {...(title !== undefined && { title })} />;
}

export interface DueRow {
  readonly key: string;
  readonly at: number;
  readonly text: string;
  readonly tone: 'plain' | 'warn';
}

interface NextProps {
  /** Timers in the order in which they ring. */
  readonly dues: readonly DueRow[];
  /** null while it is not known. */
  readonly chart: ChartView | null;
  onFire(event: string): void;
}

/** What comes by itself, and what could come: timers in their order, transitions that nothing forbids. */
export function WhatNext({ dues, chart, onFire }: NextProps) {
  const say = useCardSay();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const isStill = useIsStill();
  const possible = isStill ? (chart?.transitions.filter(({ enabled }) => enabled) ?? []) : [];
  return (
    <>
      <section>
        <h3>{say('inspector.next')}</h3>
        {dues.length === 0 ? (
          <p>{say('inspector.nothingDue')}</p>
        ) : (
          <ul className="times">
            {dues.map((due) => (
              <li key={due.key} className={due.tone}>
                <time>{printTime(due.at)}</time>
                <span>{due.text}</span>
              </li>
            ))}
          </ul>
        )}
      </section>
      {possible.length > 0 && (
        <section>
          <h3>{words.possible}</h3>
          <ul className="possible">
            {possible.map((transition) => (
              <Possible key={transition.id} transition={transition} onFire={onFire} />
            ))}
          </ul>
          {possible.some(({ fireable }) => fireable) && <p>{words.forks}</p>}
        </section>
      )}
    </>
  );
}

function Possible(props: {
  readonly transition: ChartTransitionView;
  readonly onFire: NextProps['onFire'];
}) {
  const { event, target, fireable, needs = 'message' } = props.transition;
  const words = texts[useOrreryState(({ view }) => view.lang)];
  return (
    <li data-possible={event}>
      <span className="mono">
        {event} <span className="answer">→ {target}</span>
      </span>
      {fireable ? (
        <button
          type="button"
          className="btn"
          aria-label={words.fireEvent(event, target)}
          onClick={() => props.onFire(event)}
        >
          {words.fire}
        </button>
      ) : (
        <span>{words.comesWith[needs]}</span>
      )}
    </li>
  );
}

/** Sets an event of a chart off at the instant on screen, on a branch of its own. `target` = member or `lab/…`. */
export function useFire(target: string): (event: string) => void {
  const { session } = useOrrery();
  return useCallback(
    (event) => void session.act([{ do: 'fire', target, event }]),
    [session, target],
  );
}

/** Everything the running machine holds, as it is; asked for only when somebody opens it. */
export function RawState({ entity }: { entity: string }) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const [isOpen, setOpen] = useState(false);
  const [copied, copy] = useCopy();
  const isStill = useIsStill();
  const moment = useMoment();
  const answer = useAnswer(
    'snapshot',
    isOpen && isStill ? { entity } : null,
    `${moment} ${entity}`,
  );
  const json = answer == null ? null : JSON.stringify(answer, null, 2);
  return (
    <details className="raw" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{words.raw}</summary>
      {json === null ? (
        <p aria-busy="true">{words.loading}</p>
      ) : (
        <>
          <button type="button" className="btn" onClick={() => copy(json)}>
            {copied === 'copied' ? words.copied : words.copy}
          </button>
          {copied === 'failed' && <p role="alert">{words.notCopied}</p>}
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
          <pre lang="en" tabIndex={0} data-raw={entity}>
            {json}
          </pre>
        </>
      )}
    </details>
  );
}
