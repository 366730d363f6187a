/** The ways in which files and links reach a page for assignments. */

import { useEffect, useEffectEvent } from 'react';
import { type CollectedFile, isSystemFile } from '../../../scenario/grading/submissions';
import { getEntryPath, getFile, listFolder } from './fileEntries';
import { listTransferredFiles } from './transferredFiles';

interface DroppedInput {
  readonly files: readonly File[];
  /** The same files, with folders that can be listed. */
  readonly entries: readonly (File | FileSystemEntry)[];
  readonly text: string;
}

/** Takes what is dropped or pasted on the page, in place of the dialog that opens a scenario. */
export function useDroppedInput(onInput: (input: DroppedInput) => void): void {
  const handle = useEffectEvent((event: ClipboardEvent | DragEvent) => {
    const data = 'clipboardData' in event ? event.clipboardData : event.dataTransfer;
    const { target } = event;
    if (data === null || (target instanceof Element && target.closest('dialog'))) return;
    const files = [...data.files];
    const isField = target instanceof HTMLInputElement && target.type === 'text';
    if (files.length === 0 && isField) return;
    event.preventDefault();
    onInput({ files, entries: listTransferredFiles(data), text: data.getData('text/plain') });
  });
  useEffect(() => {
    const listener = (event: ClipboardEvent | DragEvent) => handle(event);
    document.addEventListener('paste', listener);
    document.addEventListener('drop', listener);
    return () => {
      document.removeEventListener('paste', listener);
      document.removeEventListener('drop', listener);
    };
  }, []);
}

export async function collectFiles(
  entries: readonly (File | FileSystemEntry)[],
): Promise<CollectedFile[]> {
  const byEntry = entries.map(async (entry): Promise<CollectedFile[]> => {
    const path = getEntryPath(entry);
    if (path.split('/').slice(1).some(isSystemFile)) return [];
    try {
      if (!(entry instanceof File) && entry.isDirectory)
        return await collectFiles(await listFolder(entry));
      const file = await getFile(entry);
      const read = async (start?: number, end?: number) =>
        new Uint8Array(await file.slice(start, end).arrayBuffer());
      return [{ path, size: file.size, read, readRange: read }];
    } catch (error) {
      return [{ path, size: 0, read: () => Promise.reject(error) }];
    }
  });
  return (await Promise.all(byEntry)).flat();
}

export function focusOnMount(element: HTMLElement | null): void {
  element?.focus();
}
