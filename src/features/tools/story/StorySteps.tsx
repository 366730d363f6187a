/** A story as a row of marks, and as a list of its sentences. */

import { type ReactElement, useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { Menu } from '../../../components/Menu';
import { useOrreryState } from '../../../hooks/useOrrery';
import { useWordingContext } from '../../../hooks/useWordingContext';
import { MarkRow, MarkShape, type MarksProps } from '../bar/MarkRow';
import { timelineTexts } from '../timeline/texts';
import { describeMark } from './describeMark';
import type { Story } from './story';
import { getMarkKey, type StoryMark } from './storyMarks';

/** Finding steps takes time, so those of older commands wait until the list is opened. */
const PRELOADED_COMMANDS = 3;
/** The output and steps of the command at the cursor come first. */
const PRELOAD_DELAY_MS = 600;

interface StoryStepsProps {
  readonly story: Story;
  readonly isShort: boolean;
}

export default function StorySteps({ story, isShort }: StoryStepsProps): ReactElement {
  const { marks, current } = useStore(story.markStore);
  const context = useWordingContext(
    useMemo(() => marks.flatMap((mark) => (mark.kind === 'step' ? mark.step.rows : [])), [marks]),
  );
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const texts = timelineTexts[context.lang];
  const [isOpen, setOpen] = useState(false);
  const isPaused = useOrreryState(({ playback }) => playback.state === 'paused');
  useEffect(() => {
    if (!isOpen && !isPaused) return;
    const loading = new AbortController();
    const count = isOpen ? Number.POSITIVE_INFINITY : PRELOADED_COMMANDS;
    const load = () => void story.loadCommands(count, loading.signal);
    const timer = setTimeout(load, isOpen ? 0 : PRELOAD_DELAY_MS);
    return () => {
      clearTimeout(timer);
      loading.abort();
    };
  }, [story, isOpen, isPaused]);
  const shared = {
    marks,
    current,
    getKey: getMarkKey,
    getText: (mark: StoryMark) => describeMark(mark, context, scenario),
  };
  function choose(mark: StoryMark): void {
    story.show(mark);
    setOpen(false);
  }
  const label = isShort ? (
    <div className="story-count">
      {texts.stepCount(current + 1, marks.length)} <span className="sr-only">{texts.allSteps}</span>
    </div>
  ) : (
    <>
      <svg className="line-icon" viewBox="0 0 16 16" aria-hidden="true">
        <path d="M1 3h1m3 0h10M1 8h1m3 0h10M1 13h1m3 0h10" />
      </svg>
      <span>{texts.allSteps}</span>
    </>
  );
  return (
    <>
      {!isShort && <MarkRow {...shared} label={texts.steps} onChoose={choose} />}
      <Menu className="story-all" title={texts.allSteps} {...{ label, isOpen }} onOpen={setOpen}>
        <SentenceList {...shared} label={texts.allSteps} onChoose={choose} />
      </Menu>
    </>
  );
}

function SentenceList(props: MarksProps<StoryMark>): ReactElement {
  const { marks, current, label, getKey, getText, onChoose } = props;
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => list.current?.querySelector<HTMLElement>('[aria-current]')?.focus(), []);
  return (
    <ol ref={list} className="story-list" aria-label={label}>
      {marks.map((mark, i) => (
        <li key={getKey(mark)}>
          <button
            type="button"
            aria-current={i === current ? 'step' : undefined}
            onClick={({ detail }) => {
              // After a pointer's click, Space must play instead of opening the list again.
              if (detail === 0) list.current?.closest('details')?.querySelector('summary')?.focus();
              onChoose(mark);
            }}
          >
            <MarkShape actor={mark.actor} isAhead={i > current} />
            <span>{getText(mark)}</span>
          </button>
        </li>
      ))}
    </ol>
  );
}
