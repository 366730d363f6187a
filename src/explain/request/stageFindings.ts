/** Lists the stages that a picture of a request shows, and says what each of them found. */

import { API_STAGE_NAMES } from '../../i18n/apiStages';
import type { Lang } from '../../i18n/text';
import type { RequestTrace, StageOutcome, TraceStage } from '../../sim/apiserver/traceBuilder';
import { type FindingTexts, findingTexts } from './findingTexts';

export interface StageFinding {
  /** `handler` is the resource's own code, which applies a patch, for example. */
  readonly stage: TraceStage | 'handler';
  readonly name: string;
  readonly outcome: StageOutcome;
  /** One sentence; '' for a stage that was not reached. */
  readonly finding: string;
  /** Where the finding comes from. */
  readonly source: string;
  readonly facts: readonly string[];
}

type Step = RequestTrace['steps'][number];

/** A longer user name is not repeated after authentication. */
const MAX_NAME_LENGTH = 10;
const MAIN_STAGES: readonly TraceStage[] = [
  'authentication',
  'authorization',
  'mutation',
  'validation',
  'admission',
  'storage',
];

/** A minor stage is listed only if the request ended there or asked for it, unless `isComplete`. */
export function listStageFindings(
  trace: RequestTrace | null,
  lang: Lang,
  isComplete = false,
): StageFinding[] {
  const texts = findingTexts[lang];
  const createAhead = (stage: TraceStage): StageFinding => ({
    stage,
    name: API_STAGE_NAMES[lang][stage],
    outcome: 'ahead',
    finding: '',
    source: '',
    facts: [],
  });
  if (trace === null) return MAIN_STAGES.map(createAhead);
  const toFinding = (step: Step): StageFinding => {
    const [finding = '', source = ''] = describeStep(trace, step, texts);
    return {
      ...createAhead(step.stage),
      outcome: step.outcome,
      facts: step.facts,
      finding,
      source,
    };
  };
  const shown = [
    ...MAIN_STAGES,
    'reading',
    trace.stage,
    trace.impersonatedUser && 'impersonation',
    trace.origin && 'cors',
  ];
  const isAnswered = trace.response !== null && trace.response.code < 400;
  const isAdmission = trace.stage === 'mutation' || trace.stage === 'admission';
  const isHandlerError =
    isAdmission && trace.response !== null && !isAnswered && trace.rejectedBy === '';
  return trace.steps
    .filter(
      ({ stage, outcome }) =>
        isComplete || (shown.includes(stage) && !(isAnswered && outcome === 'ahead')),
    )
    .flatMap((step) => {
      if (!isHandlerError) return toFinding(step);
      // An eviction's check of disruption budgets, for one, is part of the resource's storage.
      if (trace.stage === 'admission' && step.stage === 'storage')
        return { ...toFinding({ ...step, outcome: 'stopped' }), source: texts.handler };
      if (step.outcome !== 'stopped') return toFinding(step);
      const passed = toFinding({ ...step, outcome: 'passed' });
      if (step.stage === 'admission') return passed;
      const handler: StageFinding = { ...toFinding(step), stage: 'handler', name: texts.handler };
      return trace.mutations.length === 0 ? [handler, createAhead(step.stage)] : [passed, handler];
    });
}

/** The admission plugins and webhooks that changed the object. */
export function listMutatingPlugins({ steps }: RequestTrace): string[] {
  const authors = steps.flatMap(({ changes }) => changes.map(({ by }) => by));
  return [...new Set(authors)].filter((by) => by !== 'defaults' && by !== 'strategy');
}

/** Returns the finding and its source. */
function describeStep(
  trace: RequestTrace,
  step: Step,
  texts: FindingTexts,
): readonly (string | undefined)[] {
  const { stage, outcome, facts } = step;
  const { identity, response, rejectedBy } = trace;
  const getFact = (name: string) =>
    facts.find((fact) => fact.startsWith(`${name}: `))?.slice(name.length + 2);
  const user = trace.user.replace(/^system:serviceaccount:.*:/, '');
  const isStopped = outcome === 'stopped';
  if (outcome === 'ahead') return [];
  if (outcome === 'idle') return [texts.idle];
  if (outcome === 'waiting')
    return [texts.waitsFor(stage === 'storage' ? 'etcd' : (getFact('plugin') ?? ''))];
  if (stage === 'authentication' && identity)
    return identity.user
      ? [texts.identified(identity.user.name), texts.credentials[identity.by]]
      : [texts.unidentified, identity.error];
  if (stage === 'authorization') {
    const binding = trace.bindings.find(({ isDecisive }) => isDecisive)?.title;
    const mode = trace.decisions.at(-1)?.mode;
    const source = isStopped && mode === 'RBAC' ? texts.noRule : (binding ?? mode);
    return [texts.permission(user.length > MAX_NAME_LENGTH ? '' : user, trace, !isStopped), source];
  }
  if (isStopped) {
    if (rejectedBy !== '') return [texts.rejectedBy(rejectedBy)];
    if (stage === 'validation' && facts.length > 0)
      return [texts.invalid(facts.length), facts[0]?.split(': ')[0]];
    const isStore = stage === 'storage' || stage === 'reading';
    return [(isStore && texts.storageErrors[response?.reason ?? '']) || texts.rejected];
  }
  if (stage === trace.stage && /^pods\/(log|exec|attach|portforward)$/.test(trace.resource))
    return [texts.relayed];
  const version = getFact('resourceVersion');
  switch (stage) {
    case 'impersonation':
      return [texts.impersonates(user), trace.user === user ? '' : trace.user];
    case 'mutation': {
      const plugins = listMutatingPlugins(trace);
      const hasDefaults = step.changes.some(({ by }) => by === 'defaults');
      return [
        texts.mutated(plugins.length),
        plugins.join(', ') || (hasDefaults ? texts.defaulted : ''),
      ];
    }
    case 'validation':
      return [trace.mutations.length === 0 ? texts.idle : texts.valid];
    case 'admission':
      return [texts.admitted];
    case 'reading':
      return [texts.read, texts.skipsAdmission];
    case 'storage':
      if (getFact('dryRun')) return [texts.dryRun];
      if (trace.verb.startsWith('delete')) return [texts.deleted];
      if (version === undefined) return [texts.handled];
      return [
        version === trace.existing?.metadata.resourceVersion ? texts.unchanged : texts.stored,
        facts.at(-1),
      ];
    default:
      return stage === trace.stage ? [texts.answered, facts[0]] : [facts[0] ?? texts.passed];
  }
}
