import { useSyncExternalStore } from 'react';
import { create } from 'zustand';
import { useOrreryState } from './orrery';
import { save } from './save';

/** Short texts that somebody has typed, each under its key. What the browser will not store lives in this page. */

const useRefused = create<{
  readonly texts: ReadonlyMap<string, string>;
  /** Keys of those that are in no file either. */
  readonly unsaved: readonly string[];
}>(() => ({ texts: new Map(), unsaved: [] }));

function follow(onChange: () => void): () => void {
  const leave = useRefused.subscribe(onChange);
  // A page in the back/forward cache hears nothing of other tabs.
  const news = ['storage', 'pageshow'];
  for (const type of news) window.addEventListener(type, onChange);
  return () => {
    leave();
    for (const type of news) window.removeEventListener(type, onChange);
  };
}

/** The text and how to change it; it follows other tabs. `unwritten` = what it is before anybody has typed. */
export function useKeptText(
  area: 'localStorage' | 'sessionStorage',
  key: string,
  unwritten: string,
): readonly [string, (text: string) => void] {
  function stored(): string {
    try {
      return window[area].getItem(key) ?? unwritten;
    } catch {
      return unwritten;
    }
  }
  function write(text: string): void {
    try {
      if (text === unwritten) window[area].removeItem(key);
      else window[area].setItem(key, text);
    } catch {
      // It is read back below.
    }
    const isKept = stored() === text;
    useRefused.setState(({ texts, unsaved }) => ({
      texts: isKept
        ? new Map([...texts].filter(([one]) => one !== key))
        : new Map(texts).set(key, text),
      unsaved: [...unsaved.filter((one) => one !== key), ...(isKept ? [] : [key])],
    }));
  }
  const read = () => useRefused.getState().texts.get(key) ?? stored();
  return [useSyncExternalStore(follow, read, () => unwritten), write];
}

/** Says that texts whose keys begin with `prefix` are not stored, and hands all of them over as one file. */
export function NotKept({ prefix, file }: { readonly prefix: string; readonly file: string }) {
  const words = keptTexts[useOrreryState(({ view }) => view.lang)];
  const own = [...useRefused(({ texts }) => texts)].filter(([key]) => key.startsWith(prefix));
  if (own.length === 0) return null;
  function download(): void {
    const parts = own.map(([key, text]) => `# ${key.slice(prefix.length).trim()}\n${text}\n`);
    save(file, parts.join('\n'), 'text/plain');
    useRefused.setState(({ unsaved }) => ({
      unsaved: unsaved.filter((key) => !key.startsWith(prefix)),
    }));
  }
  return (
    <p className="not-kept" role="alert">
      {words.refused}{' '}
      <button type="button" className="link" onClick={download}>
        {words.download}
      </button>
    </p>
  );
}

globalThis.window?.addEventListener('beforeunload', (event) => {
  if (useRefused.getState().unsaved.length > 0) event.preventDefault();
});

export const keptTexts = {
  en: {
    refused:
      'This browser’s storage is full or denied: what you wrote lasts until this page is closed.',
    download: 'Download it',
  },
  ko: {
    refused:
      '브라우저 저장 공간이 가득 찼거나 막혀 있어요. 쓴 내용은 이 페이지를 닫을 때까지만 남아요.',
    download: '파일로 내려받기',
  },
} as const;
