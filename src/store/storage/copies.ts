/**
 * Lists, restores and deletes backup copies of the user's work. storage.ts makes such a copy when
 * two tabs save conflicting changes, or when a stored value fails validation.
 */

import { readItem, removeItem, writeItem } from './areas';
import { decode, encode, findStorageKey, type Stored, storageKey } from './keys';
import { listStored, updateStored } from './storage';

export interface KeptCopy extends Stored<'copy'> {
  readonly copyId: string;
}

/** Newest first. */
export function listCopies(): KeptCopy[] {
  return [...listStored('copy')]
    .map(([copyId, copy]) => ({ ...copy, copyId }))
    .sort((a, b) => b.savedAt - a.savedAt);
}

export function markCopiesSeen(): void {
  for (const { copyId } of listCopies())
    updateStored(storageKey('copy', copyId), (copy) => copy && { ...copy, isSeen: true });
}

/** Returns undefined if this release cannot read all of the copy. */
export function readCopy({ kind, id, text }: KeptCopy): unknown {
  const key = findStorageKey(kind, id);
  const decoded = key && decode(key, text);
  return decoded?.isDamaged ? undefined : decoded?.value;
}

/** Puts the copy back under its key. What the key holds now becomes a copy in turn. */
export function restoreCopy(copy: KeptCopy): void {
  const [key, value] = [findStorageKey(copy.kind, copy.id), readCopy(copy)];
  if (key === null || value === undefined) return;
  const isStored = updateStored(key, (_, keepCopy) => {
    keepCopy('replaced');
    return value;
  });
  if (isStored) deleteCopy(copy);
}

export function deleteCopy({ kind, id, text, reason, copyId }: KeptCopy): void {
  const key = findStorageKey(kind, id);
  const copyKey = storageKey('copy', copyId);
  // Damaged content that is still in place would be copied again by the next read.
  if (key !== null && reason === 'damaged' && readItem(key) === text) {
    const { value } = decode(key, text);
    if (value === undefined) removeItem(key);
    else writeItem(key, encode(key, value));
  }
  updateStored(copyKey, () => undefined);
}
