/**
 * Layout of the gate figure: the sender, the stages in the API server, etcd and the response. The
 * stages form a row, or a column in the narrow layout.
 */

import type { Size } from '../../../scenario/panel';
import type { GateView } from '../../../sim/apiserver/gateView';
import type { RequestTrace, StageOutcome } from '../../../sim/apiserver/traceBuilder';
import { addTexts, getRow, routeBetween } from '../../../viz/arrange';
import { type Area, area, getCenter, getRoutePosition, type Point } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createComponentMark, createStageMark, type StageItem } from '../../../viz/kit/component';
import { createArrowMark } from '../../../viz/kit/link';
import { createMessageMark } from '../../../viz/kit/message';
import { createNoteMark, type Paragraph } from '../../../viz/kit/note';
import { createStoredObjectMark } from '../../../viz/kit/storedObject';
import { assignLayer, type Mark } from '../../../viz/marks';
import { truncateEnd } from '../../../viz/text';
import { API_STAGES, type ApiStage } from '../../map/mapModel';
import { layoutBindings, measureBindingsHeight } from './gateBindings';
import { getVisibleFlags, layoutFlags } from './gateFlags';
import {
  findTraceStep,
  getProgress,
  getStageOutcome,
  isSuccessful,
  STOP_OFFSET,
} from './gateProgress';
import {
  describeAuthorizerDecisions,
  describeMissingResponse,
  formatStatusCode,
  type GateTexts,
} from './gateTexts';

export interface GateLayoutInput extends Size {
  readonly gate: GateView;
  readonly show: ReadonlySet<string>;
  readonly isNarrow: boolean;
  /** The state that the figure is animating toward; null = no animation. */
  readonly next: { readonly gate: GateView; readonly share: number } | null;
  readonly texts: GateTexts;
}

export const STAGE_STATES: Readonly<Record<StageOutcome, StageItem['state']>> = {
  ahead: 'ahead',
  idle: 'ahead',
  waiting: 'active',
  passed: 'done',
  stopped: 'failed',
};
const FLAG_PITCH = 38;

/** The result is taller than the input if many flags and the stages do not fit together. */
export function layoutGate(input: GateLayoutInput): {
  readonly height: number;
  readonly marks: Mark[];
} {
  const { show, gate, next, texts } = input;
  const areas = (input.isNarrow ? stackAreas : lineUpAreas)(input);
  const current = show.has('request') ? gate.trace : null;
  const upcoming = current !== null && next?.gate.trace?.id === current.id ? next : null;
  const trace = upcoming?.gate.trace ?? current;
  const progress =
    getProgress(current) + (getProgress(trace) - getProgress(current)) * (upcoming?.share ?? 0);
  const name = gate.state === 'serving' ? 'kube-apiserver' : `kube-apiserver: ${texts[gate.state]}`;
  const marks = [
    createComponentMark(
      {
        id: gate.id,
        layer: show.has('stations') ? 'stations' : 'switches',
        name,
        label: name,
        tone: 'apiserver',
        state: gate.state === 'down' ? 'down' : 'running',
      },
      areas.server,
    ),
    ...(show.has('bindings')
      ? layoutBindings(gate, areas.flags, input.isNarrow)
      : layoutFlags(input, areas.flags, areas.flagColumns)),
    ...layoutResponse(input, current, areas.response),
  ];
  if (show.has('file')) {
    const lines = gate.tokens
      .slice(-2)
      .map(({ token, user }): Paragraph => [`${token},${user}`, 'mono']);
    const item = { entity: 'token-file', layer: 'file', label: texts.fileDescription };
    const { x, y, width, height } = areas.file;
    marks.push(
      addTexts(
        createStoredObjectMark(
          { ...item, id: 'token-file', kind: texts.file, name: '' },
          areas.file,
        ),
        createNoteMark(
          { ...item, id: 'tokens', paragraphs: lines },
          area(x + 9, y + 21, width - 12, height - 22),
        ),
      ),
    );
  }
  if (current !== null) marks.push(...layoutSender(input, current, areas.sender));
  if (!show.has('stations')) return { height: areas.height, marks };

  // In the column the arrows run down the left side, clear of the names.
  const ports = areas.stages.map((stage, i) =>
    input.isNarrow && i < 5 ? { ...stage, width: 30 } : stage,
  );
  const routes = ports.map((stage, i) =>
    i === 0
      ? areas.entrance
      : routeBetween((i === 5 ? areas.stages : ports)[i - 1] ?? stage, stage),
  );
  const stages = API_STAGES.flatMap((stage, i) => {
    const [bounds, route] = [areas.stages[i], routes[i]];
    if (bounds === undefined || route === undefined) return [];
    const tone = progress >= i + 1 - STOP_OFFSET ? 'ink' : 'muted';
    return [
      ...(i === 0 && current === null ? [] : [createArrowMark({ id: `to ${stage}`, route, tone })]),
      // A stage shows its outcome once the request has passed it.
      ...layoutStage(input, stage, progress > i + 1 ? trace : current, bounds),
    ];
  });
  const store = {
    id: 'the-store',
    name: 'etcd',
    tone: 'etcd',
    label: texts.stages.storage,
  } as const;
  marks.push(...assignLayer('stations', [createComponentMark(store, areas.store), ...stages]));
  if (current !== null && !isSuccessful(current) && progress < API_STAGES.length)
    marks.push(createRequestPointer(routes, progress));
  return { height: areas.height, marks };
}

function lineUpAreas({ width, height: available, show, gate }: GateLayoutInput) {
  const count = getVisibleFlags(show, gate).length;
  const flagColumns = count > 1 ? 2 : 1;
  const flagsHeight = measureBindingsHeight(show) || Math.ceil(count / flagColumns) * FLAG_PITCH;
  const hasStages = show.has('stations');
  const footer = hasStages || count < 2 ? 96 : 0;
  const needed = 34 + flagsHeight + (hasStages ? (flagsHeight > 0 ? 62 : 102) : 4) + footer;
  const height = Math.max(available, needed);
  const spare = height - needed;
  const server = area(
    0,
    0,
    hasStages || show.has('file') ? width - 134 : width,
    height - footer - spare / 5,
  );
  const row = area(26, 40 + flagsHeight + spare / 4, server.width - 36, 48 + spare / 6);
  const store = area(width - 120, row.y - 38, 120, server.height - row.y + 38);
  // The first two names are the longest.
  const unit = (row.width - 4 * 13) / 5;
  const stages = [0, 1.2, 2.35, 3.23, 4.11].map((start, i, starts) => ({
    ...row,
    x: row.x + start * unit + 13 * i,
    width: ((starts[i + 1] ?? 5) - start) * unit,
  }));
  const top = server.height + 10 + spare / 10;
  const { y } = getCenter(row);
  return {
    height,
    server,
    flagColumns,
    flags: area(8, 36, server.width - 16, hasStages ? flagsHeight - 4 : server.height - 44),
    stages: [...stages, { ...row, x: store.x + 10, width: store.width - 20 }],
    store,
    entrance: [
      { x: 9, y: top },
      { x: 9, y },
      { x: row.x, y },
    ],
    sender: area(0, top, 166, 72),
    file: area(width - 120, top, 120, 58),
    response: area(180, top, width - 180 - (show.has('file') ? 128 : 0), height - top),
  };
}

function stackAreas({ width, height: available, show, gate }: GateLayoutInput) {
  const flagsHeight =
    measureBindingsHeight(show) || getVisibleFlags(show, gate).length * FLAG_PITCH;
  const hasStages = show.has('stations');
  const top = hasStages || show.has('request') || show.has('file') ? 60 : 0;
  const needed = top + 34 + flagsHeight + (hasStages ? 236 : top);
  const height = Math.max(available, needed);
  const column = area(
    18,
    top + 36 + flagsHeight,
    128,
    hasStages ? 122 + (height - needed) * 0.6 : 0,
  );
  const server = area(0, top, width, column.y + column.height + 4 - top);
  const store = area(0, top + server.height + 5, width, 32);
  const stages = [0, 1, 2, 3, 4].map((i) => getRow(column, i, 5, 7));
  const first = getCenter(stages[0] ?? column);
  const responseY = hasStages ? store.y + store.height + 5 : store.y;
  return {
    height,
    server,
    flagColumns: 1,
    flags: area(14, top + 34, width - 22, flagsHeight - 4),
    stages: [...stages, { ...column, x: 62, y: store.y + 5, height: 22 }],
    store,
    entrance: [
      { x: 7, y: 54 },
      { x: 7, y: first.y },
      { x: column.x, y: first.y },
    ],
    sender: area(0, 0, show.has('file') ? width - 128 : width, 54),
    file: area(width - 120, 0, 120, 54),
    response: area(0, responseY, width, height - responseY),
  };
}

function layoutStage(
  input: GateLayoutInput,
  stage: ApiStage,
  trace: RequestTrace | null,
  bounds: Area,
): Mark[] {
  const { texts, show, isNarrow, width } = input;
  const outcome = getStageOutcome(trace, stage);
  const step = findTraceStep(trace, stage);
  const name = texts.stageNames[step?.stage ?? stage];
  const decision =
    stage === 'authorization' && trace && describeAuthorizerDecisions(trace, texts).at(-1);
  const reasons =
    outcome === 'ahead' ? [] : decision ? [decision] : (step?.facts.slice(0, 1) ?? []);
  const label = [
    texts.stages[step?.stage ?? stage],
    ...(trace === null ? [] : [texts.outcomes[outcome]]),
    ...reasons,
  ].join(' ');
  const state =
    stage === 'mutation' && outcome === 'passed' && show.has('filled')
      ? 'active'
      : STAGE_STATES[outcome];
  const id = `station-${stage}`;
  const notes = getStageNotes(input, stage);
  const paragraphs = isNarrow
    ? [[notes.join(', '), 'quiet'] as const]
    : notes.map((note): Paragraph => [note, 'middle quiet']);
  const right = bounds.x + bounds.width + 8;
  return [
    createStageMark(
      {
        id,
        name: outcome === 'idle' ? `(${name})` : name,
        label,
        state,
        tone: stage === 'storage' ? 'etcd' : 'apiserver',
      },
      bounds,
    ),
    createNoteMark(
      { id: `${id} notes`, paragraphs, ...(notes.length > 0 && { entity: id, label }) },
      isNarrow
        ? area(right, getCenter(bounds).y - 8, width - right - 4, 16)
        : area(bounds.x - 7, bounds.y + bounds.height + 4, bounds.width + 14, 64),
    ),
  ];
}

/** Returns the data that a stage decides by. */
function getStageNotes(
  { gate, show, texts }: GateLayoutInput,
  figureStage: ApiStage,
): readonly string[] {
  const { permissions, quota, pods } = gate;
  if (figureStage === 'authorization' && show.has('rights')) return permissions.slice(0, 2);
  if (gate.trace?.summary.startsWith('create pods') === false) return [];
  if (figureStage === 'admission' && show.has('quota') && quota !== null)
    return [texts.quota(pods.length, quota)];
  if (figureStage === 'storage' && show.has('names') && pods.length > 0)
    return [texts.storedNames(truncateEnd(pods.join(', '), 12, 80))];
  return [];
}

/** The request waits on the arrow before a stage, and moves from arrow to arrow. */
function createRequestPointer(routes: readonly (readonly Point[])[], progress: number): Mark {
  const stops = routes.map((route, i) => getRoutePosition(route, i === 0 ? 0.75 : 0.2));
  const position = Math.max(0, progress + STOP_OFFSET) + 1e-6;
  const start = getRoutePosition(routes[0] ?? [], 0.1);
  const [from = start, to = from] = [start, ...stops].slice(
    progress === 0 ? 0 : Math.floor(position),
  );
  const share = progress === 0 ? 0 : position % 1;
  return createMessageMark(
    { id: 'request', layer: 'request', text: '', kind: 'request', tone: 'ink' },
    { ...from, x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share },
  );
}

/**
 * Describes one simple field that an admission plugin has set, preferring explicitly enabled
 * plugins.
 */
function describeMutation({ gate, texts }: GateLayoutInput, trace: RequestTrace): string {
  const enabled = gate.flags['enable-admission-plugins']?.split(',') ?? [];
  const mutations = (findTraceStep(trace, 'mutation')?.changes ?? []).flatMap(({ by, lines }) => {
    const field = /^\+ \S*\.(\w+: \w+)$/m.exec(lines.join('\n'))?.[1];
    return field !== undefined && /^[A-Z]/.test(by) ? { by, field } : [];
  });
  const mutation = mutations.find(({ by }) => enabled.includes(by)) ?? mutations[0];
  return mutation === undefined ? '' : texts.fieldSetByPlugin(mutation.by, mutation.field);
}

function layoutSender(
  { gate, texts, isNarrow }: GateLayoutInput,
  trace: RequestTrace,
  bounds: Area,
): Mark[] {
  const { token, origin, summary, method, path } = trace;
  const holder = gate.tokens.findLast((entry) => entry.token === token)?.user;
  const user = gate.usesOwnCertificate
    ? texts.you
    : (holder ?? (trace.certificate || texts.unknownSender));
  const account = trace.impersonatedUser.replace(/^.*:/, '');
  const who = origin !== '' ? texts.page : account === '' ? user : `${account} (--as)`;
  const lines = [token === '' ? origin : `token: ${token}`, summary, gate.detail]
    .filter(Boolean)
    .slice(isNarrow ? -2 : 0);
  const width = bounds.width - 12;
  const paragraphs: Paragraph[] = [
    [who, 'inverse strong'],
    ...lines.map((line): Paragraph => [truncateEnd(line, 12, width, 'mono'), 'inverse mono']),
  ];
  const item = { entity: 'sender', label: texts.requestSummary(who, `${method} ${path}`) };
  const note = createNoteMark(
    { ...item, id: 'sender text', paragraphs },
    { ...bounds, x: 8, width },
  );
  return assignLayer('request', [
    addTexts(createBoxMark({ ...item, id: 'sender', variant: 'solid', tone: 'ink' }, bounds), {
      ...note,
      y: getCenter(bounds).y - note.height / 2,
    }),
  ]);
}

function layoutResponse(input: GateLayoutInput, trace: RequestTrace | null, bounds: Area): Mark[] {
  const response = describeResponse(input, trace);
  if (response === null) return [];
  const { title, text, hint, isError } = response;
  const item = { entity: 'the-answer', label: `${title}. ${hint}` };
  const tag = createMessageMark(
    {
      ...item,
      id: 'the-answer',
      text: title,
      kind: isError ? 'rejected' : 'response',
      tone: 'apiserver',
    },
    { x: 0, y: bounds.y + 11, direction: { x: -1, y: 0 } },
  );
  const note = createNoteMark(
    { ...item, id: 'answer text', paragraphs: [[text]] },
    { ...bounds, y: bounds.y + 25, height: bounds.height - 25 },
  );
  return assignLayer('request', [{ ...tag, x: bounds.x + 10 }, ...(text === '' ? [] : [note])]);
}

function describeResponse(input: GateLayoutInput, trace: RequestTrace | null) {
  const { gate, texts, show } = input;
  if (gate.failure !== '')
    return { title: texts.failed, text: gate.failure, hint: texts.down, isError: true };
  if (trace?.loss) {
    const title = describeMissingResponse(trace, texts);
    return { title, text: trace.loss.error, hint: texts.clientError, isError: true };
  }
  if (trace?.response == null) return null;
  const { message, reason, isCorsAllowed } = trace.response;
  const title = formatStatusCode(trace.response);
  if (!isSuccessful(trace)) {
    const hint = texts.stages[trace.stage ?? 'cors'];
    return { title, text: message === reason ? '' : message, hint, isError: true };
  }
  if (trace.origin !== '') {
    const text = isCorsAllowed ? texts.corsAllowed : texts.corsBlocked;
    return { title, text, hint: texts.stages.cors, isError: !isCorsAllowed };
  }
  const text = show.has('filled') ? describeMutation(input, trace) : '';
  return { title, text, hint: texts.outcomes.passed, isError: false };
}
