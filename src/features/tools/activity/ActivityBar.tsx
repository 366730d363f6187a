/** Fills the bar for an activity, and ends it with the one worded button that leads on. */

import './activityBar.css';
import { type ReactElement, type ReactNode, useContext } from 'react';
import { getWindowSize } from '../../../hooks/pageLayout';
import { useOrreryState } from '../../../hooks/useOrrery';
import { useSize } from '../../../hooks/useSize';
import { Bar, MIN_FULL_BAR_WIDTH, PlaybackButton } from '../bar/Bar';
import { MainButton, type MainButtonProps } from '../bar/MainButton';
import { ChapterBarContext } from './chapterBarContext';

export interface FrameButton extends MainButtonProps {
  /** The back button shows its label beside its arrow, because it does more than go back. */
  readonly isWorded?: boolean | undefined;
}

export interface PlayButton extends FrameButton {
  readonly icon: 'play' | 'pause' | 'replay';
}

export interface ActivityBarProps {
  readonly back?: FrameButton | null | undefined;
  readonly play?: PlayButton | undefined;
  /** The activity's steps, as a `MarkRow` and a caption. In a talk, its chapters come before them. */
  readonly track?: ReactNode;
  readonly speed?: ReactNode;
  /** Links and plain buttons, such as "Hint". */
  readonly aside?: ReactNode;
  readonly hasShare?: boolean;
  readonly menu?: ReactNode;
  readonly forward?: FrameButton | null | undefined;
}

/** Renders nothing in a window that a presenter controls (`isLed`), such as a student's phone. */
export function ActivityBar(props: ActivityBarProps): ReactNode {
  return !useOrreryState(({ view }) => view.isLed) && <MeasuredBar {...props} />;
}

function MeasuredBar(props: ActivityBarProps): ReactElement {
  const { back, play, track, speed, aside, hasShare, menu, forward } = props;
  const talk = useOrreryState(({ view }) => view.talk);
  const ChapterBar = useContext(ChapterBarContext);
  const [ref, size] = useSize<HTMLElement>();
  const buttons = (back || play) && (
    <>
      {back && <SideButton slot="back" icon="previous" button={back} />}
      {play && <SideButton slot="play" icon={play.icon} button={play} />}
    </>
  );
  return (
    <footer ref={ref} className="frame-footer">
      <Bar
        {...{ buttons, speed, hasShare, menu }}
        isShort={(size ?? getWindowSize()).width < MIN_FULL_BAR_WIDTH}
        track={
          <>
            {talk && ChapterBar && <ChapterBar talk={talk} />}
            {track}
          </>
        }
        tools={<div data-frame="aside">{aside}</div>}
        end={forward && <MainButton {...forward} />}
      />
    </footer>
  );
}

interface SideButtonProps {
  readonly slot: 'back' | 'play';
  readonly icon: 'previous' | PlayButton['icon'];
  readonly button: FrameButton;
}

function SideButton({ slot, icon, button }: SideButtonProps): ReactElement {
  const { label, onPress, isDisabled, isWorded, attributes } = button;
  return (
    <PlaybackButton
      icon={icon}
      text={label}
      data-frame={slot}
      data-worded={isWorded || undefined}
      disabled={isDisabled}
      onClick={() => onPress()}
      {...attributes}
    />
  );
}
