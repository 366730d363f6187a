/**
 * Computes the cells of a link to the failure table, without showing them.
 *
 * An assignment's quiz keeps each cell's result and reason, so grading needs no run. Search and
 * Review instead read the shop's cells from src/content/failureAnswers.json, which
 * failureTable.test.ts records.
 */

import {
  type Cell,
  type CellResult,
  type Column,
  getCellKey,
} from '../../../diagnosis/failures/types';
import type { Orrery } from '../../../hooks/useOrrery';
import type { Lang, LocalizedText } from '../../../i18n/text';
import { parseLink } from '../../../protocols/link/link';
import { createOrreryStore } from '../../../store/store';
import { createPlayer } from '../../../worker/client/workerPlayer';
import { resolveLink } from '../../session/links/resolveLink';
import { browserClock } from '../../session/playback/drawingLoop';
import { createSession } from '../../session/playback/session';
import type { FailureQuestion } from '../../session/saved-work/failureMiss';
import { type CellView, describeCell } from './cellView';
import { copyCluster, countControlPlaneMachines } from './copyCluster';
import { readCellEnding } from './readCellEnding';
import { countInstanceChoices, parseTableAddress } from './tableAddress';
import { showCluster } from './tableRun';
import { listCoveredCells } from './tableSteps';
import { failureTexts } from './texts';

/** A cell's question, and what its run has shown. */
export interface CellAnswer extends FailureQuestion {
  /** As the table shows it, with its delay or with why it cannot be asked. */
  readonly views: Readonly<Record<Lang, CellView>>;
  /** An ending that says where the work stops, or that the other instances go on with it. */
  readonly reason: LocalizedText | null;
}

/**
 * Returns the cells with an outage that `fragment` covers. It has a worker of its own, and takes
 * some seconds for a whole table.
 */
export async function computeAnswers(
  page: Orrery,
  fragment: string,
  signal: AbortSignal,
): Promise<CellAnswer[]> {
  const parsed = await parseLink(fragment);
  const { openOptions } = await resolveLink(parsed, fragment, page.library);
  signal.throwIfAborted();
  if (openOptions === null) return [];
  const store = createOrreryStore();
  const session = createSession({ store, createPlayer, clock: browserClock, onLessonStop() {} });
  const close = () => session.close();
  signal.addEventListener('abort', close);
  try {
    await session.open(openOptions);
    await session.waitUntilSettled();
    const machineCount = countControlPlaneMachines(store.getState());
    const maxCount = countInstanceChoices(machineCount);
    const address = parseTableAddress(parsed.link.view.failures ?? '', maxCount);
    const input = await copyCluster({ store, session }, address.count, signal);
    const stage = { ...page, store, session };
    await showCluster(stage, input);
    await session.waitUntilSettled();
    const stoppedCount = machineCount > 0 ? address.count : 1;
    const plan = await session.query('failurePlan', { stoppedCount });
    const cells = listCoveredCells(address).filter(({ column }) => column !== 'nothing');
    const results: Record<string, CellResult> = {};
    for (const cell of cells)
      results[getCellKey(cell)] = await session.query('failureCell', { stoppedCount, cell });

    const outageEndings = new Map<Column, LocalizedText | null>();
    async function findReason(cell: Cell): Promise<LocalizedText | null> {
      const { column, check } = cell;
      const [result, outage] = [results[getCellKey(cell)], plan.outages[column]];
      if (result?.kind === 'fails')
        return readCellEnding(stage, { input, plan }, cell, result.seconds);
      const hasOthers = outage !== undefined && outage.stop.length < outage.instanceCount;
      // The first two checks need no control plane, so its other instances explain nothing.
      if (result?.kind !== 'works' || !hasOthers || check === 'users' || check === 'restart')
        return null;
      if (!outageEndings.has(column))
        outageEndings.set(
          column,
          await readCellEnding(stage, { input, plan }, { column, check: 'users' }, 0),
        );
      return outageEndings.get(column) ?? null;
    }

    async function explainCell(cell: Cell): Promise<CellAnswer> {
      const outage = plan.outages[cell.column];
      const view = (lang: Lang) => describeCell(cell, plan, results, true, failureTexts[lang]);
      return {
        ...cell,
        stoppedCount: outage?.stop.length ?? 0,
        instanceCount: outage?.instanceCount ?? 0,
        views: { en: view('en'), ko: view('ko') },
        reason: await findReason(cell),
      };
    }
    const answers: CellAnswer[] = [];
    for (const cell of cells) answers.push(await explainCell(cell));
    return answers;
  } finally {
    signal.removeEventListener('abort', close);
    close();
  }
}
