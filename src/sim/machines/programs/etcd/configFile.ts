/**
 * Reads etcd's --config-file, which replaces all flags and environment variables
 * (server/embed/config.go).
 */

import { formatYamlError, readYaml } from '../../../base/text/yamlReader';
import type { ProgramLaunch } from '../../../kube/component-base/program';
import { FLAG_TABLES } from '../flags/flagTables';
import { readMountedFile } from '../startup';
import type { EtcdFlags } from './initialCluster';
import { BAD_FLAGS, StartError } from './startError';

/** The file's TLS sections, each with the prefix that turns its keys into flag names. */
const TLS_SECTIONS = { 'client-transport-security': '', 'peer-transport-security': 'peer-' };

/** Matches the TLS flags, which are ignored outside `TLS_SECTIONS`. */
const TLS_FLAG_PATTERN = /(cert|key|ca)-file$|client-cert-auth$/;

/**
 * Returns the file's settings as flags. Apart from `TLS_SECTIONS`, the file's keys are flag names.
 * Unknown keys are ignored, as in etcd.
 */
export function readConfigFile(path: string, { files, cwd }: ProgramLaunch<unknown>): EtcdFlags {
  const text = readMountedFile(files, path, cwd);
  if (text instanceof Error) throw new StartError(text.message, BAD_FLAGS);
  const document = readYaml(text);
  if ('error' in document)
    throw new StartError(
      `error converting YAML to JSON: ${formatYamlError(document.error, text)}`,
      BAD_FLAGS,
    );
  const config = Object(document.value);
  const topLevel = Object.entries(config).filter(([name]) => !TLS_FLAG_PATTERN.test(name));
  const inSections = Object.entries(TLS_SECTIONS).flatMap(([section, prefix]) =>
    Object.entries(Object(config[section])).map(([name, value]) => [prefix + name, value] as const),
  );
  const flags = [...topLevel, ...inSections]
    .filter(([name, value]) => FLAG_TABLES.etcd.has(name) && value !== null && value !== '')
    .map(([name, value]) => [name, String(value)]);
  return Object.fromEntries(flags);
}
