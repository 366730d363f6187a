/**
 * Handles the page's "Why?" queries to the simulation worker: `problems` lists what is wrong, `why`
 * explains one subject, and `whyProof` verifies the explanation with a replay.
 */

import { findLastSyncNote } from '../../sim/controller-manager/view-models/workloads';
import type { Micros } from '../../sim/kernel/types';
import { findDirectAction } from '../directActions';
import type { History } from '../history';
import { nextTask } from '../nextTask';
import type { Queries } from '../types';
import { readLog } from './changeLog';
import { listProblems } from './problems';
import { proveChain } from './proof';
import { listOtherActions, ReplayNeededError } from './replay';
import type { Scope } from './scope';
import { explainSubjects } from './subjects';
import { createScope } from './symptoms';
import { isWithheld } from './withholding';

/** A run, and the position in it that the user is looking at. */
interface Cursor {
  readonly history: History;
  readonly at: Micros;
  readonly eventCount: number;
  readonly isAbandoned?: () => boolean;
}
type Request<Name extends keyof Queries> = Queries[Name]['request'];
type Response<Name extends keyof Queries> = Queries[Name]['response'];

/** Caches each run's latest scope, since `why` usually follows `problems` for the same moment. */
const latestScopes = new WeakMap<History, Scope>();

/** Returns the scope for the requested time, or null if the answer would spoil a lab. */
function openScope(cursor: Cursor, { at, reveals }: Request<'problems'>): Scope | null {
  const { history } = cursor;
  const time = at === undefined ? cursor.at : Math.max(0, Math.min(at, history.computedUntil));
  const eventCount = at === undefined ? cursor.eventCount : history.getEventCountAt(time);
  const latest = latestScopes.get(history);
  const scope =
    latest?.at === time && latest.eventCount === eventCount
      ? latest
      : createScope(history, time, eventCount);
  latestScopes.set(history, scope);
  return isWithheld(scope, reveals) ? null : scope;
}

/**
 * Updates the indexes that a `why` query needs, and ignores the results. When the user later causes
 * a fault, the run's new branch inherits the indexes, so its first "Why?" is fast.
 */
function readAhead(scope: Scope): void {
  readLog(scope, 'writes');
  // The arguments are placeholders: any lookup updates the index behind it.
  findDirectAction(scope.history, 0);
  findLastSyncNote(scope, '', '', () => false);
}

export function queryProblems(cursor: Cursor, request: Request<'problems'>): Response<'problems'> {
  const scope = openScope(cursor, request);
  if (scope === null) return null;
  readAhead(scope);
  return listProblems(scope);
}

export function queryChain(cursor: Cursor, request: Request<'why'>): Response<'why'> {
  const scope = openScope(cursor, request);
  return scope && explainSubjects(scope, [request.subject]);
}

/** Like `queryChain`, but lets other work run during the replays that find who is to blame. */
export async function queryChainInSlices(
  cursor: Cursor,
  request: Request<'why'>,
): Promise<Response<'why'>> {
  const scope = openScope(cursor, request);
  if (scope === null) return null;
  const replays = new Map<string, History>();
  while (!cursor.isAbandoned?.()) {
    const result = explainOrRequestReplay(scope, request.subject, replays);
    if (!(result instanceof ReplayNeededError)) return result;
    await result.replay.completeInSlices(cursor.isAbandoned);
  }
  return null;
}

function explainOrRequestReplay(scope: Scope, subject: string, replays: Map<string, History>) {
  scope.sharedReplays = replays;
  try {
    return explainSubjects(scope, [subject]);
  } catch (error) {
    if (error instanceof ReplayNeededError) return error;
    throw error;
  } finally {
    scope.sharedReplays = null;
  }
}

export async function queryProof(
  cursor: Cursor,
  request: Request<'whyProof'>,
): Promise<Response<'whyProof'>> {
  const scope = openScope(cursor, request);
  if (scope === null) return null;
  const { history } = cursor;
  const steps = proveChain(scope, request.symptom, request.events);
  for (let step = steps.next(); !cursor.isAbandoned?.(); step = steps.next()) {
    if (step.done) {
      const removed = request.events.flatMap((id) => history.event(id) ?? []);
      return step.value && { ...step.value, actions: listOtherActions(history, removed) };
    }
    await nextTask();
  }
  return null;
}

export async function querySearch(
  cursor: Cursor,
  request: Request<'whySearch'>,
): Promise<Response<'whySearch'>> {
  const chain = await queryChainInSlices(cursor, request);
  return chain && { chain, actions: null, progress: { events: 0, maxEvents: 1, replays: 0 } };
}
