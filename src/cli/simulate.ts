/** Runs a scenario to its end and prints the report for `orrery sim`. */

import '../worker/explainers';
import { createHash } from 'node:crypto';
import { closeSync, writeFileSync } from 'node:fs';
import { describeCommands } from '../api/describeCommands';
import type { Lang } from '../i18n/text';
import { BranchCache } from '../player/branchCache';
import type { History } from '../player/history';
import { createHeadlessLimits } from '../player/runLimits';
import { CUT_SHORT } from '../protocols/link/cutShort';
import { MAX_PLAYED_SETTINGS } from '../scenario/experiments/settings';
import type { Finding } from '../scenario/format/findings';
import type { LessonQuestion, RunInput } from '../scenario/format/types';
import type { ExpectationResult, Outcome } from '../scenario/run/outcome';
import { getOutcome } from '../scenario/run/outcome';
import { createTraceSerializer } from '../sim/base/kernel/json';
import type { SimEvent } from '../sim/base/kernel/types';
import { getTypographyRemarks, removePrompt } from '../sim/base/text/commandLine';
import type { ClientState } from '../sim/clients/etcdctl/types';
import { mentionsOrrery } from '../sim/clients/kubectl/explainer';
import { loadComponents } from '../sim/cluster/assembly/registry';
import { listStoredObjects } from '../sim/cluster/inspection/apiserver/objectViews';
import type { ApiServerState } from '../sim/control-plane/apiserver/types';
import { getNewestStore, listMembers, parseMemberName } from '../sim/control-plane/etcd/members';
import type { Pod } from '../sim/kube/api/types';
import { isUnusedOnSpare } from '../sim/kube/config/topology';
import {
  findExperimentProblems,
  findExperimentWarnings,
  playExperiments,
} from '../worker/experiments/experimentChecks';
import { findCommandMistakes } from '../worker/lessons/commandMistakes';
import { findLessonGaps } from '../worker/lessons/lessonGaps';
import { resolveAllAnswers, resolveLessonStep } from '../worker/lessons/lessonResolver';
import { findLessonWarnings } from '../worker/lessons/lessonWarnings';
import { checkExpectations, createBranchLookup } from '../worker/lessons/scenarioChecks';
import type { QuestionAnswer } from '../worker/protocol/types';
import { computeLessonMaterial, findMaterialProblems } from '../worker/real-cluster/lessonMaterial';
import { formatFailedCommand, listFailedCommands } from '../worker/terminal/failedCommands';
import { completeRun } from './completeRun';
import { formatEtcdctlCommands } from './etcdctlReport';
import type { Io } from './io';
import { formatLessonReport } from './lessonReport';
import { formatFingerprintResult, type LinkFingerprint, verifyFingerprint } from './linkProof';
import { openPrivateFile } from './privateFile';
import { reportProtocols } from './protocols';
import { formatSteps } from './stepsReport';

interface SimulateOptions {
  readonly json: boolean;
  /** Prints the lesson in this language instead of the run's outcome. */
  readonly lessonLang?: Lang | null;
  /** Adds the steps of each command in this language. */
  readonly stepsLang?: Lang | null;
  readonly trace: string | null;
  readonly hash: boolean;
  /** The directory for the consistency cluster's histories, or null. */
  readonly historiesDir: string | null;
  /** The event limit; null uses the default. */
  readonly maxEvents: number | null;
  /** The end that `--until` has chosen, or null. */
  readonly until?: number | null;
  /** The fingerprint that the link expects, or null. */
  readonly proof: LinkFingerprint | null;
  /** How the input was interpreted. */
  readonly notes: readonly string[];
  /** The times of the actions that an earlier release saved. A note names each that fails. */
  readonly olderActionTimes?: readonly number[];
}

/** Formats a finding with its position in the document. */
type FindingFormatter = (finding: Finding) => string;

/** Checks the scenario's expectations and returns the exit code. */
export async function simulate(
  input: RunInput,
  formatFinding: FindingFormatter,
  options: SimulateOptions,
  io: Io,
): Promise<number> {
  const { scenario } = input;
  const { maxEvents } = options;
  const components = await loadComponents(scenario.cluster, input);
  const bounds = { ...createHeadlessLimits(maxEvents), readsOnlyEnd: readsOnlyEnd(input, options) };
  const runs = new BranchCache(scenario, input.seed, components, bounds);
  const history = runs.getOrCreate(input.actions);
  const isTraced = options.hash || options.json || options.trace !== null;
  const trace = isTraced ? createTraceWriter(options.trace) : null;
  completeRun(history, bounds, io, trace?.add);
  const traceHash = trace?.close() ?? null;
  const getBranch = createBranchLookup(runs, scenario, (branch, letter) => {
    completeRun(branch, bounds, io);
    if (branch.limitReport !== null) io.err(`branch ${letter} stopped: ${formatFailure(branch)}\n`);
  });
  const outcome = getOutcome(history.lastWorld, history.runContext, history.endAt);
  const expectations = checkExpectations(history, getBranch);
  // An unanswerable question or a missing fact is an error in the scenario.
  const lesson = scenario.lesson.map((step) => resolveLessonStep(history, getBranch, step));
  const questions = resolveAllAnswers(history, getBranch, scenario);
  // Other seeds and actions may change names and results, so only `--lesson` checks the material.
  const { lessonLang = null } = options;
  const material = lessonLang && {
    ...(await computeLessonMaterial(history, getBranch)),
    experiments: await playExperiments(input, MAX_PLAYED_SETTINGS),
  };
  // A step after an end that the user has chosen is no mistake of the scenario.
  const isCutOff = (step: unknown) => options.until != null && lesson[Number(step)]?.at === null;
  const gaps = [
    ...(material ? findMaterialProblems(material).map(formatFinding) : []),
    ...(material?.experiments ?? []).flatMap(findExperimentProblems).map(formatFinding),
    ...findLessonGaps(scenario, lesson)
      .filter(({ path }) => !isCutOff(path[1]))
      .map(formatFinding),
    ...questions.flatMap(({ lessonStep, answer }) =>
      answer === null && !isCutOff(lessonStep)
        ? [`the question of step ${lessonStep + 1} has no answer`]
        : [],
    ),
  ];
  // A rejected object is only a warning, because a lesson may be about one. Use an expectation to
  // require it.
  for (const refused of history.refusedInputs)
    io.err(`${formatFinding({ ...refused, atKey: false })}\n`);
  for (const warning of findLessonWarnings(history, getBranch, lessonLang ?? 'en'))
    if (!warning.mayBeIntentional) io.err(`${formatFinding(warning)}\n`);
  for (const warning of lessonLang ? findCommandMistakes(history, lessonLang) : [])
    io.err(`${formatFinding(warning)}\n`);
  for (const warning of (material?.experiments ?? []).flatMap(findExperimentWarnings))
    io.err(`${formatFinding(warning)}\n`);
  const protocols = reportProtocols(history, options.historiesDir);
  const proof = options.proof && (await verifyFingerprint(options.proof, history));
  const isUnmet = expectations.some(({ ok }) => !ok) || gaps.length > 0;
  const failed = history.failure !== null || isUnmet || proof?.ok === false;
  const failures = listFailedCommands(history, options.olderActionTimes ?? []);
  const notes = [...options.notes, ...failures.map(formatFailedCommand)];
  if (proof?.ok === false && options.proof?.mayHideCut) notes.push(CUT_SHORT.message);
  const commands = options.stepsLang && describeCommands(history, options.stepsLang);
  if (options.json) {
    const limit = history.limitReport?.limit;
    const answers = questions.map(({ lessonStep, answer }) => ({ step: lessonStep, answer }));
    io.out(
      `${JSON.stringify({ scenario: input.scenario.id, seed: input.seed, end: history.endAt, failure: formatFailure(history), ...(limit && { limit }), down: listDownProcesses(history), outcome, ...(protocols === null ? {} : { protocols }), expectations, questions: answers, gaps, ...(proof && { proof }), ...(notes.length > 0 && { notes }), ...(commands && { commands }), traceHash })}\n`,
    );
  } else if (lessonLang && material) {
    io.out(formatLessonReport(history, getBranch, material, lessonLang));
    for (const result of expectations) if (!result.ok) io.out(`${formatExpectation(result)}\n`);
    if (history.failure !== null) io.out(`  ✕ the run stopped: ${formatFailure(history)}\n`);
    for (const gap of gaps) io.out(`  ✕ ${gap}\n`);
  } else {
    io.out(formatSummary(history, outcome, expectations, options.hash ? traceHash : null));
    for (const { lessonStep, answer } of questions)
      io.out(
        `  ? step ${lessonStep + 1}: ${formatAnswer(answer, scenario.lesson[lessonStep]?.ask)}\n`,
      );
    for (const gap of gaps) io.out(`  ✕ ${gap}\n`);
    if (proof !== null) io.out(`  ${formatFingerprintResult(proof)}\n`);
    for (const note of notes) io.out(`  note: ${note}\n`);
  }
  if (commands && !options.json) io.out(formatSteps(commands));
  return failed ? 1 : 0;
}

/** Whether the report and the run's own commands need nothing of it but its last world. */
function readsOnlyEnd({ scenario, actions }: RunInput, options: SimulateOptions): boolean {
  const { lesson, branches, expect, timeline, cluster } = scenario;
  if (options.stepsLang || options.lessonLang || options.proof || cluster.lab !== null)
    return false;
  return (
    !options.olderActionTimes?.length &&
    !mentionsOrrery(JSON.stringify([timeline, actions])) &&
    lesson.length + branches.length === 0 &&
    expect.every(({ at, branch }) => at === 'end' && branch === undefined) &&
    [...timeline, ...actions].every(({ action }) => action.do !== 'etcdctl')
  );
}

/** Formats an answer with the options' text, as students see it. */
function formatAnswer(
  answer: QuestionAnswer | null,
  question: LessonQuestion | null | undefined,
): string {
  if (answer === null || question == null) return 'no answer';
  const getOptionText = (option: number) => {
    const { en, ko } = ('options' in question && question.options[option]?.text) || {
      en: '',
      ko: '',
    };
    return en === ko ? en : `${en} · ${ko}`;
  };
  switch (answer.kind) {
    case 'choice':
      return `${getOptionText(answer.option)} (option ${answer.option + 1})`;
    case 'order':
      return answer.order.map((option) => getOptionText(option)).join(' → ');
    case 'entity':
      return parseMemberName(answer.entity) ?? answer.entity;
    case 'number':
      return `${answer.value} ${answer.unit}`.trim();
  }
}

/** Lines are hashed and written in batches of about this size, because each call has a fixed cost. */
const TRACE_BATCH_CHARS = 60_000;

/** Hashes events, and also writes them to `file` if one is given. `close` returns the hash. */
function createTraceWriter(file: string | null) {
  const hash = createHash('sha256');
  const serialize = createTraceSerializer();
  const fileDescriptor = file === null ? null : openPrivateFile(file);
  let lines = '';
  const flush = () => {
    hash.update(lines);
    if (fileDescriptor !== null) writeFileSync(fileDescriptor, lines);
    lines = '';
  };
  return {
    add(event: SimEvent): void {
      lines += `${serialize(event)}\n`;
      if (lines.length >= TRACE_BATCH_CHARS) flush();
    },
    close(): string {
      flush();
      if (fileDescriptor !== null) closeSync(fileDescriptor);
      return hash.digest('hex');
    },
  };
}

function formatFailure({ failure, limitReport }: History): string | null {
  if (failure === null) return null;
  return limitReport === null
    ? failure.message
    : `${failure.message}; raise the limit with --events N`;
}

/** Lists the Kubernetes processes that are not running at the end. */
function listDownProcesses({ lastWorld }: History) {
  return [...lastWorld.entities].flatMap(([id, { state }]) => {
    if (!/^(apiserver|scheduler|controllers|kubelet)\//.test(id) || isUnusedOnSpare(state))
      return [];
    // All of these have a status; only an API server can fail to start.
    const { status, failure } = state as Partial<ApiServerState>;
    const process = id.replace('kubelet/', 'the kubelet of ').replace(/.*\//, '');
    return status === 'running' ? [] : { process, status, error: failure?.why ?? null };
  });
}

/** Formats kubectl's output and the pod counts. */
export function formatKubernetesLines({ kubectl, pods }: Outcome): string[] {
  if (kubectl === undefined || pods === undefined) return [];
  const { total, ready, pending, running, succeeded, failed, ending } = pods;
  const counts = Object.entries({ ready, pending, running, succeeded, failed, ending });
  const nonzeroCounts = counts.flatMap(([state, count]) => (count > 0 ? `${count} ${state}` : []));
  return [
    ...kubectl.commands.flatMap(({ line, output }) => [
      `  $ ${removePrompt(line)}`,
      ...[...output.split('\n'), ...getTypographyRemarks(line)].map((text) => `    ${text}`),
    ]),
    `  ${total} pods${nonzeroCounts.length > 0 ? `: ${nonzeroCounts.join(', ')}` : ''}`,
  ];
}

/**
 * Says why pods are still unscheduled, from their PodScheduled condition. Pods with the same reason
 * share a line.
 */
function formatPendingPods({ lastWorld }: History): string[] {
  const names = new Map<string, string[]>();
  const pods = listStoredObjects(getNewestStore(listMembers(lastWorld))).filter(
    (object): object is Pod => object.kind === 'Pod',
  );
  for (const { metadata, spec, status } of pods) {
    if (spec.nodeName) continue;
    const condition = status.conditions?.find(({ type }) => type === 'PodScheduled');
    const reason = condition
      ? `${condition.reason}: ${condition.message}`
      : `no scheduler named ${spec.schedulerName} has reported on it`;
    names.set(reason, [...(names.get(reason) ?? []), metadata.name]);
  }
  return [...names].map(
    ([reason, [first, ...more]]) =>
      `    ${first} ${more.length > 0 ? `and ${more.length} more are` : 'is'} Pending, ${reason}`,
  );
}

export function formatExpectation({ ok, path, expected, actual, hint }: ExpectationResult): string {
  return `  ${ok ? '✓' : '✕'} ${path} ${expected}${ok ? '' : `, but is ${JSON.stringify(actual)}`}${hint ? `; ${hint}` : ''}`;
}

function formatSummary(
  history: History,
  outcome: Outcome,
  expectations: readonly ExpectationResult[],
  hash: string | null,
): string {
  const { scenario, seed } = history.input;
  const lines = [
    `${scenario.id} · seed ${seed} · ${history.length} events in ${(history.endAt / 1_000_000).toFixed(3)} s of simulated time`,
  ];
  for (const [name, member] of Object.entries(outcome.etcd.members)) {
    const keys = Object.entries(member.keys)
      // Kubernetes objects are reported separately.
      .filter(([key]) => !key.startsWith('/registry/'))
      .map(([key, value]) => `${key}=${value}`)
      .join(' ');
    lines.push(
      `  ${name}  ${member.status === 'running' ? member.role : member.status}, term ${member.term}, commit ${member.commit}, last ${member.last}  ${keys}`,
      ...(member.exit === '' ? [] : [`    ended: ${member.exit}`]),
    );
  }
  const commandLines = formatEtcdctlCommands(history);
  for (const [name, client] of Object.entries(outcome.clients)) {
    const state = history.lastWorld.entities.get(`client/${name}`)?.state as
      | ClientState
      | undefined;
    // The output of an etcdctl command is printed below it.
    const lastText =
      commandLines.has(name) && state?.done.at(-1)?.operation === null
        ? ''
        : `  ${client.last.text}`;
    lines.push(
      `  ${name}  ${client.ok} ok, ${client.failed} failed, ${client.unknown} unknown${lastText}`,
      ...Object.entries(client.watches).map(
        ([number, { state, member, count, error }]) =>
          `    watch ${number} at ${member}: ${state}, ${count} received  ${error}`,
      ),
      ...(commandLines.get(name) ?? []),
    );
  }
  lines.push(
    ...listDownProcesses(history).map(
      ({ process, status, error }) =>
        `  ! ${process} ${error ? `does not start: ${error}` : `is ${status}`}`,
    ),
    ...formatKubernetesLines(outcome),
    ...formatPendingPods(history),
  );
  lines.push(...expectations.map(formatExpectation));
  if (outcome.raft.violations > 0) lines.push(`  broken: ${outcome.raft.broken.join(', ')}`);
  if (history.failure !== null) {
    lines.push(
      `  ✕ the run stopped at event ${history.failure.event.id}: ${formatFailure(history)}`,
    );
    const last = Array.from({ length: 20 }, (_, i) =>
      history.event(history.length - 20 + i),
    ).filter((event) => event !== undefined);
    lines.push(
      ...last.map(
        (event) =>
          `      ${event.id} ${(event.at / 1_000_000).toFixed(6)} s ${event.from} → ${event.to} ${event.body.type}`,
      ),
    );
  }
  if (hash !== null) lines.push(`  trace ${hash}`);
  return `${lines.join('\n')}\n`;
}
