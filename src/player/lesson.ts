import { memberId } from '../components/etcd/members';
import { compileCondition, saidIn } from '../scenario/conditions';
import { compare, lookUp, outcomeOf, readerOf } from '../scenario/outcome';
import type {
  FactSpec,
  LessonStep,
  MomentRef,
  Question,
  RunTest,
  Scenario,
} from '../scenario/types';
import type { History } from './history';
import type { BranchOf } from './runs';
import type { FactValue, QuestionAnswer, ResolvedStep } from './types';

/** A message that takes longer than this is not looked for behind the end of a scene. Microseconds. */
export const LONGEST_FLIGHT = 2_000_000;

/** Where a reference to a moment lies in this run; null when it never came, or has not been computed. */
export function resolveMoment(history: History, ref: MomentRef): Found | null {
  const found = placeOf(history, ref);
  return found !== null && !history.isComplete && found.at > history.computedUntil ? null : found;
}

interface Found {
  readonly at: number;
  readonly step: number;
}

function placeOf(history: History, ref: MomentRef): Found | null {
  if ('at' in ref) return { at: ref.at, step: history.stepAt(ref.at) };
  const fired = history.fired[ref.moment];
  if (fired === undefined) return null;
  const own = history.event(fired.event)?.at ?? fired.at;
  if (ref.plus === 0 && own === fired.at) return { at: fired.at, step: fired.event + 1 };
  const at = Math.min(Math.max(0, fired.at + ref.plus), history.endAt);
  return { at, step: history.stepAt(at) };
}

export const PENDING: ResolvedStep = {
  at: null,
  step: null,
  facts: {},
  reveal: null,
  isPending: true,
};

/**
 * The steps of a lesson in a run that grows. What has been found once is not looked for again: the numbers of a
 * laboratory are counted anew for each moment that is asked about.
 */
export class GrowingLesson {
  private readonly known: ResolvedStep[] = [];

  constructor(
    private readonly history: History,
    private readonly branchOf: BranchOf,
  ) {}

  /** `isComplete` = the other branches, too, have been computed: some numbers are theirs. */
  steps(isComplete: boolean): readonly ResolvedStep[] {
    const { history, known } = this;
    const { lesson } = history.input.scenario;
    const steps = [...known];
    for (const whole of lesson.slice(known.length)) {
      const step = isComplete ? whole : { ...whole, facts: ownFacts(whole.facts) };
      const found = steps.at(-1)?.isPending ? PENDING : resolveStep(history, this.branchOf, step);
      const isPending = found.at === null && !history.isComplete;
      steps.push(isPending ? PENDING : found);
      if (known.length === steps.length - 1 && isWhole(whole, found)) known.push(found);
    }
    return steps;
  }
}

function ownFacts(facts: LessonStep['facts']): LessonStep['facts'] {
  return Object.fromEntries(Object.entries(facts).filter(([, { branch }]) => branch === undefined));
}

export function isWhole({ facts, ask }: LessonStep, found: ResolvedStep): boolean {
  const hasReveal = ask?.reveal == null || found.reveal !== null;
  return found.at !== null && hasReveal && Object.keys(facts).every((name) => name in found.facts);
}

/** A lesson's step in this run: where it stops, and what its numbers are. */
export function resolveStep(history: History, branchOf: BranchOf, step: LessonStep): ResolvedStep {
  const stop = resolveMoment(history, step.stop);
  const facts = resolveFacts(history, branchOf, step.facts);
  const reveal = step.ask?.reveal == null ? null : resolveMoment(history, step.ask.reveal);
  return { at: stop?.at ?? null, step: stop?.step ?? null, facts, reveal: reveal?.at ?? null };
}

export function resolveFacts(
  history: History,
  branchOf: BranchOf,
  specs: Readonly<Record<string, FactSpec>>,
): Record<string, FactValue> {
  const facts: Record<string, FactValue> = {};
  for (const [name, spec] of Object.entries(specs)) {
    const value = resolveFact(history, branchOf, spec);
    if (value !== null) facts[name] = value;
  }
  return facts;
}

function resolveFact(stage: History, branchOf: BranchOf, spec: FactSpec): FactValue | null {
  const history = branchOf(spec.branch) ?? stage;
  if ('count' in spec) return { kind: 'number', value: countOf(history, spec) };
  if ('most' in spec || 'least' in spec) return extremeOf(history, spec);
  if ('between' in spec) {
    const [from, to] = spec.between.map((moment) => resolveMoment(history, { moment, plus: 0 }));
    return from == null || to == null ? null : { kind: 'duration', micros: to.at - from.at };
  }
  if ('memberOf' in spec) return nameAt(history, spec.memberOf, 'to');
  if ('senderOf' in spec) return nameAt(history, spec.senderOf, 'from');
  if ('of' in spec) return asFact(saidAt(history, spec.of, spec.field));
  const value = valueAt(history, spec.path, spec.at);
  if (spec.since !== undefined) {
    const before = valueAt(history, spec.path, spec.since);
    return typeof value === 'number' && typeof before === 'number'
      ? { kind: 'number', value: value - before }
      : null;
  }
  return asFact(value);
}

function asFact(value: unknown): FactValue | null {
  if (typeof value === 'number') return { kind: 'number', value };
  return value === undefined ? null : { kind: 'text', value: String(value) };
}

function countOf(history: History, spec: Extract<FactSpec, { count: unknown }>): number {
  const [first, last] = spec.between.map((moment) => history.fired[moment]?.event);
  if (first === undefined || last === undefined) return 0;
  const isMeant = compileCondition({ event: spec.count, after: '' }, history.watched);
  const world = history.worldAt(last);
  let count = 0;
  for (let id = first + 1; id <= last; id += 1) {
    const event = history.event(id);
    if (event !== undefined && isMeant(event, world)) count += 1;
  }
  return count;
}

type Extreme = Extract<FactSpec, { most: string } | { least: string }>;
/** Found once: every event between the moments is run again for it. */
const extremes = new WeakMap<History, Map<string, FactValue | null>>();

function extremeOf(history: History, spec: Extreme): FactValue | null {
  const [from, to] = spec.between.map((name) => history.fired[name]?.event);
  if (from === undefined || to === undefined) return null;
  const known = extremes.get(history) ?? new Map<string, FactValue | null>();
  extremes.set(history, known);
  const key = JSON.stringify(spec);
  let found = known.get(key);
  if (found === undefined) {
    found = asFact(searched(history, spec, from + 1, to + 1));
    known.set(key, found);
  }
  return found;
}

function searched(history: History, spec: Extreme, from: number, to: number): number | undefined {
  const isMost = 'most' in spec;
  const reader = readerOf(isMost ? spec.most : spec.least, history.watched);
  let best = reader.read(history.worldAt(from), history.timeOf(from));
  history.replay(from, to, (event, world) => {
    if (!reader.isChangedBy(event)) return;
    const value = reader.read(world, event.at);
    if (typeof value !== 'number') return;
    if (typeof best !== 'number' || (isMost ? value > best : value < best)) best = value;
  });
  return typeof best === 'number' ? best : undefined;
}

/** A field of the message that a moment is, or of what was noted then. */
function saidAt(history: History, moment: string, field: string): unknown {
  const event = history.event(history.fired[moment]?.event ?? -1);
  if (event === undefined) return undefined;
  return [event.body, ...event.notes.map(({ data }) => data)]
    .map((said) => saidIn(said, field))
    .find((value) => value !== undefined);
}

/** Undefined when the moment never came or the path leads nowhere. */
function valueAt(history: History, path: string, at: MomentRef): unknown {
  const moment = resolveMoment(history, at);
  return moment === null
    ? undefined
    : lookUp(outcomeOf(history.worldAt(moment.step), history.watched, moment.at), path);
}

/** Who stands at one end of the event that a moment is. */
function endOf(history: History, moment: string, end: 'from' | 'to'): string | undefined {
  return history.event(history.fired[moment]?.event ?? -1)?.[end];
}

function nameAt(history: History, moment: string, end: 'from' | 'to'): FactValue | null {
  const entity = endOf(history, moment, end);
  return entity === undefined
    ? null
    : { kind: 'member', name: entity.slice(entity.indexOf('/') + 1) };
}

/** What the run answers to the question of a lesson's step; null when it cannot be told, which is the scenario's fault. */
export function answerOf(
  history: History,
  branchOf: BranchOf,
  lesson: readonly LessonStep[],
  index: number,
): QuestionAnswer | null {
  const step = lesson[index];
  if (step === undefined || step.ask === null) return null;
  const facts = resolveFacts(history, branchOf, { ...step.facts, ...step.ask.facts });
  const told = { facts, reveal: revealOf(history, lesson.slice(index)) };
  const right = rightOf(history, branchOf, step.ask, told);
  return right === null ? null : { ...right, facts };
}

/** What tests of options may refer to. */
interface Told {
  readonly facts: Readonly<Record<string, FactValue>>;
  readonly reveal: Revealed;
}
type Revealed = NonNullable<ReturnType<typeof resolveMoment>>;

/** Where the class is shown the answer: at the question's own reveal, else where the next step stops, else at the end. */
export function revealOf(history: History, [step, ...later]: readonly LessonStep[]): Revealed {
  for (const ref of [step?.ask?.reveal ?? null, ...later.map(({ stop }) => stop)]) {
    const moment = ref === null ? null : resolveMoment(history, ref);
    if (moment !== null) return moment;
  }
  return { at: history.endAt, step: history.length };
}

function rightOf(history: History, branchOf: BranchOf, ask: Question, told: Told) {
  switch (ask.kind) {
    case 'choice': {
      const option = ask.options.findIndex(
        ({ if: test }) => test === null || holds(history, branchOf, test, told),
      );
      return option < 0 ? null : { kind: 'choice' as const, option };
    }
    case 'entity': {
      const entity = entityOf(history, branchOf, ask);
      return entity === '' ? null : { kind: 'entity' as const, entity };
    }
    case 'order': {
      const times = ask.options.map(({ moment }, option) => ({
        option,
        step: resolveMoment(history, { moment, plus: 0 })?.step ?? null,
      }));
      const came = times.filter(({ step }) => step !== null);
      came.sort((a, b) => Number(a.step) - Number(b.step));
      return came.length < times.length
        ? null
        : { kind: 'order' as const, order: came.map(({ option }) => option) };
    }
    case 'number': {
      const value = numberOf(resolveFact(history, branchOf, ask.answer), ask.unit);
      return value === null
        ? null
        : {
            kind: 'number' as const,
            value: asPrinted(value, ask.unit),
            unit: ask.unit,
            tolerance: ask.tolerance,
          };
    }
  }
}

/** An entity's id; '' = the run does not tell. */
function entityOf(
  stage: History,
  branchOf: BranchOf,
  { answer: spec, among }: Extract<Question, { kind: 'entity' }>,
): string {
  const history = branchOf(spec.branch) ?? stage;
  if ('memberOf' in spec) return endOf(history, spec.memberOf, 'to') ?? '';
  if ('senderOf' in spec) return endOf(history, spec.senderOf, 'from') ?? '';
  const value = resolveFact(stage, branchOf, spec);
  const name = value?.kind === 'text' ? value.value : '';
  if (name !== '' && among !== 'member') return `${among}/${name}`;
  return name === '' || name.includes('/') ? name : memberId(name);
}

/** Milliseconds as narrations print them: nobody guesses microseconds. */
function asPrinted(value: number, unit: 'ms' | 's' | ''): number {
  if (unit !== 'ms') return value;
  return Math.abs(value) < 10 ? Math.round(value * 10) / 10 : Math.round(value);
}

/** A fact as a number in the question's unit. */
export function numberOf(value: FactValue | null, unit: 'ms' | 's' | ''): number | null {
  if (value === null) return null;
  if (value.kind === 'number') return value.value;
  if (value.kind !== 'duration' && value.kind !== 'time') return null;
  const divisor = unit === 's' ? 1_000_000 : unit === 'ms' ? 1_000 : 1;
  return Math.round((value.micros / divisor) * 1_000) / 1_000;
}

export function holds(history: History, branchOf: BranchOf, test: RunTest, told: Told): boolean {
  if ('all' in test) return test.all.every((one) => holds(history, branchOf, one, told));
  if ('moment' in test) return resolveMoment(history, { moment: test.moment, plus: 0 }) !== null;
  if ('before' in test) {
    const [first, second] = test.before.map((moment) =>
      resolveMoment(history, { moment, plus: 0 }),
    );
    return first != null && (second == null || first.step < second.step);
  }
  if ('fact' in test) return agrees(told.facts[test.fact], test);
  return compare(testedValue(history, branchOf, test, told.reveal), test);
}

export type PathTest = Extract<RunTest, { readonly path: string }>;

/** Undefined when its moment never came or its path leads nowhere. */
function testedValue(
  history: History,
  branchOf: BranchOf,
  test: PathTest,
  reveal: Revealed,
): unknown {
  const run = branchOf(test.branch) ?? history;
  const moment = momentOf(run, test.at, run === history ? reveal : null, reveal.at);
  if (moment === null) return undefined;
  return lookUp(outcomeOf(run.worldAt(moment.step), run.watched, moment.at), test.path);
}

/** Another branch is looked at when the answer is shown here, whatever has happened there by then. */
export function momentOf(
  run: History,
  at: MomentRef | 'end' | 'reveal',
  reveal: Revealed | null,
  time: number,
): Revealed | null {
  if (at === 'end') return { at: run.timeOf(run.length), step: run.length };
  if (at === 'reveal') return reveal ?? resolveMoment(run, { at: time });
  return resolveMoment(run, at);
}

/** Durations are compared in milliseconds, as they are printed. */
function agrees(
  fact: FactValue | undefined,
  { above, below, equals }: Extract<RunTest, { fact: string }>,
): boolean {
  if (fact === undefined) return false;
  const value =
    numberOf(fact, 'ms') ??
    (fact.kind === 'member' ? fact.name : 'value' in fact ? fact.value : '');
  return (
    (above === undefined || Number(value) > above) &&
    (below === undefined || Number(value) < below) &&
    (equals === undefined || value === equals)
  );
}

/** All questions of a scenario with what the run says; for tests and the command line. */
export function allAnswers(
  history: History,
  branchOf: BranchOf,
  scenario: Scenario,
): { readonly step: number; readonly answer: QuestionAnswer | null }[] {
  return scenario.lesson.flatMap((step, i) =>
    step.ask === null ? [] : [{ step: i, answer: answerOf(history, branchOf, scenario.lesson, i) }],
  );
}
