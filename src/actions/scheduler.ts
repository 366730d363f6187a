import * as v from 'valibot';
import { extending, faultsOfProfile, tuned } from '../components/scheduler/profileConfig';
import { STRATEGIES, schedulerNameOf, type Tuning } from '../components/scheduler/schedulerConfig';
import { expression, HEAVIEST } from '../components/scheduler/scoringLimits';
import { suggestion } from '../components/suggest';
import { integer, name } from '../components/values';
import { verb } from './definition';

const reconfigure = verb('reconfigure', {
  on: 'kubernetes',
  about:
    'Changes how a profile scores (the first one, unless `profile` names another): `weights` of plugins, the `strategy` of NodeResourcesFit, a CEL `expression`. The scheduler releases its lease, ends, and starts with that a second later.',
  example: { weights: { NodeAffinity: 5 }, strategy: 'MostAllocated' },
  fields: {
    target: v.optional(name, 'scheduler'),
    profile: v.optional(v.string()),
    weights: v.optional(v.record(v.picklist(extending('score')), integer(1, HEAVIEST))),
    strategy: v.optional(v.picklist(STRATEGIES)),
    expression: v.optional(expression),
  },
  takesRoles: false,
  refuses(action, _lab, kube) {
    if (kube === null) return null;
    const { names, configurations } = kube.scheduler;
    const unknown = (field: string, written: string, known: readonly string[]) => ({
      field,
      message: `there is no ${field === 'target' ? 'scheduler' : field} "${written}"`,
      remedy: suggestion(written, known),
    });
    if (!names.includes(action.target)) return unknown('target', action.target, names);
    const profiles = configurations[action.target]?.profiles ?? [];
    const known = profiles.map(schedulerNameOf);
    const profile = profiles[action.profile === undefined ? 0 : known.indexOf(action.profile)];
    if (profile === undefined) return unknown('profile', action.profile ?? '', known);
    if (changesOf(action) === '')
      return { message: 'this changes nothing', remedy: 'add weights, strategy or expression' };
    return faultsOfProfile(tuned(profile, action))[0] ?? null;
  },
  direct: ({ do: _, target, ...tuning }, around) => {
    const to = `scheduler/${target}`;
    return around.has(to) ? [{ to, body: { type: 'RECONFIGURE', ...tuning } }] : [];
  },
  words: {
    en: (action) => `reconfigure ${action.profile ?? action.target}: ${changesOf(action)}`,
    ko: (action) => `${action.profile ?? action.target} 설정 변경: ${changesOf(action)}`,
  },
});

/** `NodeAffinity ×5, MostAllocated`. */
function changesOf({ weights = {}, strategy, expression }: Tuning): string {
  const weighed = Object.entries(weights).map(([plugin, weight]) => `${plugin} ×${weight}`);
  return [weighed, strategy ?? [], expression === undefined ? [] : 'CEL'].flat().join(', ');
}

export const schedulerVerbs = [reconfigure] as const;
