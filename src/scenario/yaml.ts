import {
  Document,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  parseAllDocuments,
  type Tags,
  visit,
} from 'yaml';
import type { Finding } from './findings';
import { pathText, readDocument } from './read';
import type { Fault } from './syntax';
import { curlyQuotes, faultOf } from './syntax';
import type { Problem, Scenario } from './types';

/**
 * Scenario files: YAML in, a complete scenario or all problems with their places out. Behind the scenario manifests may
 * follow, each a document of its own: they are the last of its objects.
 */

/** Larger files are refused before they are parsed; the largest sensible lesson has 100 KB. */
const MOST_BYTES = 2 * 1024 * 1024;
/** An alias may be used this often; more is an attack or an accident (yaml's own guard). */
const MOST_ALIASES = 100;
/** A file that is broken in more places is told the first of them. */
const MOST_PROBLEMS = 100;

type Parsed =
  | {
      readonly scenario: Scenario;
      /** Everything that the file says, as one value: what a link carries. */
      readonly document: object;
    }
  | { readonly problems: readonly Problem[] };

/** A file's scenario and the manifests behind it. */
interface File {
  readonly scenario: Document;
  readonly manifests: readonly Document[];
}

export function fileOf(text: string, lineCounter = new LineCounter()): File {
  // The library compares every key with every other; `repeatedKeys` looks at each once.
  const options = {
    lineCounter,
    uniqueKeys: false,
    prettyErrors: false,
    logLevel: 'error',
  } as const;
  const all = [...parseAllDocuments(text, options)];
  const isEmpty = ({ contents, errors }: Document) =>
    errors.length === 0 && (contents === null || (isScalar(contents) && contents.value === null));
  const found = all.findIndex((one) => /^orrery\//.test(String(one.get?.('apiVersion'))));
  const position = Math.max(0, found);
  const manifests =
    all.length > 1
      ? [...parseAllDocuments(text, { ...options, lineCounter: new LineCounter(), ...AS_KUBECTL })]
      : [];
  return {
    scenario: all[position] ?? new Document(null),
    manifests: manifests.filter((one, i) => i !== position && !isEmpty(one)),
  };
}

/** kubectl reads YAML 1.1, where 0755 is octal and yes is true; times are texts to it (sigs.k8s.io/yaml). */
const AS_KUBECTL = {
  version: '1.1',
  customTags: (tags: Tags) =>
    tags.filter(
      (tag) =>
        typeof tag === 'string' ||
        (tag.tag !== 'tag:yaml.org,2002:timestamp' && !('format' in tag && tag.format === 'TIME')),
    ),
} as const;

export function parseScenario(text: string): Parsed {
  const bytes = text.length > MOST_BYTES ? text.length : new TextEncoder().encode(text).length;
  if (bytes > MOST_BYTES) {
    const size = (bytes / 1024 / 1024).toFixed(1);
    return {
      problems: [problem(1, 1, [], `the file has ${size} MB`, 'a scenario has at most 2 MB')],
    };
  }
  const lines = new LineCounter();
  const file = fileOf(text, lines);
  const documents = [file.scenario, ...file.manifests];
  const rows = text.split(/\r?\n/);
  const heard = new Set<number>();
  const broken = documents.flatMap(faultsOf).flatMap((error) => {
    const { line, col } = lines.linePos(error.pos[0]);
    // One fault makes several complaints of the parser, all for its line.
    if (heard.has(line)) return [];
    heard.add(line);
    const place = { lines: rows, line: line - 1, column: col - 1 };
    return inRow(rows, line, col, faultOf(place, error.code, error.message));
  });
  if (broken.length > 0) return { problems: first(broken) };
  const repeated = documents.flatMap(repeatedKeys).map((offset) => {
    const { line, col } = lines.linePos(offset);
    const remedy = /^(?:apiVersion|kind|metadata):/.test(rows[line - 1] ?? '')
      ? 'if another manifest begins here, write a line with --- before it'
      : 'keep one of them';
    return problem(line, col, [], 'this key stands here twice', remedy);
  });
  if (repeated.length > 0) return { problems: first(repeated) };
  let value: unknown;
  try {
    value = wholeOf(file);
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    const remedy = `write repeated parts out; at most ${MOST_ALIASES} aliases are possible`;
    return { problems: [problem(1, 1, [], message, remedy)] };
  }
  const read = readDocument(value);
  // Only an object is read as a scenario.
  if ('scenario' in read) return { ...read, document: value as object };
  // Findings come in the document's order, so the first of them are found without placing the rest.
  const { findings } = read;
  const placedFindings = findings.slice(0, MOST_PROBLEMS).map((one) => placed(file, lines, one));
  placedFindings.sort((a, b) => a.line - b.line || a.column - b.column);
  // A text in curly quotation marks ends at its first comma, and what follows is named a field.
  const told = placedFindings.map((one) => {
    const fault = curlyQuotes(rows[one.line - 1] ?? '');
    return fault === null ? one : { ...inRow(rows, one.line, one.column, fault), path: one.path };
  });
  return { problems: withRest(once(told), findings.length - placedFindings.length) };
}

function faultsOf({ errors, warnings }: Document) {
  return [...errors, ...warnings];
}

function wholeOf({ scenario, manifests }: File): unknown {
  const value: unknown = scenario.toJS({ maxAliasCount: MOST_ALIASES });
  if (manifests.length === 0 || typeof value !== 'object' || value === null) return value;
  const { objects = [] } = value as { readonly objects?: unknown };
  const others = manifests.map((one) => one.toJS({ maxAliasCount: MOST_ALIASES }) as unknown);
  return Array.isArray(objects) ? { ...value, objects: [...objects, ...others] } : value;
}

/** In which document of the file a path lies, and where there: objects may stand in documents of their own. */
function documentWith(
  { scenario, manifests }: File,
  path: Finding['path'],
): readonly [Document, Finding['path']] {
  const [field, position, ...rest] = path;
  if (field !== 'objects' || typeof position !== 'number') return [scenario, path];
  const written = scenario.get('objects');
  const manifest = manifests[position - (isSeq(written) ? written.items.length : 0)];
  return manifest === undefined ? [scenario, path] : [manifest, rest];
}

/** A fault at its own place, where it has one. */
function inRow(rows: readonly string[], line: number, column: number, fault: Fault): Problem {
  const { message, remedy, at } = fault;
  const row = fault.line === undefined ? line : fault.line + 1;
  const found = at === undefined ? -1 : (rows[row - 1] ?? '').indexOf(at);
  return problem(row, found < 0 ? column : found + 1, [], message, remedy);
}

/** The places of keys that stand in their map a second time. */
function repeatedKeys(parsed: Document): number[] {
  const found: number[] = [];
  visit(parsed, {
    Map(_key, map) {
      const seen = new Set<unknown>();
      for (const { key } of map.items) {
        if (!isScalar(key)) continue;
        if (seen.has(key.value)) found.push(key.range?.[0] ?? 0);
        seen.add(key.value);
      }
    },
  });
  return found;
}

/** One for each line, and not more than anybody reads. */
function first(problems: readonly Problem[]): Problem[] {
  const rows = new Set<number>();
  const single = problems.filter(({ line }) => !rows.has(line) && rows.add(line));
  return withRest(single.slice(0, MOST_PROBLEMS), single.length - MOST_PROBLEMS);
}

/** What was found in a document's values, with its places in the text that they were read from. */
export function placeFindings(text: string, findings: readonly Finding[]): Problem[] {
  const lines = new LineCounter();
  const file = fileOf(text, lines);
  return findings.map((one) => placed(file, lines, one));
}

function once(problems: readonly Problem[]): Problem[] {
  const named = new Map(
    problems.map((one) => [`${one.line} ${one.column} ${one.message} ${one.remedy}`, one]),
  );
  return [...named.values()];
}

function withRest(problems: readonly Problem[], more: number): Problem[] {
  if (more <= 0) return [...problems];
  const last = problems.at(-1);
  const text = `${more} more ${more === 1 ? 'problem' : 'problems'}`;
  return [
    ...problems,
    problem(last?.line ?? 1, last?.column ?? 1, [], text, 'correct the ones above first'),
  ];
}

function problem(
  line: number,
  column: number,
  path: Finding['path'],
  message: string,
  remedy: string,
): Problem {
  return { line, column, path: pathText(path), message, remedy };
}

/** Finds the place of a finding in the text: its key, its value, or the nearest part above that is there. */
function placed(file: File, lines: LineCounter, finding: Finding): Problem {
  const { path, message, remedy, atKey } = finding;
  const [parsed, own] = documentWith(file, path);
  for (let depth = own.length; depth >= 0; depth -= 1) {
    const start = offsetOf(parsed, own.slice(0, depth), atKey && depth === own.length);
    if (start === null) continue;
    const { line, col } = lines.linePos(start);
    return problem(line, col, path, message, remedy);
  }
  return problem(1, 1, path, message, remedy);
}

function offsetOf(parsed: Document, path: Finding['path'], atKey: boolean): number | null {
  if (path.length === 0) return parsed.contents?.range?.[0] ?? 0;
  if (atKey) {
    const parent = path.length === 1 ? parsed.contents : parsed.getIn(path.slice(0, -1), true);
    const pair = isMap(parent)
      ? parent.items.find(({ key }) => isScalar(key) && key.value === path.at(-1))
      : undefined;
    return isNode(pair?.key) ? (pair.key.range?.[0] ?? null) : null;
  }
  const node = parsed.getIn(path, true);
  return isNode(node) ? (node.range?.[0] ?? null) : null;
}
