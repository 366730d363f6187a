import { useEffect, useState } from 'react';

type CopyState = 'idle' | 'copied' | 'failed';

/**
 * Copies text to the clipboard and briefly reports the result. Reports a failure where there is no
 * clipboard API (plain HTTP, old browsers).
 */
export function useCopy(): readonly [CopyState, (text: string) => void] {
  const [state, setState] = useState<CopyState>('idle');
  useEffect(() => {
    if (state === 'idle') return;
    const timer = setTimeout(() => setState('idle'), 2400);
    return () => clearTimeout(timer);
  }, [state]);
  function copy(text: string): void {
    writeClipboard(text).then(
      () => setState('copied'),
      () => setState('failed'),
    );
  }
  return [state, copy];
}

async function writeClipboard(text: string): Promise<void> {
  await navigator.clipboard.writeText(text);
}
