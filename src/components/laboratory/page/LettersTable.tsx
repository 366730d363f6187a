import './letters.css';
import { type ReactNode, useId, useState } from 'react';
import type { LaneView } from '../laneView';
import { OUTLINES } from './drawPlane';
import { lettersOf, shapeOf } from './sentences';
import type { CapTexts, Lang } from './texts';

/** The letters of each store, always beside the counts that they are read from. */
export function LettersTable({
  lanes,
  lang,
  texts,
}: {
  readonly lanes: readonly LaneView[];
  readonly lang: Lang;
  readonly texts: CapTexts;
}) {
  const words = texts.letters;
  return (
    <div className="cap-letters">
      <p className="label">{words.title}</p>
      <div className="stores">
        {lanes.map((lane, position) => (
          <div key={lane.id} className="store" data-lane={lane.name}>
            <h4>
              <Glyph position={position} />
              {lane.title[lang]}
            </h4>
            <dl>
              {lettersOf(lane.letters, words).map(({ letter, chips, missing }) => (
                <div key={letter} className="row">
                  <dt>
                    <Term name={letter} definition={words.definitions[letter]}>
                      {letter}
                    </Term>
                  </dt>
                  {missing !== null && <dd className="missing">{missing}</dd>}
                  {chips.map((chip) => (
                    <dd key={chip.letter} data-letter={chip.letter} data-state={chip.state}>
                      <Term
                        name={words.name(chip.letter, chip.state)}
                        definition={words.definitions[chip.letter]}
                      >
                        {chip.says}
                      </Term>{' '}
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

/** A letter that says what it means when one points at it or comes to it by keyboard; Escape closes. */
function Term({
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

/** The shape by which a lane is known on the plane. */
function Glyph({ position }: { readonly position: number }) {
  return (
    <svg
      className={`cap-glyph lane-${position}`}
      width="1em"
      height="1em"
      viewBox="-9 -9 18 18"
      aria-hidden="true"
    >
      <path d={OUTLINES[shapeOf(position)]} />
    </svg>
  );
}
