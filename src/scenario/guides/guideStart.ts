/**
 * Reads and replaces the starting cluster in a guide's scenario document, leaving the author's
 * content alone. Orrery chooses that cluster, and a new release may choose differently, so saved
 * work needs the cluster that it began on put back.
 */

import { type Fields, isJsonObject } from '../../sim/base/kernel/json';

export interface GuideStart {
  /** The document's top-level fields in their order, without the lab, the files and the URLs. */
  readonly fields: Fields;
  /** The time at which the student begins. */
  readonly time: string;
}

/** `document` must come from `buildDocument`. */
export function getGuideStart(document: object): GuideStart {
  const {
    apiVersion: _version,
    kind: _kind,
    metadata: _metadata,
    lab,
    ...fields
  } = Object(document);
  const { urls: _urls, ...cluster } = Object(fields.cluster);
  const [timeline] = splitTimeline(fields.timeline);
  return { fields: { ...fields, cluster, timeline }, time: String(Object(lab).start) };
}

/** Returns the guide with its own texts, scripts and files, on another starting cluster. */
export function withGuideStart(document: object, start: GuideStart): object {
  if (JSON.stringify(getGuideStart(document)) === JSON.stringify(start)) return document;
  const { apiVersion, kind, metadata, cluster, timeline, lab } = Object(document);
  const { urls } = Object(cluster);
  const { fields, time } = start;
  // Keep the field order of `buildDocument`, because the document's revision hash depends on it.
  return {
    apiVersion,
    kind,
    metadata,
    ...fields,
    cluster: { ...Object(fields.cluster), ...(urls && { urls }) },
    timeline: [...splitTimeline(fields.timeline)[0], ...splitTimeline(timeline)[1]],
    lab: { ...lab, start: time },
  };
}

/**
 * Splits a timeline into the starting cluster's entries and the guide's own. The guide's begin with
 * its file edits at 1s, followed by its `files` entry at 2s.
 */
function splitTimeline(timeline: unknown): readonly [Fields[], Fields[]] {
  const entries = Array.isArray(timeline) ? timeline.filter(isJsonObject) : [];
  let first = entries.findLastIndex((entry) => entry.at === '2s' && 'files' in entry);
  if (first < 0) return [entries, []];
  while (entries[first - 1]?.do === 'editFile' && entries[first - 1]?.at === '1s') first -= 1;
  return [entries.slice(0, first), entries.slice(first)];
}
