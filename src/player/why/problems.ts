/** Groups what is wrong by its root cause. */

import type { Problem, Symptom } from '../../explain/why/types';
import { memoizeByIdentity } from '../../sim/kernel/memoize';
import { type Finding, isWrong, listRoots } from './finding';
import type { Scope } from './scope';
import { iterateFindings, listSymptoms } from './symptoms';

export interface SymptomGroup {
  /** The worst first. */
  readonly symptoms: readonly [Finding, ...Finding[]];
  readonly roots: readonly Finding[];
}

export const toSymptom = ({ id, subject, text }: Finding): Symptom => ({ id, subject, text });

/**
 * Symptoms that share a root cause are one problem. So are the root causes on machines that one
 * action has made, such as a power cut in a zone.
 */
export const groupSymptoms = memoizeByIdentity((scope: Scope): SymptomGroup[] => {
  const symptoms = listSymptoms(scope).filter(isWrong);
  const allRoots = [...new Set(symptoms.flatMap(listRoots))];
  // A single root cause needs no grouping, which spares the reading of its suspects.
  const keysByRoot = new Map(
    allRoots.map((root) => [root, allRoots.length > 1 ? listGroupingKeys(root) : [root.id]]),
  );
  let groups: { readonly symptoms: Finding[]; readonly keys: Set<string> }[] = [];
  for (const symptom of symptoms) {
    const keys = listRoots(symptom).flatMap((root) => keysByRoot.get(root) ?? []);
    const overlapping = groups.filter((group) => keys.some((key) => group.keys.has(key)));
    const merged = {
      symptoms: [...overlapping.flatMap((group) => group.symptoms), symptom],
      keys: new Set([...keys, ...overlapping.flatMap((group) => [...group.keys])]),
    };
    // The merged group takes the place of the first that it has absorbed, so the worst stay first.
    const [first] = overlapping;
    const position = first === undefined ? groups.length : groups.indexOf(first);
    groups = groups.filter((group) => !overlapping.includes(group));
    groups.splice(position, 0, merged);
  }
  return groups.map((group) => ({
    symptoms: group.symptoms as [Finding, ...Finding[]],
    roots: [...new Set(group.symptoms.flatMap(listRoots))],
  }));
});

/** Root causes that have a key in common are one problem. */
function listGroupingKeys({ id, subject, listSuspects }: Finding): string[] {
  // One `kubectl apply` may well bring two objects with a mistake each.
  const isAboutObject = /^(pods|image|spec|unused|port|claim|missing|policy|deletion):/.test(id);
  const { certain = [], possible = [] } = listSuspects?.() ?? {};
  const candidates = [...new Set(possible.map(({ action }) => action?.id))];
  // Without a replay, two roots are taken for one if the same actions are in question for both.
  if (!isAboutObject && certain.length === 0 && candidates.length > 0)
    return [id, `action:${candidates}`];
  // Findings about objects are therefore grouped only by a change of a node, such as a taint.
  const suspects = isAboutObject
    ? certain.filter((suspect) => suspect.subject.startsWith('node/'))
    : certain;
  return [
    id,
    ...suspects.map(({ action, condition }) =>
      action ? `action:${action.id}` : (condition?.en ?? subject),
    ),
  ];
}

export function listProblems(scope: Scope): Problem[] {
  return groupSymptoms(scope).map(({ symptoms, roots }) => {
    const all = [...iterateFindings(symptoms)].filter(isWrong);
    const firstOfEachSubject = all.filter(
      ({ subject }, i) => all.findIndex((other) => other.subject === subject) === i,
    );
    return {
      ...toSymptom(symptoms[0]),
      root: (roots[0] ?? symptoms[0]).subject,
      symptoms: firstOfEachSubject.map(toSymptom),
    };
  });
}
