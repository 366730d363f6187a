import { parseScenario } from '../../src/scenario/read/yaml';

export type Parsed = ReturnType<typeof parseScenario>;
export type ParsedFile = Extract<Parsed, { readonly scenario: unknown }>;

const parsedByText = new Map<string, Parsed>();

/** The page imports each file in several forms. A caller may supply a result that it has stored. */
export function parseOnce(text: string, stored?: Parsed): Parsed {
  const parsed = parsedByText.get(text) ?? stored ?? parseScenario(text);
  parsedByText.set(text, parsed);
  return parsed;
}

/** Parses a shipped scenario. Throws with the place of each problem, which fails the build. */
export function parseScenarioFile(file: string, text: string): ParsedFile {
  const parsed = parseOnce(text);
  if ('scenario' in parsed) return parsed;
  const problems = parsed.problems.map(
    ({ line, column, path, message, fix }) => `${line}:${column} ${path}: ${message}; ${fix}`,
  );
  throw new Error([file, ...problems].join('\n'));
}
