/**
 * Layout of the lesson figure for the request pipeline: the sender, the stages in the API server,
 * etcd, and the response below them.
 */

import type { RequestTrace, StageOutcome } from '../../../sim/apiserver/traceBuilder';
import {
  type Area,
  type ClusterMarks,
  getStripePath,
  type MapLabel,
  type MapShape,
  type Point,
  STRIPE_WIDTH,
  toPolylinePath,
  type Wire,
  withSelection,
} from '../clusterMarks';
import {
  computeGeometry,
  FIGURE_STAGES,
  type FigureStage,
  type GateGeometry,
  type GateLayoutInput,
  moveAlongRail,
} from './gateGeometry';
import {
  findTraceStep,
  getProgress,
  getStageOutcome,
  isSuccessful,
  STOP_OFFSET,
} from './gateProgress';
import {
  describeAuthorizerDecisions,
  describeFlagEffect,
  describeMissingResponse,
  formatStatusCode,
} from './gateTexts';

export function layoutGate(input: GateLayoutInput): ClusterMarks {
  const { size, show, gate, next, selection } = input;
  const geometry = computeGeometry(input);
  const showsStages = show.has('stations');
  const currentTrace = show.has('request') ? gate.trace : null;
  const upcoming = currentTrace !== null && next?.gate.trace?.id === currentTrace.id ? next : null;
  const trace = upcoming?.gate.trace ?? currentTrace;
  const progress =
    getProgress(currentTrace) +
    (getProgress(trace) - getProgress(currentTrace)) * (upcoming?.share ?? 0);
  const stageShapes = FIGURE_STAGES.map((figureStage, i) =>
    // A stage shows its outcome once the request has passed it.
    layoutStage(input, geometry, figureStage, progress > i + 1 ? trace : currentTrace),
  );
  const wires: Wire[] = FIGURE_STAGES.map((_, i) => {
    const [from, to] = [geometry.at(i), geometry.at(i + 1)];
    const className = progress >= i + 1 - STOP_OFFSET ? 'rail gone' : 'rail';
    if (!showsStages || (i === 0 && currentTrace === null)) return { className, path: '' };
    return {
      className,
      path: toPolylinePath([
        moveAlongRail(geometry, from, i === 0 ? 0 : geometry.radiusAt(i)),
        moveAlongRail(geometry, to, -geometry.radiusAt(i + 1)),
      ]),
    };
  });
  const hasFile = show.has('file');
  if (hasFile && !geometry.isNarrow)
    wires.push({
      className: 'rail',
      path: `M${geometry.file.x + geometry.file.width} ${geometry.switches.y + 20}H${geometry.switches.x}`,
    });
  const shapes = [
    layoutServer(input, geometry),
    ...layoutFlags(input, geometry),
    ...(hasFile ? [layoutTokenFile(input, geometry)] : []),
    ...(currentTrace === null ? [] : [layoutSender(input, geometry, currentTrace)]),
    ...(showsStages ? [layoutEtcd(input, geometry), ...stageShapes] : []),
    ...layoutResponse(input, geometry, currentTrace),
  ];
  return {
    ...size,
    shapes: withSelection(shapes, selection),
    wires,
    textLabels: [],
    capsules: currentTrace === null ? [] : [layoutRequestDot(geometry, progress, currentTrace)],
  };
}

function layoutStage(
  input: GateLayoutInput,
  geometry: GateGeometry,
  figureStage: FigureStage,
  trace: RequestTrace | null,
): MapShape {
  const { texts } = input;
  const { type, server } = geometry;
  const position = FIGURE_STAGES.indexOf(figureStage) + 1;
  const [{ x, y }, radius] = [geometry.at(position), geometry.radiusAt(position)];
  const outcome = getStageOutcome(trace, figureStage);
  const step = findTraceStep(trace, figureStage);
  const [defaultTitle = '', term = ''] = texts.figureStages[figureStage];
  const title =
    figureStage === 'storage' && (trace?.verb ?? 'create') !== 'create'
      ? texts.existsQuestion
      : defaultTitle;
  const notes = getStageNotes(input, figureStage);
  const middle = { x, anchor: 'middle' } as const;
  const tone = figureStage === 'mutation' ? 'detail' : 'name';
  const fontScale = Math.min(1, server.width / (33 * type.name));
  const top = y - geometry.radius - type.small * 3.4;
  // The vertical layout has one slot for the term or the notes, and etcd has no other place for its
  // name.
  const beside = notes.length === 0 || figureStage === 'storage' ? [term, ...notes] : notes;
  const right = {
    x: server.x + server.width - 16,
    y: y + 11 - beside.length * 7,
    anchor: 'end',
  } as const;
  const markTexts = geometry.isNarrow
    ? [
        ...layoutTextRows([title], { x: x + 24, y: y + 6 }, 17, tone),
        ...layoutTextRows(beside, right, type.small, 'detail', 14),
      ]
    : [
        ...layoutTextRows([title], { ...middle, y: top }, type.name * fontScale, tone),
        ...layoutTextRows(
          figureStage === 'storage' ? [] : term.split(/ (?=[a-z])/),
          { ...middle, y: top + type.small * 1.5 },
          type.small,
          'detail',
          type.small * 1.15,
        ),
        ...layoutTextRows(
          figureStage === 'storage' ? notes.flatMap((note) => note.split(/(?<=:) /)) : notes,
          { ...middle, y: y + radius * 2.5 },
          type.note * fontScale,
          'detail',
        ),
      ];
  const lastDecision =
    figureStage === 'authorization' && trace && describeAuthorizerDecisions(trace, texts).at(-1);
  const reasons =
    outcome === 'ahead' ? [] : lastDecision ? [lastDecision] : (step?.facts.slice(0, 1) ?? []);
  return {
    ...{ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius },
    id: `station-${figureStage}`,
    layer: 'stations',
    className: `request-stage is-${outcome}${figureStage === 'mutation' && input.show.has('filled') ? ' highlighted' : ''}`,
    radius: outcome === 'stopped' ? radius / 4 : radius,
    accentPath: getOutcomeIconPath(outcome, { x, y }, radius * 0.4),
    label: [
      texts.stages[step?.stage ?? figureStage][1],
      ...(trace === null ? [] : [texts.outcomes[outcome]]),
      ...reasons,
    ].join(' '),
    textLabels: markTexts,
  };
}

function getOutcomeIconPath(outcome: StageOutcome, { x, y }: Point, r: number): string {
  if (outcome === 'passed') return `M${x - r} ${y}l${r * 0.7} ${r * 0.7}L${x + r} ${y - r * 0.7}`;
  if (outcome === 'stopped')
    return `M${x - r} ${y - r}L${x + r} ${y + r}M${x + r} ${y - r}L${x - r} ${y + r}`;
  return outcome === 'idle' ? `M${x - r} ${y}H${x + r}` : '';
}

/** Returns the data that a stage decides by. */
function getStageNotes(
  { gate, show, texts }: GateLayoutInput,
  figureStage: FigureStage,
): readonly string[] {
  const { permissions, quota, pods } = gate;
  if (figureStage === 'authorization' && show.has('rights')) return permissions.slice(0, 2);
  if (gate.trace?.summary.startsWith('create pods') === false) return [];
  if (figureStage === 'admission' && show.has('quota') && quota !== null)
    return [texts.quota(pods.length, quota)];
  if (figureStage === 'storage' && show.has('names') && pods.length > 0)
    return [texts.storedNames(truncate(pods.join(', '), 12))];
  return [];
}

function layoutRequestDot(
  geometry: GateGeometry,
  progress: number,
  { response }: RequestTrace,
): MapShape {
  const lastPosition = Math.floor(progress);
  const [from, to] = [geometry.at(lastPosition), geometry.at(lastPosition + 1)];
  const r = geometry.isNarrow ? 5 : geometry.radius / 2;
  // In the vertical layout the stages are so close that the dot only fits about halfway between
  // two.
  const share = geometry.isNarrow && response !== null ? 0.45 : progress - lastPosition;
  const { x, y } = { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
  return {
    ...{ x: x - r, y: y - r, width: 2 * r, height: 2 * r, radius: r },
    id: 'sender',
    className: 'capsule',
    textLabels: [],
  };
}

function layoutServer(
  { gate, show, texts }: GateLayoutInput,
  { server, type, isNarrow }: GateGeometry,
): MapShape {
  const title = gate.state === 'serving' ? texts.server : `${texts.server}: ${texts[gate.state]}`;
  return {
    ...server,
    id: gate.id,
    layer: show.has('stations') ? 'stations' : 'switches',
    className: gate.state === 'serving' ? 'gate' : 'gate stopped',
    accentPath:
      getStripePath(server) +
      getStripePath({ ...server, x: server.x + server.width - STRIPE_WIDTH }),
    textLabels: layoutTextRows(
      [title],
      { x: server.x + server.width / 2, y: server.y - (isNarrow ? 5 : 12), anchor: 'middle' },
      type.name,
      'name',
    ),
  };
}

function layoutEtcd({ texts }: GateLayoutInput, { store, type, isNarrow }: GateGeometry): MapShape {
  const [name, label] = texts.stages.storage;
  const above = { x: store.x + store.width / 2, y: store.y - 12, anchor: 'middle' } as const;
  return {
    ...store,
    id: 'the-store',
    layer: 'stations',
    className: 'storage-box of-etcd',
    radius: 4,
    label,
    textLabels: layoutTextRows(isNarrow ? [] : [name], above, type.name, 'name'),
  };
}

function layoutFlags(
  { gate, show, texts }: GateLayoutInput,
  { switches, isNarrow, type }: GateGeometry,
): MapShape[] {
  const { names, columns, row } = switches;
  const isSingle = names.length === 1;
  const isTight = isNarrow && columns > 1;
  const [gap, inset] = isTight ? [1, 4] : [3, 10];
  // On phones the longest flag name needs more than half the width.
  const extraWidth = isTight ? 10 : 0;
  const pitch = (switches.width + gap) / columns;
  const longest = Math.max(...names.map(({ length }) => length + 2));
  const size = Math.floor(
    Math.min(22, row * 0.36, (pitch + extraWidth - gap - 2 * inset) / (longest * 0.6)),
  );
  return names.map((name, i) => {
    const column = i % columns;
    const x = switches.x + column * (pitch + extraWidth);
    const y = switches.y + Math.floor(i / columns) * row;
    const width = pitch - gap + (column === 0 ? extraWidth : -extraWidth);
    const value = gate.flags[name] || texts.unset;
    const [upper, lower] = [y + row * 0.4, y + row * 0.79];
    const isHighlighted = isSingle || show.has(name);
    const isPattern = isSingle && name === 'cors-allowed-origins' && value !== texts.unset;
    return {
      ...{ x, y, width, height: row - gap, radius: 4 },
      id: `switch-${name}`,
      layer: isHighlighted ? name : 'switches',
      className: isHighlighted ? 'flag highlighted' : 'flag',
      label: `--${name}: ${value}. ${describeFlagEffect(name, texts)}`,
      textLabels: [
        ...layoutTextRows([`--${name}`], { x: x + inset, y: upper }, size, 'output-text'),
        ...layoutTextRows(
          [truncate(value, countFittingChars(width, size))],
          { x: x + inset, y: lower },
          size,
          'name',
        ),
        ...layoutTextRows(
          isPattern ? [texts.pattern] : [],
          { x: x + width - inset, y: lower, anchor: 'end' },
          type.note,
          'detail',
        ),
      ],
    };
  });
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

/** Lays out a title with monospace lines under it. */
function layoutCardLabels(
  { type, isNarrow }: GateGeometry,
  area: Area,
  title: string,
  lines: readonly string[],
): MapLabel[] {
  const x = area.x + (isNarrow ? 12 : 16);
  const leading = isNarrow ? 15 : 20;
  const maxChars = countFittingChars(area.width - 20, type.small);
  const y = area.y + (area.height - lines.length * leading) / 2 + type.name * 0.25;
  return [
    ...layoutTextRows([title], { x, y }, type.name, 'name'),
    ...layoutTextRows(
      lines.map((line) => truncate(line, maxChars)),
      { x, y: y + leading + 2 },
      type.small,
      'output-text',
      leading,
    ),
  ];
}

function layoutTokenFile({ gate, texts }: GateLayoutInput, geometry: GateGeometry): MapShape {
  const lines = gate.tokens.slice(-2).map(({ token, user }) => `${token},${user}`);
  return {
    ...geometry.file,
    id: 'token-file',
    layer: 'file',
    className: 'record',
    radius: 4,
    label: texts.fileDescription,
    textLabels: layoutCardLabels(geometry, geometry.file, texts.file, lines),
  };
}

function layoutSender(
  { gate, texts }: GateLayoutInput,
  geometry: GateGeometry,
  trace: RequestTrace,
): MapShape {
  const { token, origin, summary, method, path } = trace;
  const holder = gate.tokens.findLast((entry) => entry.token === token)?.user;
  const senderName = gate.usesOwnCertificate
    ? texts.you
    : (holder ?? (trace.certificate || texts.unknownSender));
  const who = origin === '' ? senderName : texts.page;
  const credentialLine = token === '' ? origin : `token: ${token}`;
  const lines = [credentialLine, summary, gate.detail].filter((line) => line !== '');
  const { x, y, width } = geometry.sender;
  const dots = [10, 18, 26].map((at) => `M${x + at} ${y + 6}h4v4h-4Z`).join('');
  return {
    ...geometry.sender,
    id: 'sender',
    layer: 'request',
    className: 'box of-kubectl',
    // A browser window is drawn with a title bar.
    accentPath:
      origin === '' || geometry.isNarrow
        ? getStripePath(geometry.sender)
        : `${dots}M${x} ${y + 15}h${width}v1H${x}Z`,
    label: texts.requestSummary(who, `${method} ${path}`),
    textLabels: layoutCardLabels(
      geometry,
      geometry.sender,
      who,
      lines.slice(geometry.isNarrow ? -2 : 0),
    ),
  };
}

function layoutResponse(
  input: GateLayoutInput,
  geometry: GateGeometry,
  trace: RequestTrace | null,
): MapShape[] {
  const { gate, texts, show } = input;
  if (gate.failure !== '')
    return [layoutResponseText(geometry, texts.failed, gate.failure, 'refused', texts.down)];
  if (trace?.loss)
    return [
      layoutResponseText(
        geometry,
        describeMissingResponse(trace, texts),
        trace.loss.error,
        'refused',
        texts.clientError,
      ),
    ];
  if (trace?.response == null) return [];
  const { response, origin } = trace;
  const statusText = formatStatusCode(response);
  if (!isSuccessful(trace)) {
    const { message, reason } = response;
    const explanation = texts.stages[trace.stage ?? 'cors'][1];
    return [
      layoutResponseText(
        geometry,
        statusText,
        message === reason ? '' : message,
        'refused',
        explanation,
      ),
    ];
  }
  const filled = show.has('filled') ? describeMutation(input, trace) : '';
  if (origin === '')
    return [layoutResponseText(geometry, statusText, filled, 'served', texts.outcomes.passed)];
  const [corsText, className] = response.isCorsAllowed
    ? [texts.corsAllowed, 'served']
    : [texts.corsBlocked, 'withheld'];
  return [
    layoutResponseText(geometry, statusText, corsText, `${className} prose`, texts.stages.cors[1]),
  ];
}

function layoutResponseText(
  { answer, type }: GateGeometry,
  title: string,
  text: string,
  className: string,
  explanation: string,
): MapShape {
  const lines = wrapText(text, countFittingChars(answer.width, type.output));
  const at = {
    x: answer.x + answer.width / 2,
    y: answer.y + type.verdict,
    anchor: 'middle',
  } as const;
  return {
    ...answer,
    height: type.verdict + 12 + lines.length * type.output * 1.35,
    id: 'the-answer',
    layer: 'request',
    className: `reply ${className}`,
    label: `${title}. ${explanation}`,
    textLabels: [
      ...layoutTextRows([title], at, type.verdict, 'name'),
      ...layoutTextRows(lines, { ...at, y: at.y + type.output * 1.6 }, type.output, 'output-text'),
    ],
  };
}

function layoutTextRows(
  lines: readonly string[],
  at: Point & Pick<MapLabel, 'anchor'>,
  size: number,
  tone: MapLabel['tone'],
  leading = size * 1.35,
): MapLabel[] {
  return lines.map((text, i) => ({ ...at, y: at.y + i * leading, text, size, tone }));
}

/** Assumes the monospace font. */
function countFittingChars(width: number, size: number): number {
  return Math.floor(width / (size * 0.6));
}

function truncate(text: string, maxChars: number): string {
  return text.length > maxChars ? `${text.slice(0, maxChars - 1)}…` : text;
}

/** Wraps to at most four lines. The panel shows the full text. */
function wrapText(text: string, maxChars: number): string[] {
  const lines =
    text.match(
      new RegExp(`\\S.{0,${maxChars - 1}}(?:(?=\\s|$)|(?<=\\]\\.))|\\S{${maxChars}}`, 'g'),
    ) ?? [];
  return lines.length > 4
    ? [...lines.slice(0, 3), truncate(lines.slice(3).join(' '), maxChars)]
    : lines;
}
