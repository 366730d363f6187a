import { existsSync, lstatSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { MAX_SEED } from '../api/arguments';
import { findUnmodeledSettings } from '../sim/clients/unmodeled/unmodeled';
import { formatMegabytes, MAX_SESSION_BYTES } from '../sim/kube/config/inputLimits';
import { createCommand, parseCommandLine, parseIntegerOption, reportErrors } from './commandLine';
import { createEncodingOption, type EncodingValues } from './encodingOption';
import { UsageError } from './errors';
import { loadInput } from './input';
import type { Io } from './io';
import { findSiteDir } from './packageFiles';
import { checkWritable, formatSimCommand, isWritable, quoteShellWord } from './paths';
import { writePrivateFile } from './privateFile';
import { createRealTimePacer } from './serve/pacer';
import { buildKubeconfig, DEFAULT_SCENARIO, openSession, type ServeSession } from './serve/session';
import { serializeSession } from './serve/sessionFile';

const NAME = 'orrery serve';
/** The real API server's default (--secure-port). */
const DEFAULT_PORT = 6443;

function createServeCommand() {
  return createCommand(NAME, {
    examples: [
      ['orrery serve', 'Serve three empty nodes, and print the KUBECONFIG line to use'],
      ['orrery serve playground --rate 5', 'Serve a shipped example at five times the speed'],
    ],
    footer:
      'Ctrl+C stops the server and saves the session as a scenario.\nExit codes: 0 stopped, 2 invalid input or the port is in use.',
  })
    .description('Serve a simulated cluster to a real kubectl, and show it in the browser.')
    .argument(
      '[SCENARIO]',
      'a YAML file, the id of a shipped scenario, a link, or - for standard input',
    )
    .option('--port <N>', `the port (default: ${DEFAULT_PORT}, or the next free one)`)
    .option(
      '--rate <N>',
      'simulated seconds per real second, from 0.1 to 100 (default: 1); kubectl describe computes ages from your clock, so they are wrong at another rate or if the scenario sets its start',
    )
    .option('--seed <N>', `the random seed, from 0 to ${MAX_SEED}`)
    .option('--control-plane <N>', 'without a scenario: add 1 or 3 control plane nodes')
    .addOption(createEncodingOption())
    .option('--kubeconfig <FILE>', 'where to write the kubeconfig; your own is never overwritten');
}

type ServeValues = EncodingValues &
  Partial<Record<'port' | 'rate' | 'seed' | 'kubeconfig' | 'controlPlane', string>>;

export async function runServeCommand(args: readonly string[], io: Io): Promise<number> {
  return reportErrors(NAME, io, () => serve(readOptions(args, io), io));
}

async function serve(options: ReturnType<typeof readOptions>, io: Io): Promise<number> {
  const { rate, seed, controlPlane, decoder, source: name } = options;
  const { out, err } = io;
  const text = DEFAULT_SCENARIO.replace(
    'nodes:',
    controlPlane ? `controlPlane: ${controlPlane}, $&` : '$&',
  );
  const source: Io = name === undefined ? { out, err, readStdin: () => text } : io;
  const loaded = await loadInput(name ?? '-', { seed, until: null, decoder }, source);
  if ('errors' in loaded) {
    io.err(`${loaded.errors.join('\n')}\n`);
    return 2;
  }
  if (loaded.input.scenario.cluster.kube === null) {
    io.err('this scenario has no API server; add "cluster: { nodes: 3 }" to it\n');
    return 2;
  }
  for (const gap of findUnmodeledSettings(loaded.input.scenario))
    io.err(`${loaded.formatFinding({ ...gap, atKey: false })}\n`);
  const { lab } = loaded.input.scenario;
  if (lab !== undefined) io.err(`${lab.task.en.trim()}\n\n`);
  const session = await openSession({
    ...(lab !== undefined && { warmUpMicros: lab.start }),
    document: loaded.document,
    seed: loaded.input.seed,
    actions: loaded.input.actions,
    siteDir: findSiteDir(),
    port: options.port ?? DEFAULT_PORT,
    // An explicit port must not fall back to another. Port 0 asks for any free one.
    isPortStrict: options.port !== null && options.port !== 0,
    createPacer: (live) => createRealTimePacer(live, rate),
  });
  if ('taken' in session) {
    io.err(`port ${session.taken} is in use; the next free one is --port ${session.free}\n`);
    return 2;
  }
  // The path is absolute, because it is exported in another terminal.
  const kubeconfigPath = resolve(
    options.kubeconfig ?? join(tmpdir(), `orrery-${session.port}.kubeconfig`),
  );
  if (!writeKubeconfig(kubeconfigPath, session)) {
    io.err(
      `${kubeconfigPath} exists and was not written by Orrery; name a new file with --kubeconfig\n`,
    );
    await session.close();
    return 2;
  }
  io.out(`export KUBECONFIG=${quoteShellWord(kubeconfigPath)}\n\n${formatPageHint(session)}\n`);
  io.out(
    'Containers run no real programs. kubectl prints a warning for other things that are not simulated.\n',
  );
  io.out('Press Ctrl+C to stop and save the session.\n');
  // Ctrl+C arrives twice, from the terminal and from npm; the second must not interrupt saving.
  let stop = () => {};
  await new Promise<void>((onStop) => {
    stop = onStop;
    for (const signal of SIGNALS) process.on(signal, stop);
  });
  await session.close();
  rmSync(kubeconfigPath, { force: true });
  io.out(
    `\n${saveSession(session, loaded.text ?? loaded.document, loaded.input.scenario.until)}\n`,
  );
  for (const signal of SIGNALS) process.off(signal, stop);
  return 0;
}
const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

function formatPageHint({ siteDir, address, token }: ServeSession): string {
  return siteDir === null
    ? 'To see the cluster in a browser, run "npm run build" and restart this command.'
    : `Watch the cluster at http://${address}/#/live/${token}`;
}

/** Returns false if the path holds a file that this command did not write. */
function writeKubeconfig(path: string, session: ServeSession): boolean {
  if (existsSync(path) && !OWN_KUBECONFIG_PATTERN.test(readFileSync(path, 'utf8'))) return false;
  rmSync(path, { force: true });
  writePrivateFile(path, `${KUBECONFIG_MARKER}\n${buildKubeconfig(session)}`, 'wx');
  return true;
}
const KUBECONFIG_MARKER = '# Access to a simulated cluster, written by "orrery serve".';
/** Also matches the first line that earlier versions wrote. */
const OWN_KUBECONFIG_PATTERN = /^# .* a simulated cluster, written by "(?:orrery|npm run) serve"/;

/** Saves the session as a scenario that replays it, and returns a message for the user. */
function saveSession(session: ServeSession, source: string | object, sourceUntil: number): string {
  const { actions, input } = session.live;
  if (actions.length === 0)
    return 'The cluster received no requests, so there is no session to save.';
  const { id } = input.scenario;
  // A folder that cannot be written must not cost the user the session.
  const path = findFreeFileName(join(isWritable('.') ? '.' : tmpdir(), `${id}-session`));
  const text = serializeSession(session, source, sourceUntil);
  writePrivateFile(path, text, 'wx');
  if (Buffer.byteLength(text) > MAX_SESSION_BYTES)
    return `Saved as ${resolve(path)}. To replay it, cut its timeline to fit in ${formatMegabytes(MAX_SESSION_BYTES)}.`;
  return `Saved as ${resolve(path)}; "${formatSimCommand(path)}" replays it.`;
}

function findFreeFileName(base: string): string {
  for (let i = 1; ; i += 1) {
    const path = `${base}${i === 1 ? '' : `-${i}`}.yaml`;
    if (lstatSync(path, { throwIfNoEntry: false }) === undefined) return path;
  }
}

function readOptions(args: readonly string[], io: Io) {
  const { values, positionals } = parseCommandLine<ServeValues>(createServeCommand(), args, io);
  const rate = Number(values.rate ?? 1);
  if (!(rate >= 0.1 && rate <= 100))
    throw new UsageError(`--rate ${values.rate}: write a number from 0.1 to 100`);
  const { controlPlane } = values;
  if (controlPlane !== undefined && !/^[13]$/.test(controlPlane))
    throw new UsageError(`--control-plane ${controlPlane}: write 1 or 3`);
  if (controlPlane !== undefined && positionals.length > 0)
    throw new UsageError(
      '--control-plane: remove it, and set cluster.controlPlane in the scenario',
    );
  return {
    controlPlane,
    source: positionals[0],
    port: parseIntegerOption('--port', values.port, 0, 65_535),
    rate,
    decoder: values.encoding,
    seed: parseIntegerOption('--seed', values.seed, 0, MAX_SEED),
    kubeconfig: checkWritable('--kubeconfig', values.kubeconfig),
  };
}
