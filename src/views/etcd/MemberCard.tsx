/** Inspector card for an etcd member. */

import { lazyComponent } from '../../hooks/lazyModule';
import { useChart, useIsPaused } from '../../hooks/queryHooks';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useRunQuery } from '../../hooks/useRunQuery';
import { useSize } from '../../hooks/useSize';
import type { Translate } from '../../hooks/useTexts';
import type { MemberView } from '../../sim/control-plane/etcd/viewTypes';
import { findMember, findNetwork, getMembers } from '../../store/selectors';
import { formatFactDuration, formatRunTime } from '../../worker/lessons/narration';
import { type CardLabelKey, useCardTranslate } from '../cards/cardLabels';
import {
  CardHead,
  Fields,
  Fold,
  RawState,
  RecentEvents,
  StateLine,
  type TimerRow,
  useFireEvent,
  WhatNext,
} from '../cards/cardParts';
import { RunningChart } from '../charts/folded/RunningChart';
import { MemberIcon } from './MemberIcon';
import { describeMemberRole, getMemberAppearance } from './memberDescription';
import { getShownName } from './raftWorld';

// Loaded lazily because it pulls in the layout library.
const StatechartFigure = lazyComponent(() => import('../../viz/statechart/Statechart'));

const MAIN_FIELD_COUNT = 4;
const ROLES_SIZE = { width: 320, height: 256 };

/** Shows a member's full state at the cursor. */
export default function MemberCard({ id }: { id: string }) {
  const t = useCardTranslate();
  const member = useOrreryState(({ instant }) => findMember(instant.objects, id));
  const withPeerNames = usePeerNames();
  return member === null ? (
    <p className="hint">{t('inspector.gone')}</p>
  ) : (
    <MemberDetails member={withPeerNames(member)} />
  );
}

/** Returns a function that makes a member's view call its peers by the names that the user gave them. */
function usePeerNames(): (member: MemberView) => MemberView {
  const { store } = useOrrery();
  const members = getMembers(store.getState().instant.objects);
  const show = (name: string) => getShownName({ members }, name);
  return (member) => ({
    ...member,
    vote: member.vote && show(member.vote),
    lead: member.lead && show(member.lead),
    ballots: member.ballots.map((ballot) => ({ ...ballot, from: show(ballot.from) })),
    progress: member.progress.map((peer) => ({ ...peer, name: show(peer.name) })),
  });
}

function MemberDetails({ member }: { member: MemberView }) {
  const t = useCardTranslate();
  const network = useOrreryState(({ instant }) => findNetwork(instant.objects));
  const lang = useOrreryState(({ view }) => view.lang);
  const isPaused = useIsPaused();
  const chart = useChart(member.id, `${member.status} ${member.role}`);
  const fire = useFireEvent(member.name);
  const fields = useMemberFields(member);
  const stateLine = <StateLine role={member.role} />;
  return (
    <article data-entity={member.id} data-state={getMemberAppearance(member)}>
      <CardHead
        glyph={
          <MemberIcon
            name={member.givenName ?? member.name}
            appearance={getMemberAppearance(member)}
          />
        }
        name={t('inspector.memberTitle', { name: member.givenName ?? member.name })}
        sentence={describeMemberRole(member, network)[lang]}
      />
      {member.exit !== '' && (
        <section data-exit>
          <h3>{t('inspector.exit')}</h3>
          <p className="mono" lang="en">
            {member.exit}
          </p>
        </section>
      )}
      <MemberRoles name={member.name} />
      <Fields rows={fields.slice(0, MAIN_FIELD_COUNT)} />
      {member.term === 1 && member.lead !== null && (
        <p className="hint">{t('inspector.firstTerm')}</p>
      )}
      <Fold title={t('inspector.details')}>
        <Fields rows={fields.slice(MAIN_FIELD_COUNT)} />
        <Ballots member={member} />
        <ProgressTable member={member} />
      </Fold>
      <Fold title={t('inspector.chart')}>
        {chart === null ? (
          stateLine
        ) : (
          <StatechartFigure
            key={member.id}
            chart={chart}
            lang={lang}
            isPaused={isPaused}
            onFire={fire}
            fallback={stateLine}
          />
        )}
      </Fold>
      {member.status !== 'stopped' && (
        <WhatNext timers={toTimerRows(member, t)} chart={chart} onFire={fire} />
      )}
      <RecentEvents entity={member.id} />
      <RawState entity={member.id} />
    </article>
  );
}

function MemberRoles({ name }: { readonly name: string }) {
  const [ref, box] = useSize<HTMLDivElement>();
  const instant = useOrreryState((state) => state.instant);
  const size = { ...ROLES_SIZE, width: box?.width || ROLES_SIZE.width };
  return (
    <div ref={ref} className="card-diagram">
      <RunningChart machine="raft" member={name} instant={instant} size={size} variant="study" />
    </div>
  );
}

function toTimerRows(member: MemberView, t: Translate<CardLabelKey>): readonly TimerRow[] {
  return listPendingTimers(member).map(({ at, text, values, tone }) => ({
    key: `${text} ${at}`,
    at,
    text: t(text, values),
    tone,
  }));
}

/** Lists a member's fields. Those that the latest event changed also show their old value. */
function useMemberFields(member: MemberView) {
  const t = useCardTranslate();
  const isPaused = useIsPaused();
  const hasEvent = useOrreryState(({ instant }) => instant.event !== null);
  const query = isPaused && hasEvent ? { entity: member.id } : null;
  const answer = useRunQuery('before', query).data;
  const withPeerNames = usePeerNames();
  const before = isPaused && answer?.kind === 'member' ? withPeerNames(answer) : null;
  return getMemberFields(member, before, t('inspector.none')).map((field) => ({
    ...field,
    name: t(field.label),
  }));
}

/** A member field as text, so that two instants can be compared. */
interface MemberField {
  readonly label: CardLabelKey;
  readonly value: string;
  /** The value before the latest event; null if it is unchanged or unknown. */
  readonly previousValue: string | null;
}

/** Returns a member's fields, compared with its state before the latest event if that is known. */
export function getMemberFields(
  member: MemberView,
  before: MemberView | null,
  none: string,
): readonly MemberField[] {
  const previous = before === null ? null : formatFieldValues(before, none);
  return formatFieldValues(member, none).map(([label, value], i) => {
    const old = previous?.[i]?.[1] ?? value;
    return { label, value, previousValue: old === value ? null : old };
  });
}

function formatFieldValues(
  member: MemberView,
  none: string,
): readonly (readonly [CardLabelKey, string])[] {
  const { term, vote, commit, applied, last, lastTerm, lead, durable, timer } = member;
  return [
    ['inspector.term', String(term)],
    ['inspector.vote', vote ?? none],
    ['inspector.commit', String(commit)],
    ['inspector.applied', String(applied)],
    ['inspector.last', `${last} (T${lastTerm})`],
    ['inspector.lead', lead ?? none],
    ['inspector.durable', String(durable)],
    ['inspector.timer', timer === null ? none : formatRunTime(timer.dueAt)],
  ];
}

/** Lists the votes granted to and denied to a candidate. */
function Ballots({ member }: { member: MemberView }) {
  const t = useCardTranslate();
  if (member.ballots.length === 0) return null;
  const term = member.role === 'precandidate' ? member.term + 1 : member.term;
  return (
    <section>
      <h3>{t('inspector.ballots', { term })}</h3>
      <ul className="verdicts">
        {member.ballots.map((ballot) => (
          <li key={ballot.from}>
            <Outcome granted={ballot.granted} />
            <b>{ballot.from}</b>
            <span>{ballot.because}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Outcome({ granted }: { granted: boolean }) {
  const t = useCardTranslate();
  return (
    <span className={granted ? 'yes' : 'no'}>
      <span aria-hidden="true">{granted ? '✓' : '✕'}</span>
      <span className="sr-only">{t(granted ? 'inspector.yes' : 'inspector.no')}</span>
    </span>
  );
}

function ProgressTable({ member }: { member: MemberView }) {
  const t = useCardTranslate();
  if (member.progress.length === 0) return null;
  return (
    <section>
      <h3 id="progress-title">{t('inspector.progress')}</h3>
      <table className="small" aria-labelledby="progress-title">
        <thead>
          <tr>
            <th scope="col">{t('inspector.member')}</th>
            <th scope="col">{t('inspector.match')}</th>
            <th scope="col">{t('inspector.nextIndex')}</th>
            <th scope="col">{t('inspector.progressState')}</th>
            <th scope="col">{t('inspector.heard')}</th>
          </tr>
        </thead>
        <tbody>
          {member.progress.map((peer) => (
            <tr key={peer.name}>
              <th scope="row">{peer.name}</th>
              <td>{peer.match}</td>
              <td>{peer.next}</td>
              <td>{peer.paused ? `${peer.state}, paused` : peer.state}</td>
              <td>
                <Outcome granted={peer.recentActive} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

interface PendingTimer {
  readonly at: number;
  readonly text: CardLabelKey;
  readonly values: Readonly<Record<string, string | number>>;
  /** `warn` marks something that will fail unless another event comes first. */
  readonly tone: 'plain' | 'warn';
}

/** Returns what a member will do if no message reaches it first: its timers, in firing order. */
export function listPendingTimers(member: MemberView): readonly PendingTimer[] {
  if (member.status !== 'running') return [];
  return [
    getHeartbeatTimer(member),
    getQuorumCheckTimer(member),
    getElectionTimer(member),
    getSyncTimer(member),
    ...getRequestTimers(member),
  ]
    .filter((timer) => timer !== null)
    .sort((a, b) => a.at - b.at);
}

function getHeartbeatTimer({ heartbeatDueAt, progress }: MemberView): PendingTimer | null {
  if (heartbeatDueAt === null) return null;
  const peers = progress.map(({ name }) => name).join(', ');
  return peers === ''
    ? { at: heartbeatDueAt, text: 'due.heartbeatAll', values: {}, tone: 'plain' }
    : { at: heartbeatDueAt, text: 'due.heartbeat', values: { peers }, tone: 'plain' };
}

function getQuorumCheckTimer({ quorumCheck }: MemberView): PendingTimer | null {
  if (quorumCheck === null) return null;
  const { dueAt, active, needed, passing } = quorumCheck;
  const values = { active: active.length, needed };
  return passing
    ? { at: dueAt, text: 'due.quorumPass', values, tone: 'plain' }
    : { at: dueAt, text: 'due.quorumFail', values, tone: 'warn' };
}

function getElectionTimer({ timer }: MemberView): PendingTimer | null {
  if (timer === null) return null;
  const timeout = formatFactDuration(timer.timeout);
  return { at: timer.dueAt, text: 'due.election', values: { timeout }, tone: 'plain' };
}

function getSyncTimer({ syncingUntil }: MemberView): PendingTimer | null {
  return syncingUntil === null
    ? null
    : { at: syncingUntil, text: 'due.sync', values: {}, tone: 'plain' };
}

function getRequestTimers({ waiting }: MemberView): PendingTimer[] {
  return waiting.map(({ label, dueAt }) => ({
    at: dueAt,
    text: 'due.request',
    values: { label },
    tone: 'warn',
  }));
}
