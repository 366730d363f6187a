// @vitest-environment happy-dom

/** Opens each shipped story from its link, and records the home picture at every sentence. */

import { expect, test } from 'vitest';
import { formatStoryLink } from '../../src/content/stories/shippedStory';
import { SHIPPED_STORIES } from '../../src/content/stories/stories';
import { Workspace } from '../../src/features/stage/Workspace';
import { getStory } from '../../src/features/tools/story/story';
import { loadStoryMarks } from '../../src/features/tools/story/useWholeStory';
import type { Size } from '../../src/scenario/format/size';
import { changeView } from '../../src/store/store';
import { openPlayedApp } from '../support/playedApp';
import { expectRecording } from './support/expectRecording';
import { formatStops, type Stop } from './support/formatStops';
import { mountPage } from './support/mountPage';
import { listLabels } from './support/readThings';

/** The home page in a window of 1440×800. */
function measure(element: Element): Size {
  if (element.closest('.stage-companion')) return { width: 380, height: 556 };
  if (element.closest('.stage-picture')) return { width: 1_026, height: 556 };
  return { width: 1_440, height: 750 };
}

for (const shipped of SHIPPED_STORIES)
  test(`${shipped.id} matches its recording`, async () => {
    const app = await openPlayedApp(await formatStoryLink(shipped, 'en'));
    changeView(app.store, { reducedMotion: true });
    const page = await mountPage(<Workspace triesId={shipped.scenario} />, app, [app], measure);
    const readStop = (title: string, korean?: string): Stop => ({
      title,
      sentences: [
        listLabels(page.read('.stage-sentence')).join(' · '),
        ...(korean ? [korean] : []),
      ],
      things: page.read('.stage-picture, .stage-companion'),
    });
    const stops = [readStop('Start')];

    // The story's bar has a sentence's mark only once the run has been there.
    const allMarks = await page.perform(async () => {
      const loaded = await loadStoryMarks(app, new AbortController().signal);
      app.session.pauseAndSeek({ at: loaded.at(-1).at });
      await app.session.waitForCaptions();
      return loaded;
    });
    const story = getStory(app);
    const marks = story.markStore.getState().marks.slice(0, allMarks.length);
    expect(marks.map(({ at }) => at)).toEqual(allMarks.map(({ at }) => at));
    for (const mark of marks) {
      await page.perform(() => story.show(mark));
      const actor = mark.actor === 'ink' ? '' : `, ${mark.actor}`;
      stops.push(readStop(`${(mark.at / 1e6).toFixed(1)} s${actor}`, mark.sentence?.ko));
    }
    expectRecording('stories', shipped.id, formatStops(shipped.question.en, stops));
  });
