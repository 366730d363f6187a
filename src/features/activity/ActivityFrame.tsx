/** The layout of every activity: a sentence, a picture, what to choose, and one way forward. */

import './activityFrame.css';
import './frameChoices.css';
import { type CSSProperties, type ReactElement, type ReactNode, useEffect, useRef } from 'react';
import { chooseVariant } from '../../hooks/pageLayout';
import { useOrreryState } from '../../hooks/useOrrery';
import { useSize } from '../../hooks/useSize';
import type { LayoutVariant, Size } from '../../scenario/panel';
import { FrameFooter, type FrameFooterProps } from './FrameFooter';
import { useFittedText } from './useFittedText';

/** What a picture needs to know about its place in the frame. */
interface PictureRoom {
  readonly size: Size;
  readonly variant: LayoutVariant;
  /** The smallest legible label, in pixels. A drawing with smaller ones must be scaled up. */
  readonly minLabelSize: number;
}

interface Props extends FrameFooterProps {
  /** Its room has a fixed height, so a long sentence gets smaller letters. */
  readonly sentence: ReactNode;
  /** The picture. A function is called once its room has been measured. */
  readonly children: ReactNode | ((room: PictureRoom) => ReactNode);
  /** A command and what it printed. Null keeps the room free, so that the picture stays in place. */
  readonly output?: ReactNode;
  /** `QuestionOptions` with the class `frame-choices`. Null keeps the room free. */
  readonly choices?: ReactNode;
  /** On a phone, the choices are stacked in room for this many rows. With 1, they share a row. */
  readonly choiceRows?: number;
  /** Replaces the footer, for an activity that renders a `FrameFooter` of its own. */
  readonly footer?: ReactNode;
  /** Another element is the page's main landmark, and takes the focus. */
  readonly isNested?: boolean;
  readonly className?: string;
  readonly attributes?: Readonly<Record<`data-${string}`, string | number | boolean | undefined>>;
}

const MIN_LABEL_SIZES: Readonly<Record<LayoutVariant, number>> = {
  article: 12,
  study: 14,
  projector: 18,
};

/** Fills the rest of a flex column that is as high as the window, below the page's header. */
export function ActivityFrame(props: Props): ReactElement {
  const { sentence, children, output, choices, choiceRows = 1, isNested = false } = props;
  const theme = useOrreryState(({ view }) => view.theme);
  const takesFocus = useOrreryState(({ view }) => view.role === 'own') && !isNested;
  const sentenceRef = useFittedText();
  const [pictureRef, size] = useSize<HTMLDivElement>();
  const hasChoices = Boolean(choices);
  const isInTalk = useOrreryState(({ view }) => view.talk !== null);
  const hadChoices = useRef(false);
  // The button that led here from a talk's last part is gone, and so is a choice after it was made.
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
    <Root
      className={`activity-frame ${props.className ?? ''}`}
      style={{ '--choice-rows': choiceRows } as CSSProperties}
      {...props.attributes}
    >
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
      {choices !== undefined && (
        <div data-frame="choices" data-stacked={choiceRows > 1 || undefined}>
          {choices}
        </div>
      )}
      {props.footer ?? <FrameFooter {...props} />}
    </Root>
  );
}
