import './lettersTable.css';
import { type ReactNode, useId, useState } from 'react';
import type { LaneView } from '../../sim/databases/laneView';
import type { ConsistencyTexts, Lang } from './consistencyTexts';
import { getLetterRows } from './laneSummary';

/** Shows each store's PACELC letters next to the counts that they are derived from. */
export function LettersTable({
  lanes,
  lang,
  texts,
}: {
  readonly lanes: readonly LaneView[];
  readonly lang: Lang;
  readonly texts: ConsistencyTexts;
}) {
  const letterTexts = texts.letters;
  return (
    <div className="cap-letters">
      {lanes.map((lane) => (
        <div key={lane.id} className="store" data-lane={lane.name}>
          <h4>{lane.title[lang]}</h4>
          <dl>
            {getLetterRows(lane.letters, letterTexts).map(({ letter, chips, placeholder }) => (
              <div key={letter} className="row">
                <dt>
                  <DefinedTerm name={letter} definition={letterTexts.definitions[letter]}>
                    {letter}
                  </DefinedTerm>
                </dt>
                {placeholder !== null && <dd className="missing">{placeholder}</dd>}
                {chips.map((chip) => (
                  <dd key={chip.letter} data-letter={chip.letter} data-state={chip.state}>
                    <DefinedTerm
                      name={letterTexts.name(chip.letter, chip.state)}
                      definition={letterTexts.definitions[chip.letter]}
                    >
                      {chip.label}
                    </DefinedTerm>{' '}
                    {chip.evidence}
                  </dd>
                ))}
              </div>
            ))}
          </dl>
        </div>
      ))}
    </div>
  );
}

/** A letter that shows its definition on hover or focus. Escape closes it. */
function DefinedTerm({
  children,
  name,
  definition,
}: {
  readonly children: ReactNode;
  readonly name: string;
  readonly definition: string;
}) {
  const id = useId();
  const [isOpen, setOpen] = useState(false);
  return (
    <span
      className="cap-term"
      onPointerEnter={() => setOpen(true)}
      onPointerLeave={() => setOpen(false)}
    >
      <button
        type="button"
        aria-label={name}
        aria-describedby={id}
        onFocus={() => setOpen(true)}
        onBlur={() => setOpen(false)}
        onClick={() => setOpen(true)}
        onKeyDown={(event) => {
          if (event.key !== 'Escape' || !isOpen) return;
          event.stopPropagation();
          setOpen(false);
        }}
      >
        {children}
      </button>
      <span role="tooltip" id={id} className="cap-definition" hidden={!isOpen}>
        {definition}
      </span>
    </span>
  );
}
