/** The instructor opens an assignment, adds hand-ins and gets their grades. */

import { useEffect, useEffectEvent, useRef, useState } from 'react';
import * as v from 'valibot';
import { readWithEncoding } from '../../../components/askForEncoding';
import { FileButton } from '../../../components/FileButton';
import { useOrreryState } from '../../../hooks/useOrrery';
import { useStoredForm } from '../../../hooks/useStoredForm';
import { findAssignment } from '../../../protocols/assignment/findInText';
import type { Assignment } from '../../../protocols/assignment/formats';
import type { AssignmentRoute } from '../../../protocols/link/link';
import {
  type CollectedFile,
  type Collection,
  readCollection,
  type Submission,
} from '../../../scenario/grading/submissions';
import { LabsBar } from '../../activities/labs/LabsBar';
import { useLabTexts } from '../../activities/labs/labTexts';
import { canPickFolder } from '../../session/files/folderPicker';
import { readIncomingFile } from '../../session/files/incomingFile';
import { collectFiles, useDroppedInput } from '../../session/files/inputs';
import { useAssignmentTexts } from './assignmentTexts';
import { GradeTable } from './GradeTable';
import { LinkAndFile } from './LinkAndFile';
import { OwnAssignments } from './OwnAssignments';
import {
  findAssignmentText,
  keepAssignment,
  readOwnAssignments,
  useAssignment,
} from './openAssignment';
import { useGradingDesk } from './useGradingDesk';

/** The assignment that was last open, as `keepAssignment` returns it. */
const lastSchema = v.object({ assignment: v.fallback(v.string(), '') });

function readTextSubmissions(path: string, text: string): Promise<Collection> {
  const bytes = new TextEncoder().encode(text);
  const file: CollectedFile = { path, size: bytes.length, read: async () => bytes };
  return readCollection([file]);
}

export function GradePage({ address: { kind, payload } }: { readonly address: AssignmentRoute }) {
  const [texts, labTexts] = [useAssignmentTexts(), useLabTexts()];
  const lang = useOrreryState(({ view }) => view.lang);
  const [last, setLast] = useStoredForm('grade', lastSchema);
  const [assignmentText, setAssignmentText] = useState(() => {
    if (kind !== 'grade') return null;
    return payload === '' ? findAssignmentText(last.assignment) : `#/grade/${payload}`;
  });
  const [readingCount, setReadingCount] = useState(0);
  const result = useAssignment(assignmentText);
  const opened = result !== null && 'assignment' in result ? result : null;
  const desk = useGradingDesk(opened?.assignment.id);
  // A link's hand-in is shown alone. It joins the class's only when files are added to it.
  const [linked, setLinked] = useState<Collection | null>(null);
  const collection = linked ?? desk.collection;
  const { submissions, worksheet, canvasExport } = collection;
  const pasteCount = useRef(0);

  useEffect(() => {
    if (kind !== 'hand-in') return;
    void readTextSubmissions('link', `#/hand-in/${payload}`).then((found) => {
      setLinked(found);
      const ids = found.submissions.map((item) => 'handIn' in item && item.handIn.assignment);
      const own = readOwnAssignments().find(({ id }) => ids.includes(id));
      if (own !== undefined) setAssignmentText(JSON.stringify(own));
    });
  }, [kind, payload]);

  const rememberOpened = useEffectEvent((assignment: Assignment) =>
    setLast({ assignment: keepAssignment(assignment) }),
  );
  useEffect(() => {
    if (opened !== null) rememberOpened(opened.assignment);
  }, [opened]);

  // Another assignment may have been opened while the files were read.
  const addToDesk = useEffectEvent((added: Collection) => {
    if (linked !== null) desk.add(linked);
    setLinked(null);
    desk.add(added);
  });
  async function add(reading: Promise<Collection>): Promise<void> {
    setReadingCount((count) => count + 1);
    addToDesk(await reading);
    setReadingCount((count) => count - 1);
  }
  function changeAssignment(text: string | null): void {
    desk.leave();
    setLast({ assignment: '' });
    setAssignmentText(text);
  }
  const addFiles = (entries: readonly (File | FileSystemEntry)[]) =>
    void add(
      collectFiles(entries).then((files) =>
        readWithEncoding((decoder) => readCollection(files, decoder)),
      ),
    );
  const chooseAssignment = ([file]: readonly File[]) =>
    void (file && readIncomingFile(file).then(({ text }) => setAssignmentText(text)));

  useDroppedInput(async ({ files, entries, text }) => {
    // An assignment among hand-ins may be a student's, so only one that comes alone is used.
    const [only] = files;
    if (files.length <= 1) {
      const content = only === undefined ? text : (await readIncomingFile(only)).text;
      const found = !content.includes('/hand-in/') && (await findAssignment(content));
      const isOther = found && 'value' in found && found.value.id !== opened?.assignment.id;
      if (found && (opened === null || isOther)) return changeAssignment(content);
    }
    if (files.length > 0) addFiles(entries);
    else if (text.trim() !== '') {
      pasteCount.current += 1;
      void add(readTextSubmissions(`pasted ${pasteCount.current}`, text));
    }
  });

  return (
    <div className="page home labs-page">
      <LabsBar title={labTexts.grade}>
        <b>{labTexts.grade}</b>
      </LabsBar>
      <main id="stage" tabIndex={-1} className="labs-sheet assignment-sheet is-wide">
        <h1>{opened?.assignment.title ?? labTexts.grade}</h1>
        <p>{texts.gradeAbout}</p>
        <div className="assignment-steps">
          <section>
            <h2>1. {texts.assignment}</h2>
            {opened === null ? (
              <>
                <p>{texts.chooseAssignment}</p>
                {result !== null && 'problem' in result && (
                  <p role="alert">{texts.cannotOpen(result.problem[lang])}</p>
                )}
                <OwnAssignments onChosen={(own) => setAssignmentText(JSON.stringify(own))}>
                  <FileButton label={texts.chooseFile} onChosen={chooseAssignment} />
                </OwnAssignments>
              </>
            ) : (
              <>
                <p>
                  {opened.labs.map(({ title }) => title[lang]).join(' · ')}{' '}
                  <button type="button" className="link" onClick={() => changeAssignment(null)}>
                    {texts.change}
                  </button>
                </p>
                <details>
                  <summary>{texts.linkForStudents}</summary>
                  <LinkAndFile value={opened.assignment} name={opened.assignment.title} />
                </details>
              </>
            )}
          </section>
          <section>
            <h2>2. {texts.handIns}</h2>
            <p>{texts.chooseHandIns}</p>
            {worksheet && <p role="status">{texts.worksheet(worksheet.source)}</p>}
            {canvasExport && <p role="status">{texts.canvasExport(canvasExport.source)}</p>}
            <div className="assignment-buttons">
              <FileButton label={texts.chooseFiles} multiple onChosen={addFiles} />
              {canPickFolder() && (
                <FileButton label={texts.chooseFolder} isFolder onChosen={addFiles} />
              )}
              {linked === null && (submissions.length > 0 || worksheet || canvasExport) && (
                <button type="button" className="btn" onClick={desk.clear}>
                  {texts.clear}
                </button>
              )}
              {desk.undoClear && (
                <button type="button" className="btn" onClick={desk.undoClear}>
                  {texts.undoClear}
                </button>
              )}
            </div>
          </section>
        </div>
        {readingCount > 0 && <p role="status">{texts.reading}</p>}
        {submissions.length > 0 &&
          (opened === null ? (
            <WaitingList submissions={submissions} />
          ) : (
            <GradeTable opened={opened} desk={desk} {...collection} />
          ))}
      </main>
    </div>
  );
}

const MAX_LISTED = 10;

/** Lets a student see that a link is whole, and an instructor which assignment it needs. */
function WaitingList({ submissions }: { readonly submissions: readonly Submission[] }) {
  const texts = useAssignmentTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  return (
    <div role="status" className="assignment-waiting">
      <b>{texts.waiting(submissions.length)}</b>
      {submissions.slice(0, MAX_LISTED).map((item, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a file can be added twice
        <p key={i}>
          {'handIn' in item
            ? texts.intact(item.handIn.student, item.handIn.title)
            : `${item.source}: ${item.reason[lang]}`}
        </p>
      ))}
    </div>
  );
}
