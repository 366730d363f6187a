import '../../activities/labs/labList.css';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { LabEntry } from '../../../scenario/format/labTypes';
import { GuideList } from '../../activities/guides/GuideList';
import { useLabTexts } from '../../activities/labs/labTexts';
import { STATUS_MARKS, StatusMark } from '../../activities/labs/StatusMark';
import { COURSE_LABS, LAB_CHAPTERS } from '../../session/catalog/labCourse';
import { GUIDE_ENTRIES } from '../../session/catalog/shippedLabs';
import { getLabStatus, type LabStatus } from '../../session/saved-work/labWork';
import { useAllWork } from '../../session/saved-work/savedWork';

const ON_CALL_LABS = COURSE_LABS.filter(({ isOnCall }) => isOnCall);
/** The on-call labs have a group of their own. */
const LISTED_CHAPTERS = LAB_CHAPTERS.map((entry) => ({
  ...entry,
  labs: entry.labs.filter(({ isOnCall }) => !isOnCall),
})).filter(({ labs }) => labs.length > 0);

/** The shipped labs by chapter, with the student's progress. */
export function LabList() {
  const texts = useLabTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const allWork = useAllWork();
  const getStatus = ({ id }: LabEntry) => getLabStatus(allWork, id);
  const countSolved = (labs: readonly LabEntry[]) =>
    labs.filter((lab) => getStatus(lab) === 'solved').length;
  // A newcomer first builds the cluster that the labs then break.
  const path = [...GUIDE_ENTRIES.slice(0, 1), ...COURSE_LABS];
  const started = path.find((lab) => getStatus(lab) === 'started');
  const next =
    started ??
    (countSolved(COURSE_LABS) === 0 ? path : COURSE_LABS).find((lab) => getStatus(lab) === 'new');
  return (
    <>
      <div className="labs-head">
        <div>
          <p>{texts.listAbout}</p>
          <p>
            <b>{texts.solvedCount(countSolved(COURSE_LABS), COURSE_LABS.length)}</b>
          </p>
        </div>
        {next !== undefined && (
          <a className="labs-start" href={`#/lab/${next.id}`}>
            <b>{next === started ? texts.continueLab : texts.startLab}</b>{' '}
            <span>{next.title[lang]}</span>
          </a>
        )}
      </div>
      <GuideList />
      <ul className="labs-chapters labs-guides">
        <li className="tone-ink">
          <header>
            <h2>{texts.onCall}</h2>
            <span>{texts.onCallIs}</span>
          </header>
          <ul>
            {ON_CALL_LABS.map((lab) => (
              <LabRow key={lab.id} lab={lab} status={getStatus(lab)} />
            ))}
          </ul>
        </li>
      </ul>
      <ol className="labs-chapters">
        {LISTED_CHAPTERS.map(({ chapter, number, labs }) => (
          <li key={chapter.slug} className={`tone-${chapter.component ?? 'ink'}`}>
            <header>
              <h2>
                <span aria-hidden="true">{number}</span> {chapter.name[lang]}
              </h2>
              <span aria-hidden="true">
                {countSolved(labs)}/{labs.length}
              </span>
            </header>
            <ul>
              {labs.map((lab) => (
                <LabRow key={lab.id} lab={lab} status={getStatus(lab)} />
              ))}
            </ul>
          </li>
        ))}
      </ol>
      <footer className="labs-entries">
        <a href="#/exam">
          <b>{texts.exam}</b> {texts.examIs}
        </a>
      </footer>
    </>
  );
}

function LabRow({ lab, status }: { readonly lab: LabEntry; readonly status: LabStatus }) {
  const texts = useLabTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  return (
    <li data-lab={lab.id} data-status={status}>
      <a href={`#/lab/${lab.id}`} title={lab.summary[lang]}>
        <StatusMark kind={STATUS_MARKS[status]} />
        <b>{lab.title[lang]}</b>{' '}
        <small>
          {texts.levels[lab.level]} · {texts.minutes(lab.minutes)}
          {status !== 'new' && ` · ${texts.status[status]}`}
        </small>
      </a>
    </li>
  );
}
