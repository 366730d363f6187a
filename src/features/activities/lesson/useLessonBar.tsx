import type { ReactNode } from 'react';
import { MenuButton } from '../../../components/Dropdown';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { ActivityBarProps, PlayButton } from '../../tools/activity/ActivityBar';
import { useLessonContext, useLessonPlaybackState } from './lessonContext';
import { lessonTexts } from './lessonTexts';

// It has the timeline's texts, which a lesson's first picture does not wait for.
const SpeedSelect = lazyComponent(async () => ({
  default: (await import('../../tools/story/SpeedSelect')).SpeedSelect,
}));

/** The parts of the bar that a lesson's steps and experiments have in common. */
export function useLessonBar(canPlay: boolean, menuEntries?: ReactNode): ActivityBarProps {
  const { lessonNavigation, lessonPlayback } = useLessonContext();
  const labels = lessonTexts[useOrreryState(({ view }) => view.lang)];
  const state = useLessonPlaybackState((playback) => playback.state);
  const isEmbedded = useOrrery().containerRef !== undefined;
  const isOwnPage = useOrreryState(({ view }) => view.role !== 'speaker') && !isEmbedded;

  function getPlayButton(): PlayButton {
    const { toggle, replay } = lessonPlayback;
    if (!canPlay) return { icon: 'play', label: labels.play, onPress: toggle, isDisabled: true };
    if (state === 'playing') return { icon: 'pause', label: labels.pause, onPress: toggle };
    if (state === 'paused') return { icon: 'play', label: labels.play, onPress: toggle };
    return { icon: 'replay', label: labels.replay, onPress: replay };
  }

  return {
    play: getPlayButton(),
    speed: <SpeedSelect />,
    hasShare: isOwnPage,
    menu: isOwnPage && (
      <>
        <MenuButton onClick={() => lessonNavigation.explore()}>
          {labels.explore} <kbd>E</kbd>
        </MenuButton>
        {menuEntries}
      </>
    ),
  };
}
