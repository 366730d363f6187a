import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { createLibrary } from '../../src/app/gallery/library';
import { entryOf } from '../../src/app/gallery/poster';
import { linkOf, momentName } from '../../src/app/sharing/address';
import { momentOf, resolve } from '../../src/app/sharing/resolve';
import { formatLink, parseLink } from '../../src/link/link';
import { parseScenario } from '../../src/scenario/yaml';
import { createOrreryStore } from '../../src/store/store';
import { lessonAnswer, tenEvents } from './fixturePlayer';
import { stage } from './support/stage';

const path = 'public/scenarios/minority-leader.yaml';
const parsed = parseScenario(readFileSync(path, 'utf8'));
const shipped = 'scenario' in parsed ? [parsed.scenario] : [];
const library = createLibrary({
  entries: async () => shipped.map(entryOf),
  picture: async () => null,
  read: async (id) => shipped.find((scenario) => scenario.id === id) ?? null,
  text: async () => readFileSync(path, 'utf8'),
});

async function open(hash: string) {
  return resolve(await parseLink(hash), hash, library);
}

describe('a link', () => {
  it('opens a scenario at the beginning of its lesson, with its own seed and focus', async () => {
    const { place, opening, view } = await open('#/s/minority-leader');
    expect(place).toMatchObject({ page: 'lesson', notice: null });
    expect(opening).toMatchObject({ moment: { lessonStep: 0 }, input: { seed: 42, actions: [] } });
    expect(opening?.selection).toBeNull();
    expect(view).toEqual({ rate: 0.5, free: false, tab: '', request: '', option: '', setting: '' });
  });

  it('sets seed, moment, focus, language and theme', async () => {
    const { opening, view } = await open(
      '#/s/minority-leader?t=4.106s&seed=7&f=etcd/e3/106&lang=ko&theme=dark&rate=2',
    );
    expect(opening).toMatchObject({ moment: { at: 4_106_000 }, input: { seed: 7 } });
    expect(opening?.selection).toEqual({ kind: 'entry', entity: 'etcd/e3', index: 106 });
    expect(view).toEqual({
      lang: 'ko',
      theme: 'dark',
      rate: 2,
      free: false,
      tab: '',
      request: '',
      option: '',
      setting: '',
    });
  });

  it.each([
    ['step=99', [{ part: 'step', asked: '99' }], { place: { step: shipped[0]?.lesson.length } }],
    ['t=99999s', [{ part: 't' }], { opening: { moment: { at: 12_000_000 } } }],
    ['f=etcd/e99', [{ part: 'f', asked: 'e99' }], { opening: { selection: null } }],
    [
      'b=D&d=C',
      [{ part: 'b', instead: 'A' }, { part: 'd' }],
      { opening: { forest: { current: 'A' }, beside: null } },
    ],
  ])('with an old %s opens the nearest that there is, and says so', async (asks, clamps, shown) => {
    const opened = await open(`#/s/minority-leader?${asks}`);
    expect(opened.place).toMatchObject({ notice: { kind: 'adjusted', clamps } });
    expect(opened).toMatchObject(shown);
  });

  it('prefers the event to the time, and the time to the step', () => {
    const [scenario = { lesson: [] }] = shipped;
    expect(momentOf({ k: 7, t: 5, step: 2 }, scenario)).toEqual({ step: 7 });
    expect(momentOf({ t: 5, step: 2 }, scenario)).toEqual({ at: 5 });
    expect(momentOf({ step: 2 }, scenario)).toEqual({ lessonStep: 1 });
  });

  it('to an unknown scenario leads to the gallery and names what is near', async () => {
    const { place, opening } = await open('#/s/minority-leadr');
    expect(opening).toBeNull();
    expect(place).toMatchObject({
      page: 'gallery',
      notice: { kind: 'missing', id: 'minority-leadr', near: ['minority-leader'] },
    });
  });

  it('keeps what can be read and says what could not', async () => {
    const { place, opening } = await open('#/s/minority-leader?t=soon&seed=7&a=1.AAAA');
    expect(opening).toMatchObject({ moment: { lessonStep: 0 }, input: { seed: 7 } });
    expect(place).toMatchObject({ page: 'lesson', notice: { kind: 'broken' } });
  });

  it.each(['#/x/1.AAAA', '#/x/9.abcd', '#/x/', '#/nowhere/at/all', '#%%%'])(
    '%s never leads to a blank page',
    async (hash) => {
      const { place } = await open(hash);
      expect(place.page).toBe('gallery');
      expect(place).toHaveProperty('notice.kind');
    },
  );

  it('with a document in it opens that document', async () => {
    const scenario = await library.find('minority-leader');
    expect(scenario).not.toBeNull();
    const document = { apiVersion: 'orrery/v1', nonsense: true };
    const hash = await formatLink({ route: { kind: 'custom', document }, view: {} });
    const { place } = await open(hash);
    expect(place).toMatchObject({ page: 'gallery', notice: { kind: 'broken', raw: hash } });
  });
});

describe('the link of a moment', () => {
  async function standing(hash: string) {
    const { place, opening, view } = await open(hash);
    const store = createOrreryStore(view);
    if (opening === null) throw new Error('nothing opened');
    store.setState((state) => ({
      place,
      run: {
        input: opening.input,
        timeline: tenEvents,
        lesson: lessonAnswer,
        computedUntil: tenEvents.end,
        isComplete: true,
      },
      playback: { state: 'paused' },
      instant: { ...state.instant, at: 4_106_000, step: 412 },
      selection: opening.selection,
    }));
    return store;
  }

  it('says the moment and what is selected, and leaves defaults out', async () => {
    const store = await standing('#/s/minority-leader?t=1s');
    expect(await formatLink(await linkOf(store.getState()))).toBe(
      '#/s/minority-leader?t=4.106s&f=etcd/e1',
    );
  });

  it('keeps a language, a theme and a seed that the link had', async () => {
    const store = await standing('#/s/minority-leader?t=1s&seed=7&lang=ko&theme=projector');
    expect(await formatLink(await linkOf(store.getState()))).toBe(
      '#/s/minority-leader?t=4.106s&seed=7&f=etcd/e1&lang=ko&theme=projector',
    );
  });

  it('names the drawn workload where the selection does not', async () => {
    const hash = '#/s/score?t=1s&p=workload&of=job/default/a.b&f=node/a.b';
    const { store } = await stage(hash, 'score');
    expect((await linkOf(store.getState())).view.workload).toBe('job/default/a.b');
    const before = momentName(store.getState());
    store.setState({ workload: 'job/default/c' });
    expect(momentName(store.getState())).not.toBe(before);
    expect((await parseLink(hash)).problems).toEqual([]);
  });

  it('does not exist while the run plays', async () => {
    const store = await standing('#/s/minority-leader?t=1s');
    expect(momentName(store.getState())).not.toBeNull();
    store.setState({ playback: { state: 'playing', until: null, factor: 1 } });
    expect(momentName(store.getState())).toBeNull();
  });
});
