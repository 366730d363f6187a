/** `crictl`, which asks containerd and so works without the API server (cri-tools cmd/crictl). */

import { getOwn } from '../../../base/kernel/json';
import { openStream, randomUint32 } from '../../../base/kernel/random';
import type { Micros } from '../../../base/kernel/types';
import { hasMatch } from '../../../base/text/re2';
import { TemplateError } from '../../../base/text/templateRun';
import { formatYaml } from '../../../base/text/yamlWriter';
import { parseGoTemplate } from '../../../clients/kubectl/cli/goTemplate';
import type { Program } from '../../../clients/kubectl/cli/program';
import { formatTable } from '../../../clients/kubectl/cli/resources';
import { formatMicroTime, parseTime } from '../../../kube/api/time';
import { isRunning } from '../../../nodes/host/containerd';
import type { KubeletState, RuntimeContainer, RuntimePod } from '../../../nodes/host/kubeletTypes';
import { getMainProcess } from '../../../nodes/host/processTable';
import { readContainerLog } from '../../../nodes/kubelet/runtime/containerLogs';
import { parseCount } from '../../../nodes/shell/commands/filter';
import { type Options, parseDuration, parseOptions } from '../../../nodes/shell/commands/options';
import { UnsimulatedError } from '../../../nodes/shell/limits';
import { compilePattern } from '../../../nodes/shell/patterns';
import { checkRuntimeEndpoint } from '../../os/runtimeEndpoint';
import { CRICTL_CONFIG_PATH } from '../../os/systemFiles';
import { changeOwnNode, getHostMounts, listContainers, readOwnNode } from '../../tool/nodeState';
import { getRunTime, pauseFollowing, type Tool, type ToolIo } from '../../tool/tool';
import { isNotice } from '../notices';
import { KUBELET_ENVIRONMENT } from '../podKubectl';

const SOCKET = '/run/containerd/containerd.sock';

class FatalMessage extends Error {}

interface Request extends Options {
  readonly io: ToolIo;
  readonly node: KubeletState;
  readonly now: Micros;
}

function deriveId(name: string): string {
  const words = Array.from({ length: 8 }, (_, i) => randomUint32(0, openStream(name), i));
  return words.map((word) => word.toString(16).padStart(8, '0')).join('');
}

const getSandboxId = ({ uid, sandbox }: RuntimePod) => deriveId(`${uid}/${sandbox?.since}`);

function listSandboxes({ machine }: KubeletState) {
  return [...machine.pods.values()]
    .flatMap((pod) => (pod.sandbox ? { ...pod, ...pod.sandbox, id: getSandboxId(pod) } : []))
    .sort((a, b) => b.since - a.since);
}

/** docker/go-units, HumanDuration. */
function formatAge(age: Micros): string {
  const seconds = Math.floor(age / 1e6);
  const [minutes, hours] = [Math.floor(seconds / 60), Math.round(seconds / 3_600)];
  if (seconds < 2) return seconds < 1 ? 'Less than a second ago' : '1 second ago';
  if (minutes < 2) return minutes < 1 ? `${seconds} seconds ago` : 'About a minute ago';
  if (hours < 2) return minutes < 60 ? `${minutes} minutes ago` : 'About an hour ago';
  return hours < 48 ? `${hours} hours ago` : `${Math.floor(hours / 24)} days ago`;
}

function matches({ get }: Request, option: string, text: string): boolean {
  const charge = () => {};
  return hasMatch(compilePattern(get(option) ?? '', charge), text, charge);
}

/** Prints the rows, or with `-q` the full IDs in the column `idColumn`. */
function printRows({ io, has }: Request, heading: string, all: string[][], idColumn = 0): void {
  const rows = has('l') ? all.slice(0, 1) : all;
  const shorten = (cell: string) =>
    /^[\da-f]{64}$/.test(cell) && !has('no-trunc') ? cell.slice(0, 13) : cell;
  if (has('q')) io.out(rows.map((row) => `${row[idColumn]}\n`).join(''));
  else io.out(formatTable([heading.split(','), ...rows.map((row) => row.map(shorten))], 3, 20));
}

/** pkg/kubelet/kuberuntime/labels.go. */
function getLabels(
  container: string,
  { name, namespace, uid }: RuntimePod,
): Record<string, string> {
  return {
    'io.kubernetes.container.name': container,
    'io.kubernetes.pod.name': name,
    'io.kubernetes.pod.namespace': namespace,
    'io.kubernetes.pod.uid': uid,
  };
}

function printContainers(request: Request): void {
  const { node, now, has, get } = request;
  const wanted = get('s')?.toLowerCase() ?? (has('a') || has('l') ? '' : 'running');
  if (!/^(|created|running|exited|unknown)$/.test(wanted))
    throw new FatalMessage('--state should be one of created, running, exited or unknown');
  const getState = (container: RuntimeContainer) =>
    isRunning(container, now) ? 'Running' : 'Exited';
  const shown = listContainers(node).filter((container) => {
    const { id, name, pod } = container;
    const labels = Object.entries(getLabels(name, pod)).map((pair) => pair.join('='));
    return (
      getState(container).toLowerCase().startsWith(wanted) &&
      id.startsWith(get('id') ?? '') &&
      getSandboxId(pod).startsWith(get('p') ?? '') &&
      matches(request, 'name', name) &&
      matches(request, 'namespace', pod.namespace) &&
      request.getAll('label').every((label) => labels.includes(label))
    );
  });
  if ((get('o') ?? 'table') === 'table') {
    const rows = shown.map((container) => {
      const { id, image, startedAt, name, restarts, pod } = container;
      const cells = [id, deriveId(image), formatAge(now - startedAt), getState(container), name];
      return [...cells, `${restarts}`, getSandboxId(pod), pod.name, pod.namespace];
    });
    printRows(request, 'CONTAINER,IMAGE,CREATED,STATE,NAME,ATTEMPT,POD ID,POD,NAMESPACE', rows);
    return;
  }
  const containers = (has('l') ? shown.slice(0, 1) : shown).map((container) => ({
    createdAt: `${node.epoch + container.startedAt}000`,
    id: container.id,
    image: { image: `sha256:${deriveId(container.image)}`, userSpecifiedImage: container.image },
    labels: getLabels(container.name, container.pod),
    metadata: { attempt: container.restarts, name: container.name },
    podSandboxId: getSandboxId(container.pod),
    state: `CONTAINER_${getState(container).toUpperCase()}`,
  }));
  printObject(request, { containers });
}

function printObject({ io, get }: Request, object: object): void {
  const format = get('o') ?? 'json';
  if (format === 'json') io.out(`${JSON.stringify(object, null, 2)}\n`);
  else if (format === 'yaml') io.out(formatYaml(object));
  else if (format === 'go-template') {
    const render = parseGoTemplate(get('template') ?? '', true);
    const text = render instanceof TemplateError ? render : render(object);
    // The simulation has only some of the fields.
    if (text instanceof TemplateError)
      throw new UnsimulatedError(`this template (${text.text})`, '-o json shows the fields');
    io.out(`${text}\n`);
  } else if (format === 'table') throw new UnsimulatedError('crictl inspect -o table');
  else throw new FatalMessage(`unsupported output format "${format}"`);
}

function printPods(request: Request): void {
  const wanted = request.get('s')?.toLowerCase();
  if (wanted && !/^(not)?ready$/.test(wanted))
    throw new FatalMessage('--state should be ready or notready');
  const rows = listSandboxes(request.node)
    .filter(({ isReady }) => !wanted || isReady === (wanted === 'ready'))
    .filter(({ id }) => id.startsWith(request.get('id') ?? ''))
    .filter(
      (pod) => matches(request, 'name', pod.name) && matches(request, 'namespace', pod.namespace),
    )
    .map(({ id, since, isReady, name, namespace }) => {
      const state = isReady ? 'Ready' : 'NotReady';
      return [id, formatAge(request.now - since), state, name, namespace, '0', '(default)'];
    });
  printRows(request, 'POD ID,CREATED,STATE,NAME,NAMESPACE,ATTEMPT,RUNTIME', rows);
}

function printImages(request: Request): void {
  const rows = [...request.node.machine.images].map(([image, bytes]) => {
    const [, name = image, tag = '<none>'] = /^([^@]*):([^:/]+)$/.exec(image) ?? [];
    return [name, tag, deriveId(image), `${Number((bytes / 1e6).toPrecision(3))}MB`];
  });
  printRows(request, 'IMAGE,TAG,IMAGE ID,SIZE', rows, 2);
}

function findById<T extends { id: string }>(items: readonly T[], kind: string, prefix = ''): T {
  if (prefix === '') throw new FatalMessage('ID cannot be empty');
  const [item, second] = items.filter(({ id }) => id.startsWith(prefix));
  if (item !== undefined && second === undefined) return item;
  const [code, reason] = item
    ? ['Unknown', `Multiple IDs found with provided prefix: ${prefix}`]
    : ['NotFound', 'not found'];
  throw new FatalMessage(
    `rpc error: code = ${code} desc = an error occurred when try to find ${kind} "${prefix}": ${reason}`,
  );
}

const findContainer = ({ node, operands }: Request, prefix = operands[0]) =>
  findById(listContainers(node), 'container', prefix);

function parseSince({ get, node, now }: Request): Micros {
  const text = get('since') ?? '';
  const time = /^(\d+[smh])+$/.test(text)
    ? now - text.split(/(?<=[smh])/).reduce((sum, part) => sum + parseDuration(part, true), 0)
    : parseTime(text) - node.epoch;
  if (Number.isNaN(time)) throw new UnsimulatedError(`crictl logs --since ${text}`, 'write 5m');
  return time;
}

function* printLogs(request: Request): Program {
  const { io, has, get } = request;
  const { pod, name, restarts } = findContainer(request);
  const id = pod.containers.find(
    (other) => other.name === name && other.restarts === restarts - Number(has('p')),
  )?.id;
  if (id === undefined) throw new FatalMessage(`previous terminated container ${name} not found`);
  const tail = /^(-|$)/.test(get('tail') ?? '') ? Infinity : parseCount(get('tail') ?? '');
  const since = has('since') ? parseSince(request) : -Infinity;
  let shown: number | undefined;
  for (let poll = 0; ; poll += 1) {
    const node = yield* readOwnNode(io);
    const now = getRunTime(io);
    const runtime = { state: node, now, environment: KUBELET_ENVIRONMENT };
    const { lines = [], dropped = 0 } = readContainerLog(runtime, pod.uid, id) ?? {};
    shown ??= dropped + lines.length - tail;
    for (const { stream, text, at } of lines.slice(Math.max(0, shown - dropped))) {
      if (at < since) continue;
      const time = has('t') ? `${formatMicroTime(node.epoch, at)} ` : '';
      // On standard error, a remark in the log would count as crictl's own refusal.
      (stream === 'stdout' || isNotice(text) ? io.out : io.err)(time + text);
    }
    shown = dropped + lines.length;
    if (!has('f') || !listContainers(node).some((it) => it.id === id && isRunning(it, now))) return;
    yield* pauseFollowing(poll);
  }
}

/** Only the fields that the simulation has. */
function printStatus(request: Request): void {
  const { node, now } = request;
  const container = findContainer(request);
  const { id, name, restarts, image, startedAt, pod } = container;
  const end = isRunning(container, now) ? null : container.end;
  const { pid, argv } = getMainProcess(container);
  const status = {
    exitCode: end?.exitCode ?? 0,
    finishedAt: end ? formatMicroTime(node.epoch, end.at) : '0001-01-01T00:00:00Z',
    id,
    image: { image },
    message: end?.message ?? '',
    metadata: { attempt: restarts, name },
    mounts: getHostMounts(container).map(({ path, hostPath }) => ({
      containerPath: path,
      hostPath,
    })),
    reason: end?.reason ?? '',
    startedAt: formatMicroTime(node.epoch, startedAt),
    state: end ? 'CONTAINER_EXITED' : 'CONTAINER_RUNNING',
  };
  const info = {
    pid: end ? 0 : pid,
    runtimeSpec: { process: { args: argv } },
    sandboxID: getSandboxId(pod),
  };
  printObject(request, { info, status });
}

const listIds = ({ operands }: Request) => (operands.length === 0 ? [''] : operands);

function* changeContainers(request: Request, kind: 'stopContainer' | 'removeContainer'): Program {
  for (const prefix of listIds(request)) {
    const container = findContainer(request, prefix);
    if (kind === 'removeContainer' && !request.has('f') && isRunning(container, request.now))
      throw new FatalMessage(`container "${prefix}" is running, please stop it first`);
    yield* changeOwnNode(request.io, [{ kind, id: container.id }]);
    request.io.out(`${prefix}\n`);
  }
}

function* changePods(request: Request, kind: 'stopPod' | 'removePod'): Program {
  for (const prefix of listIds(request)) {
    const { uid, isReady } = findById(listSandboxes(request.node), 'sandbox', prefix);
    if (kind === 'removePod' && !request.has('f') && isReady)
      throw new FatalMessage(`pod sandbox "${prefix}" is running, please stop it first`);
    yield* changeOwnNode(request.io, [{ kind, uid }]);
    request.io.out(`${kind === 'stopPod' ? 'Stopped' : 'Removed'} sandbox ${prefix}\n`);
  }
}

function exec(request: Request): void {
  const container = findContainer(request);
  const { io, operands, now } = request;
  if (!isRunning(container, now)) throw new FatalMessage('container is in CONTAINER_EXITED state');
  if (container.pod.name !== `etcd-${io.node}`)
    throw new UnsimulatedError("crictl exec outside etcd's container", 'use kubectl exec');
  const argv = operands.slice(1).join(' ') === 'sh' ? [] : operands.slice(1);
  io.continueWith({ host: `${io.node}/${container.pod.name}`, argv });
}

const LIST_OPTIONS = 'q,quiet l,latest no-trunc name= namespace=';

type Subcommand = readonly [
  options: string,
  run: ((request: Request) => Program) | ((request: Request) => void),
];

const SUBCOMMANDS: Readonly<Record<string, Subcommand>> = {
  ps: [`${LIST_OPTIONS} a,all s,state= p,pod= id= label= o,output=`, printContainers],
  pods: [`${LIST_OPTIONS} s,state= id=`, printPods],
  images: ['q,quiet no-trunc', printImages],
  logs: ['f,follow p,previous t,timestamps tail= since=', printLogs],
  inspect: ['o,output= template=', printStatus],
  version: [
    '',
    ({ io }) =>
      io.out(
        'Version:  0.1.0\nRuntimeName:  containerd\nRuntimeVersion:  v2.1.4\nRuntimeApiVersion:  v1\n',
      ),
  ],
  exec: ['i t', exec],
  stop: ['', (request) => changeContainers(request, 'stopContainer')],
  rm: ['f,force', (request) => changeContainers(request, 'removeContainer')],
  stopp: ['', (request) => changePods(request, 'stopPod')],
  rmp: ['f,force', (request) => changePods(request, 'removePod')],
};

export const CRICTL: Tool = {
  name: 'crictl',
  description: "List and stop the node's containers, and read their logs",
  needsNode: true,
  subcommands: Object.keys(SUBCOMMANDS),
  *run(words, io) {
    const globals = parseOptions(
      { name: 'crictl', args: words },
      'r,runtime-endpoint= h,help',
      true,
    );
    const [name = 'help', ...args] = globals.operands;
    const known = `the commands are ${Object.keys(SUBCOMMANDS).join(', ')}`;
    if (name === 'help') {
      io.out(`crictl: ${known}\n`);
      return 0;
    }
    const [spec = '', run] = getOwn(SUBCOMMANDS, name.replace(/^(img|image)$/, 'images')) ?? [];
    if (run === undefined) throw new UnsimulatedError(`crictl ${name}`, known);
    const options = parseOptions({ name: `crictl ${name}`, args }, spec, name === 'exec');
    const node = yield* readOwnNode(io);
    const configured = /^runtime-endpoint: *["']?([^\s"']+)/m.exec(
      io.read(CRICTL_CONFIG_PATH) ?? '',
    );
    const endpoint = globals.get('r') ?? io.env.CONTAINER_RUNTIME_ENDPOINT ?? configured?.[1];
    const socket = endpoint?.replace('unix://', '') ?? SOCKET;
    try {
      const failure = checkRuntimeEndpoint(node, `unix://${socket}`);
      if (failure !== null) throw new FatalMessage(failure);
      const program = run({ ...options, io, node, now: getRunTime(io) });
      if (program) yield* program;
      return 0;
    } catch (error) {
      if (!(error instanceof FatalMessage)) throw error;
      io.err(`FATA[0000] ${error.message}\n`);
      return 1;
    }
  },
};
