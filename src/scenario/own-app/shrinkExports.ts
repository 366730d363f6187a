/** Shortens exports that are too large to keep, so that the size limit counts only their app. */

import { groupByKey, sumBy } from '../../sim/base/kernel/lists';
import { formatYaml } from '../../sim/base/text/yamlWriter';
import { type ManifestFile, parseManifestDocuments } from '../read/manifestDocuments';
import { APP_LIMITS } from './appLimits';
import { isExported } from './exportedFields';
import { readExport } from './readExport';

const COMMENT = '# This export was too large to keep, so what its cluster wrote is left out.\n';
/** Spares a large folder without an export from being parsed. */
const EXPORT_FIELD = /\bresourceVersion"?:/;

/** Returns the same files if they fit. A file with a mistake, or a manifest of its own, stays whole. */
export function shrinkExports(files: readonly ManifestFile[]): readonly ManifestFile[] {
  if (sumBy(files, ({ text }) => text.length) <= APP_LIMITS.characters) return files;
  const exports = new Map(
    files
      .filter(({ text }) => EXPORT_FIELD.test(text))
      .map((file) => [file, [...parseManifestDocuments(file)]] as const)
      .filter(([, documents]) =>
        documents.every(({ manifest }) => manifest && isExported(manifest)),
      ),
  );
  const kept = groupByKey(readExport([...exports.values()].flat()).documents, ({ file }) => file);
  return files.flatMap((file) => {
    if (!exports.has(file)) return file;
    const texts = kept.get(file.name)?.map(({ manifest }) => formatYaml(manifest));
    return texts ? { ...file, text: COMMENT + texts.join('---\n') } : [];
  });
}
