import './network.css';
import './draft.css';
import type { KeyboardEvent, RefObject } from 'react';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Action } from '../../../actions/registry';
import { changeView } from '../../../store/store';
import { makeTabStop, neighbour, stepOf } from '../../../ui/arrows';
import { HatchPattern } from '../../../ui/Drawing';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { usePicking } from '../../../ui/usePicking';
import type { PanelProps } from '../../../ui/viewProps';
import type { ObjectSource } from '../../etcd/page/world';
import { leadersOf } from '../../etcd/page/world';
import type { NetworkView } from '../types';
import { CutTools, useCutGesture } from './CutOverlay';
import { useCutting } from './Cutter';
import type { Cutting } from './cutting';
import { cutActions, layoutDraft, toggled } from './cutting';
import { drawDraft, drawNetwork } from './draw';
import { LinkDetail, LinkEditor, SummaryTable } from './LinkDetail';
import type { CanvasInput } from './layout';
import { layoutNetwork, readNetwork } from './layout';
import { PresetMenu } from './presets';
import { printSeconds, printShare, rowsOf } from './printLink';
import type { Lang, NetworkTexts } from './texts';
import { texts as allTexts } from './texts';

interface NetworkPanelProps {
  readonly objects: ObjectSource;
  /** `etcd/e1`, or `link/e1-e2`. */
  readonly selection: string | null;
  readonly onSelect: (id: string | null) => void;
  /** null = nothing is being cut. */
  readonly cutting: Cutting | null;
  readonly onCutting: (cutting: Cutting | null) => void;
  /** Does something to the network, now. */
  readonly onAct: (actions: readonly Action[]) => void;
  readonly onClose: () => void;
  /** The other branch's network is there to be looked at. */
  readonly isOther?: boolean;
  readonly lang: Lang;
  readonly variant: 'study' | 'projector' | 'article';
  /** CSS pixels that the panel may use. An article is as tall as it needs to be. */
  readonly width: number;
  readonly height: number;
}

/** Radius of a member, height of the drawing, and its enlargement, by where the panel stands. */
const FORMS = {
  study: { r: 13, scale: 1, least: 150, most: 230 },
  projector: { r: 13, scale: 1.5, least: 150, most: 230 },
  article: { r: 20, scale: 1, least: 260, most: 260 },
} as const;
/** What stands below the drawing: five rows of a table and a row of buttons. */
const BELOW = 24 + 4 + 154 + 32;

/** The network of a branch on the stage. */
export default function Network({ instant, size, variant, side }: PanelProps) {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const { cutting, ...deeds } = useCutting();
  const isOther = side === 'other';
  return (
    <NetworkPanel
      objects={instant.objects}
      {...usePicking(side, true)}
      {...deeds}
      cutting={isOther ? null : cutting}
      onClose={() => changeView(store, { networkOpen: false, cutting: null })}
      isOther={isOther}
      lang={lang}
      variant={variant}
      width={size.width}
      height={size.height}
    />
  );
}

/** The network between the members: what it is like, what it has carried, and where it is cut. */
export function NetworkPanel(props: NetworkPanelProps) {
  const { objects, selection, onSelect, cutting, onCutting, onAct, lang, variant } = props;
  const { isOther = false } = props;
  const [isEditing, setEditing] = useState(false);
  const texts = allTexts[lang];
  const world = useMemo(() => readNetwork(objects), [objects]);
  const { network } = world;
  if (network === null) return <p className="look">{texts.empty}</p>;
  const { r, scale, least, most } = FORMS[variant];
  const room = (props.height - BELOW * scale) / scale;
  const members = world.members.map(({ name }) => name);
  const target = leadersOf(world)[0]?.name ?? members[0] ?? '';
  const link = selection?.startsWith('link/') === true ? selection.slice('link/'.length) : null;
  const look = networkLook(network, texts);
  const onCut = (actions: readonly Action[]) => {
    onCutting(null);
    onAct(actions);
  };
  const startCutting = () => onCutting({ tool: variant === 'article' ? 'tap' : 'line', group: [] });
  const healable = canHeal(network);
  return (
    <figure className={`net ${variant}`} data-figure="network">
      <figcaption className="net-head">
        <span className="label">{texts.title}</span>
        <span className="look" title={look}>
          {look}
        </span>
        {!isOther && (
          <button
            type="button"
            className="net-close"
            aria-label={texts.close}
            title={texts.close}
            onClick={props.onClose}
          >
            ✕
          </button>
        )}
      </figcaption>
      <Canvas
        world={world}
        width={props.width / scale}
        height={Math.round(Math.min(most, Math.max(least, room)))}
        r={r}
        selection={selection}
        cutting={cutting}
        texts={texts}
        lang={lang}
        scale={scale}
        caption={`${texts.canvas}: ${look}`}
        onCutting={onCutting}
        onCut={onCut}
        onSelect={onSelect}
      />
      {isOther ? (
        <SummaryTable rows={rowsOf(network, texts)} texts={texts} />
      ) : cutting !== null ? (
        <CutTools
          members={members}
          cutting={cutting}
          texts={texts}
          onCutting={onCutting}
          onCut={onCut}
        />
      ) : link !== null ? (
        <LinkDetail
          network={network}
          link={link}
          texts={texts}
          onAct={onAct}
          onBack={() => onSelect(null)}
        />
      ) : (
        <>
          <div className="net-rows">
            <SummaryTable rows={rowsOf(network, texts)} texts={texts} />
            <button type="button" className="net-more" onClick={() => setEditing(true)}>
              {texts.editLinks}
            </button>
          </div>
          <div className="net-buttons">
            {healable && (
              <button type="button" className="btn primary" onClick={() => onAct([{ do: 'heal' }])}>
                {texts.heal}
              </button>
            )}
            <button
              type="button"
              className={healable ? 'btn' : 'btn primary'}
              onClick={startCutting}
            >
              {healable ? texts.cutAgain : texts.cut}
            </button>
            <PresetMenu
              place={{ members, target, isBroken: healable, isRaw: network.isRaw }}
              texts={texts}
              onAct={onAct}
            />
          </div>
        </>
      )}
      {isEditing && (
        <LinkEditor
          links={network.links}
          isRaw={network.isRaw}
          texts={texts}
          onAct={onAct}
          onClose={() => setEditing(false)}
        />
      )}
    </figure>
  );
}

interface CanvasProps extends CanvasInput {
  readonly scale: number;
  readonly caption: string;
  readonly onCutting: (cutting: Cutting) => void;
  readonly onCut: (actions: readonly Action[]) => void;
  readonly onSelect: (id: string | null) => void;
}

/** The members as in the ring, their links, and the cut: to look at, to select in, to cut across. */
function Canvas({ scale, caption, onCutting, onCut, onSelect, ...input }: CanvasProps) {
  const { world, width, height, r, selection, cutting, texts, lang } = input;
  const svg = useRef<SVGSVGElement>(null);
  const marks = useMemo(
    () => layoutNetwork({ world, width, height, r, selection, cutting, texts, lang }),
    [world, width, height, r, selection, cutting, texts, lang],
  );
  const { members } = marks;
  const { stroke, handlers } = useCutGesture({ svg, members, cutting, onCutting, onCut });
  useLayoutEffect(() => {
    if (svg.current === null) return;
    drawNetwork(svg.current, marks);
    drawDraft(
      svg.current,
      layoutDraft({ width, height, members: marks.members, r, cutting, stroke }),
    );
  }, [marks, width, height, r, cutting, stroke]);
  const keys = useMarkKeys({ svg, members, cutting, onCutting, onCut, onSelect });
  return (
    // biome-ignore lint/a11y/useSemanticElements: an SVG cannot be a fieldset; the marks inside are the buttons
    <svg
      ref={svg}
      className={cutting === null ? 'net-canvas' : `net-canvas cutting ${cutting.tool}`}
      role="group"
      aria-label={caption}
      aria-description={texts.canvasKeys}
      width={width * scale}
      height={height * scale}
      viewBox={`0 0 ${width} ${height}`}
      {...handlers}
      {...keys}
    >
      <HatchPattern id="net-hatch" />
    </svg>
  );
}

interface MarkKeysProps {
  readonly svg: RefObject<SVGSVGElement | null>;
  readonly members: readonly { readonly id: string; readonly name: string }[];
  readonly cutting: Cutting | null;
  readonly onCutting: (cutting: Cutting) => void;
  readonly onCut: (actions: readonly Action[]) => void;
  readonly onSelect: (id: string | null) => void;
}

/**
 * One Tab stop for the canvas. Arrows go to the nearest mark in their direction: members and links, and
 * members only while the network is being cut. Then Space takes a member into the group and Enter cuts.
 */
function useMarkKeys({ svg, members, cutting, onCutting, onCut, onSelect }: MarkKeysProps) {
  const current = useRef<string | null>(null);
  const isCutting = cutting !== null;
  const wasCutting = useRef(false);

  // After every drawing exactly one mark can be reached with Tab.
  useEffect(() => {
    const reachable = marksOf(svg.current, isCutting);
    const stop = reachable.find(({ dataset }) => dataset.entity === current.current);
    makeTabStop(marksOf(svg.current, false), stop ?? reachable[0]);
  });

  // Whoever begins to cut goes on with the arrows; whoever is done must not be left nowhere.
  useEffect(() => {
    const begins = isCutting && !wasCutting.current;
    const isLost = wasCutting.current && !isCutting && document.activeElement === document.body;
    wasCutting.current = isCutting;
    if (begins || isLost) svg.current?.querySelector<SVGGElement>('[tabindex="0"]')?.focus();
  }, [isCutting, svg]);

  function onKeyDown(event: KeyboardEvent<SVGSVGElement>): void {
    const mark = event.target instanceof Element ? event.target.closest('g[data-entity]') : null;
    if (!(mark instanceof SVGGElement) || event.altKey || event.ctrlKey || event.metaKey) return;
    const step = stepOf(event.key);
    if (step !== undefined && !event.shiftKey) {
      moveTo(neighbour(marksOf(svg.current, isCutting), mark, step, REACH));
    } else if (event.key === 'Enter' || event.key === ' ') {
      if (cutting === null) onSelect(mark.dataset.entity ?? null);
      else if (event.key === ' ') take(cutting, mark.dataset.entity ?? '');
      else cut(cutting);
    } else return;
    event.preventDefault();
    event.stopPropagation();
  }

  function moveTo(next: SVGGElement | null): void {
    if (next === null) return;
    current.current = next.dataset.entity ?? null;
    makeTabStop(marksOf(svg.current, false), next);
    next.focus();
  }

  function take(before: Cutting, id: string): void {
    const member = members.find((one) => one.id === id);
    const names = members.map(({ name }) => name);
    if (member === undefined) return;
    const { missed: _missed, ...kept } = before;
    onCutting({ ...kept, group: toggled(names, before.group, member.name) });
  }

  function cut(drawn: Cutting): void {
    const names = members.map(({ name }) => name);
    const actions = cutActions(names, drawn.group, drawn.oneWay === true);
    if (actions === null) onCutting({ ...drawn, missed: true });
    else onCut(actions);
  }

  function onClick({ target }: { readonly target: EventTarget }): void {
    const mark = target instanceof Element ? target.closest<SVGGElement>('g[data-entity]') : null;
    if (mark === null || isCutting) return;
    current.current = mark.dataset.entity ?? null;
    onSelect(current.current);
  }

  return { onKeyDown, onClick };
}

const REACH = { body: '.body, .line', aside: 2 };

function marksOf(svg: SVGSVGElement | null, membersOnly: boolean): SVGGElement[] {
  const wanted = membersOnly ? '.node[data-entity]' : '[data-entity]';
  return svg === null ? [] : [...svg.querySelectorAll<SVGGElement>(wanted)];
}

/** One line on the state of the network, computed from it. */
export function networkLook(network: NetworkView, texts: NetworkTexts): string {
  const { flapping, sides, cuts, cutSince, links } = network;
  if (flapping.length > 0) return texts.flapping(flapping);
  if (sides.length > 0 && cutSince !== null) return texts.cutAt(printSeconds(cutSince));
  if (cuts.length > 0) return texts.someCut(cuts.length, links.length);
  const loss = Math.max(0, ...links.map((link) => link.loss));
  return loss > 0 ? texts.losing(printShare(loss)) : texts.whole;
}

/** There is something that healing takes back. */
export function canHeal({ cuts, flapping }: NetworkView): boolean {
  return cuts.length > 0 || flapping.length > 0;
}
