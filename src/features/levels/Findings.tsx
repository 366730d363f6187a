/**
 * The explanation beside a finished level, an exercise in which the student makes a component's
 * decisions. It shows the student's first move that differs from the real component's, the drawback
 * (`price`) of a solution that beats the component, and the rule that the component follows.
 */

import { useMemo } from 'react';
import { CodeText, LabText } from '../../components/LabText';
import { useCatalogEntries } from '../../hooks/useCatalogEntries';
import { useOrreryState } from '../../hooks/useOrrery';
import type { LevelPlay } from '../../scenario/levels/types';
import type { Price } from '../../views/levels/roleView';
import { StepDisc } from '../../viz/StepDisc';
import { useLevel } from './levelContext';
import { useLevelTexts } from './levelTexts';
import { useLevelQuery } from './useLevelQuery';
import { findFirstDifference } from './verdicts';

/**
 * Requests the result of the real component's decisions. A constant, as it is compared by identity.
 */
const COMPONENT_PLAYS = { moves: null };

interface Props {
  readonly play: LevelPlay;
  readonly hasLinks: boolean;
  readonly experiment: Price['experiment'] | null;
  readonly onExperiment: (experiment: Price['experiment'] | null) => void;
}

export function Findings({ play, hasLinks, experiment, onExperiment }: Props) {
  const { opened, view, context, realName } = useLevel();
  const texts = useLevelTexts();
  const differingIndex = findFirstDifference(play);
  const differingTurn = differingIndex === null ? undefined : play.turns[differingIndex];
  // A student who goes through a talk (a presentation) without a presenter is not shown the
  // drawback, to keep the talk short.
  const isInSoloTalk = useOrreryState(({ view }) => view.talk?.alone !== undefined);
  const price = usePrice(play);
  const { cause } = opened.lab;
  const simplification = view.describeSimplification?.(context) ?? null;
  return (
    <>
      {play.turns.length > 0 && (
        <section className="level-section" data-finding="difference">
          {differingIndex === null || differingTurn === undefined ? (
            <p>{texts.noDifference(realName)}</p>
          ) : (
            <>
              <h2>{texts.firstDifference}</h2>
              <div className="level-difference">
                <StepDisc
                  number={differingIndex + 1}
                  tone={view.getTone(context.scenario)}
                  state="done"
                />
                <p>
                  <CodeText text={view.explainDifference(differingTurn, context)} />
                </p>
              </div>
            </>
          )}
        </section>
      )}
      {price !== null && !isInSoloTalk && (
        <section className="level-section" data-finding="price">
          <h2>{texts.price}</h2>
          <p>
            <CodeText text={price.text} />
          </p>
          {price.experiment && (
            <button
              type="button"
              className="btn"
              onClick={() => onExperiment(experiment ? null : price.experiment)}
            >
              {experiment ? texts.endExperiment : price.experiment.label}
            </button>
          )}
        </section>
      )}
      {cause.en !== '' && (
        <section className="level-section" data-finding="rule">
          <h2>{texts.rule}</h2>
          <LabText text={cause} />
          {hasLinks && <LessonLink id={opened.lab.lessons[0]} />}
        </section>
      )}
      {simplification !== null && (
        <p className="level-section" data-finding="simplification">
          <CodeText text={simplification} />
        </p>
      )}
    </>
  );
}

/**
 * Returns the drawback of the student's solution. Returns null unless the student solved the level
 * and the real component fails it.
 */
function usePrice(play: LevelPlay): Price | null {
  const { view, context } = useLevel();
  const componentsPlay = useLevelQuery(play.status === 'solved' ? COMPONENT_PLAYS : null)?.play;
  return useMemo(() => {
    if (play.status !== 'solved' || componentsPlay?.status !== 'lost') return null;
    // Frames with `trial` set show events after the level's end, so they are skipped.
    const getFinalPicture = ({ frames }: LevelPlay) =>
      frames.findLast(({ trial }) => trial === undefined)?.picture;
    return (
      view.findPrice?.(getFinalPicture(play), getFinalPicture(componentsPlay), context) ?? null
    );
  }, [view, context, play, componentsPlay]);
}

function LessonLink({ id }: { readonly id: string | undefined }) {
  const { lang } = useLevel().context;
  const texts = useLevelTexts();
  const catalog = useCatalogEntries();
  const lesson = catalog.find((entry) => entry.id === id);
  if (lesson === undefined) return null;
  return (
    <p>
      <a className="link" href={`#/s/${lesson.id}`}>
        {texts.lesson(lesson.title[lang])}
      </a>
    </p>
  );
}
