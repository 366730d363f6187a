import './placement.css';
import { useState } from 'react';
import type { Size } from '../../../../scenario/panel';
import { select } from '../../../../store/store';
import { useAsked } from '../../../../ui/asking';
import { Drawing } from '../../../../ui/Drawing';
import { drawMarks, enlarged } from '../../../../ui/marks';
import { useOrrery, useOrreryState } from '../../../../ui/orrery';
import type { PanelProps } from '../../../../ui/viewProps';
import { castOf, isWaiting, NARROW, type PlacementInput } from './placementFrame';
import { layoutPlacement } from './placementLayout';
import { texts } from './placementWords';

/** The picture that a lesson has ended on, at the cursor of whichever branch. */
export default function PlacementPanel({ instant: frame, size, side, variant }: PanelProps) {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const [selection, setSelection] = useState<string | null>(null);
  const scenery = useAsked('scenery', { figure: 'placement' }, side);
  if (scenery === undefined) return <div data-busy />;
  // Without a lesson's slow motion a message would only flicker.
  const still = [...frame.objects.values()].filter(({ kind }) => kind !== 'flight');
  const own = new Map(scenery);
  const objects = {
    get: (key: string) => own.get(key) ?? frame.objects.get(key),
    values: () => still,
  };
  const instant = { at: frame.at, objects };
  const steps =
    scenario?.figure === 'placement'
      ? scenario.lesson.map(({ scene }) => scene?.show ?? [])
      : [USUAL];
  const layers = liveLayers(steps, instant);
  const { scale, ...paper } = paperOf(
    variant === 'article' ? { ...size, height: LEAST.height + LINE } : size,
  );
  // No way to the numbers stands in the corner here.
  const y = paper.width < NARROW || layers.ever.has('use') ? 0 : -48;
  const room = { x: 2, y, width: paper.width - 4, height: paper.height - y };
  // What only travels would lie on its pod.
  const marks = layoutPlacement({ ...layers, instant, room, lang, selection }).filter(
    ({ via }) => via === undefined,
  );
  function onSelect(id: string | null): void {
    setSelection(id);
    if (id !== null && /^(pod|node)\//.test(id)) select(store, { kind: 'entity', id });
  }
  return (
    <div className="placement live">
      <Drawing
        className="placement-drawing"
        caption={texts[lang].caption}
        marks={{ ...paper, marks: variant === 'projector' ? enlarged(marks, room) : marks }}
        draw={drawMarks}
        scale={scale}
        onSelect={onSelect}
      />
      <p aria-live="polite">{marks.find(({ is }) => is?.entity === selection)?.is?.label}</p>
    </div>
  );
}

/** Where no lesson has chosen. */
const USUAL = ['nodes', 'pods', 'waiting', 'labels', 'taints', 'soft', 'rules'];
/** These look back on what the lesson has done, which the viewer may have undone. */
const BYGONE = ['later', 'field', 'reasons'];

/** Those of the last step; and a pod that is refused says why, though none was in that step. */
export function liveLayers(
  steps: readonly (readonly string[])[],
  instant: PlacementInput['instant'],
) {
  const last = (steps.at(-1) ?? []).filter((layer) => !BYGONE.includes(layer));
  const hasFoot = !last.some((layer) => ['use', 'schedulers', 'rope'].includes(layer));
  const why = hasFoot ? ['verdicts', 'message'] : [];
  const { subject } = castOf(instant);
  return {
    show: new Set(subject !== null && isWaiting(subject) ? [...last, ...why] : last),
    ever: new Set([...steps.flat(), ...why]),
  };
}

/** With less room than this it is drawn smaller. */
const LEAST = { width: 860, height: 416 };
/** For what a mark says when it is clicked. */
const LINE = 24;

function paperOf({ width, height }: Size): Size & { readonly scale: number } {
  if (width < NARROW) return { width, height: LEAST.height, scale: 1 };
  const scale = Math.max(0.5, Math.min(1, width / LEAST.width, (height - LINE) / LEAST.height));
  return {
    width: Math.floor(width / scale),
    height: Math.max(LEAST.height, (height - LINE) / scale),
    scale,
  };
}
