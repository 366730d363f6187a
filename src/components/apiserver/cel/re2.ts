import { spend } from '../../meteredCel';

/**
 * Regular expressions as Go has them. Those of JavaScript cannot be stopped, and `(a+)+$` keeps one busy for years: here
 * no step of a pattern is tried twice at the same place of a text, and each is paid for.
 */

/** A single character or an anchor, which the engine may test; or where to go on, the preferred way first. */
type Step = RegExp | readonly number[];

/** An error in a library's own words, as against those that each engine words differently. */
export class CelError extends Error {}

const TOKEN =
  /\\Q.*?(?:\\E|$)|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\\[]|\[(?!:\w+:\]))*\]?|\\[pPx]\{\w+\}|\\[pP].|\\x..|\\.|\(\?(?:P?<\w+>|[ims]*(?:-[ims]+)?[:)]|.?)|(?:[*+?]|\{\d+(?:,\d*)?\})\??|./gsu;
const REPEAT = /^(?:([*+?])|\{(\d+)(,?)(\d*)\})(\??)$/;
const POSIX: Readonly<Record<string, string>> = {
  '[:alnum:]': '0-9A-Za-z',
  '[:alpha:]': 'A-Za-z',
  '[:ascii:]': '\\x00-\\x7f',
  '[:blank:]': '\\t ',
  '[:cntrl:]': '\\x00-\\x1f\\x7f',
  '[:digit:]': '0-9',
  '[:graph:]': '!-~',
  '[:lower:]': 'a-z',
  '[:print:]': ' -~',
  '[:punct:]': '!-/:-@\\[-`{-~',
  '[:space:]': '\\t-\\r ',
  '[:upper:]': 'A-Z',
  '[:word:]': '\\w',
  '[:xdigit:]': '0-9A-Fa-f',
};
/** Go allows 1000 repetitions, and more steps than these. */
const MOST = { times: 1000, steps: 20_000, depth: 100 };

function refuse(why: string, part: string): never {
  throw new CelError(`error parsing regexp: ${why}: \`${part}\``);
}

function literal(letter: string): string {
  return `\\u{${letter.codePointAt(0)?.toString(16)}}`;
}

function atomOf(token: string, flags: string): Step[] {
  if (token.startsWith('\\Q'))
    return [...token.replace(/^\\Q|\\E$/g, '')].map(
      (one) => new RegExp(literal(one), `uy${flags}`),
    );
  if (token === '\\A' || token === '\\z') return [token === '\\A' ? /^/y : /$/y];
  const isClass = token.startsWith('[');
  if (isClass && !token.endsWith(']')) refuse('missing closing ]', token);
  const source = token
    .replace(/^(\[\^?)?([\]{}])(?<!\[\^?[{}])/, '$1\\$2')
    .replace(/\[:\w+:\]|\\[dswDSW]-|\\[pP]\w|\\x\{|\\./gsu, (part) => {
      if (part.startsWith('[')) return POSIX[part] ?? refuse('invalid character class range', part);
      if (/^\\[\W_]/.test(part)) return literal(part.slice(1));
      return part
        .replace('-', '\\-')
        .replace('x{', 'u{')
        .replace(/([pP])(\w)/, '$1{$2}');
    });
  try {
    return [new RegExp(source, `uy${flags}`)];
  } catch {
    return refuse(isClass ? 'invalid character class range' : 'invalid escape sequence', token);
  }
}

function repeated(steps: readonly Step[], [token, sign, from, comma, to, lazy]: RegExpExecArray) {
  const least = Number(from ?? sign === '+');
  const isOpen = sign === undefined ? comma === ',' && to === '' : sign !== '?';
  const most = sign === '?' ? 1 : Number(to || least);
  if (most < least || most > MOST.times || most * steps.length > MOST.steps)
    refuse('invalid repeat count', token);
  const size = steps.length + 1;
  const fork = (past: number): Step => (lazy === '' ? [1, past] : [past, 1]);
  const all = Array.from({ length: most }, (_, i) =>
    i < least ? steps : [fork((most - i) * size), ...steps],
  ).flat();
  return isOpen ? [...all, fork(size + 1), ...steps, [-size]] : all;
}

/** `(?i-s:` */
function flagsAfter(flags: string, token: string): string {
  if (token === '(' || token.endsWith('>')) return flags;
  if (!/[:)]$/.test(token)) refuse('invalid or unsupported Perl syntax', token);
  const [on, off = ''] = token.split('-');
  return [...'ims'].filter((one) => (flags + on).includes(one) && !off.includes(one)).join('');
}

export function stepsOf(pattern: string): Step[] {
  const tokens = (pattern.match(TOKEN) ?? []).reverse();
  const group = (outer: string, depth: number): Step[] => {
    let flags = outer;
    const earlier: Step[] = [];
    /** Behind each alternative but the last: the step that leads past all others. */
    const exits: number[] = [];
    let steps: Step[] = [];
    for (;;) {
      if (steps.length + earlier.length > MOST.steps || depth > MOST.depth)
        refuse('expression too large', pattern);
      const token = tokens.pop() ?? '';
      if (token === '' && depth > 0) refuse('missing closing )', pattern);
      if (token === ')' && depth === 0) refuse('unexpected )', pattern);
      if (REPEAT.test(token)) refuse('missing argument to repetition operator', token);
      if (token === '' || token === ')') {
        for (const at of exits) earlier[at] = [earlier.length + steps.length - at];
        return [...earlier, ...steps];
      }
      if (token === '|') {
        exits.push(earlier.push([1, steps.length + 2], ...steps, []) - 1);
        steps = [];
      } else if (/^\(.+\)$/.test(token)) flags = flagsAfter(flags, token);
      else {
        const own = token.startsWith('(')
          ? group(flagsAfter(flags, token), depth + 1)
          : atomOf(token, flags);
        const times = REPEAT.exec(tokens.at(-1) ?? '');
        if (times !== null) tokens.pop();
        for (const step of times === null ? own : repeated(own, times)) steps.push(step);
      }
    }
  };
  return group('', 0);
}

/** From left to right; `most` below 0 = all. */
export function findAll(text: string, pattern: string, most: number): string[] {
  // One that is refused may have come to its full size; what another has not needed it gets back.
  spend(8 * pattern.length + MOST.steps);
  const steps = stepsOf(pattern);
  spend(steps.length - MOST.steps);
  const found: string[] = [];
  const tried = new Set<number>();
  let last = -1;
  for (let from = 0; from <= text.length && found.length !== most; ) {
    const end = endOf(steps, text, from, tried);
    // Nothing empty counts right behind a match.
    if (end > last) {
      found.push(text.slice(from, end));
      last = end;
    }
    if (end >= 0) tried.clear();
    from = Math.max(end, from + ((text.codePointAt(from) ?? 0) > 0xffff ? 2 : 1));
  }
  return found;
}

/** -1 = no match begins here. */
function endOf(steps: readonly Step[], text: string, from: number, tried: Set<number>): number {
  const width = steps.length + 1;
  const open = [from * width];
  for (let place = open.pop(); place !== undefined; place = open.pop()) {
    if (tried.has(place)) continue;
    tried.add(place);
    spend(1);
    const [at, step] = [Math.floor(place / width), steps[place % width]];
    if (step === undefined) return at;
    if (step instanceof RegExp) {
      step.lastIndex = at;
      if (step.test(text)) open.push(place + (step.lastIndex - at) * width + 1);
    } else for (const ahead of step.toReversed()) open.push(place + ahead);
  }
  return -1;
}
