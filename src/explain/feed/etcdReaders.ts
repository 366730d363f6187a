/** Reads what etcd's members and clients, and the stores of a consistency cluster, have done. */

import type { Note } from '../../sim/base/kernel/types';
import { MEMBER_NAMES_TOPIC } from './memberNames';
import type { FeedItemKind } from './texts';
import type { FeedItem, NoteReader, ReaderContext } from './types';

type NoteData = Note['data'];

const MAX_VALUE_CHARS = 80;

export function shorten(text: unknown): string {
  const line = String(text).trim().replace(/\s+/g, ' ');
  return line.length > MAX_VALUE_CHARS ? `${line.slice(0, MAX_VALUE_CHARS)}…` : line;
}

function report(ctx: ReaderContext, kind: FeedItemKind, details: Partial<FeedItem> = {}): void {
  ctx.report({ kind, actor: ctx.event.to, ...details });
}

/** Creates a reader that reports a note with some of its fields, unless it repeats the last one. */
function createReader(kind: FeedItemKind, fields: Record<string, string> = {}): NoteReader {
  return (data, ctx) => {
    const values = Object.fromEntries(
      Object.entries(fields).map(([name, field]) => [name, shorten(data[field])]),
    );
    if (ctx.set(`${kind} ${ctx.event.to}`, values)) report(ctx, kind, { values });
  };
}

/** In a Kubernetes run, etcd's first election is part of starting up, unless the user founds a cluster. */
function isStartingUp(ctx: ReaderContext): boolean {
  const isFoundedByHand = Object.keys(ctx.get(MEMBER_NAMES_TOPIC) ?? {}).length > 1;
  return ctx.isKubernetes && ctx.get('elected') === undefined && !isFoundedByHand;
}

const isLeader = (ctx: ReaderContext) => ctx.get(`role ${ctx.event.to}`)?.role === 'leader';

function readRole({ from, to, term }: NoteData, ctx: ReaderContext): void {
  const values = { term: Number(term ?? 0) };
  const isChange = ctx.set(`role ${ctx.event.to}`, { role: String(to), ...values });
  const isSilent = !isChange || isStartingUp(ctx);
  if (to === 'leader') ctx.set('elected', {});
  if (isSilent) return;
  if (to === 'leader') report(ctx, 'leaderElected', { values });
  else if (to === 'primary') report(ctx, 'primaryElected');
  else if (to === 'precandidate') report(ctx, 'preVote');
  else if (to === 'candidate') report(ctx, 'campaign', { values });
  else if (from === 'primary') report(ctx, 'primaryDemoted');
  else if (from === 'leader') {
    const hasLostQuorum = ctx.event.notes.some(
      ({ reason, data }) => reason === 'quorumCheck' && data.passed === false,
    );
    report(ctx, hasLostQuorum ? 'quorumLost' : 'steppedDown', { values });
  }
}

const RAFT_READERS: Readonly<Record<string, NoteReader>> = {
  role: readRole,
  truncate: createReader('truncated', { from: 'from' }),
};

/** The readers of etcd's members and clients, by note reason. */
export const ETCD_READERS: Readonly<Record<string, NoteReader>> = {
  ...RAFT_READERS,
  vote({ pre, granted, to, term }, ctx, about) {
    if (pre === true || to === about || ctx.isKubernetes) return;
    const values = { name: String(to), term: Number(term) };
    report(ctx, granted === true ? 'voted' : 'voteRejected', { values });
  },
  append({ last }, ctx) {
    if (!ctx.isKubernetes && isLeader(ctx))
      report(ctx, 'appended', { latest: { index: Number(last) } });
  },
  commit({ to }, ctx) {
    // A `stored` note says more, but only etcdctl's writes have one.
    if (ctx.isKubernetes || ctx.event.notes.some(({ reason }) => reason === 'stored')) return;
    if (isLeader(ctx)) report(ctx, 'entriesCommitted', { latest: { index: Number(to) } });
  },
  stored({ type, key, value, revision }, ctx) {
    // Every member applies a write, and the first one counts. A transaction has several keys.
    const newest = ctx.get('revision');
    if (Number(revision) <= Number(newest?.revision ?? 0) && newest?.event !== ctx.event.id) return;
    ctx.set('revision', { revision: Number(revision), event: ctx.event.id });
    const command = shorten(type === 'PUT' ? `put ${key} ${value}` : `del ${key}`);
    ctx.report({
      kind: 'committed',
      actor: 'etcd',
      latest: { command, revision: Number(revision) },
    });
  },
  answer({ label, outcome, text }, ctx) {
    const latest = { command: shorten(label), message: shorten(text) };
    const kind = outcome !== 'ok' ? 'requestFailed' : latest.message ? 'answered' : 'answeredEmpty';
    report(ctx, kind, { latest });
  },
  watched({ error }, ctx) {
    if (error === '') report(ctx, 'watched');
    else report(ctx, 'watchCanceled', { values: { message: shorten(error) } });
  },
  config({ config, index }, ctx) {
    if (Number(index) <= Number(ctx.get('config')?.index ?? 0)) return;
    ctx.set('config', { index: Number(index) });
    const { voters, learners } = config as Record<'voters' | 'learners', readonly string[]>;
    const values = { voters: voters.join(', '), learners: learners.join(', ') };
    ctx.report({ kind: learners.length > 0 ? 'learners' : 'members', actor: 'etcd', values });
  },
  restored({ revision }, ctx, about) {
    // Revisions and log indexes start again from the backup.
    ctx.set('revision', { revision: Number(revision) });
    ctx.set('config', { index: 0 });
    const values = { revision: Number(revision) };
    ctx.report({ kind: 'restored', actor: `etcd/${about}`, values });
  },
  joined: (_, ctx) => report(ctx, 'joined'),
  forced: (_, ctx) => report(ctx, 'forcedCluster'),
  transfer({ outcome, to }, ctx) {
    if (outcome === 'begun') report(ctx, 'transfer', { values: { name: String(to) } });
  },
  exited: createReader('exited', { message: 'because' }),
  refused: createReader('refused', { message: 'error' }),
  snapshot(data, ctx, about) {
    if (!ctx.isKubernetes) createReader('snapshot', { index: 'index' })(data, ctx, about);
  },
  compacted({ revision }, ctx) {
    if (ctx.isKubernetes || Number(revision) <= Number(ctx.get('compacted')?.revision ?? 0)) return;
    const values = { revision: Number(revision) };
    ctx.set('compacted', values);
    ctx.report({ kind: 'compacted', actor: 'etcd', values });
  },
  leaseExpired(data, ctx, about) {
    if (!ctx.isKubernetes) createReader('leaseExpired', { name: 'lease' })(data, ctx, about);
  },
  alarm({ type, on }, ctx) {
    const values = { name: String(type) };
    if (ctx.set(`alarm ${type}`, { on: Number(on) }))
      ctx.report({ kind: on === true ? 'alarmRaised' : 'alarmCleared', actor: 'etcd', values });
  },
};

/** The readers of a consistency cluster, by note reason. */
export const LANE_READERS: Readonly<Record<string, NoteReader>> = {
  ...RAFT_READERS,
  /**
   * A consistency cluster has thousands of answers, so only a change between success and failure is
   * reported.
   */
  answer({ label, outcome, text }, ctx, client) {
    const { to } = ctx.event;
    // The user's own request has its steps.
    if (client.startsWith('u')) return;
    const isRead = /^(get|read)/.test(String(label));
    const topic = `${isRead ? 'reads' : 'writes'} ${to}`;
    const isFirst = ctx.get(topic) === undefined;
    if (!ctx.set(topic, { isOk: Number(outcome === 'ok') })) return;
    // The picture names nodes, not their clients.
    const details = {
      actor: to.slice(0, to.lastIndexOf('/')),
      names: [client.replace(/^[cs]/, 'n')],
    };
    if (outcome !== 'ok') {
      const latest = { message: shorten(text) };
      ctx.report({ kind: isRead ? 'readsFail' : 'writesFail', ...details, latest });
    } else if (isFirst) ctx.report({ kind: 'serving', ...details });
    else ctx.report({ kind: isRead ? 'readsRecover' : 'writesRecover', ...details });
  },
  rolledBack: ({ ops }, ctx) => report(ctx, 'rolledBack', { values: { writes: Number(ops) } }),
  branchDropped: ({ updates }, ctx) =>
    report(ctx, 'rolledBack', { values: { writes: Number(updates) } }),
  odown: createReader('primaryDown', { name: 'primary', epoch: 'epoch' }),
  promote: createReader('promoted', { name: 'node', epoch: 'epoch' }),
  halted: createReader('halted', { view: 'view' }),
  view: createReader('viewChanged', { voters: 'members' }),
  masterForced: createReader('primaryElected', { epoch: 'epoch' }),
  heuristicRollback: createReader('heuristicRollback', { name: 'tx' }),
  reconnected: (data, ctx) => report(ctx, 'reconnected', { names: [String(data.partner)] }),
};
