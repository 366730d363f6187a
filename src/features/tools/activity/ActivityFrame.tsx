/**
 * The screen layout that lessons, levels, slides and guided labs share. From top to bottom: a
 * sentence, a picture, optional command output, answer options, and the bar.
 */

import './activityFrame.css';
import './frameChoices.css';
import { type ReactElement, type ReactNode, useEffect, useRef } from 'react';
import { chooseVariant } from '../../../hooks/pageLayout';
import { useOrreryState } from '../../../hooks/useOrrery';
import { useSize } from '../../../hooks/useSize';
import type { LayoutVariant } from '../../../scenario/format/panel';
import type { Size } from '../../../scenario/format/size';
import { MIN_LABEL_SIZES } from '../../../viz/labelSize';
import { ActivityBar, type ActivityBarProps } from './ActivityBar';
import { useFittedText } from './useFittedText';

/** What a picture needs to know about its place in the frame. */
interface PictureSpace {
  readonly size: Size;
  readonly variant: LayoutVariant;
  /** The smallest legible label, in pixels. Each drawing chooses its own scale by it. */
  readonly minLabelSize: number;
}

interface Props extends ActivityBarProps {
  /** The text above the picture. Its box has a fixed height, so a long text gets a smaller font. */
  readonly sentence: ReactNode;
  /** The picture. A render function is called once the available space has been measured. */
  readonly children: ReactNode | ((room: PictureSpace) => ReactNode);
  /** A command and its output. Null reserves the space, so that the picture does not move. */
  readonly output?: ReactNode;
  /** `QuestionOptions` with the class `frame-choices`. Null reserves the space. */
  readonly choices?: ReactNode;
  /** Replaces the footer, for an activity that renders a `ActivityBar` of its own. */
  readonly footer?: ReactNode;
  /** Another element is the page's main landmark, and takes the focus. */
  readonly isNested?: boolean;
  readonly className?: string;
  readonly attributes?: Readonly<Record<`data-${string}`, string | number | boolean | undefined>>;
}

/** Fills the rest of a flex column that is as high as the window, below the page's header. */
export function ActivityFrame(props: Props): ReactElement {
  const { sentence, children, output, choices, isNested = false } = props;
  const theme = useOrreryState(({ view }) => view.theme);
  const takesFocus = useOrreryState(({ view }) => view.role === 'own') && !isNested;
  const sentenceRef = useFittedText();
  const [pictureRef, size] = useSize<HTMLDivElement>();
  const hasChoices = Boolean(choices);
  const isInTalk = useOrreryState(({ view }) => view.talk !== null);
  const hadChoices = useRef(false);
  // Focus the picture if the focused button has been removed: the Next button of the talk's
  // previous part, or an option that was just chosen.
  useEffect(() => {
    const isFocusLost =
      (isInTalk || hadChoices.current) && document.activeElement === document.body;
    if (takesFocus && isFocusLost) pictureRef.current?.focus({ preventScroll: true });
    hadChoices.current = hasChoices;
  }, [takesFocus, isInTalk, pictureRef, hasChoices]);

  function renderPicture(): ReactNode {
    if (typeof children !== 'function') return children;
    if (size === null) return null;
    const variant = chooseVariant(size.width, theme);
    return children({ size, variant, minLabelSize: MIN_LABEL_SIZES[variant] });
  }

  const Root = isNested ? 'div' : 'main';
  return (
    <Root className={`activity-frame ${props.className ?? ''}`} {...props.attributes}>
      <div ref={sentenceRef} data-frame="sentence" aria-live="polite">
        <div>{sentence}</div>
      </div>
      <div ref={pictureRef} data-frame="picture" id={isNested ? undefined : 'stage'} tabIndex={-1}>
        {renderPicture()}
      </div>
      {output !== undefined && (
        <div data-frame="output" tabIndex={output ? 0 : undefined}>
          {output}
        </div>
      )}
      {choices !== undefined && <div data-frame="choices">{choices}</div>}
      {props.footer ?? <ActivityBar {...props} />}
    </Root>
  );
}
