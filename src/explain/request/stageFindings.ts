/**
 * Lists the API server stages to show in the diagram of a request, each with a sentence about its
 * result (its finding).
 */

import { API_STAGE_NAMES } from '../../i18n/apiStages';
import type { Lang } from '../../i18n/text';
import type {
  RequestTrace,
  StageOutcome,
  TraceStage,
} from '../../sim/cluster/inspection/apiserver/traceBuilder';
import { type FindingTexts, findingTexts } from './findingTexts';

export interface StageFinding {
  /** `handler` is the resource's own code, which applies a patch, for example. */
  readonly stage: TraceStage | 'handler';
  readonly name: string;
  readonly outcome: StageOutcome;
  /** One sentence; '' for a stage that was not reached. */
  readonly finding: string;
  readonly facts: readonly string[];
}

type Step = RequestTrace['steps'][number];

/** The authorization sentence omits a longer user name, which authentication has already shown. */
const MAX_NAME_LENGTH = 10;
const FIRST_ERROR_CODE = 400;
const MAIN_STAGES: readonly TraceStage[] = [
  'authentication',
  'authorization',
  'mutation',
  'validation',
  'admission',
  'storage',
];

/**
 * Returns a finding for each stage to show. With `isComplete`, that is every stage in the trace.
 * Otherwise it is `MAIN_STAGES`, `reading`, the stage where the request ended, and impersonation or
 * CORS if the request used them, but not a stage that a successful request skipped. The outcome
 * `ahead` means that a stage was not reached.
 */
export function listStageFindings(
  trace: RequestTrace | null,
  lang: Lang,
  isComplete = false,
): StageFinding[] {
  const texts = findingTexts[lang];
  const createUnreached = (stage: TraceStage): StageFinding => ({
    stage,
    name: API_STAGE_NAMES[lang][stage],
    outcome: 'ahead',
    finding: '',
    facts: [],
  });
  if (trace === null) return MAIN_STAGES.map(createUnreached);
  const toFinding = (step: Step): StageFinding => ({
    ...createUnreached(step.stage),
    outcome: step.outcome,
    facts: step.facts,
    finding: describeStep(trace, step, texts),
  });
  const shownStages = [
    ...MAIN_STAGES,
    'reading',
    trace.stage,
    trace.impersonatedUser && 'impersonation',
    trace.origin && 'cors',
  ];
  const hasSucceeded = trace.response !== null && trace.response.code < FIRST_ERROR_CODE;
  const steps = trace.steps.filter(({ stage, outcome }) => {
    const wasSkipped = hasSucceeded && outcome === 'ahead';
    return isComplete || (shownStages.includes(stage) && !wasSkipped);
  });
  // An error during admission that no plugin has raised comes from the resource's own handler.
  const isAdmission = trace.stage === 'mutation' || trace.stage === 'admission';
  const isHandlerError =
    isAdmission && trace.response !== null && !hasSucceeded && trace.rejectedBy === '';
  if (!isHandlerError) return steps.map(toFinding);
  return steps.flatMap((step) => {
    // An error after validating admission is shown under storage. For example, an eviction checks
    // PodDisruptionBudgets in the resource's storage code.
    if (trace.stage === 'admission' && step.stage === 'storage')
      return toFinding({ ...step, outcome: 'stopped' });
    if (step.outcome !== 'stopped') return toFinding(step);
    const passed = toFinding({ ...step, outcome: 'passed' });
    if (step.stage === 'admission') return passed;
    // The handler failed either before the mutating plugins ran, or after them.
    const handler: StageFinding = { ...toFinding(step), stage: 'handler', name: texts.handler };
    return trace.mutations.length === 0
      ? [handler, createUnreached(step.stage)]
      : [passed, handler];
  });
}

/** Returns the admission plugins and webhooks that changed the object. */
export function listMutatingPlugins({ steps }: RequestTrace): string[] {
  const authors = steps.flatMap(({ changes }) => changes.map(({ by }) => by));
  return [...new Set(authors)].filter((by) => by !== 'defaults' && by !== 'strategy');
}

/** Returns the value of the fact `name`. A step's facts are strings of the form `NAME: VALUE`. */
function getFact({ facts }: Step, name: string): string | undefined {
  const prefix = `${name}: `;
  return facts.find((fact) => fact.startsWith(prefix))?.slice(prefix.length);
}

/** Returns the user name, without a ServiceAccount's `system:serviceaccount:NAMESPACE:` prefix. */
const getShortUserName = ({ user }: RequestTrace) => user.replace(/^system:serviceaccount:.*:/, '');

function describeStep(trace: RequestTrace, step: Step, texts: FindingTexts): string {
  const { stage, outcome } = step;
  const { identity } = trace;
  const user = getShortUserName(trace);
  const isStopped = outcome === 'stopped';
  if (outcome === 'ahead') return '';
  if (outcome === 'idle') return texts.idle;
  if (outcome === 'waiting')
    return texts.waitsFor(stage === 'storage' ? 'etcd' : (getFact(step, 'plugin') ?? ''));
  if (stage === 'authentication' && identity)
    return identity.user ? texts.identified(identity.user.name) : texts.unidentified;
  if (stage === 'authorization')
    return texts.permission(user.length > MAX_NAME_LENGTH ? '' : user, trace, !isStopped);
  return isStopped ? describeRejection(trace, step, texts) : describeSuccess(trace, step, texts);
}

function describeRejection(
  { rejectedBy, response }: RequestTrace,
  { stage, facts }: Step,
  texts: FindingTexts,
): string {
  if (rejectedBy !== '') return texts.rejectedBy(rejectedBy);
  if (stage === 'validation' && facts.length > 0) return texts.invalid(facts.length);
  const isStore = stage === 'storage' || stage === 'reading';
  const storageError = isStore ? texts.storageErrors[response?.reason ?? ''] : undefined;
  return storageError ?? texts.rejected;
}

function describeSuccess(trace: RequestTrace, step: Step, texts: FindingTexts): string {
  const { stage, facts } = step;
  if (stage === trace.stage && /^pods\/(log|exec|attach|portforward)$/.test(trace.resource))
    return texts.relayed;
  const version = getFact(step, 'resourceVersion');
  switch (stage) {
    case 'impersonation':
      return texts.impersonates(getShortUserName(trace));
    case 'mutation':
      return texts.mutated(listMutatingPlugins(trace).length);
    case 'validation':
      return trace.mutations.length === 0 ? texts.idle : texts.valid;
    case 'admission':
      return texts.admitted;
    case 'reading':
      return texts.read;
    case 'storage':
      if (getFact(step, 'dryRun')) return texts.dryRun;
      if (trace.verb.startsWith('delete')) return texts.deleted;
      if (version === undefined) return texts.handled;
      return version === trace.existing?.metadata.resourceVersion ? texts.unchanged : texts.stored;
    default:
      return stage === trace.stage ? texts.answered : (facts[0] ?? texts.passed);
  }
}
