/** Runs the phases of `init`, `join` and `reset`: all, all but some, or one (cmd/phases/workflow). */

import { type Program, sleep } from '../../kubectl/cli/program';
import { type Command, type Context, fail, KubeadmError, reportStep } from './command';

export interface Phase<C> {
  /** Such as `preflight` or `certs/ca`. */
  readonly name: string;
  run(ctx: C): Program | undefined;
}

interface Workflow<C> extends Omit<Command, 'run'> {
  readonly phases: readonly Phase<C>[];
  /** Reads the flags and the configuration. `isWhole` is false for a single phase. */
  prepare(ctx: Context, isWhole: boolean): C & { readonly skippedPhases: readonly string[] };
  /** Runs after the last phase of the whole command. */
  finish?(ctx: C): Program | undefined;
}

/** Assumed time for a phase's own work, such as making keys. */
const PHASE_MICROS = 200_000;

const isWithin = (name: string, parent: string) => `${name}/`.startsWith(`${parent}/`);
const getParent = (name: string) => name.replace(/\/.*/, '');

function* runPhases<C extends Context>(ctx: C, phases: readonly Phase<C>[]): Program {
  for (const [i, { name, run }] of phases.entries()) {
    if (i > 0 && !isWithin(phases[i - 1]?.name ?? '', getParent(name))) yield* sleep(PHASE_MICROS);
    try {
      yield* run(ctx) ?? [];
    } catch (error) {
      if (!(error instanceof KubeadmError)) throw error;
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

/** Returns the phases that `words` name, and the words that are left. */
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

/** Returns `kubeadm NAME phase` and `kubeadm NAME`. */
export function defineWorkflow<C extends Context>(workflow: Workflow<C>): Command[] {
  const { name, phases, operand, prepare, finish } = workflow;
  const rows = [...new Set(phases.map((phase) => getParent(phase.name)))].map((parent) =>
    `  ${parent} ${listParts(phases, parent).join('|')}`.trimEnd(),
  );
  const details = `\nPhases:\n${rows.join('\n')}\n`;
  const single: Command = {
    ...workflow,
    name: `${name} phase`,
    description: `Run one phase of ${name}`,
    operand: ['PHASE [PART|all]', operand ?? []].flat().join(' '),
    details,
    *run(ctx) {
      const { selected, operands } = selectPhases(workflow, ctx.options.operands);
      const extra = operands[operand ? 1 : 0];
      if (extra !== undefined) fail(`unknown command "${extra}" for "kubeadm ${name} phase"`);
      yield* runPhases(prepare({ ...ctx, options: { ...ctx.options, operands } }, false), selected);
    },
  };
  const whole: Command = {
    ...workflow,
    details,
    *run(base) {
      const ctx = prepare(base, true);
      const isSkipped = (phase: Phase<C>, skipped: string) => isWithin(phase.name, skipped);
      for (const skipped of ctx.skippedPhases)
        if (!phases.some((phase) => isSkipped(phase, skipped)))
          fail(`invalid phase name: ${skipped}`);
      yield* runPhases(
        ctx,
        phases.filter((phase) => !ctx.skippedPhases.some((skipped) => isSkipped(phase, skipped))),
      );
      yield* finish?.(ctx) ?? [];
    },
  };
  return [single, whole];
}
