import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { stringify } from 'yaml';
import { compareJudges } from './fuzz/checker';
import { playWorld } from './fuzz/raft';
import { randomDocument, type SwitchedOff, type Wires, WORLD_SECONDS } from './fuzz/world';
import type { Io } from './io';

/** `npm run fuzz -- AREA …`: random worlds with invariants checked after every event, or random histories for the judges. Exit 1 when something is broken that must hold. */
const USAGE = `usage: npm run fuzz -- raft [--runs N] [--seed S] [--network raw|connections] [--off ownTermCommit|oneVotePerTerm|persistBeforeAnswer]
       npm run fuzz -- checker [--runs N] [--seed S]

  raft       random worlds; invariants are checked after every event
  checker    random histories; enumeration, search, zones and the live judges must agree

  --runs N   how many worlds or histories (default 100)
  --seed S   seed of the first one (default 1)
  --network  raw: packets are lost, doubled and reordered; connections: TCP on top of that (default: both)
  --off R    switch a safety rule off; the search then must find a broken invariant
`;
const AREAS = ['raft', 'checker'];
const WIRES: readonly Wires[] = ['raw', 'connections'];
const RULES = ['none', 'ownTermCommit', 'oneVotePerTerm', 'persistBeforeAnswer'];

export async function fuzz(args: readonly string[], io: Io): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      runs: { type: 'string', default: '100' },
      seed: { type: 'string', default: '1' },
      network: { type: 'string' },
      off: { type: 'string', default: 'none' },
    },
  });
  const runs = Number(values.runs);
  const first = Number(values.seed);
  const wires = WIRES.filter((one) => one === (values.network ?? one));
  if (
    wires.length === 0 ||
    !AREAS.includes(positionals[0] ?? '') ||
    !(runs > 0) ||
    !Number.isInteger(first) ||
    !RULES.includes(values.off)
  ) {
    io.err(USAGE);
    return 2;
  }
  if (positionals[0] === 'checker') return judgesAgree(runs, first, io);
  // Checked just above.
  const off = values.off as SwitchedOff;
  return off === 'none'
    ? keepsInvariants(runs, first, wires, io)
    : breaksInvariants(runs, first, off, io);
}

async function keepsInvariants(
  runs: number,
  first: number,
  wires: readonly Wires[],
  io: Io,
): Promise<number> {
  let broken = 0;
  let events = 0;
  const worlds = wires.flatMap((one) =>
    Array.from({ length: runs }, (_, i) => [first + i, one] as const),
  );
  for (const [seed, network] of worlds) {
    const result = await playWorld(seed, 'none', network);
    events += result.events;
    if (result.violations.length === 0 && result.failure === null) continue;
    broken += 1;
    const file = `fuzz-${seed}-${network}.yaml`;
    writeFileSync(file, stringify(randomDocument(seed, 'none', network)));
    const what =
      result.failure ??
      result.violations
        .map(
          ({ invariant, message, events: ids }) =>
            `${invariant}: ${message} (events ${ids.join(', ')})`,
        )
        .join('\n  ');
    io.out(`world ${seed} is broken:\n  ${what}\n  replay it with: npm run sim -- ${file}\n`);
  }
  io.out(
    `${runs} worlds of ${WORLD_SECONDS} s (${wires.join(' and again with ')}), ${events} events\n${worlds.length - broken} passed, ${broken} failed\n`,
  );
  return broken > 0 ? 1 : 0;
}

function judgesAgree(runs: number, first: number, io: Io): number {
  let failed = 0;
  let violated = 0;
  for (let seed = first; seed < first + runs; seed += 1) {
    const compared = compareJudges(seed);
    if (compared.violated) violated += 1;
    if (compared.disagreement === null) continue;
    failed += 1;
    const { between, said, history } = compared.disagreement;
    io.out(
      `seed ${seed}: ${between} disagree: ${said.join(', ')}\n  ${JSON.stringify(history)}\n  replay it with: npm run fuzz -- checker --runs 1 --seed ${seed}\n`,
    );
  }
  io.out(
    `${runs} seeds, ${violated} with a history that is not linearizable\n${runs - failed} passed, ${failed} failed\n`,
  );
  return failed > 0 ? 1 : 0;
}

async function breaksInvariants(
  runs: number,
  first: number,
  off: SwitchedOff,
  io: Io,
): Promise<number> {
  const found = [];
  for (let seed = first; seed < first + runs; seed += 1) {
    const { violations, brokenAt } = await playWorld(seed, off);
    const [one] = violations;
    if (one === undefined) continue;
    found.push(seed);
    if (found.length <= 3)
      io.out(
        `world ${seed} at ${((brokenAt ?? 0) / 1_000_000).toFixed(3)} s: ${one.invariant}: ${one.message} (events ${one.events.join(', ')})\n`,
      );
  }
  io.out(
    `without ${off}: ${found.length} of ${runs} worlds break an invariant${found.length > 0 ? `, the first is world ${found[0]}` : ''}\n`,
  );
  return found.length > 0 ? 0 : 1;
}
