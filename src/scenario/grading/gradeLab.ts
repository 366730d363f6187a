/** Replays one student's work on one lab. Only the actions and the time come from the hand-in. */

import type { LocalizedText } from '../../i18n/text';
import { type HandIn, hashLab } from '../../protocols/assignment/formats';
import { ENGINE, formatLink, isArchivedEngine } from '../../protocols/link/link';
import { splitActions } from '../labs/allowedActions';
import { createLabChecker } from '../labs/checker';
import { formatCommand } from '../labs/formatCommand';
import { migrateNames } from '../migration/migrateNames';
import { packActions } from '../packBranches';
import { readDocument } from '../read';
import { MAX_ACTIONS, unpackActions } from '../unpackBranches';
import { type AssignedLab, createUngraded, getStudentDocument, type LabGrade } from './grades';
import { TICKET_GOAL } from './personalLab';
import { REASONS } from './reasons';

const MINUTE_MICROS = 60_000_000;
export const MAX_WORK_HOURS = 2;
/** Time after the last action counts up to this. It covers the longest backoff and an eviction. */
export const MAX_WAIT_MINUTES = 15;

export interface LabJob {
  readonly lab: AssignedLab;
  readonly seed: number;
  readonly work: HandIn['labs'][number];
}

/** Work that was done on engine 12 is graded by its archive, so it keeps its grade. */
export async function gradeLab(job: LabJob): Promise<LabGrade> {
  if (job.lab.isPersonal || !isArchivedEngine(job.work.engine)) return replayWork(job);
  const archive = await import('#engine-12').catch(() => null);
  if (archive === null) return createUngraded(job.lab, 'error', [REASONS.noArchive]);
  const isCurrentCopy = job.work.copy === hashLab(job.lab.document);
  return (await archive.gradeLab(job, isCurrentCopy)) ?? replayWork(job);
}

async function replayWork({ lab: assigned, seed, work }: LabJob): Promise<LabGrade> {
  const fail = (reason: LocalizedText) => createUngraded(assigned, 'error', [reason]);
  if (work.actions.length > MAX_ACTIONS) return fail(REASONS.manyActions(MAX_ACTIONS));
  const own = getStudentDocument(assigned, seed);
  const document = assigned.isPersonal ? own : assigned.document;
  const hasRoute = assigned.isShipped && !assigned.isPersonal;
  const read = readDocument(own);
  if ('findings' in read || read.scenario.lab === undefined)
    return fail(REASONS.failure(`the lab is invalid with seed ${seed}`));
  const source = hasRoute ? assigned.id : document;
  const run = await migrateNames({ source, scenario: read.scenario, view: {} }).catch(() => null);
  if (run?.scenario.lab === undefined) return fail(REASONS.noArchive);
  const { scenario } = run;
  const { lab } = run.scenario;
  const unpacked = unpackActions(work.actions, { ...scenario, until: Number.MAX_SAFE_INTEGER });
  const { accepted: actions } = splitActions(lab, unpacked.actions);
  const lastAt = actions.at(-1)?.at ?? lab.start;
  if (lastAt > lab.start + MAX_WORK_HOURS * 60 * MINUTE_MICROS)
    return fail(REASONS.longWork(MAX_WORK_HOURS));
  const droppedCount = work.actions.length - actions.length;
  const notes = [
    ...(droppedCount > 0 ? [REASONS.dropped(droppedCount)] : []),
    ...(work.copy === hashLab(assigned.document) ? [] : [REASONS.otherCopy]),
  ];
  if (actions.length === 0) return createUngraded(assigned, 'not started', notes);
  const checker = await createLabChecker(scenario);
  const at = Math.min(work.at, lastAt + MAX_WAIT_MINUTES * MINUTE_MICROS);
  const { passed, goals, failure, at: judgedAt } = await checker.judge({ actions, at });
  const isPartlyMet = !passed && goals.some(({ status }) => status === 'met');
  const untouched = isPartlyMet ? (await checker.judge({ actions: [] })).goals : [];
  return {
    lab: assigned.id,
    result: failure !== null ? 'error' : passed ? 'passed' : 'not passed',
    goals: goals.map(({ id, kind, status }, i) => ({
      id,
      kind,
      met: status === 'met',
      ...(assigned.isShipped && id === TICKET_GOAL && { isTicket: true as const }),
      ...(untouched[i]?.status === 'met' && { metWithoutWork: true as const }),
    })),
    commands: actions.map(({ action }) => ({
      en: formatCommand(action, 'en'),
      ko: formatCommand(action, 'ko'),
    })),
    fragment: await formatLink({
      route: hasRoute ? { kind: 'lab', id: assigned.id } : { kind: 'custom', document },
      view: { seed, t: judgedAt, actions: packActions(actions), engine: ENGINE },
    }),
    notes: failure === null ? notes : [REASONS.failure(failure), ...notes],
  };
}
