import type { Scenario } from '../../scenario/types';
import type { CatalogueEntry, Picture } from '../../store/services/library';

/** One entry for each file of public/scenarios and public/examples, made while building. Fetched by whatever shows a list. */

const entries = import.meta.glob<CatalogueEntry>('../../../public/scenarios/*.yaml', {
  query: '?entry',
  import: 'default',
  eager: true,
});

const exampleEntries = import.meta.glob<CatalogueEntry>('../../../public/examples/*.yaml', {
  query: '?entry',
  import: 'default',
  eager: true,
});

export const catalogue: readonly CatalogueEntry[] = [
  ...Object.values(entries),
  ...Object.values(exampleEntries).map((entry) => ({ ...entry, isExample: true })),
];

export interface Compiled {
  readonly default: Scenario;
  readonly headStart?: string;
}

/** Each fetched when somebody asks for it. They stand here because a lesson's first picture needs none of these lists. */
export const examples = import.meta.glob<Compiled>('../../../public/examples/*.yaml');
export const pictures = import.meta.glob<Picture>('../../../public/scenarios/*.yaml', {
  query: '?picture',
  import: 'default',
});
export const written = import.meta.glob<string>('../../../public/{scenarios,examples}/*.yaml', {
  query: '?text',
  import: 'default',
});
