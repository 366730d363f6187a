/**
 * Commands that inspect containers (kubectl pkg/cmd/top, logs, exec, attach, portforward). Usage is
 * measured if the cluster has a metrics server. Simulated containers print and run nothing, so only
 * errors raised before a kubelet is reached match a real cluster.
 */

import { formatLabelSelector } from '../../apiserver/kinds/columns';
import { buildApiPath, getObjectKey } from '../../kube/api';
import { METRICS_API_VERSION, type PodMetrics } from '../../kube/autoscalers';
import { toMilliValue, toWholeUnits } from '../../kube/quantity';
import { parseTime } from '../../kube/time';
import type { Deployment, KubeList, Node, Pod } from '../../kube/types';
import { formatGoDuration } from '../../kubelet/containerStart';
import { createRequestError } from '../errors';
import {
  type FlagSpecs,
  failNotModeled,
  fatal,
  type KubectlCommand,
  type Program,
  type Shell,
  sendRequest,
  sendRequestOrFail,
} from './program';
import { fetchObjects, formatTable, resolveTargets } from './resources';
import { failUsage } from './writeHelpers';

const PODS = { apiVersion: 'v1', resource: 'pods' };

interface ResourceUsage {
  readonly cpu: number;
  readonly memory: number;
}
const parseUsage = (usage: Readonly<Record<string, string | undefined>> = {}): ResourceUsage => ({
  cpu: toMilliValue(usage.cpu),
  memory: toWholeUnits(usage.memory),
});
const sumUsage = (usages: readonly ResourceUsage[]): ResourceUsage => ({
  cpu: usages.reduce((sum, usage) => sum + usage.cpu, 0),
  memory: usages.reduce((sum, usage) => sum + usage.memory, 0),
});
const formatUsageCells = ({ cpu, memory }: ResourceUsage) =>
  [`${cpu}m`, `${Math.floor(memory / 2 ** 20)}Mi`] as const;

/** Fetches the metrics of a resource, and the objects that they should cover. */
function* fetchMetrics<Sample>(shell: Shell, resource: 'pods' | 'nodes', namespace?: string) {
  const [name, extraArg] = shell.args;
  if (extraArg !== undefined)
    failUsage(`top ${resource.slice(0, -1)}`, `${resource.slice(0, -1)} [NAME | -l label]`);
  if (name === '') fatal('resource name may not be empty');
  if (!['', 'cpu', 'memory'].includes(shell.getString('sort-by')))
    fatal('--sort-by accepts only cpu or memory');
  if (name !== undefined && shell.getString('selector') !== '')
    fatal('only one of NAME or --selector can be provided');
  const { groups } = yield* sendRequestOrFail<{ groups: { name: string }[] }>(shell, {
    method: 'GET',
    path: '/apis',
  });
  if (!groups.some((group) => METRICS_API_VERSION.startsWith(`${group.name}/`)))
    fatal('Metrics API not available');
  function* read<T>(apiVersion: string): Program<readonly T[]> {
    const path = buildApiPath({ apiVersion, resource }, { namespace });
    if (name !== undefined)
      return [
        yield* sendRequestOrFail<T>(shell, {
          method: 'GET',
          path: `${path}/${encodeURIComponent(name)}`,
        }),
      ];
    const query = `labelSelector=${encodeURIComponent(shell.getString('selector'))}`;
    return (yield* sendRequestOrFail<{ items: T[] }>(shell, {
      method: 'GET',
      path: `${path}?${query}`,
    })).items;
  }
  const samples = yield* read<Sample>(METRICS_API_VERSION);
  // Pods are fetched only to explain why there are no metrics.
  const hasPodSamples = resource === 'pods' && samples.length > 0;
  return { samples, objects: hasPodSamples ? [] : yield* read<Pod | Node>('v1') };
}

/**
 * Sorts descending by the `--sort-by` resource; otherwise keeps the server's order, which is by
 * name.
 */
function sortByUsage<T extends { readonly use: ResourceUsage }>(
  shell: Shell,
  items: readonly T[],
): T[] {
  const sortBy = shell.getString('sort-by');
  return items.toSorted((a, b) =>
    sortBy === 'cpu' || sortBy === 'memory' ? b.use[sortBy] - a.use[sortBy] : 0,
  );
}

/** `top` pads its last column, too. */
function printUsageTable(
  shell: Shell,
  header: readonly string[],
  rows: readonly (readonly string[])[],
) {
  const tableRows = shell.getBool('no-headers') ? rows : [header, ...rows];
  shell.out(formatTable(tableRows.map((row) => [...row, ''])));
}

function* topNodes(shell: Shell): Program {
  type Sample = Pick<Node, 'metadata'> & { readonly usage: Record<string, string> };
  const { objects, samples } = yield* fetchMetrics<Sample>(shell, 'nodes');
  if (samples.length === 0) fatal('metrics not available yet');
  const nodes = new Map(objects.map((node) => [node.metadata.name, node as Node]));
  const usages = samples.map(({ metadata: { name }, usage }) => ({ name, use: parseUsage(usage) }));
  const rows = sortByUsage(shell, usages).map(({ name, use }) => {
    const available = parseUsage(
      nodes.get(name)?.status?.[shell.getBool('show-capacity') ? 'capacity' : 'allocatable'],
    );
    nodes.delete(name);
    const formatPercent = (resource: keyof ResourceUsage) =>
      `${available[resource] && Math.floor((use[resource] / available[resource]) * 100)}%`;
    const [cpu, memory] = formatUsageCells(use);
    return [name, cpu, formatPercent('cpu'), memory, formatPercent('memory')];
  });
  const unknownRows = [...nodes.keys()].map((name) => [
    name,
    ...Array<string>(4).fill('<unknown>'),
  ]);
  printUsageTable(
    shell,
    ['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'],
    [...rows, ...unknownRows],
  );
}

function* topPods(shell: Shell): Program {
  const [isAllNamespaces, showsContainers] = [
    shell.getBool('all-namespaces'),
    shell.getBool('containers'),
  ];
  const { objects, samples } = yield* fetchMetrics<PodMetrics>(
    shell,
    'pods',
    isAllNamespaces ? undefined : shell.namespace,
  );
  for (const { metadata } of objects) {
    const age = Math.round(shell.now() * 1_000) - parseTime(metadata.creationTimestamp);
    if (age > 120_000_000)
      fatal(
        `Metrics not available for pod ${getObjectKey({ metadata })}, age: ${formatGoDuration(age)}`,
      );
  }
  if (objects.length > 0) fatal('metrics not available yet');
  if (samples.length === 0)
    return shell.err(
      `No resources found${isAllNamespaces ? '' : ` in ${shell.namespace} namespace.`}\n`,
    );
  const pods = samples.map(({ metadata, containers }) => {
    const parts = containers.map(({ name, usage }) => ({ name, use: parseUsage(usage) }));
    return { metadata, parts, use: sumUsage(parts.map(({ use }) => use)) };
  });
  const rows = sortByUsage(shell, pods).flatMap(({ metadata: { name, namespace }, parts, use }) => {
    const leadingCells = isAllNamespaces ? [namespace, name] : [name];
    return showsContainers
      ? sortByUsage(shell, parts).map((part) => [
          ...leadingCells,
          part.name,
          ...formatUsageCells(part.use),
        ])
      : [[...leadingCells, ...formatUsageCells(use)]];
  });
  const names = [
    ...(isAllNamespaces ? ['NAMESPACE'] : []),
    ...(showsContainers ? ['POD'] : []),
    'NAME',
  ];
  const toSummaryRow = (cells: readonly string[]) => [...names.map(() => ''), ...cells];
  if (shell.getBool('sum'))
    rows.push(
      toSummaryRow(['________', '________']),
      toSummaryRow(formatUsageCells(sumUsage(pods.map(({ use }) => use)))),
    );
  printUsageTable(shell, [...names, 'CPU(cores)', 'MEMORY(bytes)'], rows);
}

/**
 * Resolves a pod by name, or picks one of a workload's or Service's pods, preferring a running one.
 */
function* resolvePod(
  shell: Shell,
  podArg: string,
  operation = 'attach to',
  fail: Shell['fail'] = fatal,
): Program<Pod> {
  const targets = yield* resolveTargets(shell, podArg.includes('/') ? [podArg] : ['pods', podArg]);
  if (podArg === '') fatal('resource name may not be empty');
  const [info] = yield* fetchObjects({ ...shell, fail }, targets);
  if (info === undefined) return fatal('no objects passed');
  if (info.kind.kind === 'Pod') return info.object as Pod;
  const { selector } = (info.object as Partial<Deployment>).spec ?? {};
  const text = formatLabelSelector(
    info.kind.kind === 'Service' ? { matchLabels: Object(selector) } : selector,
  );
  const type = `*v1.${info.kind.kind}`;
  const reason =
    info.kind.kind === 'Service'
      ? `invalid service '${info.name}': Service is defined without a selector`
      : `selector for ${type} not implemented`;
  if (selector === undefined || text === '') fatal(`cannot ${operation} ${type}: ${reason}`);
  const pods = yield* listPods(shell, text);
  const rank = ({ spec, status }: Pod) =>
    Number(!spec.nodeName) + Number(status.phase !== 'Running');
  const age = ({ metadata }: Pod) => parseTime(metadata.creationTimestamp);
  return (
    pods.toSorted((a, b) => rank(a) - rank(b) || age(a) - age(b))[0] ??
    fatal(`${podArg} has no pod`)
  );
}

function* listPods(shell: Shell, selector: string): Program<readonly Pod[]> {
  const path = `${buildApiPath(PODS, { namespace: shell.namespace })}?labelSelector=${encodeURIComponent(selector)}`;
  return (yield* sendRequestOrFail<KubeList<Pod>>(shell, { method: 'GET', path })).items;
}

function getContainerNames({ spec }: Pod): string[] {
  return [...spec.containers, ...(spec.initContainers ?? [])].map(({ name }) => name);
}

/**
 * Requests a pod subresource. The server authorizes it and responds for an unscheduled pod;
 * anything that a kubelet would serve returns 404.
 */
function* requestSubresource(
  shell: Shell,
  { metadata: { namespace, name } }: Pod,
  subresource: string,
  feature: string,
  hint: string,
): Program {
  const response = yield* sendRequest(shell, {
    method: subresource === 'log' ? 'GET' : 'POST',
    path: buildApiPath(PODS, { namespace, name, sub: subresource }),
  });
  if (response.code === 404) failNotModeled(feature, hint);
  if (response.error !== '') fatal(createRequestError(response));
}

function* runLogs(shell: Shell): Program {
  const [podArg, container = shell.getString('container'), extraArg] = shell.args;
  const selector = shell.getString('selector');
  if (extraArg !== undefined || (podArg === undefined && selector === ''))
    failUsage(
      'logs',
      "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command",
    );
  if (podArg !== undefined && selector !== '')
    failUsage('logs', 'only a selector (-l) or a POD name is allowed');
  const fail: Shell['fail'] = (error) =>
    fatal(
      typeof error !== 'string' && error.status?.code === 404
        ? `error from server (NotFound): ${error.status.message} in namespace "${shell.namespace}"`
        : error,
    );
  const pods =
    podArg === undefined
      ? yield* listPods(shell, selector)
      : [yield* resolvePod(shell, podArg, 'get the logs from', fail)];
  if (pods.length === 0) shell.err(`No resources found in ${shell.namespace} namespace.\n`);
  for (const pod of pods) {
    const { name } = pod.metadata;
    if (container !== '' && !getContainerNames(pod).includes(container))
      fatal(`container ${container} is not valid for pod ${name}`);
    yield* requestSubresource(
      shell,
      pod,
      'log',
      'what containers print',
      `kubectl describe pod ${name} tells how they have fared`,
    );
  }
}

function* runExecOrAttach(shell: Shell, subresource: 'exec' | 'attach'): Program {
  const [podArg, extraArg] = shell.args;
  if (subresource === 'exec' && extraArg !== undefined)
    failUsage(
      'exec',
      'exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead',
    );
  if (podArg === undefined)
    return fatal(
      subresource === 'exec'
        ? 'pod, type/name or --filename must be specified'
        : 'at least 1 argument is required for attach',
    );
  if (subresource === 'exec' && shell.argsAfterDash.length === 0)
    fatal('you must specify at least one command for the container');
  const pod = yield* resolvePod(shell, extraArg === undefined ? podArg : `${podArg}/${extraArg}`);
  const [{ phase }, container] = [pod.status, shell.getString('container')];
  if (phase === 'Succeeded' || phase === 'Failed')
    fatal(
      `cannot ${subresource === 'exec' ? 'exec into' : 'attach'} a container in a completed pod; current phase is ${phase}`,
    );
  if (container !== '' && !getContainerNames(pod).includes(container))
    fatal(`container ${container} not found in pod ${pod.metadata.name}`);
  // Skip the prompt notice when the command will end as not modeled.
  if (subresource === 'attach' && !pod.spec.nodeName && !shell.getBool('quiet'))
    shell.err(
      "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\nIf you don't see a command prompt, try pressing enter.\n",
    );
  yield* requestSubresource(shell, pod, subresource, 'a way into containers', 'they run no shell');
}

function* runPortForward(shell: Shell): Program {
  const [podArg = '', port] = shell.args;
  if (port === undefined)
    failUsage('port-forward', 'TYPE/NAME and list of ports are required for port-forward');
  const pod = yield* resolvePod(shell, podArg);
  if (pod.status.phase !== 'Running')
    fatal(`unable to forward port because pod is not running. Current status=${pod.status.phase}`);
  yield* requestSubresource(
    shell,
    pod,
    'portforward',
    'forwarding a port',
    'no connection leaves this page',
  );
}

const TOP_FLAGS: FlagSpecs = { 'selector,l': 'text', 'sort-by': 'text', 'no-headers': 'switch' };
const SESSION_FLAGS: FlagSpecs = {
  'container,c': 'text',
  'stdin,i': 'switch',
  'tty,t': 'switch',
  'quiet,q': 'switch',
};

export const CONTAINER_COMMANDS: readonly KubectlCommand[] = [
  {
    name: 'top pod',
    impliedKind: 'pod',
    aliases: ['top pods', 'top po'],
    description: 'Show what pods use; needs a metrics server',
    usage: '[NAME | -l SELECTOR]',
    flags: { ...TOP_FLAGS, 'all-namespaces,A': 'switch', containers: 'switch', sum: 'switch' },
    unmodeledFlags: ['field-selector', 'show-swap', 'use-protocol-buffers'],
    run: topPods,
  },
  {
    name: 'top node',
    impliedKind: 'node',
    aliases: ['top nodes', 'top no'],
    description: 'Show what nodes use; needs a metrics server',
    usage: '[NAME | -l SELECTOR]',
    flags: { ...TOP_FLAGS, 'show-capacity': 'switch' },
    unmodeledFlags: ['show-swap', 'use-protocol-buffers'],
    run: topNodes,
  },
  {
    name: 'logs',
    impliedKind: 'pod',
    description: 'Ask for the log of a container; those of the model print nothing',
    usage: 'POD|TYPE/NAME [-c CONTAINER]',
    // These flags are accepted because they have no effect on an empty log, and logs are always
    // empty.
    flags: {
      ...{ 'container,c': 'text', 'selector,l': 'text', 'follow,f': 'switch', tail: 'text' },
      ...{ 'previous,p': 'switch', since: 'text', timestamps: 'switch', prefix: 'switch' },
      'all-containers': 'switch',
    },
    unmodeledFlags: [
      'all-pods',
      'since-time',
      'limit-bytes',
      'ignore-errors',
      'max-log-requests',
      'pod-running-timeout',
    ],
    run: runLogs,
  },
  ...(['exec', 'attach'] as const).map(
    (name): KubectlCommand => ({
      name,
      impliedKind: 'pod',
      description: `Ask to ${name === 'exec' ? 'run a command in' : 'join'} a container; those of the model let nobody in`,
      usage: `POD|TYPE/NAME [-c CONTAINER]${name === 'exec' ? ' -- COMMAND' : ''}`,
      flags: SESSION_FLAGS,
      unmodeledFlags: ['filename', 'f', 'pod-running-timeout'],
      run: (shell) => runExecOrAttach(shell, name),
    }),
  ),
  {
    name: 'port-forward',
    impliedKind: 'pod',
    description: 'Ask for a port of a pod; those of the model cannot be reached',
    usage: 'POD|TYPE/NAME [LOCAL:]REMOTE',
    flags: {},
    unmodeledFlags: ['address', 'pod-running-timeout'],
    run: runPortForward,
  },
];
