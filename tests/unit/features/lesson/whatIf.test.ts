import { describe, expect, it } from 'vitest';
import { describeWhatIf } from '../../../../src/features/lesson/whatIfTexts';
import { buildLink } from '../../../../src/features/links/addressBar';
import { openApp } from '../../../support/testApp';

/** Stops a member at the end of a step of `minority-leader`, counted from 0. */
async function runWhatIf(index: number, member: string, question: number | null) {
  const { store, session } = await openApp('#/s/minority-leader');
  const steps = store.getState().run?.lesson.steps ?? [];
  const { at, eventCount } = steps[index] ?? {};
  const futures = await session.query('whatIf', {
    at: at ?? 0,
    eventCount: eventCount ?? 0,
    member,
    question,
  });
  return { futures, steps, store };
}

describe("a lesson's what-if", () => {
  it('describes the outcome of each run and creates no branch', async () => {
    const { futures, store } = await runWhatIf(5, 'e5', 6);
    expect(describeWhatIf(futures, 'en')).toEqual({
      stopped:
        'No side has a majority, so e1 and e4 can commit nothing; put x=2 waits for its answer.',
      lesson: 'In the lesson, e4 leads with a majority; put x=2 gets “ok”.',
    });
    expect(store.getState().branches.list).toHaveLength(1);
  });

  it('says so when stopping the member changes nothing', async () => {
    const { futures } = await runWhatIf(8, 'e2', null);
    expect(describeWhatIf(futures, 'ko')).toEqual({
      stopped: 'e4가 계속 리더예요.',
      lesson: '레슨에서도 결과는 같아요.',
    });
  });

  it.each([
    ['comes to it', 'e2'],
    ['never comes to it', 'e4'],
  ])('ends before the next question where the branch %s', async (_, member) => {
    const { futures, steps } = await runWhatIf(5, member, 6);
    expect(futures.isCutShort).toBe(true);
    for (const { scene, actions } of [futures.stopped, futures.lesson]) {
      expect(actions.map((action) => action.do)).toEqual(['put']);
      expect(scene.points.at(-1)?.at).toBe(steps[6]?.at);
    }
  });

  it('still heals the network when it continues, although x=2 was never committed', async () => {
    const { futures } = await runWhatIf(5, 'e4', null);
    expect(futures.stopped.actions.map((action) => action.do)).toEqual(['put', 'heal']);
    expect(describeWhatIf(futures, 'en').stopped).toMatch(
      /^e\d is elected only after the network heals, .* later.*x=2 has an unknown outcome/,
    );
  });
});

describe('the number of a step in a link', () => {
  it.each([
    ['n=3', 2, 'n=3&s=minority-write'],
    ['n=3a', 3, 'n=3a&s=write-times-out'],
    ['n=4', 4, 'n=4&s=majority-elects'],
    ['step=4', 3, 'n=3a&s=write-times-out'],
    ['n=4&step=2', 4, 'n=4&s=majority-elects'],
    ['n=4a', 4, 'n=4&s=majority-elects'],
    ['n=77', 9, 'n=8&s=summary'],
  ])('%s opens step %i of the document and is shared as %s', async (query, step, shared) => {
    const { store, address } = await openApp(`#/s/minority-leader?${query}`);
    expect(store.getState().place).toMatchObject({ page: 'lesson', step });
    expect((await address.toUrl(await buildLink(store.getState()))).split('?')[1]).toBe(shared);
  });
});
