/**
 * Keeps old saved work replayable. The initial cluster differs between simulator versions
 * (engines), and saved commands may contain values copied from it. This file tags those commands
 * with `startEngine`, the version whose initial cluster they need, which
 * `src/sim/cluster/startEngine.ts` applies. A packed action is `[time, name, fields]`, and 130 in a
 * name means Orrery 1.3.0.
 */

import { FIRST_COMMAND_ENGINE, getCommandEngine } from '../../actions/commandEngine';
import { ENGINE, isArchivedEngine } from '../../protocols/link/link';
import { findStartEngine } from '../../sim/cluster/startEngine';
import { ENGINE_OF_130 } from '../grading/assignmentDate';
import type { Scenario } from '../types';
import {
  isOlderEngine,
  isPackedCommand,
  isShellAction,
  mapPackedLists,
  markActions,
  markPackedCommands,
} from './commandEngines';

/**
 * Tags saved actions (from a link, lab work or a hand-in) to run with the behavior and initial
 * cluster of `engine`, which saved them. From engine 20 on, a `startEngine` of the scenario itself
 * takes precedence.
 */
export function markOlderWork<T>(packed: T, engine: string | number = 0, scenario?: Scenario): T {
  const marked = markPackedCommands(packed, engine);
  const start = toStartEngine(engine);
  const hasOwnStart = scenario?.cluster.etcd.startEngine !== undefined;
  if (start === undefined || (start >= ENGINE_OF_130 && hasOwnStart)) return marked;
  return mapPackedLists(marked, (list) =>
    findStartMark(list) === undefined ? markStart(list, start) : list,
  );
}

/**
 * Returns the `startEngine` for work saved by `engine`. It is undefined for the current engine, and
 * for the archived engine, whose values are translated to the current initial cluster.
 */
export function toStartEngine(engine: string | number = 0): number | undefined {
  if (!isOlderEngine(engine) || isArchivedEngine(engine)) return undefined;
  return Math.max(FIRST_COMMAND_ENGINE, Number(engine));
}

/** Tags every command, so that the tag survives when any one command is removed. */
function markStart(list: readonly unknown[], startEngine: number): readonly unknown[] {
  return list.map((entry) =>
    isPackedCommand(entry)
      ? [entry[0], entry[1], { ...Object(entry[2]), startEngine }, ...entry.slice(3)]
      : entry,
  );
}

function findStartMark(list: readonly unknown[]): number | undefined {
  return findStartEngine(list.filter(isPackedCommand).map((entry) => Object(entry[2])));
}

function isBefore130(engine: number | undefined): engine is number {
  return engine !== undefined && engine < ENGINE_OF_130;
}

/**
 * Release 1.3.0 moved older work to its own initial cluster. This reverts that, by tagging the work
 * with the engine of its first command. Returns null for work that was not moved.
 */
export function restoreFirstStart(list: readonly unknown[]): unknown[] | null {
  const first = list.find(isPackedCommand);
  const start = first && getCommandEngine(Object(first[2]));
  const wasMoved = isBefore130(start) && !isBefore130(findStartMark(list));
  return wasMoved ? [...markStart(list, start)] : null;
}

/** Returns the actions before the first command of release 1.3.0 or later. */
export function listOlderPrefix(list: readonly unknown[]): unknown[] {
  const end = list.findIndex(
    (entry) => isPackedCommand(entry) && !isBefore130(getCommandEngine(Object(entry[2]))),
  );
  return list.slice(0, end < 0 ? undefined : end);
}

/**
 * Returns the engine whose starting cluster the commands in a document's timeline had, or undefined
 * for the current one. A document without `engine` may be new, and a lab starts as its student's
 * work does.
 */
export function findDocumentStart(document: unknown): number | undefined {
  const { engine, lab, timeline } = Object(document);
  if (lab !== undefined || toStartEngine(engine) === undefined || !Array.isArray(timeline))
    return undefined;
  const marked = findStartEngine(timeline.map((entry) => Object(entry)));
  if (marked !== undefined) return toStartEngine(marked);
  const commands = timeline.filter((entry) => isShellAction(Object(entry).do));
  const engines = markActions(commands, engine).map(
    (command) => getCommandEngine(command) ?? Number(ENGINE),
  );
  return toStartEngine(engines.reduce((a, b) => Math.max(a, b), 0));
}

/**
 * Release 1.3.0 ran every document on the starting cluster of engine 20, and the commands in its
 * links may have copied values from it. Returns the document of such a link with that start.
 */
export function withStartOfEngine20(document: unknown): unknown {
  const fields = Object(document);
  // The document has not been validated yet.
  if (typeof fields.engine !== 'number' || findDocumentStart(document) === undefined)
    return document;
  const mark = (entry: object) =>
    isShellAction(Object(entry).do) && 'command' in entry ? { ...entry, startEngine: 20 } : entry;
  return { ...fields, timeline: fields.timeline.map(mark) };
}
