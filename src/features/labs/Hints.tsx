/** A lab's hints, which are uncovered one at a time. A click on a hint's command types it. */

import { useEffect, useRef } from 'react';
import { useOrrery } from '../../hooks/useOrrery';
import type { Hint } from '../../scenario/labs/types';
import { changeView } from '../../store/store';
import { Words } from './CommandList';
import { LabText } from './LabText';
import { useLabTexts } from './labTexts';

interface HintsProps {
  readonly hints: readonly Hint[];
  readonly count: number;
}

/** The hints that the student has asked for. */
export function Hints({ hints, count }: HintsProps) {
  const { store } = useOrrery();
  const texts = useLabTexts();
  const list = useRef<HTMLOListElement>(null);
  const initialCount = useRef(count);
  // Focusing a new hint scrolls to it and has it read aloud. After the last one, the button that
  // had the focus is gone.
  useEffect(() => {
    if (count > initialCount.current)
      list.current?.querySelector<HTMLElement>('li:last-child')?.focus();
  }, [count]);
  return (
    <ol ref={list} className="labs-hints" aria-label={texts.hints}>
      {hints.slice(0, count).map(({ text, command }) => (
        <li key={text.en} tabIndex={-1}>
          <LabText text={text} />
          {command !== null && (
            <button
              type="button"
              className="mono"
              lang="en"
              title={texts.fillIn}
              onClick={() => changeView(store, { dock: 'terminal', consoleLine: command })}
            >
              <Words line={command} />
            </button>
          )}
        </li>
      ))}
    </ol>
  );
}
