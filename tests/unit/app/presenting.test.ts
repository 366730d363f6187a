/** Presenting a lesson to a class with a clicker. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { describeFact, formatSentence } from '../../../src/explain/wording/describeFact';
import {
  buildPaletteEntries,
  filterPaletteEntries,
  getExampleQueries,
} from '../../../src/features/pages/palette/paletteEntries';
import { buildSharedLink, isLocalUrl } from '../../../src/features/session/links/sharedLink';
import { getStepPosition } from '../../../src/features/session/playback/trackSegments';
import { getWordingContext } from '../../../src/hooks/useWordingContext';
import { formatLink } from '../../../src/protocols/link/link';
import { parseScenario } from '../../../src/scenario/read/yaml';
import { hasScenes } from '../../../src/store/lessonSteps';
import { changeView, getQuestionHorizon, isGuided, type State } from '../../../src/store/store';
import { getSecondLang } from '../../../src/store/view';
import { raftTexts } from '../../../src/views/etcd/raftTexts';
import { readRaftWorld } from '../../../src/views/etcd/raftWorld';
import { layoutEtcdRing } from '../../../src/views/etcd/ring/layoutEtcdRing';
import { findMarkProblems } from '../../support/geometry';
import { openApp } from '../../support/testApp';
import { getText } from '../views/etcd/marks';

/** Opens the lesson at a step and crashes the leader, as a presenter would. */
async function withLeaderStopped(step = 6) {
  const app = await openApp(`#/s/minority-leader?step=${step}&p=raft`);
  const branchedAt = app.store.getState().instant.at;
  changeView(app.store, { reducedMotion: true });
  await app.session.act([{ do: 'crash', target: 'e4' }]);
  await app.session.waitUntilComputed();
  return { ...app, left: branchedAt };
}

const RING_BOUNDS = { x: 0, y: 0, width: 914, height: 602 };

function layoutPanelRing({ instant: { objects, at } }: State) {
  const input = {
    bounds: RING_BOUNDS,
    texts: raftTexts.en,
    reducedMotion: true,
  };
  return layoutEtcdRing({ ...input, world: readRaftWorld(objects), now: at }).marks;
}

describe('a branch created by the presenter', () => {
  it('reports as missed the write that waits for a leader, but not the heal', async () => {
    const { session } = await withLeaderStopped(4);
    expect(await session.query('missedActions', {})).toEqual([
      expect.objectContaining({ do: 'put', client: 'writer-2' }),
    ]);
  });

  it('has no narration, and counts only running members', async () => {
    const { store } = await withLeaderStopped();
    expect(isGuided(store.getState())).toBe(false);
    const counts = layoutPanelRing(store.getState()).filter(({ layer }) => layer === 'majority');
    expect(counts.map(getText)).toEqual(['2 of 5: no quorum', '2 of 5: no quorum']);
  });

  it('keeps log entries clear of the labels when all members request votes', async () => {
    const { store, session } = await withLeaderStopped();
    // By this time the network has healed.
    session.pauseAndSeek({ at: 8_000_000 });
    await session.waitUntilSettled();
    const marks = layoutPanelRing(store.getState());
    expect(marks.map(({ data }) => data?.state).join()).toContain('candidate');
    expect(findMarkProblems({ ...RING_BOUNDS, marks })).toEqual([]);
  });

  it('can be stepped through with the clicker, and going back leaves it where it began', async () => {
    const { store, session, left: branchedAt } = await withLeaderStopped();
    session.nextLessonStep();
    await session.waitUntilSettled();
    expect(store.getState().instant.at).toBeGreaterThan(branchedAt + 1_000_000);
    for (const branch of ['B', 'A']) {
      session.previousLessonStep();
      await session.waitUntilSettled();
      expect(store.getState().branches.current).toBe(branch);
    }
    expect(store.getState().instant.at).toBe(branchedAt);
  });
});

it("the clicker gets past questions, also on a scenario's own branch", async () => {
  const { store, session } = await openApp('#/s/figure-8?b=B', 'older/figure-8');
  changeView(store, { reducedMotion: true });
  expect(getQuestionHorizon(store.getState())).not.toBeNull();
  const steps = store.getState().run?.lesson.steps ?? [];
  for (const { at } of steps.slice(1)) {
    session.nextLessonStep();
    await session.waitUntilSettled();
    expect(store.getState().instant.at).toBe(at);
  }
});

it('the second language is shown only when enabled and when its text differs', () => {
  const both = { lang: 'en', bothLanguages: true } as const;
  expect(getSecondLang(both, { en: 'Yes', ko: '네' })).toBe('ko');
  expect(getSecondLang(both, { en: 'Yes', ko: 'Yes' })).toBeNull();
  expect(getSecondLang({ ...both, bothLanguages: false }, { en: 'Yes', ko: '네' })).toBeNull();
});

it('a lesson shares its step, and its palette lists only what it can show', async () => {
  const { store, address } = await openApp('#/s/minority-leader?step=6');
  const link = await address.getMomentLink();
  const plain = { includesChanges: true, lang: null, theme: null };
  expect(buildSharedLink(link, { ...plain, scope: 'moment' }).view).toEqual({
    step: 6,
    stepId: 'two-leaders',
    edition: store.getState().run?.input.scenario.edition ?? 'none',
  });
  expect(buildSharedLink(link, { ...plain, scope: 'run' }).view).toEqual({});
  const state = store.getState();
  const entries = buildPaletteEntries(state, []);
  const examples = getExampleQueries(entries, state).map(({ query }) => query);
  expect(examples).toContain('step 3');
  expect(examples).not.toContain('crash e1');
  expect(filterPaletteEntries(entries, 'put x=5', state)).toEqual([]);
});

it('a loopback address is recognized as local', () => {
  const hosts = ['127.0.0.1:4173', 'localhost', '[::1]:80', 'localhost.example.org'];
  expect(hosts.map((host) => isLocalUrl(`http://${host}/#/`))).toEqual([true, true, true, false]);
});

describe('the complete lesson in the format reference', () => {
  const text =
    /a complete lesson[^`]*```yaml\n([^`]*)/.exec(
      readFileSync('docs/scenario/fields.md', 'utf8'),
    )?.[1] ?? '';

  it('has scenes in one language, and one step number for a question and its answer', () => {
    const read = parseScenario(text);
    if (!('scenario' in read)) expect.fail(JSON.stringify(read));
    expect(hasScenes(read.scenario)).toBe(true);
    expect(read.scenario.lesson[1]?.say[0]?.text.ko).toBe('We split them two and two.');
    expect(getStepPosition(read.scenario, 2)).toEqual({ number: 2, total: 2 });
  });

  it("reports another figure's layer once and lists the valid layers", () => {
    const said = JSON.stringify(parseScenario(text.replace('majority]', 'watches]')));
    expect(said.match(/ring has no layer watches/g)).toHaveLength(1);
    expect(said).toContain('timers');
    expect(said).not.toContain('revisions');
  });
});

it('the clicker steps through a run without a lesson, and back', async () => {
  const document = {
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'bare', title: 'Bare' },
    until: '6s',
    cluster: { etcd: { members: 3 } },
  };
  const { store, session } = await openApp(
    await formatLink({ route: { kind: 'custom', document }, view: { t: 0 } }),
  );
  changeView(store, { reducedMotion: true });
  session.nextLessonStep();
  await session.waitUntilSettled();
  expect(store.getState().instant.at).toBeGreaterThan(0);
  expect(store.getState().instant.at).toBeLessThan(6_000_000);
  session.previousLessonStep();
  await session.waitUntilSettled();
  expect(store.getState().instant.at).toBe(0);
});

it('the clicker stops at each pod of an ordered start, but not in the idle time after it', async () => {
  const labels = { app: 'db' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'a', image: 'pg:1' }] } };
  const spec = { replicas: 3, selector: { matchLabels: labels }, template };
  const document = {
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'mine', title: 'Mine' },
    until: '40s',
    panels: ['workload'],
    cluster: { nodes: 1, etcd: { members: 1 } },
    objects: [{ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec }],
  };
  const { store, session } = await openApp(
    await formatLink({ route: { kind: 'custom', document }, view: { t: 0 } }),
  );
  changeView(store, { reducedMotion: true });
  await session.waitUntilComputed();
  async function after(press: () => void) {
    const { at } = store.getState().instant;
    press();
    await expect
      .poll(() => store.getState().instant.at, { interval: 5, timeout: 15_000 })
      .not.toBe(at);
    return (await session.query('shortfall', { id: 'statefulset/default/db' }))?.summary;
  }
  for (const gist of ['0/3', '1/3', '2/3', '3/3', '3/3'])
    expect(await after(session.nextLessonStep)).toBe(gist);
  expect(store.getState().instant.at).toBe(40e6);
  for (const gist of ['3/3', '2/3']) expect(await after(session.previousLessonStep)).toBe(gist);
});

it('after a machine is deleted, each press goes to the next consequence and describes it', async () => {
  const document = parse(readFileSync('public/examples/provider.yaml', 'utf8'));
  const { store, session } = await openApp(
    await formatLink({
      route: { kind: 'custom', document: { ...document, until: '100s' } },
      view: { t: 32e6 },
    }),
  );
  changeView(store, { reducedMotion: true });
  // The first press comes while the branch is still being computed.
  await session.act([{ do: 'machine', target: 'node-a', to: 'delete' }]);
  for (const [en, ko] of [
    [/^The route controller reported a problem with Node node-a: .*instance not found/, /node-a/],
    [
      /^The node lifecycle controller received no heartbeat for over 50 s, so it marked node-a NotReady/,
      /node-a.*NotReady/,
    ],
    [
      /^The cloud node lifecycle controller found no machine [^.]* node-a\.$/,
      /머신이 없어서 .*node-a 노드를 삭제/,
    ],
  ] as const) {
    const before = store.getState().instant.at;
    session.nextLessonStep();
    await expect
      .poll(() => store.getState().instant.at, { interval: 5, timeout: 30_000 })
      .not.toBe(before);
    const all = await session.query('feedStops', { after: 32e6, workload: '' });
    const { rows = [] } = all.find(({ at }) => at === store.getState().instant.at) ?? {};
    const wording = getWordingContext(store.getState(), rows);
    const describeRows = (lang: 'en' | 'ko') =>
      rows.map((row) => formatSentence(describeFact(row, { ...wording, lang }))).join(' ');
    expect(describeRows('en')).toMatch(en);
    expect(describeRows('ko')).toMatch(ko);
  }
});
