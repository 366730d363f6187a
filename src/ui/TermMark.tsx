import './term.css';
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import type { Bilingual } from '../scenario/types';
import { TERMS } from './glossary';
import { useOrrery, useOrreryState } from './orrery';
import { rectOf, zoomAt } from './size';

interface TermMarkProps {
  /** English name in the glossary. */
  readonly name: string;
  /** As the sentence writes it. */
  readonly text: string;
  readonly lang: 'en' | 'ko';
}

/** Room between a card and the window's edge. */
const MARGIN = 16;

/** A word of the glossary: a tap, a click or Enter says what it does. The browser closes the card again. */
export function TermMark({ name, text, lang }: TermMarkProps) {
  const id = useId();
  const [isOpen, setOpen] = useState(false);
  const word = useRef<HTMLButtonElement>(null);
  const card = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    if (!isOpen || word.current === null || card.current === null) return;
    const { left, bottom } = rectOf(word.current);
    const most = window.innerWidth / zoomAt(word.current) - card.current.offsetWidth - MARGIN;
    card.current.style.left = `${Math.max(MARGIN, Math.min(left, most))}px`;
    card.current.style.top = `${bottom + 8}px`;
  }, [isOpen]);
  useEffect(() => {
    if (!isOpen) return;
    // The page's own Escape would keep the browser from closing the card.
    const onKey = (event: KeyboardEvent) => event.key === 'Escape' && event.stopPropagation();
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, [isOpen]);
  const term = TERMS.find((one) => one.name.en === name);
  if (term === undefined) return text;
  return (
    <>
      <button ref={word} type="button" className="term" popoverTarget={id}>
        {text}
      </button>
      <span
        ref={card}
        id={id}
        popover="auto"
        className="term-card"
        onToggle={({ newState }) => setOpen(newState === 'open')}
      >
        {isOpen && (
          <>
            <b>{term.name[lang]}</b> {term.does[lang]}
            <ShownBy id={term.lesson} lang={lang} />
          </>
        )}
      </span>
    </>
  );
}

/** The lesson that shows it; nothing in that lesson itself, and where there is none yet. */
function ShownBy({ id, lang }: { readonly id: string; readonly lang: 'en' | 'ko' }) {
  const { library } = useOrrery();
  const here = useOrreryState(({ run }) => run?.input.scenario.id);
  const [title, setTitle] = useState<Bilingual | null>(null);
  useEffect(() => {
    let isWanted = true;
    library.list().then(
      (all) => isWanted && setTitle(all.find((one) => one.id === id)?.title ?? null),
      // Without a list the word is explained all the same.
      () => undefined,
    );
    return () => {
      isWanted = false;
    };
  }, [library, id]);
  return title === null || id === here ? null : <a href={`#/s/${id}`}>{title[lang]}</a>;
}
