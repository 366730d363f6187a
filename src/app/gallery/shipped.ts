import type { HeadStart } from '../../player/headStart';
import type { Scenario } from '../../scenario/types';
import { later } from '../../ui/later';
import type { Shelf } from './library';

/** The files of public/scenarios, compiled to scenarios while building, each fetched only when it is opened. */

const folder = '../../../public/scenarios';
const files = allLater(
  import.meta.glob<{ default: Scenario; headStart?: string }>('../../../public/scenarios/*.yaml'),
);
/** Not by id: somebody's own document may have that of a shipped one. */
const headStarts = new WeakMap<Scenario, string | Promise<HeadStart>>();
const catalogue = later(() => import('./catalogue'));
const texts = later(async () => allLater((await catalogue()).written));
const pictures = later(async () => allLater((await catalogue()).pictures));

export const shipped: Shelf = {
  entries: async () => (await catalogue()).catalogue,
  async read(id) {
    const file = await files[`${folder}/${id}.yaml`]?.();
    if (file?.headStart !== undefined && !headStarts.has(file.default))
      headStarts.set(file.default, file.headStart);
    return file?.default ?? null;
  },
  picture: async (id) => (await (await pictures())[`${folder}/${id}.yaml`]?.()) ?? null,
  text: async (id) => (await (await texts())[`${folder}/${id}.yaml`]?.()) ?? null,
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

function allLater<T>(loads: Readonly<Record<string, () => Promise<T>>>) {
  return Object.fromEntries(Object.entries(loads).map(([path, load]) => [path, later(load)]));
}
