import * as v from 'valibot';
import { isSince, type Release } from '../../kube/release';
import { nearest, suggestion } from '../suggest';
import { FLAG_NAMES } from './optionNames';

/** How documents and verbs write flags, the controller-manager's too, and an API server's files. */

export { FLAG_NAMES };
export type FlagName = (typeof FLAG_NAMES)[number];

/** A command line: what stands behind each `--name=`. */
export type Flags<Name extends string = FlagName> = { readonly [N in Name]?: string };
/** null takes a flag off the command line. */
export type FlagChanges = Readonly<Record<string, string | null>>;

const OF_BOTH = {
  address: 24,
  port: 24,
  logtostderr: 26,
  alsologtostderr: 26,
  'log-dir': 26,
  'log-file': 26,
};
/** Flags that old guides still give, with the first minor release without them. Only 1.34.3 was tried: it refuses all. */
const REMOVED: Record<'apiserver' | 'manager', Readonly<Record<string, number>>> = {
  apiserver: {
    ...OF_BOTH,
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
    ...OF_BOTH,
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

export function removedIn(release: Release, program: keyof typeof REMOVED, name: string): boolean {
  return isSince(release, REMOVED[program][name] ?? Number.POSITIVE_INFINITY);
}

/** How pflag refuses the first flag that has been removed; null = the line has none. */
export function unknownFlag(
  release: Release,
  program: keyof typeof REMOVED,
  line: Flags<string>,
): string | null {
  const name = Object.keys(line).find((one) => removedIn(release, program, one));
  return name === undefined ? null : `unknown flag: --${name}`;
}

const text = v.pipe(v.string(), v.maxLength(2_000));

/** Whether a value makes sense is for the server to say, when it starts. */
export const flagChanges = (known: readonly string[]) =>
  v.record(
    v.pipe(
      text,
      // The real server has some 150 more, none of them so near to one of ours. They are kept, and warned of.
      v.check(
        (name) => /^[a-z][a-z\d-]*$/.test(name) && (nearest(name, known, 2) ?? name) === name,
        ({ input }) => `no such flag: ${suggestion(input, known)}`,
      ),
    ),
    v.pipe(
      v.union(
        [text, v.number(), v.boolean(), v.array(text), v.null()],
        'write a value, a list, or null to leave the flag out',
      ),
      v.transform((value) => (value === null ? null : String(value))),
    ),
  );

/** Also as a shell has it, or as the `command` of a static pod. */
export const commandLineOf = (known: readonly string[]) =>
  v.pipe(v.unknown(), v.transform(pasted), flagChanges(known));

function pasted(line: unknown): unknown {
  if (typeof line !== 'string' && !Array.isArray(line)) return line;
  const flags = new Map<string, string>();
  const whole = [line]
    .flat()
    .join(' ')
    .replace(/^\S*kube-(apiserver|controller-manager)|\\\s|["']/g, '');
  for (const one of ` ${whole}`.split(/(?<!--controllers)\s--?(?=[a-z])/)) {
    const [name, value = 'true'] = one.trim().split(/[=\s]\s*(.*)/s);
    if (!name) continue;
    // Lists add up; of other flags the last one holds.
    const before = /(plugins|origins|mode|^controllers)$/.test(name) && flags.get(name);
    flags.set(name, before ? `${before},${value}` : value);
  }
  return Object.fromEntries(flags);
}

export const tokenFile = v.pipe(
  v.string('write the lines of the file: token,user,uid,"group1,group2"'),
  v.maxLength(20_000),
);

const names = v.optional(v.array(text));
const omitStages = v.optional(
  v.array(v.picklist(['RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic'])),
);
export const AUDIT_LEVELS = ['None', 'Metadata', 'Request', 'RequestResponse'] as const;

/** A real Policy of audit.k8s.io can be pasted. The first rule that fits a request holds. */
export const auditPolicy = v.strictObject({
  apiVersion: v.optional(v.literal('audit.k8s.io/v1')),
  kind: v.optional(v.literal('Policy')),
  omitStages,
  rules: v.pipe(
    v.array(
      v.strictObject({
        level: v.picklist(AUDIT_LEVELS, `write one of ${AUDIT_LEVELS.join(', ')}`),
        users: names,
        userGroups: names,
        verbs: names,
        namespaces: names,
        resources: v.optional(
          v.array(
            v.strictObject({ group: v.optional(text), resources: names, resourceNames: names }),
          ),
        ),
        nonResourceURLs: names,
        omitStages,
      }),
    ),
    v.minLength(1, 'write at least one rule, such as { level: Metadata }'),
  ),
});
export type AuditPolicy = v.InferOutput<typeof auditPolicy>;
export type AuditRule = AuditPolicy['rules'][number];

/** Whoever writes one of these files wants it to be read. */
export const READ_TOKENS = { 'token-auth-file': '/etc/kubernetes/tokens.csv' };
export const READ_POLICY = {
  'audit-policy-file': '/etc/kubernetes/audit-policy.yaml',
  'audit-log-path': '/var/log/kubernetes/audit/audit.log',
};

export function changed(flags: Flags<string>, changes: FlagChanges): Flags<string> {
  const all = Object.entries({ ...flags, ...changes });
  return Object.fromEntries(all.filter((one): one is [string, string] => one[1] !== null));
}
