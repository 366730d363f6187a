import * as v from 'valibot';
import {
  auditPolicy,
  FLAG_NAMES,
  type FlagChanges,
  flagChanges,
  tokenFile,
} from '../components/apiserver/commandLine';
import { OWN_FLAGS } from '../components/cloud/schema';
import { CLOUD_MANAGER } from '../components/cloud/types';
import {
  type Aimed,
  isForManager,
  MANAGER,
  MANAGER_FLAGS,
} from '../components/controllers/flagNames';
import type { Around } from '../components/dispatch';
import type { KubeSpec } from '../components/spec';
import { suggestion } from '../components/suggest';
import { name } from '../components/values';
import type { Body } from '../kernel/types';
import { verb } from './definition';

function unknownServer({ target }: Aimed, _lab: unknown, kube: KubeSpec | null) {
  const names = kube?.apiserver.names ?? [];
  if (target === undefined || names.includes(target)) return null;
  const message = `there is no API server "${target}"`;
  return { field: 'target', message, remedy: suggestion(target, names) };
}

function unknownManager({ target = '' }: Aimed, kube: KubeSpec | null) {
  const ofCloud = kube?.cloud ? [CLOUD_MANAGER, ...kube.cloud.names] : [];
  const names = [MANAGER, ...(kube?.controllers.names ?? []), ...ofCloud];
  if (names.includes(target)) return null;
  return { field: 'target', message: `there is no "${target}"`, remedy: suggestion(target, names) };
}

function toServers<B extends Body>({ target }: Aimed, around: Around, body: B) {
  return around
    .entities(isForManager({ target }) ? /^(controllers|cloud)\// : /^apiserver\//)
    .filter(
      (id) =>
        target === undefined ||
        (isForManager({ target }) ? id.includes(`/${target}`) : id.endsWith(`/${target}`)),
    )
    .map((to) => ({ to, body }));
}

const flags = verb('flags', {
  on: 'kubernetes',
  about:
    'Changes the command line of the API server `target`, or of all: `set` has flags by their real names, null takes one away; `audit` writes the file of --audit-policy-file anew. The server ends, and starts with them a second later. The same for a controller-manager; the target `controller-manager` or `cloud-controller-manager` means all its copies.',
  example: { set: { 'allow-privileged': 'false' } },
  fields: {
    target: v.optional(name),
    set: flagChanges([...FLAG_NAMES, ...MANAGER_FLAGS, ...OWN_FLAGS]),
    audit: v.optional(auditPolicy),
  },
  takesRoles: false,
  refuses: (action, lab, kube) =>
    isForManager(action) ? unknownManager(action, kube) : unknownServer(action, lab, kube),
  direct: (action, around) =>
    toServers(action, around, {
      type: 'FLAGS',
      set: action.set,
      ...(action.audit && { audit: action.audit }),
    }),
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
