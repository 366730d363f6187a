/** A program of the terminal that acts on the simulation, such as kubectl, crictl or kubeadm. */

import type { CtlCall } from '../etcd/ctl/types';
import type { KvStore } from '../etcd/kv/types';
import type { Body, Entities, EntityId } from '../kernel/types';
import type { Program } from '../kubectl/cli/program';
import type { ConsoleIo } from '../kubectl/cli/runKubectl';
import type { ControlPlaneSpec } from '../node/types';
import type { FileEntry, FileTree } from '../shell/types';

export interface Tool {
  readonly name: string;
  /** One line for `help`. */
  readonly description: string;
  /** The workstation lacks it, so `ToolIo.node` is never null. */
  readonly needsNode?: boolean;
  /** For Tab completion, such as `certs renew all`. */
  readonly subcommands?: readonly string[];
  /**
   * Returns the exit code. It may throw the shell's `CommandError`, `FileError` and
   * `UnsimulatedError`. After a rewind it is replayed, so it reads only through `io` and effects.
   */
  run(args: readonly string[], io: ToolIo): Program<number>;
}

/** `read` and `write` take paths as typed, on the tool's own machine. `write` creates folders. */
export interface ToolIo extends ConsoleIo {
  /** Null on the workstation. */
  readonly node: string | null;
  /** Absent on a managed cluster. */
  readonly controlPlane?: ControlPlaneSpec | undefined;
  readonly env: Readonly<Record<string, string>>;
  /** Returns the absolute path. */
  resolve(path: string): string;
  /** The machine's files at this moment. */
  getFileTree(): FileTree;
  /** Stores an entry as it is. Null removes the path and everything under it. */
  putEntry(path: string, entry: FileEntry | null): void;
}

/** Reads the simulation in no time. The result is stored with the command, so keep it small. */
export function* inspect<T>(read: (entities: Entities) => T): Program<T> {
  return (yield { kind: 'inspect', read }).body as T;
}

/** Makes an entity handle a message without the network. The tool goes on after it has. */
export function* callEntity(to: EntityId, body: Body): Program {
  yield { kind: 'call', to, body };
}

export interface EtcdResult {
  readonly code: number;
  /** What `snapshot save` has fetched. */
  readonly snapshot?: KvStore;
}

/**
 * Runs a parsed etcdctl command and prints its output. `member` is the one at 127.0.0.1, and other
 * endpoints are resolved by `resolveEndpoint`.
 */
export function* runEtcdCall(call: CtlCall, member: string): Program<EtcdResult> {
  return (yield { kind: 'etcd', call, member }).body as EtcdResult;
}
