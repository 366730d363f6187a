import { useEffect, useMemo, useRef, useState } from 'react';
import { Checkbox } from '../../../components/Checkbox';
import { createNanoKeys } from '../../../components/editor/nanoKeys';
import type { EditorBuffer, EditorKeys } from '../../../components/editor/types';
import { lazyImport } from '../../../hooks/lazyModule';
import { useOrreryState } from '../../../hooks/useOrrery';
import { manifestTexts } from './manifestTexts';

const loadVimKeys = lazyImport(() => import('../../../components/editor/vimKeys'));

/** The keys of the program that the user named, and a checkbox that turns Vim's on or off. */
export function useEditorKeys(program: string, buffer: EditorBuffer) {
  const labels = manifestTexts[useOrreryState(({ view }) => view.lang)];
  // A touch keyboard has no Escape key.
  const [isVim, setVim] = useState(
    () => /\bvim?\b/.test(program) && !matchMedia('(pointer: coarse)').matches,
  );
  const [vim, setModule] = useState<typeof import('../../../components/editor/vimKeys')>();
  useEffect(() => {
    if (isVim) loadVimKeys().then(setModule, () => setVim(false));
  }, [isVim]);
  const keys: EditorKeys = isVim ? 'vim' : /\bnano\b/.test(program) ? 'nano' : 'plain';
  const create = { vim: vim?.createVimKeys, nano: createNanoKeys, plain: undefined }[keys];
  const latest = useRef(buffer);
  latest.current = buffer;
  return {
    extension: useMemo(() => create?.(() => latest.current), [create]),
    /** Until Vim's keys work, a command would be typed into the text. */
    isLoading: isVim && vim === undefined,
    hint: labels.keyHints[keys],
    toggle: (
      <Checkbox checked={isVim} onChange={setVim}>
        {labels.vimKeys}
      </Checkbox>
    ),
  };
}
