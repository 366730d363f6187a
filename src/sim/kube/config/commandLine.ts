/**
 * Schemas for the command-line flags (of the controller manager too) and API server files that
 * scenarios and actions specify.
 */

import * as v from 'valibot';
import { findClosestMatch, formatSuggestion } from '../../base/text/suggest';
import type { Release } from '../api/release';
import { FLAG_NAMES } from './flagNames';

export { FLAG_NAMES };
export type FlagName = (typeof FLAG_NAMES)[number];

/** A command line: the value of each `--name=`. */
export type Flags<Name extends string = FlagName> = { readonly [N in Name]?: string };
/** Changes to a command line; null removes a flag. */
export type FlagChanges = Readonly<Record<string, string | null>>;

const COMMON_REMOVED_FLAGS = {
  address: 24,
  port: 24,
  logtostderr: 26,
  alsologtostderr: 26,
  'log-dir': 26,
  'log-file': 26,
};
/**
 * Flags that old guides still mention, with the first minor release that lacks them. Only 1.34.3
 * was tested: it rejects them all.
 */
const REMOVED_FLAGS: Record<'apiserver' | 'manager', Readonly<Record<string, number>>> = {
  apiserver: {
    ...COMMON_REMOVED_FLAGS,
    'basic-auth-file': 19,
    'kubelet-https': 22,
    'insecure-port': 24,
    'insecure-bind-address': 24,
    'experimental-encryption-provider-config': 24,
    'target-ram-mb': 24,
    'service-account-api-audiences': 25,
    'cloud-provider': 33,
    'cloud-config': 33,
  },
  manager: {
    ...COMMON_REMOVED_FLAGS,
    'horizontal-pod-autoscaler-use-rest-clients': 22,
    'experimental-cluster-signing-duration': 25,
    'deleting-pods-qps': 25,
    'deleting-pods-burst': 25,
    'pod-eviction-timeout': 27,
    'enable-taint-manager': 27,
    'horizontal-pod-autoscaler-upscale-delay': 31,
    'horizontal-pod-autoscaler-downscale-delay': 31,
  },
};

export function isFlagRemoved(
  release: Release,
  program: keyof typeof REMOVED_FLAGS,
  name: string,
): boolean {
  return release.minor >= (REMOVED_FLAGS[program][name] ?? Number.POSITIVE_INFINITY);
}

/** Whether an older release still has a flag that 1.34 lacks. */
export function hasLegacyFlag(
  release: Release,
  program: keyof typeof REMOVED_FLAGS,
  name: string,
): boolean {
  return release.minor < (REMOVED_FLAGS[program][name] ?? 0);
}

/** Returns pflag's error for the first removed flag, or null if there is none. */
export function getUnknownFlagError(
  release: Release,
  program: keyof typeof REMOVED_FLAGS,
  line: Flags<string>,
): string | null {
  const name = Object.keys(line).find((flag) => isFlagRemoved(release, program, flag));
  return name === undefined ? null : `unknown flag: --${name}`;
}

/** Only generally available APIs are simulated, so these entries of --runtime-config add none. */
export function listUnsimulatedApis(runtimeConfig: string): string[] {
  return runtimeConfig.split(',').filter((entry) => {
    const [key = '', value = ''] = entry.split('=');
    const isOff = /^(0|f|false)$/i.test(value);
    return !isOff && /alpha|beta|^api\/all$/.test(key);
  });
}

const textSchema = v.pipe(v.string(), v.maxLength(2_000));

/** Checks flag names only. The server validates the values when it starts. */
export const flagChangesSchema = (knownFlags: readonly string[]) =>
  v.record(
    v.pipe(
      textSchema,
      // The real server has about 150 more flags, none this similar to a modeled one. Other names
      // are kept, with a warning.
      v.check(
        (name) =>
          /^[a-z][a-z\d-]*$/.test(name) && (findClosestMatch(name, knownFlags, 2) ?? name) === name,
        ({ input }) => `no such flag: ${formatSuggestion(input, knownFlags)}`,
      ),
    ),
    v.pipe(
      v.union(
        [textSchema, v.number(), v.boolean(), v.array(textSchema), v.null()],
        'write a value, a list, or null to remove the flag',
      ),
      v.transform((value) => (value === null ? null : String(value))),
    ),
  );

/** Also accepts a shell command line or the `command` list of a static pod. */
export const commandLineSchema = (knownFlags: readonly string[]) =>
  v.pipe(v.unknown(), v.transform(parsePastedCommandLine), flagChangesSchema(knownFlags));

function parsePastedCommandLine(line: unknown): unknown {
  if (typeof line !== 'string' && !Array.isArray(line)) return line;
  const flags = new Map<string, string>();
  const joined = [line]
    .flat()
    .join(' ')
    .replace(/^\S*kube-(apiserver|controller-manager)|\\\s|["']/g, '');
  for (const argument of ` ${joined}`.split(/(?<!--controllers)\s--?(?=[a-z])/)) {
    const [name, value = 'true'] = argument.trim().split(/[=\s]\s*(.*)/s);
    if (!name) continue;
    // List flags accumulate. For other flags the last value wins.
    const previous =
      /(plugins|origins|mode|^controllers|^runtime-config)$/.test(name) && flags.get(name);
    flags.set(name, previous ? `${previous},${value}` : value);
  }
  return Object.fromEntries(flags);
}

export const tokenFileSchema = v.pipe(
  v.string('write the lines of the file: token,user,uid,"group1,group2"'),
  v.maxLength(20_000),
);

const nameListSchema = v.optional(v.array(textSchema));
export const AUDIT_STAGES = [
  'RequestReceived',
  'ResponseStarted',
  'ResponseComplete',
  'Panic',
] as const;
const omitStages = v.optional(v.array(v.picklist(AUDIT_STAGES)));
export const AUDIT_LEVELS = ['None', 'Metadata', 'Request', 'RequestResponse'] as const;

/** Accepts a real audit.k8s.io Policy. The first rule that matches a request applies. */
export const auditPolicySchema = v.strictObject({
  apiVersion: v.optional(v.literal('audit.k8s.io/v1')),
  kind: v.optional(v.literal('Policy')),
  omitStages,
  rules: v.pipe(
    v.array(
      v.strictObject({
        level: v.picklist(AUDIT_LEVELS, `write one of ${AUDIT_LEVELS.join(', ')}`),
        users: nameListSchema,
        userGroups: nameListSchema,
        verbs: nameListSchema,
        namespaces: nameListSchema,
        resources: v.optional(
          v.array(
            v.strictObject({
              group: v.optional(textSchema),
              resources: nameListSchema,
              resourceNames: nameListSchema,
            }),
          ),
        ),
        nonResourceURLs: nameListSchema,
        omitStages,
      }),
    ),
    v.minLength(1, 'write at least one rule, such as { level: Metadata }'),
  ),
});
export type AuditPolicy = v.InferOutput<typeof auditPolicySchema>;
export type AuditRule = AuditPolicy['rules'][number];

/** Flags that make the server read an audit policy that the scenario provides. */
export const AUDIT_FILE_FLAGS = {
  'audit-policy-file': '/etc/kubernetes/audit-policy.yaml',
  'audit-log-path': '/var/log/kubernetes/audit/audit.log',
};

export function applyFlagChanges(flags: Flags<string>, changes: FlagChanges): Flags<string> {
  const entries = Object.entries({ ...flags, ...changes });
  return Object.fromEntries(
    entries.filter((entry): entry is [string, string] => entry[1] !== null),
  );
}
