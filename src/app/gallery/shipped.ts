import type { HeadStart } from '../../player/headStart';
import type { Scenario } from '../../scenario/types';
import { later } from '../../ui/later';
import type { Compiled } from './catalogue';
import type { Shelf } from './library';

/** The files of public/scenarios and public/examples, compiled to scenarios while building, each fetched only when it is opened. */

const files = allLater(import.meta.glob<Compiled>('../../../public/scenarios/*.yaml'));
/** Not by id: somebody's own document may have that of a shipped one. */
const headStarts = new WeakMap<Scenario, string | Promise<HeadStart>>();
const catalogue = later(() => import('./catalogue'));
const examples = later(async () => allLater((await catalogue()).examples));
const texts = later(async () => allLater((await catalogue()).written));
const pictures = later(async () => allLater((await catalogue()).pictures));

export const shipped: Shelf = {
  entries: async () => (await catalogue()).catalogue,
  async read(id) {
    const file = await (files.get(id) ?? (await examples()).get(id))?.();
    if (file?.headStart !== undefined && !headStarts.has(file.default))
      headStarts.set(file.default, file.headStart);
    return file?.default ?? null;
  },
  picture: async (id) => (await (await pictures()).get(id)?.()) ?? null,
  text: async (id) => (await (await texts()).get(id)?.()) ?? null,
};

/** null = it has none, or none can be had now. */
export function fetchHeadStart(scenario: Scenario): Promise<HeadStart> | null {
  const known = headStarts.get(scenario) ?? null;
  if (typeof known !== 'string') return known;
  if (!navigator.onLine) return null;
  const coming = fetch(known).then((answer) => answer.json());
  headStarts.set(scenario, coming);
  return coming;
}

/** By id. */
function allLater<T>(loads: Readonly<Record<string, () => Promise<T>>>) {
  return new Map(
    Object.entries(loads).map(([path, load]) => [path.replace(/.*\/|\.yaml$/g, ''), later(load)]),
  );
}
