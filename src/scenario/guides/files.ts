/** Reads the files that were dropped or named, and unpacks their zip archives, within limits. */

import { type CollectedFile, isSystemFile } from '../grading/submissions';
import { createZipBudget, listEntries, MEGABYTE, ZipLimitError } from '../grading/zip';
import { joinInside } from './paths';
import { type GuideFile, type GuideProblem, looksLikeGuide } from './types';

export const FILE_LIMITS = { fileMegabytes: 1, totalMegabytes: 100, count: 10_000 };

type FileSource = Pick<CollectedFile, 'path' | 'size' | 'read'>;

interface Collection {
  readonly files: readonly GuideFile[];
  /** If there is one, there are no files. */
  readonly problems: readonly GuideProblem[];
}

/** An archive beside Markdown is just a file. */
export async function collectGuideFiles(sources: readonly FileSource[]): Promise<Collection> {
  const isArchive = ({ path }: FileSource) => /\.zip$/i.test(path);
  const unpacks = !looksLikeGuide(sources.filter((it) => !isArchive(it)).map(({ path }) => path));
  const entries: FileSource[] = [];
  let file = sources[0]?.path ?? '';
  const refuse = (message: string, fix: string) => ({
    files: [],
    problems: [{ file, line: 1, message, fix }],
  });
  const tooMuch = () =>
    refuse(
      `there are more than ${FILE_LIMITS.count} files or ${FILE_LIMITS.totalMegabytes} MB`,
      'open only the folder with the guides',
    );
  try {
    for (const source of sources) {
      file = source.path;
      if (!unpacks || !isArchive(source)) entries.push(source);
      else if (source.size > FILE_LIMITS.totalMegabytes * MEGABYTE) return tooMuch();
      else entries.push(...(await listArchive(await source.read())));
    }
    const kept: FileSource[] = [];
    for (const entry of entries) {
      file = entry.path;
      const path = joinInside('', entry.path);
      if (path === null) return refuse('the path leaves the folder', 'remove the file');
      if (!path.split('/').some(isSystemFile))
        kept.push({ ...entry, path, read: () => entry.read() });
    }
    const isSmall = ({ size }: FileSource) => size <= FILE_LIMITS.fileMegabytes * MEGABYTE;
    const total = kept.filter(isSmall).reduce((sum, { size }) => sum + size, 0);
    file = sources[0]?.path ?? '';
    if (kept.length > FILE_LIMITS.count || total > FILE_LIMITS.totalMegabytes * MEGABYTE)
      return tooMuch();
    const files: GuideFile[] = [];
    for (const entry of kept) {
      file = entry.path;
      files.push({ path: entry.path, bytes: isSmall(entry) ? await entry.read() : null });
    }
    return { files, problems: [] };
  } catch (error) {
    if (error instanceof ZipLimitError) return tooMuch();
    return refuse('the file cannot be read', 'check that it is complete and has no password');
  }
}

function listArchive(bytes: Uint8Array): Promise<FileSource[]> {
  const readRange = async (start: number, end: number) => bytes.subarray(start, end);
  return listEntries({ size: bytes.length, readRange }, createZipBudget(bytes.length));
}
