import type { Pod } from '../../../kube/types';
import {
  type ASTNode,
  calledBy,
  EXCEEDED,
  evaluated,
  MACROS,
  meteredEnvironment,
  nodesOf,
  type ParseResult,
  PER_CALL,
  wrong,
} from '../../meteredCel';
import type { Amounts, NodeInfo, Snapshot } from '../types';
import { requestsOf } from './podRequests';

/** What a scoring expression sees, and what it may call. */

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
    for (const node of nodesOf(run.ast)) refuseUnbounded(node);
    const { error, type = '' } = run.check();
    if (error !== undefined) throw error;
    if (type !== 'int' && type !== 'dyn') throw wrong(`${NO_INT}, not ${type}`, run.ast);
    return (pod, snapshot) => scorerOf(source, run, variablesOf(pod, snapshot));
  } catch (error) {
    return mistakeOf(source, error);
  }
}

const NO_INT = 'must evaluate to int';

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

const environment = meteredEnvironment()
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
  .registerFunction('max(int, int): int', (a: bigint, b: bigint) => (a > b ? a : b));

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

/** Steps. */
const LIMIT = { node: 100_000, pod: PER_CALL };

function scorerOf(source: string, run: ParseResult, variables: object) {
  let left = LIMIT.pod;
  return (node: NodeInfo): number | string => {
    Object.assign(variables, { node: nodeOf(node) });
    const { value, error, spent } = evaluated(run, variables, Math.min(left, LIMIT.node));
    left -= spent;
    if (error === EXCEEDED) return EXCEEDED.message;
    if (error !== undefined) return mistakeOf(source, error).message;
    return typeof value === 'bigint' ? Number(value) : NO_INT;
  };
}

/** Their time grows with the size of their operands and no faster, unlike that of `matches` and `join`. */
const FUNCTIONS =
  'size int double string min max contains startsWith endsWith indexOf lastIndexOf substring split trim lowerAscii upperAscii'.split(
    ' ',
  );

function refuseUnbounded(node: ASTNode): void {
  const called = calledBy(node);
  if (called !== '' && !MACROS.includes(called) && !FUNCTIONS.includes(called))
    throw wrong(`undeclared reference to '${called}'`, node);
  // The type of `{a: a}` is twice as long as that of `a`, and is worked out before any step is counted.
  if (node.op === 'map' && node.args.some(([key]) => key.op !== 'value'))
    throw wrong('keys of a map must be literals', node);
}
