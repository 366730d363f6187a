import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { StageBar } from '../../../../../src/features/stage/StageBar';
import { Scrubber, type ScrubberProps } from '../../../../../src/features/tools/timeline/Scrubber';
import { formatSkipped, timelineTexts } from '../../../../../src/features/tools/timeline/texts';
import { type Orrery, OrreryContext } from '../../../../../src/hooks/useOrrery';
import { createOrreryStore, type State } from '../../../../../src/store/store';
import type { View } from '../../../../../src/store/view';
import { formatTime } from '../../../../../src/viz/axis';

const noop = () => undefined;

interface BarState extends Partial<View> {
  readonly eventCount?: number;
  /** The share of the requested speed at which the run is playing. */
  readonly factor?: number;
}

function render({ eventCount = 413, factor, ...view }: BarState = {}): string {
  const state = createOrreryStore({ timelineOpen: true, ...view }).getState();
  const store = createStore<State>()(() => ({
    ...state,
    instant: { ...state.instant, at: 4_106_900, eventCount, end: { at: 12e6, eventCount: 900 } },
    playback:
      factor === undefined ? { state: 'paused' } : { state: 'playing', until: null, factor },
  }));
  return renderToStaticMarkup(
    <OrreryContext value={{ store, session: {} } as Orrery}>
      <StageBar hasDock isShort={false} isHeightLimited={false} />
    </OrreryContext>,
  );
}

const renderScrubber = (more: Partial<ScrubberProps> = {}) =>
  renderToStaticMarkup(
    <Scrubber
      {...{ at: 0, eventCount: 0, stop: 12e6, computedUntil: 12e6, hidesFuture: false, width: 800 }}
      {...{ start: 0, bookmarks: [], milestones: [], busyTimes: [], onScrub: noop, onSeek: noop }}
      lang="en"
      {...more}
    />,
  );

describe('the timeline on the page', () => {
  it('names the latest milestone on the scrubber, and none after an open question', () => {
    const milestones = ['Cut', 'e4 leads'].map((label, i) => ({
      ...{ at: (i + 1) * 1e6, event: i, label, sentence: label },
      tone: 'etcd' as const,
    }));
    const html = renderScrubber({
      milestones,
      at: 1e6,
      eventCount: 9,
      stop: 1.5e6,
      hidesFuture: true,
    });
    expect(html).toContain('aria-valuetext="1.000 seconds, event 8, Cut"');
    expect(html).not.toContain('e4 leads');
  });

  it('has its data attributes and shows the time and the event number', () => {
    const html = render();
    expect(html).toContain('data-panel="timeline"');
    expect(html).toContain('data-time="4106900"');
    expect(html).toContain('4.106\u00a0s');
    expect(html).toContain('event 412');
  });

  it('numbers the newest event as its card and its link do', () => {
    expect(render({ eventCount: 1 })).toContain('event 0');
    expect(render({ eventCount: 0 })).toContain('before the first event');
  });

  it('describes the playhead in the current language', () => {
    expect(render()).toContain('aria-valuetext="4.106 seconds, event 412"');
    expect(render({ lang: 'ko' })).toContain('aria-valuetext="4.106초, 이벤트 412"');
  });

  it('names every button in both languages', () => {
    for (const lang of ['en', 'ko'] as const) {
      const { previous, play, next } = timelineTexts[lang];
      const html = render({ lang });
      for (const name of [previous, play, next]) {
        expect(html).toContain(`aria-label="${name}"`);
      }
    }
    expect(render({ factor: 1 })).toContain('aria-label="Pause"');
  });

  it('hides what follows an open question', () => {
    const html = renderScrubber({ stop: 4_106_000, hidesFuture: true });
    expect(html).toContain('Not shown until you answer');
    expect(html).toContain('aria-valuemax="4106000"');
  });

  it('says which part of the run is still being computed', () => {
    expect(renderScrubber({ computedUntil: 4e6, lang: 'ko' })).toContain('계산하는 중');
    expect(renderScrubber({ computedUntil: 4e6 })).toContain('Still being computed');
    expect(renderScrubber()).not.toContain('computing');
  });

  it('renders before a run is loaded', () => {
    expect(render()).toContain('role="slider"');
    expect(renderScrubber({ stop: 0, computedUntil: 0 })).not.toContain('NaN');
  });

  it('shows the achieved rate when it is below the requested one', () => {
    expect(render({ rate: 100, factor: 0.382 })).toContain('reaches 38×');
    expect(render({ rate: 100, factor: 1 })).not.toContain('reaches');
  });
});

describe('timeline texts', () => {
  it('exist in both languages', () => {
    expect(Object.keys(timelineTexts.ko).sort()).toEqual(Object.keys(timelineTexts.en).sort());
  });

  it('keep their units', () => {
    expect([2e6, 300e6, 50_400e6].map(formatSkipped).join()).toMatch(/^2.0\ss,5.0\smin,14.0\sh$/);
    expect(formatTime(4_106_999)).toBe('4.106\u00a0s');
  });
});
