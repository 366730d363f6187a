import { keyOf, pathOf } from '../../../kube/api';
import { METRICS, type PodMetrics } from '../../../kube/autoscalers';
import { milliValueOf, unitsOf } from '../../../kube/quantity';
import { parseTime } from '../../../kube/time';
import type { Deployment, KubeList, Node, Pod } from '../../../kube/types';
import { selectorText } from '../../apiserver/kinds/columns';
import { goDuration } from '../../kubelet/sim/starting';
import { refusedWith } from '../sim/complaints';
import {
  attempt,
  type Flags,
  fatal,
  type KubectlCommand,
  must,
  notModelled,
  type Program,
  type Shell,
} from './program';
import { objectsOf, tabulated, targetsOf } from './resources';
import { misused } from './writes';

/**
 * What looks into containers (kubectl pkg/cmd/top, logs, exec, attach, portforward). Their use is measured where the
 * cluster has a metrics server. They print nothing and run nothing, so only what is refused before a kubelet is reached
 * is as in a real cluster.
 */

const PODS = { apiVersion: 'v1', resource: 'pods' };

interface Use {
  readonly cpu: number;
  readonly memory: number;
}
const useOf = (usage: Readonly<Record<string, string | undefined>> = {}): Use => ({
  cpu: milliValueOf(usage.cpu),
  memory: unitsOf(usage.memory),
});
const totalOf = (all: readonly Use[]): Use => ({
  cpu: all.reduce((sum, one) => sum + one.cpu, 0),
  memory: all.reduce((sum, one) => sum + one.memory, 0),
});
const cellsOf = ({ cpu, memory }: Use) => [`${cpu}m`, `${Math.floor(memory / 2 ** 20)}Mi`] as const;

/** The samples of a resource, and the objects that they should be of. */
function* sampled<Sample>(shell: Shell, resource: 'pods' | 'nodes', namespace?: string) {
  const [name, more] = shell.args;
  if (more !== undefined)
    misused(`top ${resource.slice(0, -1)}`, `${resource.slice(0, -1)} [NAME | -l label]`);
  if (name === '') fatal('resource name may not be empty');
  if (!['', 'cpu', 'memory'].includes(shell.text('sort-by')))
    fatal('--sort-by accepts only cpu or memory');
  if (name !== undefined && shell.text('selector') !== '')
    fatal('only one of NAME or --selector can be provided');
  const { groups } = yield* must<{ groups: { name: string }[] }>(shell, {
    method: 'GET',
    path: '/apis',
  });
  if (!groups.some((one) => METRICS.startsWith(`${one.name}/`))) fatal('Metrics API not available');
  function* read<T>(apiVersion: string): Program<readonly T[]> {
    const path = pathOf({ apiVersion, resource }, { namespace });
    if (name !== undefined)
      return [
        yield* must<T>(shell, { method: 'GET', path: `${path}/${encodeURIComponent(name)}` }),
      ];
    const query = `labelSelector=${encodeURIComponent(shell.text('selector'))}`;
    return (yield* must<{ items: T[] }>(shell, { method: 'GET', path: `${path}?${query}` })).items;
  }
  const samples = yield* read<Sample>(METRICS);
  // Pods themselves are asked for only to say why there are no samples.
  const isEnough = resource === 'pods' && samples.length > 0;
  return { samples, objects: isEnough ? [] : yield* read<Pod | Node>('v1') };
}

/** The most first, where `--sort-by` says of what; else as the server has them, which is by name. */
function ranked<T extends { readonly use: Use }>(shell: Shell, all: readonly T[]): T[] {
  const by = shell.text('sort-by');
  return all.toSorted((a, b) => (by === 'cpu' || by === 'memory' ? b.use[by] - a.use[by] : 0));
}

/** `top` pads its last column, too. */
function printUse(shell: Shell, head: readonly string[], rows: readonly (readonly string[])[]) {
  const all = shell.isOn('no-headers') ? rows : [head, ...rows];
  shell.out(tabulated(all.map((row) => [...row, ''])));
}

function* topNodes(shell: Shell): Program {
  type Sample = Pick<Node, 'metadata'> & { readonly usage: Record<string, string> };
  const { objects, samples } = yield* sampled<Sample>(shell, 'nodes');
  if (samples.length === 0) fatal('metrics not available yet');
  const nodes = new Map(objects.map((one) => [one.metadata.name, one as Node]));
  const uses = samples.map(({ metadata: { name }, usage }) => ({ name, use: useOf(usage) }));
  const rows = ranked(shell, uses).map(({ name, use }) => {
    const room = useOf(
      nodes.get(name)?.status?.[shell.isOn('show-capacity') ? 'capacity' : 'allocatable'],
    );
    nodes.delete(name);
    const share = (of: keyof Use) => `${room[of] && Math.floor((use[of] / room[of]) * 100)}%`;
    const [cpu, memory] = cellsOf(use);
    return [name, cpu, share('cpu'), memory, share('memory')];
  });
  const silent = [...nodes.keys()].map((name) => [name, ...Array<string>(4).fill('<unknown>')]);
  printUse(
    shell,
    ['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'],
    [...rows, ...silent],
  );
}

function* topPods(shell: Shell): Program {
  const [isEverywhere, isApart] = [shell.isOn('all-namespaces'), shell.isOn('containers')];
  const { objects, samples } = yield* sampled<PodMetrics>(
    shell,
    'pods',
    isEverywhere ? undefined : shell.namespace,
  );
  for (const { metadata } of objects) {
    const age = Math.round(shell.now() * 1_000) - parseTime(metadata.creationTimestamp);
    if (age > 120_000_000)
      fatal(`Metrics not available for pod ${keyOf({ metadata })}, age: ${goDuration(age)}`);
  }
  if (objects.length > 0) fatal('metrics not available yet');
  if (samples.length === 0)
    return shell.err(
      `No resources found${isEverywhere ? '' : ` in ${shell.namespace} namespace.`}\n`,
    );
  const pods = samples.map(({ metadata, containers }) => {
    const parts = containers.map(({ name, usage }) => ({ name, use: useOf(usage) }));
    return { metadata, parts, use: totalOf(parts.map(({ use }) => use)) };
  });
  const rows = ranked(shell, pods).flatMap(({ metadata: { name, namespace }, parts, use }) => {
    const lead = isEverywhere ? [namespace, name] : [name];
    return isApart
      ? ranked(shell, parts).map((part) => [...lead, part.name, ...cellsOf(part.use)])
      : [[...lead, ...cellsOf(use)]];
  });
  const names = [...(isEverywhere ? ['NAMESPACE'] : []), ...(isApart ? ['POD'] : []), 'NAME'];
  const under = (cells: readonly string[]) => [...names.map(() => ''), ...cells];
  if (shell.isOn('sum'))
    rows.push(under(['________', '________']), under(cellsOf(totalOf(pods.map(({ use }) => use)))));
  printUse(shell, [...names, 'CPU(cores)', 'MEMORY(bytes)'], rows);
}

/** The pod of that name, or one of the workload's or the Service's: a running one first. */
function* podCalled(
  shell: Shell,
  written: string,
  doing = 'attach to',
  fail: Shell['fail'] = fatal,
): Program<Pod> {
  const targets = yield* targetsOf(shell, written.includes('/') ? [written] : ['pods', written]);
  if (written === '') fatal('resource name may not be empty');
  const [found] = yield* objectsOf({ ...shell, fail }, targets);
  if (found === undefined) return fatal('no objects passed');
  if (found.kind.kind === 'Pod') return found.object as Pod;
  const { selector } = (found.object as Partial<Deployment>).spec ?? {};
  const text = selectorText(
    found.kind.kind === 'Service' ? { matchLabels: Object(selector) } : selector,
  );
  const type = `*v1.${found.kind.kind}`;
  const why =
    found.kind.kind === 'Service'
      ? `invalid service '${found.name}': Service is defined without a selector`
      : `selector for ${type} not implemented`;
  if (selector === undefined || text === '') fatal(`cannot ${doing} ${type}: ${why}`);
  const pods = yield* podsOf(shell, text);
  const rank = ({ spec, status }: Pod) =>
    Number(!spec.nodeName) + Number(status.phase !== 'Running');
  const age = ({ metadata }: Pod) => parseTime(metadata.creationTimestamp);
  return (
    pods.toSorted((a, b) => rank(a) - rank(b) || age(a) - age(b))[0] ??
    fatal(`${written} has no pod`)
  );
}

function* podsOf(shell: Shell, selector: string): Program<readonly Pod[]> {
  const path = `${pathOf(PODS, { namespace: shell.namespace })}?labelSelector=${encodeURIComponent(selector)}`;
  return (yield* must<KubeList<Pod>>(shell, { method: 'GET', path })).items;
}

function containerNames({ spec }: Pod): string[] {
  return [...spec.containers, ...(spec.initContainers ?? [])].map(({ name }) => name);
}

/** The server decides whether one may, and answers for a pod without a node; what a kubelet would serve it does not find. */
function* reach(
  shell: Shell,
  { metadata: { namespace, name } }: Pod,
  sub: string,
  what: string,
  instead: string,
): Program {
  const heard = yield* attempt(shell, {
    method: sub === 'log' ? 'GET' : 'POST',
    path: pathOf(PODS, { namespace, name, sub }),
  });
  if (heard.code === 404) notModelled(what, instead);
  if (heard.error !== '') fatal(refusedWith(heard));
}

function* logs(shell: Shell): Program {
  const [written, container = shell.text('container'), more] = shell.args;
  const selector = shell.text('selector');
  if (more !== undefined || (written === undefined && selector === ''))
    misused(
      'logs',
      "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command",
    );
  if (written !== undefined && selector !== '')
    misused('logs', 'only a selector (-l) or a POD name is allowed');
  const fail: Shell['fail'] = (fault) =>
    fatal(
      typeof fault !== 'string' && fault.status?.code === 404
        ? `error from server (NotFound): ${fault.status.message} in namespace "${shell.namespace}"`
        : fault,
    );
  const pods =
    written === undefined
      ? yield* podsOf(shell, selector)
      : [yield* podCalled(shell, written, 'get the logs from', fail)];
  if (pods.length === 0) shell.err(`No resources found in ${shell.namespace} namespace.\n`);
  for (const pod of pods) {
    const { name } = pod.metadata;
    if (container !== '' && !containerNames(pod).includes(container))
      fatal(`container ${container} is not valid for pod ${name}`);
    yield* reach(
      shell,
      pod,
      'log',
      'what containers print',
      `kubectl describe pod ${name} tells how they have fared`,
    );
  }
}

function* enter(shell: Shell, sub: 'exec' | 'attach'): Program {
  const [written, more] = shell.args;
  if (sub === 'exec' && more !== undefined)
    misused(
      'exec',
      'exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead',
    );
  if (written === undefined)
    return fatal(
      sub === 'exec'
        ? 'pod, type/name or --filename must be specified'
        : 'at least 1 argument is required for attach',
    );
  if (sub === 'exec' && shell.rest.length === 0)
    fatal('you must specify at least one command for the container');
  const pod = yield* podCalled(shell, more === undefined ? written : `${written}/${more}`);
  const [{ phase }, container] = [pod.status, shell.text('container')];
  if (phase === 'Succeeded' || phase === 'Failed')
    fatal(
      `cannot ${sub === 'exec' ? 'exec into' : 'attach'} a container in a completed pod; current phase is ${phase}`,
    );
  if (container !== '' && !containerNames(pod).includes(container))
    fatal(`container ${container} not found in pod ${pod.metadata.name}`);
  // Where it ends in "not modelled", no prompt is promised.
  if (sub === 'attach' && !pod.spec.nodeName && !shell.isOn('quiet'))
    shell.err(
      "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\nIf you don't see a command prompt, try pressing enter.\n",
    );
  yield* reach(shell, pod, sub, 'a way into containers', 'they run no shell');
}

function* forward(shell: Shell): Program {
  const [written = '', port] = shell.args;
  if (port === undefined)
    misused('port-forward', 'TYPE/NAME and list of ports are required for port-forward');
  const pod = yield* podCalled(shell, written);
  if (pod.status.phase !== 'Running')
    fatal(`unable to forward port because pod is not running. Current status=${pod.status.phase}`);
  yield* reach(shell, pod, 'portforward', 'forwarding a port', 'no connection leaves this page');
}

const TOP_FLAGS: Flags = { 'selector,l': 'text', 'sort-by': 'text', 'no-headers': 'switch' };
const SESSION_FLAGS: Flags = {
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
    about: 'Show what pods use; needs a metrics server',
    usage: '[NAME | -l SELECTOR]',
    flags: { ...TOP_FLAGS, 'all-namespaces,A': 'switch', containers: 'switch', sum: 'switch' },
    lacks: ['field-selector', 'show-swap', 'use-protocol-buffers'],
    run: topPods,
  },
  {
    name: 'top node',
    impliedKind: 'node',
    aliases: ['top nodes', 'top no'],
    about: 'Show what nodes use; needs a metrics server',
    usage: '[NAME | -l SELECTOR]',
    flags: { ...TOP_FLAGS, 'show-capacity': 'switch' },
    lacks: ['show-swap', 'use-protocol-buffers'],
    run: topNodes,
  },
  {
    name: 'logs',
    impliedKind: 'pod',
    about: 'Ask for the log of a container; those of the model print nothing',
    usage: 'POD|TYPE/NAME [-c CONTAINER]',
    // Each is true of a log that is empty, and no other is ever shown.
    flags: {
      ...{ 'container,c': 'text', 'selector,l': 'text', 'follow,f': 'switch', tail: 'text' },
      ...{ 'previous,p': 'switch', since: 'text', timestamps: 'switch', prefix: 'switch' },
      'all-containers': 'switch',
    },
    lacks: [
      'all-pods',
      'since-time',
      'limit-bytes',
      'ignore-errors',
      'max-log-requests',
      'pod-running-timeout',
    ],
    run: logs,
  },
  ...(['exec', 'attach'] as const).map(
    (name): KubectlCommand => ({
      name,
      impliedKind: 'pod',
      about: `Ask to ${name === 'exec' ? 'run a command in' : 'join'} a container; those of the model let nobody in`,
      usage: `POD|TYPE/NAME [-c CONTAINER]${name === 'exec' ? ' -- COMMAND' : ''}`,
      flags: SESSION_FLAGS,
      lacks: ['filename', 'f', 'pod-running-timeout'],
      run: (shell) => enter(shell, name),
    }),
  ),
  {
    name: 'port-forward',
    impliedKind: 'pod',
    about: 'Ask for a port of a pod; those of the model cannot be reached',
    usage: 'POD|TYPE/NAME [LOCAL:]REMOTE',
    flags: {},
    lacks: ['address', 'pod-running-timeout'],
    run: forward,
  },
];
