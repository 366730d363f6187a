/**
 * Work on a guide is found again after an upgrade, on the cluster on which it began. The recording
 * has the key, the revision and the cluster that engines 17 and 20 gave the same files.
 */

import { describe, expect, test } from 'vitest';
import { readClusters } from '../../src/cli/course';
import { continueGuides } from '../../src/features/activities/guides/continueGuides';
import {
  findGuideRevision,
  rememberGuideFiles,
  rememberGuideStart,
} from '../../src/features/session/saved-work/guideStarts';
import { createWork } from '../../src/features/session/saved-work/labWork';
import { openLab } from '../../src/features/session/saved-work/openLab';
import {
  findOwnWorkKey,
  isOnEarlierStart,
} from '../../src/features/session/saved-work/ownWorkKeys';
import { updateWork } from '../../src/features/session/saved-work/savedWork';
import { getGuideStart, withGuideStart } from '../../src/scenario/guides/guideStart';
import { readGuides } from '../../src/scenario/guides/readGuides';
import { computeRevision } from '../../src/scenario/saved-work/revisions';
import { listIds } from '../../src/store/storage/storage';
import { stubLocalStorage } from '../support/fakeStorage';
import { readRecorded } from './recorded';

type Texts = Record<string, string>;
interface Work {
  engine: number;
  key: string;
  revision: string;
  cluster: object;
}

const RECORDED = readRecorded<Record<string, { files: Texts; work: Work[] }>>('guide-work.json');
const CLUSTERS = readClusters();
/** The starting clusters of a later release. */
const LATER_CLUSTERS = Object.fromEntries(
  Object.entries(CLUSTERS).map(([id, document]) => [id, { ...document, kubeVersion: '1.36.0' }]),
);
const ACTIONS = [[15_000_000, 'kubectl', { command: 'echo mine' }]];

function convert(texts: Texts, clusters = CLUSTERS) {
  const files = Object.entries(texts).map(([path, text]) => ({ path, bytes: Buffer.from(text) }));
  return { files, guides: readGuides(files, clusters).guides };
}

function openFiles(texts: Texts, clusters = CLUSTERS) {
  const { files, guides } = convert(texts, clusters);
  const guide = continueGuides(guides, files, clusters)[0] ?? expect.fail('no guide');
  rememberGuideFiles(guide);
  return { key: findOwnWorkKey(guide.document), document: Object(guide.document) };
}

function storeWork({ key, engine }: Work): void {
  const work = { ...createWork(key, 1), actions: ACTIONS, engine };
  stubLocalStorage({ [`orrery.labs work ${key} 1`]: JSON.stringify(work) });
}

describe.each(Object.entries(RECORDED))('%s', (_, { files, work }) => {
  test.each(work)('keeps the work of engine $engine over this upgrade and the next', (saved) => {
    storeWork(saved);
    for (const clusters of [CLUSTERS, CLUSTERS, LATER_CLUSTERS]) {
      const { key, document } = openFiles(files, clusters);
      expect([key, document.cluster]).toEqual([saved.key, saved.cluster]);
      expect(document.kubeVersion).toBe('1.37.0');
    }
  });

  test('opens on the current cluster for a student without work', () => {
    stubLocalStorage();
    openFiles(files);
    const { document } = openFiles(files, LATER_CLUSTERS);
    expect([document.kubeVersion, isOnEarlierStart(document)]).toEqual(['1.36.0', false]);
    expect(listIds('guideStart')).toHaveLength(1);
  });
});

describe('work on an earlier cluster', () => {
  const { files, work } = RECORDED['a handout on etcd'] ?? expect.fail('not recorded');
  const saved = work[0] ?? expect.fail('not recorded');
  const edit = (from: string, to: string) => ({
    'keys.md': files['keys.md']?.replace(from, to) ?? '',
  });

  test('is noted, and outlasts a corrected typo, but not a cluster that the author names', () => {
    storeWork(saved);
    expect(isOnEarlierStart(openFiles(files).document)).toBe(true);
    const { key, document } = openFiles(edit('Stroe', 'Store'));
    expect([key, document.cluster]).toEqual([saved.key, saved.cluster]);
    expect(JSON.stringify(document)).toContain('Store a color');
    expect(openFiles(edit('# Keys', '---\ncluster: one-node\n---\n# Keys')).key).not.toBe(
      saved.key,
    );
  });

  test('has a notice on the page, but not in a talk, and nor has other work', async () => {
    async function readNote(document: object, isFresh: boolean) {
      const result = await openLab({ kind: 'custom', document }, 1, { isFresh });
      return result.status === 'opened' ? result.opened.versionNote : result.status;
    }
    stubLocalStorage();
    expect(await readNote(openFiles(files).document, false)).toBeNull();
    storeWork(saved);
    const { document } = openFiles(files);
    expect(await readNote(document, false)).toBe('olderStart');
    expect(await readNote(document, true)).toBeNull();
  });

  test('gives way to the current cluster after starting over', () => {
    storeWork(saved);
    openFiles(files);
    updateWork(saved.key, 1, { actions: [] }, ACTIONS);
    expect(openFiles(files).document.cluster).toEqual(work[1]?.cluster);
  });
});

describe.each(['a Killercoda folder', 'a handout on etcd'])('%s in a site’s course', (name) => {
  const { files, work } = RECORDED[name] ?? expect.fail('not recorded');
  const read = (clusters = CLUSTERS) => convert(files, clusters).guides[0]?.document ?? {};
  const find = (document: object, revision: string | undefined) =>
    findGuideRevision('id', document, revision, async () => CLUSTERS['two-nodes']);

  test('has the revision of engine 17, and no made-up one', async () => {
    stubLocalStorage();
    expect(await find(read(), work[0]?.revision)).toMatchObject({ cluster: work[0]?.cluster });
    expect(await find(read(), '00000000')).toBeNull();
  });

  test('keeps its cluster over the next upgrade', async () => {
    stubLocalStorage();
    rememberGuideStart('id', read());
    expect(await find(read(LATER_CLUSTERS), computeRevision(read()))).toEqual(read());
  });
});

test('an earlier start brings the time at which the student began', () => {
  const { document = {} } = convert({ 'a.md': '# A\n\nLook.' }).guides[0] ?? {};
  const start = { ...getGuideStart(document), time: '40s' };
  expect(withGuideStart(document, start)).toMatchObject({ lab: { start: '40s' } });
});
