import './draft.css';
import { type PointerEvent, type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { Action } from '../../../actions/registry';
import { HatchPattern } from '../../../ui/Drawing';
import type { Point } from '../../etcd/page/ringGeometry';
import {
  type Cutting,
  continued,
  cutActions,
  groupsOf,
  isTap,
  layoutDraft,
  type Placed,
  partedBy,
  type Stroke,
  tapped,
  toggled,
} from './cutting';
import { drawDraft } from './draw';
import type { CutTool, NetworkTexts } from './texts';

interface CutOverlayProps {
  /** In the units of the drawing below. */
  readonly width: number;
  readonly height: number;
  readonly members: readonly Placed[];
  /** Machines that the drawing does not show: they stay with the rest. */
  readonly beyond: readonly string[];
  readonly r: number;
  /** How the members stand in that drawing; absent = in a ring. */
  readonly form?: 'ring' | 'row';
  readonly scale: number;
  readonly cutting: Cutting;
  readonly onCutting: (cutting: Cutting | null) => void;
  readonly onAct: (actions: readonly Action[]) => void;
}

/** Lies over another drawing of the members while the network is being cut. For the pointer: keys cut in the panel. */
export function CutOverlay(props: CutOverlayProps) {
  const { width, height, members, beyond, r, scale, form = 'ring' } = props;
  const { cutting, onCutting, onAct } = props;
  const svg = useRef<SVGSVGElement>(null);
  const { stroke, handlers } = useCutGesture({
    svg,
    members,
    beyond,
    cutting,
    onCutting,
    onCut(actions) {
      onCutting(null);
      onAct(actions);
    },
  });
  useLayoutEffect(() => {
    const element = svg.current;
    if (element === null) return;
    drawDraft(element, layoutDraft({ width, height, members, r, form, cutting, stroke }));
    // The paper is told by name what lies on it: `:has` would be asked anew for every mark that moves.
    const paper = element.parentElement?.classList;
    paper?.toggle('with-draft', element.querySelector('.draft-gap') !== null);
    return () => paper?.remove('with-draft');
  }, [width, height, members, r, form, cutting, stroke]);
  return (
    <svg
      ref={svg}
      className={`cut-overlay ${cutting.tool}`}
      aria-hidden="true"
      width={width * scale}
      height={height * scale}
      viewBox={`0 0 ${width} ${height}`}
      {...handlers}
    >
      <HatchPattern id="cut-hatch" />
    </svg>
  );
}

const TOOLS: readonly CutTool[] = ['line', 'lasso', 'tap'];

/** While the network is being cut: how, whom, and the way out. */
export function CutTools({
  members,
  cutting,
  texts,
  onCutting,
  onCut,
}: {
  members: readonly string[];
  cutting: Cutting;
  texts: NetworkTexts;
  onCutting: (cutting: Cutting | null) => void;
  onCut: (actions: readonly Action[]) => void;
}) {
  const { tool, group, oneWay = false } = cutting;
  const actions = cutActions(members, group, oneWay);
  const groups = groupsOf(members, group);
  return (
    <div className="net-tools">
      <p className={cutting.missed === true ? 'net-hint missed' : 'net-hint'} role="status">
        {cutting.missed === true
          ? texts.missed
          : groups === null
            ? texts.cutting[tool]
            : oneWay
              ? texts.oneWaySays(group)
              : texts.sides(groups)}
      </p>
      <fieldset className="net-choice">
        <legend className="unseen">{texts.tools}</legend>
        {TOOLS.map((one) => (
          <button
            key={one}
            type="button"
            aria-pressed={one === tool}
            onClick={() => onCutting({ tool: one, group, oneWay })}
          >
            {texts.tool[one]}
          </button>
        ))}
      </fieldset>
      <div className="net-buttons">
        <button
          type="button"
          className="btn"
          aria-pressed={oneWay}
          title={texts.oneWayTitle}
          onClick={() => onCutting({ tool, group, oneWay: !oneWay })}
        >
          {texts.oneWay}
        </button>
        <button
          type="button"
          className="btn primary"
          disabled={actions === null}
          onClick={() => actions !== null && onCut(actions)}
        >
          {groups === null ? texts.doCutNobody : texts.doCut(group)}
        </button>
        <button type="button" className="btn" onClick={() => onCutting(null)}>
          {texts.stopCutting}
        </button>
      </div>
    </div>
  );
}

interface CutGestureProps {
  /** The drawing that is stroked; its view box gives the units. */
  readonly svg: RefObject<SVGSVGElement | null>;
  readonly members: readonly Placed[];
  readonly beyond?: readonly string[];
  readonly cutting: Cutting | null;
  readonly onCutting: (cutting: Cutting) => void;
  /** The stroke is done, and this is what it does. */
  readonly onCut: (actions: readonly Action[]) => void;
}

/**
 * Cutting with the pointer: a stroke parts members when it is let go, a tap takes one into the group with
 * any tool. While the stroke is made the group follows it, so that every drawing shows what it would do.
 */
export function useCutGesture(props: CutGestureProps) {
  const { svg, members, beyond = [], cutting, onCutting, onCut } = props;
  const [drawn, setDrawn] = useState<Stroke | null>(null);
  /** What the tap tool presses on; it leaves no trail. */
  const pressed = useRef<Stroke | null>(null);
  const names = members.map(({ name }) => name);

  function pick(tool: CutTool, group: readonly string[], oneWay: boolean): void {
    const isSame = cutting?.group.join() === group.join() && (cutting.oneWay ?? false) === oneWay;
    if (!isSame || cutting.missed === true) onCutting({ tool, group, oneWay });
  }

  function onPointerDown(event: PointerEvent<SVGSVGElement>): void {
    if (cutting === null || event.button !== 0 || !event.isPrimary) return;
    // Touching the drawing must neither select nor scroll while it is being cut.
    if (cutting.tool !== 'tap') event.currentTarget.setPointerCapture(event.pointerId);
    const shape = cutting.tool === 'lasso' ? 'lasso' : 'line';
    pressed.current = { shape, points: [pointOf(event)] };
  }

  function onPointerMove(event: PointerEvent<SVGSVGElement>): void {
    if (cutting === null || pressed.current === null) return;
    const stroke = continued(pressed.current, pointOf(event));
    pressed.current = stroke;
    if (cutting.tool === 'tap' || isTap(stroke)) return;
    setDrawn(stroke);
    pick(cutting.tool, inOrder(partedBy(stroke, members)), isOneWay(event));
  }

  function onPointerUp(event: PointerEvent<SVGSVGElement>): void {
    const stroke = pressed.current;
    letGo();
    if (cutting === null || stroke === null) return;
    const { tool } = cutting;
    if (isTap(stroke)) {
      const member = tapped(members, pointOf(event));
      if (member !== null)
        pick(tool, toggled(names, cutting.group, member.name), cutting.oneWay ?? false);
      return;
    }
    if (tool === 'tap') return;
    const parted = partedBy(continued(stroke, pointOf(event)), members);
    const actions = cutActions([...names, ...beyond], parted, isOneWay(event));
    if (actions === null) onCutting({ ...cutting, group: [], missed: true });
    else onCut(actions);
  }

  /** Alt makes this stroke a cut one way; the button makes all of them. */
  function isOneWay({ altKey }: PointerEvent): boolean {
    return altKey || cutting?.oneWay === true;
  }

  function letGo(): void {
    pressed.current = null;
    setDrawn(null);
  }

  function inOrder(group: readonly string[]): string[] {
    return names.filter((name) => group.includes(name));
  }

  function pointOf({ clientX, clientY }: PointerEvent): Point {
    const drawing = svg.current;
    if (drawing === null) return { x: 0, y: 0 };
    const { left, top, width, height } = drawing.getBoundingClientRect();
    const box = drawing.viewBox.baseVal;
    return {
      x: ((clientX - left) / Math.max(1, width)) * box.width,
      y: ((clientY - top) / Math.max(1, height)) * box.height,
    };
  }

  return {
    // What Escape has ended leaves no trail.
    stroke: cutting === null ? null : drawn,
    handlers: { onPointerDown, onPointerMove, onPointerUp, onPointerCancel: letGo },
  };
}
