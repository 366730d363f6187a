/**
 * The picture of a request in the API server: the stages from top to bottom, each with its finding,
 * and the evidence of one stage beside them, or below them in the narrow layout.
 */

import { listStageFindings, type StageFinding } from '../../../explain/request/stageFindings';
import type { Lang } from '../../../i18n/text';
import type { Size } from '../../../scenario/panel';
import type { GateView } from '../../../sim/apiserver/gateView';
import type { RequestTrace } from '../../../sim/apiserver/traceBuilder';
import { addTexts, connectAreas, getRow } from '../../../viz/arrange';
import { MIN_WIDE_INSIDE } from '../../../viz/fluidCanvas';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createComponentMark, createStageMark } from '../../../viz/kit/component';
import { createIcon } from '../../../viz/kit/icons';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import { createListingMarks, type ListingItem } from '../../../viz/kit/listing';
import { createMessageMark } from '../../../viz/kit/message';
import { createNoteMark } from '../../../viz/kit/note';
import { assignLayer, type Mark, markText } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { layoutBindings, measureBindingsHeight } from './gateBindings';
import { describeContext, describeEvidence, toError } from './gateEvidence';
import { getVisibleFlags, layoutFlags } from './gateFlags';
import { describeMissingResponse, formatStatusCode, gateTexts } from './gateTexts';

export interface GateLayoutInput extends Size {
  readonly trace: RequestTrace | null;
  /** The server and its settings. Without it, the card around the picture names the server. */
  readonly gate: GateView | null;
  readonly show: ReadonlySet<string>;
  readonly lang: Lang;
  /** `sender`, or a stage such as `station-mutation`, whose evidence is shown. */
  readonly selection: string | null;
  /** While the request travels, the number of stages that it has reached. */
  readonly reached?: number | undefined;
  readonly showsAllStages?: boolean;
  readonly showsAllFields?: boolean;
  /** The picture can scroll, so it may be higher than `height`. */
  readonly canGrow?: boolean;
}

const [BAR_HEIGHT, FLAG_PITCH, GAP] = [24, 40, 6];
const MANIFEST_PATH = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const tone = 'apiserver';

export function layoutGate(input: GateLayoutInput): Size & { readonly marks: Mark[] } {
  const { trace, gate, show, lang, width, height, reached = Number.POSITIVE_INFINITY } = input;
  const isNarrow = width < MIN_WIDE_INSIDE;
  const texts = gateTexts[lang];
  if (gate !== null && !show.has('stations') && trace === null) {
    const flags = layoutFlags(
      { gate, show, texts },
      area(8, 38, width - 16, 284),
      isNarrow ? 1 : 2,
    );
    const source = [
      createLabelMark({ id: 'source', text: texts.manifest, style: 'quiet' }, { x: 0, y: 344 }),
      createLabelMark({ id: 'manifest', text: MANIFEST_PATH, style: 'mono' }, { x: 0, y: 361 }),
    ];
    const server = createServer(input, gate, area(0, 0, width, 330));
    return { width, height: 370, marks: [server, ...flags, ...assignLayer('switches', source)] };
  }
  const steps = listStageFindings(trace, lang, input.showsAllStages).map(
    (step, i): StageFinding =>
      i < reached ? step : { ...step, outcome: 'ahead', finding: '', source: '' },
  );
  const chosen = chooseStage(input, steps);
  const top = trace === null ? 0 : BAR_HEIGHT + GAP;
  const [header, inset] = gate === null ? [GAP, 0] : [30 + GAP, GAP];
  const isAlone =
    trace === null && layoutSide(input, chosen, area(0, 0, width, height)).length === 0;
  const columnWidth =
    isNarrow || isAlone
      ? width
      : Math.round(Math.min(340, (show.has('bindings') ? 0.32 : 0.42) * width));
  const space = height - top - header - inset - BAR_HEIGHT - GAP;
  const share = isNarrow && !isAlone ? (input.canGrow ? 28 * steps.length : space - 230) : space;
  const pitch = Math.max(input.canGrow && !isNarrow ? 38 : 22, Math.min(84, share / steps.length));
  const gap = pitch < 42 ? 3 : GAP;
  const column = area(inset, top + header, columnWidth - 2 * inset, pitch * steps.length - gap);
  const bottom = column.y + column.height + inset;
  const footer = area(0, bottom + 9, columnWidth, BAR_HEIGHT);
  const sideY = isNarrow ? footer.y + BAR_HEIGHT + GAP : top + GAP - inset;
  const sideX = isNarrow ? 0 : columnWidth + 20;
  const side = layoutSide(input, chosen, area(sideX, sideY, width - sideX, height - sideY));
  const evidence = side.find(({ key }) => key === 'evidence');
  const stages = steps.flatMap((step, i) => {
    const bounds = getRow(column, i, steps.length, gap);
    const isBeside = !isNarrow && step === chosen && evidence !== undefined;
    return [
      createStage(step, bounds, step === chosen, input),
      ...(isBeside ? [connectAreas(bounds, evidence, { tone })] : []),
    ];
  });
  const marks = [
    ...(gate ? [createServer(input, gate, area(0, top, columnWidth, bottom - top))] : []),
    ...assignLayer('stations', [...layoutWire(input, steps, column, footer), ...stages]),
    ...(trace ? assignLayer('request', layoutExchange(input, trace, footer)) : []),
    ...side,
  ];
  return { width, marks, height: Math.max(height, ...marks.map((mark) => mark.y + mark.height)) };
}

/** By default, the stage that holds the request, then one that changed it, then authorization. */
function chooseStage(
  { selection, reached, show, trace }: GateLayoutInput,
  steps: readonly StageFinding[],
): StageFinding | undefined {
  const visited = steps.filter(({ outcome }) => outcome !== 'ahead');
  const find = (name: string) => visited.find(({ stage }) => stage === name);
  const isFilled = trace?.steps.some(
    ({ stage, changes }) => stage === 'mutation' && changes.length > 0,
  );
  if (selection === 'sender') return undefined;
  if (reached !== undefined) return visited.at(-1);
  return (
    steps.find(({ stage }) => `station-${stage}` === selection) ??
    visited.find(({ outcome }) => outcome === 'stopped') ??
    visited.find(({ outcome, stage }) => outcome === 'waiting' && stage !== 'storage') ??
    find(trace?.origin ? 'cors' : show.has('file') ? 'authentication' : '') ??
    (trace?.mutations.length
      ? find(show.has('filled') && isFilled ? 'mutation' : 'storage')
      : undefined) ??
    find('authorization')
  );
}

function createServer(
  { lang, show }: GateLayoutInput,
  { id, state }: GateView,
  bounds: Area,
): Mark {
  const name = state === 'serving' ? 'kube-apiserver' : `kube-apiserver: ${gateTexts[lang][state]}`;
  const layer = show.has('stations') ? 'stations' : 'switches';
  return createComponentMark(
    { id, layer, name, label: name, tone, state: state === 'down' ? 'down' : 'running' },
    bounds,
  );
}

function createStage(
  step: StageFinding,
  bounds: Area,
  isChosen: boolean,
  { lang, trace }: GateLayoutInput,
): Mark {
  const { stage, name, outcome, source } = step;
  const texts = gateTexts[lang];
  const isAhead = outcome === 'ahead';
  const isSolid = isChosen && !isAhead;
  const label = `${name}: ${step.finding || (trace ? texts.outcomes.ahead : '')} ${texts.stages[stage]}`;
  const state = isSolid ? 'active' : isAhead || outcome === 'idle' ? 'ahead' : 'done';
  const box = createStageMark(
    { id: `station-${stage}`, name: '', label, state, tone: outcome === 'stopped' ? 'fail' : tone },
    bounds,
  );
  const paint = (style: string) => (isSolid ? 'inverse' : style);
  const inner = area(bounds.x + 26, 0, bounds.width - 32, bounds.height - 1);
  const finding = trace === null && bounds.width > 330 ? texts.stages[stage] : step.finding;
  const paragraphs = [
    [name, `strong ${paint(isAhead && trace ? 'quiet' : 'tone')}`],
    [finding, paint('')],
    [source, paint('quiet')],
  ] as const;
  // The evidence repeats the source, so it is left out rather than cut.
  const whole = createNoteMark(
    { id: '', paragraphs },
    { ...inner, height: Number.POSITIVE_INFINITY },
  );
  const note =
    whole.height <= inner.height
      ? whole
      : createNoteMark({ id: '', paragraphs: paragraphs.slice(0, 2) }, inner);
  const top = (bounds.height - note.height) / 2;
  const icon = outcome === 'stopped' ? 'cross' : outcome === 'waiting' ? 'half' : 'check';
  // A stage of one line has its finding beside its name, if there is space.
  const isInline =
    note.texts?.length === 1 && measureText(`${name}  ${finding}`, 12, 'strong') < inner.width;
  const mark: Mark = {
    ...box,
    state: outcome,
    data: { outcome },
    body: { ...box.body, ...(isAhead && trace && { dash: '4 3' }) },
    parts:
      state === 'ahead'
        ? []
        : createIcon(icon, { x: 14, y: top + 8 }, 4.5, isSolid ? 'on-solid' : 'tone'),
    texts: isInline
      ? [markText(finding, bounds.width - GAP, bounds.height / 2, 12, `right ${paint('')}`)]
      : [],
  };
  return addTexts(mark, { ...note, y: bounds.y + top });
}

/** The line behind the stages. It goes on to etcd only for a request that may write. */
function layoutWire(
  { lang, trace }: GateLayoutInput,
  steps: readonly StageFinding[],
  column: Area,
  footer: Area,
): Mark[] {
  const last = steps.at(-1);
  const isWrite = last?.stage === 'storage';
  const isReached = trace === null || last?.outcome !== 'ahead';
  const route = [
    column.y - (column.x > 0 ? GAP : 2 * GAP),
    isWrite ? footer.y : column.y + column.height - GAP,
  ].map((y) => ({ x: column.x + 14, y }));
  const wire = createArrowMark({
    id: 'wire',
    route,
    tone: isReached ? tone : 'muted',
    isDashed: !isReached,
  });
  const store = {
    id: 'the-store',
    name: 'etcd',
    tone: 'etcd',
    label: gateTexts[lang].stages.storage,
  } as const;
  return isWrite ? [wire, createComponentMark(store, { ...footer, width: 58 })] : [wire];
}

/** The request above the stages, and the response below them. */
function layoutExchange(
  { gate, lang, width, reached }: GateLayoutInput,
  trace: RequestTrace,
  footer: Area,
): Mark[] {
  const texts = gateTexts[lang];
  const { token, origin, method, path, loss } = trace;
  const holder = gate?.tokens.findLast((entry) => entry.token === token)?.user;
  const user = holder ?? (trace.certificate || trace.user || texts.unknownSender);
  const account = trace.impersonatedUser.replace(/^.*:/, '');
  const who = origin
    ? texts.page
    : account
      ? `${account} (--as)`
      : gate?.usesOwnCertificate
        ? texts.you
        : user;
  const text = `${method} ${path.split('?')[0]}`;
  const label = texts.requestSummary(who, `${method} ${path}`);
  const request = createBoxMark(
    { id: 'sender', label, text, details: [who], isCode: true, variant: 'solid', tone: 'ink' },
    area(0, 0, width, BAR_HEIGHT),
  );
  const response = reached === undefined ? trace.response : null;
  const title = response ? formatStatusCode(response) : describeMissingResponse(trace, texts);
  const item = { id: 'the-answer', text: title, label: `${title}. ${response?.message ?? ''}` };
  const at = { ...getCenter(footer), direction: { x: -1, y: 0 } };
  const answer =
    response || loss
      ? createMessageMark(
          { ...item, tone, kind: response && response.code < 400 ? 'response' : 'rejected' },
          at,
        )
      : createLabelMark({ ...item, style: 'quiet' }, at);
  return [request, { ...answer, x: footer.width - answer.width }];
}

/** Stacks a lesson's flags, bindings and context, and gives the evidence the rest. */
function layoutSide(
  input: GateLayoutInput,
  chosen: StageFinding | undefined,
  bounds: Area,
): Mark[] {
  const { gate, trace, show, lang, canGrow } = input;
  const texts = gateTexts[lang];
  const marks: Mark[] = [];
  const getNext = (height: number): Area => ({
    ...bounds,
    height,
    y: Math.max(bounds.y, ...marks.map((mark) => mark.y + mark.height + GAP)),
  });
  const list = (item: ListingItem, height = Number.POSITIVE_INFINITY) =>
    createListingMarks(item, getNext(height), texts.moreLines);
  if (gate !== null) {
    const flagsHeight = getVisibleFlags(show, gate).length * FLAG_PITCH - 4;
    marks.push(...layoutFlags({ gate, show, texts }, getNext(flagsHeight), 1));
    if (show.has('bindings'))
      marks.push(...layoutBindings(gate, getNext(measureBindingsHeight(gate))));
    for (const item of describeContext(gate, show, texts)) marks.push(...list(item));
    if (gate.failure !== '')
      marks.push(...list({ id: 'failure', title: texts.failed, rows: [toError(gate.failure)] }));
  }
  const space = bounds.y + bounds.height - getNext(0).y;
  if (trace === null) return marks;
  if (space < 72 && !canGrow) {
    const text = trace.detail || (trace.token && `token: ${trace.token}`);
    const note = createNoteMark(
      { id: 'detail', label: text, paragraphs: [[text, 'mono']] },
      getNext(space),
    );
    return note.height > 0 ? [...marks, note] : marks;
  }
  const isWhole = canGrow && (input.showsAllFields || bounds.x === 0 || space < 144);
  return [...marks, ...list(describeEvidence(trace, chosen, input), isWhole ? undefined : space)];
}
