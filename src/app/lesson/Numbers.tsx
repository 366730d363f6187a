import { useLayoutEffect, useState } from 'react';
import { select } from '../../store/store';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { TableHead } from '../../ui/TableHead';
import type { NumbersOf } from '../../ui/viewProps';
import { NUMBERS_LOADERS } from '../../views/figureLoaders';
import { texts } from './lessonTexts';
import { useAsked, useScreen, useWatching } from './watching';

/** The numbers behind the picture, where it has any, for whoever unfolds them. They would answer an open question. */
export function Numbers() {
  const figure = useOrreryState(({ run }) => run?.input.scenario.figure ?? null);
  const steps = useOrreryState(({ run }) => run?.input.scenario.lesson.length ?? 0);
  const step = useScreen((screen) => screen.step);
  const load = figure === null ? undefined : NUMBERS_LOADERS[figure];
  const asked = useAsked();
  const isAsking = asked !== null && asked.state !== 'answered';
  if (load === undefined || isAsking || step < 0 || step >= steps) return null;
  return <Folded key={step} load={load} />;
}

function Folded({ load }: { load: () => Promise<NumbersOf> }) {
  const { store } = useOrrery();
  const { screening } = useWatching();
  const lang = useOrreryState(({ view }) => view.lang);
  const isCardOpen = useOrreryState(({ selection }) => selection !== null);
  const [numbersOf, setNumbers] = useState<NumbersOf | null>(null);
  const isOpen = numbersOf !== null && !isCardOpen;
  const close = () => setNumbers(null);
  useLayoutEffect(() => {
    if (!isOpen) return;
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      // It closes this and nothing behind it.
      event.preventDefault();
      setNumbers(null);
    };
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, [isOpen]);
  async function open(): Promise<void> {
    // One card at a time, and the film waits while one reads.
    select(store, null);
    screening.pause();
    const found = await load();
    setNumbers(() => found);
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
        {texts[lang].numbers}
      </button>
      {isOpen && <Table numbersOf={numbersOf} />}
    </div>
  );
}

function Table({ numbersOf }: { numbersOf: NumbersOf }) {
  const lang = useOrreryState(({ view }) => view.lang);
  const lesson = useOrreryState(({ run }) => run?.input.scenario.lesson);
  const step = useScreen((screen) => screen.step);
  const shot = useScreen((screen) => screen.shot);
  if (shot === null) return null;
  const show = new Set(lesson?.[step]?.scene?.show);
  const { caption, columns, rows } = numbersOf({ instant: shot, show, lang });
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
