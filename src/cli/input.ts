import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { suggestion } from '../components/suggest';
import type { Route } from '../link/link';
import { parseLink } from '../link/link';
import { holdsLink } from '../link/repair';
import type { ProofClaim } from '../player/types';
import type { Finding } from '../scenario/findings';
import { type UnpackedBranch, unpackBranches } from '../scenario/packedBranches';
import { pathText, readDocument } from '../scenario/read';
import type { Problem, RunInput, Scenario, UserAction } from '../scenario/types';
import { parseScenario, placeFindings } from '../scenario/yaml';
import type { Io } from './io';
import { processIo } from './io';

const SHIPPED = new URL('../../public/scenarios/', import.meta.url);
const EXAMPLES = new URL('../examples/', SHIPPED);

/** What a link says of the world after so many events, and the engine that said it. */
export interface Proof extends ProofClaim {
  readonly step: number;
  readonly engine: string | null;
}

type Loaded =
  | {
      readonly input: RunInput;
      /** The document as the link of its run would carry it. */
      readonly route: Route;
      /** All that it says, as plain data. */
      readonly document: object;
      /** The text of its file; null = it came without one. */
      readonly text: string | null;
      /** Of a link that carries one, unless another run is asked for. */
      readonly proof?: Proof;
      /** Says where in its source something stands. */
      readonly say: (finding: Finding) => string;
    }
  | { readonly errors: readonly string[] };
interface Overrides {
  readonly seed: number | null;
  readonly until: number | null;
}

/** Finds a scenario: a link, standard input, a file, or the id of a shipped one. */
export async function loadInput(
  source: string,
  overrides: Overrides,
  io: Io = processIo,
): Promise<Loaded> {
  if (source === '-') return fromText(io.input(), 'standard input', overrides);
  if (existsSync(source)) return fromText(readFileSync(source, 'utf8'), source, overrides);
  if (source.includes('#/') || holdsLink(source)) return fromLink(source, overrides);
  return fromId(source, overrides);
}

function fromId(id: string, overrides: Overrides): Loaded {
  const known = [...shippedIds(), ...shippedIds(EXAMPLES)];
  if (!known.includes(id))
    return {
      errors: [`there is no file and no shipped scenario "${id}"; ${suggestion(id, known)}`],
    };
  const file = new URL(`${id}.yaml`, shippedIds().includes(id) ? SHIPPED : EXAMPLES);
  const loaded = fromText(readFileSync(file, 'utf8'), `${id}.yaml`, overrides);
  return 'errors' in loaded ? loaded : { ...loaded, route: { kind: 'scenario', id } };
}

/** Ids of the scenarios that come with Orrery. */
export function shippedIds(folder = SHIPPED): string[] {
  return readdirSync(folder)
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => file.slice(0, -'.yaml'.length))
    .sort();
}

function fromText(text: string, name: string, overrides: Overrides): Loaded {
  const parsed = parseScenario(text);
  const told = ({ line, column, path, message, remedy }: Problem) =>
    `${name}:${line}:${column}: ${path === '' ? '' : `${path}: `}${message}; ${remedy}`;
  if (!('scenario' in parsed)) return { errors: parsed.problems.map(told) };
  return {
    input: inputOf(parsed.scenario, overrides, []),
    route: { kind: 'custom', document: parsed.document },
    document: parsed.document as object, // what reads as a scenario is a map
    text,
    say: (finding) => placeFindings(text, [finding]).map(told).join(),
  };
}

async function fromLink(source: string, overrides: Overrides): Promise<Loaded> {
  const { link, problems } = await parseLink(source);
  if (problems.length > 0)
    return { errors: problems.map(({ part, message }) => `link, ${part}: ${message}`) };
  const scenario = scenarioOf(link.route);
  if ('errors' in scenario) return scenario;
  const { branches, findings } = unpackBranches(link.view.actions, scenario.scenario);
  if (findings.length > 0) return { errors: findings.map(sayFinding) };
  const { k: step, t: at, fingerprint, engine = null, way = '' } = link.view;
  const isProven = step !== undefined && fingerprint !== undefined;
  const isSameRun = overrides.seed === null && overrides.until === null;
  return {
    ...(isProven && isSameRun && { proof: { step, at, fingerprint, engine, way } }),
    input: inputOf(
      scenario.scenario,
      { ...overrides, seed: overrides.seed ?? link.view.seed ?? null },
      actionsOf(scenario.scenario, branches, link.view.branch),
    ),
    route: link.route,
    document: scenario.document,
    text: scenario.text,
    say: sayFinding,
  };
}

/** What was done in the branch that the page would open: the one named, else the newest, else the run itself. */
function actionsOf(
  { branches: own }: Scenario,
  grown: readonly UnpackedBranch[],
  wanted: string | undefined,
): readonly UserAction[] {
  const name = wanted ?? (own.length === 0 ? grown.at(-1)?.name : undefined) ?? 'A';
  const found = grown.find((branch) => branch.name === name);
  return found?.actions ?? own[name.charCodeAt(0) - 'B'.charCodeAt(0)]?.actions ?? [];
}

function scenarioOf(
  route: Awaited<ReturnType<typeof parseLink>>['link']['route'],
):
  | { readonly scenario: Scenario; readonly document: object; readonly text: string | null }
  | { readonly errors: readonly string[] } {
  if (route.kind === 'scenario') {
    const loaded = fromId(route.id, { seed: null, until: null });
    if ('errors' in loaded) return loaded;
    const { input, document, text } = loaded;
    return { scenario: input.scenario, document, text };
  }
  if (route.kind !== 'custom')
    return { errors: ['the link names no scenario; it begins with #/s/ID or #/x/1.…'] };
  const read = readDocument(route.document);
  if (!('scenario' in read)) return { errors: read.findings.map(sayFinding) };
  return { scenario: read.scenario, document: route.document as object, text: null };
}

function sayFinding({ path, message, remedy }: Finding): string {
  return `link, ${pathText(path)}: ${message}; ${remedy}`;
}

function inputOf(
  scenario: Scenario,
  { seed, until }: Overrides,
  actions: readonly UserAction[],
): RunInput {
  return {
    scenario: until === null ? scenario : { ...scenario, until },
    seed: seed ?? scenario.seed,
    actions,
  };
}
