/** Many test files read the same shipped documents. They must not change the results. */

import { readdirSync, readFileSync } from 'node:fs';
import { deserialize, serialize } from 'node:v8';
import { hashEngine, hashValue } from '../../tools/build/inputHashes';
import { type Parsed, parseOnce } from '../../tools/build/parseScenarioFile';
import { writeAtomically } from '../../tools/build/resultCache';

const CACHE_DIR = 'node_modules/.cache/orrery/parsed';

let engineHash: string | undefined;

export function parseScenarioOnce(text: string): Parsed {
  return parseOnce(text);
}

/**
 * Parses the scenarios of a folder, and throws if one is invalid. That takes seconds, so the first
 * worker leaves its results to the others until a file or the parser's sources change.
 */
export function parseScenarioFolder(folder: string) {
  const files = readdirSync(folder)
    .filter((file) => file.endsWith('.yaml'))
    .sort();
  const texts = files.map((file) => readFileSync(`${folder}/${file}`, 'utf8'));
  engineHash ??= hashEngine();
  const results = getOrParse(folder, hashValue([engineHash, texts]), texts);
  return texts.map((text, i) => {
    const parsed = parseOnce(text, results[i]);
    if ('problems' in parsed) throw new Error(`${files[i]}: ${JSON.stringify(parsed.problems)}`);
    return { file: files[i], text, scenario: parsed.scenario };
  });
}

function getOrParse(folder: string, stamp: string, texts: readonly string[]): Parsed[] {
  const path = `${CACHE_DIR}/${hashValue(folder)}`;
  try {
    const stored = deserialize(readFileSync(path));
    if (stored.stamp === stamp) return stored.results;
  } catch {
    // The file is missing, or in the format of a newer Node.
  }
  const results = texts.map(parseScenarioOnce);
  const bytes = serialize({ stamp, results });
  try {
    writeAtomically(path, bytes);
  } catch {
    // The checkout is read-only, or on Windows another worker has the file open.
  }
  return results;
}
