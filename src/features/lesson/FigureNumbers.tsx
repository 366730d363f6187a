import { useLayoutEffect, useState } from 'react';
import { TableHead } from '../../components/TableHead';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { NumbersTableBuilder } from '../../hooks/viewProps';
import { select } from '../../store/store';
import { NUMBERS_LOADERS } from '../../views/figureLoaders';
import { useActiveQuestion, useLessonContext, useLessonPlaybackState } from './lessonContext';
import { lessonTexts } from './lessonTexts';

/**
 * An expandable table of the numbers behind the figure, if it has any. Hidden while a question is
 * open, because it would reveal the answer.
 */
export function FigureNumbers() {
  const figure = useOrreryState(({ run }) => run?.input.scenario.figure ?? null);
  const stepCount = useOrreryState(({ run }) => run?.input.scenario.lesson.length ?? 0);
  const step = useLessonPlaybackState((playback) => playback.step);
  const load = figure === null ? undefined : NUMBERS_LOADERS[figure];
  const activeQuestion = useActiveQuestion();
  const isQuestionOpen = activeQuestion !== null && activeQuestion.state !== 'answered';
  if (load === undefined || isQuestionOpen || step < 0 || step >= stepCount) return null;
  return <NumbersToggle key={step} load={load} />;
}

function NumbersToggle({ load }: { load: () => Promise<NumbersTableBuilder> }) {
  const { store } = useOrrery();
  const { lessonPlayback } = useLessonContext();
  const lang = useOrreryState(({ view }) => view.lang);
  const isCardOpen = useOrreryState(({ selection }) => selection !== null);
  const [getNumbers, setNumbers] = useState<NumbersTableBuilder | null>(null);
  const isOpen = getNumbers !== null && !isCardOpen;
  const close = () => setNumbers(null);
  useLayoutEffect(() => {
    if (!isOpen) return;
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      // Close only this table, not what is behind it.
      event.preventDefault();
      setNumbers(null);
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, [isOpen]);
  async function open(): Promise<void> {
    // Close any open card, and pause the animation while the user reads.
    select(store, null);
    lessonPlayback.pause();
    const loaded = await load();
    setNumbers(() => loaded);
  }
  return (
    <div className="numbers">
      <button
        type="button"
        className="link"
        data-unfold
        aria-expanded={isOpen}
        onClick={() => (isOpen ? close() : void open())}
      >
        {lessonTexts[lang].numbers}
      </button>
      {isOpen && <NumbersTable getNumbers={getNumbers} />}
    </div>
  );
}

function NumbersTable({ getNumbers }: { getNumbers: NumbersTableBuilder }) {
  const lang = useOrreryState(({ view }) => view.lang);
  const lesson = useOrreryState(({ run }) => run?.input.scenario.lesson);
  const step = useLessonPlaybackState((playback) => playback.step);
  const shot = useLessonPlaybackState((playback) => playback.sceneFrame);
  if (shot === null) return null;
  const show = new Set(lesson?.[step]?.scene?.show);
  const { caption, columns, rows } = getNumbers({ instant: shot, show, lang });
  return (
    <div className="numbers-sheet">
      <table>
        <caption>{caption}</caption>
        <TableHead columns={columns} />
        <tbody>
          {rows.map(([name, ...cells]) => (
            <tr key={`${name} ${cells[0]}`}>
              <th scope="row">{name}</th>
              {cells.map((cell, i) => (
                <td key={columns[i + 1]}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
