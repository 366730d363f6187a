import { memberOf, membersOf, networkOf } from '../../../store/selectors';
import { useAnswer, useChart, useIsStill, useMoment } from '../../../ui/asking';
import {
  CardHead,
  type DueRow,
  Fields,
  RawState,
  Recent,
  StateLine,
  useFire,
  WhatNext,
  Why,
} from '../../../ui/card';
import { type CardText, useCardSay } from '../../../ui/cardWords';
import type { Say } from '../../../ui/i18n';
import { part } from '../../../ui/later';
import { printDuration, printTime } from '../../../ui/narration';
import { useOrreryState } from '../../../ui/orrery';
import type { MemberView } from '../types';
import { appearanceOf, roleSentence } from './memberWords';

// Brings the layout library along.
const StatechartFigure = part(() => import('../../../ui/chart/Statechart'));

/** Everything the simulation knows about one etcd member at this instant. */
export default function MemberCard({ id }: { id: string }) {
  const say = useCardSay();
  const member = useOrreryState(({ instant }) => memberOf(instant.objects, id));
  return member === null ? (
    <p className="hint">{say('inspector.gone')}</p>
  ) : (
    <Known member={member} />
  );
}

function Known({ member }: { member: MemberView }) {
  const say = useCardSay();
  const network = useOrreryState(({ instant }) => networkOf(instant.objects));
  const lang = useOrreryState(({ view }) => view.lang);
  const isLed = useOrreryState(({ instant }) => membersOf(instant.objects).some(leads));
  const isStill = useIsStill();
  const chart = useChart(member.id, `${member.status} ${member.role}`);
  const fire = useFire(member.name);
  const role = <StateLine role={member.role} />;
  return (
    <article data-entity={member.id} data-state={appearanceOf(member)}>
      <CardHead
        glyph={appearanceOf(member)}
        name={member.id}
        sentence={roleSentence(member, network)[lang]}
      />
      {chart === null ? (
        role
      ) : (
        <StatechartFigure
          key={member.id}
          chart={chart}
          lang={lang}
          isStill={isStill}
          onFire={fire}
          meanwhile={role}
        />
      )}
      <MemberFields member={member} />
      <Why selection={isLed || member.exit !== '' || member.isEmpty ? member.id : 'leader'} />
      <Ballots member={member} />
      <ProgressTable member={member} />
      {member.status !== 'stopped' && (
        <WhatNext dues={duesOf(member, say)} chart={chart} onFire={fire} />
      )}
      <Recent entity={member.id} />
      <RawState entity={member.id} />
    </article>
  );
}

function duesOf(member: MemberView, say: Say<CardText>): readonly DueRow[] {
  return dueOf(member).map(({ at, text, values, tone }) => ({
    key: `${text} ${at}`,
    at,
    text: say(text, values),
    tone,
  }));
}

function leads({ role, status }: MemberView): boolean {
  return role === 'leader' && status === 'running';
}

/** What a member remembers; what the newest event changed is told with its old value, the rest stays quiet. */
function MemberFields({ member }: { member: MemberView }) {
  const say = useCardSay();
  const isStill = useIsStill();
  const moment = useMoment();
  const hasEvent = useOrreryState(({ instant }) => instant.event !== null);
  const ask = isStill && hasEvent ? { entity: member.id } : null;
  const answer = useAnswer('before', ask, `${moment} ${member.id}`);
  const before = isStill && answer?.kind === 'member' ? answer : null;
  return (
    <section>
      <h3>{say('inspector.fields')}</h3>
      <Fields
        rows={memberFields(member, before, say('inspector.none')).map(({ label, value, old }) => ({
          name: say(label),
          value,
          old,
        }))}
      />
    </section>
  );
}

/** A field of a member as text, so that two moments can be compared. */
interface Field {
  readonly label: CardText;
  readonly value: string;
  /** What it was before the newest event; null = the same, or not known. */
  readonly old: string | null;
}

/** Compared with the member before the newest event, when that is known. */
export function memberFields(
  member: MemberView,
  before: MemberView | null,
  none: string,
): readonly Field[] {
  const was = before === null ? null : valuesOf(before, none);
  return valuesOf(member, none).map(([label, value], i) => {
    const old = was?.[i]?.[1] ?? value;
    return { label, value, old: old === value ? null : old };
  });
}

function valuesOf(member: MemberView, none: string): readonly (readonly [CardText, string])[] {
  const { term, vote, commit, applied, last, lastTerm, lead, durable, timer } = member;
  return [
    ['inspector.term', String(term)],
    ['inspector.vote', vote ?? none],
    ['inspector.commit', String(commit)],
    ['inspector.applied', String(applied)],
    ['inspector.last', `${last} (T${lastTerm})`],
    ['inspector.lead', lead ?? none],
    ['inspector.durable', String(durable)],
    ['inspector.timer', timer === null ? none : printTime(timer.dueAt)],
  ];
}

/** Who has voted for a candidate, and who has not. */
function Ballots({ member }: { member: MemberView }) {
  const say = useCardSay();
  if (member.ballots.length === 0) return null;
  const term = member.role === 'precandidate' ? member.term + 1 : member.term;
  return (
    <section>
      <h3>{say('inspector.ballots', { term })}</h3>
      <ul className="verdicts">
        {member.ballots.map((ballot) => (
          <li key={ballot.from}>
            <Verdict granted={ballot.granted} />
            <b>{ballot.from}</b>
            <span>{ballot.because}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Verdict({ granted }: { granted: boolean }) {
  const say = useCardSay();
  return (
    <span className={granted ? 'yes' : 'no'}>
      <span aria-hidden="true">{granted ? '✓' : '✕'}</span>
      <span className="unseen">{say(granted ? 'inspector.yes' : 'inspector.no')}</span>
    </span>
  );
}

function ProgressTable({ member }: { member: MemberView }) {
  const say = useCardSay();
  if (member.progress.length === 0) return null;
  return (
    <section>
      <h3 id="progress-title">{say('inspector.progress')}</h3>
      <table className="small" aria-labelledby="progress-title">
        <thead>
          <tr>
            <th scope="col">{say('inspector.member')}</th>
            <th scope="col">{say('inspector.match')}</th>
            <th scope="col">{say('inspector.nextIndex')}</th>
            <th scope="col">{say('inspector.progressState')}</th>
            <th scope="col">{say('inspector.heard')}</th>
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
                <Verdict granted={peer.recentActive} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

interface Due {
  readonly at: number;
  readonly text: CardText;
  readonly values: Readonly<Record<string, string | number>>;
  /** What goes wrong if nothing comes in between. */
  readonly tone: 'plain' | 'warn';
}

/** What a member will do by itself if nothing reaches it before: its timers, in the order they ring. */
export function dueOf(member: MemberView): readonly Due[] {
  if (member.status !== 'running') return [];
  return [
    heartbeat(member),
    quorumCheck(member),
    election(member),
    sync(member),
    ...requests(member),
  ]
    .filter((due) => due !== null)
    .sort((one, other) => one.at - other.at);
}

function heartbeat({ heartbeatDueAt, progress }: MemberView): Due | null {
  if (heartbeatDueAt === null) return null;
  const peers = progress.map(({ name }) => name).join(', ');
  return peers === ''
    ? { at: heartbeatDueAt, text: 'due.heartbeatAll', values: {}, tone: 'plain' }
    : { at: heartbeatDueAt, text: 'due.heartbeat', values: { peers }, tone: 'plain' };
}

function quorumCheck({ quorumCheck }: MemberView): Due | null {
  if (quorumCheck === null) return null;
  const { dueAt, active, needed, passing } = quorumCheck;
  const values = { active: active.length, needed };
  return passing
    ? { at: dueAt, text: 'due.quorumPass', values, tone: 'plain' }
    : { at: dueAt, text: 'due.quorumFail', values, tone: 'warn' };
}

function election({ timer }: MemberView): Due | null {
  if (timer === null) return null;
  const timeout = printDuration(timer.timeout);
  return { at: timer.dueAt, text: 'due.election', values: { timeout }, tone: 'plain' };
}

function sync({ syncingUntil }: MemberView): Due | null {
  return syncingUntil === null
    ? null
    : { at: syncingUntil, text: 'due.sync', values: {}, tone: 'plain' };
}

function requests({ waiting }: MemberView): Due[] {
  return waiting.map(({ label, dueAt }) => ({
    at: dueAt,
    text: 'due.request',
    values: { label },
    tone: 'warn',
  }));
}
