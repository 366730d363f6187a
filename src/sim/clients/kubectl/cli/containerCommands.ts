/**
 * Commands that inspect containers. `top` (kubectl pkg/cmd/top) needs a metrics server.
 */

import { buildApiPath, getObjectKey } from '../../../kube/api/api';
import { METRICS_API_VERSION, type PodMetrics } from '../../../kube/api/autoscalers';
import { formatGoDuration } from '../../../kube/api/goDuration';
import { toMilliValue, toWholeUnits } from '../../../kube/api/quantity';
import { parseTime } from '../../../kube/api/time';
import type { Node, Pod } from '../../../kube/api/types';
import { LOGS_COMMAND } from './logsCommand';
import {
  type FlagSpecs,
  fatal,
  type KubectlCommand,
  type Program,
  type Shell,
  sendRequestOrFail,
} from './program';
import { formatTable } from './resources';
import { SESSION_COMMANDS } from './sessionCommands';
import { TUNNEL_COMMANDS } from './tunnelCommands';
import { failUsage } from './writeHelpers';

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

const TOP_FLAGS: FlagSpecs = { 'selector,l': 'text', 'sort-by': 'text', 'no-headers': 'switch' };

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
  LOGS_COMMAND,
  ...SESSION_COMMANDS,
  ...TUNNEL_COMMANDS,
];
