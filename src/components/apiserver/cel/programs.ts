import {
  type ASTNode,
  type CelType,
  calledBy,
  EXCEEDED,
  evaluated,
  nodesOf,
  type ParseResult,
  PER_CALL,
  redefine,
  wrong,
} from '../../meteredCel';
import {
  type Authorize,
  Authorizer,
  kubernetesEnvironment,
  type Question,
  raise,
} from './celLibraries';
import { meaningOf } from './dialect';
import { CelError, stepsOf } from './re2';

/** Expressions of policies and webhooks: what they see, and cel-go's words for what is wrong (apiserver admission/plugin/cel). */

/** A text = why it does not compile. */
export type Program = { readonly run: ParseResult; readonly type: string } | string;

export interface Declared {
  /** What it must evaluate to; absent = anything. */
  readonly types?: readonly string[];
  readonly params: boolean;
  readonly authorizer: boolean;
  readonly variables: ReadonlyMap<string, Program> | false;
}

const environment = kubernetesEnvironment();
for (const name of ['object', 'oldObject', 'request', 'namespaceObject', 'params', 'variables'])
  environment.registerVariable(name, 'dyn');
environment.registerVariable('authorizer', 'Authorizer');

const FUNCTIONS = new Set(environment.getDefinitions().functions.map(({ name }) => name));
// Kubernetes has none of these.
for (const name of ['meter', 'bind', 'json', 'hex', 'base64', 'at']) FUNCTIONS.delete(name);

/** Types of the fields of what has a type (BuildRequestType, BuildNamespaceType); all of `object` is dyn. */
const FIELDS = new Map(
  Object.entries({
    request: {
      dyn: 'kind resource requestKind requestResource userInfo options',
      string: 'subResource requestSubResource name namespace operation',
      bool: 'dryRun',
    },
    'request.kind': { string: 'group version kind' },
    'request.resource': { string: 'group version resource' },
    'request.userInfo': {
      string: 'username uid',
      'list<string>': 'groups',
      'map<string, list<string>>': 'extra',
    },
    namespaceObject: { dyn: 'metadata spec status' },
    'namespaceObject.metadata': {
      string: 'name generateName namespace UID resourceVersion',
      'map<string, string>': 'labels annotations',
      dyn: 'creationTimestamp deletionGracePeriodSeconds deletionTimestamp generation finalizers',
    },
  }),
);

export function compile(source: string, declared: Declared): Program {
  try {
    const run = environment.parse(source);
    for (const node of nodesOf(run.ast)) adapt(node, declared);
    const { error, type: found = '' } = run.check();
    if (error !== undefined) throw error;
    const type = found.replace(/\b[A-Z]\b/g, 'dyn');
    const { types } = declared;
    if (types === undefined || types.includes(goType(type))) return { run, type };
    const wanted = types.length === 1 ? types[0] : `one of [${types.join(' ')}]`;
    return `must evaluate to ${wanted} but got ${goType(type)}`;
  } catch (error) {
    const [at, words] = complaintOf(source, error as Thrown);
    const lines = source.slice(0, at).split('\n');
    const column = lines.at(-1)?.length ?? 0;
    const shown = `${source.split('\n')[lines.length - 1]}\n | ${'.'.repeat(column)}^`;
    return `compilation failed: ERROR: <input>:${lines.length}:${column + 1}: ${words}\n | ${shown}`;
  }
}

function goType(name: string): string {
  return name.replace('null', 'null_type').replaceAll('<', '(').replaceAll('>', ')');
}

function undeclared(name: unknown): string {
  return `undeclared reference to '${name}' (in container '')`;
}

/** cel-go points at the sign, dot or bracket, not at where a node begins. */
function signOf(node: ASTNode) {
  const { op, args, input } = node;
  const [first] = [args].flat().filter((one) => typeof one === 'object') as ASTNode[];
  const from = op === 'call' || !Array.isArray(args) ? node.start : (first?.end ?? node.start);
  const start = from + Math.max(0, input.slice(from).search(calledBy(node) ? /\(/ : /[^\s)]/));
  return { start, end: node.end };
}

function pathOf(node: ASTNode): string {
  if (node.op === '.') return `${pathOf(node.args[0])}.${node.args[1]}`;
  return node.op === 'id' ? node.args : '';
}

/** null = nobody knows before it runs; undefined = there is no such field. */
function typeOfField(holder: string, name: string, { variables }: Declared) {
  if (holder === 'variables' && variables) {
    const program = variables.get(name);
    return typeof program === 'string' ? null : program?.type;
  }
  const fields = FIELDS.get(holder);
  return fields
    ? Object.entries(fields).find(([, all]) => all.split(' ').includes(name))?.[0]
    : null;
}

function adapt(node: ASTNode, declared: Declared): void {
  const meaning = meaningOf(node);
  if (meaning !== null) redefine(node, meaning);
  else if (node.op === 'id') {
    if (declared[node.args as keyof Declared] === false) throw wrong(undeclared(node.args), node);
  } else if (node.op === '.') {
    const type = typeOfField(pathOf(node.args[0]), node.args[1], declared);
    if (type === undefined) throw wrong(`undefined field '${node.args[1]}'`, signOf(node));
    if (type !== null)
      redefine(node, { check: (checker, _, usual) => usual() && checker.getType(type) });
  } else if (node.op === 'call' || node.op === 'rcall') {
    const [name] = node.args;
    if (!FUNCTIONS.has(name)) throw wrong(undeclared(name), signOf(node));
    if (name === 'matches' || name === 'join') node.args[0] = `${name}_`;
    const pattern = name === 'matches' ? node.args[2]?.[0] : undefined;
    try {
      if (pattern?.op === 'value') stepsOf(String(pattern.args));
    } catch {
      throw wrong('invalid matches argument', pattern ?? node);
    }
  }
}

/** What the library throws; errors of the engine have none of it. */
interface Thrown extends Error {
  readonly code?: string;
  readonly summary?: string;
  readonly node?: ASTNode;
  readonly range?: Pick<ASTNode, 'start' | 'end'>;
}

const OPERAND =
  "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}";

function complaintOf(source: string, error: Thrown): [number, string] {
  const { code = '', summary = 'expression recursion limit exceeded', node, range } = error;
  const at = range?.start ?? 0;
  if (code === 'unknown_variable') return [at, undeclared(node?.args)];
  if (code.endsWith('_overload') && node !== undefined) {
    const operands = [node.args].flat(2) as { readonly checkedType?: CelType }[];
    const types = operands.flatMap((one) => one.checkedType?.name ?? []).map(goType);
    const name =
      calledBy(node).replace(/_$/, '') || (types.length === 1 ? node.op : `_${node.op}_`);
    const applied = `${node.op === 'rcall' ? `${types.shift()}.` : ''}(${types.join(', ')})`;
    return [signOf(node).start, `found no matching overload for '${name}' applied to '${applied}'`];
  }
  if (error.name !== 'ParseError') return [at, summary];
  const token = source.slice(at, range?.end) || '<EOF>';
  const forms = [
    ['Unexpected token', `mismatched input '${token}' expecting ${OPERAND}`],
    ['Expected RPAREN', `missing ')' at '${token}'`],
    ["Unexpected character: '", `extraneous input '${token}' expecting <EOF>`],
    [
      'Unexpected character',
      `token recognition error at: '${source.slice(at, at + ('=&|'.includes(token) ? 2 : 1))}'`,
    ],
    ['Unterminated', `token recognition error at: '${source.slice(at)}'`],
  ] as const;
  return [at, `Syntax error: ${forms.find(([ours]) => summary.startsWith(ours))?.[1] ?? summary}`];
}

function failureOf(error: Thrown): string {
  const { message, code = '', summary } = error;
  if (error === EXCEEDED || error instanceof CelError) return message;
  if (summary === undefined || /overload|operand|condition/.test(code)) return 'no such overload';
  return summary
    .replace(/^No such key: index out of bounds, index (\S+).*/, 'index out of bounds: $1')
    .replace(/^(\w+)\(\) type error.*/, "type conversion error from 'string' to '$1'")
    .replace('Optional value is not present', 'optional.none() dereference')
    .replace(/^No such/, 'no such');
}

const values = new WeakMap<object, unknown>();

/** JSON as the library wants it. */
function celValueOf(json: unknown): unknown {
  if (typeof json !== 'object' || json === null)
    return Number.isInteger(json) ? BigInt(json as number) : json;
  const value =
    values.get(json) ??
    (Array.isArray(json)
      ? json.map(celValueOf)
      : new Map(
          Object.entries(json).flatMap(([key, one]) =>
            one === undefined ? [] : [[key, celValueOf(one)]],
          ),
        ));
  values.set(json, value);
  return value;
}

export interface Seen {
  readonly objects: Record<
    'object' | 'oldObject' | 'request' | 'namespaceObject' | 'params',
    unknown
  >;
  readonly authorize: Authorize;
  /** What the request itself is about. */
  readonly resource: Question;
}

/** Evaluates expressions about one request, from one budget of steps. Each variable is worked out when it is first needed. */
export function evaluatorFor(seen: Seen, named: ReadonlyMap<string, Program>, budget: number) {
  const { objects, authorize, resource } = seen;
  const context = new Map(celValueOf(objects) as Map<string, unknown>);
  let left = budget;
  const evaluate = (program: Program): { readonly value?: unknown; readonly error?: string } => {
    if (typeof program === 'string') return { error: program };
    const { value, error, spent } = evaluated(program.run, context, Math.min(left, PER_CALL));
    left -= spent;
    return error === undefined ? { value } : { error: failureOf(error as Thrown) };
  };
  const variables = {};
  for (const [name, program] of named) {
    let result: ReturnType<typeof evaluate> | undefined;
    const get = () => {
      if (result === undefined) {
        // `variables['a']` can name itself.
        result = { error: `no such key: ${name}` };
        result = evaluate(program);
      }
      const { value, error } = result;
      return error === undefined
        ? value
        : raise(`composited variable "${name}" fails to evaluate: ${error}`);
    };
    Object.defineProperty(variables, name, { get });
  }
  context.set('variables', variables);
  context.set('authorizer', new Authorizer(authorize, {}, new Authorizer(authorize, resource)));
  return { evaluate, isSpent: () => left < 0 };
}
