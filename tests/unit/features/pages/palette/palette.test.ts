import { describe, expect, it } from 'vitest';
import {
  buildPaletteEntries,
  filterPaletteEntries,
} from '../../../../../src/features/pages/palette/paletteEntries';
import {
  type PaletteContext,
  type PaletteEntry,
  searchEntries,
} from '../../../../../src/features/pages/palette/paletteEntry';
import { buildLink } from '../../../../../src/features/session/links/buildLink';
import { describeUserActions } from '../../../../../src/features/tools/actions/branchTexts';
import {
  formatKeyCap,
  getCommandKeyCaps,
  groupKeyRows,
  isCharacterKey,
} from '../../../../../src/hooks/keyCaps';
import { findCommand, KEY_ROWS } from '../../../../../src/hooks/keymap';
import { GLOSSARY } from '../../../../../src/i18n/glossary';
import { getCurrentBranch } from '../../../../../src/store/branches';
import { getListedPanels } from '../../../../../src/store/panelSelectors';
import { select } from '../../../../../src/store/store';
import { getButtons } from '../../../../support/buttonLessons';
import { openApp, type TestApp } from '../../../../support/testApp';

const unreachable = (what: string) => () => {
  throw new Error(`${what} is not for this entry`);
};

function createPaletteContext(
  { store, session, address, library }: TestApp,
  more: Partial<PaletteContext> = {},
): PaletteContext {
  return {
    store,
    session,
    address,
    library,
    runCommand: unreachable('a command'),
    select: (selection) => select(store, selection),
    navigate: unreachable('a link'),
    ...more,
  };
}

async function openPalette(hash: string) {
  const app = await openApp(hash);
  const entries = buildPaletteEntries(app.store.getState(), await app.library.list());
  const find = (query: string) => filterPaletteEntries(entries, query, app.store.getState());
  return { on: app, entries, find };
}

const ids = (entries: readonly PaletteEntry[]) => entries.map(({ id }) => id);

const STATECHART_IDS = ['election', 'cluster', 'placement'].map((name) => `statechart/try-${name}`);

it('leads first to the running statecharts, by any of their names', async () => {
  const { find } = await openPalette('#/s/minority-leader?t=2.9s');
  for (const query of ['statechart', 'state machine', 'xstate', '상태 기계', '상태 머신', '상태도'])
    expect(ids(find(query)).slice(0, 3), query).toEqual(STATECHART_IDS);
});

describe('the palette in Explore', () => {
  it('lists entities, actions, steps, commands, rates, themes, languages and the other scenarios', async () => {
    const { entries } = await openPalette('#/s/minority-leader?t=2.9s');
    expect(ids(entries)).toEqual(
      expect.arrayContaining([
        'entity/etcd/e1',
        'entity/client/writer',
        'entity/network',
        'action/crash/e3',
        'action/timeout/e2',
        'action/preset/twoCentres',
        'action/add-learner',
        'action/rule/preVote',
        'action/get/x/e1/serializable',
        'lesson/0',
        'command/playPause',
        'view/panel/etcd',
        'view/theme/dark',
        'view/lang/ko',
        'view/rate/10',
        'scenario/first-election',
      ]),
    );
    expect(ids(entries)).not.toContain('scenario/minority-leader');
    expect(new Set(ids(entries)).size).toBe(entries.length);
  });

  it('leaves out what cannot be done now', async () => {
    const { entries } = await openPalette('#/s/minority-leader?t=2.9s');
    // e1 is running, there is nothing to undo, the rate is 0.5 and the palette is open.
    for (const absent of [
      'action/restart/e1',
      'action/resume/e1',
      'command/undo',
      'command/split',
      'command/palette',
      'view/rate/0.5',
      'view/theme/light',
    ])
      expect(ids(entries)).not.toContain(absent);
  });

  it('offers to restart a stopped member on the branch that stopping it created', async () => {
    const { on: app, find } = await openPalette('#/s/minority-leader?t=2.9s');
    const crash = find('crash e2')[0];
    expect(crash?.id).toBe('action/crash/e2');
    crash?.run(createPaletteContext(app));
    await app.session.switchBranch('B');
    const { branches, instant } = app.store.getState();
    expect(getCurrentBranch(branches).actions.map(({ action }) => action)).toEqual([
      { do: 'crash', target: 'e2', signal: 'KILL' },
    ]);
    app.session.pauseAndSeek({ at: instant.at + 1_000 });
    await app.session.waitUntilSettled();
    const now = ids(buildPaletteEntries(app.store.getState(), []));
    expect(now).toContain('action/restart/e2');
    expect(now).not.toContain('action/crash/e2');
    expect(now).toContain('branch/A');
    expect(now).toContain('command/undo');
  });

  it('offers actions at the end of the run, which they extend', async () => {
    const { entries } = await openPalette('#/s/minority-leader?t=12s');
    expect(ids(entries)).toContain('action/crash/e1');
  });

  it('selects the chosen entity and opens the chosen scenario', async () => {
    const { on: app, find } = await openPalette('#/s/minority-leader?t=2.9s');
    find('e4')
      .find(({ group }) => group === 'entities')
      ?.run(createPaletteContext(app));
    expect(app.store.getState().selection).toEqual({ kind: 'entity', id: 'etcd/e4' });
    const followed: string[] = [];
    find('Raft 리더 선출')[0]?.run(
      createPaletteContext(app, { navigate: (to) => followed.push(to) }),
    );
    expect(followed).toEqual(['/s/first-election']);
  });
});

describe('the etcd browser', () => {
  it('takes the stage, becomes part of the link, and closes again', async () => {
    const { on: app, entries } = await openPalette('#/s/minority-leader?t=2.9s');
    const press = (all: readonly PaletteEntry[]) =>
      all.find(({ id }) => id === 'view/panel/etcd')?.run(createPaletteContext(app));
    const panels = () => getListedPanels(app.store.getState());
    press(entries);
    expect(panels()).toEqual(['etcd']);
    press(buildPaletteEntries(app.store.getState(), []));
    expect(panels()).toEqual(['raft']);
  });

  it('is not offered in a consistency lab', async () => {
    const { entries } = await openPalette('#/s/cap-side-by-side');
    expect(ids(entries)).not.toContain('view/panel/etcd');
  });
});

describe('typed commands', () => {
  it.each([
    ['seed 7', 'typed/seed/7'],
    ['시드 7', 'typed/seed/7'],
    ['t 2.4s', 'typed/time/2400000'],
    ['t=250ms', 'typed/time/250000'],
    ['시간 2.4', 'typed/time/2400000'],
    ['event 118', 'typed/event/118'],
    ['이벤트 118', 'typed/event/118'],
    ['step 3', 'typed/step/3'],
    ['3단계', 'typed/step/3'],
  ])('%s comes first', async (query, id) => {
    const { find } = await openPalette('#/s/minority-leader?t=2.9s');
    expect(find(query)[0]?.id).toBe(id);
  });

  it('go to a time, an event and a step', async () => {
    const { on: app, find } = await openPalette('#/s/minority-leader?t=2.9s');
    find('t 2.4s')[0]?.run(createPaletteContext(app));
    await app.session.waitUntilSettled();
    expect(app.store.getState().instant.at).toBe(2_400_000);
    find('event 118')[0]?.run(createPaletteContext(app));
    await app.session.waitUntilSettled();
    expect(app.store.getState().instant.event?.id).toBe(118);
    expect(app.store.getState().selection).toEqual({ kind: 'event', id: 118 });
  });

  it('write and read keys', async () => {
    const { find } = await openPalette('#/s/minority-leader?t=2.9s');
    expect(find('put z=5')[0]?.id).toBe('action/put/z');
    expect(
      find('get z')
        .slice(0, 3)
        .map(({ title }) => title.en),
    ).toEqual([
      'Read z at the leader, linearizable',
      'Read z at the leader, serializable',
      'Read z at the leader, leader-local',
    ]);
  });

  it('offer nothing that the run does not have', async () => {
    const { find } = await openPalette('#/s/minority-leader?t=2.9s');
    for (const query of ['seed 42', 'seed 99999999999', 't 13s', 'event 9999999', 'step 40'])
      expect(find(query).filter(({ group }) => group === 'typed')).toEqual([]);
  });
});

describe('the palette on the home page', () => {
  it('offers scenarios, glossary terms and view settings, and besides them only buttons', async () => {
    const { entries } = await openPalette('#/');
    expect(ids(entries.filter(({ group }) => group !== 'buttons'))).toEqual([
      'scenario/first-election',
      'scenario/minority-leader',
      'open',
      'view/theme/dark',
      'view/theme/projector',
      'view/lang/ko',
      'view/both',
      'command/motion',
      'command/present',
      'command/help',
      ...GLOSSARY.map(({ name }) => `word/${name.en}`),
      'pending',
      'feature/first-hour',
      'feature/own-app',
      'feature/failures',
      'feature/home',
      'feature/stories',
      'feature/practice',
      'feature/terms',
      'feature/review',
      'feature/progress',
      'build',
      'write-lesson',
      'find-run',
      'classroom-file',
      ...['svg', 'csv', 'print', 'film', 'yaml', 'jsonl'].map((kind) => `save/${kind}`),
      ...STATECHART_IDS,
      'review/etcd',
      'course',
      'notes',
      'levels',
      'instructors',
      'talk',
      'labs',
      'hard-way',
      'exam',
      'assign',
      'grade',
      'write-a-lab',
    ]);
  });
});

describe('the search', () => {
  const entry = (id: string, en: string, ko: string): PaletteEntry => ({
    id,
    group: 'commands',
    title: { en, ko },
    run: () => undefined,
  });
  const two = [
    entry('play', 'Play or pause', '재생, 일시 정지'),
    entry('stop', 'Stop e1', 'e1 정지'),
  ];

  it('finds Korean and English words, in any order', () => {
    expect(ids(searchEntries(two, 'pause play'))).toEqual(['play']);
    expect(ids(searchEntries(two, '정지 e1'))).toEqual(['stop']);
    expect(ids(searchEntries(two, '정지'))).toEqual(['play', 'stop']);
    expect(ids(searchEntries(two, 'STOP'))).toEqual(['stop']);
    expect(searchEntries(two, 'nothing like it')).toEqual([]);
  });

  it('matches an incomplete Hangul syllable, and initial consonants', () => {
    expect(ids(searchEntries(two, '재새'))).toEqual(['play']);
    expect(ids(searchEntries(two, 'ㅈㅅ'))).toEqual(['play']);
  });

  it('ranks a match at the start of a word above one inside it', () => {
    const words = [entry('inside', 'Undo', '취소'), entry('start', 'Do it', '하기')];
    expect(ids(searchEntries(words, 'do'))).toEqual(['start', 'inside']);
  });
});

describe('the keys', () => {
  it('are labeled as on the keyboard', () => {
    expect(formatKeyCap('shift+arrowleft')).toBe('Shift ←');
    expect(formatKeyCap('ctrl+shift+z')).toBe('Ctrl Shift Z');
    expect(formatKeyCap(' ')).toBe('Space');
    expect(getCommandKeyCaps('palette')).toEqual(['/', 'Ctrl K']);
  });

  it('have labels that match their bindings in every row', () => {
    for (const { shortcutKeys, bindings } of KEY_ROWS)
      expect(Object.keys(bindings).map(formatKeyCap)).toEqual(
        expect.arrayContaining([...shortcutKeys]),
      );
  });

  it('each belong to one group', () => {
    const rows = groupKeyRows().flatMap(([, found]) => found);
    expect(rows.length).toBe(KEY_ROWS.length);
    expect(new Set(rows).size).toBe(KEY_ROWS.length);
  });

  it('that type a character are the ones that the setting turns off', () => {
    expect(['K', '[', '?', 'Shift B', '1'].every(isCharacterKey)).toBe(true);
    expect(['Space', '←', 'Alt ←', 'Shift →', 'PageUp', 'Esc', 'Ctrl K'].some(isCharacterKey)).toBe(
      false,
    );
  });

  it('keep working with a Hangul keyboard layout', () => {
    const press = { altKey: false, shiftKey: false, ctrlKey: false, metaKey: false };
    expect(findCommand({ ...press, key: 'ㅏ', code: 'KeyK' })).toBe('playPause');
    expect(findCommand({ ...press, key: 'ㅏ', code: 'KeyK' }, false)).toBeNull();
    expect(findCommand({ ...press, key: 'ㅏ', code: 'KeyK', ctrlKey: true })).toBe('palette');
  });
});

it('finds a glossary term on the home page, and links only to a lesson that exists', async () => {
  const { on: app, find } = await openPalette('#/');
  expect(find('Pending')[0]?.detail?.en).toContain('waits for a node');
  expect(find('').filter(({ group }) => group === 'words')).toEqual([]);
  const followed: string[] = [];
  const context = createPaletteContext(app, { navigate: (to) => followed.push(to) });
  for (const catalog of [[], await app.library.list()])
    buildPaletteEntries(app.store.getState(), catalog)
      .find(({ id }) => id === 'word/partition')
      ?.run(context);
  expect(followed).toEqual(['/s/minority-leader']);
});

it("scheduler terms lead to a board tab, where a challenge's actions use their button labels", async () => {
  const home = await openApp('#/', 'score', 'two-of-six');
  const entries = buildPaletteEntries(home.store.getState(), await home.library.list());
  for (const word of [
    'scoring',
    'backoff',
    'plugin',
    'queue',
    'CEL',
    'expression',
    'ImageLocality',
  ])
    expect(ids(searchEntries(entries, word)).join(), word).toContain('view/board/');
  const followed: string[] = [];
  entries
    .find(({ id }) => id === 'view/board/scoring')
    ?.run(createPaletteContext(home, { navigate: (to) => followed.push(to) }));
  const { store } = await openApp(`#${followed[0]}`, 'score');
  expect((await buildLink(store.getState())).view.tab).toBe('scoring');

  const buttons = getButtons('score');
  const { actions, label } = buttons[0] ?? expect.fail('no button');
  expect(describeUserActions([...actions, ...actions], 'ko', buttons)).toBe(
    `“${label.ko}”, “${label.ko}”`,
  );
});
