/** The checkboxes for the failure table and the chapters' tests. */

import './quiz.css';
import { type ReactElement, useState } from 'react';
import { Checkbox } from '../../../../components/Checkbox';
import { useOrrery, useOrreryState } from '../../../../hooks/useOrrery';
import { getLabId } from '../../../../protocols/assignment/formats';
import { parseQuiz } from '../../../../protocols/assignment/quiz';
import { logError } from '../../../../store/logError';
import { useLabTexts } from '../../../activities/labs/labTexts';
import { pickLinkedTable } from '../../table-picker/pickedTable';
import { TablePicker } from '../../table-picker/TablePicker';
import type { PickedLab } from '../usePickedLabs';
import { offerTable, type QuizOffer, TEST_OFFERS } from './quizOffers';
import { useQuizTexts } from './quizTexts';
import type { QuizPicker } from './useQuizPicker';

interface Props {
  readonly picked: readonly PickedLab[];
  readonly quizzes: QuizPicker;
}

type Choice = Pick<QuizOffer, 'name' | 'title' | 'table'> | QuizOffer;

export function QuizChoices({ picked, quizzes }: Props): ReactElement {
  const texts = useQuizTexts();
  const pickedTables = picked.flatMap(({ entry, title }): Choice[] => {
    const table = parseQuiz(entry)?.table;
    return table === undefined ? [] : [{ name: getLabId(entry), title, table }];
  });
  const arriving = quizzes.pending.filter(
    ({ name, table }) => table !== undefined && !pickedTables.some((it) => it.name === name),
  );
  const tables = [...pickedTables, ...arriving];
  const renderChoice = (choice: Choice) => (
    <QuizChoice key={choice.name} {...{ choice, picked, quizzes }} />
  );
  return (
    <>
      <fieldset>
        <legend>{texts.tables}</legend>
        <TablePicker
          links={tables.flatMap(({ table }) => table ?? [])}
          onPick={(table) => quizzes.add(offerTable(table))}
        />
        {tables.map(renderChoice)}
        <TableLinkField onOffer={quizzes.add} />
        {quizzes.problem && <p role="alert">{texts[quizzes.problem]}</p>}
      </fieldset>
      <fieldset>
        <legend>{texts.tests}</legend>
        {TEST_OFFERS.map(renderChoice)}
      </fieldset>
    </>
  );
}

function QuizChoice({
  choice,
  picked,
  quizzes,
}: Props & { readonly choice: Choice }): ReactElement {
  const [texts, labTexts] = [useQuizTexts(), useLabTexts()];
  const lang = useOrreryState(({ view }) => view.lang);
  const position = picked.findIndex(({ entry }) => getLabId(entry) === choice.name);
  const lab = picked[position];
  const isPending = quizzes.pending.some(({ name }) => name === choice.name);
  return (
    <Checkbox
      checked={lab !== undefined || isPending}
      onChange={(isChecked) =>
        isChecked && 'create' in choice ? quizzes.add(choice) : quizzes.remove(choice.name)
      }
    >
      <span>
        {choice.title[lang]}{' '}
        <small>{isPending ? texts.computing : lab && labTexts.minutes(lab.minutes)}</small>
      </span>
      {lab !== undefined && <b aria-hidden="true">{position + 1}</b>}
    </Checkbox>
  );
}

/** It stands inside the assignment's form, which its Enter must not submit. */
function TableLinkField({
  onOffer,
}: {
  readonly onOffer: (offer: QuizOffer) => void;
}): ReactElement {
  const texts = useQuizTexts();
  const { library } = useOrrery();
  const [text, setText] = useState('');
  const [isInvalid, setInvalid] = useState(false);
  async function submit(): Promise<void> {
    const table = await pickLinkedTable(text.trim(), library).catch(logError);
    setInvalid(table === null);
    if (table === null) return;
    setText('');
    onOffer(offerTable(table));
  }
  return (
    <div className="quiz-link">
      <input
        aria-label={texts.link}
        placeholder={texts.link}
        value={text}
        onChange={({ target }) => setText(target.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter') return;
          event.preventDefault();
          void submit();
        }}
      />
      <button type="button" className="btn" onClick={() => void submit()}>
        {texts.add}
      </button>
      {isInvalid && <p role="alert">{texts.badLink}</p>}
    </div>
  );
}
