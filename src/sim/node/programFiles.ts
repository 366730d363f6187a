/** The programs of Kubernetes and its runtime. They are files, which can be moved or removed. */

import { normalizePath } from '../kubelet/runtime/volumeMounts';
import { getMode } from '../shell/files';
import { formatProgramCopy, parseProgramCopy } from '../shell/lookup';
import type { FileEntry, FileTree } from '../shell/types';
import type { DaemonName } from './types';

/** The servers among them, which a shell or systemd can start. */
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

/** Where systemd looks for a bare name. */
const SEARCH_PATH = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];
/** Guides expect the control plane in /usr/local/bin, so such a path falls back to /usr/bin. */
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
  /** `unreadable` is neither a program nor a script. */
  | { readonly kind: 'script' | 'missing' | 'denied' | 'unreadable' };

/** Finds what a path or a bare name executes, without a shell. */
export function findProgramFile(files: FileTree, command: string): FoundProgram {
  const paths = command.includes('/')
    ? [command]
    : SEARCH_PATH.map((folder) => `${folder}/${command}`);
  const entries = paths.flatMap((path) => findFile(files, path) ?? []);
  const executable = entries.find(
    (entry) => entry.kind === 'file' && getMode(entry) & EXECUTE_BITS,
  );
  if (executable === undefined) return { kind: entries.length > 0 ? 'denied' : 'missing' };
  // A copy of a tool such as `ls` has no text, and counts as a script.
  const { text = '#!' } = executable;
  const name = parseProgramCopy(text);
  if (name !== undefined) return { kind: 'program', name };
  return { kind: text.startsWith('#!') ? 'script' : 'unreadable' };
}
