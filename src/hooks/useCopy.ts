import { useEffect, useState } from 'react';

type CopyState = 'idle' | 'copied' | 'failed';
/** A promise of null copies nothing. */
type CopyText = string | Promise<string | null>;

/**
 * Copies text to the clipboard and briefly reports the result. Reports a failure where there is no
 * clipboard API (plain HTTP, old browsers). Safari allows a write only during the click, so pass a
 * promise instead of awaiting the text. `hasFailed` lasts until a copy succeeds, so that the text can
 * be shown for copying by hand.
 */
export function useCopy(): readonly [
  state: CopyState,
  copy: (text: CopyText) => void,
  hasFailed: boolean,
] {
  const [state, setState] = useState<CopyState>('idle');
  const [hasFailed, setFailed] = useState(false);
  if (state !== 'idle' && hasFailed !== (state === 'failed')) setFailed(!hasFailed);
  useEffect(() => {
    if (state === 'idle') return;
    const timer = setTimeout(() => setState('idle'), 2400);
    return () => clearTimeout(timer);
  }, [state]);
  function copy(text: CopyText): void {
    writeClipboard(text).then(
      (isWritten) => setState(isWritten ? 'copied' : 'idle'),
      () => setState('failed'),
    );
  }
  return [state, copy, hasFailed];
}

/** Returns whether there was a text to write. */
async function writeClipboard(text: CopyText): Promise<boolean> {
  // Firefox has `ClipboardItem` from version 127 on, and allows a write shortly after the click.
  if (typeof text === 'string' || typeof ClipboardItem === 'undefined') {
    const value = typeof text === 'string' ? text : await text;
    if (value !== null) await navigator.clipboard.writeText(value);
    return value !== null;
  }
  const blob = text.then((value) =>
    value === null
      ? Promise.reject(new Error('nothing to copy'))
      : new Blob([value], { type: 'text/plain' }),
  );
  // A browser that refuses the write never reads the promise.
  blob.catch(() => undefined);
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
    return true;
  } catch (error) {
    if ((await text) === null) return false;
    throw error;
  }
}
