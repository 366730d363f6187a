/**
 * Runs the phases of `kubeadm init`, `join` and `reset` (cmd/phases/workflow). The whole command
 * runs every phase that is not skipped, and `kubeadm NAME phase` runs only the named one. A
 * subphase, such as `ca` in `certs/ca`, is called a part here.
 */

import { type Program, sleep } from '../../../clients/kubectl/cli/program';
import { type Command, type Context, fail, KubeadmError, reportStep } from './command';

export interface Phase<C> {
  /** Such as `preflight` or `certs/ca`. */
  readonly name: string;
  run(ctx: C): Program | undefined;
}

interface Workflow<C> extends Omit<Command, 'run'> {
  readonly phases: readonly Phase<C>[];
  /**
   * For each flag, a pattern of the phase names that accept it under `kubeadm NAME phase`. `phase
   * PARENT all` accepts the flags of all subphases of PARENT.
   */
  readonly phaseFlags: Readonly<Record<string, RegExp>>;
  /** Flags that are accepted by `kubeadm NAME phase`, but not by the whole command. */
  readonly onlyForPhases?: string;
  /**
   * Builds the phases' context from the flags and the configuration. `selected` lists the phases
   * chosen with `kubeadm NAME phase`, and is null when the whole command runs.
   */
  prepare(
    ctx: Context,
    selected: readonly string[] | null,
  ): C & { readonly skippedPhases: readonly string[] };
  /** Runs before the first phase, both in the whole command and under `kubeadm NAME phase`. */
  begin?(ctx: C): Program;
  /** Runs after the last phase of the whole command. */
  finish?(ctx: C): Program | undefined;
}

/** The assumed duration of a top-level phase's local work, such as generating keys. */
const PHASE_MICROS = 200_000;

const isWithin = (name: string, parent: string) => `${name}/`.startsWith(`${parent}/`);
const getParent = (name: string) => name.replace(/\/.*/, '');

function* runPhases<C extends Context>(
  { begin }: Workflow<C>,
  ctx: C,
  phases: readonly Phase<C>[],
): Program {
  yield* begin?.(ctx) ?? [];
  for (const [i, { name, run }] of phases.entries()) {
    const previous = phases[i - 1];
    const startsNewPhase = previous !== undefined && !isWithin(previous.name, getParent(name));
    if (startsNewPhase) yield* sleep(PHASE_MICROS);
    try {
      yield* run(ctx) ?? [];
    } catch (error) {
      if (!(error instanceof KubeadmError)) throw error;
      // The error of a failed preflight check already has this prefix. Strip it to avoid repeating
      // it.
      const reason = error.message.replace(/^error execution phase \w+: /, '');
      yield* reportStep(ctx, 'blocked', reason.trim().replace(/\s+/g, ' '));
      fail(`error execution phase ${name}: ${reason}`);
    }
  }
}

function listParts(phases: readonly Phase<never>[], parent: string): string[] {
  return phases.flatMap(({ name }) =>
    name.startsWith(`${parent}/`) ? name.slice(parent.length + 1) : [],
  );
}

/**
 * Returns the phases selected by the words after `kubeadm NAME phase`, and the remaining operands.
 */
function selectPhases<C>({ name: command, phases }: Workflow<C>, words: readonly string[]) {
  const [parent, part, ...rest] = words;
  const parents = [...new Set(phases.map(({ name }) => getParent(name)))];
  if (parent === undefined) return fail(`subcommand is required: ${parents.join(', ')}`);
  if (!parents.includes(parent)) fail(`unknown command "${parent}" for "kubeadm ${command} phase"`);
  const parts = listParts(phases, parent);
  const all = phases.filter(({ name }) => isWithin(name, parent));
  if (parts.length === 0) return { selected: all, operands: words.slice(1) };
  if (part === undefined) return fail(`subcommand is required: all, ${parts.join(', ')}`);
  if (part !== 'all' && !parts.includes(part))
    fail(`unknown command "${part}" for "kubeadm ${command} phase ${parent}"`);
  const selected = all.filter(({ name }) => part === 'all' || name === `${parent}/${part}`);
  return { selected, operands: rest };
}

/**
 * Returns the long flag names of a `parseOptions` specification: `force` and `config` for `force,f
 * config=`.
 */
const listLongNames = (flags: string): string[] =>
  flags.split(/\s+/).map((flag) => flag.replace(/[,=].*/, ''));

/** Returns the workflow's two commands, `kubeadm NAME phase` and `kubeadm NAME`. */
export function defineWorkflow<C extends Context>(workflow: Workflow<C>): Command[] {
  const { name, phases, phaseFlags, operand, prepare, finish } = workflow;
  const flags = `${workflow.flags} ${workflow.onlyForPhases ?? ''}`.trim();
  const helpLines = [...new Set(phases.map((phase) => getParent(phase.name)))].map((parent) =>
    `  ${parent} ${listParts(phases, parent).join('|')}`.trimEnd(),
  );
  const details = `\nPhases:\n${helpLines.join('\n')}\n`;
  const phaseCommand: Command = {
    ...workflow,
    flags,
    name: `${name} phase`,
    description: `Run one phase of ${name}`,
    operand: ['PHASE [PART|all]', operand ?? []].flat().join(' '),
    details,
    *run(ctx) {
      const { selected, operands } = selectPhases(workflow, ctx.options.operands);
      for (const flag of listLongNames(flags))
        if (ctx.options.has(flag) && !selected.some((phase) => phaseFlags[flag]?.test(phase.name)))
          fail(`unknown flag: --${flag}`);
      const allowedOperands = operand ? 1 : 0;
      const extra = operands[allowedOperands];
      const phaseWords = ctx.options.operands.slice(0, -operands.length).join(' ');
      if (extra !== undefined)
        fail(`unknown command "${extra}" for "kubeadm ${name} phase ${phaseWords}"`);
      const options = { ...ctx.options, operands };
      const names = selected.map((phase) => phase.name);
      yield* runPhases(workflow, prepare({ ...ctx, options }, names), selected);
    },
  };
  const wholeCommand: Command = {
    ...workflow,
    details,
    *run(base) {
      const ctx = prepare(base, null);
      const isSkipped = (phase: Phase<C>, skipped: string) => isWithin(phase.name, skipped);
      for (const skipped of ctx.skippedPhases)
        if (!phases.some((phase) => isSkipped(phase, skipped)))
          fail(`invalid phase name: ${skipped}`);
      yield* runPhases(
        workflow,
        ctx,
        phases.filter((phase) => !ctx.skippedPhases.some((skipped) => isSkipped(phase, skipped))),
      );
      yield* finish?.(ctx) ?? [];
    },
  };
  return [phaseCommand, wholeCommand];
}
