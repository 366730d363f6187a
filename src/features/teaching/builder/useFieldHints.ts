import { useEffect, useRef } from 'react';
import type { HoverInfo } from '../../../components/YamlEditor';
import { lazyImport } from '../../../hooks/lazyModule';

type GetHint = (text: string, at: number) => HoverInfo | null;

const loadFieldHints = lazyImport(() => import('./fieldHints'));

/** Loads the editor's hints once the builder is open. */
export function useFieldHints(): GetHint {
  const getHint = useRef<GetHint>(null);
  useEffect(() => {
    loadFieldHints().then(
      ({ getFieldHint }) => {
        getHint.current = getFieldHint;
      },
      // The editor works without hints, for example offline.
      () => undefined,
    );
  }, []);
  return (text, at) => getHint.current?.(text, at) ?? null;
}
