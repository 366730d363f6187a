/**
 * Represents the binaries of Kubernetes and its container runtime as files on a host, so that the
 * user can move or remove them, and resolves a command to such a file.
 */

import type { FileEntry, FileTree } from '../../kube/component-base/files';
import type { DaemonName } from '../../nodes/host/machineTypes';
import { normalizePath } from '../../nodes/kubelet/runtime/volumeMounts';
import { getMode } from '../../nodes/shell/files';
import { formatProgramCopy, parseProgramCopy } from '../../nodes/shell/lookup';

/** The long-running programs, which a shell or systemd can start as daemons. */
export const SHELL_DAEMONS: readonly DaemonName[] = [
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'kubelet',
  'kube-proxy',
  'containerd',
];

export const INSTALLED_PROGRAMS: readonly string[] = [
  ...SHELL_DAEMONS,
  ...['kubeadm', 'kubectl', 'crictl', 'etcdctl', 'etcdutl'],
];

export function createProgramFiles(
  names: readonly string[] = INSTALLED_PROGRAMS,
  folder = '/usr/bin',
): FileTree {
  return Object.fromEntries(
    names.map((name) => [
      `${folder}/${name}`,
      { kind: 'file', mode: 0o755, text: formatProgramCopy(name) },
    ]),
  );
}

/** The folders in which systemd looks up a command that has no slash. */
const SEARCH_PATH = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];
/**
 * Matches the `/usr/local` in the path of a control plane binary. Installation guides expect these
 * binaries in /usr/local/bin, so `findFile` falls back to /usr/bin if they are not there.
 */
const LOCAL_CONTROL_PLANE = /^\/usr\/local(?=\/bin\/(etcd|kube-[\w-]+)$)/;
const MAX_LINKS = 40;
const EXECUTE_BITS = 0o111;

function findFile(files: FileTree, path: string, links = 0): FileEntry | undefined {
  const entry =
    files[path] ??
    files[path.replace(/^\/bin\//, '/usr/bin/').replace(LOCAL_CONTROL_PLANE, '/usr')];
  if (entry?.kind !== 'link') return entry;
  const target = entry.text ?? '';
  const absolute = normalizePath(target.startsWith('/') ? target : `${path}/../${target}`);
  return links < MAX_LINKS ? findFile(files, absolute, links + 1) : undefined;
}

type FoundProgram =
  | { readonly kind: 'program'; readonly name: string }
  /** `unreadable` means an executable file that is neither a known program nor a script. */
  | { readonly kind: 'script' | 'missing' | 'denied' | 'unreadable' };

/** Resolves a path or command name as systemd does, without a shell, and classifies the file. */
export function findProgramFile(files: FileTree, command: string): FoundProgram {
  const paths = command.includes('/')
    ? [command]
    : SEARCH_PATH.map((folder) => `${folder}/${command}`);
  const entries = paths.flatMap((path) => findFile(files, path) ?? []);
  const executable = entries.find(
    (entry) => entry.kind === 'file' && getMode(entry) & EXECUTE_BITS,
  );
  if (executable === undefined) return { kind: entries.length > 0 ? 'denied' : 'missing' };
  // A copy of a built-in tool such as `ls` has no text. The default `#!` classifies it as a script.
  const { text = '#!' } = executable;
  const name = parseProgramCopy(text);
  if (name !== undefined) return { kind: 'program', name };
  return { kind: text.startsWith('#!') ? 'script' : 'unreadable' };
}
