/** SVG drawing of the Raft ring, with an optional overlay. */

import { memo, type ReactNode, useMemo } from 'react';
import { Drawing, HatchPattern } from '../../viz/Drawing';
import { drawMessages, drawRing } from './drawRing';
import { MEMBER_RADIUS } from './ringGeometry';
import { layoutRing, type RingInput, type RingMarks } from './ringLayout';

/** Geometry of the drawing, for positioning an overlay. */
interface RingCanvas {
  readonly width: number;
  readonly height: number;
  readonly scale: number;
  readonly members: RingMarks['members'];
  /** Radius of a member. */
  readonly r: number;
}

interface RingDrawingProps extends RingInput {
  readonly scale: number;
  readonly caption: string;
  readonly onSelect: (id: string | null) => void;
  readonly renderOverlay: ((canvas: RingCanvas) => ReactNode) | null;
  /** True to leave members and clients unchanged in this frame. */
  readonly skipMembers: boolean;
}

/** The ring of members, their links and the messages between them. */
export const RingDrawing = memo(function RingDrawing(props: RingDrawingProps) {
  const { scale, caption, onSelect, renderOverlay, skipMembers, ...input } = props;
  const {
    world,
    now,
    width,
    height,
    selection,
    changedEntityIds,
    texts,
    reducedMotion,
    collapsesHeartbeats = false,
  } = input;
  const marks = useMemo(
    () =>
      layoutRing({
        world,
        now,
        width: width / scale,
        height,
        selection,
        changedEntityIds,
        texts,
        reducedMotion,
        collapsesHeartbeats,
      }),
    [
      world,
      now,
      width,
      height,
      scale,
      selection,
      changedEntityIds,
      texts,
      reducedMotion,
      collapsesHeartbeats,
    ],
  );
  return (
    <div className="raft-canvas">
      <Drawing
        className="raft-ring"
        caption={caption}
        marks={marks}
        draw={skipMembers ? drawMessages : drawRing}
        scale={scale}
        onSelect={onSelect}
      >
        <HatchPattern id="raft-hatch" />
      </Drawing>
      {renderOverlay?.({ ...marks, scale, r: MEMBER_RADIUS })}
    </div>
  );
});
