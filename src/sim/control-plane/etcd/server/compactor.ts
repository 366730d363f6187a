import type { AutoCompaction } from '../../../kube/config/etcdSpec';
import type { LogCommand, MemberContext } from '../types';
import { emitServerNote, stepRaft } from './memberContext';

/**
 * Automatic compaction (--auto-compaction-mode, etcdserver/api/v3compactor). Every member samples
 * revisions, but only the leader proposes. `periodic` samples ten times per period and compacts to
 * the revision of one period ago, once per period and at least hourly. `revision` checks every five
 * minutes and keeps `retention` revisions.
 */
const HOUR_MICROS = 3_600_000_000;
const REVISION_INTERVAL_MICROS = 300_000_000;

function getCheckInterval({ mode, retention }: AutoCompaction): number {
  return mode === 'revision'
    ? REVISION_INTERVAL_MICROS
    : Math.floor(Math.min(retention, HOUR_MICROS) / 10);
}

/** Starts sampling. A newly started process has no earlier samples. */
export function startCompactor(ctx: MemberContext): void {
  const { autoCompaction: settings } = ctx.member.config;
  if (settings === null) return;
  const dueAt = ctx.now + (settings.mode === 'periodic' ? settings.retention : 0);
  ctx.member.compactor = { revisions: [ctx.member.store.revision], dueAt };
  scheduleCompactor(ctx, settings);
}

export function compactWhenDue(ctx: MemberContext): void {
  const { compactor, config, store, raft } = ctx.member;
  const { autoCompaction: settings } = config;
  if (compactor === null || settings === null) return;
  const { mode, retention } = settings;
  let { dueAt } = compactor;
  if (raft.role === 'leader' && ctx.now >= dueAt) {
    const rev = mode === 'periodic' ? (compactor.revisions[0] ?? 0) : store.revision - retention;
    if (mode === 'periodic') dueAt = ctx.now + Math.min(retention, HOUR_MICROS);
    if (rev > store.compacted) {
      const data: LogCommand = {
        op: 'kv',
        kv: { op: 'compact', rev },
        token: null,
        origin: '',
        request: '',
      };
      emitServerNote(ctx, 'autoCompaction', { mode, revision: rev });
      stepRaft(ctx, { type: 'propose', data, size: 16 });
    }
  }
  const sampleCount =
    mode === 'periodic' ? Math.floor(retention / getCheckInterval(settings)) + 1 : 1;
  const revisions = [...compactor.revisions, store.revision].slice(-sampleCount);
  ctx.member.compactor = { revisions, dueAt };
  scheduleCompactor(ctx, settings);
}

function scheduleCompactor(ctx: MemberContext, settings: AutoCompaction): void {
  ctx.effects.push({
    kind: 'timer',
    key: 'compactor',
    after: getCheckInterval(settings),
    body: { type: 'COMPACTOR' },
  });
}
