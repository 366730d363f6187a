import { type ASTNode, Environment, type ParseResult } from '@marcbachmann/cel-js';
import type { Pod } from '../../../kube/types';
import type { Amounts, NodeInfo, Snapshot } from '../types';
import { requestsOf } from './podRequests';

/** The only file that knows the CEL library: what an expression sees, and what keeps it from running for long. */

/** For one search: a node's score, or why there is none. */
export type Program = (pod: Pod, snapshot: Snapshot) => (node: NodeInfo) => number | string;

export interface Mistake {
  /** `1:7: No such key: lables`. */
  readonly message: string;
  /** In characters of the source. */
  readonly start: number;
  readonly end: number;
}

export function compile(source: string): Program | Mistake {
  try {
    const run = environment.parse(source);
    refuseUnbounded(run.ast);
    const { error, type = '' } = run.check();
    if (error !== undefined) throw error;
    if (type !== 'int' && type !== 'dyn') throw wrong(`${NO_INT}, not ${type}`, run.ast);
    return (pod, snapshot) => scorerOf(source, run, variablesOf(pod, snapshot));
  } catch (error) {
    return mistakeOf(source, error);
  }
}

const NO_INT = 'must evaluate to int';

/** In the form of the library's own errors. */
function wrong(summary: string, { start, end }: ASTNode): Error {
  return Object.assign(new Error(summary), { summary, range: { start, end } });
}

function mistakeOf(source: string, error: unknown): Mistake {
  // Other errors are worded by the engine, and so differently in each.
  const { summary = 'cannot be evaluated', range = { start: 0, end: source.length } } = error as {
    readonly summary?: string;
    readonly range?: Omit<Mistake, 'message'>;
  };
  const lines = source.slice(0, range.start).split('\n');
  return { ...range, message: `${lines.length}:${(lines.at(-1)?.length ?? 0) + 1}: ${summary}` };
}

/** The library tells types apart by their classes. */
class CelPod {}
class CelNode {}
const NAMED = { name: 'string', labels: 'map<string, string>', annotations: 'map<string, string>' };
const AMOUNTS = 'map<string, int>';

const environment = new Environment({ enableOptionalTypes: true, limits: { maxDepth: 64 } })
  .registerType('Pod', {
    ctor: CelPod,
    fields: {
      ...NAMED,
      namespace: 'string',
      nodeName: 'string',
      priority: 'int',
      requests: AMOUNTS,
    },
  })
  .registerType('Node', {
    ctor: CelNode,
    fields: { ...NAMED, allocatable: AMOUNTS, requested: AMOUNTS, pods: 'list<Pod>' },
  })
  .registerVariable('pod', 'Pod')
  .registerVariable('node', 'Node')
  .registerVariable('pods', 'list<Pod>')
  .registerVariable('nodes', 'map<string, Node>')
  .registerFunction('min(int, int): int', (a: bigint, b: bigint) => (a < b ? a : b))
  .registerFunction('max(int, int): int', (a: bigint, b: bigint) => (a > b ? a : b))
  .registerFunction('meter(ast): int', () => ({
    typeCheck: (checker: { getType(name: string): unknown }) => checker.getType('int'),
    evaluate: meter,
  }));

function namedOf({ name, labels = {}, annotations = {} }: Partial<Pod['metadata']> = {}) {
  return {
    name,
    labels: new Map(Object.entries(labels)),
    annotations: new Map(Object.entries(annotations)),
  };
}

function integersOf(amounts: Amounts): Map<string, bigint> {
  const all = Object.entries({ cpu: 0, memory: 0, ...amounts });
  return new Map(all.map(([name, amount]) => [name, BigInt(amount)]));
}

function podOf(pod: Pod, nodeName: string): CelPod {
  return Object.assign(new CelPod(), namedOf(pod.metadata), {
    namespace: pod.metadata.namespace ?? '',
    nodeName,
    priority: BigInt(pod.spec.priority ?? 0),
    requests: integersOf(requestsOf(pod).requests),
  });
}

const seen = new WeakMap<NodeInfo, { readonly pods: readonly CelPod[] }>();

function nodeOf(info: NodeInfo) {
  const node =
    seen.get(info) ??
    Object.assign(new CelNode(), namedOf(info.node?.metadata), {
      allocatable: integersOf(info.allocatable),
      requested: integersOf(info.requested),
      pods: info.pods.map((pod) => podOf(pod, info.name)),
    });
  seen.set(info, node);
  return node;
}

/** The whole cluster is gone through only for an expression that looks at it. */
function variablesOf(pod: Pod, snapshot: Snapshot) {
  const all = () => [...snapshot.nodes.values()].filter(({ node }) => node !== null);
  let nodes: Map<string, CelNode> | undefined;
  let pods: CelPod[] | undefined;
  return {
    pod: podOf(pod, ''),
    get nodes() {
      nodes ??= new Map(all().map((info) => [info.name, nodeOf(info)]));
      return nodes;
    },
    get pods() {
      pods ??= all().flatMap((info) => nodeOf(info).pods);
      return pods;
    },
  };
}

/** Steps. The larger is what the API server allows one expression (apiserver apis/cel, PerCallLimit). */
const LIMIT = { node: 100_000, pod: 1_000_000 };
/** cel-go's words. */
const EXCEEDED = new Error('operation cancelled: actual cost limit exceeded');
/** `exists` and `||` pass over errors, and making one takes as long as so many steps. */
const ERROR_COST = 50;
let stepsLeft = 0;
/** Whose operand is being worked out. */
let above: ASTNode;

function scorerOf(source: string, run: ParseResult, variables: object) {
  let left = LIMIT.pod;
  return (node: NodeInfo): number | string => {
    const granted = Math.min(left, LIMIT.node);
    stepsLeft = granted;
    above = run.ast;
    let result: number | string;
    try {
      const value = run(Object.assign(variables, { node: nodeOf(node) }));
      result = typeof value === 'bigint' ? Number(value) : NO_INT;
    } catch (error) {
      result = mistakeOf(source, error).message;
    }
    left -= granted - stepsLeft;
    return stepsLeft < 0 ? EXCEEDED.message : result;
  };
}

/** They only hand their operands on. */
const MACROS = [
  'has',
  'all',
  'exists',
  'exists_one',
  'map',
  'filter',
  'bind',
  'orValue',
  'hasValue',
];
/** Their time grows with the size of their operands and no faster, unlike that of `matches` and `join`. */
const FUNCTIONS =
  'size int double string min max contains startsWith endsWith indexOf lastIndexOf substring split trim lowerAscii upperAscii'.split(
    ' ',
  );
const READING = new Set(['==', '!=', '<', '<=', '>', '>=', '+', 'in']);

function calledBy(node: ASTNode): string {
  return node.op === 'call' || node.op === 'rcall' ? node.args[0] : '';
}

function refuseUnbounded(node: ASTNode): void {
  const called = calledBy(node);
  if (called !== '' && !MACROS.includes(called) && !FUNCTIONS.includes(called))
    throw wrong(`undeclared reference to '${called}'`, node);
  // The type of `{a: a}` is twice as long as that of `a`, and is worked out before any step is counted.
  if (node.op === 'map' && node.args.some(([key]) => key.op !== 'value'))
    throw wrong('keys of a map must be literals', node);
  if (node.op === 'value') return;
  for (const below of [node.args].flat(3)) if (typeof below !== 'string') refuseUnbounded(below);
}

function spend(steps: number): void {
  stepsLeft -= steps;
  if (stepsLeft < 0) throw EXCEEDED;
}

/** For reading a value to its ends; with `isDeep` false, for no more than counting what it holds. */
function spendOn(value: unknown, isDeep: boolean): void {
  if (typeof value === 'string') spend(value.length >> 3);
  if (typeof value !== 'object' || value === null || !isDeep) return;
  for (const part of value instanceof Map ? value.values() : Object.values(value)) {
    spend(1);
    spendOn(part, true);
  }
}

interface Evaluator {
  run(node: ASTNode, scope: unknown): unknown;
}

/** The library has no cost limit. But it hands a macro its evaluator, whose `run` each step passes. */
function meter(evaluator: Evaluator): void {
  const run = evaluator.run.bind(evaluator);
  evaluator.run = (node, scope) => {
    spend(1);
    const user = above;
    above = node;
    try {
      const value = run(node, scope);
      if (READING.has(user.op)) spendOn(value, true);
      else if (FUNCTIONS.includes(calledBy(user))) spendOn(value, false);
      return value;
    } catch (error) {
      stepsLeft -= ERROR_COST;
      throw error;
    } finally {
      above = user;
    }
  };
}
environment.evaluate('meter(0)');
