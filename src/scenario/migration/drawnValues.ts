/** Recognizes texts that may name a value which a run draws at random, such as a pod's name. */

import { isArchivedEngine, type LinkViewState } from '../../protocols/link/link';
import type { Scenario } from '../types';

const UID = '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}';
const ADDRESS = String.raw`\b10(?:\.\d+){3}\b`;
const SUFFIX = '[bcdfghj-np-tv-xz24-9]{5}';
/** ServiceAccount tokens and etcd's lease IDs, which users copy from a command's output. */
export const PRINTED_PATTERN = /eyJ[\w-]+\.[\w-]+\.[\w-]+|\b00[01][0-9a-f]{13}\b/g;
/** The units in which a text is translated. A name is translated part by part. */
export const TOKEN_PATTERN = new RegExp(
  String.raw`${PRINTED_PATTERN.source}|${UID}|${ADDRESS}|resourceVersion\W{1,5}\d+|[a-z0-9]+`,
  'g',
);
const DRAWN_PATTERN = new RegExp(
  [
    PRINTED_PATTERN.source,
    UID,
    `${ADDRESS}(?!/\\d)`,
    String.raw`(?!http[sd]|\d+m?s\b)${SUFFIX}\b(?<=(?:\W|^|[\w.-]{58}).{5})`,
    String.raw`(?<!-)\b3[0-2]\d{3}\b(?!-)|^@\d|resourceVersion\W{1,5}\d|generateName`,
  ].join('|'),
);

export function mayNameDrawnValue(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return DRAWN_PATTERN.test(String(value));
  return Object.entries(value).some(
    ([key, field]) => mayNameDrawnValue(key) || mayNameDrawnValue(field),
  );
}

/** Returns the parts of a document that refer to its run, unless it is known to be current. */
export function getOlderReferences(document: unknown): object {
  const { engine, lab, timeline, moments, expect, branches, lesson, summary, focus } =
    Object(document);
  // A lab's names depend on the student's seed, so its document has none.
  if (!isArchivedEngine(engine) || lab !== undefined) return {};
  const parts = Object.entries({ timeline, moments, expect, branches, lesson, summary, focus });
  return Object.fromEntries(parts.filter(([, part]) => mayNameDrawnValue(part)));
}

/** A link, a file or saved work. */
export interface SavedRun {
  /** A shipped scenario's id, or a document. */
  readonly source: string | object;
  readonly scenario: Scenario;
  readonly view: LinkViewState;
}

/** Whether the link's moment is only an event's number, which has changed for Kubernetes. */
export function lacksTime({ scenario, view: { k, t, engine } }: SavedRun): boolean {
  return (
    k !== undefined && t === undefined && engine !== undefined && scenario.cluster.kube !== null
  );
}

export function needsMigration(run: SavedRun): boolean {
  const { engine, actions, focus, followed, workload } = run.view;
  if (!isArchivedEngine(engine)) return false;
  // A new link without actions need not name its engine.
  const references = [
    actions,
    engine && [focus, followed, workload],
    getOlderReferences(run.source),
  ];
  if (run.scenario.cluster.kube === null)
    return JSON.stringify(references).search(PRINTED_PATTERN) >= 0;
  return lacksTime(run) || mayNameDrawnValue(references);
}
