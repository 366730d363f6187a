/** The numbered buttons of a multiple-choice question. */

import './question.css';
import type { ReactNode } from 'react';
import { findLessonCommand, getAnswerIndex, useKeyboard } from '../../hooks/keymap';
import { useOrreryState } from '../../hooks/useOrrery';

interface Props {
  readonly labels: readonly ReactNode[];
  /** The options that have been tried, and are wrong. */
  readonly excluded?: readonly number[];
  /** In a class vote, the option that this student has voted for. */
  readonly chosen?: number | undefined;
  /** Whether the digit keys choose an option. False if another question on screen uses them. */
  readonly hasKeys?: boolean;
  /** No option can be chosen at the moment, as while a command runs. */
  readonly isDisabled?: boolean;
  readonly onChoose: (option: number) => void;
}

/** The options of a lesson's or a guide's question. A digit key chooses one. */
export function Choices(props: Props) {
  const { labels, excluded = [], chosen, hasKeys = true, isDisabled = false, onChoose } = props;
  const areKeysEnabled = useOrreryState(({ view }) => view.letterKeys && !view.isBlack);
  const canChoose = (option: number) => !isDisabled && !excluded.includes(option);
  function choose(option: number): void {
    if (canChoose(option)) onChoose(option);
  }
  useKeyboard(
    (keystroke, allowsCharacters) => {
      const option = getAnswerIndex(findLessonCommand(keystroke, allowsCharacters));
      return hasKeys && option !== null && option < labels.length ? option : null;
    },
    choose,
    areKeysEnabled,
    // Handle the digit keys before the page's other shortcuts do.
    'first',
  );
  return (
    <ol className="choices">
      {labels.map((label, option) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the options never move
        <li key={option}>
          <button
            type="button"
            data-option={option}
            data-excluded={excluded.includes(option) || undefined}
            aria-disabled={!canChoose(option) || undefined}
            aria-pressed={chosen === undefined ? undefined : chosen === option}
            onClick={() => choose(option)}
          >
            <b aria-hidden="true">{option + 1}</b>
            {label}
          </button>
        </li>
      ))}
    </ol>
  );
}
