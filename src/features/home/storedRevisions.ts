/** The revisions in public/archive. They are fetched only for work that may need them. */

import type { StoredRevision } from '../../scenario/revisions';

const loaders = import.meta.glob<readonly StoredRevision[]>(
  '../../../public/archive/*.revisions.json',
  { import: 'default' },
);

export async function loadStoredRevisions(id: string): Promise<readonly StoredRevision[]> {
  const load = loaders[`../../../public/archive/${id}.revisions.json`];
  return load === undefined ? [] : load();
}
