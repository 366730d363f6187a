import type { CatalogEntry } from '../store/services/library';
import { useAsync } from './useAsync';
import { useOrrery } from './useOrrery';

const NO_ENTRIES: readonly CatalogEntry[] = [];

/**
 * Returns the bundled lessons and examples, for optional links and titles. The list is empty while
 * it loads, and if it cannot be fetched.
 */
export function useCatalogEntries(): readonly CatalogEntry[] {
  const { library } = useOrrery();
  return useAsync(() => library.list(), [library]).data ?? NO_ENTRIES;
}
