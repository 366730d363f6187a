/**
 * Queries that are needed only on closer inspection: causes, explanations, statecharts, answers and
 * hashes. Loaded with the first such query, so that a first visit does not wait for them.
 */

import type { PlayerQueryContext } from '../player/branchCache';
import { buildCausalChain } from '../player/causality';
import { toEventView } from '../player/eventView';
import { checkProof, computeFingerprint, computeStateFingerprint } from '../player/fingerprint';
import type { History } from '../player/history';
import { nextTask } from '../player/nextTask';
import { encodeTraceChecksums, findChecksumMismatch } from '../player/traceChecksums';
import { getScriptEnd } from '../scenario/run/scriptEnd';
import { assert } from '../sim/base/kernel/assert';
import type { DroppedBody } from '../sim/base/kernel/effects';
import { canonicalJson } from '../sim/base/kernel/json';
import { createLineHasher } from '../sim/base/kernel/sha256';
import type { Body, SimEvent } from '../sim/base/kernel/types';
import {
  type AnyExplanation,
  loadQueryHandlersForCluster,
  type QueryMap,
} from '../sim/cluster/assembly/registry';
import type {
  ChartTransitionView,
  ChartView,
  QueryHandlers,
  StatechartActor,
} from '../sim/kube/contract/contract';
import { getEntityKind } from '../sim/kube/contract/entities';
import { createRunIndex } from '../sim/kube/contract/eventIndex';
import { createExplanation, getShortName } from '../sim/kube/contract/explanation';
import { resolveManagedId } from '../sim/machines/os/managedNames';
import { queryFoldedChart, queryLastFiring } from './folded-charts/foldedQueries';
import { resolveAnswer } from './lessons/lessonResolver';
import {
  buildScene,
  createFigureViewBuilder,
  loadDiagnosisHandlers,
  loadFigureHandlers,
} from './lessons/scene';
import type { DeliveryExplanation, Queries, QueryName } from './protocol/types';
import { computeRunFingerprint } from './runFingerprint';

/** Frequent queries, which the player handles itself. */
export type CoreQueryName =
  | 'askSide'
  | 'before'
  | 'breaks'
  | 'captions'
  | 'compare'
  | 'compute'
  | 'difference'
  | 'event'
  | 'feed'
  | 'hiddenEvents'
  | 'lesson'
  | 'milestones'
  | 'timeline'
  | 'view';

export type LazyQueryName = Exclude<QueryName, CoreQueryName>;

type PlayerQueryName = Exclude<LazyQueryName, keyof QueryMap>;

export async function runLazyQuery(
  context: PlayerQueryContext,
  name: LazyQueryName,
  request: Queries[LazyQueryName]['request'],
): Promise<unknown> {
  const components = [
    ...(await loadHandlersForQuery(context, name)),
    ...(await loadFigureHandlers(context.history.input.scenario)),
  ];
  const playerHandler = playerQueryHandlers[name as PlayerQueryName] as
    | ((context: PlayerQueryContext, request: unknown, components: ComponentHandlers) => unknown)
    | undefined;
  if (playerHandler !== undefined) return playerHandler(context, request, components);
  const componentHandler = components
    .map(({ queries }) => queries[name])
    .find((handlers) => handlers !== undefined);
  assert(
    componentHandler !== undefined,
    `${name} is a question that the player or a component answers`,
  );
  // The casts are safe: `Queries` ties the request type to the name.
  return componentHandler(context, request as never);
}

type ComponentHandlers = readonly QueryHandlers[];

/**
 * These may need any component's handlers: a consistency cluster, for example, contains etcd
 * members.
 */
const CROSS_COMPONENT_QUERIES: readonly LazyQueryName[] = ['chain', 'chart', 'explain', 'snapshot'];

/** Loads only the run's own components, unless another one may be needed. */
async function loadHandlersForQuery(
  { history }: PlayerQueryContext,
  name: LazyQueryName,
): Promise<ComponentHandlers> {
  // Requested on every pause, and needs no component.
  if (name === 'fingerprint' || name === 'stateFingerprint' || name === 'proof') return [];
  if (name === 'runFingerprint' || name === 'foldedChart' || name === 'lastFiring') return [];
  if (name === 'changeTiming' || name.startsWith('failure')) return [];
  if (CROSS_COMPONENT_QUERIES.includes(name)) return loadQueryHandlersForCluster();
  const clusterHandlers = await loadQueryHandlersForCluster(history.input.scenario.cluster);
  return name in playerQueryHandlers || clusterHandlers.some(({ queries }) => name in queries)
    ? clusterHandlers
    : loadQueryHandlersForCluster();
}

const TRACE_CHUNK_CHARS = 1_000_000;

const playerQueryHandlers: {
  readonly [Q in PlayerQueryName]: (
    context: PlayerQueryContext,
    request: Queries[Q]['request'],
    components: ComponentHandlers,
  ) => Queries[Q]['response'] | Promise<Queries[Q]['response']>;
} = {
  factCauses: async ({ history }, row) =>
    (await import('../explain/command-steps/findAction')).explainFact(history, row),
  problems: async (context, request) =>
    (await import('./whyQueries')).queryProblems(context, request),
  why: async (context, request) => (await import('./whyQueries')).queryChain(context, request),
  whySearch: async (context, request) =>
    (await import('./whyQueries')).querySearch(context, request),
  charts: async (context, request) =>
    (await import('./charts/chartQueries')).queryCharts(context, request),
  objectLife: async ({ history }, request) =>
    (await import('../explain/object-history/objectLife')).buildObjectLife(history, request),
  shortfall: async (context, request) =>
    (await import('../diagnosis/shortfalls/shortfallView')).explainShortfall(context, request),
  services: async (context, request) =>
    (await import('../diagnosis/services/serviceViews')).buildServicesView(context, request),
  namespace: async (context, request) =>
    (await import('../diagnosis/services/serviceViews')).buildNamespaceView(context, request),
  workloadHistory: async (context, request) =>
    (await import('../explain/object-history/workloadHistory')).buildWorkloadHistory(
      context,
      request,
    ),
  fieldWrites: async (context, { id }) =>
    (await import('../explain/object-history/fieldWrites')).findFieldWrites(context, id),
  changes: async (context, request) =>
    (await import('../explain/object-history/changes')).listChanges(context, request),
  changeTiming: async ({ history }, request) =>
    (await import('./changeTiming')).timeChange(history, request),
  guideReport: async ({ history: { input } }) =>
    input.scenario.lab?.parts === undefined
      ? null
      : (await import('../scenario/guides/rehearse')).rehearseGuide(
          input.scenario,
          input.seed,
          nextTask,
        ),
  labChecklist: async (context, { judge, at }) =>
    (await import('./labs/labChecklist')).getLabChecklist(context, judge, at),
  labHarm: async (context) => (await import('./labs/labChecklist')).getLabHarm(context),
  level: async ({ history }, request) =>
    (await import('./labs/levelPlay')).queryLevel(history, request),
  steps: async (context, request) =>
    (await import('../explain/command-steps/commandSteps')).querySteps(context, request),
  answer: ({ history, getPresetBranch }, { lessonStep }) =>
    resolveAnswer(history, getPresetBranch, history.input.scenario.lesson, lessonStep),
  chain(context, { selection }, components) {
    const event =
      parseEventSelection(selection) ??
      findFirstResult(components, (handlers) => handlers.findEvent?.(context, selection));
    return event === null ? null : buildCausalChain(context.history, event);
  },
  chart(context, { entity }, components) {
    const actor = findFirstResult(components, (handlers) => handlers.actor?.(context, entity));
    return actor === null ? null : toChartView(actor);
  },
  foldedChart: queryFoldedChart,
  lastFiring: queryLastFiring,
  async statechart(_context, shape) {
    const { findStatechartOfShape, formatStatechart } = await import(
      '../sim/cluster/inspection/statecharts'
    );
    const chart = findStatechartOfShape(shape);
    return chart === undefined ? null : { name: chart.id, json: formatStatechart(chart) };
  },
  completions: async ({ world, history }, request) =>
    (await import('./terminal/completion')).getCompletions(
      request.at === undefined ? world : history.worldAt(history.getEventCountAt(request.at)),
      request,
    ),
  async lessonWarnings({ history, getPresetBranch }, { lang }) {
    const [
      { findLessonWarnings },
      { findCommandMistakes },
      { computeLessonMaterial, findMaterialProblems },
    ] = await Promise.all([
      import('./lessons/lessonWarnings'),
      import('./lessons/commandMistakes'),
      import('./real-cluster/lessonMaterial'),
    ]);
    const material = await computeLessonMaterial(history, getPresetBranch);
    return [
      ...findLessonWarnings(history, getPresetBranch, lang),
      // A reader's seed or actions may change names and results, so only the author is warned.
      ...[...findCommandMistakes(history, lang), ...findMaterialProblems(material)].map((item) => ({
        ...item,
        mayBeIntentional: true as const,
      })),
    ];
  },
  failedCommands: async ({ history }, { times }) =>
    (await import('./terminal/failedCommands')).listFailedCommands(history, times),
  failureInput: async ({ history }, { at, instanceCount }) =>
    (await import('../diagnosis/failures/tableInput')).createTableInput(history, at, instanceCount),
  async failurePlan(context, { stoppedCount }) {
    const { getFailureTable } = await import('./failureTables');
    return (await getFailureTable(context, stoppedCount)).plan;
  },
  async failureCell(context, { stoppedCount, cell }) {
    const { getFailureTable } = await import('./failureTables');
    return (await getFailureTable(context, stoppedCount)).getResult(cell);
  },
  async failureFindings(context, { stoppedCount, examination }) {
    const { getExaminer } = await import('./failureTables');
    return (await getExaminer(context, stoppedCount)).examine(examination);
  },
  commandEnd: async (context, request) =>
    (await import('./terminal/transcript')).findCommandEnd(context, request),
  runsSetup: async (context) => (await import('./terminal/transcript')).runsSetup(context),
  transcript: async (context, request) =>
    (await import('./terminal/transcript')).buildTranscript(context, request),
  checksumMismatch: ({ history }, { checksums }) => findChecksumMismatch(history, checksums),
  explain(context, { selection }, components) {
    const id = parseEventSelection(selection);
    // The explanation type is derived from the component registry.
    if (id === null)
      return findFirstResult(components, (handlers) =>
        handlers.explain?.(context, selection),
      ) as AnyExplanation | null;
    const event = context.history.event(id);
    return event === undefined ? null : explainEvent(context.history, event, components);
  },
  missedActions({ history, branch }) {
    if (getScriptEnd(history.input) !== undefined) return [];
    const getWaitingEntries = (run: History) => run.worldAt(run.length).script.waiting;
    const [waitingInBranch, waitingInOriginal] = [
      getWaitingEntries(history),
      getWaitingEntries(branch([])),
    ];
    return history.input.scenario.timeline
      .filter(({ when }) => when !== null)
      .flatMap(({ action }, i) =>
        waitingInBranch.includes(i) && !waitingInOriginal.includes(i) ? [action] : [],
      );
  },
  notes: ({ history }, { reason }) => [...getNoteIndex(reason)(history, history.length)],
  scene: (context, { lessonStep }, components) => buildScene(context, lessonStep, components),
  async figureViews(context, request, components) {
    const handlers = new Set([...components, ...(await loadDiagnosisHandlers(request.figure))]);
    const buildViews = createFigureViewBuilder(
      context.history,
      request.figure,
      [...handlers],
      true,
    );
    return buildViews(context);
  },
  snapshot(context, request, components) {
    const entity = resolveManagedId(
      request.entity,
      context.history.runContext.cluster.kube?.controlPlane,
    );
    const actor = findFirstResult(components, (handlers) => handlers.actor?.(context, entity));
    return actor === null
      ? null
      : { value: actor.value, context: JSON.parse(canonicalJson(actor.context)) };
  },
  fingerprint: async ({ history, eventCount }, { at }) => ({
    fingerprint: await computeFingerprint(
      history,
      at === undefined ? eventCount : history.getEventCountAt(at),
    ),
  }),
  runFingerprint: computeRunFingerprint,
  stateFingerprint: async ({ history, eventCount }) => ({
    fingerprint: await computeStateFingerprint(history.worldAt(eventCount)),
  }),
  proof: ({ history, eventCount }, claim) => checkProof(history, eventCount, claim),
  trace({ history }, { from }) {
    let [lines, next] = ['', from];
    for (; next < history.length && lines.length < TRACE_CHUNK_CHARS; next += 1)
      lines += `${canonicalJson(history.event(next))}\n`;
    return { lines, next, events: history.length };
  },
  async traceHash({ history }) {
    const hasher = createLineHasher();
    for (const event of history.iterateEvents()) {
      hasher.add(canonicalJson(event));
      if (!history.isInMemory(event.id + 1)) await nextTask();
    }
    return { hash: hasher.digest(), events: history.length };
  },
  // Requested on every pause, so it is skipped for a long run, which would be recomputed each time.
  traceChecksums: ({ history, eventCount }) => ({
    checksums: history.isLong ? '' : encodeTraceChecksums(history, eventCount),
  }),
  realCluster: async ({ history, getPresetBranch }, { lessonStep }) =>
    (await import('./real-cluster/realCluster')).computeRealBlocks(
      history,
      getPresetBranch,
      lessonStep,
    ),
  experiment: async ({ history }, request) =>
    (await import('./experiments/experimentRun')).runExperiment(history.input, request),
  experimentSetup: async ({ history }, request) =>
    (await import('./experiments/experimentRun')).setUpExperiment(history.input, request),
  experimentCell: async ({ history }, { cell }) =>
    (await import('./experiments/experimentRun')).fillCell(history.input, cell),
  experimentProgress: async ({ history }) =>
    (await import('./experiments/experimentRun')).getExperimentProgress(history.input),
  async experimentWarnings({ history, isAbandoned }) {
    const checks = await import('./experiments/experimentChecks');
    return (await checks.playExperiments(history.input, 0, isAbandoned)).flatMap((played) => [
      ...checks.findExperimentProblems(played),
      ...checks.findExperimentWarnings(played),
    ]);
  },
  feedStops: async ({ history }, request) =>
    (await import('../explain/feed/feedStops')).listFeedStops(history, request),
  async attempt({ history, branch }, { index }) {
    const button = history.input.scenario.summary?.actions[index];
    if (button === undefined) return null;
    const { playAttempt } = await import('./lessons/attempt');
    return playAttempt(branch([]), button);
  },
};

const notesByReason = new Map<
  string,
  (history: History, until: number) => Queries['notes']['response']
>();

function getNoteIndex(reason: string) {
  const index =
    notesByReason.get(reason) ??
    createRunIndex(
      (): Queries['notes']['response'][number][] => [],
      (entries, { id, at, notes }) => {
        for (const { about, data, ...note } of notes)
          if (note.reason === reason) entries.push({ event: id, at, about, data });
      },
    );
  notesByReason.set(reason, index);
  return index;
}

/** Returns the first non-null result among the components. */
function findFirstResult<T>(
  components: ComponentHandlers,
  select: (handlers: QueryHandlers) => T | null | undefined,
): T | null {
  for (const handlers of components) {
    const result = select(handlers) ?? null;
    if (result !== null) return result;
  }
  return null;
}

/** Parses a selection such as `event/12`. */
function parseEventSelection(selection: string): number | null {
  const event = /^event\/(\d+)$/.exec(selection);
  return event === null ? null : Number(event[1]);
}

/** Explains an event with its component's handler, or else generically by what was delivered. */
function explainEvent(
  history: History,
  event: SimEvent,
  components: ComponentHandlers,
): AnyExplanation | DeliveryExplanation {
  const component = components.find(({ kinds }) => kinds.includes(getEntityKind(event.to)));
  const componentExplanation = component?.explainEvent?.(history, event) ?? null;
  return componentExplanation === null
    ? explainDelivery(history, event, component)
    : (componentExplanation as AnyExplanation);
}

function explainDelivery(
  history: History,
  event: SimEvent,
  component: QueryHandlers | undefined,
): DeliveryExplanation {
  const { kind, body, from, to } = event;
  const getMessageType = (message: Body) => component?.getMessageName?.(message) ?? message.type;
  const endpoints = { from: getShortName(from), to: getShortName(to) };
  if (event.notes.some(({ reason }) => reason === 'dropped'))
    return createExplanation('droppedStopped', { ...endpoints, type: getMessageType(body) });
  if (kind === 'dropped') {
    const { message, reason } = body as DroppedBody;
    const values = { ...endpoints, type: getMessageType(message) };
    return createExplanation(reason === 'cut' ? 'droppedCut' : 'droppedLoss', values);
  }
  if (kind === 'action') return createExplanation('action', { label: toEventView(event).label });
  if (kind === 'timer')
    return createExplanation('timer', { who: getShortName(to), name: body.type });
  const cause = history.event(event.causes.at(-1) ?? -1);
  const because = cause === undefined ? '' : toEventView(cause).label;
  return createExplanation('message', { ...endpoints, type: getMessageType(body) }, because);
}

/** Builds an actor's statechart view: the chart's structure with its current guard results. */
function toChartView(actor: StatechartActor): ChartView {
  const { shape, value, isRunning } = actor;
  const active = isRunning ? value : null;
  return {
    id: shape.id,
    states: shape.states.map((state) => ({ ...state, active: state.path === active })),
    transitions: buildTransitionViews(actor, active),
    last: actor.last(),
  };
}

function buildTransitionViews(
  { shape, evaluateGuard, triggers }: StatechartActor,
  active: string | null,
) {
  const taken = new Set<string>();
  return shape.transitions.map(({ guard, ...transition }): ChartTransitionView => {
    const { source, event } = transition;
    const holds = guard === null || evaluateGuard(guard);
    const isSourceActive = active !== null && (source === '' || source === active);
    const alternative = `${source}:${event}`;
    const enabled = isSourceActive && holds && !taken.has(alternative);
    if (enabled) taken.add(alternative);
    const trigger = triggers[event] ?? 'message';
    return {
      ...transition,
      guard: guard === null ? null : { name: guard, holds },
      enabled,
      fireable: trigger === 'fire',
      ...((trigger === 'clock' || trigger === 'start' || trigger === 'work') && { needs: trigger }),
    };
  });
}
