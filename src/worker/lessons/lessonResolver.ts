/**
 * Resolves a lesson against its run: where each step stops, the values of its facts, and the
 * answers to its questions.
 */

import type { BranchLookup } from '../../player/branchCache';
import type { History } from '../../player/history';
import { locateMoment, resolveMoment } from '../../player/moments';
import type {
  FactSpec,
  LessonQuestion,
  LessonStep,
  MomentRef,
  RunTest,
  Scenario,
} from '../../scenario/format/types';
import { compileCondition, getMessageField } from '../../scenario/run/conditions';
import { createPathReader, getByPath, getOutcome, matchesCheck } from '../../scenario/run/outcome';
import { toMemberId } from '../../sim/base/network/memberId';
import type { FactValue, QuestionAnswer, ResolvedLessonStep } from '../protocol/types';

/** How far past the end of a scene to look for the delivery of a message. */
export const MAX_FLIGHT_MICROS = 2_000_000;

export const PENDING_STEP: ResolvedLessonStep = {
  at: null,
  eventCount: null,
  facts: {},
  reveal: null,
  isPending: true,
};

/**
 * Resolves a lesson's steps while its run grows. Fully resolved steps are cached, because a
 * consistency cluster recounts its numbers for every moment.
 */
export class LessonResolver {
  private readonly resolvedSteps: ResolvedLessonStep[] = [];

  constructor(
    private readonly history: History,
    private readonly getPresetBranch: BranchLookup,
  ) {}

  /** `isComplete` means that the lesson's branches are also computed; some facts come from them. */
  resolveLessonSteps(isComplete: boolean): readonly ResolvedLessonStep[] {
    const { history, resolvedSteps } = this;
    const { lesson } = history.input.scenario;
    const steps = [...resolvedSteps];
    for (const fullStep of lesson.slice(resolvedSteps.length)) {
      const step = isComplete ? fullStep : { ...fullStep, facts: omitBranchFacts(fullStep.facts) };
      const resolved = steps.at(-1)?.isPending
        ? PENDING_STEP
        : resolveLessonStep(history, this.getPresetBranch, step);
      const isPending = resolved.at === null && !history.isComplete;
      steps.push(isPending ? PENDING_STEP : resolved);
      if (resolvedSteps.length === steps.length - 1 && isFullyResolved(fullStep, resolved))
        resolvedSteps.push(resolved);
    }
    return steps;
  }
}

function omitBranchFacts(facts: LessonStep['facts']): LessonStep['facts'] {
  return Object.fromEntries(Object.entries(facts).filter(([, { branch }]) => branch === undefined));
}

export function isFullyResolved({ facts, ask }: LessonStep, resolved: ResolvedLessonStep): boolean {
  const hasReveal = ask?.reveal == null || resolved.reveal !== null;
  return (
    resolved.at !== null && hasReveal && Object.keys(facts).every((name) => name in resolved.facts)
  );
}

/** Resolves a lesson step's stop, facts and reveal time in this run. */
export function resolveLessonStep(
  history: History,
  branchOf: BranchLookup,
  step: LessonStep,
): ResolvedLessonStep {
  const stop = resolveMoment(history, step.stop);
  const facts = resolveFacts(history, branchOf, step.facts);
  const reveal = step.ask?.reveal == null ? null : resolveMoment(history, step.ask.reveal);
  return {
    at: stop?.at ?? null,
    eventCount: stop?.eventCount ?? null,
    facts,
    reveal: reveal?.at ?? null,
  };
}

export function resolveFacts(
  history: History,
  branchOf: BranchLookup,
  specs: Readonly<Record<string, FactSpec>>,
): Record<string, FactValue> {
  const facts: Record<string, FactValue> = {};
  for (const [name, spec] of Object.entries(specs)) {
    const value = resolveFact(history, branchOf, spec);
    if (value !== null) facts[name] = value;
  }
  return facts;
}

function resolveFact(
  activeHistory: History,
  branchOf: BranchLookup,
  spec: FactSpec,
): FactValue | null {
  const history = branchOf(spec.branch) ?? activeHistory;
  if ('count' in spec) return { kind: 'number', value: countEvents(history, spec) };
  if ('most' in spec || 'least' in spec) return resolveExtreme(history, spec);
  if ('between' in spec) {
    const [from, to] = spec.between.map((moment) => resolveMoment(history, { moment, plus: 0 }));
    return from == null || to == null ? null : { kind: 'duration', micros: to.at - from.at };
  }
  if ('memberOf' in spec) return getEndpointName(history, spec.memberOf, 'to');
  if ('senderOf' in spec) return getEndpointName(history, spec.senderOf, 'from');
  if ('of' in spec) return toFactValue(getEventField(history, spec.of, spec.field));
  const value = getOutcomeValue(history, spec.path, spec.at);
  if (spec.since !== undefined) {
    const before = getOutcomeValue(history, spec.path, spec.since);
    return typeof value === 'number' && typeof before === 'number'
      ? { kind: 'number', value: value - before }
      : null;
  }
  return toFactValue(value);
}

function toFactValue(value: unknown): FactValue | null {
  if (typeof value === 'number') return { kind: 'number', value };
  return value === undefined ? null : { kind: 'text', value: String(value) };
}

/** A moment with `plus` lies after the event that fired it. */
function findLastEventOf(history: History, moment: string): number | undefined {
  const position = locateMoment(history, { moment, plus: 0 });
  return position === null ? undefined : position.eventCount - 1;
}

function countEvents(history: History, spec: Extract<FactSpec, { count: unknown }>): number {
  const [first, last] = spec.between.map((moment) => findLastEventOf(history, moment));
  if (first === undefined || last === undefined) return 0;
  const matches = compileCondition({ event: spec.count, after: '' }, history.runContext);
  const world = history.worldAt(last);
  let count = 0;
  for (let id = first + 1; id <= last; id += 1) {
    const event = history.event(id);
    if (event !== undefined && matches(event, world)) count += 1;
  }
  return count;
}

type ExtremeFactSpec = Extract<FactSpec, { most: string } | { least: string }>;
/** Cached, because computing one replays every event between its moments. */
const extremeCache = new WeakMap<History, Map<string, FactValue | null>>();

function resolveExtreme(history: History, spec: ExtremeFactSpec): FactValue | null {
  const [from, to] = spec.between.map((moment) => findLastEventOf(history, moment));
  if (from === undefined || to === undefined) return null;
  const cache = extremeCache.get(history) ?? new Map<string, FactValue | null>();
  extremeCache.set(history, cache);
  const key = JSON.stringify(spec);
  let value = cache.get(key);
  if (value === undefined) {
    value = toFactValue(scanForExtreme(history, spec, from + 1, to + 1));
    cache.set(key, value);
  }
  return value;
}

function scanForExtreme(
  history: History,
  spec: ExtremeFactSpec,
  from: number,
  to: number,
): number | undefined {
  const isMax = 'most' in spec;
  const reader = createPathReader(isMax ? spec.most : spec.least, history.runContext);
  let best = reader.read(history.worldAt(from), history.getTimeAfterEvents(from));
  history.replay(from, to, (event, world) => {
    if (!reader.isChangedBy(event)) return;
    const value = reader.read(world, event.at);
    if (typeof value !== 'number') return;
    if (typeof best !== 'number' || (isMax ? value > best : value < best)) best = value;
  });
  return typeof best === 'number' ? best : undefined;
}

/** Returns a field of the message at a moment, or of the notes recorded then. */
function getEventField(history: History, moment: string, field: string): unknown {
  const event = history.event(history.firedEntries[moment]?.event ?? -1);
  if (event === undefined) return undefined;
  return [event.body, ...event.notes.map(({ data }) => data)]
    .map((payload) => getMessageField(payload, field))
    .find((value) => value !== undefined);
}

/** Undefined if the moment never occurred or the path does not exist. */
function getOutcomeValue(history: History, path: string, at: MomentRef): unknown {
  const moment = resolveMoment(history, at);
  return moment === null
    ? undefined
    : getByPath(
        getOutcome(history.worldAt(moment.eventCount), history.runContext, moment.at),
        path,
      );
}

/** Returns the sender or receiver of the event at a moment. */
function getEventEndpoint(
  history: History,
  moment: string,
  end: 'from' | 'to',
): string | undefined {
  return history.event(history.firedEntries[moment]?.event ?? -1)?.[end];
}

function getEndpointName(history: History, moment: string, end: 'from' | 'to'): FactValue | null {
  const entity = getEventEndpoint(history, moment, end);
  return entity === undefined
    ? null
    : { kind: 'member', name: entity.slice(entity.indexOf('/') + 1) };
}

/**
 * Returns the run's answer to a step's question; null if the run does not determine one, which is
 * an error in the scenario.
 */
export function resolveAnswer(
  history: History,
  branchOf: BranchLookup,
  lesson: readonly LessonStep[],
  index: number,
): QuestionAnswer | null {
  const step = lesson[index];
  if (step === undefined || step.ask === null) return null;
  const facts = resolveFacts(history, branchOf, { ...step.facts, ...step.ask.facts });
  const context = { facts, reveal: resolveReveal(history, lesson.slice(index)) };
  const correct = findCorrectAnswer(history, branchOf, step.ask, context);
  return correct === null ? null : { ...correct, facts };
}

/** The values that an option's test may refer to. */
interface AnswerContext {
  readonly facts: Readonly<Record<string, FactValue>>;
  readonly reveal: RevealPosition;
}
type RevealPosition = NonNullable<ReturnType<typeof resolveMoment>>;

/**
 * Returns where the answer is shown: at the question's own reveal, else at the next step's stop,
 * else at the end.
 */
export function resolveReveal(
  history: History,
  [step, ...later]: readonly LessonStep[],
): RevealPosition {
  for (const ref of [step?.ask?.reveal ?? null, ...later.map(({ stop }) => stop)]) {
    const moment = ref === null ? null : resolveMoment(history, ref);
    if (moment !== null) return moment;
  }
  return { at: history.endAt, eventCount: history.length };
}

function findCorrectAnswer(
  history: History,
  branchOf: BranchLookup,
  question: LessonQuestion,
  context: AnswerContext,
) {
  switch (question.kind) {
    case 'choice': {
      const option = question.options.findIndex(
        ({ if: test }) => test === null || evaluateRunTest(history, branchOf, test, context),
      );
      return option < 0 ? null : { kind: 'choice' as const, option };
    }
    case 'entity': {
      const entity = resolveEntityAnswer(history, branchOf, question);
      return entity === '' ? null : { kind: 'entity' as const, entity };
    }
    case 'order': {
      const times = question.options.map(({ moment }, option) => ({
        option,
        eventCount: resolveMoment(history, { moment, plus: 0 })?.eventCount ?? null,
      }));
      const occurred = times.filter(({ eventCount }) => eventCount !== null);
      occurred.sort((a, b) => Number(a.eventCount) - Number(b.eventCount));
      return occurred.length < times.length
        ? null
        : { kind: 'order' as const, order: occurred.map(({ option }) => option) };
    }
    case 'number': {
      const value = factToNumber(resolveFact(history, branchOf, question.answer), question.unit);
      return value === null
        ? null
        : {
            kind: 'number' as const,
            value: roundForDisplay(value, question.unit),
            unit: question.unit,
            tolerance: question.tolerance,
          };
    }
  }
}

/** Returns an entity id, or '' if the run does not determine one. */
function resolveEntityAnswer(
  activeHistory: History,
  branchOf: BranchLookup,
  { answer: spec, among }: Extract<LessonQuestion, { kind: 'entity' }>,
): string {
  const history = branchOf(spec.branch) ?? activeHistory;
  if ('memberOf' in spec) return getEventEndpoint(history, spec.memberOf, 'to') ?? '';
  if ('senderOf' in spec) return getEventEndpoint(history, spec.senderOf, 'from') ?? '';
  const value = resolveFact(activeHistory, branchOf, spec);
  const name = value?.kind === 'text' ? value.value : '';
  if (name !== '' && among !== 'member') return `${among}/${name}`;
  return name === '' || name.includes('/') ? name : toMemberId(name);
}

/** Rounds milliseconds as narrations print them, because learners do not guess microseconds. */
function roundForDisplay(value: number, unit: 'ms' | 's' | ''): number {
  if (unit !== 'ms') return value;
  return Math.abs(value) < 10 ? Math.round(value * 10) / 10 : Math.round(value);
}

/** Converts a fact to a number in the question's unit. */
export function factToNumber(value: FactValue | null, unit: 'ms' | 's' | ''): number | null {
  if (value === null) return null;
  if (value.kind === 'number') return value.value;
  if (value.kind !== 'duration' && value.kind !== 'time') return null;
  const divisor = unit === 's' ? 1_000_000 : unit === 'ms' ? 1_000 : 1;
  return Math.round((value.micros / divisor) * 1_000) / 1_000;
}

export function evaluateRunTest(
  history: History,
  branchOf: BranchLookup,
  test: RunTest,
  context: AnswerContext,
): boolean {
  if ('all' in test)
    return test.all.every((subtest) => evaluateRunTest(history, branchOf, subtest, context));
  if ('moment' in test) return resolveMoment(history, { moment: test.moment, plus: 0 }) !== null;
  if ('before' in test) {
    const [first, second] = test.before.map((moment) =>
      resolveMoment(history, { moment, plus: 0 }),
    );
    return first != null && (second == null || first.eventCount < second.eventCount);
  }
  if ('fact' in test) return matchesFactTest(context.facts[test.fact], test);
  const outcome = getTestedOutcome(history, branchOf, test, context.reveal);
  return outcome !== null && matchesCheck(test, outcome);
}

type PathTest = Extract<RunTest, { readonly path: string }>;

/** Replaces each `all` with the tests in it. */
export function flattenTest(test: RunTest | null): RunTest[] {
  if (test === null) return [];
  return 'all' in test ? test.all.flatMap(flattenTest) : [test];
}

export function collectPathTests(test: RunTest | null): PathTest[] {
  return flattenTest(test).filter((each) => 'path' in each);
}

/** Null if the test's moment never occurred. */
export function getTestedOutcome(
  history: History,
  branchOf: BranchLookup,
  test: PathTest,
  reveal: RevealPosition,
): object | null {
  const run = branchOf(test.branch) ?? history;
  const moment = resolveTestMoment(run, test.at, run === history ? reveal : null, reveal.at);
  return moment && getOutcome(run.worldAt(moment.eventCount), run.runContext, moment.at);
}

/**
 * In another branch, `reveal` means the time of the reveal in the active branch, whatever has
 * happened there by then.
 */
function resolveTestMoment(
  run: History,
  at: MomentRef | 'end' | 'reveal',
  reveal: RevealPosition | null,
  time: number,
): RevealPosition | null {
  if (at === 'end') return { at: run.getTimeAfterEvents(run.length), eventCount: run.length };
  if (at === 'reveal') return reveal ?? resolveMoment(run, { at: time });
  return resolveMoment(run, at);
}

/** Durations are compared in milliseconds, as they are printed. */
export function getComparedValue(fact: FactValue): number | string {
  return (
    factToNumber(fact, 'ms') ??
    (fact.kind === 'member' ? fact.name : 'value' in fact ? fact.value : '')
  );
}

function matchesFactTest(
  fact: FactValue | undefined,
  { above, below, equals }: Extract<RunTest, { fact: string }>,
): boolean {
  if (fact === undefined) return false;
  const value = getComparedValue(fact);
  return (
    (above === undefined || Number(value) > above) &&
    (below === undefined || Number(value) < below) &&
    (equals === undefined || value === equals)
  );
}

/** Returns the answers to all of a scenario's questions, for tests and the CLI. */
export function resolveAllAnswers(
  history: History,
  branchOf: BranchLookup,
  scenario: Scenario,
): { readonly lessonStep: number; readonly answer: QuestionAnswer | null }[] {
  return scenario.lesson.flatMap((step, i) =>
    step.ask === null
      ? []
      : [{ lessonStep: i, answer: resolveAnswer(history, branchOf, scenario.lesson, i) }],
  );
}
