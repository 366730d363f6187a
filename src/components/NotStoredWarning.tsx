/** The warning "Your text is not saved", shown when the browser's storage is full or blocked. */

import { useOrreryState } from '../hooks/useOrrery';
import { useStorageVersion } from '../hooks/useStored';
import { type KindName, storageKey } from '../store/storage/keys';
import { clearUnstored, listUnstored } from '../store/storage/unstored';
import { saveFile } from './saveFile';

/** Its button downloads all unsaved texts of the storage kind `kind` as one file, named `file`. */
export function NotStoredWarning({
  kind,
  file,
}: {
  readonly kind: KindName;
  readonly file: string;
}) {
  const labels = storedTextLabels[useOrreryState(({ view }) => view.lang)];
  useStorageVersion();
  const unstored = listUnstored().filter((value) => value.kind === kind);
  if (unstored.length === 0) return null;
  function download(): void {
    const parts = unstored.map(({ id, text }) => `# ${id.trim()}\n${text}\n`);
    saveFile(file, parts.join('\n'), 'text/plain');
    for (const { id } of unstored) clearUnstored(storageKey(kind, id).name);
  }
  return (
    <p className="not-saved">
      {labels.refused}{' '}
      <button type="button" className="link" onClick={download}>
        {labels.download}
      </button>
    </p>
  );
}

export const storedTextLabels = {
  en: {
    refused: 'Your text is not saved.',
    download: 'Download it',
  },
  ko: {
    refused: '쓴 내용이 저장되지 않았어요.',
    download: '파일로 내려받기',
  },
} as const;
