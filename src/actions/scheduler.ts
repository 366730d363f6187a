/** The `reconfigure` action of the scheduler. */

import * as v from 'valibot';
import { formatSuggestion } from '../sim/base/text/suggest';
import {
  applyProfileChanges,
  getPluginNamesForPoint,
  validateProfile,
} from '../sim/control-plane/scheduler/profileConfig';
import {
  getSchedulerName,
  type ProfileChanges,
  SCORING_STRATEGIES,
} from '../sim/control-plane/scheduler/schedulerConfig';
import { expressionSchema, MAX_PLUGIN_WEIGHT } from '../sim/kube/config/scoringLimits';
import { CONTROL_PLANE_NAME } from '../sim/kube/config/topology';
import { integer, name } from '../sim/kube/config/valueSchemas';
import { defineAction } from './definition';

const reconfigureAction = defineAction('reconfigure', {
  requires: 'kubernetes',
  description:
    'Changes the scoring of a scheduler profile. The scheduler releases its lease, exits and restarts a second later.',
  example: { weights: { NodeAffinity: 5 }, strategy: 'MostAllocated' },
  fields: {
    target: v.optional(name, 'scheduler'),
    profile: v.optional(v.string()),
    weights: v.optional(
      v.record(v.picklist(getPluginNamesForPoint('score')), integer(1, MAX_PLUGIN_WEIGHT)),
    ),
    strategy: v.optional(v.picklist(SCORING_STRATEGIES)),
    expression: v.optional(expressionSchema),
  },
  acceptsRoleAliases: false,
  validate(action, _consistency, kube) {
    if (kube === null) return null;
    const { names, configurations } = kube.scheduler;
    const createUnknownError = (field: string, value: string, validNames: readonly string[]) => ({
      field,
      message: `there is no ${field === 'target' ? 'scheduler' : field} "${value}"`,
      fix: formatSuggestion(value, validNames),
    });
    const target =
      kube.controlPlane && action.target === 'scheduler' ? (names[0] ?? '') : action.target;
    if (!names.includes(target)) return createUnknownError('target', action.target, names);
    const profiles = configurations[target]?.profiles ?? [];
    const validNames = profiles.map(getSchedulerName);
    const profile = profiles[action.profile === undefined ? 0 : validNames.indexOf(action.profile)];
    if (profile === undefined)
      return createUnknownError('profile', action.profile ?? '', validNames);
    if (formatChanges(action) === '')
      return {
        message: 'this action changes nothing',
        fix: 'add weights, strategy or expression',
      };
    return validateProfile(applyProfileChanges(profile, action))[0] ?? null;
  },
  dispatch: ({ do: _, target, ...changes }, context) => {
    // On a kubeadm cluster, `scheduler` means that of every control plane node.
    const pattern = new RegExp(`^scheduler/(${target}|kube-${target}-${CONTROL_PLANE_NAME})$`);
    return context
      .findEntities(pattern)
      .map((to) => ({ to, body: { type: 'RECONFIGURE', ...changes } }));
  },
  phrases: {
    en: (action) => `reconfigure ${action.profile ?? action.target}: ${formatChanges(action)}`,
    past: (action) => `reconfigured ${action.profile ?? action.target}: ${formatChanges(action)}`,
    ko: (action) => `${action.profile ?? action.target} 설정 변경: ${formatChanges(action)}`,
  },
});

/** Returns a text such as `NodeAffinity ×5, MostAllocated`. */
function formatChanges({ weights = {}, strategy, expression }: ProfileChanges): string {
  const weightLabels = Object.entries(weights).map(([plugin, weight]) => `${plugin} ×${weight}`);
  return [weightLabels, strategy ?? [], expression === undefined ? [] : 'CEL'].flat().join(', ');
}

export const schedulerActions = [reconfigureAction] as const;
