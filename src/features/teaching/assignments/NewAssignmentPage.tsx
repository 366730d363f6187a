/** The instructor picks labs and gets the assignment's link and file. */

import { useState } from 'react';
import { useAsync } from '../../../hooks/useAsync';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { Assignment } from '../../../protocols/assignment/formats';
import { isQuizEntry } from '../../../protocols/assignment/quiz';
import { encodePayload } from '../../../protocols/link/link';
import { hasPersonalNames } from '../../../scenario/grading/grades';
import { LabsBar } from '../../activities/labs/LabsBar';
import { useLabTexts } from '../../activities/labs/labTexts';
import { focusOnMount } from '../../session/files/inputs';
import { AssignmentForm } from './AssignmentForm';
import { useAssignmentTexts } from './assignmentTexts';
import { CarriedFiles } from './CarriedFiles';
import { LinkAndFile } from './LinkAndFile';
import { useAssignment } from './openAssignment';
import { useQuizTexts } from './quiz/quizTexts';

export function NewAssignmentPage() {
  const labTexts = useLabTexts();
  const [created, setCreated] = useState<Assignment | null>(null);
  return (
    <div className="page home labs-page">
      <LabsBar title={labTexts.assign}>
        <b>{labTexts.assign}</b>
      </LabsBar>
      {created === null ? (
        <AssignmentForm onCreated={setCreated} />
      ) : (
        <CreatedAssignment assignment={created} onAnother={() => setCreated(null)} />
      )}
    </div>
  );
}

interface CreatedProps {
  readonly assignment: Assignment;
  readonly onAnother: () => void;
}

function CreatedAssignment({ assignment, onAnother }: CreatedProps) {
  const [texts, labTexts] = [useAssignmentTexts(), useLabTexts()];
  const { pointsAbout } = useQuizTexts();
  const payload = useAsync(() => encodePayload(assignment), [assignment]).data ?? '';
  return (
    <main id="stage" tabIndex={-1} className="labs-sheet assignment-sheet">
      <h1 tabIndex={-1} ref={focusOnMount}>
        {assignment.title}
      </h1>
      <p>{texts.createdAbout}</p>
      <LinkAndFile value={assignment} name={assignment.title} />
      <CarriedFiles labs={assignment.labs} />
      <p>{texts.collectAbout}</p>
      {assignment.labs.some(isQuizEntry) && <p>{pointsAbout}</p>}
      {!assignment.labs.every(isQuizEntry) && (
        <p>
          {payload !== '' && <NamesNote payload={payload} />} {texts.cheatingAbout}
        </p>
      )}
      <footer>
        <a className="btn" href={`#/grade/${payload}`}>
          {labTexts.grade}
        </a>
        <a className="link" href={`#/assignment/${payload}`} target="_blank" rel="noopener">
          {texts.tryIt}
        </a>
        <button type="button" className="link" onClick={onAnother}>
          {texts.another}
        </button>
      </footer>
    </main>
  );
}

/** Says in which labs students get names of their own, which keep them from copying commands. */
function NamesNote({ payload }: { readonly payload: string }) {
  const { namesAbout } = useAssignmentTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const opened = useAssignment(`#/assignment/${payload}`);
  if (opened === null || !('labs' in opened)) return null;
  const labs = opened.labs.filter(({ quiz }) => quiz === undefined);
  const withSameNames = labs.filter((lab) => !hasPersonalNames(lab));
  if (withSameNames.length === 0) return namesAbout.own;
  if (withSameNames.length === labs.length) return namesAbout.same;
  return namesAbout.sameIn(withSameNames.map(({ title }) => title[lang]).join(', '));
}
