/** A glossary term in a sentence, with a popover that defines it. */

import './term.css';
import { useId, useLayoutEffect, useRef, useState } from 'react';
import { useCatalogEntries } from '../hooks/useCatalogEntries';
import { useOrreryState } from '../hooks/useOrrery';
import { placePopover, useLightDismiss } from '../hooks/usePopover';
import { GLOSSARY } from '../i18n/glossary';

interface GlossaryTermProps {
  /** The term's English name in the glossary. */
  readonly name: string;
  /** The term as it appears in the sentence. */
  readonly text: string;
  readonly lang: 'en' | 'ko';
}

/** The minimum space between the popover and the window's edge. */
const WINDOW_MARGIN = 16;

/** A tap, click or Enter opens the definition. */
export function GlossaryTerm({ name, text, lang }: GlossaryTermProps) {
  const id = useId();
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const card = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    if (!isOpen || button.current === null || card.current === null) return;
    const { left, bottom } = button.current.getBoundingClientRect();
    placePopover(card.current, { x: left, y: bottom + 8 }, WINDOW_MARGIN);
  }, [isOpen]);
  useLightDismiss(card, isOpen);
  const term = GLOSSARY.find((entry) => entry.name.en === name);
  if (term === undefined) return text;
  return (
    <>
      <button ref={button} type="button" className="term" popoverTarget={id}>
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
            <b>{term.name[lang]}</b>
            {term.name[lang] !== name && `(${name})`} {term.definition[lang]}
            <LessonLink id={term.lesson} lang={lang} />
          </>
        )}
      </span>
    </>
  );
}

/** Links to the lesson that shows the term, unless that is the current lesson or does not exist. */
function LessonLink({ id, lang }: { readonly id: string; readonly lang: 'en' | 'ko' }) {
  const currentId = useOrreryState(({ run }) => run?.input.scenario.id);
  const title = useCatalogEntries().find((entry) => entry.id === id)?.title;
  return title === undefined || id === currentId ? null : <a href={`#/s/${id}`}>{title[lang]}</a>;
}
