/**
 * Loads the earlier revisions of a lab from public/archive. They are needed to open work that a
 * student saved before the lab was changed.
 */

import type { StoredRevision } from '../../scenario/revisions';

const loaders = import.meta.glob<readonly StoredRevision[]>(
  '../../../public/archive/*.revisions.json',
  { import: 'default' },
);

export async function loadStoredRevisions(id: string): Promise<readonly StoredRevision[]> {
  const load = loaders[`../../../public/archive/${id}.revisions.json`];
  return load === undefined ? [] : load();
}
