/** Checks of the flags that only a server on a machine has (pkg/controlplane/apiserver/options). */

import { parseList } from '../../apiserver/flags';
import { validatePort } from '../serving';
import type { Startup } from '../startup';

type Flags = Startup['flags'];

export function validateHostFlags(startup: Startup): string[] {
  const { flags } = startup;
  const chance = Number(flags['goaway-chance'] ?? 0);
  return [
    (chance < 0 || chance > 0.02) && '--goaway-chance can not be less than 0 or greater than 0.02',
    !flags['etcd-servers'] && '--etcd-servers must be specified',
    (flags['storage-backend'] || 'etcd3') !== 'etcd3' &&
      "--storage-backend invalid, allowed values: etcd3. If not specified, it will default to 'etcd3'",
    validatePort(startup),
    ...validateAuthentication(flags),
    ...validateAuthorization(flags),
    ...validateAuditLog(flags),
    !(flags['service-account-signing-key-file'] && flags['service-account-issuer']) &&
      '--service-account-signing-key-file, --service-account-issuer, and --api-audiences should be specified together',
  ].flatMap((error) => error || []);
}

const hasFlag = (flags: Flags, pattern: RegExp) =>
  Object.keys(flags).some((name) => pattern.test(name));

function validateAuthentication(flags: Flags) {
  return [
    hasFlag(flags, /^oidc-/) &&
      !(flags['oidc-issuer-url'] && flags['oidc-client-id']) &&
      'oidc-issuer-url and oidc-client-id must be specified together when any oidc-* flags are set',
    !flags['service-account-issuer'] && 'service-account-issuer is a required flag',
    !flags['service-account-key-file'] &&
      'either `--service-account-key-file` or `--service-account-signing-endpoint` must be set',
  ];
}

/** The modes that are not simulated, with the flag that names their file. */
export const FILE_MODES = [
  ['ABAC', 'authorization-policy-file'],
  ['Webhook', 'authorization-webhook-config-file'],
] as const;

function validateAuthorization(flags: Flags) {
  if (flags['authorization-config'])
    return [
      hasFlag(flags, /^authorization-(mode|webhook-)/) &&
        '--authorization-config can not be specified when --authorization-mode or --authorization-webhook-* flags are defined',
    ];
  const modes = parseList(flags['authorization-mode'] ?? '');
  return FILE_MODES.map(
    ([mode, flag]) =>
      flags[flag] && !modes.includes(mode) && `cannot specify --${flag} without mode ${mode}`,
  );
}

function validateAuditLog(flags: Flags) {
  if (!flags['audit-log-path']) return [];
  const choices = Object.entries({
    mode: ['batch', 'blocking', 'blocking-strict'],
    format: ['legacy', 'json'],
  });
  return [
    ...choices.map(([name, allowed]) => {
      const value = flags[`audit-log-${name}`];
      return (
        value !== undefined &&
        !allowed.includes(value) &&
        `invalid audit log ${name} ${value}, allowed ${name}s are "${allowed}"`
      );
    }),
    ...['audit-log-maxage', 'audit-log-maxbackup', 'audit-log-maxsize'].map(
      (name) => Number(flags[name]) < 0 && `--${name} ${flags[name]} can't be a negative number`,
    ),
  ];
}
