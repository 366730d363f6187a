import * as v from 'valibot';
import type { Body } from '../../kernel/types';
import type { KubeSpec } from '../spec';
import { suggestion } from '../suggest';
import { name } from '../values';
import { type Around, verb } from '../verb';

/** Every page knows these names; their records in `flags.ts` are fetched with a cluster. */
export const FLAG_NAMES = [
  'enable-admission-plugins',
  'disable-admission-plugins',
  'allow-privileged',
  'authorization-mode',
  'anonymous-auth',
  'token-auth-file',
  'cors-allowed-origins',
  'advertise-address',
  'bind-address',
  'endpoint-reconciler-type',
  'apiserver-count',
  'service-cluster-ip-range',
  'tls-cert-file',
  'tls-private-key-file',
  'cert-dir',
  'enable-priority-and-fairness',
  'max-requests-inflight',
  'max-mutating-requests-inflight',
  'request-timeout',
  'audit-policy-file',
  'audit-log-path',
] as const;
export type FlagName = (typeof FLAG_NAMES)[number];

/** A command line: what stands behind each `--name=`. */
export type Flags = { readonly [N in FlagName]?: string };
/** null takes a flag off the command line. */
export type FlagChanges = { readonly [N in FlagName]?: string | null };

const text = v.pipe(v.string(), v.maxLength(2_000));

/** Whether a value makes sense is for the server to say, when it starts. */
export const flagChanges = v.record(
  v.picklist(
    FLAG_NAMES,
    ({ input }) => `no such flag is modelled: ${suggestion(String(input), FLAG_NAMES)}`,
  ),
  v.pipe(
    v.union(
      [text, v.number(), v.boolean(), v.array(text), v.null()],
      'write a value, a list, or null to leave the flag out',
    ),
    v.transform((value) => (value === null ? null : String(value))),
  ),
);

export const tokenFile = v.pipe(
  v.string('write the lines of the file: token,user,uid,"group1,group2"'),
  v.maxLength(20_000),
);

export function changed(flags: Flags, changes: FlagChanges): Flags {
  const all = Object.entries({ ...flags, ...changes });
  return Object.fromEntries(all.filter(([, value]) => value !== null));
}

interface Aimed {
  readonly target?: string | undefined;
}

function unknownServer({ target }: Aimed, _lab: unknown, kube: KubeSpec | null) {
  const names = kube?.apiserver.names ?? [];
  if (target === undefined || names.includes(target)) return null;
  const message = `there is no API server "${target}"`;
  return { field: 'target', message, remedy: suggestion(target, names) };
}

function toServers<B extends Body>({ target }: Aimed, around: Around, body: B) {
  return around
    .entities(/^apiserver\//)
    .filter((id) => target === undefined || id === `apiserver/${target}`)
    .map((to) => ({ to, body }));
}

const flags = verb('flags', {
  on: 'kubernetes',
  about:
    'Changes the command line of the API server `target`, or of all: `set` has flags by their real names, null takes one away. The server ends, and starts with them a second later.',
  example: { set: { 'allow-privileged': 'false' } },
  fields: { target: v.optional(name), set: flagChanges },
  takesRoles: false,
  refuses: unknownServer,
  direct: (action, around) => toServers(action, around, { type: 'FLAGS', set: action.set }),
  words: {
    en: ({ target = 'apiserver', set }) =>
      `restart ${target}${listed(set, (flag) => `no ${flag}`)}`,
    ko: ({ target = 'apiserver', set }) =>
      `${target} 재시작${listed(set, (flag) => `${flag} 없이`)}`,
  },
});

function listed(set: FlagChanges, without: (flag: string) => string): string {
  const each = Object.entries(set).map(([flag, value]) =>
    value === null ? without(`--${flag}`) : `--${flag}=${value}`,
  );
  return each.length === 0 ? '' : `: ${each.join(' ')}`;
}

const tokens = verb('tokens', {
  on: 'kubernetes',
  about:
    'Writes the token `file` anew, on the machine of the API server `target` or of all. A server reads it when it starts, and never again.',
  example: { file: 'tok-alice,alice,1001' },
  fields: { target: v.optional(name), file: tokenFile },
  takesRoles: false,
  refuses: unknownServer,
  direct: (action, around) => toServers(action, around, { type: 'TOKENS', file: action.file }),
  words: {
    en: ({ target = 'apiserver' }) => `edit the token file of ${target}`,
    ko: ({ target = 'apiserver' }) => `${target} 토큰 파일 수정`,
  },
});

export const apiserverVerbs = [flags, tokens] as const;
