import { majorityOf, membersOf, votersOf } from '../../../store/selectors';
import { CardHead, Fields, Why } from '../../../ui/card';
import { useCardSay } from '../../../ui/cardWords';
import { useOrreryState } from '../../../ui/orrery';
import type { LogCell, MemberView } from '../types';

/** One log entry of one member, and who else holds it: the reason why it is or is not committed. */
export default function EntryCard({ member, index }: { member: MemberView; index: number }) {
  const say = useCardSay();
  const entry = entryOf(member, index);
  const title = say('entry.title', { index });
  const sentence = say('entry.ofMember', { member: member.id });
  if (entry === null) {
    return (
      <article data-entity={member.id}>
        <CardHead glyph={null} name={title} sentence={sentence} />
        <p>{say('entry.gone', { index })}</p>
      </article>
    );
  }
  const isCommitted = index <= member.commit;
  return (
    <article data-entity={member.id} data-cell={`${member.name}/${index}`}>
      <CardHead glyph={null} name={title} sentence={sentence} />
      <section>
        <Fields
          rows={[
            { name: say('inspector.term'), value: String(entry.term) },
            { name: say('entry.kind'), value: say(`entry.kind.${entry.kind}`) },
            {
              name: say('entry.says'),
              value: entry.label === '' ? say('inspector.none') : entry.label,
            },
          ]}
        />
      </section>
      <section>
        <h3>{say('entry.status')}</h3>
        <ul className="plain">
          <li>{say(isCommitted ? 'entry.committed' : 'entry.notCommitted')}</li>
          <li>{say(index <= member.applied ? 'entry.applied' : 'entry.notApplied')}</li>
          <li>{say(index <= member.durable ? 'entry.durable' : 'entry.notDurable')}</li>
        </ul>
      </section>
      <HolderList entry={entry} isCommitted={isCommitted} />
      <Why selection={`${member.id}/${index}`} />
    </article>
  );
}

function HolderList({ entry, isCommitted }: { entry: LogCell; isCommitted: boolean }) {
  const say = useCardSay();
  const objects = useOrreryState(({ instant }) => instant.objects);
  const { holders, count, total, needed } = holdersOf(entry, membersOf(objects));
  return (
    <section>
      <h3>{say('entry.holders', { index: entry.index })}</h3>
      <ul className="verdicts">
        {holders.map((holder) => (
          <HolderRow key={holder.name} holder={holder} />
        ))}
      </ul>
      <p className="sum">
        {isCommitted
          ? say('entry.sumCommitted', { count, total })
          : say('entry.sum', { count, total, needed })}
      </p>
    </section>
  );
}

function HolderRow({ holder: { name, holding } }: { holder: Holder }) {
  const say = useCardSay();
  const holds = holding.kind === 'same' || holding.kind === 'compacted';
  const term = 'term' in holding ? holding.term : 0;
  return (
    <li>
      <span className={holds ? 'yes' : 'no'} aria-hidden="true">
        {holds ? '✓' : '✕'}
      </span>
      <b>{name}</b>
      <span>{say(`entry.${holding.kind}`, { term })}</span>
    </li>
  );
}

type Holding =
  | { readonly kind: 'same'; readonly term: number }
  | { readonly kind: 'other'; readonly term: number }
  | { readonly kind: 'absent' }
  | { readonly kind: 'compacted' };

interface Holder {
  readonly name: string;
  readonly holding: Holding;
}
/** Who holds the same log entry: the count that decides whether it can commit. */
interface Holders {
  readonly holders: readonly Holder[];
  /** Voters that hold it, voters in all, and how many of them make a majority. */
  readonly count: number;
  readonly total: number;
  readonly needed: number;
}

export function holdersOf(entry: LogCell, members: readonly MemberView[]): Holders {
  const voters = votersOf(members);
  const holders = members.map((member) => ({
    name: member.name,
    holding: holdingOf(entry, member),
  }));
  const count = voters.filter((member) => holdingOf(entry, member).kind === 'same').length;
  return { holders, count, total: voters.length, needed: majorityOf(voters.length) };
}

export function entryOf(member: MemberView, index: number): LogCell | null {
  return member.log.find((cell) => cell.index === index) ?? null;
}

function holdingOf(entry: LogCell, member: MemberView): Holding {
  if (entry.index <= member.snapshot.index) return { kind: 'compacted' };
  const held = entryOf(member, entry.index);
  if (held === null) return { kind: 'absent' };
  return { kind: held.term === entry.term ? 'same' : 'other', term: held.term };
}
