/** Remembers the sources of a built site, and notices when one of its files is lost or changed. */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hashFiles, listFiles } from './inputHashes';

const RECORD_FILE = '.vite/build.json';

interface BuildRecord {
  readonly sourcesHash: string;
  readonly files: readonly string[];
  readonly filesHash: string;
}

export function recordBuild(siteDir: string, sourcesHash: string): void {
  // Hidden files are the build's own notes and drafts.
  const files = listFiles(siteDir, readdirSync(siteDir)).filter((path) => !/(?:^|\/)\./.test(path));
  const record: BuildRecord = { sourcesHash, files, filesHash: hashFiles(siteDir, files) };
  writeFileSync(join(siteDir, RECORD_FILE), JSON.stringify(record));
}

export function isBuiltFrom(siteDir: string, sourcesHash: string): boolean {
  try {
    const record: BuildRecord = JSON.parse(readFileSync(join(siteDir, RECORD_FILE), 'utf8'));
    return (
      record.sourcesHash === sourcesHash && record.filesHash === hashFiles(siteDir, record.files)
    );
  } catch {
    // Without a readable record, the site is built again.
    return false;
  }
}
