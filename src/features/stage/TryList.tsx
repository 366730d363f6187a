import { useOrreryState } from '../../hooks/useOrrery';
import type { Scenario } from '../../scenario/format/types';
import { useWorkspaceTexts } from './texts';

interface Props {
  readonly scenario: Pick<Scenario, 'tries' | 'relatedLesson'>;
  readonly outcomes: readonly string[];
}

/**
 * The checklist of experiments that a scenario suggests (`tries`), such as deleting a pod. An item
 * is checked if its outcome is in `outcomes`. Where space is tight, only the first unchecked item
 * shows its text.
 */
export function TryList({ scenario: { tries = [], relatedLesson }, outcomes }: Props) {
  const texts = useWorkspaceTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const next = tries.find(({ outcome }) => !outcomes.includes(outcome));
  return (
    <>
      <b aria-hidden="true">{texts.tries}</b>
      <ul aria-label={texts.tries}>
        {tries.map((item) => {
          const isDone = outcomes.includes(item.outcome);
          return (
            <li
              key={item.text.en}
              data-try={item.outcome}
              data-done={isDone}
              aria-current={item === next ? 'step' : undefined}
            >
              <svg viewBox="0 0 24 24" aria-hidden="true">
                {/* An empty ring would look like a checkbox. */}
                <circle cx="12" cy="12" r={isDone ? 11 : 3} />
                {isDone && <path d="m7.5 12.5 3 3 6-7" />}
              </svg>
              {isDone && <span className="sr-only">{texts.tried} </span>}
              <span>{item.text[lang]}</span>
            </li>
          );
        })}
      </ul>
      {relatedLesson !== undefined && (
        <a href={`#/s/${relatedLesson}`} aria-label={texts.relatedLesson}>
          <span>{texts.relatedLesson} →</span>
          <span>{texts.relatedLessonShort} →</span>
        </a>
      )}
    </>
  );
}
