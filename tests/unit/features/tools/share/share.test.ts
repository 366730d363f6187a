import { describe, expect, it } from 'vitest';
import type { Action } from '../../../../../src/actions/registry';
import {
  buildSharedLink,
  getLinkReach,
  hasChanges,
} from '../../../../../src/features/session/links/sharedLink';
import { toIframeTag, toMarkdownLink } from '../../../../../src/features/tools/share/markup';
import { formatLink, type Link, parseLink } from '../../../../../src/protocols/link/link';
import { parseScenario } from '../../../../../src/scenario/read/yaml';
import { getRunEnd } from '../../../../../src/scenario/run/runEnd';
import { serializeWithActions } from '../../../../../src/scenario/saved-work/savedFile';
import {
  getPreferenceChanges,
  readPreferences,
  writePreferences,
} from '../../../../../src/store/preferences';
import { DEFAULT_VIEW } from '../../../../../src/store/view';
import { InProcessPlayer } from '../../../../../src/worker/inProcessPlayer';
import { stubLocalStorage } from '../../../../support/fakeStorage';
import { createTestLibrary, openApp, readScenarioFile } from '../../../../support/testApp';

const link: Link = {
  route: { kind: 'scenario', id: 'minority-leader' },
  view: {
    t: 4_106_000,
    k: 412,
    seed: 7,
    focus: 'etcd/e1',
    lang: 'ko',
    panels: ['raft'],
    actions: [[1_000_000, 'heal', {}]],
    branch: 'B',
    bookmarks: [2_000_000],
    fingerprint: '01234567',
    engine: '2',
    checksums: `bg~${'A'.repeat(48)}`,
  },
};
const shareOptions = { scope: 'moment', includesChanges: true, lang: null, theme: null } as const;

describe('a shared link', () => {
  it('holds the moment and its fingerprint, and no language unless one is chosen', () => {
    const { lang: _lang, ...rest } = link.view;
    expect(buildSharedLink(link, shareOptions).view).toEqual(rest);
    expect(buildSharedLink(link, { ...shareOptions, lang: 'ko', theme: 'dark' }).view).toEqual({
      ...rest,
      lang: 'ko',
      theme: 'dark',
    });
  });

  it('holds only the run when the whole run is shared', () => {
    expect(buildSharedLink(link, { ...shareOptions, scope: 'run' }).view).toEqual({
      engine: '2',
      seed: 7,
      panels: ['raft'],
      actions: link.view.actions,
      branch: 'B',
      bookmarks: [2_000_000],
    });
  });

  it("without the user's changes has no fingerprint, because it is a different run", () => {
    expect(buildSharedLink(link, { ...shareOptions, includesChanges: false }).view).toEqual({
      t: 4_106_000,
      seed: 7,
      focus: 'etcd/e1',
      panels: ['raft'],
    });
    expect(hasChanges(link)).toBe(true);
    expect(hasChanges({ ...link, view: { t: 1, branch: 'B', beside: 'A' } })).toBe(false);
  });

  it.each([
    [2_000, 'everywhere'],
    [2_001, 'perhaps'],
    [8_000, 'perhaps'],
    [8_001, 'fileFirst'],
    [64_000, 'fileFirst'],
    [64_001, 'fileOnly'],
  ])('with %i characters is classified as %s', (length, reach) => {
    expect(getLinkReach(length)).toBe(reach);
  });

  it('can be copied as Markdown and as an iframe, with the title escaped', () => {
    expect(toMarkdownLink('http://a/#/s/b?t=1s', 'A [b], t = 1 s')).toBe(
      '[A \\[b\\], t = 1 s](http://a/#/s/b?t=1s)',
    );
    expect(toMarkdownLink('http://a/', '<img src=x> *a* & `b`')).toBe(
      '[\\<img src=x\\> \\*a\\* \\& \\`b\\`](http://a/)',
    );
    expect(toIframeTag('http://a/#/s/b?t=1s&k=2', 'A "b" <c>')).toBe(
      '<iframe src="http://a/?mode=embed#/s/b?t=1s&amp;k=2" title="A &quot;b&quot; &lt;c&gt;" width="100%" height="640" style="max-width: 960px; border: 0" loading="lazy" allowfullscreen></iframe>',
    );
  });
});

describe('the link of the moment', () => {
  it('opens elsewhere on the same state, branch and selection', async () => {
    const here = await openApp('#/s/minority-leader?lang=ko&p=raft,net');
    await here.session.act([{ do: 'crash', target: 'e2', signal: 'KILL' }]);
    here.session.pauseAndSeek({ at: 4_000_000 });
    const momentLink = await here.address.getMomentLink();
    expect(momentLink.view).toMatchObject({ lang: 'ko', panels: ['raft', 'net'] });
    const there = await openApp(await formatLink(momentLink));
    expect((await there.session.query('fingerprint', {})).fingerprint).toBe(
      momentLink.view.fingerprint,
    );
    const { branches, place, view } = there.store.getState();
    expect(branches.current).toBe('B');
    expect(branches.list.map(({ name }) => name)).toEqual(['A', 'B']);
    expect(place).toMatchObject({ panels: ['raft', 'network'], notice: null });
    expect(view.lang).toBe('ko');
  });

  it('reports panels that this version does not have', async () => {
    const { store } = await openApp('#/s/minority-leader?p=raft,constructor');
    expect(store.getState().place).toMatchObject({
      panels: ['raft'],
      notice: { kind: 'broken', problems: [{ part: 'p' }] },
    });
  });

  it('waits for a pending action', async () => {
    const { store, session, address } = await openApp('#/s/minority-leader?t=2s');
    const acting = session.act([{ do: 'crash', target: 'e2', signal: 'KILL' }]);
    await new Promise((soon) => setTimeout(soon, 0));
    const momentLink = await address.getMomentLink();
    await acting;
    expect(momentLink.view.actions).toBeDefined();
    expect(momentLink.view.fingerprint).toBe((await session.query('fingerprint', {})).fingerprint);
    expect(store.getState().branches.current).toBe('B');
  });

  it('pauses a playing run so that it names one moment', async () => {
    const { store, session, address } = await openApp('#/s/minority-leader?t=2s');
    session.play();
    expect(store.getState().playback.state).toBe('playing');
    await address.getMomentLink();
    expect(store.getState().playback.state).toBe('paused');
  });
});

describe('the scenario file', () => {
  const timedActions: readonly (readonly [number, Action])[] = [
    [500_000, { do: 'crash', target: 'e2', signal: 'KILL' }],
    [
      900_001,
      { do: 'put', client: 'you', member: 'leader', key: 'z', value: '5', timeout: 5_000_000 },
    ],
    [1_500_000, { do: 'restart', target: 'e2' }],
    [1_700_000, { do: 'addMember', member: 'e6', learner: true }],
    [
      2_000_000,
      { do: 'network', latency: { kind: 'uniform', min: 1_000, max: 5_000 }, loss: 0.08 },
    ],
    [2_500_000, { do: 'set', rule: 'preVote', to: false, target: null }],
    [3_000_000, { do: 'flap', target: 'e1', every: 3_000_000 }],
    [5_000_000, { do: 'compact', target: 'leader', index: null }],
    [12_000_000, { do: 'heal' }],
  ];
  const actions = timedActions.map(([at, action]) => ({ at, action }));

  async function runToEnd(text: string, seed: number, done: typeof actions) {
    const parsed = parseScenario(text);
    if (!('scenario' in parsed)) throw new Error(JSON.stringify(parsed.problems, null, 1));
    const player = new InProcessPlayer();
    await player.load({ scenario: parsed.scenario, seed, actions: done });
    await player.seek('end');
    return {
      trace: await player.query('traceHash', {}),
      state: await player.query('fingerprint', {}),
      seed: parsed.scenario.seed,
    };
  }

  it.each(['minority-leader', 'first-election'])(
    "of %s with the user's actions produces an identical run",
    async (id) => {
      const scenario = (await createTestLibrary(id).find(id)) ?? expect.fail(`there is no ${id}`);
      const done = actions.filter(({ at }) => at <= scenario.until);
      const text = serializeWithActions(readScenarioFile(id), {
        seed: 7,
        actions: done,
        comment: ' Saved.',
        // An action at the very end extends the run, and Share writes the new end too.
        fields: { until: `${getRunEnd(scenario, done) / 1e6}s` },
      });
      const alone = await runToEnd(text, 7, []);
      expect(alone).toEqual({ ...(await runToEnd(readScenarioFile(id), 7, done)), seed: 7 });
    },
  );

  it("keeps the file's comments and drops the expectations of the unmodified run", () => {
    const text = serializeWithActions(readScenarioFile('minority-leader'), {
      seed: 42,
      actions,
      comment: ' Saved.',
    });
    expect(text.startsWith('# Saved.\n')).toBe(true);
    expect(text).toContain('# The cluster has a past');
    expect(text).not.toMatch(/^expect:/m);
    expect(text).toContain('{ at: 500ms, do: crash, target: e2 }');
  });

  it('without actions is the file itself, with its seed', async () => {
    const text = serializeWithActions(readScenarioFile('minority-leader'), {
      seed: 9,
      actions: [],
      comment: ' Saved.',
    });
    expect(text).toContain('expect:');
    expect(await runToEnd(text, 9, [])).toEqual({
      ...(await runToEnd(readScenarioFile('minority-leader'), 9, [])),
      seed: 9,
    });
  });

  it('of a document from a link starts with apiVersion and kind', async () => {
    const document = {
      apiVersion: 'orrery/v1',
      cluster: { etcd: { members: 3 } },
      kind: 'Scenario',
      metadata: { name: 'mine', title: 'Mine' },
      until: '3s',
    };
    const hash = await formatLink({ route: { kind: 'custom', document }, view: {} });
    const { link: read } = await parseLink(hash);
    if (read.route.kind !== 'custom') throw new Error('it is a document');
    const text = serializeWithActions(read.route.document as object, {
      seed: 3,
      actions: actions.slice(0, 1),
      comment: ' Saved.',
    });
    expect(text.split('\n').slice(0, 4)).toEqual([
      '# Saved.',
      '',
      'apiVersion: orrery/v1',
      'kind: Scenario',
    ]);
    expect('scenario' in parseScenario(text)).toBe(true);
  });
});

describe('preferences', () => {
  it('remember that single-key shortcuts are off, and default to on', () => {
    const stored = stubLocalStorage().items;
    expect(readPreferences().letterKeys).toBe(true);
    const changes = getPreferenceChanges(DEFAULT_VIEW, { ...DEFAULT_VIEW, letterKeys: false });
    expect(changes).toEqual({ letterKeys: false });
    writePreferences(changes ?? {});
    expect(readPreferences().letterKeys).toBe(false);
    stored.set('orrery.preferences', '{"letterKeys":"no"}');
    expect(readPreferences().letterKeys).toBe(true);
  });
});
