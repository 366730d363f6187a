/**
 * Regular expressions with Go's syntax and running time. JavaScript's cannot be interrupted, and
 * `(a+)+$` can run for years. Here no instruction is tried twice at the same text position, and
 * each one is charged to the cost budget.
 */

/** Subtracts from the caller's budget, and throws when that is spent. */
type ChargeCost = (steps: number) => void;

/**
 * Either a single character or anchor, tested with a native RegExp, or a list of relative jumps in
 * order of preference. A number marks the start (2n) or end (2n + 1) of group n.
 */
type Instruction = RegExp | readonly number[] | number;

/**
 * An error with a CEL library's own message, unlike errors whose wording depends on the JavaScript
 * engine.
 */
export class CelError extends Error {}

const TOKEN_PATTERN =
  /\\Q.*?(?:\\E|$)|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\\[]|\[(?!:\w+:\]))*\]?|\\[pPx]\{\w+\}|\\[pP].|\\x..|\\.|\(\?(?:P?<\w+>|[ims]*(?:-[ims]+)?[:)]|.?)|(?:[*+?]|\{\d+(?:,\d*)?\})\??|./gsu;
const REPEAT_PATTERN = /^(?:([*+?])|\{(\d+)(,?)(\d*)\})(\??)$/;
const POSIX_CLASSES: Readonly<Record<string, string>> = {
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
/** Go also allows 1000 repetitions, but more instructions than this. */
const LIMITS = { times: 1000, steps: 20_000, depth: 100 };

function throwSyntaxError(reason: string, part: string): never {
  throw new CelError(`error parsing regexp: ${reason}: \`${part}\``);
}

function escapeCodePoint(letter: string): string {
  return `\\u{${letter.codePointAt(0)?.toString(16)}}`;
}

function compileAtom(token: string, flags: string): Instruction[] {
  if (token.startsWith('\\Q'))
    return [...token.replace(/^\\Q|\\E$/g, '')].map(
      (character) => new RegExp(escapeCodePoint(character), `uy${flags}`),
    );
  if (token === '\\A' || token === '\\z') return [token === '\\A' ? /^/y : /$/y];
  const isClass = token.startsWith('[');
  if (isClass && !token.endsWith(']')) throwSyntaxError('missing closing ]', token);
  const source = token
    .replace(/^(\[\^?)?([\]{}])(?<!\[\^?[{}])/, '$1\\$2')
    .replace(/\[:\w+:\]|\\[dswDSW]-|\\[pP]\w|\\x\{|\\./gsu, (part) => {
      if (part.startsWith('['))
        return POSIX_CLASSES[part] ?? throwSyntaxError('invalid character class range', part);
      if (/^\\[\W_]/.test(part)) return escapeCodePoint(part.slice(1));
      return part
        .replace('-', isClass ? '\\-' : '-')
        .replace('x{', 'u{')
        .replace(/([pP])(\w)/, '$1{$2}');
    });
  try {
    return [new RegExp(source.replace(/(?<=\\[pP]\{)(?!Any)(?=\w{3})/g, 'sc='), `uy${flags}`)];
  } catch {
    return throwSyntaxError(
      isClass ? 'invalid character class range' : 'invalid escape sequence',
      [...token.matchAll(/(.)-([^\]])/gu)].find(([, from = '', to = '']) => from > to)?.[0] ??
        token,
    );
  }
}

function compileRepeat(
  steps: readonly Instruction[],
  [token, sign, from, comma, to, lazy]: RegExpExecArray,
) {
  const min = Number(from ?? sign === '+');
  const isUnbounded = sign === undefined ? comma === ',' && to === '' : sign !== '?';
  const max = sign === '?' ? 1 : Number(to || min);
  if (max < min || max > LIMITS.times || max * steps.length > LIMITS.steps)
    throwSyntaxError('invalid repeat count', token);
  const size = steps.length + 1;
  const fork = (past: number): Instruction => (lazy === '' ? [1, past] : [past, 1]);
  const expanded = Array.from({ length: max }, (_, i) =>
    i < min ? steps : [fork((max - i) * size), ...steps],
  ).flat();
  return isUnbounded ? [...expanded, fork(size + 1), ...steps, [-size]] : expanded;
}

/** Applies a group opener such as `(?i-s:` to the current flags. */
function applyFlagGroup(flags: string, token: string): string {
  if (token === '(' || token.endsWith('>')) return flags;
  if (!/[:)]$/.test(token)) throwSyntaxError('invalid or unsupported Perl syntax', token);
  const [on, off = ''] = token.split('-');
  return [...'ims'].filter((flag) => (flags + on).includes(flag) && !off.includes(flag)).join('');
}

export function compileRegexp(pattern: string, hasGroups = false): Instruction[] {
  let groups = 0;
  const tokens = (pattern.match(TOKEN_PATTERN) ?? []).reverse();
  const compileGroup = (outer: string, depth: number): Instruction[] => {
    let flags = outer;
    const earlier: Instruction[] = [];
    /**
     * Positions of the jumps that follow each alternative but the last and skip the remaining ones.
     */
    const exits: number[] = [];
    let steps: Instruction[] = [];
    for (;;) {
      if (steps.length + earlier.length > LIMITS.steps || depth > LIMITS.depth)
        throwSyntaxError('expression too large', pattern);
      const token = tokens.pop() ?? '';
      if (token === '' && depth > 0) throwSyntaxError('missing closing )', pattern);
      if (token === ')' && depth === 0) throwSyntaxError('unexpected )', pattern);
      if (REPEAT_PATTERN.test(token))
        throwSyntaxError('missing argument to repetition operator', token);
      if (token === '' || token === ')') {
        for (const at of exits) earlier[at] = [earlier.length + steps.length - at];
        return [...earlier, ...steps];
      }
      if (token === '|') {
        exits.push(earlier.push([1, steps.length + 2], ...steps, []) - 1);
        steps = [];
      } else if (/^\(.+\)$/.test(token)) flags = applyFlagGroup(flags, token);
      else {
        const group = hasGroups && token === '(' ? ++groups : 0;
        const inner = token.startsWith('(')
          ? compileGroup(applyFlagGroup(flags, token), depth + 1)
          : compileAtom(token, flags);
        const atom = group === 0 ? inner : [2 * group, ...inner, 2 * group + 1];
        const times = REPEAT_PATTERN.exec(tokens.at(-1) ?? '');
        if (times !== null) tokens.pop();
        if (times !== null && REPEAT_PATTERN.test(tokens.at(-1) ?? ''))
          throwSyntaxError('invalid nested repetition operator', times[0] + tokens.at(-1));
        for (const step of times === null ? atom : compileRepeat(atom, times)) steps.push(step);
      }
    }
  };
  return compileGroup('', 0);
}

/** Returns up to `max` matches from left to right; a negative `max` returns all. */
export function findAll(
  text: string,
  pattern: string,
  max: number,
  chargeCost: ChargeCost,
): string[] {
  // Charge for the maximum size first, since a rejected pattern may have reached it, then refund
  // the unused part.
  chargeCost(8 * pattern.length + LIMITS.steps);
  const steps = compileRegexp(pattern);
  chargeCost(steps.length - LIMITS.steps);
  const matches: string[] = [];
  const visited = new Set<number>();
  let lastEnd = -1;
  for (let from = 0; from <= text.length && matches.length !== max; ) {
    const end = findMatchEnd(steps, text, from, visited, chargeCost);
    // An empty match directly after another match does not count.
    if (end > lastEnd) {
      matches.push(text.slice(from, end));
      lastEnd = end;
    }
    if (end >= 0) visited.clear();
    from = Math.max(end, from + ((text.codePointAt(from) ?? 0) > 0xffff ? 2 : 1));
  }
  return matches;
}

export function hasMatch(
  steps: readonly Instruction[],
  text: string,
  chargeCost: ChargeCost,
): boolean {
  const visited = new Set<number>();
  for (let from = 0; from <= text.length; from += 1)
    if (findMatchEnd(steps, text, from, visited, chargeCost) >= 0) return true;
  return false;
}

/** Returns the start and end of the first match from `start` on, and then those of its groups. */
export function findGroups(
  steps: readonly Instruction[],
  text: string,
  start: number,
  chargeCost: ChargeCost,
  isLongest = false,
): (number | undefined)[] | null {
  const visited = new Set<number>();
  for (let from = start; from <= text.length; from += 1) {
    const bounds: (number | undefined)[] = [];
    const end = findMatchEnd(steps, text, from, visited, chargeCost, bounds, isLongest);
    if (end >= 0) return [from, end, ...bounds.slice(2)];
  }
  return null;
}

/** Returns the end of the match that starts at `from`, or -1 if there is none. */
function findMatchEnd(
  steps: readonly Instruction[],
  text: string,
  from: number,
  visited: Set<number>,
  chargeCost: ChargeCost,
  bounds: (number | undefined)[] = [],
  isLongest = false,
): number {
  let longest: { end: number; bounds: typeof bounds } | undefined;
  const undo: [slot: number, value: number | undefined][] = [];
  const width = steps.length + 1;
  const stack = [from * width];
  for (let thread = stack.pop(); thread !== undefined; thread = stack.pop()) {
    // A negative entry takes back a group's bound after the path through it has failed.
    if (thread < 0) {
      const [slot, value] = undo.pop() ?? [0, undefined];
      bounds[slot] = value;
    }
    if (thread < 0 || visited.has(thread)) continue;
    visited.add(thread);
    chargeCost(1);
    const [at, step] = [Math.floor(thread / width), steps[thread % width]];
    if (step === undefined) {
      if (!isLongest) return at;
      // POSIX takes the longest alternative, where Go and Perl take the first.
      if (at > (longest?.end ?? -1)) longest = { end: at, bounds: [...bounds] };
    } else if (typeof step === 'number') {
      undo.push([step, bounds[step]]);
      bounds[step] = at;
      stack.push(-1, thread + 1);
    } else if (step instanceof RegExp) {
      step.lastIndex = at;
      if (step.test(text)) stack.push(thread + (step.lastIndex - at) * width + 1);
    } else for (const offset of step.toReversed()) stack.push(thread + offset);
  }
  if (longest) bounds.splice(0, bounds.length, ...longest.bounds);
  return longest?.end ?? -1;
}
