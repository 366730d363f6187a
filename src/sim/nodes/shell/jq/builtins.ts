/**
 * jq's built-in functions. Most functions that take plain values come from the jq-ts package ("the
 * library"). The others, and functions that take filters, such as `map(f)`, are defined here in jq,
 * or by `callBuiltin` in `evaluate.ts`.
 */

import { RuntimeError, runAst, ValidationError, type Value, validate } from '@gabrielbryk/jq-ts';
import { type Charge, LimitError, UnsimulatedError } from '../limits';
import { CompileError, type FilterNode } from './parseFilter';
import { checkSize, describeValue, FilterError, getType, measure } from './values';

/**
 * Functions written in jq, one on each line. Those that begin with `_` are internal: `_pair` puts
 * each element beside its sort key, and `_assign` and `_update` implement `=` and `|=`.
 */
export const DEFINITIONS: readonly string[] = `
def error(f): f | error;
def select(f): if f then . else empty end;
def map(f): [.[] | f];
def map_values(f): .[] |= f;
def recurse: ..;
def recurse(f; c): recurse(f | select(c));
def repeat(f): range(infinite) as $turn | f;
def while(c; f): select(c) | recurse(f; c);
def until(c; f): recurse(select(c | not) | f) | select(c);
def range(n): range(0; n; 1);
def range(a; b): range(a; b; 1);
def first: .[0];
def last: .[-1];
def nth(n): .[n];
def first(f): limit(1; f);
def last(f): [f] | .[-1:][];
def nth($n; f): [limit($n + 1; f)] | .[$n:][];
def isempty(f): [first(f)] == [];
def any(g; c): isempty(g | select(c)) | not;
def all(g; c): isempty(g | select(c | not));
def any(c): any(.[]; c);
def all(c): all(.[]; c);
def any: any(.);
def all: all(.);
def IN(f): . as $x | any(f; . == $x);
def IN(g; f): any(g; IN(f));
def INDEX(g; k): [g | {key: (k | tostring), value: .}] | from_entries;
def INDEX(k): INDEX(.[]; k);
def add(f): [f] | add;
def del(f): delpaths([path(f) as $p | if $p[-1] | type == "object" then $p[:-1] + (getpath($p[:-1]) // [] | keys[$p[-1]][] | [.]) else $p end]);
def reverse: [.[range(length - 1; -1; -1)]];
def paths(c): path(.[]? | .. | select(c));
def paths: paths(true);
def pick(f): . as $all | reduce path(f) as $p (null; setpath($p; $all | getpath($p)));
def to_entries: [keys_unsorted[] as $key | {$key, value: .[$key]}];
def with_entries(f): to_entries | map(f) | from_entries;
def walk(f): (arrays |= map(walk(f))) | (objects |= map_values(walk(f))) | f;
def _pair(f): if type == "object" then error("object cannot be sorted, as it is not an array") else map([[f], .]) end;
def sort_by(f): _pair(f) | _sort_by | map(.[1]);
def group_by(f): _pair(f) | _group_by | map(map(.[1]));
def unique_by(f): group_by(f) | map(first);
def unique: unique_by(.);
def min_by(f): sort_by(f) | first;
def max_by(f): sort_by(f) | last;
def sub(re; f; flags): . as $text | reduce match(re; flags) as $m (["", 0]; [.[0] + $text[.[1]:$m.offset] + ($m.captures | map(select(.name) | {key: .name, value: .string}) | from_entries | f), $m.offset + $m.length]) | .[0] + $text[.[1]:];
def sub(re; f): sub(re; f; "");
def gsub(re; f; flags): sub(re; f; flags + "g");
def gsub(re; f): sub(re; f; "g");
def from_entries: map({(.key // .Key // .name // .Name): (if has("value") then .value else .Value end)}) | add // {};
def localtime: gmtime;
def strflocaltime(f): strftime(f);
def env: $ENV;
def input: [first(inputs)] | if . == [] then error("No more inputs") else .[0] end;
def _assign(p; $v): reduce path(p) as $p (.; setpath($p; $v));
def _update(p; f): reduce path(p) as $p ([., []]; [first(.[0] | getpath($p) | f)] as $new | if $new == [] then [.[0], .[1] + [$p]] else [(.[0] | setpath($p; $new[0])), .[1]] end) | .[1] as $gone | .[0] | delpaths($gone);
`
  .trim()
  .split('\n');

/** jq functions that are refused, because the library lacks them or does not limit their work. */
const UNSIMULATED =
  /^(debug|stderr|input_\w+|halt\w*|builtins|have_\w+|combinations|skip|(to|from|truncate_)stream|pow|(log|exp)\d*|a?(sin|cos|tan)h?|trunc|fabs|cbrt|JOIN)$/;

/** A dummy source position, for syntax nodes that are built in code instead of parsed. */
export const SPAN = { start: 0, end: 0 };
export const createVariable = (name: string | number): FilterNode => ({
  kind: 'Var',
  name: `${name}`,
  span: SPAN,
});
export const createCall = (name: string, ...args: FilterNode[]): FilterNode => ({
  kind: 'Call',
  name,
  args,
  span: SPAN,
});

/**
 * Builds a call of a library function, with the variables `$0`, `$1`… as its arguments. Throws if
 * the function does not exist or is not simulated.
 */
export function getLibraryCall(name: string, arity: number): FilterNode {
  if (UNSIMULATED.test(name)) throw new UnsimulatedError(`${name} in jq`);
  const missing = () => new CompileError(`${name}/${arity} is not defined`);
  // A name such as `constructor` must not reach the library's table of functions.
  if (name in Object.prototype) throw missing();
  // The input of these two functions is the `[sort key, element]` pairs that `_pair` builds, so
  // they sort or group by `first`.
  if (name === '_sort_by' || name === '_group_by')
    return createCall(name.slice(1), createCall('first'));
  const call = createCall(name, ...Array.from({ length: arity }, (_, i) => createVariable(i)));
  try {
    validate(call);
    return call;
  } catch (error) {
    throw error instanceof ValidationError ? missing() : error;
  }
}

/** The fixed cost of each library call, in units of the shell's limit on work. */
const UNITS_PER_CALL = 10;
/** How many characters of JSON (see `measure`) cost one unit of work, by the kind of function. */
const SIZE_PER_UNIT = { shallow: 512, deep: 16, quadraticText: 16, quadraticOther: 4_096 };
/** The size that is assumed for each null with which `setpath` pads an array. */
const PADDING_SIZE = 64;

const LIBRARY_LIMITS = { maxSteps: 200_000, maxOutputs: 200_000 };
/** Cheap functions, which read only one level or one path of their input. */
const SHALLOW = /^(type|length|not|has|keys\w*|setpath|arrays|objects|strings|scalars|values)$/;
/** Functions whose cost is proportional to the input's size times the argument's size. */
const QUADRATIC = /^(test|match|capture|scan|splits?|contains|inside|r?index|indices|delpaths)$/;

/** The name of a function or the symbol of a binary operator; otherwise ''. */
function getOperationName(node: FilterNode): string {
  if (node.kind === 'Call') return node.name;
  return node.kind === 'Binary' ? node.op : '';
}

/**
 * Runs one function, operator or format of the library. The library cannot count its own work, so
 * `charge` gets an estimate from the sizes of the values.
 */
export function runLibrary(
  node: FilterNode,
  input: Value,
  args: readonly Value[],
  charge: Charge,
): Value[] {
  const name = getOperationName(node);
  const [size, argumentSize] = [measure(input).size, measure([...args]).size];
  charge(
    UNITS_PER_CALL +
      (size + argumentSize) / (SHALLOW.test(name) ? SIZE_PER_UNIT.shallow : SIZE_PER_UNIT.deep),
  );
  if (QUADRATIC.test(name))
    charge(
      (size * argumentSize) /
        (typeof input === 'string' ? SIZE_PER_UNIT.quadraticText : SIZE_PER_UNIT.quadraticOther),
    );
  checkGrowth(name, input, args);
  const corrected = findCorrection(name, input, args);
  if (corrected !== undefined) return [corrected];
  try {
    // jq's `%` truncates its operands to integers.
    const toOperand = (arg: Value) =>
      name === '%' && typeof arg === 'number' ? Math.trunc(arg) : arg;
    const vars = Object.fromEntries(args.map((arg, i) => [i, toOperand(arg)]));
    const results = runAst(node, input, { vars, limits: LIBRARY_LIMITS });
    charge(Math.max(0, measure(results).size - size) / SIZE_PER_UNIT.deep);
    // Turns -0 into 0, because the library would treat them as different values.
    return results.map((value) => (value === 0 ? 0 : value));
  } catch (error) {
    if (!(error instanceof RuntimeError)) throw error;
    if (/(limit|depth) exceeded$/.test(error.message))
      throw new LimitError('a command that needs this much work');
    if (/unsupported|not supported/i.test(error.message))
      throw new UnsimulatedError(`this use of ${name} in jq`, error.message);
    throw new FilterError(error.message);
  }
}

/**
 * Handles the cases in which the library differs from real jq, by returning jq's result or throwing
 * jq's error. Returns undefined in all other cases.
 */
function findCorrection(
  name: string,
  input: Value,
  [first = null, second]: readonly Value[],
): Value | undefined {
  const [type, argumentType] = [getType(input), getType(first)];
  if (name === 'has' && input === null) return false;
  if (name === 'length' && input === null) return 0;
  if (name === 'split' && input === '' && second === undefined) return [];
  if (name === '*' && first === 0 && typeof second === 'string') return '';
  if (name === 'has' && argumentType !== (type === 'array' ? 'number' : 'string'))
    throw new FilterError(`Cannot check whether ${type} has a ${argumentType} key`);
  if ((name === 'contains' || name === 'inside') && type !== argumentType)
    throw new FilterError(
      `${describeValue(input)} and ${describeValue(first)} cannot have their containment checked`,
    );
  const isNumberText = () => /^"[-+.\de]+"$/i.test(JSON.stringify(input));
  if (name === 'tonumber' && typeof input !== 'number' && !isNumberText())
    throw new FilterError(`${describeValue(input)} cannot be parsed as a number`);
  return undefined;
}

/** Refuses a call that would build a huge value from small ones, such as `"x" * 1e9`. */
function checkGrowth(name: string, input: Value, args: readonly Value[]): void {
  const [first = null] = args;
  const text = args.find((arg) => typeof arg === 'string');
  if (name === '*' && text)
    checkSize(text.length * Number(args.find((arg) => typeof arg === 'number')));
  if (name === 'join' && text && Array.isArray(input)) checkSize(text.length * input.length);
  if (name === 'transpose' && Array.isArray(input))
    for (const row of input) checkSize(measure(row).size * input.length);
  if (name === 'setpath' && Array.isArray(first))
    for (const key of first)
      checkSize(typeof key === 'number' ? key * PADDING_SIZE : 0, first.length);
}
