/** The variables and functions available to a CEL scoring expression. */

import {
  type ASTNode,
  COST_LIMIT_ERROR,
  createCelError,
  createMeteredEnvironment,
  evaluateWithBudget,
  getCalledFunctionName,
  MACROS,
  type ParseResult,
  PER_CALL_COST_LIMIT,
  walkNodes,
} from '../../../kube/api/cel/meteredCel';
import type { ResourceAmounts } from '../../../kube/api/helpers/podRequests';
import { getPodRequests } from '../../../kube/api/helpers/podRequests';
import type { Pod } from '../../../kube/api/types';
import type { NodeInfo, Snapshot } from '../types';

/** For one search, returns a function that gives a node's score or an error message. */
export type ScoreProgram = (pod: Pod, snapshot: Snapshot) => (node: NodeInfo) => number | string;

export interface ExpressionError {
  /** For example `1:7: No such key: lables`. */
  readonly message: string;
  /** Character offsets in the source. */
  readonly start: number;
  readonly end: number;
}

export function compileScoreExpression(source: string): ScoreProgram | ExpressionError {
  try {
    const parsed = environment.parse(source);
    for (const node of walkNodes(parsed.ast)) assertBoundedCost(node);
    const { error, type = '' } = parsed.check();
    if (error !== undefined) throw error;
    if (type !== 'int' && type !== 'dyn')
      throw createCelError(`${NOT_INT_MESSAGE}, not ${type}`, parsed.ast);
    return (pod, snapshot) => createScorer(source, parsed, createVariables(pod, snapshot));
  } catch (error) {
    return toExpressionError(source, error);
  }
}

const NOT_INT_MESSAGE = 'must evaluate to int';

function toExpressionError(source: string, error: unknown): ExpressionError {
  // Other errors get a fixed message, because their wording depends on the JavaScript engine.
  const { summary = 'cannot be evaluated', range = { start: 0, end: source.length } } = error as {
    readonly summary?: string;
    readonly range?: Omit<ExpressionError, 'message'>;
  };
  const lines = source.slice(0, range.start).split('\n');
  return { ...range, message: `${lines.length}:${(lines.at(-1)?.length ?? 0) + 1}: ${summary}` };
}

/** The library distinguishes types by their classes. */
class CelPod {}
class CelNode {}
const METADATA_FIELDS = {
  name: 'string',
  labels: 'map<string, string>',
  annotations: 'map<string, string>',
};
const AMOUNTS_TYPE = 'map<string, int>';

const environment = createMeteredEnvironment()
  .registerType('Pod', {
    ctor: CelPod,
    fields: {
      ...METADATA_FIELDS,
      namespace: 'string',
      nodeName: 'string',
      priority: 'int',
      requests: AMOUNTS_TYPE,
    },
  })
  .registerType('Node', {
    ctor: CelNode,
    fields: {
      ...METADATA_FIELDS,
      allocatable: AMOUNTS_TYPE,
      requested: AMOUNTS_TYPE,
      pods: 'list<Pod>',
    },
  })
  .registerVariable('pod', 'Pod')
  .registerVariable('node', 'Node')
  .registerVariable('pods', 'list<Pod>')
  .registerVariable('nodes', 'map<string, Node>')
  .registerFunction('min(int, int): int', (a: bigint, b: bigint) => (a < b ? a : b))
  .registerFunction('max(int, int): int', (a: bigint, b: bigint) => (a > b ? a : b));

function toMetadataFields({ name, labels = {}, annotations = {} }: Partial<Pod['metadata']> = {}) {
  return {
    name,
    labels: new Map(Object.entries(labels)),
    annotations: new Map(Object.entries(annotations)),
  };
}

function toCelIntegers(amounts: ResourceAmounts): Map<string, bigint> {
  const entries = Object.entries({ cpu: 0, memory: 0, ...amounts });
  return new Map(entries.map(([name, amount]) => [name, BigInt(amount)]));
}

function toCelPod(pod: Pod, nodeName: string): CelPod {
  return Object.assign(new CelPod(), toMetadataFields(pod.metadata), {
    namespace: pod.metadata.namespace ?? '',
    nodeName,
    priority: BigInt(pod.spec.priority ?? 0),
    requests: toCelIntegers(getPodRequests(pod).requests),
  });
}

const celNodeCache = new WeakMap<NodeInfo, { readonly pods: readonly CelPod[] }>();

function toCelNode(info: NodeInfo) {
  const node =
    celNodeCache.get(info) ??
    Object.assign(new CelNode(), toMetadataFields(info.node?.metadata), {
      allocatable: toCelIntegers(info.allocatable),
      requested: toCelIntegers(info.requested),
      pods: info.pods.map((pod) => toCelPod(pod, info.name)),
    });
  celNodeCache.set(info, node);
  return node;
}

/** Cluster-wide variables are computed only if the expression reads them. */
function createVariables(pod: Pod, snapshot: Snapshot) {
  const getNodeInfos = () => [...snapshot.nodes.values()].filter(({ node }) => node !== null);
  let nodes: Map<string, CelNode> | undefined;
  let pods: CelPod[] | undefined;
  return {
    pod: toCelPod(pod, ''),
    get nodes() {
      nodes ??= new Map(getNodeInfos().map((info) => [info.name, toCelNode(info)]));
      return nodes;
    },
    get pods() {
      pods ??= getNodeInfos().flatMap((info) => toCelNode(info).pods);
      return pods;
    },
  };
}

/** In evaluation steps. */
const COST_LIMITS = { node: 100_000, pod: PER_CALL_COST_LIMIT };

function createScorer(source: string, parsed: ParseResult, variables: object) {
  let remainingCost = COST_LIMITS.pod;
  return (node: NodeInfo): number | string => {
    Object.assign(variables, { node: toCelNode(node) });
    const { value, error, spent } = evaluateWithBudget(
      parsed,
      variables,
      Math.min(remainingCost, COST_LIMITS.node),
    );
    remainingCost -= spent;
    if (error === COST_LIMIT_ERROR) return COST_LIMIT_ERROR.message;
    if (error !== undefined) return toExpressionError(source, error).message;
    return typeof value === 'bigint' ? Number(value) : NOT_INT_MESSAGE;
  };
}

/** These functions run in linear time, unlike `matches` and `join`. */
const ALLOWED_FUNCTIONS =
  'size int double string min max contains startsWith endsWith indexOf lastIndexOf substring split trim lowerAscii upperAscii'.split(
    ' ',
  );

function assertBoundedCost(node: ASTNode): void {
  const called = getCalledFunctionName(node);
  if (called !== '' && !MACROS.includes(called) && !ALLOWED_FUNCTIONS.includes(called))
    throw createCelError(`undeclared reference to '${called}'`, node);
  // The type of `{a: a}` is twice as long as that of `a`, and is computed before any step is
  // counted.
  if (node.op === 'map' && node.args.some(([key]) => key.op !== 'value'))
    throw createCelError('keys of a map must be literals', node);
}
