import type { Action } from '../../src/actions/registry';
import type { Scenario } from '../../src/scenario/format/types';
import { readDocument } from '../../src/scenario/read/readDocument';

export interface Source {
  readonly scenario: Scenario;
  readonly document: object;
}

/** Reads an action as the last entry of the document's timeline, which gives it its defaults. */
export function readTimelineAction({ scenario, document }: Source, written: object): Action {
  const { timeline = [] } = Object(document);
  const entry = JSON.parse(JSON.stringify({ at: `${scenario.until}us`, ...written }));
  const read = readDocument({ ...document, timeline: [...timeline, entry] });
  if ('findings' in read) throw new Error(JSON.stringify(read.findings));
  return read.scenario.timeline.at(-1).action;
}
