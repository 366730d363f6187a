/** The `minikube` commands that tutorials use. The first node stands in for minikube's. */

import type { Program } from '../../../clients/kubectl/cli/program';
import { type ConsoleIo, runKubectl } from '../../../clients/kubectl/cli/runKubectl';
import { requestApi } from '../../../clients/kubectl/taskSteps';
import { MINIKUBE_METRICS_MANIFEST } from '../../../clients/unmodeled/modeledAddons';
import { formatLabelSelector } from '../../../control-plane/apiserver/kinds/columns';
import { buildApiPath } from '../../../kube/api/api';
import type { KubeList, KubeObject, Node, Pod, Service } from '../../../kube/api/types';
import type { HostStatus } from '../../../nodes/host/serviceTypes';
import type { ToolIo } from '../../tool/tool';

/** What to do in place of the commands that are not simulated. */
const ALTERNATIVES: ReadonlyMap<string, string> = new Map([
  ['version', 'try kubectl version'],
  ['dashboard', 'the map shows the cluster'],
  ['tunnel', 'try minikube service NAME --url, or give the scenario a cluster.cloud'],
  ['addons', 'there is only minikube addons enable metrics-server'],
  ['stop', 'use the menu "Break" to stop a node'],
  ['delete', 'rewind the run to its start'],
  ['logs', 'try kubectl get events, or kubectl logs'],
]);

class MinikubeError {
  constructor(readonly message: string) {}
}

export function* runMinikube(
  [command = '', ...args]: readonly string[],
  io: ToolIo,
): Program<number> {
  if (command === 'kubectl') return yield* runKubectl(args[0] === '--' ? args.slice(1) : args, io);
  if (command === 'start') {
    io.err(
      'Orrery: the cluster is already running, so there is nothing to start. Try: kubectl get nodes\n',
    );
    return 0;
  }
  try {
    if (command === 'status') return yield* printStatus(args, io);
    if (command === 'addons' && args.join(' ') === 'enable metrics-server')
      return yield* enableMetricsServer(io);
    if (command === 'ssh') return yield* runSsh(args, io);
    if (command === 'ip') io.out(`${yield* getNodeAddress()}\n`);
    else if (command === 'service') yield* printServiceUrls(args, io);
    else
      throw new MinikubeError(
        `Orrery: ${`minikube ${command}`.trim()} is not simulated; ${ALTERNATIVES.get(command) ?? 'there is minikube ip, service, ssh, status and kubectl'}`,
      );
    return 0;
  } catch (error) {
    if (!(error instanceof MinikubeError)) throw error;
    io.err(`${error.message}\n`);
    return 1;
  }
}

function* list<O extends KubeObject>(
  resource: string,
  namespace?: string,
  query = '',
): Program<readonly O[]> {
  const path = `${buildApiPath({ apiVersion: 'v1', resource }, { namespace })}${query}`;
  const { error, body } = yield* requestApi({ method: 'GET', path });
  if (error !== '') throw new MinikubeError(`minikube: ${error}`);
  return (body as KubeList<O>).items;
}

function* getNodeAddress(): Program<string> {
  const addresses = (yield* list<Node>('nodes')).flatMap(({ status }) => status.addresses ?? []);
  const address = addresses.find(({ type }) => type === 'InternalIP')?.address;
  if (address === undefined) throw new MinikubeError('Orrery: no node has an address yet');
  return address;
}

function* enableMetricsServer(io: ConsoleIo): Program<number> {
  const code = yield* runKubectl(['apply', '-f', '-'], {
    ...io,
    read: (file) => (file === '-' ? MINIKUBE_METRICS_MANIFEST : io.read(file)),
    out: () => {},
  });
  if (code !== 0) return code;
  io.err("Warning: Orrery: a modeled metrics-server stands in for minikube's\n");
  io.out("🌟  The 'metrics-server' addon is enabled\n");
  return 0;
}

/** ssh joins its arguments, and the node's shell splits them again. */
function* runSsh(args: readonly string[], io: ToolIo): Program<number> {
  const [, chosen, command = ''] =
    /^(?:(?:-n|--node)[ =](\S+) ?)?(?:--(?: |$))?(.*)$/s.exec(args.join(' ')) ?? [];
  const host = (yield* listHosts()).find(({ name }) => name === (chosen ?? name));
  if (!host?.isOn)
    throw new MinikubeError(
      `Orrery: ${host ? `${host.name} is powered off` : 'there is no such node'}; choose one with minikube ssh -n NODE`,
    );
  io.continueWith({ host: host.name, argv: command === '' ? [] : ['bash', '-c', command] });
  return 0;
}

function* listHosts(): Program<readonly HostStatus[]> {
  const source = { kind: 'outside' } as const;
  const { body: reply } = yield { kind: 'network', source, request: { kind: 'hosts' } };
  // This request always gets a response.
  return JSON.parse((reply as { readonly body: string }).body);
}

/** The layout and the bits of the exit code are those of minikube's cmd/status.go. */
function* printStatus(args: readonly string[], io: ConsoleIo): Program<number> {
  if (args.length > 0)
    throw new MinikubeError(`Orrery: ${args[0]} of minikube status is not simulated; leave it out`);
  const hosts = yield* listHosts();
  const { code, error } = yield* requestApi({ method: 'GET', path: '/healthz' });
  const format = (isRunning: boolean) => (isRunning ? 'Running' : 'Stopped');
  const apiserver = code >= 500 ? 'Error' : format(error === '');
  for (const [i, { name, isOn, hasKubelet }] of hosts.entries()) {
    const controlPlane = i === 0 ? `apiserver: ${apiserver}\nkubeconfig: Configured\n` : '';
    io.out(
      `${name}\ntype: ${i === 0 ? 'Control Plane' : 'Worker'}\nhost: ${format(isOn)}\nkubelet: ${format(hasKubelet)}\n${controlPlane}\n`,
    );
  }
  io.err(
    "Warning: Orrery: the first node stands in for minikube's; the control plane runs on no node\n",
  );
  const isClusterDown = error !== '' || hosts.some(({ hasKubelet }) => !hasKubelet);
  return Number(hosts.some(({ isOn }) => !isOn)) + 2 * Number(isClusterDown);
}

function parseServiceArgs(args: readonly string[]) {
  const options = { names: [] as string[], namespace: '', isUrlOnly: false };
  const queue = args.flatMap((arg) => (arg.startsWith('-') ? arg.split('=') : arg));
  for (let arg = queue.shift(); arg !== undefined; arg = queue.shift()) {
    if (arg === '-n' || arg === '--namespace') options.namespace = queue.shift() ?? '';
    else if (arg === '--url') options.isUrlOnly = true;
    else if (arg === '--all') options.names.push('list');
    else if (arg === 'true' && options.isUrlOnly) continue;
    else if (!arg.startsWith('-')) options.names.push(arg);
    else
      throw new MinikubeError(`Orrery: ${arg} of minikube service is not simulated; leave it out`);
  }
  if (options.names.length === 0)
    throw new MinikubeError(
      '❌  Exiting due to MK_USAGE: You must specify service name(s) or --all',
    );
  return options;
}

function* printServiceUrls(args: readonly string[], io: ConsoleIo): Program {
  const { names, namespace: chosen, isUrlOnly } = parseServiceArgs(args);
  const isList = names[0] === 'list';
  const namespace = chosen || (isList ? undefined : 'default');
  const all = yield* list<Service>('services', namespace && encodeURIComponent(namespace));
  const services = isList ? all : all.filter(({ metadata }) => names.includes(metadata.name));
  const missing = names.find((name) => !services.some(({ metadata }) => metadata.name === name));
  if (!isList && missing !== undefined)
    throw new MinikubeError(
      `❌  Exiting due to SVC_NOT_FOUND: Service '${missing}' was not found in '${namespace}' namespace.`,
    );
  const address = yield* getNodeAddress();
  const getUrls = ({ spec }: Service) =>
    (spec.ports ?? []).flatMap(({ nodePort }) => (nodePort ? `http://${address}:${nodePort}` : []));
  if (!isUrlOnly) io.out(formatServiceTable(services, getUrls));
  if (isList && !isUrlOnly) return;
  for (const service of services) {
    const { name, namespace: serviceNamespace } = service.metadata;
    const urls = getUrls(service);
    if (urls.length === 0) {
      io.err(`😿  service ${serviceNamespace}/${name} has no node port\n`);
      continue;
    }
    yield* checkRunningPod(service);
    if (isUrlOnly) io.out(`${urls.join('\n')}\n`);
    else io.err(`Orrery: no browser opens. Try: curl ${urls[0]}\n`);
  }
}

function* checkRunningPod({ metadata: { name, namespace }, spec }: Service): Program {
  const selector = encodeURIComponent(formatLabelSelector({ matchLabels: spec.selector ?? {} }));
  const pods = yield* list<Pod>('pods', namespace, `?labelSelector=${selector}`);
  if (!pods.some(({ status }) => status.phase === 'Running'))
    throw new MinikubeError(
      `❌  Exiting due to SVC_UNREACHABLE: service not available: no running pod for service ${name} found`,
    );
}

function formatServiceTable(
  services: readonly Service[],
  getUrls: (service: Service) => string[],
): string {
  const rows = [
    ['NAMESPACE', 'NAME', 'TARGET PORT', 'URL'],
    ...services.map((service) => {
      const { metadata, spec } = service;
      const urls = getUrls(service);
      const ports =
        urls.length === 0 ? 'No node port' : spec.ports?.map(({ port }) => port).join(' ');
      return [metadata.namespace ?? '', metadata.name, ports ?? '', urls.join(' ')];
    }),
  ];
  const widths = [0, 1, 2, 3].map((i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)));
  const rule = `|${widths.map((width) => '-'.repeat(width + 2)).join('|')}|\n`;
  const [header, ...body] = rows.map(
    (row) => `| ${row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' | ')} |\n`,
  );
  return [rule, header, rule, ...body, rule].join('');
}
