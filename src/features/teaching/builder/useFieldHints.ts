import { useEffect, useRef } from 'react';
import type { HoverInfo } from '../../../components/YamlEditor';

type GetHint = (text: string, at: number) => HoverInfo | null;

/**
 * Loads the editor's hints once the builder is open. `lazyImport` would also prefetch them for
 * users who never open it.
 */
export function useFieldHints(): GetHint {
  const getHint = useRef<GetHint>(null);
  useEffect(() => {
    import('./fieldHints').then(
      ({ getFieldHint }) => {
        getHint.current = getFieldHint;
      },
      // The editor works without hints, for example offline.
      () => undefined,
    );
  }, []);
  return (text, at) => getHint.current?.(text, at) ?? null;
}
