import './placement.css';
import { type PointerEvent, useState } from 'react';
import { Drawing } from '../../../../ui/Drawing';
import { blend, drawMarks, enlarged } from '../../../../ui/marks';
import type { FigureProps } from '../../../../ui/viewProps';
import { type PlacementInput, zoomOf } from './placementFrame';
import { layoutPlacement } from './placementLayout';
import { texts } from './placementWords';

/** Pods and the nodes that they may or may not go to, as a lesson's picture. */
export default function PlacementFigure(props: FigureProps) {
  const { instant, size, show, ever = show, glide, lang, onSelect } = props;
  const [pointed, setPointed] = useState<string | null>(null);
  const zoom = zoomOf(props.room);
  const { x, y, width, height } = props.room;
  const room = { x: x / zoom, y: y / zoom, width: width / zoom, height: height / zoom };
  const input = { instant, room, show, ever, lang, selection: pointed ?? props.selection };
  const layout = (one: PlacementInput) =>
    props.variant === 'projector' ? enlarged(layoutPlacement(one), room) : layoutPlacement(one);
  const from = layout({ ...input, show: glide?.shown ?? show });
  const to = glide && layout({ ...input, instant: { ...instant, objects: glide.objects } });
  const marks = blend(from, to ?? from, glide?.share ?? 0);
  // A part of the message shows its nodes as soon as one points at it.
  function point({ target }: PointerEvent): void {
    const part = target instanceof Element ? target.closest('[data-entity^="fragment-"]') : null;
    setPointed(part?.getAttribute('data-entity') ?? null);
  }
  return (
    <div className="placement" onPointerOver={point} onPointerLeave={() => setPointed(null)}>
      <Drawing
        className="placement-drawing"
        caption={texts[lang].caption}
        marks={{ width: size.width / zoom, height: size.height / zoom, marks }}
        draw={drawMarks}
        scale={zoom}
        onSelect={onSelect}
      />
    </div>
  );
}
