/** `snapshot save`, `status` and `restore` on a machine's files (etcdutl/snapshot/v3_snapshot.go). */

import { toMemberId } from '../../../../base/network/memberId';
import {
  type PrintOptions,
  printSnapshotStatus,
} from '../../../../clients/etcdctl/ctl/printResponse';
import { type CtlCall, parseMemberAddress } from '../../../../clients/etcdctl/ctl/types';
import type { Program } from '../../../../clients/kubectl/cli/program';
import { findStore } from '../../../../control-plane/etcd/server/dataDirectory';
import {
  createDataDirectory,
  type DataSource,
  formatDataFile,
  parseDataFile,
} from '../../../../control-plane/etcd/server/dataFiles';
import type { MemberBody } from '../../../../control-plane/etcd/types';
import { formatTimestamp } from '../../../../kube/api/time';
import { getFirstNode } from '../../../../kube/config/topology';
import { getKeysAt, toPrefixInterval } from '../../../../kube/etcd-api/keys';
import type { KvStore } from '../../../../kube/etcd-api/requests';
import { UnsimulatedError } from '../../../../nodes/shell/limits';
import { DEFAULT_PEER_URL, readOtherPeers } from '../../../programs/etcd/initialCluster';
import { findAdvertisingError, readInitialCluster } from '../../../programs/etcd/peers/founding';
import { getTime, listEntries, printLines, writeFiles } from '../../../tool/machine';
import { callEntity, inspect, type ToolIo } from '../../../tool/tool';
import { EtcdToolError, inspectFrom, requireMachineNames } from './toolSupport';

/** Hands the store to any member's entity, and returns what a file needs to name it. */
function* keepStore(io: ToolIo, member: string, store: KvStore) {
  const key = `revision ${store.revision} at ${getTime(io)}`;
  const body: MemberBody = { type: 'KEEP_SNAPSHOT', key, store };
  yield* callEntity(toMemberId(member), body);
  return { member, key };
}

export function* saveSnapshotFile(
  io: ToolIo,
  member: string,
  path: string,
  store: KvStore,
): Program {
  // The file ends with the SHA-256 of the database.
  const text = formatDataFile(yield* keepStore(io, member, store), store.bytes.allocated + 32);
  writeFiles(io, { [io.resolve(path)]: { kind: 'file', text, mode: 0o600 } });
}

function* openSnapshot(io: ToolIo, path: string, operation: 'open' | 'stat') {
  const text = io.read(path);
  if (text === undefined)
    throw new EtcdToolError(`${operation} ${path}: no such file or directory`);
  const source = parseDataFile(text);
  const store = source && (yield* inspect((entities) => findStore(entities, source)));
  if (!source || !store) throw new EtcdToolError('invalid database');
  return { source, store };
}

export function* printSnapshotFile(io: ToolIo, path: string, options: PrintOptions): Program {
  printLines(io, printSnapshotStatus((yield* openSnapshot(io, path, 'stat')).store, options));
}

type RestoreCall = Extract<CtlCall, { does: 'restore' }>;

export function* restoreSnapshotFile(io: ToolIo, call: RestoreCall): Program {
  const source = parseDataFile(io.read(call.file) ?? '');
  const founders =
    source && (yield* inspect((entities) => findStore(entities, source)?.cluster.founders));
  if (!founders) return yield* restoreByMachineNames(io, call);
  const restoreFlags = { 'initial-cluster': `default=${DEFAULT_PEER_URL}`, ...call.flags };
  const { own } = readInitialCluster(restoreFlags);
  const error = yield* inspectFrom(io, io.node ?? '', (from) =>
    findAdvertisingError(from, restoreFlags, own),
  );
  if (error !== null) throw new EtcdToolError(error);
  yield* writeRestoredDirectory(io, call, { restoreFlags });
}

function* writeRestoredDirectory(
  io: ToolIo,
  { file, flags }: RestoreCall,
  newCluster: Pick<DataSource, 'restore' | 'restoreFlags'>,
): Program {
  const directory = flags['data-dir'] || `${flags.name ?? 'default'}.etcd`;
  if (
    listEntries(io, io.resolve(directory)).length > 0 ||
    io.getFileTree()[io.resolve(directory)]?.kind === 'file'
  )
    throw new EtcdToolError(`data-dir "${directory}" not empty or could not be read`);
  const { source, store } = yield* openSnapshot(io, file, 'open');
  const accessError = io.findAccessError(directory, 'write');
  if (accessError !== null) throw new EtcdToolError(`mkdir ${directory}: ${accessError}`);
  // Only `snapshot save` appends a hash. A copy of a member's database has none.
  if (typeof source.key === 'number' && !flags['skip-hash-check'])
    throw new EtcdToolError('snapshot missing hash but --skip-hash-check=false');
  const kept = yield* keepStore(io, source.member, store);
  writeFiles(io, createDataDirectory(io.resolve(directory), { ...kept, ...newCluster }));
  const fields = JSON.stringify({ path: file, 'data-dir': directory });
  io.err(`${formatTimestamp(getTime(io), 0)}\tinfo\trestored snapshot\t${fields}\n`);
  const kubernetesKeys = getKeysAt(store, toPrefixInterval('/registry/'), store.revision);
  // A cluster that was built by hand may serve no Kubernetes.
  if (newCluster.restoreFlags && kubernetesKeys.length === 0) return;
  io.err(
    'Orrery: once etcd runs on this directory, restart the API servers and the other components, whose caches are newer\n',
  );
}

/** Restores a member of kubeadm's cluster, whose members are known by their machines. */
function* restoreByMachineNames(io: ToolIo, call: RestoreCall): Program {
  const { token, bump, flags } = call;
  requireMachineNames(call);
  const peers = readOtherPeers(flags, `default=${DEFAULT_PEER_URL}`);
  if (peers instanceof Error) throw new EtcdToolError(peers.message);
  const own = peers.length > 0 ? flags['initial-advertise-peer-urls'] : io.node;
  const members = [
    ...new Set(
      [own ?? DEFAULT_PEER_URL, ...peers].map((url) =>
        parseMemberAddress(url, getFirstNode(io.controlPlane)),
      ),
    ),
  ].sort();
  const stranger = members.find((member) =>
    io.controlPlane?.machines.every(
      ({ name, role }) => name !== member || role !== 'control-plane',
    ),
  );
  if (stranger !== undefined) throw new UnsimulatedError(`an etcd member on ${stranger}`);
  // kubeadm adds members one at a time, so no token reproduces their IDs.
  const restore = { members, token: `restored ${token}`, bump };
  yield* writeRestoredDirectory(io, call, { restore });
  if (!flags['initial-advertise-peer-urls'])
    io.err(
      `Orrery: a real member that is restored without --initial-advertise-peer-urls lists ${DEFAULT_PEER_URL} as its peer URL; here it keeps its node's, by which members are told apart\n`,
    );
  const leftOut = (io.controlPlane?.machines ?? [])
    .filter(({ name, role }) => role === 'control-plane' && !members.includes(name))
    .map(({ name }) => name);
  if (leftOut.length > 0 && io.controlPlane?.externalEtcd.length === 0)
    io.err(
      `Orrery: this starts a new etcd cluster without ${leftOut.join(' and ')}, so the API servers would disagree. Restore the snapshot on every member, each with its --name and --initial-advertise-peer-urls, and the same --initial-cluster\n`,
    );
}
