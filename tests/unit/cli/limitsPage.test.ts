/** Writes the tables of docs/limits.md from the constants of the code. */

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MAX_BODY_BYTES } from '../../../src/cli/serve/requestHandler';
import { SCENARIO_LIMITS } from '../../../src/explain/pending/dumpScenario';
import { MAX_MANIFEST_CHARS } from '../../../src/features/tools/manifests/documents';
import { MAX_TRIAL_EVENTS } from '../../../src/find/trials';
import { DEFAULT_RUN_LIMITS } from '../../../src/player/runLimits';
import { MAX_PAYLOAD_BYTES } from '../../../src/protocols/link/link';
import { MAX_ACTIONS } from '../../../src/scenario/format/actionLimit';
import { GUIDE_LIMITS } from '../../../src/scenario/format/labSchema';
import { MAX_RUN_MICROS, MAX_TIMELINE_ENTRIES } from '../../../src/scenario/format/schema';
import { MAX_DOCUMENT_CHARS } from '../../../src/scenario/guides/document';
import { FILE_LIMITS } from '../../../src/scenario/guides/files';
import { MAX_PICTURE_BYTES } from '../../../src/scenario/guides/folder';
import { SHORTCODE_LIMITS } from '../../../src/scenario/guides/hugo/expand';
import { APP_LIMITS } from '../../../src/scenario/own-app/appLimits';
import { MAX_DEPTH, MAX_VALUES } from '../../../src/scenario/read/readDocument';
import { MAX_ALIASES } from '../../../src/scenario/read/yaml';
import { MAX_MEMBERS } from '../../../src/scenario/validation/checkDocument';
import { MAX_EDN_DEPTH } from '../../../src/sim/databases/checker/edn';
import { DEFAULT_SEARCH_BUDGET } from '../../../src/sim/databases/checker/search';
import * as inputLimits from '../../../src/sim/kube/config/inputLimits';

const PAGE = 'docs/limits.md';
const MEGABYTE = 2 ** 20;
const MILLION = 1_000_000;

const count = (value: number): string => value.toLocaleString('en-US');
const megabytes = (bytes: number, unit = MEGABYTE): string => `${count(bytes / unit)} MB`;

const TABLES: Record<string, Record<string, string>> = {
  scenarios: {
    'Scenario file': megabytes(inputLimits.MAX_SCENARIO_BYTES),
    'Saved session file': megabytes(inputLimits.MAX_SESSION_BYTES),
    'Levels of nesting': count(MAX_DEPTH),
    'YAML aliases': count(MAX_ALIASES),
    'Values in a document': count(MAX_VALUES),
    'Timeline entries': count(MAX_TIMELINE_ENTRIES),
    'etcd members': count(MAX_MEMBERS),
    Nodes: count(inputLimits.MAX_NODES),
    'Replicas in a `scale` action': count(inputLimits.MAX_SCALE_REPLICAS),
    'Run length (`until`)': `${count(MAX_RUN_MICROS / 3_600_000_000)} h`,
  },
  guides: {
    'An opened folder or zip': `${count(FILE_LIMITS.count)} files, ${FILE_LIMITS.totalMegabytes} MB`,
    'One file': `${FILE_LIMITS.fileMegabytes} MB`,
    'A guide with its files': megabytes(MAX_DOCUMENT_CHARS, MILLION),
    'Its pictures': megabytes(MAX_PICTURE_BYTES, MILLION),
    'Its parts': count(GUIDE_LIMITS.parts),
    'Its checks': count(GUIDE_LIMITS.goals),
    'One part': `${count(GUIDE_LIMITS.textChars)} characters`,
    'One script': `${count(GUIDE_LIMITS.scriptChars)} characters`,
    "A page's shortcodes": `${SHORTCODE_LIMITS.files} files, ${megabytes(SHORTCODE_LIMITS.chars, MILLION)}, ${SHORTCODE_LIMITS.depth} includes deep`,
  },
  runs: {
    'Events in a run': count(DEFAULT_RUN_LIMITS.eventsPerRun),
    'Events at one instant': count(DEFAULT_RUN_LIMITS.eventsPerInstant),
    'Timers of one process': count(DEFAULT_RUN_LIMITS.timersPerEntity),
    'Events before a dense run is stopped': count(DEFAULT_RUN_LIMITS.denseRunEvents),
    'Estimated memory of a run': megabytes(DEFAULT_RUN_LIMITS.bytesPerRun, MILLION),
    'Events in one run of a search': count(MAX_TRIAL_EVENTS),
  },
  other: {
    'Dump, all files together': megabytes(inputLimits.MAX_DUMP_BYTES),
    'Nodes of a dump that is turned into a run': count(SCENARIO_LIMITS.nodes),
    'Objects of a dump that is turned into a run': count(SCENARIO_LIMITS.objects),
    'History file': megabytes(inputLimits.MAX_HISTORY_BYTES),
    'Levels of nesting in an EDN history': count(MAX_EDN_DEPTH),
    'Configurations searched per key of a history': count(DEFAULT_SEARCH_BUDGET),
    'Manifests in the page': `${count(MAX_MANIFEST_CHARS)} characters`,
    'Manifests of your own app': `${count(APP_LIMITS.characters)} characters`,
    'Objects of your own app': count(APP_LIMITS.objects),
    'Pods of your own app': count(APP_LIMITS.pods),
    'Link, unpacked': megabytes(MAX_PAYLOAD_BYTES),
    'Actions in a link': count(MAX_ACTIONS),
    'Request to `serve`': megabytes(MAX_BODY_BYTES),
  },
};

/** Pads the columns as the formatter does. */
function formatTable(limits: Record<string, string>): string {
  const rows: [string, string][] = [['Limit', 'Value'], ...Object.entries(limits)];
  const left = Math.max(...rows.map(([name]) => name.length));
  const right = Math.max(...rows.map(([, value]) => value.length));
  rows.splice(1, 0, ['-'.repeat(left), '-'.repeat(right)]);
  return rows
    .map(([name, value]) => `| ${name.padEnd(left)} | ${value.padEnd(right)} |`)
    .join('\n');
}

test('the reference lists the limits of the code', () => {
  const page = readFileSync(PAGE, 'utf8');
  let expected = page;
  for (const [name, limits] of Object.entries(TABLES)) {
    const start = `<!-- limits: ${name} -->`;
    expect(page).toContain(start);
    expected = expected.replace(
      new RegExp(`${start}.*?<!-- /limits -->`, 's'),
      () => `${start}\n\n${formatTable(limits)}\n\n<!-- /limits -->`,
    );
  }
  if (process.env.UPDATE === '1') writeFileSync(PAGE, expected);
  else expect(page, 'to update it, run npm run regenerate').toBe(expected);
});
