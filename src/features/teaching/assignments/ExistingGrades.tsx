import { Checkbox } from '../../../components/Checkbox';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { ExistingGrade } from '../../../scenario/grading/existingGrades';
import { useAssignmentTexts } from './assignmentTexts';

interface Props {
  readonly grades: readonly ExistingGrade[];
  readonly replacesGrades: boolean;
  readonly onChange: (replacesGrades: boolean) => void;
}

/** Lists the course site's grades that differ from Orrery's, and offers to replace them. */
export function ExistingGrades({ grades, replacesGrades, onChange }: Props) {
  const texts = useAssignmentTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  if (grades.length === 0) return null;
  return (
    <div className="assignment-left-out">
      <span className="is-flagged">{replacesGrades ? texts.replacedGrades : texts.keptGrades}</span>
      {[...grades.entries()].map(([i, { name, text }]) => (
        <small key={i}>
          <b>{name}</b>: {text[lang]}
        </small>
      ))}
      <Checkbox checked={replacesGrades} onChange={onChange}>
        {texts.replaceGrades}
      </Checkbox>
    </div>
  );
}
