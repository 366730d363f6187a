/** Applies the migrations for older documents and links that the page applies. */

import { readFileSync } from 'node:fs';
import { needsBarePackets } from '../player/scenarioChecks';
import { ENGINE_2, findOlderPlayground, isEngine2, type Link } from '../protocols/link/link';
import { findArchivedLesson, isAmbiguousPlayground } from '../scenario/archive';
import { mayPickOtherPod, type SavedRun } from '../scenario/migration/drawnValues';
import { migrateNames } from '../scenario/migration/migrateNames';
import {
  mayNeedBarePackets,
  migrateOlderDocument,
  withBarePackets,
} from '../scenario/olderDocuments';
import { readDocument } from '../scenario/read';
import type { Scenario } from '../scenario/types';
import { parseScenario } from '../scenario/yaml';
import { ARCHIVE_DIR } from './packageFiles';

interface ReadDocument {
  readonly scenario: Scenario;
  readonly document: object;
}

/** The document to run instead, and a note that says why. */
interface Migration extends ReadDocument {
  readonly note: string;
}

export const NAMES_NOTE =
  'generated names and addresses of an earlier version were replaced with the current ones';

/** Says what may differ from an earlier version in spite of the migrations. */
export function listLimitNotes(run: SavedRun): string[] {
  return [
    mayPickOtherPod(run) &&
      'a command picks a pod by its position or a part of its name; before engine 13 it may have picked another',
    isAmbiguousPlayground(run.source, run.view) &&
      'this is the current playground; if the link was made for the earlier one, add &e=12',
  ].filter((note) => note !== false);
}

/** Returns null if the document runs as it is. */
export async function migrateDocument(
  read: ReadDocument,
  seed: number | null,
): Promise<Migration | null> {
  const { scenario, document } = read;
  const { source } = await migrateNames({
    source: document,
    scenario,
    view: { seed: seed ?? scenario.seed },
  });
  return source === document ? migrateNetwork(read) : toMigration(Object(source), NAMES_NOTE);
}

async function migrateNetwork({ scenario, document }: ReadDocument): Promise<Migration | null> {
  if (!mayNeedBarePackets(document) || !(await needsBarePackets(scenario))) return null;
  return toMigration(
    withBarePackets(document),
    'this document was written for an earlier version, which did not retransmit lost messages; it runs that way here (cluster.network.raw: true)',
  );
}

/** `current` is what the link's route names. Returns null if the link runs that. */
export async function migrateLink(
  { route, view }: Link,
  current: ReadDocument,
): Promise<Migration | null> {
  const playground = route.kind === 'scenario' && findOlderPlayground(route.id, view);
  if (playground)
    return toMigration(
      readArchived(playground),
      'this link was made for an earlier playground, whose cluster runs here',
    );
  if (route.kind === 'scenario')
    return findArchivedLesson(route.id, view, current.scenario, async () => loadArchived(route.id));
  if (!isEngine2(view.engine)) return view.engine === undefined ? migrateNetwork(current) : null;
  return toMigration(
    migrateOlderDocument(current.document),
    `this link was made with an earlier version (engine ${view.engine}); the simulation has changed since, so details may differ`,
  );
}

function readArchived(id: string): object {
  const parsed = parseScenario(readFileSync(new URL(`${id}.yaml`, ARCHIVE_DIR), 'utf8'));
  return Object('document' in parsed ? parsed.document : null);
}

function loadArchived(id: string): Migration {
  return toMigration(
    migrateOlderDocument(readArchived(id)),
    `this link was made for an earlier version of the lesson (engine ${ENGINE_2}), which runs here; the simulation has changed since, so details may differ`,
  );
}

function toMigration(document: object, note: string): Migration {
  const result = readDocument(document);
  if (!('scenario' in result)) throw new Error('a migration keeps a document valid');
  return { scenario: result.scenario, document, note };
}
