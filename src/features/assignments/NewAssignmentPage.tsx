/** The instructor picks labs and gets the assignment's link and file. */

import { bytesToHex, randomBytes } from '@noble/hashes/utils.js';
import { type FormEvent, useEffect, useState } from 'react';
import { useAsync } from '../../hooks/useAsync';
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
import { hasPersonalNames } from '../../scenario/grading/grades';
import { formatGuideProblem, listMainGuides } from '../../scenario/guides/types';
import { FIRST_HARD_SEED } from '../../scenario/labs/seedRanges';
import { withSeed } from '../../scenario/labs/seeds';
import { withoutSolution } from '../../scenario/labs/withoutSolution';
import { ROLES } from '../../scenario/levels/level';
import { readDocument } from '../../scenario/read';
import { createSizeProblem } from '../../scenario/sizeProblem';
import { parseScenario } from '../../scenario/yaml';
import { LABS_PAGE, type LabSource } from '../../store/appLocation';
import { logError } from '../../store/logError';
import { COURSE_LABS, LAB_CHAPTERS } from '../catalog/labCourse';
import { COURSE_LEVELS, ROLE_TITLES } from '../catalog/levelCourse';
import { GUIDE_ENTRIES, loadCurrentRevision } from '../catalog/shippedLabs';
import { readIncomingFile } from '../files/incomingFile';
import { FileButton, focusOnMount, useDroppedInput } from '../files/inputs';
import { findGuides } from '../guides/findGuides';
import { useGuideTexts } from '../guides/guideTexts';
import { handedGuide } from '../guides/homework';
import { LabsBar } from '../labs/LabsBar';
import { useLabTexts } from '../labs/labTexts';
import { useAssignmentTexts } from './assignmentTexts';
import { LinkAndFile } from './LinkAndFile';
import { rememberAssignment, useAssignment } from './openAssignment';

interface PickedLab {
  readonly entry: string | LabDocument;
  readonly title: LocalizedText;
  readonly minutes: number;
  /** A shipped lab on its hard setting. */
  readonly isHard?: true;
  readonly isGuide?: boolean;
}

function isShippedGuide(entry: PickedLab['entry']): boolean {
  return GUIDE_ENTRIES.some(({ id }) => id === getLabId(entry));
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
  const guideTexts = useGuideTexts();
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

  /** Adds a valid lab or guide. Returns why it cannot be graded, if so. */
  function addDocument(document: object, name?: string): string[] {
    const read = readDocument(document);
    if (!('scenario' in read) || read.scenario.lab === undefined) return [texts.notLab(name ?? '')];
    const { title, minutes, lab } = read.scenario;
    if (lab.goals.length === 0) return [guideTexts.needsCheck(name ?? title[lang])];
    // A valid scenario has a name.
    const entry = withoutSolution(document as LabDocument);
    toggle({ entry, title, minutes, isGuide: lab.parts !== undefined }, true);
    return [];
  }

  /** A guide goes into the assignment as a document, because its solutions are in its text. */
  async function addGuide(source: LabSource): Promise<void> {
    const document =
      source.kind === 'lab'
        ? (await loadCurrentRevision(source.id).catch(logError))?.document
        : source.document;
    setProblems(document ? addDocument(document) : [labTexts.unfetched]);
  }

  /** The hard setting is the seed of the lab's document, so that goes into the assignment. */
  async function addHardLab(lab: PickedLab): Promise<void> {
    const current = await loadCurrentRevision(getLabId(lab.entry)).catch(logError);
    setProblems(current ? [] : [labTexts.unfetched]);
    if (current === null) return;
    const document = withSeed(current.document, FIRST_HARD_SEED) as LabDocument;
    toggle({ ...lab, entry: withoutSolution(document) }, true);
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: a guide is handed over before the page opens
  useEffect(() => {
    const source = handedGuide.getState();
    handedGuide.setState(null, true);
    if (source !== null) void addGuide(source);
  }, []);

  async function addFiles(
    files: readonly File[],
    entries: readonly (File | FileSystemEntry)[] = files,
  ): Promise<void> {
    const guides = await findGuides({ name: '', text: '', files: entries });
    const found = [
      ...(guides?.course.problems.map(formatGuideProblem) ?? []),
      ...(guides ? listMainGuides(guides.course) : []).flatMap(({ document, path }) =>
        addDocument(document, path),
      ),
    ];
    for (const file of guides === null ? files : []) {
      const { text, largeFile } = await readIncomingFile(file);
      const parsed = largeFile ? { problems: [createSizeProblem(file.size)] } : parseScenario(text);
      if ('problems' in parsed)
        for (const { line, column, message, fix } of parsed.problems.slice(0, 3))
          found.push(`${file.name}:${line}:${column}: ${message}; ${fix}`);
      else found.push(...addDocument(parsed.document, file.name));
    }
    setProblems(found);
  }
  const onFailed = () => setProblems([guideTexts.unfetched]);
  useDroppedInput(({ files, entries }) => void addFiles(files, entries).catch(onFailed));

  const [firstPicked] = picked;
  const guideTitle = picked.length === 1 && firstPicked?.isGuide ? firstPicked.title[lang] : '';

  function create(event: FormEvent): void {
    event.preventDefault();
    const shipped = [...COURSE_LABS, ...COURSE_LEVELS].filter(({ id }) =>
      picked.some(({ entry }) => entry === id),
    );
    const assignment = createAssignment({
      id: bytesToHex(randomBytes(6)),
      title: cleanName(title) || cleanName(guideTitle) || texts.assignment,
      labs: picked.map(({ entry }) => entry),
      revisions: Object.fromEntries(shipped.map(({ id, revision }) => [id, revision])),
      ...(question.trim() !== '' && { question: question.trim() }),
    });
    rememberAssignment(assignment);
    onCreated(assignment);
  }

  const renderChoice = (lab: PickedLab) => {
    const id = getLabId(lab.entry);
    const position = picked.findIndex(({ entry, isHard }) =>
      lab.isHard ? isHard && getLabId(entry) === id : entry === lab.entry,
    );
    function choose(isOn: boolean): void {
      if (isOn && lab.isHard) void addHardLab(lab);
      else if (isOn && isShippedGuide(lab.entry)) void addGuide({ kind: 'lab', id });
      else toggle(lab, isOn);
    }
    return (
      <label key={`${id} ${lab.isHard}`}>
        <input
          type="checkbox"
          checked={position >= 0}
          onChange={({ target }) => choose(target.checked)}
        />
        <span>
          {lab.title[lang]}
          {lab.isHard && `: ${labTexts.twoFaults}`} <small>{labTexts.minutes(lab.minutes)}</small>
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
            placeholder={guideTitle || texts.titleExample}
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
        {problems.map((problem) => (
          <p key={problem} role="alert">
            {problem}
          </p>
        ))}
        <div className="assignment-choices">
          <fieldset>
            <legend>{texts.ownLabs}</legend>
            {picked
              .filter(
                ({ entry, isHard }) =>
                  typeof entry !== 'string' && !isShippedGuide(entry) && !isHard,
              )
              .map(renderChoice)}
            <FileButton
              label={texts.addFiles}
              multiple
              onChosen={(files) => void addFiles(files).catch(onFailed)}
            />
          </fieldset>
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
  const payload = useAsync(() => encodePayload(assignment), [assignment]).data ?? '';
  return (
    <main id="stage" tabIndex={-1} className="labs-sheet assignment-sheet">
      <h1 tabIndex={-1} ref={focusOnMount}>
        {assignment.title}
      </h1>
      <p>{texts.createdAbout}</p>
      <LinkAndFile value={assignment} name={assignment.title} />
      <p>{texts.collectAbout}</p>
      <p>
        {payload !== '' && <NamesNote payload={payload} />} {texts.cheatingAbout}
      </p>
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
  const withSameNames = opened.labs.filter((lab) => !hasPersonalNames(lab));
  if (withSameNames.length === 0) return namesAbout.own;
  if (withSameNames.length === opened.labs.length) return namesAbout.same;
  return namesAbout.sameIn(withSameNames.map(({ title }) => title[lang]).join(', '));
}
