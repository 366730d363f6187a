/** Actions that change the flags of an API server or controller manager, and the token file. */

import * as v from 'valibot';
import type { Body } from '../sim/base/kernel/types';
import { formatSuggestion } from '../sim/base/text/suggest';
import { CLOUD_ONLY_FLAGS } from '../sim/control-plane/cloud-controller-manager/schema';
import { CLOUD_MANAGER } from '../sim/kube/config/cloudSpec';
import {
  auditPolicySchema,
  FLAG_NAMES,
  type FlagChanges,
  flagChangesSchema,
  tokenFileSchema,
} from '../sim/kube/config/commandLine';
import {
  CONTROLLER_MANAGER,
  MANAGER_FLAGS,
  type TargetedAction,
  targetsManager,
} from '../sim/kube/config/managerFlagNames';
import type { KubeSpec } from '../sim/kube/config/spec';
import { name } from '../sim/kube/config/valueSchemas';
import type { ActionContext } from '../sim/kube/contract/dispatch';
import { defineAction } from './definition';

function validateServerTarget(
  { target }: TargetedAction,
  _consistency: unknown,
  kube: KubeSpec | null,
) {
  const names = kube?.apiserver.names ?? [];
  if (target === undefined || names.includes(target)) return null;
  const message = `there is no API server "${target}"`;
  return { field: 'target', message, fix: formatSuggestion(target, names) };
}

function validateManagerTarget({ target = '' }: TargetedAction, kube: KubeSpec | null) {
  const cloudNames = kube?.cloud ? [CLOUD_MANAGER, ...kube.cloud.names] : [];
  const names = [CONTROLLER_MANAGER, ...(kube?.controllers.names ?? []), ...cloudNames];
  if (names.includes(target)) return null;
  return {
    field: 'target',
    message: `there is no "${target}"`,
    fix: formatSuggestion(target, names),
  };
}

function addressToTargets<B extends Body>(
  { target }: TargetedAction,
  context: ActionContext,
  body: B,
) {
  return context
    .findEntities(targetsManager({ target }) ? /^(controllers|cloud)\// : /^apiserver\//)
    .filter(
      (id) =>
        target === undefined ||
        (targetsManager({ target })
          ? [`/${target}`, `/kube-${target}`].some((part) => id.includes(part))
          : id.endsWith(`/${target}`)),
    )
    .map((to) => ({ to, body }));
}

const flagsAction = defineAction('flags', {
  requires: 'kubernetes',
  description:
    'Changes the flags of API servers or controller managers. Each exits and restarts a second later.',
  example: { set: { 'allow-privileged': 'false' } },
  fields: {
    target: v.optional(name),
    set: flagChangesSchema([...FLAG_NAMES, ...MANAGER_FLAGS, ...CLOUD_ONLY_FLAGS]),
    audit: v.optional(auditPolicySchema),
  },
  acceptsRoleAliases: false,
  validate: (action, consistency, kube) =>
    targetsManager(action)
      ? validateManagerTarget(action, kube)
      : validateServerTarget(action, consistency, kube),
  dispatch: (action, context) =>
    addressToTargets(action, context, {
      type: 'FLAGS',
      set: action.set,
      ...(action.audit && { audit: action.audit }),
    }),
  phrases: {
    en: ({ target = 'apiserver', set }) =>
      `restart ${target}${formatFlagChanges(set, (flag) => `no ${flag}`)}`,
    past: ({ target = 'apiserver', set }) =>
      `restarted ${target}${formatFlagChanges(set, (flag) => `no ${flag}`)}`,
    ko: ({ target = 'apiserver', set }) =>
      `${target} 재시작${formatFlagChanges(set, (flag) => `${flag} 없이`)}`,
  },
});

function formatFlagChanges(set: FlagChanges, formatRemoved: (flag: string) => string): string {
  const parts = Object.entries(set).map(([flag, value]) =>
    value === null ? formatRemoved(`--${flag}`) : `--${flag}=${value}`,
  );
  return parts.length === 0 ? '' : `: ${parts.join(' ')}`;
}

const tokensAction = defineAction('tokens', {
  requires: 'kubernetes',
  description: 'Replaces the token file. An API server reads the file only at startup.',
  example: { file: 'tok-alice,alice,1001' },
  fields: { target: v.optional(name), file: tokenFileSchema },
  acceptsRoleAliases: false,
  validate: validateServerTarget,
  dispatch: (action, context) =>
    addressToTargets(action, context, { type: 'TOKENS', file: action.file }),
  phrases: {
    en: ({ target = 'apiserver' }) => `edit the token file of ${target}`,
    past: ({ target = 'apiserver' }) => `edited the token file of ${target}`,
    ko: ({ target = 'apiserver' }) => `${target} 토큰 파일 수정`,
  },
});

const requestCostsAction = defineAction('requestCosts', {
  requires: 'kubernetes',
  description:
    "From now on, requests take the API servers' CPU, memory and seats, as with `cluster.requestCosts`.",
  example: {},
  fields: {},
  dispatch: (_action, context) => turnOnCosts(context),
  phrases: {
    en: () => 'make API requests cost CPU and memory',
    past: () => 'made API requests cost CPU and memory',
    ko: () => 'API 요청에 CPU와 메모리 비용 적용',
  },
});

export function turnOnCosts(context: ActionContext) {
  return addressToTargets({}, context, { type: 'COSTS' });
}

export const apiserverActions = [flagsAction, tokensAction, requestCostsAction] as const;
