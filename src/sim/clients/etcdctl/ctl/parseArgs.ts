/** Checks an etcdctl command's own flags and their values. */

import { readArguments } from '../../../base/text/goFlags';
import { type EtcdRelease, hasEtcdChange, isNamedRelease } from '../../../kube/etcd-api/release';
import { type CtlArgs, type CtlCommand, type CtlProblem, isCtlProblem, problem } from './types';

const SHORTHANDS: Readonly<Record<string, string>> = { l: 'listen', i: 'interactive' };
const INTEGER_FLAGS = ['rev', 'limit', 'ttl', 'bump-revision'];
const MAX_INT64 = 2n ** 63n - 1n;

export function parseArgs(
  definition: CtlCommand,
  words: readonly string[],
  release: EtcdRelease,
): CtlArgs | CtlProblem {
  // A document that names no etcd release may use shortcuts that the real etcdctl rejects: `member
  // add` without `--peer-urls`, a member's name for its ID, `put a -1` without `--`, `watch
  // --from-key`, and a comparison without spaces.
  const isExact = isNamedRelease(release);
  const known = definition.flags.filter((flag) => !isExact || hasFlag(definition, flag, release));
  const usage = `write ${definition.usage}`;
  const args: string[] = [];
  const flags: Record<string, string | true> = {};
  const find = (typed: string, isShorthand: boolean) => {
    const name = (isShorthand ? SHORTHANDS[typed] : typed) ?? '';
    if (known.includes(name)) return { name, implied: 'true' };
    return known.includes(`${name}=`) ? { name, implied: undefined } : undefined;
  };
  for (const argument of readArguments(words, { find })) {
    if (argument.kind !== 'flag') {
      if ('error' in argument && argument.word.startsWith('--'))
        return problem(argument.error, usage);
      if ('error' in argument && isExact)
        return problem(
          argument.error,
          `put -- before an argument that starts with a dash, or ${usage}`,
        );
      args.push(argument.word);
      continue;
    }
    const { flag, value: text } = argument;
    const { name, implied } = flag;
    const value = implied ? parseSwitch(text, isExact) : parseValue(name, text, isExact);
    if (isCtlProblem(value))
      return problem(
        `invalid argument "${text}" for "--${name}" flag: ${value.problem}`,
        value.fix,
      );
    if (value === false) delete flags[name];
    else flags[name] = value;
  }
  return { args, flags, isExact };
}

function hasFlag({ flagSince = {} }: CtlCommand, flag: string, release: EtcdRelease): boolean {
  const change = flagSince[flag];
  return change === undefined || (change !== 'never' && hasEtcdChange(release, change));
}

function parseSwitch(text: string, isExact: boolean): boolean | CtlProblem {
  if (/^(0|f|F|false|FALSE|False)$/.test(text)) return false;
  if (!isExact || /^(1|t|T|true|TRUE|True)$/.test(text)) return true;
  return problem(`strconv.ParseBool: parsing "${text}": invalid syntax`, 'write true or false');
}

/** An integer flag may have a prefix for its base, and is returned in decimal. */
function parseValue(name: string, text: string, isExact: boolean): string | CtlProblem {
  if (!INTEGER_FLAGS.includes(name)) return text;
  const value = parseInt64(text, !isExact && /^\d+$/.test(text) ? 10 : 0);
  return isCtlProblem(value) ? value : String(value);
}

const DIGIT_PATTERNS = {
  0: /^(0x[\da-f]+|0b[01]+|0o?[0-7]+|0|[1-9]\d*)$/i,
  10: /^\d+$/,
  16: /^[\da-f]+$/i,
};

/** Go's strconv.ParseInt. With base 0, the prefix selects the base. */
export function parseInt64(text: string, base: 0 | 10 | 16): bigint | CtlProblem {
  const reject = (reason: string) =>
    problem(`strconv.ParseInt: parsing "${text}": ${reason}`, 'write a whole number');
  const digits = text.replace(/^[+-]/, '');
  if (!DIGIT_PATTERNS[base].test(digits)) return reject('invalid syntax');
  const magnitude = BigInt(
    base === 16 ? `0x${digits}` : base === 0 ? digits.replace(/^0(?=\d)/, '0o') : digits,
  );
  const value = text.startsWith('-') ? -magnitude : magnitude;
  return value > MAX_INT64 || value < -MAX_INT64 - 1n ? reject('value out of range') : value;
}
