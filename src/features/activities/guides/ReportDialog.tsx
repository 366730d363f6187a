/**
 * Runs every command of a guide for its author, and lists what failed or is not simulated, by file
 * and line. `orrery sim GUIDE --solution` prints the same report.
 */

import './report.css';
import { useEffect, useState } from 'react';
import { Checkbox } from '../../../components/Checkbox';
import { CloseButton } from '../../../components/CloseButton';
import { Modal } from '../../../components/Modal';
import { useOrrery } from '../../../hooks/useOrrery';
import { hasNoFailure } from '../../../scenario/guides/reportSummary';
import type {
  GuideReport,
  ReportEntry,
  ReportSummary,
  StatusCounts,
} from '../../../scenario/guides/types';
import { ownCourse } from '../../session/catalog/courses';
import type { OpenedLab } from '../../session/saved-work/openLab';
import { getLabServices } from '../labs/labRun';
import { type MarkKind, StatusMark } from '../labs/StatusMark';
import { GuideProblems } from './GuideProblems';
import { useGuideTexts } from './guideTexts';

const MARKS: Readonly<Record<ReportEntry['status'], MarkKind>> = {
  ok: 'done',
  failed: 'failed',
  unsimulated: 'half',
  skipped: 'untested',
};

/** Caches reports, which depend only on the guide and its seed and can take a minute to compute. */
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
            <CloseButton onClick={close} />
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

function Report({ report: { ok, summary, entries } }: { readonly report: GuideReport }) {
  const texts = useGuideTexts();
  const [showsAll, setShowsAll] = useState(false);
  const needsAttention = ({ status, remark }: ReportEntry) =>
    status !== 'ok' || remark !== undefined;
  return (
    <>
      <div role="status" className="guide-report-summary" data-ok={ok}>
        <Summary summary={summary} />
      </div>
      <Checkbox checked={showsAll} onChange={setShowsAll}>
        {texts.showAll}
      </Checkbox>
      <ol>
        {[...entries.entries()].map(
          ([i, entry]) => (showsAll || needsAttention(entry)) && <Entry key={i} entry={entry} />,
        )}
      </ol>
    </>
  );
}

/**
 * Renders one row of counts per kind of entry. Setups and questions appear only after a failure.
 */
function Summary({ summary }: { readonly summary: ReportSummary }) {
  const texts = useGuideTexts();
  const { checks, checksWithoutWork, blocksWithoutCommand } = summary;
  const renderCounts = (kind: 'checks' | 'commands' | 'setups' | 'questions') => {
    const counts = summary[kind];
    const others = (['failed', 'unsimulated', 'skipped'] as const)
      .filter((status) => counts[status] > 0)
      .map((status) => texts.statusCounts[status](counts[status]));
    return (
      <p>
        <StatusMark kind={getSummaryMark(counts)} />
        <span>
          <b>{texts.totals[kind](counts.ok, counts.total)}</b> {others.join(' ')}
        </span>
      </p>
    );
  };
  const renderNote = (mark: MarkKind, text: string) => (
    <p>
      <StatusMark kind={mark} />
      <span>{text}</span>
    </p>
  );
  return (
    <>
      {checks.total > 0 ? renderCounts('checks') : renderNote('untested', texts.noChecks)}
      {checksWithoutWork > 0 && renderNote('half', texts.checksWithoutWork(checksWithoutWork))}
      {renderCounts('commands')}
      {!hasNoFailure(summary.setups) && renderCounts('setups')}
      {!hasNoFailure(summary.questions) && renderCounts('questions')}
      {blocksWithoutCommand > 0 &&
        renderNote('untested', texts.blocksWithoutCommand(blocksWithoutCommand))}
    </>
  );
}

function getSummaryMark({ ok, failed, unsimulated }: StatusCounts): MarkKind {
  if (failed > 0) return MARKS.failed;
  if (unsimulated > 0) return MARKS.unsimulated;
  return ok > 0 ? MARKS.ok : MARKS.skipped;
}

function Entry({ entry }: { readonly entry: ReportEntry }) {
  const texts = useGuideTexts();
  const { file, line, kind, text, status, output, remark } = entry;
  const isWarning = status === 'ok' && entry.passesWithoutWork === true;
  let verdict = texts.status[status];
  if (isWarning) verdict = texts.passesWithoutWork;
  else if (entry.isExpectedError) verdict = texts.expectedError;
  return (
    <li data-status={status}>
      <StatusMark kind={isWarning ? 'half' : MARKS[status]} />
      <div>
        <code>
          {file}:{line}
        </code>{' '}
        <b>{kind === 'command' ? verdict : `${texts.kinds[kind]} · ${verdict}`}</b>
        {remark !== undefined && !output.includes(remark) && <p lang="en">{remark}</p>}
        <pre>
          <b>{kind === 'command' ? `$ ${text}` : text}</b>
          {output.map((row) => `\n${row}`).join('')}
        </pre>
      </div>
    </li>
  );
}
