import { canonicalJson } from '../kernel/json';
import { lookUp } from '../scenario/outcome';
import { mischiefIn } from './mischief';
import type { Search } from './question';
import type { Plan, Planned, Trial } from './trials';

/** Plans told apart, changed, and made simpler. */

export const groundName = ({ seed, settings }: Plan) => canonicalJson([seed, settings]);

export function nameOf(plan: Plan): string {
  const deeds = plan.deeds.map((deed) => Object.values({ ...deed, mischief: deed.mischief.name }));
  return `${groundName(plan)} ${deeds.join(' ')}`;
}

/** Without the deeds whose turn never came. */
export function asDone({ plan, done }: Trial): Plan {
  return {
    ...plan,
    deeds: plan.deeds.filter((deed) => done.some(({ planned }) => planned === deed)),
  };
}

export function withSetting(plan: Plan, path: string, value: unknown): Plan {
  const others = Object.entries(plan.settings).filter(([other]) => other !== path);
  return {
    ...plan,
    settings: Object.fromEntries(value === undefined ? others : [...others, [path, value]]),
  };
}

/** Made as small as it may be. Every other setting is best left as the document has it: with a node less, pods lack room. */
const SIZES = ['cluster.etcd.members'];

/** Fewer deeds, fewer machines, fewer settings, earlier; `isEarlier` = it is simpler only if its instant comes sooner. */
export function* simplerThan(
  trial: Trial,
  search: Search,
): Generator<{ plan: Plan; isEarlier?: true }> {
  const plan = asDone(trial);
  const { deeds, settings } = plan;
  const without = (...gone: Planned[]) => deeds.filter((deed) => !gone.includes(deed));
  /** A change may have let a turn come earlier or not at all, so that the later ones have other numbers. */
  function* shifted(one: Plan): Generator<{ plan: Plan }> {
    yield { plan: one };
    for (const deed of one.deeds.filter(({ what }) => what !== 'clock'))
      for (const nth of [deed.nth - 1, deed.nth + 1].filter(Boolean))
        yield {
          plan: {
            ...one,
            deeds: one.deeds.map((other) => (other === deed ? { ...deed, nth } : other)),
          },
        };
  }
  for (const deed of deeds) yield { plan: { ...plan, deeds: without(deed) } };
  for (const [i, deed] of deeds.entries())
    for (const other of deeds.slice(i + 1))
      yield { plan: { ...plan, deeds: without(deed, other) } };
  for (const path of new Set([...Object.keys(settings), ...SIZES])) {
    const own = lookUp(search.document, path);
    const now = settings[path] ?? own;
    const smaller = SIZES.includes(path) ? (search.settings[path] ?? []) : [];
    for (const value of smaller.filter((one) => Number(one) < Number(now)))
      yield* shifted(withSetting(plan, path, value === own ? undefined : value));
    if (path in settings && !(SIZES.includes(path) && Number(now) < Number(own)))
      yield* shifted(withSetting(plan, path, undefined));
  }
  if (plan.seed !== search.scenario.seed) yield { plan: { ...plan, seed: search.scenario.seed } };
  for (const deed of deeds) yield* shifted({ ...plan, deeds: without(deed) });
  // One deed may do the work of two.
  for (const gone of deeds.length > 2 ? deeds : [])
    for (const deed of without(gone))
      for (const mischief of mischiefIn(search.scenario.cluster, search.kinds))
        for (const further of new Set([deed.further, 0]))
          yield {
            plan: { ...plan, deeds: [...without(gone, deed), { ...deed, mischief, further }] },
          };
  for (const deed of deeds) {
    const sooner = [
      { nth: 1 },
      { nth: Math.ceil(deed.nth / 2) },
      { plus: 0 },
      { plus: 1_000 * Math.floor(deed.plus / 2_000) },
    ];
    for (const change of sooner) {
      // What follows the same turn, such as a restart, goes along.
      const isMoved = (other: Planned) =>
        other === deed || ('nth' in change && other.what === deed.what && other.nth === deed.nth);
      const moved = deeds.map((other) => (isMoved(other) ? { ...other, ...change } : other));
      yield { plan: { ...plan, deeds: moved }, isEarlier: true };
    }
  }
}
