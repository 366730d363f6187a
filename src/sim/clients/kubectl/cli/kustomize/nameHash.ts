/** The suffix of a generated name (kustomize api/hasher). */

import { type Fields, isJsonObject } from '../../../../base/kernel/json';
import { sha256Hex } from '../../../../base/kernel/sha256';
import { formatGoJson } from '../../../../base/text/goFormat';

/** The name is always hashed as empty. */
export function hashGenerated({ kind, type, data, stringData, binaryData }: Fields): string {
  const content =
    kind === 'Secret'
      ? { type: type ?? '', ...(isJsonObject(stringData) && { stringData }) }
      : isJsonObject(binaryData) && { binaryData };
  return hashContent({ kind, name: '', data: data ?? '', ...content });
}

/** The letters replace characters that could spell words. */
export function hashContent(content: object): string {
  return sha256Hex(formatGoJson(content))
    .slice(0, 10)
    .replace(/[013ae]/g, (char) => 'ghkmt'.charAt('013ae'.indexOf(char)));
}
