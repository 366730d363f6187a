import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { placeOf } from '../../src/app/lesson/segments';
import { entriesOf, examplesOf, matching } from '../../src/app/palette/entries';
import { isLocal, sharedLink } from '../../src/app/sharing/sharedLink';
import { texts } from '../../src/components/etcd/page/raftTexts';
import { layoutGround, layoutRing } from '../../src/components/etcd/page/ringLayout';
import { isOnWords } from '../../src/components/etcd/page/ringMembers';
import { readWorld } from '../../src/components/etcd/page/world';
import { describeConsequence } from '../../src/explain/consequenceTexts';
import { formatLink } from '../../src/link/link';
import { parseScenario } from '../../src/scenario/yaml';
import { hasScenes } from '../../src/store/steps';
import { changeView, horizonOf, isTold } from '../../src/store/store';
import { secondLang } from '../../src/store/view';
import { stage } from './support/stage';

/** What somebody does who stands before a class with a clicker. */

async function withLeaderStopped(step = 6) {
  const on = await stage(`#/s/minority-leader?step=${step}&p=raft`);
  const left = on.store.getState().instant.at;
  changeView(on.store, { reducedMotion: true });
  await on.session.act([{ do: 'crash', target: 'e4' }]);
  await on.session.computed();
  return { ...on, left };
}

describe("a branch of one's own", () => {
  it('misses what waits for a leader that never comes, but not the heal', async () => {
    const { session } = await withLeaderStopped(4);
    expect(await session.query('missed', {})).toEqual([
      expect.objectContaining({ do: 'put', client: 'writer-2' }),
    ]);
  });

  it('has no lesson, and counts the living', async () => {
    const { store } = await withLeaderStopped();
    expect(isTold(store.getState())).toBe(false);
    const world = readWorld(store.getState().instant.objects);
    const { letters } = layoutGround(
      world,
      { width: 600, height: 400 },
      { x: 300, y: 200 },
      { x: 120, y: 120 },
      texts.en,
    );
    expect(letters.map(({ words }) => words)).toEqual([
      '2 of 5, no majority',
      '2 of 5, no majority',
    ]);
  });

  it('keeps entries off the words when everybody asks for votes', async () => {
    const { store, session } = await withLeaderStopped();
    // The network heals behind it.
    session.step({ at: 8_000_000 });
    await session.settled();
    const { objects, at } = store.getState().instant;
    const { members } = layoutRing({
      world: readWorld(objects),
      now: at,
      width: 420,
      height: 336,
      selection: null,
      differing: new Set(),
      texts: texts.en,
      still: true,
    });
    const [top, next] = members;
    expect(next?.words).toHaveLength(1);
    expect(
      top?.cells.filter(({ x, y }) => isOnWords({ x: x + 12, y: y + 9 }, next?.words ?? [])),
    ).toEqual([]);
  });

  it('is gone through with the clicker, and left backwards at the step where it began', async () => {
    const { store, session, left } = await withLeaderStopped();
    session.nextLessonStep();
    await session.settled();
    expect(store.getState().instant.at).toBeGreaterThan(left + 1_000_000);
    for (const branch of ['B', 'A']) {
      session.previousLessonStep();
      await session.settled();
      expect(store.getState().branches.current).toBe(branch);
    }
    expect(store.getState().instant.at).toBe(left);
  });
});

it("the clicker gets past questions, which a scenario's own branch has too", async () => {
  const { store, session } = await stage('#/s/figure-8?b=B', 'older/figure-8');
  changeView(store, { reducedMotion: true });
  expect(horizonOf(store.getState())).not.toBeNull();
  const steps = store.getState().run?.lesson.steps ?? [];
  for (const { at } of steps.slice(1)) {
    session.nextLessonStep();
    await session.settled();
    expect(store.getState().instant.at).toBe(at);
  }
});

it('a text stands twice only for whoever asks, and never in the same words', () => {
  const both = { lang: 'en', bothLanguages: true } as const;
  expect(secondLang(both, { en: 'Yes', ko: '네' })).toBe('ko');
  expect(secondLang(both, { en: 'Yes', ko: 'Yes' })).toBeNull();
  expect(secondLang({ ...both, bothLanguages: false }, { en: 'Yes', ko: '네' })).toBeNull();
});

it('a lesson shares its step, and its palette offers only what it can show', async () => {
  const { store, address } = await stage('#/s/minority-leader?step=6');
  const link = await address.linkOfMoment();
  const plain = { changes: true, lang: null, theme: null };
  expect(sharedLink(link, { ...plain, what: 'moment' }).view).toEqual({ step: 6 });
  expect(sharedLink(link, { ...plain, what: 'run' }).view).toEqual({});
  const state = store.getState();
  const entries = entriesOf(state, []);
  const examples = examplesOf(entries, state).map(({ type }) => type);
  expect(examples).toContain('step 3');
  expect(examples).not.toContain('crash e1');
  expect(matching(entries, 'put x=5', state)).toEqual([]);
});

it('an address of this computer is known as one', () => {
  const hosts = ['127.0.0.1:4173', 'localhost', '[::1]:80', 'localhost.example.org'];
  expect(hosts.map((host) => isLocal(`http://${host}/#/`))).toEqual([true, true, true, false]);
});

describe('the whole lesson of the reference', () => {
  const text =
    /A whole lesson[^`]*```yaml\n([^`]*)/.exec(
      readFileSync('docs/scenario-format.md', 'utf8'),
    )?.[1] ?? '';

  it('has scenes in one language, and one number for question and answer', () => {
    const read = parseScenario(text);
    if (!('scenario' in read)) expect.fail(JSON.stringify(read));
    expect(hasScenes(read.scenario)).toBe(true);
    expect(read.scenario.lesson[1]?.say[0]?.text.ko).toBe('We cut them two and two.');
    expect(placeOf(read.scenario, 2)).toEqual({ number: 2, total: 2 });
  });

  it("is told once of another figure's layer, with those of its own", () => {
    const said = JSON.stringify(parseScenario(text.replace('majority]', 'watches]')));
    expect(said.match(/ring has no layer watches/g)).toHaveLength(1);
    expect(said).toContain('timers');
    expect(said).not.toContain('revisions');
  });
});

it('the clicker leads through a run without a lesson, and back', async () => {
  const document = {
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'bare', title: 'Bare' },
    until: '6s',
    cluster: { etcd: { members: 3 } },
  };
  const { store, session } = await stage(
    await formatLink({ route: { kind: 'custom', document }, view: { t: 0 } }),
  );
  changeView(store, { reducedMotion: true });
  session.nextLessonStep();
  await session.settled();
  expect(store.getState().instant.at).toBeGreaterThan(0);
  expect(store.getState().instant.at).toBeLessThan(6_000_000);
  session.previousLessonStep();
  await session.settled();
  expect(store.getState().instant.at).toBe(0);
});

it('the clicker stops at each pod of an ordered start, and not in the quiet after it', async () => {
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
  const { store, session } = await stage(
    await formatLink({ route: { kind: 'custom', document }, view: { t: 0 } }),
  );
  changeView(store, { reducedMotion: true });
  await session.computed();
  async function after(press: () => void) {
    const { at } = store.getState().instant;
    press();
    await expect
      .poll(() => store.getState().instant.at, { interval: 5, timeout: 15_000 })
      .not.toBe(at);
    return (await session.query('whyShort', { id: 'statefulset/default/db' }))?.gist;
  }
  for (const gist of ['0/3', '1/3', '2/3', '3/3', '3/3'])
    expect(await after(session.nextLessonStep)).toBe(gist);
  expect(store.getState().instant.at).toBe(40e6);
  for (const gist of ['3/3', '2/3']) expect(await after(session.previousLessonStep)).toBe(gist);
});

it('after a machine is deleted, each press leads to what followed, and that is said', async () => {
  const document = parse(readFileSync('public/examples/provider.yaml', 'utf8'));
  const { store, session } = await stage(
    await formatLink({
      route: { kind: 'custom', document: { ...document, until: '100s' } },
      view: { t: 32e6 },
    }),
  );
  changeView(store, { reducedMotion: true });
  // The first press comes while the branch is still being computed.
  await session.act([{ do: 'machine', target: 'node-a', to: 'delete' }]);
  for (const [en, ko] of [
    [
      /^controller-manager has heard no heartbeat for 50 s, so node-a is NotReady. db-0/,
      /node-a가 NotReady/,
    ],
    [/^cloud-controller-manager finds no machine for node-a[^.]*\.$/, /node-a의 머신/],
  ] as const) {
    const before = store.getState().instant.at;
    session.nextLessonStep();
    await expect
      .poll(() => store.getState().instant.at, { interval: 5, timeout: 30_000 })
      .not.toBe(before);
    const all = await session.query('consequences', { after: 32e6, workload: '' });
    const said = all.find(({ at }) => at === store.getState().instant.at);
    expect(said && describeConsequence(said, 'en')).toMatch(en);
    expect(said && describeConsequence(said, 'ko')).toMatch(ko);
  }
});
