/** Runs the real precomputation in a copy of the sources that ships one small scenario. */

import { execFileSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { NIGHTLY } from '../../support/nightly';

const SCENARIO = `apiVersion: orrery/v1
kind: Scenario
metadata: { name: small, title: Small }
until: 5s
poster: 4s
cluster: { etcd: { members: 3 } }
`;

test(
  'the cache follows a changed scenario and a changed engine, and survives damage',
  NIGHTLY,
  () => {
    const root = mkdtempSync(join(tmpdir(), 'orrery precompute '));
    onTestFinished(() => rmSync(root, { recursive: true }));
    const at = (path: string) => join(root, path);
    function edit(path: string, from: string | RegExp, to: string) {
      const text = readFileSync(at(path), 'utf8');
      expect(text).toMatch(from);
      writeFileSync(at(path), text.replace(from, to));
    }
    for (const path of ['src', 'tools/build', 'package.json', 'tsconfig.json'])
      cpSync(path, at(path), { recursive: true });
    symlinkSync(resolve('node_modules'), at('node_modules'), 'junction');
    mkdirSync(at('public/examples'), { recursive: true });
    writeFileSync(at('public/examples/small.yaml'), SCENARIO);
    edit(
      'tools/build/precomputedFiles.ts',
      /export function listStoredStarts.*\{/,
      `$& const small = 'public/examples/small.yaml';
    return [planStart(parseScenarioFile(small, readFileSync(small, 'utf8')).scenario, 3_000_000, engineHash)];`,
    );
    // The notes name shipped scenarios, which this copy lacks.
    edit('tools/build/precomputeJobs.ts', '() => writeNotesFiles(settings),', '');

    const listCache = () =>
      readdirSync(at('.cache/precomputed')).map((name) => at(`.cache/precomputed/${name}`));
    function precompute() {
      rmSync(at('site'), { recursive: true, force: true });
      mkdirSync(at('site/assets'), { recursive: true });
      execFileSync(process.execPath, ['--import', 'tsx', 'tools/build/precompute.ts', 'site'], {
        cwd: root,
      });
      const names = readdirSync(at('site/assets'));
      const read = (suffix: string) =>
        readFileSync(at(`site/assets/${names.find((name) => name.endsWith(suffix))}`));
      return {
        names: names.join(),
        headStart: String(read('.json')),
        // Without its name, which differs whether or not the events do.
        storedStart: JSON.stringify(JSON.parse(String(gunzipSync(read('.bin')))).graph),
        page: readFileSync(at('site/s/small/index.html'), 'utf8'),
      };
    }
    function expectAllNew(before: object, after: object) {
      const unchanged = Object.entries(after).filter(
        ([key, value]) => Object(before)[key] === value,
      );
      expect(unchanged.map(([key]) => key)).toEqual([]);
    }

    const first = precompute();
    const [damaged = '', ...intact] = listCache();
    const getInodes = () => intact.map((file) => statSync(file).ino);
    const inodes = getInodes();
    writeFileSync(damaged, readFileSync(damaged).subarray(0, 100));
    expect(precompute()).toEqual(first);
    expect(getInodes()).toEqual(inodes);

    edit('public/examples/small.yaml', 'members: 3', 'members: 5');
    const second = precompute();
    expectAllNew(first, second);

    // With ticks of 100 s, nobody has campaigned yet.
    edit('src/sim/control-plane/etcd/schema.ts', 'tick: 100_000,', 'tick: 100_000_000,');
    expectAllNew(second, precompute());
    expect(listCache()).toHaveLength(3);
  },
);
