/**
 * Compiles and evaluates the CEL expressions of policies and webhooks, with cel-go's error messages
 * (apiserver admission/plugin/cel).
 */

import { CelError, compileRegexp } from '../../../base/text/re2';
import {
  type Authorize,
  Authorizer,
  type AuthorizerCheck,
  createKubernetesEnvironment,
  getMapEntries,
  throwCelError,
} from './celLibraries';
import { getSemanticsOverride } from './dialect';
import {
  type ASTNode,
  type CelType,
  COST_LIMIT_ERROR,
  createCelError,
  evaluateWithBudget,
  getCalledFunctionName,
  overrideNode,
  type ParseResult,
  PER_CALL_COST_LIMIT,
  walkNodes,
} from './meteredCel';
import { parseWithOptionalItems } from './optionalItems';

/** A compiled expression, or its compile error as a string. */
export type Program = { readonly run: ParseResult; readonly type: string } | string;

export interface CelDeclarations {
  /** Allowed result types; absent = any. */
  readonly types?: readonly string[];
  readonly params: boolean;
  readonly authorizer: boolean;
  readonly variables: ReadonlyMap<string, Program> | false;
}

const environment = createKubernetesEnvironment();
for (const name of ['object', 'oldObject', 'request', 'namespaceObject', 'params', 'variables'])
  environment.registerVariable(name, 'dyn');
environment.registerVariable('authorizer', 'Authorizer');

export const FUNCTIONS = environment.getDefinitions().functions;
const FUNCTION_NAMES = new Set(FUNCTIONS.map(({ name }) => name));
// Kubernetes does not have these functions.
for (const name of ['meter', 'bind', 'json', 'hex', 'base64', 'at']) FUNCTION_NAMES.delete(name);

/**
 * Field types of the typed variables (BuildRequestType, BuildNamespaceType). Everything in `object`
 * is dyn.
 */
const FIELD_TYPES = new Map(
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

export function compile(source: string, declarations: CelDeclarations): Program {
  const program = compileIn(environment, source, (nodes) => {
    for (const node of nodes) adaptNode(node, declarations);
  });
  const { types } = declarations;
  if (typeof program === 'string' || !types || types.includes(toGoTypeName(program.type)))
    return program;
  const expected = types.length === 1 ? types[0] : `one of [${types.join(' ')}]`;
  return `must evaluate to ${expected} but got ${toGoTypeName(program.type)}`;
}

const deviceEnvironment = createKubernetesEnvironment().registerVariable('device', 'dyn');

/** Returns the compile error of a device selector, or ''. The fields of `device` are not typed. */
export function checkDeviceSelector(source: string): string {
  const program = compileIn(deviceEnvironment, source, (nodes) => nodes.forEach(adaptSyntax));
  // Selectors have macros and functions that the library lacks, so only other errors count.
  if (typeof program === 'string')
    return /\w\(/.test(source) && !program.includes('Syntax error') ? '' : program;
  return /^(bool|dyn)$/.test(program.type)
    ? ''
    : `must evaluate to bool or the unknown type, not ${toGoTypeName(program.type)}`;
}

/** `adapt` gets the nodes in preorder before they are type-checked, and may throw a compile error. */
export function compileIn(
  target: typeof environment,
  source: string,
  adapt: (nodes: readonly ASTNode[]) => void,
): Program {
  const errors: [number, string][] = [];
  // The library stops at the first error, so it runs again to find each undeclared variable.
  while (errors.length < MAX_COMPILE_ERRORS) {
    try {
      const run = parseWithOptionalItems((text) => target.parse(text), source);
      const nodes = [...walkNodes(run.ast)];
      adapt(nodes);
      for (const node of nodes)
        if (node.op === 'id' && errors.some(([at]) => at === node.start))
          overrideNode(node, { check: (checker) => checker.getType('dyn') });
      const { error, type: checkedType = '' } = run.check();
      if (error !== undefined) throw error;
      if (errors.length > 0) break;
      return { run, type: checkedType.replace(/\b[A-Z]\b/g, 'dyn') };
    } catch (thrown) {
      const error = thrown as CelLibraryError;
      const isUndeclared = error.code === 'unknown_variable';
      if (isUndeclared || errors.length === 0) errors.push(...describeErrors(source, error));
      if (!isUndeclared) break;
    }
  }
  return formatCompileErrors(source, errors);
}

export function formatCompileErrors(
  source: string,
  errors: readonly (readonly [at: number, message: string])[],
): string {
  const texts = errors.map(([at, message]) => formatErrorAt(source, at, message));
  return `compilation failed: ${[...new Set(texts)].join('\n')}`;
}

const MAX_COMPILE_ERRORS = 10;

function formatErrorAt(source: string, at: number, message: string): string {
  if (source === '') return `ERROR: <input>:1:0: ${message}`;
  const lines = source.slice(0, at).split('\n');
  const column = lines.at(-1)?.length ?? 0;
  const excerpt = `${source.split('\n')[lines.length - 1]}\n | ${'.'.repeat(column)}^`;
  return `ERROR: <input>:${lines.length}:${column + 1}: ${message}\n | ${excerpt}`;
}

/** cel-go's parser reads on after an expression that starts with a binary operator. */
function describeErrors(source: string, error: CelLibraryError): [number, string][] {
  const [at, message] = formatCompileError(source, error);
  if (/^[*/%+]\s*\w/.test(source)) return [[at, message.replace('mismatched', 'extraneous')]];
  const atEnd: [number, string] = [1, message.replace(`'${source}'`, "'<EOF>'")];
  return /^[*/%+]$/.test(source) ? [[at, message], atEnd] : [[at, message]];
}

function toGoTypeName(name: string): string {
  return name.replace('null', 'null_type').replaceAll('<', '(').replaceAll('>', ')');
}

function formatUndeclared(name: unknown): string {
  return `undeclared reference to '${name}' (in container '')`;
}

/** cel-go reports the position of the operator, dot or bracket, not the start of the node. */
export function getOperatorRange(node: ASTNode) {
  const { op, args, input } = node;
  const [first] = [args].flat().filter((arg) => typeof arg === 'object') as ASTNode[];
  const from = op === 'call' || !Array.isArray(args) ? node.start : (first?.end ?? node.start);
  const start =
    from + Math.max(0, input.slice(from).search(getCalledFunctionName(node) ? /\(/ : /[^\s)]/));
  return { start, end: node.end };
}

function getSelectPath(node: ASTNode): string {
  if (node.op === '.') return `${getSelectPath(node.args[0])}.${node.args[1]}`;
  return node.op === 'id' ? node.args : '';
}

/** Returns null if the type is only known at run time, and undefined if there is no such field. */
function getFieldType(holder: string, name: string, { variables }: CelDeclarations) {
  if (holder === 'variables' && variables) {
    const program = variables.get(name);
    return typeof program === 'string' ? null : program?.type;
  }
  const fields = FIELD_TYPES.get(holder);
  return fields
    ? Object.entries(fields).find(([, names]) => names.split(' ').includes(name))?.[0]
    : null;
}

function adaptNode(node: ASTNode, declarations: CelDeclarations): void {
  if (node.op === 'id') {
    if (declarations[node.args as keyof CelDeclarations] === false)
      throw createCelError(formatUndeclared(node.args), node);
  } else if (node.op === '.') {
    const type = getFieldType(getSelectPath(node.args[0]), node.args[1], declarations);
    if (type === undefined)
      throw createCelError(`undefined field '${node.args[1]}'`, getOperatorRange(node));
    if (type !== null)
      overrideNode(node, { check: (checker, _, fallback) => fallback() && checker.getType(type) });
  } else adaptSyntax(node);
}

/** Makes an operator or a call behave as in cel-go. */
export function adaptSyntax(node: ASTNode): void {
  const override = getSemanticsOverride(node);
  if (override !== null) overrideNode(node, override);
  else if (node.op === 'call' || node.op === 'rcall') {
    const [name] = node.args;
    if (!FUNCTION_NAMES.has(name))
      throw createCelError(formatUndeclared(name), getOperatorRange(node));
    if (name === 'matches' || name === 'join') node.args[0] = `${name}_`;
    const pattern = name === 'matches' ? node.args[2]?.[0] : undefined;
    try {
      if (pattern?.op === 'value') compileRegexp(String(pattern.args));
    } catch {
      throw createCelError('invalid matches argument', pattern ?? node);
    }
  }
}

/** An error from the CEL library. Errors from the JavaScript engine have none of these fields. */
interface CelLibraryError extends Error {
  readonly code?: string;
  readonly summary?: string;
  readonly node?: ASTNode;
  readonly range?: Pick<ASTNode, 'start' | 'end'>;
}

const EXPECTED_OPERAND_TOKENS =
  "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}";

function formatCompileError(source: string, error: CelLibraryError): [number, string] {
  const { code = '', summary = 'expression recursion limit exceeded', node, range } = error;
  const at = range?.start ?? 0;
  if (code === 'unknown_variable') return [at, formatUndeclared(node?.args)];
  if (code.endsWith('_overload') && node !== undefined) {
    const operands = [node.args].flat(2) as { readonly checkedType?: CelType }[];
    const types = operands.flatMap((operand) => operand.checkedType?.name ?? []).map(toGoTypeName);
    const name =
      getCalledFunctionName(node).replace(/_$/, '') ||
      (types.length === 1 ? node.op : `_${node.op}_`);
    const signature = `${node.op === 'rcall' ? `${types.shift()}.` : ''}(${types.join(', ')})`;
    return [
      getOperatorRange(node).start,
      `found no matching overload for '${name}' applied to '${signature}'`,
    ];
  }
  if (error.name !== 'ParseError') return [at, summary];
  const token = source.slice(at, range?.end) || '<EOF>';
  const translations = [
    ['Unexpected token', `mismatched input '${token}' expecting ${EXPECTED_OPERAND_TOKENS}`],
    ['Expected RPAREN', `missing ')' at '${token}'`],
    ["Unexpected character: '", `extraneous input '${token}' expecting <EOF>`],
    [
      'Unexpected character',
      `token recognition error at: '${source.slice(at, at + ('=&|'.includes(token) ? 2 : 1))}'`,
    ],
    ['Unterminated', `token recognition error at: '${source.slice(at)}'`],
  ] as const;
  return [
    at,
    `Syntax error: ${translations.find(([prefix]) => summary.startsWith(prefix))?.[1] ?? summary}`,
  ];
}

export function formatRuntimeError(error: CelLibraryError): string {
  const { message, code = '', summary } = error;
  if (error === COST_LIMIT_ERROR || error instanceof CelError) return message;
  if (summary === undefined || /overload|operand|condition/.test(code)) return 'no such overload';
  return summary
    .replace(/^No such key: index out of bounds, index (\S+).*/, 'index out of bounds: $1')
    .replace(/^(\w+)\(\) type error.*/, "type conversion error from 'string' to '$1'")
    .replace('Optional value is not present', 'optional.none() dereference')
    .replace(/^No such/, 'no such');
}

const celValueCache = new WeakMap<object, unknown>();

/** Converts JSON to the library's representation, with Maps and bigints. */
export function toCelValue(json: unknown): unknown {
  if (typeof json !== 'object' || json === null)
    return Number.isInteger(json) ? BigInt(json as number) : json;
  const value =
    celValueCache.get(json) ??
    (Array.isArray(json)
      ? json.map(toCelValue)
      : new Map(
          Object.entries(json).flatMap(([key, item]) =>
            item === undefined ? [] : [[key, toCelValue(item)]],
          ),
        ));
  celValueCache.set(json, value);
  return value;
}

export interface CelActivation {
  readonly objects: Record<
    'object' | 'oldObject' | 'request' | 'namespaceObject' | 'params',
    unknown
  >;
  readonly authorize: Authorize;
  /** The resource that the request refers to. */
  readonly resource: AuthorizerCheck;
}

/**
 * Creates an evaluator for one request, whose expressions share a cost budget. Variables are
 * evaluated lazily.
 */
export function createEvaluator(
  activation: CelActivation,
  variablePrograms: ReadonlyMap<string, Program>,
  budget: number,
) {
  const { objects, authorize, resource } = activation;
  const context = new Map(toCelValue(objects) as Map<string, unknown>);
  let remainingBudget = budget;
  const evaluate = (program: Program): { readonly value?: unknown; readonly error?: string } => {
    if (typeof program === 'string') return { error: program };
    const { value, error, spent } = evaluateWithBudget(
      program.run,
      context,
      Math.min(remainingBudget, PER_CALL_COST_LIMIT),
    );
    remainingBudget -= spent;
    return error === undefined
      ? { value }
      : { error: formatRuntimeError(error as CelLibraryError) };
  };
  const variables = {};
  for (const [name, program] of variablePrograms) {
    let result: ReturnType<typeof evaluate> | undefined;
    const get = () => {
      if (result === undefined) {
        // Guard against `variables['a']` referring to itself.
        result = { error: `no such key: ${name}` };
        result = evaluate(program);
      }
      const { value, error } = result;
      return error === undefined
        ? value
        : throwCelError(`composited variable "${name}" fails to evaluate: ${error}`);
    };
    Object.defineProperty(variables, name, { get });
  }
  context.set('variables', variables);
  context.set('authorizer', new Authorizer(authorize, {}, new Authorizer(authorize, resource)));
  return { evaluate, isBudgetExhausted: () => remainingBudget < 0 };
}

/**
 * Creates an evaluator whose programs read only `object` and return JSON. They share a budget, which
 * also pays for the size of their results.
 */
export function createJsonEvaluator(object: unknown, budget: number) {
  const context = new Map([['object', toCelValue(object)]]);
  let remainingBudget = budget;
  const toJson = (value: unknown): unknown => {
    remainingBudget -= typeof value === 'string' ? 1 + (value.length >> 3) : 1;
    if (remainingBudget < 0) throw COST_LIMIT_ERROR;
    if (typeof value === 'bigint') return Number(value);
    if (value === null || ['string', 'boolean'].includes(typeof value) || Number.isFinite(value))
      return value;
    if (Array.isArray(value)) return value.map(toJson);
    const entries = getMapEntries(value) ?? throwCelError('the result is not a JSON value');
    return Object.fromEntries(entries.map(([key, item]) => [String(key), toJson(item)]));
  };
  return (program: Program): { readonly value?: unknown; readonly error?: string } => {
    if (typeof program === 'string') return { error: program };
    const { value, error, spent } = evaluateWithBudget(program.run, context, remainingBudget);
    remainingBudget -= spent;
    try {
      if (error !== undefined) throw error;
      return { value: toJson(value) };
    } catch (thrown) {
      return { error: formatRuntimeError(thrown as CelLibraryError) };
    }
  };
}
