/**
 * The opened API server's gates as a lesson's figure, and in the server's details. Under them are
 * the flags and objects that a step speaks of, and the evidence of one gate.
 */

import { GATES } from '../../../actions/gateActions';
import { listStageFindings, type StageFinding } from '../../../explain/request/stageFindings';
import type { Lang } from '../../../i18n/text';
import type { Size } from '../../../scenario/format/size';
import type { GateView } from '../../../sim/cluster/inspection/apiserver/gateView';
import type { RequestTrace } from '../../../sim/cluster/inspection/apiserver/traceBuilder';
import { MIN_WIDE_INSIDE } from '../../../viz/fluidCanvas';
import { type Area, area } from '../../../viz/geometry';
import { createOpenedFrameMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createListingMarks, type ListingItem } from '../../../viz/kit/listing';
import { createNoteMark } from '../../../viz/kit/note';
import { assignLayer, type Mark } from '../../../viz/marks';
import { createOmissionsMark } from '../../../viz/omissions';
import { createRequestBar, createResponseMark } from '../request-details/exchangeMarks';
import { layoutStageList } from '../request-details/layoutStageList';
import { requestDetailsTexts } from '../request-details/requestDetailsTexts';
import {
  chooseStage,
  describeContext,
  describeEvidence,
  listContextOmissions,
  toError,
} from '../request-details/stageEvidence';
import { countPassedGates, describeTracedRequest, nameSender } from './gatesRequest';
import { gatesTexts } from './gatesTexts';
import { layoutBindings } from './layoutBindings';
import { layoutBrowser } from './layoutBrowser';
import { layoutCompactGates } from './layoutCompactGates';
import { getVisibleFlags, layoutFlags } from './layoutFlags';

export interface GatesFigureInput extends Size {
  /** Null in the server's details, which show no flags or objects. */
  readonly gate: GateView | null;
  readonly trace: RequestTrace | null;
  readonly show: ReadonlySet<string>;
  readonly lang: Lang;
  /** `sender`, or a stage such as `station-mutation`, whose evidence is shown. */
  readonly selection: string | null;
  /** While the request travels, the number of gates that it has passed, with a fraction. */
  readonly position?: number | undefined;
  readonly showsAllFields?: boolean;
  /** Lists every stage beside the evidence, in place of the flags and objects. */
  readonly showsAllStages?: boolean;
  /** The picture can scroll, so it may be higher than `height`. */
  readonly canGrow?: boolean;
}

const [BAR_HEIGHT, FLAG_PITCH, GAP] = [22, 40, 6];
/** A picture that scrolls has room for longer notes than one that shares its height with evidence. */
const TRACK_HEIGHTS = {
  wide: { shared: 152, scrolling: 170, alone: 200 },
  narrow: { shared: 176, scrolling: 230, alone: 320 },
};
/** A narrow track gives up this much of its height before the picture's labels shrink. */
const MAX_TRACK_CUT = 38;
/** The room for the server's name, and for the response. */
const BAR_INSETS = { left: 176, right: 224 };
const [MIN_EVIDENCE_HEIGHT, MIN_REQUEST_HEIGHT] = [72, 120];
const [MAX_STACKED_FLAGS, MIN_FLAG_WIDTH, EVIDENCE_UNDER_FLAGS] = [3, 210, 100];
/** The stages for which the main detail says as much as one row of their evidence. */
const ONE_LINE_STAGES: readonly string[] = ['mutation', 'storage'];
const MANIFEST_PATH = '/etc/kubernetes/manifests/kube-apiserver.yaml';

export function layoutGatesFigure(input: GatesFigureInput): Size & { readonly marks: Mark[] } {
  const { trace, show, width, height, canGrow } = input;
  if (!show.has('stations') && trace === null) return layoutAllFlags(input);
  const layout = layoutWithTrack(input, 0);
  const excess = layout.height - height;
  if (excess <= 0 || canGrow || width >= MIN_WIDE_INSIDE) return layout;
  return layoutWithTrack(input, Math.min(excess, MAX_TRACK_CUT));
}

/** With `trackCut`, the track is that much shorter, and what is under it moves up. */
function layoutWithTrack(
  input: GatesFigureInput,
  trackCut: number,
): Size & { readonly marks: Mark[] } {
  const { gate, trace, lang, width, height, canGrow } = input;
  const isNarrow = width < MIN_WIDE_INSIDE;
  const isAlone =
    trace === null &&
    !hasManyFlags(input) &&
    layoutContext(input, area(0, 0, width, height)).length === 0;
  const heights = TRACK_HEIGHTS[isNarrow ? 'narrow' : 'wide'];
  const trackHeight = heights[isAlone ? 'alone' : canGrow ? 'scrolling' : 'shared'] - trackCut;
  // A lesson's wide frame has the request's line beside its title.
  const hasBarRow = isNarrow || canGrow;
  const barHeight = trace !== null && hasBarRow ? BAR_HEIGHT + 4 : 0;
  const top = isAlone ? Math.max(0, height - trackHeight) / 2 : barHeight;
  const bar = hasBarRow
    ? area(0, 0, width, BAR_HEIGHT)
    : area(BAR_INSETS.left, 4, width - BAR_INSETS.left - BAR_INSETS.right, BAR_HEIGHT);
  const underRoad = area(0, top + trackHeight + GAP, width, 0);
  const flags = hasManyFlags(input)
    ? layoutFlagRows(input, underRoad, isNarrow ? 2 : Math.floor(width / MIN_FLAG_WIDTH))
    : [];
  const y = getBottom(flags, underRoad.y);
  // The picture shrinks before many flags push the evidence out.
  const below = area(
    0,
    y,
    width,
    Math.max(height - trackCut - y, flags.length > 0 ? EVIDENCE_UNDER_FLAGS : 0),
  );
  const steps = listReachedStages(input);
  const marks = [
    ...layoutServer(input, steps, { width, height: trackHeight }, isAlone).map((mark) => ({
      ...mark,
      y: mark.y + top,
    })),
    ...(trace ? [createRequestBar(trace, gate, lang, bar)] : []),
    ...flags,
    ...layoutBelow(input, steps, below),
  ];
  return { width, marks, height: Math.max(height, ...marks.map((mark) => mark.y + mark.height)) };
}

/** A travelling request has no finding yet at the gate that it approaches, nor at later stages. */
function listReachedStages(input: GatesFigureInput): StageFinding[] {
  const { trace, lang, position, showsAllStages } = input;
  const steps = listStageFindings(trace, lang, showsAllStages);
  if (position === undefined) return steps;
  const next = GATES[Math.floor(position)];
  const count = steps.findIndex(({ stage }) => stage === next);
  return steps.slice(0, count < 0 ? -1 : count);
}

function layoutServer(
  { gate, trace, lang, position, selection, show, canGrow }: GatesFigureInput,
  steps: readonly StageFinding[],
  size: Size,
  explainsGates: boolean,
): Mark[] {
  const traced =
    trace && describeTracedRequest(trace, nameSender(trace, gate, lang), lang, position);
  const { questions } = gatesTexts[lang];
  const notes = Object.fromEntries(
    GATES.map((name) => {
      const finding = steps.find(({ stage }) => stage === name)?.finding;
      const job = explainsGates ? gatesTexts[lang].jobs[name] : '';
      return [name, [finding, job, finding ? '' : questions[name]].filter(Boolean)];
    }),
  );
  const { marks, frame } = layoutCompactGates({
    ...{ size, lang, notes, isNarrow: size.width < MIN_WIDE_INSIDE },
    request: traced?.request,
    progress: traced?.progress ?? 1,
  });
  const isAnswered = trace !== null && (position ?? Infinity) >= countPassedGates(trace);
  const corner = { x: frame.x + frame.width - 6, y: 15 };
  // A web page's request has gone back to the browser.
  const drawn =
    isAnswered && trace.origin && trace.response
      ? marks.filter(({ key }) => key !== 'request')
      : marks;
  // Where the viewer browses the evidence, its gate is marked.
  const chosen = canGrow ? chooseStage(trace, steps, selection, show) : undefined;
  const stations = drawn
    .map(
      (mark): Mark =>
        mark.key === `gate/${chosen?.stage}`
          ? { ...mark, body: { radius: 4, fill: 'tint' } }
          : mark,
    )
    .map(toStation);
  return [
    ...assignLayer('stations', [createServerFrame(gate, lang, frame), ...stations]),
    ...(isAnswered ? [createResponseMark(trace, lang, corner)] : []),
  ];
}

/** A press on a gate, on etcd or on the request selects its evidence. */
function toStation(mark: Mark): Mark {
  const { target } = mark;
  if (!target) return mark;
  const entity = target.entity.replace('gate/', 'station-').replace('open/etcd', 'station-storage');
  return { ...mark, target: { ...target, entity } };
}

function createServerFrame(gate: GateView | null, lang: Lang, box: Area): Mark {
  const { id = 'server', state = 'serving' } = gate ?? {};
  const name =
    state === 'serving' ? 'kube-apiserver' : `kube-apiserver: ${requestDetailsTexts[lang][state]}`;
  return createOpenedFrameMark(
    { id, name, label: name, tone: 'apiserver', isDown: state === 'down' },
    box,
  );
}

/** On a wide canvas, the evidence stands beside the step's flags and objects. */
function layoutBelow(
  input: GatesFigureInput,
  steps: readonly StageFinding[],
  bounds: Area,
): Mark[] {
  const { trace, show, lang, selection, position, canGrow } = input;
  const isNarrow = bounds.width < MIN_WIDE_INSIDE;
  const share = isNarrow || trace === null ? 1 : show.has('bindings') ? 0.58 : 0.4;
  const contextArea = { ...bounds, width: share * bounds.width };
  const context =
    trace && input.showsAllStages
      ? layoutStageList(trace, lang, { ...contextArea, height: Number.POSITIVE_INFINITY })
      : layoutContext(input, contextArea);
  if (trace === null) return context;
  const x = isNarrow || context.length === 0 ? 0 : share * bounds.width + GAP;
  const y = isNarrow ? getBottom(context, bounds.y) : bounds.y;
  const isSelected = /^(sender$|station-)/.test(selection ?? '');
  if (trace.origin !== '' && !canGrow && !isSelected) {
    const response = position === undefined ? trace.response : null;
    const place = area(x, y, bounds.width - x, 0);
    return [...context, ...layoutBrowser({ origin: trace.origin, response }, place, lang)];
  }
  const space = bounds.y + bounds.height - y;
  // Of a request as it was sent, one detail says more than its first lines.
  const minHeight = trace.stage === null ? MIN_REQUEST_HEIGHT : MIN_EVIDENCE_HEIGHT;
  const chosen =
    position === undefined
      ? chooseStage(trace, steps, selection, show)
      : steps.findLast(({ outcome }) => outcome !== 'ahead');
  // Even a picture that can scroll shortens its evidence to fit, until the viewer asks for all of it.
  const isWhole = canGrow && (isNarrow || input.showsAllFields || space < MIN_EVIDENCE_HEIGHT);
  const box = area(x, y, bounds.width - x, isWhole ? Number.POSITIVE_INFINITY : space);
  const evidence = describeEvidence(trace, chosen, { ...input, isFlat: !isWhole });
  const listing = createListingMarks(evidence, box, requestDetailsTexts[lang].moreLines);
  const { text: main, style } = chooseMainDetail(trace, chosen, evidence);
  if (!canGrow && (space < minHeight || (main !== '' && isTooShort(listing, chosen)))) {
    // Evidence that the viewer asks for takes the place of the context.
    if (isSelected && bounds.height >= MIN_EVIDENCE_HEIGHT)
      return createListingMarks(evidence, bounds, requestDetailsTexts[lang].moreLines);
    const detail = createDetailNote(main, style, box);
    const omitted = detail.height === 0 ? evidence.rows.map(({ text }) => text.trim()) : [];
    return layoutContext(input, contextArea, { detail, omitted });
  }
  return [...context, ...listing];
}

/**
 * Whether a shortened listing says no more than the main detail would: it keeps no row, or one row
 * of a stage that a line sums up. Its other two marks are its sheet and the count of the rest.
 */
function isTooShort(listing: readonly Mark[], stage: StageFinding | undefined): boolean {
  const isShortened = listing.some(({ key }) => key.endsWith('-rest'));
  const hasPassed = stage !== undefined && stage.outcome !== 'stopped';
  return (
    isShortened &&
    listing.length - 2 <= (hasPassed && ONE_LINE_STAGES.includes(stage.stage) ? 1 : 0)
  );
}

/**
 * The one line that stands for the evidence. What a plugin has changed shows nowhere else in the
 * picture, so it comes before the request's own detail.
 */
function chooseMainDetail(
  { detail, token }: RequestTrace,
  stage: StageFinding | undefined,
  { rows }: ListingItem,
): { readonly text: string; readonly style: string } {
  const change = rows.find(({ tag }) => tag);
  if (change && stage?.stage === 'mutation' && stage.outcome !== 'stopped')
    return { text: change.text.trim(), style: 'mono strong tone' };
  return { text: detail || (token && `token: ${token}`), style: 'mono' };
}

/** Its height is 0 if there is no text, or no room for a line. */
function createDetailNote(text: string, style: string, box: Area): Mark {
  const item = { id: 'detail', label: text, tone: 'apiserver' } as const;
  return createNoteMark({ ...item, paragraphs: [[text, style]] }, box);
}

function getBottom(marks: readonly Mark[], top: number): number {
  return Math.max(top, ...marks.map((mark) => mark.y + mark.height + GAP));
}

/** Many flags take the whole width, because their stack would shrink the picture. */
function hasManyFlags({ show, gate, canGrow }: GatesFigureInput): boolean {
  return !canGrow && gate !== null && getVisibleFlags(show, gate).length > MAX_STACKED_FLAGS;
}

function layoutFlagRows({ gate, show, lang }: GatesFigureInput, at: Area, columns: number): Mark[] {
  if (gate === null) return [];
  const height = Math.ceil(getVisibleFlags(show, gate).length / columns) * FLAG_PITCH - 4;
  return layoutFlags({ gate, show, texts: requestDetailsTexts[lang] }, { ...at, height }, columns);
}

/** What stands for the evidence where its panel has no room. */
interface FoldedEvidence {
  readonly detail: Mark;
  readonly omitted: readonly string[];
}

/** Stacks a step's flags, bindings and stored objects. */
function layoutContext(input: GatesFigureInput, bounds: Area, evidence?: FoldedEvidence): Mark[] {
  const { gate, show, lang, canGrow } = input;
  if (gate === null) return [];
  const texts = requestDetailsTexts[lang];
  const marks: Mark[] = [];
  const getNext = (height: number): Area => ({ ...bounds, height, y: getBottom(marks, bounds.y) });
  const addListing = (item: ListingItem) =>
    marks.push(...createListingMarks(item, getNext(Number.POSITIVE_INFINITY), texts.moreLines));
  if (!hasManyFlags(input)) marks.push(...layoutFlagRows(input, bounds, 1));
  const room = canGrow ? Number.POSITIVE_INFINITY : bounds.y + bounds.height - getNext(0).y;
  const bindings = show.has('bindings') ? layoutBindings(gate, getNext(room)) : undefined;
  marks.push(...(bindings?.marks ?? []));
  for (const item of describeContext(gate, show, texts)) addListing(item);
  if (evidence?.detail.height) marks.push({ ...evidence.detail, y: getNext(0).y });
  const details = evidence?.omitted ?? [];
  const omissions = { ...bindings?.omissions, ...listContextOmissions(gate, show), details };
  const note = createOmissionsMark(omissions, getNext(Number.POSITIVE_INFINITY), lang);
  if (note) marks.push(note);
  if (gate.failure !== '')
    addListing({ id: 'failure', title: texts.failed, rows: [toError(gate.failure)] });
  return marks;
}

/** Without a track, the server shows the flags with which it was started. */
function layoutAllFlags(input: GatesFigureInput): Size & { readonly marks: Mark[] } {
  const { gate, show, lang, width } = input;
  const height = Math.min(354, input.height);
  const texts = requestDetailsTexts[lang];
  const columns = width < MIN_WIDE_INSIDE ? 1 : 2;
  const room = area(8, 32, width - 16, height - 76);
  const flags = gate ? layoutFlags({ gate, show, texts }, room, columns) : [];
  const source = [
    createLabelMark(
      { id: 'source', text: texts.manifest, style: 'quiet' },
      { x: 0, y: height - 25 },
    ),
    createLabelMark(
      { id: 'manifest', text: MANIFEST_PATH, style: 'mono' },
      { x: 0, y: height - 9 },
    ),
  ];
  const frame = createServerFrame(gate, lang, area(0, 0, width, height - 38));
  return { width, height, marks: [...assignLayer('switches', [frame, ...source]), ...flags] };
}
