import { closeSync, openSync, writeSync } from 'node:fs';
import { storedObjects } from '../components/apiserver/objects';
import type { ApiServerState } from '../components/apiserver/types';
import { memberName, membersIn, newestStore } from '../components/etcd/members';
import { partsOf } from '../components/list';
import { canonicalJson } from '../kernel/json';
import { lineHasher } from '../kernel/sha256';
import type { Pod } from '../kube/types';
import { ENGINE } from '../link/link';
import { BOUNDS, boundsUpTo } from '../player/bounds';
import { checkProof } from '../player/fingerprint';
import { gapsOf } from '../player/gaps';
import type { History } from '../player/history';
import { allAnswers, resolveMoment, resolveStep } from '../player/lesson';
import { lessonDoubts } from '../player/lessonDoubts';
import type { BranchOf } from '../player/runs';
import { Runs } from '../player/runs';
import type { QuestionAnswer } from '../player/types';
import type { Finding } from '../scenario/findings';
import type { Judged, Outcome } from '../scenario/outcome';
import { judge, outcomeOf } from '../scenario/outcome';
import type { Question, RunInput } from '../scenario/types';
import type { Proof } from './input';
import type { Io } from './io';
import { protocolsOf } from './protocols';

interface Options {
  readonly json: boolean;
  readonly trace: string | null;
  readonly hash: boolean;
  /** Where the laboratory's histories go; null = nowhere. */
  readonly histories: string | null;
  /** Events after which a run is too large; null = as many as on the page. */
  readonly events: number | null;
  /** What the link says of its moment; null = nothing. */
  readonly proof: Proof | null;
}

/** A finding with its place in the document. */
type Say = (finding: Finding) => string;

/** Runs to the end, judges the expectations, reports. Returns the exit code. */
export async function simulate(
  input: RunInput,
  say: Say,
  options: Options,
  io: Io,
): Promise<number> {
  const { scenario } = input;
  const { events } = options;
  const parts = await partsOf(scenario.cluster, input);
  const bounds = events === null ? BOUNDS : boundsUpTo(events);
  const runs = new Runs(scenario, input.seed, parts, bounds);
  const history = runs.open(input.actions);
  const branchOf: BranchOf = (letter) =>
    letter === undefined
      ? null
      : runs.open(
          letter === 'A' ? [] : (scenario.branches[letter.charCodeAt(0) - 66]?.actions ?? []),
        );
  const outcome = outcomeOf(history.last, history.watched, history.endAt);
  const expectations = scenario.expect.map((expectation) => {
    const run = branchOf(expectation.branch) ?? history;
    const moment =
      expectation.at === 'end' ? { step: run.length } : resolveMoment(run, expectation.at);
    return judge(
      expectation,
      moment === null
        ? null
        : outcomeOf(
            run.worldAt(moment.step),
            run.watched,
            'at' in moment ? moment.at : run.timeOf(moment.step),
          ),
    );
  });
  // A question that the run cannot answer, or a fact that it does not have, is a fault of the scenario.
  const lesson = scenario.lesson.map((step) => resolveStep(history, branchOf, step));
  const questions = allAnswers(history, branchOf, scenario);
  const gaps = [
    ...gapsOf(scenario, lesson).map(say),
    ...questions.flatMap(({ step, answer }) =>
      answer === null ? [`the question of step ${step + 1} has no answer`] : [],
    ),
  ];
  // Whoever wants every object to be there expects it: a lesson may well be about one that is refused.
  for (const refused of history.refused) io.err(`${say({ ...refused, atKey: false })}\n`);
  for (const doubt of lessonDoubts(history, branchOf))
    if (!doubt.isMeant) io.err(`${say(doubt)}\n`);
  const traceHash =
    options.hash || options.json || options.trace !== null ? traceOf(history, options.trace) : null;
  const protocols = protocolsOf(history, options.histories);
  const proof = options.proof && (await replayed(options.proof, history));
  const failed =
    history.failure !== null ||
    expectations.some(({ ok }) => !ok) ||
    gaps.length > 0 ||
    proof?.ok === false;
  if (options.json) {
    const { message = null } = history.failure ?? {};
    io.out(
      `${JSON.stringify({ scenario: input.scenario.id, seed: input.seed, end: history.endAt, failure: message, down: downIn(history), outcome, ...(protocols === null ? {} : { protocols }), expectations, questions, gaps, ...(proof && { proof }), traceHash })}\n`,
    );
  } else {
    io.out(summary(history, outcome, expectations, options.hash ? traceHash : null));
    for (const { step, answer } of questions)
      io.out(`  ? step ${step + 1}: ${sayAnswer(answer, scenario.lesson[step]?.ask)}\n`);
    for (const gap of gaps) io.out(`  ✕ ${gap}\n`);
    if (proof !== null) io.out(`  ${sayProof(proof)}\n`);
  }
  return failed ? 1 : 0;
}

/** `found` = the fingerprint here; null = this run ends before. */
async function replayed(proof: Proof, history: History) {
  const { step, fingerprint, engine } = proof;
  const result =
    step > history.length ? { found: null, ok: false } : await checkProof(history, step, proof);
  return { step, fingerprint, engine, ...result };
}

function sayProof({
  ok,
  step,
  fingerprint,
  found,
  engine,
}: Awaited<ReturnType<typeof replayed>>): string {
  if (ok && found !== fingerprint)
    return `✓ the run has the link's ${step} events; its older kind of fingerprint is not compared`;
  if (ok) return `✓ fingerprint ${found} after ${step} events, as the link says`;
  const here = found === null ? 'the run ends before' : `here it is ${found}`;
  const why =
    engine === null || engine === ENGINE
      ? ''
      : `; it was made by engine ${engine}, this is ${ENGINE}`;
  return `✕ the link says fingerprint ${fingerprint} after ${step} events, but ${here}${why}`;
}

/** What the run answers, as the class reads it: options by their text. */
function sayAnswer(answer: QuestionAnswer | null, ask: Question | null | undefined): string {
  if (answer === null || ask == null) return 'no answer';
  const textOf = (option: number) => {
    const { en, ko } = ('options' in ask && ask.options[option]?.text) || { en: '', ko: '' };
    return en === ko ? en : `${en} · ${ko}`;
  };
  switch (answer.kind) {
    case 'choice':
      return `${textOf(answer.option)} (option ${answer.option + 1})`;
    case 'order':
      return answer.order.map((option) => textOf(option)).join(' → ');
    case 'entity':
      return memberName(answer.entity) ?? answer.entity;
    case 'number':
      return `${answer.value} ${answer.unit}`.trim();
  }
}

/** Hashes the trace and writes it to a file when one is named. */
function traceOf(history: History, file: string | null): string {
  const hasher = lineHasher();
  const out = file === null ? null : openSync(file, 'w');
  for (const event of history.all()) {
    const line = canonicalJson(event);
    hasher.add(line);
    if (out !== null) writeSync(out, `${line}\n`);
  }
  if (out !== null) closeSync(out);
  return hasher.digest();
}

/** Processes of Kubernetes that do not run at the end. */
function downIn({ last }: History) {
  return [...last.entities].flatMap(([id, { state }]) => {
    if (!/^(apiserver|scheduler|controllers|kubelet)\//.test(id)) return [];
    // All have a status; only an API server can fail to start.
    const { status, failure } = state as Partial<ApiServerState>;
    const process = id.replace('kubelet/', 'the kubelet of ').replace(/.*\//, '');
    return status === 'running' ? [] : { process, status, error: failure?.why ?? null };
  });
}

/** What kubectl has printed, and how the pods are. */
function kubernetesLines({ kubectl, pods }: Outcome): string[] {
  if (kubectl === undefined || pods === undefined) return [];
  const { total, ready, pending, running, succeeded, failed, ending } = pods;
  const counts = Object.entries({ ready, pending, running, succeeded, failed, ending });
  const told = counts.flatMap(([what, count]) => (count > 0 ? `${count} ${what}` : []));
  return [
    ...kubectl.commands.flatMap(({ line, output }) => [
      `  $ ${line}`,
      ...output.split('\n').map((text) => `    ${text}`),
    ]),
    `  ${total} pods${told.length > 0 ? `: ${told.join(', ')}` : ''}`,
  ];
}

/** Why pods end without a node, in the words of their condition; those with the same words share a line. */
function pendingLines({ last }: History): string[] {
  const names = new Map<string, string[]>();
  const pods = storedObjects(newestStore(membersIn(last))).filter(
    (one): one is Pod => one.kind === 'Pod',
  );
  for (const { metadata, spec, status } of pods) {
    if (spec.nodeName) continue;
    const said = status.conditions?.find(({ type }) => type === 'PodScheduled');
    const why = said
      ? `${said.reason}: ${said.message}`
      : `no word from a scheduler called ${spec.schedulerName}`;
    names.set(why, [...(names.get(why) ?? []), metadata.name]);
  }
  return [...names].map(
    ([why, [first, ...more]]) =>
      `    ${first} ${more.length > 0 ? `and ${more.length} more are` : 'is'} Pending, ${why}`,
  );
}

function summary(
  history: History,
  outcome: Outcome,
  expectations: readonly Judged[],
  hash: string | null,
): string {
  const { scenario, seed } = history.input;
  const lines = [
    `${scenario.id} · seed ${seed} · ${history.length} events in ${(history.endAt / 1_000_000).toFixed(3)} s of model time`,
  ];
  for (const [name, member] of Object.entries(outcome.etcd.members)) {
    const keys = Object.entries(member.keys)
      // Objects of a cluster have lines of their own.
      .filter(([key]) => !key.startsWith('/registry/'))
      .map(([key, value]) => `${key}=${value}`)
      .join(' ');
    lines.push(
      `  ${name}  ${member.status === 'running' ? member.role : member.status}, term ${member.term}, commit ${member.commit}, last ${member.last}  ${keys}`,
      ...(member.exit === '' ? [] : [`    ended: ${member.exit}`]),
    );
  }
  for (const [name, client] of Object.entries(outcome.clients)) {
    lines.push(
      `  ${name}  ${client.ok} ok, ${client.failed} failed, ${client.unknown} unknown  ${client.last.text}`,
      ...Object.entries(client.watches).map(
        ([number, { state, member, count, error }]) =>
          `    watch ${number} at ${member}: ${state}, ${count} heard  ${error}`,
      ),
    );
  }
  lines.push(
    ...downIn(history).map(
      ({ process, status, error }) =>
        `  ! ${process} ${error ? `does not start: ${error}` : `is ${status}`}`,
    ),
    ...kubernetesLines(outcome),
    ...pendingLines(history),
  );
  for (const { ok, path, expected, actual } of expectations) {
    lines.push(
      `  ${ok ? '✓' : '✕'} ${path} ${expected}${ok ? '' : `, but is ${JSON.stringify(actual)}`}`,
    );
  }
  if (outcome.raft.violations > 0) lines.push(`  broken: ${outcome.raft.broken.join(', ')}`);
  if (history.failure !== null) {
    lines.push(
      `  ✕ the run stopped at event ${history.failure.event.id}: ${history.failure.message}`,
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
