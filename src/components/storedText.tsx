/**
 * Stores short user-typed texts by key. Texts that the browser refuses to store are kept in memory.
 */

import { useSyncExternalStore } from 'react';
import { create } from 'zustand';
import { useOrreryState } from '../hooks/useOrrery';
import { saveFile } from './saveFile';

const useMemoryFallback = create<{
  readonly texts: ReadonlyMap<string, string>;
  /** The keys of texts that have not been downloaded either. */
  readonly unsaved: readonly string[];
}>(() => ({ texts: new Map(), unsaved: [] }));

function subscribe(onChange: () => void): () => void {
  const unsubscribe = useMemoryFallback.subscribe(onChange);
  // A page in the back/forward cache misses storage events from other tabs.
  const eventTypes = ['storage', 'pageshow'];
  for (const type of eventTypes) window.addEventListener(type, onChange);
  return () => {
    unsubscribe();
    for (const type of eventTypes) window.removeEventListener(type, onChange);
  };
}

/**
 * Returns the text, its setter and its getter, in sync with other tabs. `defaultText` applies until
 * the user types.
 */
export function useStoredText(
  area: 'localStorage' | 'sessionStorage',
  key: string,
  defaultText: string,
): readonly [string, (text: string) => void, () => string] {
  function readStored(): string {
    try {
      return window[area].getItem(key) ?? defaultText;
    } catch {
      return defaultText;
    }
  }
  function write(text: string): void {
    try {
      if (text === defaultText) window[area].removeItem(key);
      else window[area].setItem(key, text);
    } catch {
      // A failure is detected by reading the value back below.
    }
    const isStored = readStored() === text;
    useMemoryFallback.setState(({ texts, unsaved }) => ({
      texts: isStored
        ? new Map([...texts].filter(([otherKey]) => otherKey !== key))
        : new Map(texts).set(key, text),
      unsaved: [...unsaved.filter((otherKey) => otherKey !== key), ...(isStored ? [] : [key])],
    }));
  }
  const read = () => useMemoryFallback.getState().texts.get(key) ?? readStored();
  return [useSyncExternalStore(subscribe, read, () => defaultText), write, read];
}

/**
 * Warns that texts with keys starting with `prefix` are not stored, and offers them as one file.
 */
export function NotStoredWarning({
  prefix,
  file,
}: {
  readonly prefix: string;
  readonly file: string;
}) {
  const labels = storedTextLabels[useOrreryState(({ view }) => view.lang)];
  const unstoredTexts = [...useMemoryFallback(({ texts }) => texts)].filter(([key]) =>
    key.startsWith(prefix),
  );
  if (unstoredTexts.length === 0) return null;
  function download(): void {
    const parts = unstoredTexts.map(
      ([key, text]) => `# ${key.slice(prefix.length).trim()}\n${text}\n`,
    );
    saveFile(file, parts.join('\n'), 'text/plain');
    useMemoryFallback.setState(({ unsaved }) => ({
      unsaved: unsaved.filter((key) => !key.startsWith(prefix)),
    }));
  }
  return (
    <p className="not-saved" role="alert">
      {labels.refused}{' '}
      <button type="button" className="link" onClick={download}>
        {labels.download}
      </button>
    </p>
  );
}

globalThis.window?.addEventListener('beforeunload', (event) => {
  if (useMemoryFallback.getState().unsaved.length > 0) event.preventDefault();
});

export const storedTextLabels = {
  en: {
    refused: 'This browser’s storage is full or blocked. Your text is lost when this page closes.',
    download: 'Download it',
  },
  ko: {
    refused:
      '브라우저 저장 공간이 가득 찼거나 막혀 있어요. 쓴 내용은 이 페이지를 닫을 때까지만 남아요.',
    download: '파일로 내려받기',
  },
} as const;
