/** etcd's JSON log, for a member that runs on a machine. */

import type { Effect } from '../../../base/kernel/types';
import { toMemberId } from '../../../base/network/memberId';
import { formatMicroTime } from '../../../kube/api/time';
import { type ProgramContext, reportOutput } from '../../../kube/component-base/program';
import { REMOVED } from '../../../kube/etcd-api/errors';
import type { MemberContext, MemberState } from '../types';

/** storage/wal/wal.go, warnSyncDuration. */
const SLOW_SYNC_MICROS = 1_000_000;

/** `time` is in microseconds since 1970. */
export function formatLogLine(
  level: 'info' | 'warn' | 'fatal' | 'panic',
  time: number,
  msg: string,
  fields: Readonly<Record<string, unknown>> = {},
): string {
  return JSON.stringify({ level, ts: formatMicroTime(time, 0), msg, ...fields });
}

/** Logs what one event has changed: the leader, readiness, a slow write, an alarm or the process's life. */
export function reportChanges(before: MemberState, after: MemberState, time: number): Effect[] {
  const { config, raft, store, exit } = after;
  const self = toMemberId(config.name);
  if (after.status === 'stopped') {
    if (exit === '') return [];
    if (exit === REMOVED && config.announced) {
      const log = [
        formatLogLine('warn', time, 'server error', { error: exit }),
        formatLogLine('warn', time, 'data-dir used by this member must be removed'),
      ];
      return reportOutput(self, { exit: { code: 0, log } });
    }
    const isPanic = exit.startsWith('tocommit');
    const line = isPanic
      ? formatLogLine('panic', time, exit)
      : formatLogLine('fatal', time, 'discovery failed', { error: exit });
    return reportOutput(self, { exit: { code: isPanic ? 2 : 1, log: [line] } });
  }
  const getId = (name: string | null) =>
    (store.cluster.members[name ?? ''] ?? config.remotes?.[name ?? ''])?.id ?? '0';
  const log: string[] = [];
  if (raft.lead !== before.raft.lead) {
    const change = `${raft.lead ? 'elected' : 'lost'} leader ${getId(raft.lead ?? before.raft.lead)}`;
    log.push(
      formatLogLine(
        'info',
        time,
        `raft.node: ${getId(config.name)} ${change} at term ${raft.term}`,
      ),
    );
  }
  const took = before.slowDisk ?? 0;
  if (took > SLOW_SYNC_MICROS && before.sync !== null && after.sync?.doneAt !== before.sync.doneAt)
    log.push(
      formatLogLine('warn', time, 'slow fdatasync', {
        took: `${took / 1e6}s`,
        'expected-duration': '1s',
      }),
    );
  if (store.alarms.length > before.store.alarms.length)
    log.push(formatLogLine('warn', time, 'alarm raised', { alarm: 'NOSPACE' }));
  if (before.joining !== null && after.joining === null) {
    log.push(formatLogLine('info', time, 'ready to serve client requests'));
    for (const { scheme, host, port } of [...(config.listener?.clientUrls ?? [])].reverse()) {
      const how = scheme === 'https' ? 'securely' : 'insecurely; this is strongly discouraged!';
      const address = `${host}:${port}`;
      log.push(formatLogLine('info', time, `serving client traffic ${how}`, { address }));
    }
  }
  return log.length > 0 ? reportOutput(self, { log }) : [];
}

/** Logs a hand-built member's start, and the campaigns and roles of one that has peers. */
export function reportCampaign(
  before: MemberState,
  { member, now, effects }: MemberContext,
): Effect[] {
  const { config, raft, disk, status, starts } = member;
  if (status !== 'running' || disk.identity === null || raft.config.voters.length < 2) return [];
  const { member: id, cluster } = disk.identity;
  const log: string[] = [];
  const add = (message: string, fields = {}) =>
    log.push(formatLogLine('info', (config.epoch ?? 0) + now, message, fields));
  if (starts !== before.starts)
    add(`${config.remotes ? 'starting' : 'restarting'} local member`, {
      'local-member-id': id,
      'cluster-id': cluster,
    });
  const firstRole = raft.options.preVote ? 'precandidate' : 'candidate';
  const isCampaign = raft.role === firstRole && effects.some(isTimeoutNote);
  if (isCampaign) add(`${id} is starting a new election at term ${before.raft.term}`);
  if (isCampaign || raft.role !== before.raft.role)
    add(`${id} became ${raft.role.replace('pre', 'pre-')} at term ${raft.term}`);
  return log.length > 0 ? reportOutput(toMemberId(config.name), { log }) : [];
}

function isTimeoutNote(effect: Effect): boolean {
  return (
    effect.kind === 'note' &&
    effect.reason === 'transition' &&
    String(effect.data.taken).includes('TIMER_FIRED')
  );
}

/** The peers that a member cannot reach, and its elections that nobody wins. */
export function describeFaults({
  state,
  entities,
  cluster,
  epoch,
  now,
}: ProgramContext<MemberState>): string[] {
  const { config, connected, disk, raft, store } = state;
  const time = epoch + now;
  const lines = Object.entries(store.cluster.members).flatMap(([name, { id }]) => {
    if (name === config.name || connected[name] !== undefined) return [];
    const peer = entities.get(toMemberId(name))?.state as MemberState | undefined;
    const [local, remote] = [disk.identity?.cluster, peer?.disk.identity?.cluster];
    if (peer?.status === 'running' && remote !== undefined && remote !== local)
      return formatLogLine(
        'warn',
        time,
        'request sent was ignored by remote peer due to cluster ID mismatch',
        {
          'remote-peer-id': id,
          'remote-peer-cluster-id': remote,
          'local-member-cluster-id': local,
        },
      );
    // A member whose own peer settings are wrong has logged that at its start.
    if (config.listener?.isCutOff) return [];
    const host = cluster.kube?.controlPlane?.machines.find((machine) => machine.name === name);
    const cause = peer?.status === 'stopped' ? 'connect: connection refused' : 'i/o timeout';
    return formatLogLine('warn', time, 'prober detected unhealthy status', {
      'remote-peer-id': id,
      error: `dial tcp ${host?.address ?? name}:2380: ${cause}`,
    });
  });
  if (!/candidate/i.test(raft.role)) return lines;
  const election = `${disk.identity?.member} is starting a new election at term ${raft.term}`;
  return [formatLogLine('info', time, election), ...lines];
}
