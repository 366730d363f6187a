/** The failure table of a quiz. It fills as the student answers. */

import '../../../activities/failures/failures.css';
import type { ReactElement } from 'react';
import { type Cell, getCellKey } from '../../../../diagnosis/failures/types';
import { useOrreryState } from '../../../../hooks/useOrrery';
import type { Quiz, QuizChoices, QuizQuestion } from '../../../../protocols/assignment/quiz';
import { findChoice } from '../../../../scenario/grading/gradeQuiz';
import type { CellView } from '../../../activities/failures/cellView';
import { FailureGrid } from '../../../activities/failures/FailureGrid';
import { parseTableAddress } from '../../../activities/failures/tableAddress';
import { YES_OPTION } from '../../../activities/failures/tableSteps';
import { failureTexts } from '../../../activities/failures/texts';
import { useQuizTexts } from './quizTexts';

interface Props {
  readonly quiz: Quiz;
  readonly choices: QuizChoices;
  readonly open: QuizQuestion | undefined;
  readonly onOpen: (question: QuizQuestion | undefined) => void;
}

export function QuizGrid({ quiz, choices, open, onOpen }: Props): ReactElement {
  const texts = failureTexts[useOrreryState(({ view }) => view.lang)];
  const { notAsked } = useQuizTexts();
  const cells = quiz.questions.flatMap(({ id }) => parseTableAddress(`1/${id}`).cell ?? []);
  const findQuestion = (cell: Cell) => quiz.questions.find(({ id }) => id === getCellKey(cell));
  function viewCell(cell: Cell): CellView {
    const question = findQuestion(cell);
    if (question === undefined) return { state: 'void', sign: '–', description: notAsked };
    if (findChoice(question, choices) === null)
      return { state: 'hidden', sign: '?', description: texts.notTried };
    return question.answer === YES_OPTION
      ? { state: 'yes', sign: '✓', description: texts.yes }
      : { state: 'no', sign: '×', description: texts.no };
  }
  const predictions = Object.entries(choices).map(([id, choice]) => [id, choice === YES_OPTION]);
  return (
    <div className="failures">
      <FailureGrid
        {...{ texts, viewCell }}
        columns={[...new Set(cells.map(({ column }) => column))]}
        predictions={Object.fromEntries(predictions)}
        openCell={cells.find((cell) => getCellKey(cell) === open?.id) ?? null}
        onPress={(cell) => onOpen(findQuestion(cell))}
      />
    </div>
  );
}
