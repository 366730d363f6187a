import { useEffect, useMemo, useRef, useState } from 'react';
import {
  counts,
  FailedMessage,
  type Link,
  useLink,
} from '../../components/scheduler/page/board/FailedMessage';
import { Matrix } from '../../components/scheduler/page/board/Matrix';
import type { Fragment, Wording } from '../../components/scheduler/types';
import type { Diagnosis } from '../../explain/pending/diagnosis';
import { recognise } from '../../explain/pending/failedLine';
import { meaningOf } from '../../explain/pending/knownReasons';
import type { Change } from '../../explain/pending/menders';
import {
  countsReplicas,
  FULL_DUMP,
  sayChange,
  sayFirstStep,
  sayNotes,
  sayRemedy,
  sayReplicas,
  sayUnadvised,
  wantsFullDump,
} from '../../explain/pending/pendingWords';
import type { Remedy } from '../../explain/pending/remedies';
import { useDesk } from './desk';
import { Copyable, MARKS_MOST, MoreButton, Notes, useFirst } from './deskParts';
import type { Summary } from './dumpThread';
import { useWords } from './texts';

const VIEWS = ['message', 'board'] as const;
type View = (typeof VIEWS)[number];

/** The pods of a dump, and for one of them who refuses it and what would help. */
export function DumpView({ summary }: { readonly summary: Summary }) {
  const { diagnosis, picked } = useDesk();
  const [view, setView] = useState<View>('message');
  return (
    <div
      className="wp-columns"
      data-pod={diagnosis?.key}
      aria-busy={picked !== (diagnosis?.key ?? '')}
    >
      <Pods summary={summary} />
      {diagnosis && <Answer key={diagnosis.key} found={diagnosis} view={view} onView={setView} />}
    </div>
  );
}

function Pods({ summary: { pods } }: { readonly summary: Summary }) {
  const { lang, words, answers } = useWords();
  const { picked, pick, diagnosis } = useDesk();
  const [query, setQuery] = useState('');
  const waiting = useMemo(() => pods.filter(({ isWaiting }) => isWaiting), [pods]);
  const isMixed = useMemo(() => new Set(pods.map(({ key }) => key.split('/')[0])).size > 1, [pods]);
  const sought = query.trim().toLowerCase();
  const found = pods.filter(({ key, isWaiting }) =>
    sought === '' ? isWaiting || key === picked || waiting.length === 0 : key.includes(sought),
  );
  const list = useFirst(found, 40);
  return (
    <section className="wp-pods">
      <h2 className="wp-head">{words.waiting(waiting.length, pods.length)}</h2>
      <input
        type="search"
        aria-label={words.find}
        placeholder={words.find}
        spellCheck={false}
        autoComplete="off"
        value={query}
        onChange={({ currentTarget }) => setQuery(currentTarget.value)}
        onKeyDown={({ key }) => key === 'Enter' && found[0] && pick(found[0].key)}
      />
      <ul>
        {list.shown.map(({ key, name, reason, isTooLarge, state: glanced }) => {
          const state = diagnosis?.key === key ? diagnosis.state : glanced;
          return (
            <li key={key}>
              <button type="button" aria-pressed={key === picked} onClick={() => pick(key)}>
                {isMixed && <small className="mono">{key.split('/')[0]}</small>}
                <b className="mono">{name}</b>
                <span>
                  {reason &&
                  reason.id !== 'unknown' &&
                  (state === 'unschedulable' || state === 'refused')
                    ? isTooLarge
                      ? answers.larger
                      : meaningOf(reason, lang).title
                    : state && words.states[state]}
                </span>
              </button>
            </li>
          );
        })}
      </ul>
      {found.length === 0 && <p>{words.noMatch}</p>}
      <MoreButton {...list} />
    </section>
  );
}

function Answer({
  found,
  view,
  onView,
}: {
  readonly found: Diagnosis;
  readonly view: View;
  readonly onView: (view: View) => void;
}) {
  const { lang, words, answers } = useWords();
  const { review, remedies, message, state } = found;
  const link = useLink(review.wording);
  const node =
    link.picked ||
    (message === '' || sayFirstStep(found, lang) ? '' : (remedies[0]?.[0]?.node ?? ''));
  if (review.nodes.length === 0) return <Remarks found={found} />;
  const isTried = ['unschedulable', 'preempts', 'nominated'].includes(state);
  return (
    <>
      <section className="wp-said">
        <div className="wp-head">
          <h2>{isTried ? words.wrote : state === 'refused' ? words.checked : words.would}</h2>
          {message !== '' &&
            VIEWS.map((one) => (
              <button
                key={one}
                type="button"
                aria-pressed={one === view}
                onClick={() => onView(one)}
              >
                {words.views[one]}
              </button>
            ))}
        </div>
        {message === '' && <Remarks found={found} />}
        {view === 'message' && message !== '' ? (
          <Counted wording={review.wording} link={link} node={node} />
        ) : (
          <div className="wp-board">
            {message !== '' && <FailedMessage wording={review.wording} link={link} />}
            {found.gaps.includes('volumes') && (
              <p className="wp-unchecked">
                <b>{answers.withoutVolumes}</b>
              </p>
            )}
            <Matrix review={review} link={link} lang={lang} height={message === '' ? 260 : 300} />
          </div>
        )}
        {message !== '' && <Remarks found={found} />}
      </section>
      <Remedies
        found={found}
        node={node}
        reveals={view === 'message' && message !== '' ? link.picked : ''}
        onPick={link.pick}
      />
    </>
  );
}

interface Linked {
  readonly link: Link;
  /** Whose change is shown. */
  readonly node: string;
}

/** The message, a fragment to a line, each with the nodes that it counts. */
function Counted({ wording, ...linked }: Linked & { readonly wording: Wording }) {
  const end = wording.findLastIndex((one) => typeof one !== 'string' && one.of === 'filter') + 2;
  return (
    <div className="wp-counted">
      <p className="mono" lang="en">
        {String(wording[0])}
      </p>
      {wording
        .slice(0, end)
        .map(
          (piece, i) =>
            typeof piece !== 'string' && (
              <Named
                key={piece.reason}
                fragment={piece}
                mark={String(wording[i + 1])}
                {...linked}
              />
            ),
        )}
      <FailedMessage wording={wording.slice(end)} link={linked.link} />
    </div>
  );
}

const byName = new Intl.Collator('en', { numeric: true }).compare;

function Named({
  fragment,
  mark,
  link,
  node,
}: Linked & { readonly fragment: Fragment; readonly mark: string }) {
  const { lang } = useWords();
  const { text, reason, nodes } = fragment;
  const list = useFirst(
    useMemo(() => nodes.toSorted(byName), [nodes]),
    MARKS_MOST,
  );
  const isOpen = link.pressed === fragment;
  const { title, advice } = meaningOf(recognise(reason), lang);
  const shown = list.rest.includes(node) ? list.shown.with(-1, node) : list.shown;
  return (
    <div className="wp-fragment">
      <button
        type="button"
        className="mono"
        lang="en"
        aria-expanded={isOpen}
        onClick={() => link.press(isOpen ? null : fragment)}
      >
        <b>{text.slice(0, -reason.length)}</b>
        {reason}
        {mark}
      </button>
      {isOpen && (
        <p>
          <b>{title}.</b> {advice}
        </p>
      )}
      <div className="wp-marks">
        {shown.map((name) => (
          <button
            key={name}
            type="button"
            className="mono"
            title={name}
            data-node={name}
            data-lit={
              link.lit === fragment || (link.lit?.of === 'preemption' && counts(link.lit, name))
            }
            aria-pressed={name === node}
            onClick={() => link.pick(name)}
          >
            {shortName(name)}
          </button>
        ))}
        <MoreButton {...list} />
      </div>
    </div>
  );
}

/** Names of one pool differ at their ends, those of one network before their domain. */
function shortName(name: string): string {
  const host = name.length > 20 ? name.replace(/\.[a-z].*/, '') : name;
  return host.length > 20 ? `${host.slice(0, 8)}…${host.slice(-11)}` : host;
}

function Remarks({ found }: { readonly found: Diagnosis }) {
  const { lang, words, answers } = useWords();
  const { replicas, paste } = useDesk();
  const { recorded, review } = found;
  const hasNodes = review.nodes.length > 0;
  return (
    <div className="wp-notes">
      {countsReplicas(found) && (
        <p data-replicas={replicas?.count}>
          <b>{replicas ? sayReplicas(replicas, lang) : words.counting}</b>{' '}
          {replicas?.next && replicas.count > 0 && (
            <>
              {answers.next} <code lang="en">{replicas.next.message}</code>{' '}
              {replicas.next.remedy &&
                answers.one(replicas.next.remedy.node, sayRemedy(replicas.next.remedy, lang))}
            </>
          )}
        </p>
      )}
      {recorded && (
        <p data-differs={recorded.differs}>
          {hasNodes && answers.differs[recorded.differs]}{' '}
          {recorded.differs !== 'no' && <code lang="en">{recorded.message}</code>}{' '}
          {!hasNodes && (
            <button type="button" className="link" onClick={() => paste(recorded.message)}>
              {words.explainThis}
            </button>
          )}
        </p>
      )}
      <Notes notes={sayNotes(found, lang)} />
      {wantsFullDump(found) && <Copyable lines={[FULL_DUMP]} />}
    </div>
  );
}

function Remedies({
  found,
  node,
  reveals,
  onPick,
}: {
  readonly found: Diagnosis;
  /** A node whose card is brought into view: on a phone it stands far below the names. */
  readonly reveals: string;
  readonly node: string;
  readonly onPick: (node: string) => void;
}) {
  const { lang, words } = useWords();
  const { remedies: rows, feasible, review } = found;
  const step = sayFirstStep(found, lang);
  const unadvised = sayUnadvised(found, lang);
  const list = useFirst(rows, 7);
  const card = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (reveals !== '') card.current?.scrollIntoView({ block: 'nearest' });
  }, [reveals]);
  const own = rows.flat().find((one) => one.node === node);
  return (
    <section className="wp-remedies">
      {step && (
        <>
          <h2 className="wp-head">{words.first}</h2>
          <div className="wp-card wp-first">
            <div className="wp-step">
              <h3>{step.title}</h3>
              <p>{step.about}</p>
              {step.lines.length > 0 && <Copyable lines={step.lines} />}
            </div>
          </div>
        </>
      )}
      <h2 className="wp-head">{step && found.cause ? words.around : words.smallest}</h2>
      <div aria-live="polite" ref={card}>
        {own ? (
          <Card remedy={own} />
        ) : unadvised ? (
          <p>{unadvised}</p>
        ) : rows.length === 0 ? (
          <p>{feasible.length < review.nodes.length ? words.asking : words.allTake}</p>
        ) : (
          node !== '' && <p className="wp-card">{words.noChange(node)}</p>
        )}
      </div>
      <ul>
        {list.shown.map(
          ([first, ...others]) =>
            first && (
              <li key={first.node}>
                <button
                  type="button"
                  aria-pressed={[first, ...others].some((one) => one === own)}
                  onClick={() => onPick(first.node)}
                >
                  <span className="mono">
                    {shortName(first.node)}
                    {others.length > 0 && ` +${others.length}`}
                  </span>
                  {sayRemedy(first, lang)}
                </button>
              </li>
            ),
        )}
        {list.rest.length > 0 && (
          <li>
            <button type="button" onClick={list.grow}>
              <span className="mono">{words.more(list.rest.flat().length)}</span>
              {words.larger}
            </button>
          </li>
        )}
      </ul>
    </section>
  );
}

function Card({ remedy }: { readonly remedy: Remedy }) {
  const { lang, words } = useWords();
  const { node, changes, instead, stuck } = remedy;
  const told = (list: readonly Change[]) =>
    [...list.entries()].map(([place, one]) => <Step key={place} change={one} />);
  return (
    <div className="wp-card" data-remedy={node}>
      <p className="mono">{node}</p>
      {stuck && <h3>{sayRemedy(remedy, lang)}</h3>}
      {told(changes)}
      {instead.length > 0 && (
        <details>
          <summary>{`${words.or}: ${sayRemedy({ ...remedy, changes: instead }, lang)}`}</summary>
          {told(instead)}
        </details>
      )}
    </div>
  );
}

function Step({ change }: { readonly change: Change }) {
  const { lang } = useWords();
  const [title, about] = sayChange(change, lang);
  const [used = 0, all = 0, request = 0] = ['used', 'allocatable', 'request'].map((name) =>
    Number(change.values[name] ?? 0),
  );
  const free = Math.max(0, all - used);
  return (
    <div className="wp-step">
      <h3>{title}</h3>
      <p>{about}</p>
      {request > 0 && (
        <div className="wp-room" aria-hidden="true">
          {Object.entries({ used, free, over: request - free }).map(
            ([part, size]) =>
              size > 0 && (
                <i
                  key={part}
                  data-share={part}
                  style={{ width: `${(100 * size) / (used + request)}%` }}
                />
              ),
          )}
        </div>
      )}
      <Copyable lines={[...change.diff, ...change.commands]} />
    </div>
  );
}
