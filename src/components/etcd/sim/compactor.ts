import type { AutoCompaction, Command, MemberTurn } from '../types';
import { noteServer, raftInput } from './memberTurn';

/**
 * --auto-compaction-mode (etcdserver/api/v3compactor). Every member keeps count, the leader alone proposes. `periodic`
 * notes the revision ten times a period and compacts to the one of a period ago, once a period and at least once an
 * hour; `revision` looks every five minutes and keeps so many.
 */
const HOUR = 3_600_000_000;
const REVISION_INTERVAL = 300_000_000;

function intervalOf({ mode, retention }: AutoCompaction): number {
  return mode === 'revision' ? REVISION_INTERVAL : Math.floor(Math.min(retention, HOUR) / 10);
}

/** The process has started, and knows nothing of the revisions before. */
export function startCompactor(turn: MemberTurn): void {
  const { autoCompaction: flags } = turn.member.config;
  if (flags === null) return;
  const dueAt = turn.now + (flags.mode === 'periodic' ? flags.retention : 0);
  turn.member.compactor = { revisions: [turn.member.store.revision], dueAt };
  arm(turn, flags);
}

export function compactWhenDue(turn: MemberTurn): void {
  const { compactor, config, store, raft } = turn.member;
  const { autoCompaction: flags } = config;
  if (compactor === null || flags === null) return;
  const { mode, retention } = flags;
  let { dueAt } = compactor;
  if (raft.role === 'leader' && turn.now >= dueAt) {
    const rev = mode === 'periodic' ? (compactor.revisions[0] ?? 0) : store.revision - retention;
    if (mode === 'periodic') dueAt = turn.now + Math.min(retention, HOUR);
    if (rev > store.compacted) {
      const data: Command = {
        op: 'kv',
        kv: { op: 'compact', rev },
        token: null,
        origin: '',
        request: '',
      };
      noteServer(turn, 'autoCompaction', { mode, revision: rev });
      raftInput(turn, { type: 'propose', data, size: 16 });
    }
  }
  const kept = mode === 'periodic' ? Math.floor(retention / intervalOf(flags)) + 1 : 1;
  const revisions = [...compactor.revisions, store.revision].slice(-kept);
  turn.member.compactor = { revisions, dueAt };
  arm(turn, flags);
}

function arm(turn: MemberTurn, flags: AutoCompaction): void {
  turn.effects.push({
    kind: 'timer',
    key: 'compactor',
    after: intervalOf(flags),
    body: { type: 'COMPACTOR' },
  });
}
