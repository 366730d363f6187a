/** Opens a lab with a seed, and reads the student's actions on it from storage or a link. */

import { migrateInWorker } from '../../player/workerJobs';
import { ENGINE, isArchivedEngine, type Link } from '../../protocols/link/link';
import type { Finding } from '../../scenario/findings';
import { splitActions } from '../../scenario/labs/allowedActions';
import { withSeed } from '../../scenario/labs/seeds';
import type { Lab, LabWork } from '../../scenario/labs/types';
import { mayPickOtherPod, type SavedRun } from '../../scenario/migration/drawnValues';
import { packActions } from '../../scenario/packBranches';
import { readDocument } from '../../scenario/read';
import type { Scenario, UserAction } from '../../scenario/types';
import { unpackActions } from '../../scenario/unpackBranches';
import { randomUint32 } from '../../sim/kernel/random';
import type { LabSource, VersionNote } from '../../store/appLocation';
import { MAX_EXTENDED_MICROS } from '../../store/runExtension';
import { findLatestWork } from './labWork';
import { readAllWork, readWork } from './savedWork';
import { loadLabDocument, loadTaskDocument } from './shippedLabs';

export interface OpenedLab {
  readonly source: LabSource;
  /** Identifies the lab in saved work. */
  readonly key: string;
  readonly seed: number;
  readonly scenario: Scenario;
  readonly lab: Lab;
  /** The lab before its generated names were translated. */
  readonly written: SavedRun;
  /** Work of engine 12, as stored JSON and translated. Storage keeps it until the student acts. */
  readonly olderWork: { readonly stored: string; readonly actions: unknown };
  readonly versionNote: VersionNote['reason'] | null;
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
    source.kind === 'lab'
      ? ((await loadLabDocument(source.id)) ?? (await loadTaskDocument(source.id)))
      : source.document;
  if (typeof document !== 'object' || document === null) return { status: 'missing' };
  const key = getWorkKey(source);
  const chosenSeed = seed ?? findLatestWork(readAllWork(), key)?.seed;
  const read = readDocument(chosenSeed === undefined ? document : withSeed(document, chosenSeed));
  if ('findings' in read) return { status: 'invalid', findings: read.findings };
  const { scenario } = read;
  if (scenario.lab === undefined) return { status: 'missing' };
  const written = { source: source.kind === 'lab' ? source.id : document, scenario, view: {} };
  const run = await migrateInWorker(written).catch(() => null);
  const actions = readOlderActions(key, scenario.seed);
  const view = { actions, engine: '12' };
  const opened: OpenedLab = {
    source,
    key,
    seed: scenario.seed,
    scenario: run?.scenario ?? scenario,
    lab: run?.scenario.lab ?? scenario.lab,
    written,
    olderWork: {
      stored: JSON.stringify(actions),
      actions: actions && (await migrateAttempt({ written }, view)),
    },
    versionNote:
      run === null
        ? 'noArchive'
        : actions && mayPickOtherPod({ ...written, view })
          ? 'otherPod'
          : null,
  };
  return hasUntranslatedWork(opened) ? openLab(source, opened.seed) : { status: 'opened', opened };
}

function readOlderActions(key: string, seed: number): readonly unknown[] | null {
  const { actions, engine } = readWork(key, seed);
  return actions.length > 0 && isArchivedEngine(engine) ? actions : null;
}

/** Whether work of engine 12 has arrived since the lab was opened. It must then be opened again. */
export function hasUntranslatedWork({ key, seed, olderWork }: OpenedLab): boolean {
  const actions = readOlderActions(key, seed);
  return actions !== null && JSON.stringify(actions) !== olderWork.stored;
}

/** Returns the packed actions with the current engine's generated names. */
export async function migrateAttempt(
  { written }: Pick<OpenedLab, 'written'>,
  view: Link['view'],
): Promise<unknown> {
  return (await migrateInWorker({ ...written, view })).view.actions;
}

/** The id of the shipped lesson whose task this is, or null. */
export function getTaskLesson({ source, lab }: OpenedLab): string | null {
  return source.kind === 'lab' && lab.chapter === '' ? source.id : null;
}

/** Identifies a lab in saved work. */
export function getWorkKey(source: LabSource): string {
  if (source.kind === 'lab') return source.id;
  const { lab, metadata } = Object(source.document);
  // Homework has a seed of its own, and has to outlast a correction of the lab's text.
  return lab?.assigned
    ? `~assigned/${metadata?.name}`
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
  const { stored, actions: translated } = opened.olderWork;
  return readAttempt(opened, JSON.stringify(actions) === stored ? translated : actions, at);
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
