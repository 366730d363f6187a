/** Opens a lab with a seed, and reads the student's actions on it from storage or a link. */

import { migrateInWorker } from '../../player/workerJobs';
import { ENGINE, type Link } from '../../protocols/link/link';
import type { Finding } from '../../scenario/findings';
import { splitActions } from '../../scenario/labs/allowedActions';
import { withSeed } from '../../scenario/labs/seeds';
import type { Lab, LabWork } from '../../scenario/labs/types';
import { packActions } from '../../scenario/packBranches';
import { readDocument } from '../../scenario/read';
import type { Scenario, UserAction } from '../../scenario/types';
import { unpackActions } from '../../scenario/unpackBranches';
import { randomUint32 } from '../../sim/kernel/random';
import type { LabSource } from '../../store/appLocation';
import { MAX_EXTENDED_MICROS } from '../../store/runExtension';
import { findLatestWork } from './labWork';
import { readAllWork, readWork, updateWork } from './savedWork';
import { loadLabDocument } from './shippedLabs';

export interface OpenedLab {
  readonly source: LabSource;
  /** Identifies the lab in saved work. */
  readonly key: string;
  readonly seed: number;
  readonly scenario: Scenario;
  readonly lab: Lab;
}

export type OpenLabResult =
  | { readonly status: 'opened'; readonly opened: OpenedLab }
  | { readonly status: 'missing' }
  | { readonly status: 'invalid'; readonly findings: readonly Finding[] };

/**
 * Without a seed, uses that of the student's newest work on the lab, or else the document's. Rejects
 * if a shipped lab, or the archive that older work needs, cannot be fetched.
 */
export async function openLab(source: LabSource, seed?: number): Promise<OpenLabResult> {
  const document: unknown =
    source.kind === 'lab' ? await loadLabDocument(source.id) : source.document;
  if (typeof document !== 'object' || document === null) return { status: 'missing' };
  const key = getWorkKey(source);
  const chosenSeed = seed ?? findLatestWork(readAllWork(), key)?.seed;
  const read = readDocument(chosenSeed === undefined ? document : withSeed(document, chosenSeed));
  if ('findings' in read) return { status: 'invalid', findings: read.findings };
  const { scenario } = read;
  if (scenario.lab === undefined) return { status: 'missing' };
  const opened = { source, key, seed: scenario.seed, scenario, lab: scenario.lab };
  const { actions, engine = 12 } = readWork(key, opened.seed);
  const migrated = await migrateAttempt(opened, { actions, engine: String(engine) });
  if (migrated !== actions && Array.isArray(migrated))
    updateWork(key, opened.seed, { actions: migrated });
  return { status: 'opened', opened };
}

/** Returns the packed actions with the current engine's generated names. */
export async function migrateAttempt(
  { source, scenario }: OpenedLab,
  view: Link['view'],
): Promise<unknown> {
  const saved = {
    source: source.kind === 'lab' ? source.id : Object(source.document),
    scenario,
    view,
  };
  return (await migrateInWorker(saved)).view.actions;
}

/** Identifies a lab in saved work. */
export function getWorkKey(source: LabSource): string {
  return source.kind === 'lab'
    ? source.id
    : `~${randomUint32(0, JSON.stringify(source.document), 0)}`;
}

export interface Attempt extends LabWork {
  readonly actions: readonly UserAction[];
  /** The number of actions that were left out, because they are damaged or not allowed. */
  readonly droppedCount: number;
}

/** `packed` has the form of a link's `a` parameter. */
export function readAttempt({ scenario, lab }: OpenedLab, packed: unknown, at?: number): Attempt {
  // A student may let the cluster run for any time between two actions.
  const unpacked = unpackActions(packed, { ...scenario, until: MAX_EXTENDED_MICROS });
  const { accepted, refused } = splitActions(lab, unpacked.actions);
  const damaged = new Set(unpacked.findings.map(({ path }) => path[1]));
  return {
    actions: accepted,
    ...(at !== undefined && { at: Math.min(at, MAX_EXTENDED_MICROS) }),
    droppedCount: damaged.size + refused.length,
  };
}

/** Returns what the student has done in this browser. `LabChecker.judge` accepts the result. */
export function readSavedAttempt(opened: OpenedLab): Attempt {
  const { actions, at } = readWork(opened.key, opened.seed);
  return readAttempt(opened, actions, at);
}

/** Without actions, the link opens the viewer's own work. With them, it replays the attempt. */
export function buildLabLink(
  { source, seed }: Pick<OpenedLab, 'source' | 'seed'>,
  { actions, at }: LabWork = { actions: [] },
): Link {
  const attempt = actions.length > 0 && {
    actions: packActions(actions),
    engine: ENGINE,
    ...(at !== undefined && { t: at }),
  };
  return { route: source, view: { seed, ...attempt } };
}

/** Returns the next seed without saved commands. Consecutive seeds take the variants in turn. */
export function findUnusedSeed({ key, seed }: OpenedLab): number {
  let next = (seed + 1) >>> 0;
  while (readWork(key, next).actions.length > 0) next = (next + 1) >>> 0;
  return next;
}
