import './lettersTable.css';
import { type ReactNode, useId, useState } from 'react';
import type { LaneView } from '../../sim/consistency/laneView';
import { SHAPE_OUTLINES } from './drawPlane';
import type { LabPanelTexts, Lang } from './labTexts';
import { getLaneShape, getLetterRows } from './laneSummary';

/** Shows each store's PACELC letters next to the counts that they are derived from. */
export function LettersTable({
  lanes,
  lang,
  texts,
}: {
  readonly lanes: readonly LaneView[];
  readonly lang: Lang;
  readonly texts: LabPanelTexts;
}) {
  const letterTexts = texts.letters;
  return (
    <div className="cap-letters">
      <p className="label">{letterTexts.title}</p>
      <div className="stores">
        {lanes.map((lane, position) => (
          <div key={lane.id} className="store" data-lane={lane.name}>
            <h4>
              <LaneGlyph position={position} />
              {lane.title[lang]}
            </h4>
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

/** The shape that identifies a lane on the plane. */
function LaneGlyph({ position }: { readonly position: number }) {
  return (
    <svg
      className={`cap-glyph lane-${position}`}
      width="1em"
      height="1em"
      viewBox="-9 -9 18 18"
      aria-hidden="true"
    >
      <path d={SHAPE_OUTLINES[getLaneShape(position)]} />
    </svg>
  );
}
