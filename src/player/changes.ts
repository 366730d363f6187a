/** Compares the objects and the files of two moments. */

import { CACHE_PATH } from '../explain/activity/machineReaders';
import { diffObjects } from '../explain/follow/diffObjects';
import type { Change, Changes } from '../explain/follow/types';
import { getCardId } from '../sim/apiserver/apiChanges';
import { listRegistryEntries } from '../sim/apiserver/objectViews';
import { decodeStoredObject } from '../sim/apiserver/server/etcdClient';
import type { ClusterWorld } from '../sim/cluster/contract';
import { getNewestStore, listMembers } from '../sim/etcd/members';
import type { KubeObject } from '../sim/kube/types';
import type { KubectlState } from '../sim/kubectl/types';
import { getHostFiles, readKubelet } from '../sim/node/access';
import type { FileEntry, FileTree } from '../sim/shell/types';
import { getTerminalState } from '../sim/terminal/workstation';
import { formatDiffHunks } from '../sim/text/unifiedDiff';
import type { PlayerQueryContext } from './branchCache';
import { findLabStart } from './labStart';
import type { Queries } from './types';

const MAX_CHANGES = 200;
const MAX_DIFF_LINES = 200;
const MAX_LINE_CHARS = 300;
const MAX_ACTIONS = 50;

const ROUTINE_KINDS = /^(Event|Lease)$/;
const SYSTEM_KEY = /^\/registry\/events\/|\/(kube-(system|public|node-lease)\/|system:)/;
const HEARTBEAT_FIELD = 'lastHeartbeatTime';
/** Logs and etcd's data change by themselves. That one appears or disappears is news. */
const GROWING_PATH = /^\/var\/(log|lib\/etcd)\//;

/** A change, which is computed only if it is shown. */
interface Candidate {
  readonly isRoutine: boolean;
  describe(): Change;
}

export function listChanges(
  {
    history,
    world,
    eventCount,
    at: now,
  }: Pick<PlayerQueryContext, 'history' | 'world' | 'eventCount' | 'at'>,
  request: Queries['changes']['request'],
): Changes {
  history.activity.scan(history);
  const labStart = findLabStart(history, now);
  const start = labStart ?? 0;
  const actions = history.activity.actions
    .filter(({ event, at }) => event < eventCount && at >= start)
    .filter(({ activity }) => labStart === null || activity.actor === 'you')
    .slice(-MAX_ACTIONS);
  // A lab may act again later, so its future is not shown either.
  const end = labStart === null ? Math.max(now, history.computedUntil) : now;
  const [from = start, to = now] = [request.from ?? actions.at(-1)?.at ?? start, request.to ?? now]
    .map((at) => Math.max(start, Math.min(end, at)))
    .sort((a, b) => a - b);
  // A moment is the state before the action that happens in it.
  const getWorld = (at: number) => {
    const action = actions.find((entry) => entry.at === at);
    if (action !== undefined) return history.worldAt(action.event);
    return at === now ? world : history.worldAt(history.getEventCountAt(at));
  };
  const [before, after] = [getWorld(from), to === now ? world : getWorld(to)];
  const candidates = [
    ...compareFiles(before, after),
    ...compareObjects(before, after, request.hasRoutine),
  ];
  const shown = candidates.filter(({ isRoutine }) => request.hasRoutine || !isRoutine);
  return {
    from,
    to,
    start,
    actions: actions.map((entry) => history.activity.getSingleRow(entry)),
    changes: shown.slice(0, MAX_CHANGES).map((candidate) => shortenDiff(candidate.describe())),
    routineCount: candidates.filter(({ isRoutine }) => isRoutine).length,
    omittedCount: Math.max(0, shown.length - MAX_CHANGES),
  };
}

function shortenDiff(change: Change): Change {
  const lines = change.diff
    .slice(0, MAX_DIFF_LINES)
    .map((line) => (line.length > MAX_LINE_CHARS ? `${line.slice(0, MAX_LINE_CHARS)}…` : line));
  return { ...change, diff: change.diff.length > MAX_DIFF_LINES ? [...lines, '  …'] : lines };
}

function classify(before: unknown, after: unknown): Change['change'] {
  if (before === undefined) return 'added';
  return after === undefined ? 'removed' : 'changed';
}

function compareObjects(from: ClusterWorld, to: ClusterWorld, hasRoutine: boolean): Candidate[] {
  const readEntries = (world: ClusterWorld) =>
    new Map(listRegistryEntries(getNewestStore(listMembers(world))).map((kv) => [kv.key, kv]));
  const [earlier, later] = [readEntries(from), readEntries(to)];
  // A long list is cut at its end, and the user's own objects must stay in it.
  const keys = [...new Set([...earlier.keys(), ...later.keys()])]
    .sort()
    .sort((a, b) => Number(SYSTEM_KEY.test(a)) - Number(SYSTEM_KEY.test(b)));
  return keys.flatMap((key): Candidate | [] => {
    const entries = [earlier.get(key), later.get(key)];
    if (entries[0]?.value === entries[1]?.value) return [];
    const [before, after] = entries.map((kv) => kv && decodeStoredObject(kv));
    // The cast is safe: the key exists at one of the moments.
    const { kind, metadata } = (after ?? before) as KubeObject;
    const change = classify(before, after);
    const diffAll = () => diffObjects({ ...before }, { ...after });
    const diffNews = () => diffObjects(withoutHeartbeats(before), withoutHeartbeats(after));
    // A write may have changed nothing but `managedFields`.
    if (change === 'changed' && diffAll().length === 0) return [];
    const isHeartbeat = kind === 'Node' && diffNews().length === 0;
    const isRecreated = change === 'changed' && before?.metadata.uid !== metadata.uid;
    return {
      isRoutine: ROUTINE_KINDS.test(kind) || isHeartbeat,
      describe: () => ({
        id: getCardId(key),
        kind,
        name: metadata.name,
        place: metadata.namespace ?? '',
        change: isRecreated ? 'recreated' : change,
        diff: hasRoutine || kind !== 'Node' ? diffAll() : diffNews(),
      }),
    };
  });
}

function withoutHeartbeats(node: KubeObject | undefined): Record<string, unknown> {
  return JSON.parse(
    JSON.stringify(node ?? {}, (key, value) => (key === HEARTBEAT_FIELD ? undefined : value)),
  );
}

/** By machine. The workstation is ''. */
function listFileTrees({ entities }: ClusterWorld): Map<string, FileTree> {
  const terminal = entities.get('kubectl/kubectl')?.state as KubectlState | undefined;
  const trees = new Map([['', (terminal && getTerminalState(terminal).files['']) ?? {}]]);
  for (const id of entities.keys()) {
    const [kind, name = ''] = id.split('/');
    const kubelet = kind === 'kubelet' ? readKubelet(entities, name) : null;
    if (kubelet !== null) trees.set(name, getHostFiles(kubelet));
  }
  return trees;
}

function compareFiles(from: ClusterWorld, to: ClusterWorld): Candidate[] {
  const [earlier, later] = [listFileTrees(from), listFileTrees(to)];
  return [...new Set([...earlier.keys(), ...later.keys()])].flatMap((place) => {
    const trees = [earlier.get(place) ?? {}, later.get(place) ?? {}];
    const paths = Object.keys({ ...trees[0], ...trees[1] }).sort();
    return paths.flatMap((path): Candidate | [] => {
      // A folder changes with the files in it.
      const [before, after] = trees.map((tree) =>
        tree[path]?.kind === 'directory' ? undefined : tree[path],
      );
      const isSame =
        before?.text === after?.text && formatAttributes(before) === formatAttributes(after);
      if (isSame) return [];
      const change = classify(before, after);
      return {
        isRoutine: CACHE_PATH.test(path) || (change === 'changed' && GROWING_PATH.test(path)),
        describe: () => ({
          id: '',
          kind: '',
          name: path,
          place,
          change,
          diff: diffFile(before, after),
        }),
      };
    });
  });
}

/** What `ls -l` would show besides the content: `file 0644 0:0`. */
function formatAttributes(entry: FileEntry | undefined): string {
  if (entry === undefined) return '';
  const { kind, mode = 0o644, uid = 0, gid = 0 } = entry;
  return `${kind} ${mode.toString(8).padStart(4, '0')} ${uid}:${gid}`;
}

function diffFile(before: FileEntry | undefined, after: FileEntry | undefined): string[] {
  const [was, is] = [formatAttributes(before), formatAttributes(after)];
  const attributes = before && after && was !== is ? [`- (${was})`, `+ (${is})`] : [];
  const lines = formatDiffHunks(before?.text ?? '', after?.text ?? '')
    .split('\n')
    .slice(1, -1)
    .filter((line) => !line.startsWith('\\'))
    .map((line) => (line.startsWith('@@') ? '  …' : `${line[0]} ${line.slice(1)}`));
  return [...attributes, ...lines];
}
