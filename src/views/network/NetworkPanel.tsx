/**
 * The network panel: a drawing of the hosts and their links, with controls to partition, edit and
 * heal the network.
 */

import './network.css';
import './partitionDraft.css';
import type { KeyboardEvent, RefObject } from 'react';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Action } from '../../actions/registry';
import { findNearestMark, getArrowDirection, makeTabStop } from '../../hooks/arrowNavigation';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { usePanelSelection } from '../../hooks/usePanelSelection';
import type { PanelProps } from '../../hooks/viewProps';
import type { NetworkView } from '../../sim/network/types';
import { changeView } from '../../store/store';
import { HatchPattern } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import type { ObjectSource } from '../etcd/raftWorld';
import { getLeaders } from '../etcd/raftWorld';
import { CutTools, useCutGesture } from './CutOverlay';
import type { CutDraft } from './cutGeometry';
import { createCutActions, layoutDraft, toggleMember } from './cutGeometry';
import { drawDraft } from './drawDraft';
import { LinkDetail, LinkEditor, SummaryTable } from './LinkDetail';
import { buildSummaryRows, formatLinkTime, formatProbability } from './linkFormat';
import type { CanvasInput } from './networkLayout';
import { layoutNetwork, readNetwork } from './networkLayout';
import { PresetMenu } from './PresetMenu';
import type { Lang, NetworkTexts } from './texts';
import { texts as networkTexts } from './texts';
import { useCutting } from './useCutOverlay';

interface NetworkPanelProps {
  readonly objects: ObjectSource;
  /** An entity id such as `etcd/e1`, or a link such as `link/e1-e2`. */
  readonly selection: string | null;
  readonly onSelect: (id: string | null) => void;
  /** The partition being drawn, or null. */
  readonly cutDraft: CutDraft | null;
  readonly onCutDraftChange: (cutting: CutDraft | null) => void;
  /** Performs actions at the current instant. */
  readonly onAct: (actions: readonly Action[]) => void;
  readonly onClose: () => void;
  /** The comparison branch's network is read-only. */
  readonly isReadOnly?: boolean;
  readonly lang: Lang;
  readonly variant: 'study' | 'projector' | 'article';
  /** Available size in CSS pixels. In the `article` variant the panel grows as tall as needed. */
  readonly width: number;
  readonly height: number;
}

/** Member radius, scale and height limits of the drawing, by layout variant. */
const CANVAS_SIZES = {
  study: { r: 15, scale: 1, minHeight: 150, maxHeight: 230 },
  projector: { r: 15, scale: 1.5, minHeight: 150, maxHeight: 230 },
  article: { r: 20, scale: 1, minHeight: 260, maxHeight: 260 },
} as const;
/** Height of the controls below the drawing: five table rows and a row of buttons. */
const CONTROLS_HEIGHT = 24 + 4 + 154 + 32;

/** Connects `NetworkPanel` to the store, as an Explore panel. */
export default function Network({ instant, size, variant, side }: PanelProps) {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const { cutDraft, ...controls } = useCutting();
  const isReadOnly = side === 'other';
  return (
    <NetworkPanel
      objects={instant.objects}
      {...usePanelSelection(side, true)}
      {...controls}
      cutDraft={isReadOnly ? null : cutDraft}
      onClose={() => changeView(store, { cutting: null })}
      isReadOnly={isReadOnly}
      lang={lang}
      variant={variant}
      width={size.width}
      height={size.height}
    />
  );
}

/** Shows the links between members: their settings, traffic and partitions. */
export function NetworkPanel(props: NetworkPanelProps) {
  const { objects, selection, onSelect, cutDraft, onCutDraftChange, onAct, lang, variant } = props;
  const { isReadOnly = false } = props;
  const [isEditing, setEditing] = useState(false);
  const texts = networkTexts[lang];
  const world = useMemo(() => readNetwork(objects), [objects]);
  const { network } = world;
  if (network === null) return <p className="hint-text">{texts.empty}</p>;
  const { r, scale, minHeight, maxHeight } = CANVAS_SIZES[variant];
  const availableHeight = (props.height - CONTROLS_HEIGHT * scale) / scale;
  const members = world.members.map(({ name }) => name);
  const target = getLeaders(world)[0]?.name ?? members[0] ?? '';
  const link = selection?.startsWith('link/') === true ? selection.slice('link/'.length) : null;
  const statusText = formatNetworkStatus(network, texts);
  const onCut = (actions: readonly Action[]) => {
    onCutDraftChange(null);
    onAct(actions);
  };
  const startCutting = () =>
    onCutDraftChange({ tool: variant === 'article' ? 'tap' : 'line', group: [] });
  const healable = canHeal(network);
  return (
    <figure className={`net ${variant}`} data-figure="network">
      <figcaption className="net-head">
        <span className="label">{texts.title}</span>
        <span className="hint-text" title={statusText}>
          {statusText}
        </span>
        {!isReadOnly && (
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
        height={Math.round(Math.min(maxHeight, Math.max(minHeight, availableHeight)))}
        r={r}
        selection={selection}
        cutDraft={cutDraft}
        texts={texts}
        scale={scale}
        caption={`${texts.canvas}: ${statusText}`}
        onCutDraftChange={onCutDraftChange}
        onCut={onCut}
        onSelect={onSelect}
      />
      {isReadOnly ? (
        <SummaryTable rows={buildSummaryRows(network, texts)} texts={texts} />
      ) : cutDraft !== null ? (
        <CutTools
          members={members}
          cutting={cutDraft}
          texts={texts}
          onCutting={onCutDraftChange}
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
            <SummaryTable rows={buildSummaryRows(network, texts)} texts={texts} />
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
              {healable ? texts.cutShortLabel : texts.cut}
            </button>
            <PresetMenu
              context={{ members, target, needsHealing: healable, isRaw: network.isRaw }}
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
  readonly onCutDraftChange: (cutting: CutDraft) => void;
  readonly onCut: (actions: readonly Action[]) => void;
  readonly onSelect: (id: string | null) => void;
}

/**
 * Draws the members in a ring with their links and any partition. Supports selecting and drawing
 * partitions.
 */
function Canvas({ scale, caption, onCutDraftChange, onCut, onSelect, ...input }: CanvasProps) {
  const { world, width, height, r, selection, cutDraft, texts } = input;
  const svg = useRef<SVGSVGElement>(null);
  const marks = useMemo(
    () => layoutNetwork({ world, width, height, r, selection, cutDraft, texts }),
    [world, width, height, r, selection, cutDraft, texts],
  );
  const { members } = marks;
  const { stroke, handlers } = useCutGesture({ svg, members, cutDraft, onCutDraftChange, onCut });
  useLayoutEffect(() => {
    if (svg.current === null) return;
    drawMarks(svg.current, marks);
    drawDraft(
      svg.current,
      layoutDraft({ width, height, members: marks.members, r, cutting: cutDraft, stroke }),
    );
  }, [marks, width, height, r, cutDraft, stroke]);
  const keys = useMarkKeys({ svg, members, cutDraft, onCutDraftChange, onCut, onSelect });
  return (
    // biome-ignore lint/a11y/useSemanticElements: an SVG cannot be a fieldset; the marks inside are the buttons
    <svg
      ref={svg}
      className={cutDraft === null ? 'net-canvas' : `net-canvas cutting ${cutDraft.tool}`}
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
  readonly cutDraft: CutDraft | null;
  readonly onCutDraftChange: (cutting: CutDraft) => void;
  readonly onCut: (actions: readonly Action[]) => void;
  readonly onSelect: (id: string | null) => void;
}

/**
 * Makes the canvas a single Tab stop. Arrow keys move to the nearest member or link in their
 * direction. While a partition is being drawn they visit only members, Space toggles one in the
 * group, and Enter cuts.
 */
function useMarkKeys({ svg, members, cutDraft, onCutDraftChange, onCut, onSelect }: MarkKeysProps) {
  const focusedId = useRef<string | null>(null);
  const isCutting = cutDraft !== null;
  const wasCutting = useRef(false);

  // After each render, exactly one mark is reachable with Tab.
  useEffect(() => {
    const focusable = queryMarks(svg.current, isCutting);
    const tabStop = focusable.find(({ dataset }) => dataset.entity === focusedId.current);
    makeTabStop(queryMarks(svg.current, false), tabStop ?? focusable[0]);
  });

  // Focus the canvas when cutting starts, so that the arrow keys work, and when it ends if focus
  // was lost.
  useEffect(() => {
    const justStarted = isCutting && !wasCutting.current;
    const isFocusLost =
      wasCutting.current && !isCutting && document.activeElement === document.body;
    wasCutting.current = isCutting;
    if (justStarted || isFocusLost)
      svg.current?.querySelector<SVGGElement>('[tabindex="0"]')?.focus();
  }, [isCutting, svg]);

  function onKeyDown(event: KeyboardEvent<SVGSVGElement>): void {
    const mark = event.target instanceof Element ? event.target.closest('g[data-entity]') : null;
    if (!(mark instanceof SVGGElement) || event.altKey || event.ctrlKey || event.metaKey) return;
    const step = getArrowDirection(event.key);
    if (step !== undefined && !event.shiftKey) {
      moveTo(findNearestMark(queryMarks(svg.current, isCutting), mark, step, NAVIGATION_OPTIONS));
    } else if (event.key === 'Enter' || event.key === ' ') {
      if (cutDraft === null) onSelect(mark.dataset.entity ?? null);
      else if (event.key === ' ') toggleDraftMember(cutDraft, mark.dataset.entity ?? '');
      else applyCut(cutDraft);
    } else return;
    event.preventDefault();
    event.stopPropagation();
  }

  function moveTo(next: SVGGElement | null): void {
    if (next === null) return;
    focusedId.current = next.dataset.entity ?? null;
    makeTabStop(queryMarks(svg.current, false), next);
    next.focus();
  }

  function toggleDraftMember(before: CutDraft, id: string): void {
    const member = members.find((candidate) => candidate.id === id);
    const names = members.map(({ name }) => name);
    if (member === undefined) return;
    const { missed: _missed, ...rest } = before;
    onCutDraftChange({ ...rest, group: toggleMember(names, before.group, member.name) });
  }

  function applyCut(draft: CutDraft): void {
    const names = members.map(({ name }) => name);
    const actions = createCutActions(names, draft.group, draft.oneWay === true);
    if (actions === null) onCutDraftChange({ ...draft, missed: true });
    else onCut(actions);
  }

  function onClick({ target }: { readonly target: EventTarget }): void {
    const mark = target instanceof Element ? target.closest<SVGGElement>('g[data-entity]') : null;
    if (mark === null || isCutting) return;
    focusedId.current = mark.dataset.entity ?? null;
    onSelect(focusedId.current);
  }

  return { onKeyDown, onClick };
}

const NAVIGATION_OPTIONS = { bodySelector: '.body', offAxisWeight: 2 };

function queryMarks(svg: SVGSVGElement | null, membersOnly: boolean): SVGGElement[] {
  const selector = membersOnly ? '[data-layer="hosts"]' : '[data-entity]';
  return svg === null ? [] : [...svg.querySelectorAll<SVGGElement>(selector)];
}

/** Summarizes the state of the network in one line. */
export function formatNetworkStatus(network: NetworkView, texts: NetworkTexts): string {
  const { flapping, sides, cuts, cutSince, links } = network;
  if (flapping.length > 0) return texts.flapping(flapping);
  if (sides.length > 0 && cutSince !== null) return texts.cutAt(formatLinkTime(cutSince));
  if (cuts.length > 0) return texts.someCut(cuts.length, links.length);
  const loss = Math.max(0, ...links.map((link) => link.loss));
  return loss > 0 ? texts.lossRate(formatProbability(loss)) : texts.connected;
}

export function canHeal({ cuts, flapping }: NetworkView): boolean {
  return cuts.length > 0 || flapping.length > 0;
}
