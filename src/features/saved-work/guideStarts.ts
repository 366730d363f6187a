/** Records the starting cluster on which work on a guide began, which a release may change. */

import {
  type GuideStart,
  getGuideStart,
  listFirstStarts,
  withGuideStart,
} from '../../scenario/guides/guideStart';
import type { Guide } from '../../scenario/guides/types';
import { computeRevision } from '../../scenario/revisions';
import { storageKey } from '../../store/storage/keys';
import { listIds, listStored, readStored, updateStored } from '../../store/storage/storage';
import { describeDocument, findOwnWorkKey } from './ownWorkKeys';

/** Call it when a guide from the user's files is opened. Its link no longer says which they were. */
export function rememberGuideFiles({ document, origin }: Guide): void {
  const description = origin && describeDocument(origin.document);
  if (origin === undefined || description === undefined) return;
  const workKey = findOwnWorkKey(document);
  // An author opens many versions of one guide, and works in few.
  const workIds = listIds('labWork');
  for (const [otherKey, other] of listStored('guideStart'))
    if (
      other.origin?.name === description.name &&
      !workIds.some((id) => id.startsWith(`${otherKey} `))
    )
      updateStored(storageKey('guideStart', otherKey), () => undefined);
  updateStored(storageKey('guideStart', workKey), () => ({
    start: getGuideStart(document),
    origin: { ...description, filesId: origin.filesId },
  }));
}

/** For a guide that is opened by its id. A site's course has no archive of its revisions. */
export function rememberGuideStart(id: string, document: object): void {
  updateStored(storageKey('guideStart', id), () => ({ start: getGuideStart(document) }));
}

/**
 * Returns a guide on the starting cluster with which it has this revision, or null if more than the
 * cluster has changed.
 */
export async function findGuideRevision(
  id: string,
  document: object,
  revision: string | undefined,
  loadTwoNodes: () => Promise<object | undefined>,
): Promise<object | null> {
  if (Object(document).lab?.parts === undefined) return null;
  const findAmong = (starts: readonly GuideStart[]) =>
    starts
      .map((start) => withGuideStart(document, start))
      .find((earlier) => computeRevision(earlier) === revision);
  const stored = readStored(storageKey('guideStart', id));
  const found = stored && findAmong([stored.start]);
  if (found !== undefined) return found;
  const twoNodes = await loadTwoNodes();
  return (twoNodes && findAmong(listFirstStarts(getGuideStart(document), twoNodes))) ?? null;
}
