/** The instructor picks labs and gets the assignment's link and file. */

import { bytesToHex, randomBytes } from '@noble/hashes/utils.js';
import { type FormEvent, useEffect, useState } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import type { LocalizedText } from '../../i18n/text';
import {
  type Assignment,
  cleanName,
  createAssignment,
  getLabId,
  type LabDocument,
  MAX_LABS,
  MAX_NAME_CHARS,
  MAX_QUESTION_CHARS,
} from '../../protocols/assignment/formats';
import { encodePayload } from '../../protocols/link/link';
import { withoutSolution } from '../../scenario/labs/withoutSolution';
import { createSizeProblem } from '../../scenario/sizeProblem';
import { parseScenario } from '../../scenario/yaml';
import { LABS_PAGE } from '../../store/appLocation';
import { LabsBar } from '../labs/LabsBar';
import { COURSE_LABS, LAB_CHAPTERS } from '../labs/labCourse';
import { useLabTexts } from '../labs/labTexts';
import { readIncomingFile } from '../share/incomingFile';
import { useAssignmentTexts } from './assignmentTexts';
import { FileButton, focusOnMount, useDroppedInput } from './inputs';
import { LinkAndFile } from './LinkAndFile';
import { rememberAssignment } from './openAssignment';

interface PickedLab {
  readonly entry: string | LabDocument;
  readonly title: LocalizedText;
  readonly minutes: number;
}

export function NewAssignmentPage() {
  const labTexts = useLabTexts();
  const [created, setCreated] = useState<Assignment | null>(null);
  return (
    <div className="page home labs-page">
      <LabsBar back={{ link: LABS_PAGE.link, text: labTexts.labs }} title={labTexts.assign}>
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

function AssignmentForm({ onCreated }: { readonly onCreated: (value: Assignment) => void }) {
  const [texts, labTexts] = [useAssignmentTexts(), useLabTexts()];
  const lang = useOrreryState(({ view }) => view.lang);
  const [title, setTitle] = useState('');
  const [question, setQuestion] = useState('');
  const [picked, setPicked] = useState<readonly PickedLab[]>([]);
  const [problems, setProblems] = useState<readonly string[]>([]);
  // A lab replaces another of the same id, such as the shipped one that it was copied from.
  const toggle = (lab: PickedLab, isOn: boolean) =>
    setPicked((before) => [
      ...before.filter(({ entry }) => getLabId(entry) !== getLabId(lab.entry)),
      ...(isOn ? [lab] : []),
    ]);

  async function addFiles(files: readonly File[]): Promise<void> {
    const found: string[] = [];
    for (const file of files) {
      const { text, largeFile } = await readIncomingFile(file);
      const parsed = largeFile ? { problems: [createSizeProblem(file.size)] } : parseScenario(text);
      if ('problems' in parsed)
        for (const { line, column, message, fix } of parsed.problems.slice(0, 3))
          found.push(`${file.name}:${line}:${column}: ${message}; ${fix}`);
      else if (parsed.scenario.lab === undefined) found.push(texts.notLab(file.name));
      else {
        const { title, minutes } = parsed.scenario;
        // A valid scenario has a name.
        toggle({ entry: withoutSolution(parsed.document as LabDocument), title, minutes }, true);
      }
    }
    setProblems(found);
  }
  useDroppedInput(({ files }) => void addFiles(files));

  function create(event: FormEvent): void {
    event.preventDefault();
    const shipped = COURSE_LABS.filter(({ id }) => picked.some(({ entry }) => entry === id));
    const assignment = createAssignment({
      id: bytesToHex(randomBytes(6)),
      title: cleanName(title) || texts.assignment,
      labs: picked.map(({ entry }) => entry),
      revisions: Object.fromEntries(shipped.map(({ id, revision }) => [id, revision])),
      ...(question.trim() !== '' && { question: question.trim() }),
    });
    rememberAssignment(assignment);
    onCreated(assignment);
  }

  const renderChoice = (lab: PickedLab) => {
    const position = picked.findIndex(({ entry }) => entry === lab.entry);
    return (
      <label key={getLabId(lab.entry)}>
        <input
          type="checkbox"
          checked={position >= 0}
          onChange={({ target }) => toggle(lab, target.checked)}
        />
        <span>
          {lab.title[lang]} <small>{labTexts.minutes(lab.minutes)}</small>
        </span>
        {position >= 0 && <b aria-hidden="true">{position + 1}</b>}
      </label>
    );
  };
  const minutes = picked.reduce((sum, lab) => sum + lab.minutes, 0);
  return (
    <main id="stage" tabIndex={-1} className="labs-sheet assignment-sheet is-wide">
      <h1>{labTexts.assign}</h1>
      <p>{texts.assignAbout}</p>
      <form onSubmit={create}>
        <label className="assignment-field">
          {texts.title}
          <input
            maxLength={MAX_NAME_CHARS}
            placeholder={texts.titleExample}
            value={title}
            onChange={({ target }) => setTitle(target.value)}
          />
        </label>
        <label className="assignment-field">
          {texts.question}
          <input
            maxLength={MAX_QUESTION_CHARS}
            placeholder={texts.questionExample}
            value={question}
            onChange={({ target }) => setQuestion(target.value)}
          />
        </label>
        <div className="assignment-choices">
          {LAB_CHAPTERS.map(({ chapter }) => (
            <fieldset key={chapter.slug}>
              <legend>{chapter.name[lang]}</legend>
              {COURSE_LABS.filter((lab) => lab.chapter === chapter.slug).map((lab) =>
                renderChoice({ ...lab, entry: lab.id }),
              )}
            </fieldset>
          ))}
          <fieldset>
            <legend>{texts.ownLabs}</legend>
            {picked.filter(({ entry }) => typeof entry !== 'string').map(renderChoice)}
            <FileButton
              label={texts.addFiles}
              multiple
              onChosen={(files) => void addFiles(files)}
            />
          </fieldset>
        </div>
        {problems.map((problem) => (
          <p key={problem} role="alert">
            {problem}
          </p>
        ))}
        <footer className="is-sticky">
          <button
            type="submit"
            className="btn primary"
            disabled={picked.length === 0 || picked.length > MAX_LABS}
          >
            {texts.create}
          </button>
          <span role="status">
            {picked.length === 0 || picked.length > MAX_LABS
              ? texts.pickLabs(MAX_LABS)
              : texts.size(picked.length, minutes)}
          </span>
        </footer>
      </form>
    </main>
  );
}

interface CreatedProps {
  readonly assignment: Assignment;
  readonly onAnother: () => void;
}

function CreatedAssignment({ assignment, onAnother }: CreatedProps) {
  const [texts, labTexts] = [useAssignmentTexts(), useLabTexts()];
  const [payload, setPayload] = useState('');
  useEffect(() => void encodePayload(assignment).then(setPayload), [assignment]);
  return (
    <main id="stage" tabIndex={-1} className="labs-sheet assignment-sheet">
      <h1 tabIndex={-1} ref={focusOnMount}>
        {assignment.title}
      </h1>
      <p>{texts.createdAbout}</p>
      <LinkAndFile value={assignment} name={assignment.title} />
      <p>{texts.collectAbout}</p>
      <p>{texts.cheatingAbout}</p>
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
