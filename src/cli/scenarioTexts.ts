import { readFileSync } from 'node:fs';
import {
  EXAMPLES_DIR,
  LABS_DIR,
  listBundledIds,
  listShippedGuides,
  SCENARIOS_DIR,
} from './packageFiles';
import { readShippedGuide } from './shippedGuides';

/**
 * The text of every shipped lesson, example and lab, and each guide's document as JSON, by id. The
 * API imports it as `#scenario-texts`.
 */
export const SCENARIO_TEXTS: Readonly<Record<string, string>> = Object.fromEntries([
  ...[SCENARIOS_DIR, EXAMPLES_DIR, LABS_DIR].flatMap((folder) =>
    listBundledIds(folder).map((id) => [id, readFileSync(new URL(`${id}.yaml`, folder), 'utf8')]),
  ),
  ...listShippedGuides().map((id) => [id, JSON.stringify(readShippedGuide(id))]),
]);
