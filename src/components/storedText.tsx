/**
 * Stores short user-typed texts by key. Texts that the browser refuses to store are kept in memory.
 */

import { useSyncExternalStore } from 'react';
import { create } from 'zustand';
import { useOrreryState } from '../hooks/useOrrery';
import { clearUnstored, storeItem } from '../store/browserStorage';
import { saveFile } from './saveFile';

const useMemoryFallback = create<{ readonly texts: ReadonlyMap<string, string> }>(() => ({
  texts: new Map(),
}));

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
  function remove(): void {
    try {
      window[area].removeItem(key);
    } catch {
      // Blocked storage has nothing to remove.
    }
    clearUnstored(key);
  }
  function write(text: string): void {
    if (text === defaultText) remove();
    const isStored = text === defaultText || storeItem(() => window[area], key, text, 'work');
    useMemoryFallback.setState(({ texts }) => ({
      texts: isStored
        ? new Map([...texts].filter(([otherKey]) => otherKey !== key))
        : new Map(texts).set(key, text),
    }));
  }
  const read = () => useMemoryFallback.getState().texts.get(key) ?? readStored();
  return [useSyncExternalStore(subscribe, read, () => defaultText), write, read];
}

/**
 * Offers the unstored texts whose keys start with `prefix` as one file.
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
    for (const [key] of unstoredTexts) clearUnstored(key);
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
