/** The checkboxes for everything that an assignment can contain. */

import { Checkbox } from '../../../components/Checkbox';
import { FileButton } from '../../../components/FileButton';
import { useOrreryState } from '../../../hooks/useOrrery';
import { getLabId } from '../../../protocols/assignment/formats';
import { ROLES } from '../../../scenario/format/level';
import { useGuideTexts } from '../../activities/guides/guideTexts';
import { useLabTexts } from '../../activities/labs/labTexts';
import { COURSE_LABS, LAB_CHAPTERS } from '../../session/catalog/labCourse';
import { COURSE_LEVELS, ROLE_TITLES } from '../../session/catalog/levelCourse';
import { GUIDE_ENTRIES } from '../../session/catalog/shippedLabs';
import { useAssignmentTexts } from './assignmentTexts';
import { CarriedFiles } from './CarriedFiles';
import { QuizChoices } from './quiz/QuizChoices';
import type { QuizPicker } from './quiz/useQuizPicker';
import type { LabPicker, PickedLab } from './usePickedLabs';

interface Props {
  readonly picker: LabPicker;
  readonly quizzes: QuizPicker;
}

export function LabChoices({ picker, quizzes }: Props) {
  const [texts, labTexts] = [useAssignmentTexts(), useLabTexts()];
  const guideTexts = useGuideTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const { picked, own, choose, chooseFiles } = picker;

  const renderChoice = (lab: PickedLab) => {
    const id = getLabId(lab.entry);
    const position = picked.findIndex(({ entry, isHard }) =>
      lab.isHard ? isHard && getLabId(entry) === id : entry === lab.entry,
    );
    return (
      <Checkbox
        key={`${id} ${lab.isHard}`}
        checked={position >= 0}
        onChange={(isChecked) => choose(lab, isChecked)}
      >
        <span>
          {lab.title[lang]}
          {lab.isHard && `: ${labTexts.twoFaults}`} <small>{labTexts.minutes(lab.minutes)}</small>
        </span>
        {position >= 0 && <b aria-hidden="true">{position + 1}</b>}
      </Checkbox>
    );
  };
  return (
    <div className="assignment-choices">
      <fieldset>
        <legend>{texts.ownLabs}</legend>
        {own.map(renderChoice)}
        <FileButton label={texts.addFiles} multiple onChosen={chooseFiles} />
        <CarriedFiles labs={picked.map(({ entry }) => entry)} />
      </fieldset>
      <QuizChoices {...{ picked, quizzes }} />
      {LAB_CHAPTERS.map(({ chapter }) => (
        <fieldset key={chapter.slug}>
          <legend>{chapter.name[lang]}</legend>
          {COURSE_LABS.filter((lab) => lab.chapter === chapter.slug).flatMap((lab) => [
            renderChoice({ ...lab, entry: lab.id }),
            lab.hasHardSetting &&
              renderChoice({ ...lab, entry: lab.id, minutes: 2 * lab.minutes, isHard: true }),
          ])}
        </fieldset>
      ))}
      {ROLES.map((role) => (
        <fieldset key={role}>
          <legend>{ROLE_TITLES[role][lang]}</legend>
          {COURSE_LEVELS.filter((level) => level.role === role).map((level) =>
            renderChoice({ ...level, entry: level.id }),
          )}
        </fieldset>
      ))}
      {GUIDE_ENTRIES.length > 0 && (
        <fieldset>
          <legend>{guideTexts.guides}</legend>
          {GUIDE_ENTRIES.map((guide) =>
            renderChoice(
              picked.find(({ entry }) => getLabId(entry) === guide.id) ?? {
                ...guide,
                entry: guide.id,
              },
            ),
          )}
        </fieldset>
      )}
    </div>
  );
}
