/** Formats the `--version` and `--help` output of the Kubernetes components and etcd. */

import { ADMISSION_PLUGINS } from '../../control-plane/apiserver/admission/plugins';
import { DEFAULT_VERSION, parseVersion } from '../../kube/api/release';
import { parseBool } from '../../kube/config/flags';
import { CONTROLLER_NAMES, DISABLED_BY_DEFAULT } from '../../kube/config/managerFlags';
import { type FlagTable, getFlagTable, type ProgramName } from './flags/flagTables';
import { parseArguments } from './flags/parseArguments';

const listPlugins = ({ areOptional }: { readonly areOptional: boolean }) =>
  ADMISSION_PLUGINS.flatMap(({ name, isOptional = false }) =>
    isOptional === areOptional ? name : [],
  ).join(', ');

/** Help texts for the flags that a user needs to start the programs by hand. */
const FLAG_EXPLANATIONS: Readonly<Record<string, string>> = {
  'advertise-address': 'The IP address at which the cluster reaches the server.',
  'advertise-client-urls': 'The URLs that the member announces to clients.',
  'allow-privileged': 'Accept privileged containers. (default false)',
  'authorization-mode': 'The authorizers, in order. (default AlwaysAllow)',
  'bind-address': 'The address to listen on. (default 0.0.0.0)',
  'cert-dir': 'Where it keeps the certificate that it signs itself.',
  'client-ca-file': 'The CA whose client certificates log in.',
  config: 'The configuration file.',
  controllers:
    "The controllers to run: '*' for the default ones, NAME to add one, -NAME to leave one out. (default [*])",
  'cors-allowed-origins': 'Regular expressions for the web origins that may read responses.',
  'data-dir': 'The folder of its data. (default NAME.etcd)',
  'enable-admission-plugins': `Admission plugins to add to the default ones: ${listPlugins({ areOptional: false })}. The others are ${listPlugins({ areOptional: true })}.`,
  'etcd-servers': 'The URLs of etcd, with commas between them. Required.',
  kubeconfig: 'The file that names the API server and the credentials.',
  'leader-elect': 'Work only while holding a Lease. (default true)',
  'listen-client-urls': 'Where it serves clients. (default http://localhost:2379)',
  'listen-peer-urls': 'Where it serves other members. (default http://localhost:2380)',
  'pod-manifest-path': 'The folder of the static pods.',
  'secure-port': 'The port for HTTPS.',
  'service-account-issuer': 'The issuer named in ServiceAccount tokens. Required.',
  'service-account-key-file': 'The key that verifies ServiceAccount tokens. Required.',
  'service-account-signing-key-file': 'The key that signs ServiceAccount tokens. Required.',
  'service-cluster-ip-range': 'The addresses of Services.',
  'token-auth-file': 'A file with lines of the form token,user,uid,"groups".',
};

const FLAG_INDENT = 6;
const FLAG_COLUMN_WIDTH = 36;

function describeFlag(program: ProgramName, name: string): string[] {
  const flag = ' '.repeat(FLAG_INDENT) + `--${name} `.padEnd(FLAG_COLUMN_WIDTH);
  const line = `${flag}${FLAG_EXPLANATIONS[name] ?? ''}`.trimEnd();
  if (program !== 'kube-controller-manager' || name !== 'controllers') return [line];
  const indent = ' '.repeat(FLAG_INDENT + FLAG_COLUMN_WIDTH);
  return [
    line,
    `${indent}All controllers: ${CONTROLLER_NAMES.join(', ')}`,
    `${indent}Disabled-by-default controllers: ${DISABLED_BY_DEFAULT.join(', ')}`,
  ];
}

function formatHelp(program: ProgramName, table: FlagTable): string[] {
  const names = [...table.keys()].sort();
  return [
    'Usage:',
    `  ${program} [flags]`,
    '',
    'Flags:',
    ...names.flatMap((name) => describeFlag(program, name)),
    '',
    `The flags are those of the real ${program}. Orrery explains only a few, in its own words.`,
  ];
}

/**
 * Returns the lines for `--help` or `--version`, or null if the arguments ask for neither.
 * `version` looks like `v1.34.3`, or `3.6.5-0` for etcd.
 */
export function answerInquiry(
  program: ProgramName,
  args: readonly string[],
  version: string,
): string[] | null {
  const table = getFlagTable(program, parseVersion(version) ?? DEFAULT_VERSION);
  // etcd's table has no --help, because Go's flag package handles it.
  if (program === 'etcd' && /^--?h(elp)?$/.test(args[0] ?? '')) return formatHelp(program, table);
  const parsed = parseArguments(program, args, { table });
  if (parsed instanceof Error) return null;
  const isOn = (name: string) => parseBool(parsed.flags[name] ?? '') === true;
  if (isOn('help')) return formatHelp(program, table);
  const asksForVersion = isOn('version') || parsed.flags.version === 'raw';
  if (!asksForVersion || parsed.operands.some(Boolean)) return null;
  if (program === 'etcd') {
    // For example, `3.6.5-0` and `v3.6.5` both become `3.6.5`.
    const withoutImageSuffix = version.replace(/^v|-.*/g, '');
    return [`etcd Version: ${withoutImageSuffix}`, 'Go OS/Arch: linux/amd64'];
  }
  const minor = version.split('.')[1];
  return isOn('version')
    ? [`Kubernetes ${version}`]
    : [
        `version.Info{Major:"1", Minor:"${minor}", GitVersion:"${version}", Platform:"linux/amd64"}`,
      ];
}
