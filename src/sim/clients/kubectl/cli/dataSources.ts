/** Reads the data of `kubectl create configmap` and `kubectl create secret` from flags and files. */

import type { Fields } from '../../../base/kernel/json';
import { loadKeyPair } from '../../../kube/api/pki/certificates';
import { hashContent } from './kustomize/nameHash';
import { fatal, type Shell } from './program';
import { getListFlag, splitOnce } from './writeHelpers';

export const DATA_SOURCE_FLAGS = {
  'from-literal': 'list',
  'from-file': 'list',
  'from-env-file': 'list',
  'append-hash': 'switch',
} as const;

function readFileOrFail(shell: Shell, path: string): string {
  return shell.read(path) ?? fatal(`error reading ${path}: no such file or directory`);
}

/** Keys and values of a ConfigMap or a Secret. */
export function readDataPairs(
  shell: Shell,
  kind: 'ConfigMap' | 'Secret',
  name: string,
): [string, string][] {
  if (
    shell.hasFlag('from-env-file') &&
    (shell.hasFlag('from-file') || shell.hasFlag('from-literal'))
  )
    fatal('from-env-file cannot be combined with from-file or from-literal');
  const pairs = [
    ...getListFlag(shell, 'from-file').flatMap((arg) => readFilePairs(shell, arg)),
    ...shell.getStrings('from-literal').map((arg): [string, string] => {
      const [key, value] = splitOnce(arg);
      return key && value !== undefined
        ? [key, value]
        : fatal(`invalid literal source ${arg}, expected key=value`);
    }),
    ...getListFlag(shell, 'from-env-file')
      .flatMap((path) => readFileOrFail(shell, path).split(/\r?\n/))
      .map((line) => line.trimStart())
      .filter((line) => line !== '' && !line.startsWith('#'))
      // A bare name would take its value from the environment, which is empty here.
      .map((line): [string, string] => [splitOnce(line)[0], splitOnce(line)[1] ?? '']),
  ];
  const seenKeys = new Set<string>();
  for (const [key] of pairs) {
    if (!/^[-.\w]+$/.test(key))
      fatal(
        `"${key}" is not ${kind === 'Secret' ? 'valid key name for a Secret' : 'a valid key name for a ConfigMap:'} a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')`,
      );
    if (seenKeys.has(key))
      fatal(
        kind === 'Secret'
          ? `cannot add key ${key}, another key by that name already exists`
          : `cannot add key "${key}", another key by that name already exists in Data for ConfigMap "${name}"`,
      );
    seenKeys.add(key);
  }
  return pairs;
}

/**
 * Reads a `--from-file` argument: `key=file`, a file under its own name, or all files in a folder.
 */
function readFilePairs(shell: Shell, arg: string): [string, string][] {
  const [key, path] = splitOnce(arg);
  if (path !== undefined) return [[key, readFileOrFail(shell, path)]];
  const folder = key.replace(/^\.(\/|$)/, '').replace(/([^/])$/, '$1/');
  const folderFiles = shell
    .files(folder)
    .filter((name) => !name.includes('/'))
    .map((name) => folder + name);
  return (folderFiles.length > 0 ? folderFiles : [key]).map((file) => [
    file.split('/').at(-1) ?? '',
    readFileOrFail(shell, file),
  ]);
}

/** The data of `create secret tls`. */
export function readKeyPair(shell: Shell): [string, string][] {
  const paths = ['cert', 'key'].map((flag) => shell.getString(flag));
  if (paths.includes('')) fatal('key and cert must be specified');
  const [certificate = '', key = ''] = paths.map(
    (path) =>
      shell.read(path) ??
      fatal(`Cannot read file ${path}, open ${path}: no such file or directory`),
  );
  const pair = loadKeyPair(certificate, key);
  if (pair instanceof Error) {
    if (!/malformed|failed to parse/.test(pair.message)) fatal(pair.message);
    shell.err('Warning: Orrery: a key pair that was made elsewhere is stored without a check\n');
  }
  return [
    ['tls.crt', certificate],
    ['tls.key', key],
  ];
}

/** The suffix of `--append-hash` (kubectl pkg/util/hash). */
export function hashData(kind: string, name: string, { data = {}, type = '' }: Fields): string {
  return hashContent({ kind, name, data, ...(kind === 'Secret' && { type }) });
}
