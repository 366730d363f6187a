import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { unmodelledIn } from '../components/unmodelled';
import { writtenDuration } from '../components/values';
import { withActions } from '../scenario/savedFile';
import { loadInput } from './input';
import type { Io } from './io';
import { followClock } from './serve/pace';
import { kubeconfigOf, openSession, type Session } from './serve/session';

/** `npm run serve -- [FILE|ID]`: a real kubectl talks to the simulated cluster, and the page follows it. */
const USAGE = `usage: npm run serve -- [FILE|ID|-|LINK] [--port N] [--rate N] [--seed N] [--kubeconfig FILE]

  without a scenario   three nodes, and nothing in them

  --port N            another port than 6443
  --rate N            so many times as fast as the clock (0.1 to 100)
  --seed N            another seed (0 to 4294967295)
  --kubeconfig FILE   where the access to it is written; a file of your own is never overwritten
`;

/** The real server's (--secure-port). */
const PORT = 6443;
const SITE = fileURLToPath(new URL('../../dist', import.meta.url));
const PLAIN = `apiVersion: orrery/v1
kind: Scenario
metadata: { name: cluster, title: A cluster }
cluster: { nodes: 3 }
`;

export async function serve(args: readonly string[], io: Io): Promise<number> {
  let options: ReturnType<typeof readOptions>;
  try {
    options = readOptions(args);
  } catch (error) {
    io.err(`${error instanceof Error ? error.message : String(error)}\n\n${USAGE}`);
    return 2;
  }
  const { rate, seed, source: name } = options;
  const input = name === undefined ? () => PLAIN : io.input;
  const loaded = await loadInput(name ?? '-', { seed, until: null }, { ...io, input });
  if ('errors' in loaded) {
    io.err(`${loaded.errors.join('\n')}\n`);
    return 2;
  }
  if (loaded.input.scenario.cluster.kube === null) {
    io.err('this scenario has no API server; write "cluster: { nodes: 3 }" into it\n');
    return 2;
  }
  for (const gap of unmodelledIn(loaded.input.scenario))
    io.err(`${loaded.say({ ...gap, atKey: false })}\n`);
  const session = await openSession({
    document: loaded.document,
    seed: loaded.input.seed,
    actions: loaded.input.actions,
    site: existsSync(join(SITE, 'index.html')) ? SITE : null,
    port: options.port ?? PORT,
    // Who names a port wants that one.
    isStrict: options.port !== null,
    pace: (live) => followClock(live, rate),
  });
  if ('taken' in session) {
    io.err(`port ${session.taken} is in use; the next free one is --port ${session.free}\n`);
    return 2;
  }
  const config = options.kubeconfig ?? join(tmpdir(), `orrery-${session.port}.kubeconfig`);
  if (!writeKubeconfig(config, session)) {
    io.err(`${config} is the way to other clusters; name a file that does not exist\n`);
    await session.close();
    return 2;
  }
  io.out(`export KUBECONFIG=${config}\n\n${pageLine(session)}\n`);
  io.out(
    'No program really runs in a container; kubectl is warned of what else is not modelled.\n',
  );
  io.out('Ctrl+C ends it and saves what was done.\n');
  // Ctrl+C comes twice, from the terminal and from npm: the second must not end the saving. For the same reason
  // `npm run serve` does without the command `tsx`, which kills a child that is too busy to answer at once.
  let end = () => {};
  await new Promise<void>((resolve) => {
    end = resolve;
    for (const signal of SIGNALS) process.on(signal, end);
  });
  await session.close();
  rmSync(config, { force: true });
  io.out(`\n${save(session, loaded.text ?? loaded.document)}\n`);
  for (const signal of SIGNALS) process.off(signal, end);
  return 0;
}
const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

function pageLine({ site, address, token }: Session): string {
  return site === null
    ? 'To see the cluster as well, run "npm run build" once and start this again.'
    : `The cluster on screen: http://${address}/#/live/${token}`;
}

/** Writes the way to the cluster; false = something else stands there. */
function writeKubeconfig(path: string, session: Session): boolean {
  if (existsSync(path) && !readFileSync(path, 'utf8').startsWith(OURS)) return false;
  rmSync(path, { force: true });
  // Whoever reads it may do everything in the simulated cluster.
  writeFileSync(path, `${OURS}\n${kubeconfigOf(session)}`, { mode: 0o600 });
  return true;
}
const OURS = '# The way to a simulated cluster, written by "npm run serve".';

/** What was done, as a scenario that plays it again. Returns what to tell. */
function save({ live, document }: Session, source: string | object): string {
  const { deeds, input, now } = live;
  if (deeds.length === 0) return 'Nothing was asked of the cluster: there is nothing to save.';
  const { id } = input.scenario;
  const path = freeName(`${id}-session`);
  const text = withActions(source, {
    seed: input.seed,
    actions: [...input.actions, ...deeds],
    comment: ` ${id}, with what was asked of its API server`,
    fields: { start: document.start, until: writtenDuration(now) },
  });
  writeFileSync(path, text, { flag: 'wx' });
  return `Saved as ${path}; "npm run sim -- ${path}" plays it again.`;
}

function freeName(base: string): string {
  for (let i = 1; ; i += 1) {
    const path = `${base}${i === 1 ? '' : `-${i}`}.yaml`;
    if (!existsSync(path)) return path;
  }
}

function readOptions(args: readonly string[]) {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      port: { type: 'string' },
      rate: { type: 'string', default: '1' },
      seed: { type: 'string' },
      kubeconfig: { type: 'string' },
    },
  });
  if (positionals.length > 1) throw new Error(`one scenario at a time: ${positionals.join(' ')}`);
  const rate = Number(values.rate);
  if (!(rate >= 0.1 && rate <= 100))
    throw new Error(`--rate ${values.rate}: write a number from 0.1 to 100`);
  return {
    source: positionals[0],
    port: whole('--port', values.port, 65_535),
    rate,
    seed: whole('--seed', values.seed, 4_294_967_295),
    kubeconfig: values.kubeconfig ?? null,
  };
}

/** null = it was not given. */
function whole(option: string, text: string | undefined, most: number): number | null {
  if (text === undefined) return null;
  const value = Number(text);
  if (text !== '' && Number.isInteger(value) && value >= 0 && value <= most) return value;
  throw new Error(`${option} ${text}: write a whole number up to ${most}`);
}
