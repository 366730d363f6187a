import { FileButton } from '../../../components/FileButton';
import { TitledDialog } from '../../../components/TitledDialog';
import { formatCount } from '../../../sim/base/text/plural';
import '../../session/files/openDialog.css';
import './progressDialog.css';
import { useEffect, useEffectEvent, useState } from 'react';
import { saveFile } from '../../../components/saveFile';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { LocalizedText } from '../../../i18n/text';
import { adoptLessonProgress, readProgress } from '../../../store/lessonProgress';
import { listCopies } from '../../../store/storage/copies';
import { changeView } from '../../../store/store';
import type { IncomingInput } from '../../../store/view';
import { isPictureStop } from '../../session/catalog/coursePath';
import { readIncomingFile } from '../../session/files/incomingFile';
import { KeptCopies } from '../../session/notices/KeptCopies';
import { storageTexts } from '../../session/notices/storageTexts';
import {
  importFailurePredictions,
  readFailurePredictions,
} from '../../session/saved-work/failurePredictions';
import { importPlayedTalks, readPlayedTalks } from '../../session/saved-work/playedTalks';
import { importWork, useAllWork } from '../../session/saved-work/savedWork';
import { useTestHistory } from '../../session/saved-work/testHistory';
import { type ImportedResults, importResults } from '../../session/saved-work/testResults';
import { formatProgressFile, mergeProgress, parseProgressFile } from './progressFile';

interface Props {
  /** A dropped or opened progress file, which is imported immediately. */
  readonly incoming?: IncomingInput;
}

type Outcome =
  | (ImportedResults & {
      readonly changed: number;
      readonly changedLabs: number;
      readonly addedPredictions: number;
      readonly talks: ReturnType<typeof importPlayedTalks>;
    })
  | { readonly name: string; readonly problem: LocalizedText };

/** Exports the progress in lessons and labs to a file, and merges such a file into it. */
export default function ProgressDialog({ incoming }: Props) {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = progressTexts[lang];
  // Another tab may have stored progress since this one was opened.
  const [stored] = useState(readProgress);
  const progress = mergeProgress(
    useOrreryState(({ lessonProgress }) => lessonProgress),
    stored,
  );
  const visits = progress.filter(({ lesson }) => !isPictureStop(lesson));
  const finished = visits.filter(({ isFinished }) => isFinished).length;
  const [hasCopies] = useState(() => listCopies().length > 0);
  const labs = useAllWork();
  const talks = readPlayedTalks();
  const predictions = readFailurePredictions();
  const countLabs = (list: typeof labs) => new Set(list.map(({ lab }) => lab)).size;
  const solvedLabs = countLabs(labs.filter(({ isSolved }) => isSolved));
  const [outcome, setOutcome] = useState<Outcome | null>(null);
  const { missed, answeredAt, scores } = useTestHistory();
  // Swedish writes a date as 2027-01-31, and this one is the user's own.
  const today = new Date().toLocaleDateString('sv');
  function importFile({ name, text }: IncomingInput) {
    const parsed = parseProgressFile(text);
    if ('problem' in parsed) return setOutcome({ name, problem: parsed.problem });
    const before = mergeProgress(store.getState().lessonProgress, stored);
    const lessonProgress = mergeProgress(before, parsed.progress);
    adoptLessonProgress(store, lessonProgress);
    setOutcome({
      ...importResults({ ...parsed, missed: parsed.missedQuestions ?? [] }),
      changed: lessonProgress.filter((visit) => !before.includes(visit)).length,
      changedLabs: importWork(parsed.labs ?? []),
      addedPredictions: importFailurePredictions(parsed.predictions ?? {}),
      talks: importPlayedTalks(parsed.talks ?? {}),
    });
  }
  const onIncoming = useEffectEvent(importFile);
  useEffect(() => incoming && onIncoming(incoming), [incoming]);
  return (
    <TitledDialog
      className="open-dialog progress-dialog"
      title={labels.title}
      onClose={() => changeView(store, { incoming: null, progressOpen: false })}
    >
      <p>{labels.count(finished, visits.length - finished)}</p>
      {labs.length > 0 && <p>{labels.labCount(solvedLabs, countLabs(labs) - solvedLabs)}</p>}
      <p className="hint-text">{labels.about}</p>
      <div className="progress-buttons">
        <button
          type="button"
          className="btn"
          disabled={
            progress.length +
              labs.length +
              missed.length +
              Object.keys({ ...talks, ...answeredAt, ...scores, ...predictions }).length ===
            0
          }
          onClick={() =>
            saveFile(
              `orrery-progress-${today}.json`,
              formatProgressFile(
                progress,
                labs,
                missed,
                talks,
                { answeredAt, scores },
                predictions,
              ),
              'application/json',
            )
          }
        >
          {labels.export}
        </button>
        <FileButton
          label={labels.import}
          onChosen={([file]) => void readIncomingFile(file).then(importFile)}
        />
      </div>
      <p role="status">
        {outcome !== null &&
          'changed' in outcome &&
          [
            (outcome.changed > 0 ||
              outcome.changedLabs +
                outcome.addedQuestions +
                outcome.changedResults +
                outcome.addedPredictions +
                Number(outcome.talks.hasMoved || outcome.talks.hasNewWork) ===
                0) &&
              labels.imported(outcome.changed),
            outcome.changedLabs > 0 && labels.importedLabs(outcome.changedLabs),
            outcome.addedQuestions > 0 && labels.importedQuestions(outcome.addedQuestions),
            outcome.changedResults > 0 && labels.importedResults,
            outcome.addedPredictions > 0 && labels.importedPredictions(outcome.addedPredictions),
            outcome.talks.hasMoved && labels.importedTalks,
            outcome.talks.hasNewWork && labels.importedTalkWork,
          ]
            .filter(Boolean)
            .join(' ')}
      </p>
      {outcome !== null && 'problem' in outcome && (
        <p role="alert">
          <b>{labels.notImported(outcome.name)}</b> {outcome.problem[lang]}
        </p>
      )}
      {hasCopies && (
        <>
          <h3>{storageTexts[lang].copies}</h3>
          <KeptCopies />
        </>
      )}
    </TitledDialog>
  );
}

const en = {
  title: 'Your progress',
  count: (finished: number, started: number) =>
    `${formatCount(finished, 'lesson')} finished, ${started} in progress.`,
  labCount: (solved: number, started: number) =>
    `${formatCount(solved, 'lab')} solved, ${started} in progress.`,
  importedLabs: (count: number) => `Imported work on ${formatCount(count, 'lab')}.`,
  importedQuestions: (count: number) => `Imported ${formatCount(count, 'missed question')}.`,
  importedResults: 'Imported results of tests and reviews.',
  importedPredictions: (count: number) =>
    `Imported ${formatCount(count, 'prediction')} of the failure table.`,
  importedTalks: 'Imported your place in the first hour or another talk.',
  importedTalkWork: 'Imported answers and work from a talk.',
  about:
    'Progress is stored only in this browser. Export it to keep a copy or to continue on another device. Importing adds to your progress and removes nothing.',
  export: 'Export',
  import: 'Import…',
  imported: (count: number): string =>
    count === 0
      ? 'You already have all the progress in this file.'
      : `Imported progress in ${formatCount(count, 'lesson')}.`,
  notImported: (name: string) => `Nothing was imported${name && ` from ${name}`}.`,
};

const ko: typeof en = {
  title: '내 진도',
  count: (finished, started) => `완료한 레슨 ${finished}개, 진행 중인 레슨 ${started}개`,
  labCount: (solved, started) => `해결한 실습 ${solved}개, 진행 중인 실습 ${started}개`,
  importedLabs: (count) => `실습 ${count}개의 작업을 가져왔어요.`,
  importedQuestions: (count) => `틀린 문제 ${count}개를 가져왔어요.`,
  importedResults: '테스트와 복습 결과를 가져왔어요.',
  importedPredictions: (count) => `장애 표의 예측 ${count}개를 가져왔어요.`,
  importedTalks: '첫 1시간 등 강의의 진도를 가져왔어요.',
  importedTalkWork: '강의에서 한 답과 작업을 가져왔어요.',
  about:
    '진도는 이 브라우저에만 저장돼요. 파일로 내보내면 보관하거나 다른 기기에서 이어 볼 수 있어요. 가져온 진도는 지금 진도에 합쳐지고, 아무것도 지워지지 않아요.',
  export: '내보내기',
  import: '가져오기…',
  imported: (count) =>
    count === 0
      ? '이 파일의 진도는 이미 모두 반영되어 있어요.'
      : `레슨 ${count}개의 진도를 가져왔어요.`,
  notImported: (name) => `${name && `${name} `}파일을 가져오지 못했어요.`,
};

export const progressTexts = { en, ko };
