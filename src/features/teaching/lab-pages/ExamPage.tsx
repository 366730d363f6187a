/** Exam practice: choosing an exam, taking it, and its result. */

import '../../activities/labs/labList.css';
import { useEffect, useMemo, useState } from 'react';
import * as v from 'valibot';
import { Checkbox } from '../../../components/Checkbox';
import { useOrreryState } from '../../../hooks/useOrrery';
import { useStorageVersion } from '../../../hooks/useStored';
import { useStoredForm } from '../../../hooks/useStoredForm';
import type { Checklist } from '../../../scenario/format/labTypes';
import { LABS_PAGE } from '../../../store/appLocation';
import { LabsBar } from '../../activities/labs/LabsBar';
import { useLabTexts } from '../../activities/labs/labTexts';
import { StatusMark } from '../../activities/labs/StatusMark';
import { countMetGoals } from '../../activities/labs/useChecklist';
import { COURSE_LABS, LAB_CHAPTERS } from '../../session/catalog/labCourse';
import { focusOnMount } from '../../session/files/inputs';
import {
  createExam,
  type Exam,
  isExamLabSolved,
  MINUTES_PER_LAB,
  readEarlierExam,
  readExam,
  recordGoals,
  replaceResult,
  writeExam,
} from './exam';
import { examTexts } from './examTexts';
import { LabLoader, useLab } from './LabLoader';
import { LabWorkspace } from './LabWorkspace';

const SIZES = [3, 5, 8];
/** The remaining minutes that a screen reader announces. */
const ANNOUNCED_MINUTES = [10, 5, 1];

const setupSchema = v.object({
  size: v.fallback(v.picklist(SIZES), SIZES[0] ?? 0),
  excluded: v.fallback(v.array(v.string()), []),
});

function useExamTexts() {
  return examTexts[useOrreryState(({ view }) => view.lang)];
}

export function ExamPage() {
  const texts = useLabTexts();
  useStorageVersion();
  const exam = readExam();
  const now = useNow(exam?.endsAt ?? 0);
  const isRunning = exam !== null && now < exam.endsAt;
  return (
    <div className={`page home labs-page ${isRunning ? 'is-working' : ''}`}>
      <LabsBar back={{ link: LABS_PAGE.link, text: texts.labs }} title={texts.exam}>
        {isRunning ? <ExamControls exam={exam} now={now} /> : <b>{texts.exam}</b>}
      </LabsBar>
      {isRunning ? (
        <ExamLab exam={exam} />
      ) : exam === null ? (
        <ExamSetup />
      ) : (
        <ExamResult exam={exam} />
      )}
    </div>
  );
}

/** Returns the wall-clock time, and rerenders every second until `end`. */
function useNow(end: number): number {
  const [, setTicks] = useState(0);
  const now = Date.now();
  const isTicking = now < end;
  useEffect(() => {
    if (!isTicking) return;
    const timer = setInterval(() => setTicks((ticks) => ticks + 1), 1_000);
    return () => clearInterval(timer);
  }, [isTicking]);
  return now;
}

function formatClock(millis: number): string {
  const seconds = Math.ceil(millis / 1_000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

function ExamSetup() {
  const [texts, labels] = [useLabTexts(), useExamTexts()];
  const lang = useOrreryState(({ view }) => view.lang);
  const [{ size, excluded }, change] = useStoredForm('exam', setupSchema);
  const candidates = COURSE_LABS.filter(({ chapter }) => !excluded.includes(chapter));
  const count = Math.min(size, candidates.length);
  return (
    <main id="stage" tabIndex={-1} className="labs-sheet labs-exam">
      <h1>{texts.exam}</h1>
      <p>{labels.about(MINUTES_PER_LAB)}</p>
      <fieldset>
        <legend>{labels.length}</legend>
        {SIZES.map((option) => (
          <label key={option}>
            <input
              type="radio"
              name="size"
              checked={option === size}
              onChange={() => change({ size: option })}
            />
            {labels.size(option, option * MINUTES_PER_LAB)}
          </label>
        ))}
      </fieldset>
      <fieldset>
        <legend>{labels.chapters}</legend>
        {LAB_CHAPTERS.map(({ chapter: { slug, name } }) => (
          <Checkbox
            key={slug}
            checked={!excluded.includes(slug)}
            onChange={(isChecked) =>
              change({
                excluded: isChecked
                  ? excluded.filter((other) => other !== slug)
                  : [...excluded, slug],
              })
            }
          >
            {name[lang]}
          </Checkbox>
        ))}
      </fieldset>
      <footer>
        <button
          type="button"
          className="btn primary"
          disabled={count === 0}
          onClick={() => writeExam(createExam(candidates, size, Date.now(), Math.random), null)}
        >
          {labels.start}
        </button>
        <span role="status">
          {count === 0 ? labels.noChapter : labels.size(count, count * MINUTES_PER_LAB)}
        </span>
        <EarlierResultButton exam={null} />
      </footer>
    </main>
  );
}

function ExamControls({ exam, now }: { readonly exam: Exam; readonly now: number }) {
  const [texts, labels] = [useLabTexts(), useExamTexts()];
  const [isAsking, setAsking] = useState(false);
  const minutes = Math.ceil((exam.endsAt - now) / 60_000);
  const finish = () => writeExam({ ...exam, endsAt: Date.now() }, exam);
  return (
    <>
      <nav className="labs-exam-tabs" aria-label={texts.exam}>
        {exam.labs.map((lab, i) => (
          <button
            key={lab.id}
            type="button"
            aria-label={`${texts.position(i + 1, exam.labs.length)}${isExamLabSolved(lab) ? `, ${texts.status.solved}` : ''}`}
            aria-pressed={i === exam.current}
            onClick={() => writeExam({ ...exam, current: i }, exam)}
          >
            <StatusMark kind={isExamLabSolved(lab) ? 'done' : 'empty'} />
            {i + 1}
          </button>
        ))}
      </nav>
      <b role="timer" className="labs-clock" aria-label={labels.timeLeft}>
        {formatClock(exam.endsAt - now)}
      </b>
      <span className="sr-only" role="status">
        {ANNOUNCED_MINUTES.includes(minutes) && labels.minutesLeft(minutes)}
      </span>
      <button
        type="button"
        className={isAsking ? 'btn primary' : 'btn'}
        aria-live="polite"
        onBlur={() => setAsking(false)}
        onClick={isAsking || exam.labs.every(isExamLabSolved) ? finish : () => setAsking(true)}
      >
        {isAsking ? labels.confirmFinish : labels.finish}
      </button>
    </>
  );
}

function ExamLab({ exam }: { readonly exam: Exam }) {
  const id = exam.labs[exam.current]?.id ?? '';
  const source = useMemo(() => ({ kind: 'lab', id }) as const, [id]);
  const load = useLab(source, exam.seed);
  return (
    <LabLoader source={source} load={load}>
      {(opened) => (
        <LabWorkspace
          opened={opened}
          mode="exam"
          renderExtra={({ checklist }) =>
            checklist && <GoalRecorder id={id} checklist={checklist} />
          }
        />
      )}
    </LabLoader>
  );
}

/** Keeps the exam's record of a lab in step with its checklist. */
function GoalRecorder({ id, checklist }: { readonly id: string; readonly checklist: Checklist }) {
  const [met, total] = [countMetGoals(checklist), checklist.goals.length];
  const { passed } = checklist;
  // Goals that are all met at the cursor may still fail once the cluster has settled.
  const isAwaitingJudgment = !passed && checklist.goals.every(({ status }) => status !== 'unmet');
  useEffect(() => {
    const exam = readExam();
    if (exam !== null && !isAwaitingJudgment)
      writeExam(recordGoals(exam, id, met, total, Date.now()), exam);
  }, [id, met, total, isAwaitingJudgment]);
  return null;
}

function ExamResult({ exam }: { readonly exam: Exam }) {
  const [texts, labels] = [useLabTexts(), useExamTexts()];
  const lang = useOrreryState(({ view }) => view.lang);
  return (
    <main id="stage" tabIndex={-1} className="labs-sheet labs-exam">
      <h1 tabIndex={-1} ref={focusOnMount}>
        {texts.solvedCount(exam.labs.filter(isExamLabSolved).length, exam.labs.length)}
      </h1>
      <p>{labels.timeUsed(formatClock(exam.endsAt - exam.startedAt))}</p>
      <ol className="labs-results">
        {exam.labs.map((lab) => (
          <li key={lab.id}>
            <StatusMark kind={isExamLabSolved(lab) ? 'done' : 'empty'} />
            <a className="link" href={`#/lab/${lab.id}?seed=${exam.seed}`}>
              {COURSE_LABS.find(({ id }) => id === lab.id)?.title[lang] ?? lab.id}
            </a>
            <span>
              {isExamLabSolved(lab)
                ? texts.status.solved
                : lab.total === 0
                  ? texts.status.new
                  : labels.goals(lab.met, lab.total)}
            </span>
          </li>
        ))}
      </ol>
      <footer>
        <button type="button" className="btn primary" onClick={() => replaceResult(exam, null)}>
          {labels.again}
        </button>
        <EarlierResultButton exam={exam} />
      </footer>
    </main>
  );
}

/** Brings back the result that a new exam has replaced. `exam` is the result on screen. */
function EarlierResultButton({ exam }: { readonly exam: Exam | null }) {
  const labels = useExamTexts();
  const earlier = readEarlierExam();
  if (earlier === null) return null;
  return (
    <button type="button" className="link" onClick={() => replaceResult(exam, earlier)}>
      {exam !== null && exam.startedAt < earlier.startedAt ? labels.later : labels.earlier}
    </button>
  );
}
