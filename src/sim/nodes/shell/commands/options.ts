/** Parses command-line options as `getopt_long` does. */

import { CommandError, UnsimulatedError } from '../limits';

export interface Options {
  readonly operands: readonly string[];
  has(name: string): boolean;
  get(name: string): string | undefined;
  getAll(name: string): string[];
}

/**
 * `spec` lists the options, such as `q,quiet n,lines=`: the names of one option are joined by
 * commas, and `=` means that it has a value. Look an option up by its first name. Any other option
 * may well exist in the real tool, so it is reported as not simulated.
 */
export function parseOptions(
  { name: tool, args }: { readonly name: string; readonly args: readonly string[] },
  spec: string,
  endsAtOperand = false,
): Options {
  const known = new Map(
    spec.split(' ').flatMap((entry) => {
      const names = entry.replace('=', '').split(',');
      return names.map((name) => [name, { key: names[0], hasValue: entry.endsWith('=') }] as const);
    }),
  );
  const found: { key: string | undefined; value: string }[] = [];
  const operands: string[] = [];
  const rest = args.toReversed();
  const takeValue = (name: string) => {
    const value = rest.pop();
    if (value === undefined) throw new CommandError(`option requires an argument -- '${name}'`);
    return value;
  };
  for (let arg = rest.pop(); arg !== undefined; arg = rest.pop()) {
    if (arg === '--') break;
    if (!/^-./s.test(arg)) {
      operands.push(arg);
      if (endsAtOperand) break;
    } else if (arg.startsWith('--')) {
      const [, name = '', value] = /^--([^=]*)(?:=(.*))?$/s.exec(arg) ?? [];
      const option = name.length > 1 ? known.get(name) : undefined;
      if (option === undefined) throw new UnsimulatedError(`${tool} --${name}`);
      found.push({ key: option.key, value: value ?? (option.hasValue ? takeValue(name) : '') });
    } else
      for (let at = 1; at < arg.length; at += 1) {
        const letter = arg.charAt(at);
        const option = known.get(letter);
        if (option === undefined) throw new UnsimulatedError(`${tool} -${letter}`);
        found.push({
          key: option.key,
          value: option.hasValue ? arg.slice(at + 1) || takeValue(letter) : '',
        });
        if (option.hasValue) break;
      }
  }
  const values = new Map<string | undefined, string[]>();
  for (const { key, value } of found) if (!values.get(key)?.push(value)) values.set(key, [value]);
  return {
    operands: operands.concat(rest.reverse()),
    has: (name) => values.has(name),
    get: (name) => values.get(name)?.at(-1),
    getAll: (name) => values.get(name) ?? [],
  };
}

const UNIT_SECONDS: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3_600, d: 86_400 };

/** Parses a duration such as `1.5` or `2m` to microseconds. Beyond 30 years it is infinite. */
export function parseDuration(text: string, isGnu: boolean): number {
  if (/^inf(inity)?$/i.test(text)) return Infinity;
  const [, number, unit = ''] = /^((?:\d+(?:\.\d*)?|\.\d+)(?:e\d+)?)([smhd]?)$/.exec(text) ?? [];
  if (number === undefined)
    throw new CommandError(isGnu ? `invalid time interval '${text}'` : `invalid number '${text}'`);
  const seconds = Number(number) * (UNIT_SECONDS[unit] ?? 1);
  return seconds > 1e9 ? Infinity : Math.round(seconds * 1e6);
}
