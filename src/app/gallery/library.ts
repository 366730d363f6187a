import type { Scenario } from '../../scenario/types';
import type { CatalogueEntry, Library, Picture } from '../../store/services/library';
import { placeOnPath } from './lessonPath';

/** Where they lie. Reading may fail once, when a download does. */
export interface Shelf {
  entries(): Promise<readonly CatalogueEntry[]>;
  read(id: string): Promise<Scenario | null>;
  picture(id: string): Promise<Picture | null>;
  text(id: string): Promise<string | null>;
}

export function createLibrary(shelf: Shelf): Library {
  let reading: Promise<readonly CatalogueEntry[]> | null = null;
  return {
    list() {
      reading ??= shelf
        .entries()
        .then(inOrder)
        .catch((error: unknown) => {
          // A failed download may work the next time.
          reading = null;
          throw error;
        });
      return reading;
    },
    find: (id) => shelf.read(id),
    picture: (id) => shelf.picture(id),
    text: (id) => shelf.text(id),
  };
}

/** As on the path; what is not on it comes behind. */
function inOrder(entries: readonly CatalogueEntry[]): readonly CatalogueEntry[] {
  return entries.toSorted(
    (one, other) => placeOnPath(one.id) - placeOnPath(other.id) || (one.id < other.id ? -1 : 1),
  );
}
