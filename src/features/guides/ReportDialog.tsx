/** The report of `orrery sim GUIDE --solution`: what failed or is not simulated, by file and line. */

import './report.css';
import { useEffect, useState } from 'react';
import { Modal } from '../../components/Modal';
import { useOrrery } from '../../hooks/useOrrery';
import type { GuideReport, ReportEntry } from '../../scenario/guides/types';
import { getLabServices } from '../labs/labRun';
import type { OpenedLab } from '../labs/openLab';
import { type MarkKind, StatusMark } from '../labs/StatusMark';
import { ownCourse } from './courses';
import { GuideProblems } from './GuideProblems';
import { useGuideTexts } from './guideTexts';

const MARKS: Readonly<Record<ReportEntry['status'], MarkKind>> = {
  ok: 'done',
  failed: 'failed',
  unsimulated: 'half',
  skipped: 'untested',
};

/** A report depends only on the guide and its seed, and can take a minute. */
const reports = new WeakMap<OpenedLab, Promise<GuideReport | null>>();

interface Props {
  readonly opened: OpenedLab;
  readonly onClose: () => void;
}

export default function ReportDialog({ opened, onClose }: Props) {
  const page = useOrrery();
  const texts = useGuideTexts();
  const [report, setReport] = useState<GuideReport | Error | null>(null);
  useEffect(() => {
    const { session } = getLabServices(page);
    const pending =
      reports.get(opened) ??
      session.waitUntilSettled().then(() => session.query('guideReport', {}));
    reports.set(opened, pending);
    pending.then(setReport, (error) => {
      reports.delete(opened);
      setReport(error instanceof Error ? error : new Error(String(error)));
    });
  }, [page, opened]);
  const { warnings = [] } =
    ownCourse.getState()?.guides.find(({ id }) => id === opened.scenario.id) ?? {};
  return (
    <Modal className="guide-report" labelledBy="guide-report-title" onClose={onClose}>
      {(close) => (
        <>
          <header>
            <h2 id="guide-report-title">{texts.test}</h2>
            <button type="button" className="quiet" aria-label={texts.close} onClick={close}>
              <span aria-hidden="true">✕</span>
            </button>
          </header>
          {warnings[0] && (
            <GuideProblems title={texts.warnings(warnings.length)} problems={warnings} />
          )}
          {report === null && (
            <p role="status">
              <progress aria-label={texts.testing} /> {texts.testing}
            </p>
          )}
          {report instanceof Error ? (
            <p role="alert">
              {texts.testFailed} <code lang="en">{report.message}</code>
            </p>
          ) : (
            report !== null && <Report report={report} />
          )}
        </>
      )}
    </Modal>
  );
}

function Report({ report: { ok, entries } }: { readonly report: GuideReport }) {
  const texts = useGuideTexts();
  const [showsAll, setShowsAll] = useState(false);
  const played = entries.filter(({ kind }) => kind !== 'block');
  const count = (...statuses: string[]) =>
    played.filter((it) => statuses.includes(it.status)).length;
  return (
    <>
      <p role="status" data-ok={ok}>
        <StatusMark kind={ok ? 'done' : 'failed'} />
        <b>
          {ok
            ? texts.allRan(count('ok'))
            : texts.someFailed(count('failed', 'unsimulated'), played.length)}{' '}
          {count('skipped') > 0 && texts.skipped(count('skipped'))}
        </b>
      </p>
      <label>
        <input
          type="checkbox"
          checked={showsAll}
          onChange={({ target }) => setShowsAll(target.checked)}
        />
        {texts.showAll}
      </label>
      <ol>
        {[...entries.entries()].map(
          ([i, { file, line, kind, text, status, output, remark }]) =>
            (showsAll || status !== 'ok' || remark !== undefined) && (
              <li key={i} data-status={status}>
                <StatusMark kind={MARKS[status]} />
                <div>
                  <code>
                    {file}:{line}
                  </code>{' '}
                  <b>
                    {[kind !== 'command' && texts.kinds[kind], texts.status[status]]
                      .filter(Boolean)
                      .join(' · ')}
                  </b>{' '}
                  <span lang="en">{remark}</span>
                  <pre>
                    <b>{kind === 'command' ? `$ ${text}` : text}</b>
                    {output.map((row) => `\n${row}`).join('')}
                  </pre>
                </div>
              </li>
            ),
        )}
      </ol>
    </>
  );
}
