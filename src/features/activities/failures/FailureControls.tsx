/** The row below the failure table: its settings, a cell's question, or that cell's answer. */

import { type ReactElement, useEffect, useRef } from 'react';
import type { CellView } from './cellView';
import type { FailureTexts } from './texts';

interface TableControlsProps {
  readonly texts: FailureTexts;
  /** The number of instances and the game are about the control plane's columns. */
  readonly isControlPlane: boolean;
  readonly hasMachines: boolean;
  readonly count: number;
  readonly maxCount: number;
  readonly showsAll: boolean;
  readonly onCount: (count: number) => void;
  readonly onShowAll: (showsAll: boolean) => void;
  readonly onWhoIsDown: () => void;
  /** Set in a column or a talk. */
  readonly onNext: (() => void) | undefined;
}

export function TableControls(props: TableControlsProps): ReactElement {
  const { texts, count, maxCount, showsAll, onCount, onNext } = props;
  const label = props.hasMachines ? texts.stopped : texts.instances;
  return (
    <div className="failures-controls">
      {props.isControlPlane && <CountChoice {...{ label, count, maxCount, onCount }} />}
      <div className="failures-buttons">
        <button type="button" className="btn" onClick={() => props.onShowAll(!showsAll)}>
          {showsAll ? texts.hideAll : texts.showAll}
        </button>
        {props.isControlPlane && (
          <button type="button" className="btn" onClick={props.onWhoIsDown}>
            {texts.whoIsDown}
          </button>
        )}
        {onNext ? (
          <button type="button" className="btn primary" onClick={onNext}>
            {texts.next}
          </button>
        ) : (
          <button type="button" className="btn failures-print" onClick={() => window.print()}>
            {texts.print}
          </button>
        )}
      </div>
    </div>
  );
}

type CountProps = Pick<TableControlsProps, 'count' | 'maxCount' | 'onCount'> & {
  readonly label: string;
};

export function CountChoice({ label, count, maxCount, onCount }: CountProps): ReactElement {
  return (
    <>
      <span aria-hidden="true">{label}</span>
      <fieldset className="failures-count" aria-label={label}>
        {Array.from({ length: maxCount }, (_, index) => index + 1).map((option) => (
          <button
            key={option}
            type="button"
            aria-pressed={option === count}
            onClick={() => onCount(option)}
          >
            {option}
          </button>
        ))}
      </fieldset>
    </>
  );
}

interface QuestionProps {
  readonly texts: FailureTexts;
  readonly question: string;
  /** Undefined plays the cell without a prediction. */
  readonly onAnswer: (works: boolean | undefined) => void;
  readonly onBack: () => void;
  /** Null unless a class votes. */
  readonly onShowVotes: (() => void) | null;
}

export function CellQuestion(props: QuestionProps): ReactElement {
  const { texts, question, onAnswer, onBack, onShowVotes } = props;
  const group = useFocusOnMount<HTMLFieldSetElement>();
  return (
    <fieldset ref={group} className="failures-controls" aria-label={question} tabIndex={-1}>
      <button type="button" className="btn failures-choice" onClick={() => onAnswer(true)}>
        {texts.yes}
      </button>
      <button type="button" className="btn failures-choice" onClick={() => onAnswer(false)}>
        {texts.no}
      </button>
      <button type="button" className="btn failures-end" onClick={onBack}>
        {texts.back}
      </button>
      {onShowVotes && (
        <button type="button" className="btn" onClick={onShowVotes}>
          {texts.votes}
        </button>
      )}
      <button type="button" className="btn" onClick={() => onAnswer(undefined)}>
        {texts.showMe}
      </button>
    </fieldset>
  );
}

interface BallotProps extends Pick<QuestionProps, 'texts' | 'question'> {
  readonly chosen: number | null;
  readonly onVote: (option: number) => void;
}

/** On a phone that follows the class, a choice is a vote, and can be changed. */
export function CellBallot({ texts, question, chosen, onVote }: BallotProps): ReactElement {
  return (
    <fieldset className="failures-controls" aria-label={question}>
      {[texts.yes, texts.no].map((label, option) => (
        <button
          key={label}
          type="button"
          className="btn failures-choice"
          aria-pressed={option === chosen}
          onClick={() => onVote(option)}
        >
          {label}
        </button>
      ))}
    </fieldset>
  );
}

interface AnswerProps {
  readonly texts: FailureTexts;
  readonly view: CellView;
  /** Recalls the question. */
  readonly rowName?: string | undefined;
  readonly isRight: boolean | undefined;
  /** How the class has voted. */
  readonly votes?: string;
  /** Undefined while there is nothing to start again. */
  readonly onRestart?: (() => void) | undefined;
  readonly onNext?: (() => void) | undefined;
  readonly onBack?: (() => void) | undefined;
}

export function CellAnswer(props: AnswerProps): ReactElement {
  const { texts, view, rowName, isRight, votes, onRestart, onNext, onBack } = props;
  const group = useFocusOnMount<HTMLDivElement>();
  const isKnown = view.state !== 'hidden' && view.state !== 'computing';
  return (
    <div ref={group} className="failures-controls" tabIndex={-1}>
      <p role="status">
        {rowName && `${rowName}? `}
        {isRight !== undefined && <b>{isRight ? texts.right : texts.wrong} </b>}
        {isKnown && texts.answer(view.description.replace(/\.$/, ''))}
        {votes && ` ${votes}`}
      </p>
      {onRestart && (
        <button
          type="button"
          className={onNext ? 'btn' : 'btn primary'}
          onClick={() => {
            group.current?.focus();
            onRestart();
          }}
        >
          {texts.restart}
        </button>
      )}
      {onBack && (
        <button type="button" className="btn" aria-label={texts.back} onClick={onBack}>
          {texts.shortBack}
        </button>
      )}
      {onNext && (
        <button type="button" className="btn primary" onClick={onNext}>
          {texts.next}
        </button>
      )}
    </div>
  );
}

/** The button that had the focus is gone, or hidden on a phone. */
function useFocusOnMount<Element extends HTMLElement>() {
  const ref = useRef<Element>(null);
  useEffect(() => {
    // A frame must not take the focus from its host, or from the speaker view.
    if (document.hasFocus()) ref.current?.focus({ preventScroll: true });
  }, []);
  return ref;
}
