import type { SimEvent } from '../../kernel/types';
import type { Moment } from '../contract';
import { eventsThat } from '../noted';
import { memberIn, memberName } from './members';
import { majority, voterIds } from './raft/commit';
import type { ElectionView } from './types';

/**
 * The newest election with all its votes, those included that came when it was won already: a leader forgets who has
 * voted for it. null = nobody has asked so far.
 */
export function newestElection(moment: Moment): ElectionView | null {
  const { world } = moment;
  const events = ofElections(moment);
  const stood = newestCandidacies(events);
  const newest = stood.at(-1);
  const member = newest === undefined ? null : memberIn(world, newest.name);
  if (newest === undefined || member === null) return null;
  const candidates = stood.map(({ name, term, since }) => {
    const votes = new Set<string>();
    let isWon = false;
    for (const event of events.slice(since)) {
      const from = voterIn(event, name, term);
      if (from !== null) votes.add(from);
      isWon ||= hasRole(event, 'leader', name);
    }
    return { name, votes: [...votes], isWon };
  });
  const places = voterIds(member.raft.config).length;
  const { term } = newest;
  return { kind: 'election', id: 'election', term, places, needed: majority(places), candidates };
}

const ofElections = eventsThat(
  ({ body, notes }) =>
    body.type === 'VoteResp' ||
    notes.some(({ reason }) => reason === 'role' || reason === 'ballot'),
);

/** The newest, and before it those of the same term; `since` is a place among the events. */
function newestCandidacies(events: readonly SimEvent[]) {
  const stood: { name: string; term: number; since: number }[] = [];
  for (let since = events.length - 1; since >= 0; since -= 1) {
    const note = events[since]?.notes.find(
      ({ reason, data }) => reason === 'role' && data.to === 'candidate',
    );
    if (note === undefined) continue;
    const term = Number(note.data.term);
    if (term !== (stood[0]?.term ?? term)) break;
    stood.unshift({ name: note.about, term, since });
  }
  return stood;
}

function hasRole({ notes }: SimEvent, role: string, member: string): boolean {
  return notes.some(
    ({ reason, about, data }) => reason === 'role' && about === member && data.to === role,
  );
}

/** Who votes for the candidate with this event: its own vote comes from its disk, all others by the network. */
function voterIn(event: SimEvent, candidate: string, term: number): string | null {
  const { kind, from, to, notes } = event;
  if (memberName(to) !== candidate) return null;
  const own = notes.find(({ reason, data }) => reason === 'ballot' && data.from === candidate);
  if (own !== undefined) return own.data.pre === true ? null : candidate;
  const body = event.body as { type: string; term?: number; reject?: boolean };
  const isVote = kind === 'message' && body.type === 'VoteResp' && body.reject !== true;
  return isVote && body.term === term ? memberName(from) : null;
}
