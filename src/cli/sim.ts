import type { Action } from '../actions/registry';
import { MAX_SEED } from '../api/arguments';
import { DEFAULT_RUN_LIMITS } from '../player/runLimits';
import { MAX_ACTIONS } from '../scenario/format/actionLimit';
import type { Lab } from '../scenario/format/labTypes';
import { MAX_RUN_MICROS } from '../scenario/format/schema';
import type { RunInput } from '../scenario/format/types';
import { LINE_INTERVAL_MICROS } from '../scenario/labs/readLab';
import { listProofSeeds } from '../scenario/labs/seedRanges';
import { findCutSentences } from '../scenario/read/cutSentences';
import { findScenarioWarnings } from '../scenario/read/warnings';
import { attachAppliedFiles } from '../scenario/run/appliedFiles';
import { toMoveActions } from '../scenario/run/levelMoves';
import { attachFiles, createEtcdctlAction } from '../scenario/run/typedActions';
import { checkAction, getKnownNames } from '../scenario/validation/checkTimeline';
import { isEtcdCommandLine } from '../sim/clients/etcdctl/ctl/commandText';
import { findUnmodeledSettings } from '../sim/clients/unmodeled/unmodeled';
import { parseDuration } from '../sim/kube/config/valueSchemas';
import { createCommand, parseCommandLine, parseIntegerOption, reportErrors } from './commandLine';
import { reportEditions } from './editionsReport';
import { createEncodingOption, type EncodingValues } from './encodingOption';
import { UsageError } from './errors';
import { applyLabSeed, isGuidePath, loadInput, selectTask } from './input';
import type { Io } from './io';
import { listLabFailures, reportLab, reportProofs } from './labReport';
import { buildLocalUrl } from './localUrl';
import { checkWritable, checkWritableFolder } from './paths';
import { simulate } from './simulate';

const NAME = 'orrery sim';
/** Outside a lab, the first line of `--command` is typed at this time. */
const CLUSTER_READY_MICROS = 10_000_000;
/** The options about one plain run, which not every report reads. */
const RUN_OPTIONS = {
  '--until': 'until',
  '--events': 'maxEvents',
  '--trace': 'trace',
  '--lesson': 'lessonLang',
  '--hash': 'hash',
  '--histories': 'historiesDir',
} as const;

function createSimCommand() {
  return createCommand(NAME, {
    examples: [
      ['orrery sim minority-leader', 'Run a shipped lesson'],
      ['orrery sim minority-leader@2e0bed39', 'Run one edition of it, which no release changes'],
      ['orrery sim my.yaml --seed 7 --until 60s --json', 'Run your own file and print JSON'],
      ["orrery sim '#/s/minority-leader?seed=7'", 'Replay a link'],
      ['orrery sim first-deployment --solution', "Check a lab's reference solution"],
      ['orrery sim handout.md --solution', 'Run every block of a guide, or of a folder of guides'],
    ],
    footer: 'Exit codes: 0 all expectations hold, 1 one fails or the run stops, 2 invalid input.',
  })
    .description('Run a scenario without a browser, and check its expectations.')
    .argument(
      '<SCENARIO>',
      'a YAML file, a guide, a shipped scenario as ID or ID@EDITION, a link, or - for standard input',
    )
    .option('--seed <N>', `the random seed, from 0 to ${MAX_SEED}`)
    .option(
      '--until <TIME>',
      "the simulated time at which the run ends or a lab is handed in, such as 60s; a lesson's later steps are left unchecked",
    )
    .option(
      '--events <N>',
      `the maximum number of events (default: ${DEFAULT_RUN_LIMITS.eventsPerRun})`,
    )
    .option('--json', 'print one JSON object')
    .option(
      '--trace <FILE>',
      'write every event as a line of canonical JSON, to a file that only you can read',
    )
    .option('--lesson <LANG>', 'print the lesson step by step, in en or ko')
    .option('--steps', 'print what each command and action does, step by step')
    .option('--lang <LANG>', 'the language of --steps, en or ko (default: en)')
    .option('--solution', "play a lab's reference solution, or every block of a guide")
    .option('--separate', 'with --solution, play each chapter of a course on a cluster of its own')
    .option('--together', 'with --solution, play the chapters of a course on one cluster')
    .option('--bare-machines', 'if a guide names machines that its cluster lacks, use bare ones')
    .option(
      '--folder <DIR>',
      "a folder above a documentation page, with the site's examples and includes",
    )
    .option(
      '--command <LINE...>',
      'in a lab, or with --steps or --link, type these console lines, five seconds apart; in a level, make these moves',
    )
    .addOption(createEncodingOption())
    .option(
      '--prove',
      "check a lab's solution, wrong fixes and alternatives in every variant, with at least five seeds or only with --seed",
    )
    .option('--hash', 'print the SHA-256 of the trace')
    .option('--editions', "list a shipped lesson's editions instead of running it")
    .option('--link', 'print a link to the scenario instead of running it')
    .option(
      '--histories <DIR>',
      "write each store's history in a consistency lab to DIR/LANE.json",
    );
}

type SimValues = EncodingValues &
  Partial<
    Record<
      'seed' | 'until' | 'events' | 'trace' | 'histories' | 'lesson' | 'lang' | 'folder',
      string
    > &
      Record<
        | 'json'
        | 'hash'
        | 'link'
        | 'editions'
        | 'solution'
        | 'prove'
        | 'steps'
        | 'separate'
        | 'together'
        | 'bareMachines',
        true
      > &
      Record<'command', string[]>
  >;

/** `sim check` and `sim explain` are other names for `check` and `explain`. */
export async function runSimCommand(args: readonly string[], io: Io): Promise<number> {
  const [subcommand, ...rest] = args;
  if (subcommand === 'check') return (await import('./check')).runCheckCommand(rest, io);
  if (subcommand === 'explain') return (await import('./explain')).runExplainCommand(rest, io);
  return reportErrors(NAME, io, () => runSim(readOptions(args, io), io));
}

async function runSim(options: ReturnType<typeof readOptions>, io: Io): Promise<number> {
  if (options.editions) return reportEditions(options.source, options.json, io);
  const { solution, commands, prove } = options;
  const prefersLab = solution || prove || (commands.length > 0 && !options.stepsLang);
  const needsLab = prefersLab && (solution || !options.link);
  // These options are about the run itself, which is an ordinary one.
  const isAboutRun =
    options.hash ||
    options.stepsLang !== null ||
    options.trace !== null ||
    options.historiesDir !== null;
  const rehearses = prove || (solution && !isAboutRun && !options.link && commands.length === 0);
  if (rehearses && isGuidePath(options.source))
    return (await import('./guideReport')).reportCourse(options.source, options, io);
  const source = await loadInput(options.source, options, io);
  const loaded = prefersLab ? selectTask(source, options) : source;
  if ('errors' in loaded) {
    io.err(`${loaded.errors.join('\n')}\n`);
    return 2;
  }
  const { route, formatFinding, notes = [] } = loaded;
  // Further commands make it another run. An attempt's claim keeps the link's own actions.
  const isLinkedRun = commands.length === 0 && !solution;
  const proof = loaded.proof && (isLinkedRun || loaded.proof.attempt) ? loaded.proof : null;
  const olderActionTimes = solution ? [] : (loaded.olderActionTimes ?? []);
  const { lab } = loaded.input.scenario;
  if (lab === undefined && needsLab)
    throw new UsageError(
      `--solution, --command and --prove need a lab, and ${loaded.input.scenario.id} has no "lab" section${commands.length > 0 ? '; to type commands in any cluster, add --steps' : ''}`,
    );
  const { scenario, seed } = loaded.input;
  if (rehearses && lab?.parts)
    return (await import('./guideReport')).reportGuide(scenario, seed, options.json, io);
  const played =
    solution &&
    lab?.parts &&
    (await import('../scenario/guides/rehearse')).rehearseGuide(scenario, seed);
  const input = withCommands(
    loaded.input,
    played ? { ...lab, solution: (await played).actions } : lab,
    options,
  );
  for (const warning of findScenarioWarnings(input.scenario)) io.err(`${formatFinding(warning)}\n`);
  if (options.lessonLang !== null && loaded.text !== null)
    for (const warning of findCutSentences(loaded.text, options.lessonLang))
      io.err(`${formatFinding(warning)}\n`);
  for (const gap of findUnmodeledSettings(input.scenario))
    io.err(`${formatFinding({ ...gap, atKey: false })}\n`);
  if (options.link) {
    io.out(`${await buildLocalUrl(input, route, loaded.document)}\n`);
    return 0;
  }
  if (prove) {
    noteUnusedOptions(options, Object.keys(RUN_OPTIONS), 'with --prove', io);
    const seeds = listProofSeeds(Object(loaded.document));
    const inputs = (options.seed === null ? seeds : [options.seed]).map((seed) => {
      const seeded = applyLabSeed(loaded, seed);
      if ('errors' in seeded) throw new UsageError(seeded.errors.join('\n'));
      return [seeded.input, seeded.input.scenario.lab as Lab] as const; // a seed keeps a lab a lab
    });
    return reportProofs(inputs, options.json, io);
  }
  if (lab !== undefined && !isAboutRun) {
    const failures = await listLabFailures(input, lab, olderActionTimes);
    for (const note of [...notes, ...failures]) io.err(`note: ${note}\n`);
    noteUnusedOptions(options, ['--events', '--lesson'], "on a lab's check", io);
    const until = options.until ?? loaded.handedInAt ?? null;
    return reportLab(input, lab, { ...options, until, proof }, formatFinding, io);
  }
  return simulate(input, formatFinding, { ...options, proof, notes, olderActionTimes }, io);
}

/** A note and not an error, because scripts may pass such options. */
function noteUnusedOptions(
  options: ReturnType<typeof readOptions>,
  flags: readonly string[],
  where: string,
  io: Io,
): void {
  for (const [flag, key] of Object.entries(RUN_OPTIONS))
    if (flags.includes(flag) && options[key]) io.err(`note: ${flag} has no effect ${where}\n`);
}

/** `--solution` replaces a link's actions, and the lines of `--command` come last. */
function withCommands(
  input: RunInput,
  lab: Lab | undefined,
  { solution, commands, link }: ReturnType<typeof readOptions>,
): RunInput {
  if (solution && lab?.assigned)
    throw new UsageError('--solution: this lab is from an assignment, and has no solution');
  const earlier = solution && lab ? lab.solution : input.actions;
  const count = earlier.length + commands.length;
  if (link && count > MAX_ACTIONS)
    throw new UsageError(`--link: the run has ${count} actions; a link holds ${MAX_ACTIONS}`);
  if (lab?.takeover) return { ...input, actions: [...earlier, ...toMoveActions(lab, commands)] };
  const from = earlier.at(-1)?.at ?? (lab?.start ?? CLUSTER_READY_MICROS) - LINE_INTERVAL_MICROS;
  const files = Object.entries(lab?.files ?? {}).map(([name, text]) => ({ name, text }));
  const actions = [...earlier];
  for (const [i, command] of commands.entries()) {
    const run = { ...input, actions };
    const action = attachFiles(attachAppliedFiles(toLineAction(run, command), run), files, actions);
    actions.push({ at: from + (i + 1) * LINE_INTERVAL_MICROS, action });
  }
  return { ...input, actions };
}

/** A Kubernetes cluster has a shell. A cluster of etcd members alone takes only etcdctl. */
function toLineAction({ scenario, actions }: RunInput, command: string): Action {
  const { cluster, timeline, lab } = scenario;
  if (cluster.kube !== null) return { do: 'kubectl', command };
  if (cluster.lab !== null || !isEtcdCommandLine(command))
    throw new UsageError(
      `--command: this ${lab ? 'lab' : 'scenario'} has no Kubernetes cluster${cluster.lab === null ? '; start each line with etcdctl or etcdutl' : ', and no terminal'}`,
    );
  const names = getKnownNames(
    cluster,
    [...timeline, ...actions].map(({ action }) => action),
  );
  const action = createEtcdctlAction(command, names.members[0] ?? 'leader');
  const [finding] = checkAction(action, names, []);
  if (finding) throw new UsageError(`--command '${command}': ${finding.message}; ${finding.fix}`);
  return action;
}

function readOptions(args: readonly string[], io: Io) {
  const { values, positionals } = parseCommandLine<SimValues>(createSimCommand(), args, io);
  const until = values.until === undefined ? null : parseDuration(values.until);
  if (until !== null && !(until > 0 && until <= MAX_RUN_MICROS))
    throw new UsageError(`--until ${values.until}: write a duration up to 8784h, such as 60s`);
  const lessonLang = (['en', 'ko'] as const).find((lang) => lang === values.lesson) ?? null;
  if (values.lesson !== undefined && lessonLang === null)
    throw new UsageError(`--lesson ${values.lesson}: write en or ko`);
  if (lessonLang !== null && values.json)
    throw new UsageError('--lesson prints text, so it cannot be combined with --json');
  if (values.prove && (values.solution || values.command || values.link))
    throw new UsageError('--prove cannot be combined with --solution, --command or --link');
  if (values.separate && !values.solution) throw new UsageError('--separate needs --solution');
  if (values.together && !values.solution) throw new UsageError('--together needs --solution');
  if (values.together && values.separate)
    throw new UsageError('--together cannot be combined with --separate');
  if (values.bareMachines && !isGuidePath(positionals[0] ?? ''))
    throw new UsageError("--bare-machines needs a guide's file, folder or zip");
  const lang = (['en', 'ko'] as const).find((name) => name === (values.lang ?? 'en'));
  if (lang === undefined) throw new UsageError(`--lang ${values.lang}: write en or ko`);
  if (values.lang !== undefined && !values.steps) throw new UsageError('--lang needs --steps');
  if (values.steps && (values.prove || values.link))
    throw new UsageError('--steps cannot be combined with --prove or --link');
  return {
    stepsLang: values.steps ? lang : null,
    solution: values.solution === true,
    separate: values.separate === true,
    together: values.together === true,
    bareMachines: values.bareMachines === true,
    folder: values.folder,
    decoder: values.encoding,
    commands: values.command ?? [],
    prove: values.prove === true,
    lessonLang,
    source: positionals[0] ?? '',
    maxEvents: parseIntegerOption('--events', values.events, 1),
    seed: parseIntegerOption('--seed', values.seed, 0, MAX_SEED),
    until,
    json: values.json === true,
    trace: checkWritable('--trace', values.trace),
    hash: values.hash === true,
    link: values.link === true,
    editions: values.editions === true,
    historiesDir: checkWritableFolder('--histories', values.histories),
  };
}
