import type { CatalogueEntry, Picture } from './library';

/** One entry for each file of public/scenarios, made while building. Fetched by whatever shows a list. */

const entries = import.meta.glob<CatalogueEntry>('../../../public/scenarios/*.yaml', {
  query: '?entry',
  import: 'default',
  eager: true,
});

export const catalogue: readonly CatalogueEntry[] = Object.values(entries);

/** Each fetched when somebody asks for it. They stand here because a lesson's first picture needs neither list. */
export const pictures = import.meta.glob<Picture>('../../../public/scenarios/*.yaml', {
  query: '?picture',
  import: 'default',
});
export const written = import.meta.glob<string>('../../../public/scenarios/*.yaml', {
  query: '?text',
  import: 'default',
});
