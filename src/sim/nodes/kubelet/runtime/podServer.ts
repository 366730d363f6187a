/** What a pod answers on a port, and the line that this adds to its log. */

import { memoizeByIdentity, memoizeByText } from '../../../base/kernel/memoize';
import type { Micros } from '../../../base/kernel/types';
import { extend } from '../../../base/kernel/update';
import type { FileTree } from '../../../kube/component-base/files';
import type { NetworkReply } from '../../../kube/component-base/networkRequests';
import { isRunning } from '../../host/containerd';
import { isHung } from '../../host/containerPrograms';
import type { ProgramRecord, StaticSite } from '../../host/images/types';
import type { RuntimeContext } from '../../host/kubeletContext';
import type { KubeletState, RuntimeContainer } from '../../host/kubeletTypes';
import type { PodRequest } from '../../host/runtime/contract';
import { findLocation, type NginxLocation } from '../../host/runtime/nginxConfig';
import type { Server, TemplateSource } from '../../host/runtime/types';
import { SCENARIO_PROGRAM } from './containerImage';
import { getImage, getTemplateSource } from './environment';
import { isDirectory, readServedFiles, readTextFile, resolvePath } from './fileSystem';
import {
  appendLog,
  closePodRun,
  openPodRun,
  type PodRun,
  toOutput,
  updateInstance,
} from './podRun';
import { catchUp } from './processes';
import { fillTemplate, getTemplateValues, type TemplateValues } from './templates';
import { normalizePath } from './volumeMounts';

const STATUS_TEXTS: Readonly<Record<number, string>> = {
  301: 'Moved Permanently',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
  500: 'Internal Server Error',
  503: 'Service Temporarily Unavailable',
};

type HttpRequest = NonNullable<PodRequest['http']>;
/** Without a body, the server's error page is sent. A string says why the answer is unknown. */
type Answer =
  | { readonly status: number; readonly body?: string; readonly location?: string }
  | string;

export function servePodRequest(
  ctx: RuntimeContext,
  uid: string,
  request: PodRequest,
): readonly [KubeletState, NetworkReply] {
  const run = openPodRun(ctx, uid);
  if (run === null) return [ctx.state, { kind: 'refused' }];
  logSteadyProbes(run);
  catchUp(run);
  const reply = serve(run, request, ctx.now);
  return [closePodRun(run), reply];
}

/**
 * Returns the status that a request would get, or else the kind of the reply, and leaves no trace in
 * the pod. The skipped probes are not made, because they change only the log and a body's count.
 */
export function forecastStatus(
  ctx: RuntimeContext,
  uid: string,
  request: PodRequest,
): number | NetworkReply['kind'] {
  const opened = openPodRun(ctx, uid);
  if (opened === null) return 'refused';
  const run = { ...opened, isForecast: true };
  catchUp(run);
  const reply = serve(run, request, ctx.now);
  return reply.kind === 'response' ? reply.status : reply.kind;
}

/** Prefers a container that is known to listen on the port to one that is assumed to. */
function findListener(
  { pod }: PodRun,
  { port, container: probed }: PodRequest,
  at: Micros,
): RuntimeContainer | undefined {
  const listening = pod.containers.filter((container) => {
    const { respondsAfter, ports } = container.program;
    const isAssumed = ports.length === 0 && (probed === undefined || probed === container.name);
    return (
      isRunning(container, at) &&
      respondsAfter !== null &&
      at >= container.startedAt + respondsAfter &&
      (isAssumed || port === 0 || ports.includes(port))
    );
  });
  return listening.find(({ program }) => program.ports.length > 0) ?? listening[0];
}

function serve(run: PodRun, request: PodRequest, at: Micros): NetworkReply {
  const { port, from, http } = request;
  const container = findListener(run, request, at);
  if (container === undefined) return { kind: 'refused' };
  // The kernel accepts a connection even if the program hangs.
  if (http === undefined) return { kind: 'connected' };
  if (isHung(container.program, at - container.startedAt)) return { kind: 'timeout' };
  const { servers } = container.instance;
  const server = servers.find(({ ports }) => ports.includes(port)) ?? servers.at(-1);
  const key = server?.program ?? null;
  const program = key === null ? undefined : getImage(run, container).record.programs?.[key];
  if (!server || !program || (key === SCENARIO_PROGRAM && !program.routes)) {
    const body = `Orrery: ${run.pod.name} runs a program that is not simulated, so status 200 is assumed\n`;
    return { kind: 'response', status: 200, body };
  }
  if (http.isTls) return { kind: 'unsimulated', reason: 'TLS is not simulated' };
  const requestCount = server.requestCount + 1;
  const source = getTemplateSource(run, container, at);
  const requestValues: TemplateValues = {
    port,
    from,
    method: http.method,
    path: http.path,
    hostHeader: http.hostHeader,
    agent: http.userAgent,
    count: requestCount,
    uptime: Math.round((at - server.since) / 1_000) / 1_000,
    message: /[?&]msg=([^&]*)/.exec(http.path)?.[1] ?? '',
    textFlag: /-text[=\n](.*)/.exec(server.argv.join('\n'))?.[1] ?? 'hello-world',
  };
  const values = [requestValues, getTemplateValues(source)];
  const answer = program.site
    ? answerFromSite(run, container, { server, site: program.site, port, http, from, source })
    : answerFromRoutes(program, http, at - server.since, values);
  if (typeof answer === 'string')
    return { kind: 'unsimulated', reason: answer, ...(program.site && { isWebServer: true }) };
  const { status, location } = answer;
  const statusValues = { status, statusText: STATUS_TEXTS[status] ?? 'Error' };
  const body =
    answer.body ??
    fillTemplate(program.site?.errorPage ?? '404 page not found\n', ...values, statusValues);
  updateInstance(run, container.id, {
    servers: servers.map((item) => (item === server ? extend(item, { requestCount }) : item)),
  });
  if (program.accessLog !== undefined && !run.isForecast) {
    const line = fillTemplate(program.accessLog, ...values, statusValues, { bytes: body.length });
    appendLog(run, container.id, at, toOutput('stdout', [line]));
  }
  const headers: Record<string, string> = {};
  if (program.serverHeader) headers.Server = fillTemplate(program.serverHeader, ...values);
  if (location !== undefined) headers.Location = location;
  return { kind: 'response', status, body, headers };
}

function getPathname({ path }: HttpRequest): string {
  return path.replace(/[?#].*/, '') || '/';
}

function answerFromRoutes(
  { routes }: ProgramRecord,
  http: HttpRequest,
  age: Micros,
  values: readonly TemplateValues[],
): Answer {
  if (routes === undefined) return 'this program accepts the connection, but does not speak HTTP';
  const route = routes.find(
    ({ path, after = -1 }) => (path === undefined || path === getPathname(http)) && age > after,
  );
  return route
    ? { status: route.status ?? 200, body: fillTemplate(route.body, ...values) }
    : { status: 404 };
}

interface SiteRequest {
  readonly server: Server;
  readonly site: StaticSite;
  readonly port: number;
  readonly http: HttpRequest;
  /** The client's address. */
  readonly from: string;
  readonly source: TemplateSource;
}

function answerFromSite(run: PodRun, container: RuntimeContainer, request: SiteRequest): Answer {
  const { server, site, port, http } = request;
  const files = readServedFiles(run, container);
  const path = getPathname(http);
  const hosts = server.virtualHosts?.filter(({ ports }) => ports.includes(port)) ?? [];
  const host =
    hosts.find(({ names }) => names.includes(http.hostHeader.replace(/:\d+$/, ''))) ?? hosts[0];
  const location = host && findLocation(host, path);
  if (location !== undefined) return answerFromLocation(files, location, request);
  const root =
    site.rootPattern?.exec(server.argv.slice(1).join(' '))?.[1] ??
    site.root ??
    server.directory ??
    '.';
  const file = resolvePath(run, container, root) + normalizePath(path);
  return answerFromFile(files, file, path, ['index.html'], site.withoutIndex);
}

function answerFromLocation(
  files: FileTree,
  location: NginxLocation,
  { port, http, from, source }: SiteRequest,
): Answer {
  const { settings } = location;
  const path = getPathname(http);
  const {
    root: [root = '/etc/nginx/html'] = [],
    alias: [alias] = [],
    index = ['index.html'],
  } = settings;
  if (settings.return) {
    const [code = '', text] = settings.return;
    const status = Number(code) || 302;
    if (status >= 300 && status < 400) return { status, location: text ?? code };
    const variables: TemplateValues = {
      hostname: source.host,
      server_addr: source.address,
      server_port: port,
      remote_addr: from,
      host: http.hostHeader,
      uri: path,
      request_uri: http.path,
    };
    const body = text?.replace(/\$(\w+)/g, (match, name: string) =>
      String(variables[name] ?? match),
    );
    return body === undefined && status >= 400 ? { status } : { status, body: body ?? '' };
  }
  const handler = Object.keys(settings).find((name) => /_pass$|^stub_status$|^rewrite$/.test(name));
  if (handler !== undefined) return `the nginx directive ${handler} is not simulated`;
  const toFile = (uri: string) =>
    normalizePath(
      alias === undefined ? root + normalizePath(uri) : alias + uri.slice(location.path.length),
    );
  const withoutIndex = settings.autoindex?.[0] === 'on' ? 200 : 403;
  const answer = answerFromFile(files, toFile(path), path, index, withoutIndex);
  const fallback = settings.try_files?.at(-1);
  if (answer.status !== 404 || fallback === undefined) return answer;
  if (fallback.startsWith('=')) return { status: Number(fallback.slice(1)) || 404 };
  if (!fallback.startsWith('/')) return 'named locations of nginx are not simulated';
  return answerFromFile(files, toFile(fallback), fallback, index, withoutIndex);
}

/** The test may have to read every path. The cache saves 0.5 % of the shop's idle minute. */
const getDirectoryTest = memoizeByIdentity((files: FileTree) =>
  memoizeByText((path) => isDirectory(files, path)),
);

function answerFromFile(
  files: FileTree,
  file: string,
  path: string,
  indexNames: readonly string[],
  withoutIndex: number,
): Exclude<Answer, string> {
  const text = readTextFile(files, file);
  if (text !== null) return { status: 200, body: text };
  if (!getDirectoryTest(files)(file)) return { status: 404 };
  if (!path.endsWith('/')) return { status: 301, location: `${path}/` };
  const body = indexNames
    .map((name) => readTextFile(files, `${file}/${name}`))
    .find((page) => page !== null);
  if (body !== undefined) return { status: 200, body };
  if (withoutIndex !== 200) return { status: withoutIndex };
  const names = Object.keys(files).flatMap((entry) =>
    entry.startsWith(`${file}/`) ? (entry.slice(file.length + 1).split('/')[0] ?? []) : [],
  );
  const items = [...new Set(names)]
    .sort()
    .map((name) => `<li><a href="${name}">${name}</a></li>\n`);
  return { status: 200, body: `<h1>Index of ${path}</h1>\n<ul>\n${items.join('')}</ul>\n` };
}

/** Older probes than these are counted by no server and appear in no log. */
const MAX_REPLAYED_PROBES = 30;

export function buildProbeRequest(
  { state, pod }: Pick<PodRun, 'state' | 'pod'>,
  port: number,
  given = '/',
  agent = 'kube-probe',
): PodRequest & { readonly http: HttpRequest } {
  const path = given.startsWith('/') ? given : `/${given}`;
  const address = pod.sandbox?.address ?? '';
  const userAgent = `${agent}/1.${state.release.minor}`;
  // Probes come from the host's end of the pod network.
  const from = address.replace(/\d+$/, '1');
  return { port, from, http: { method: 'GET', path, hostHeader: `${address}:${port}`, userAgent } };
}

/** Makes the requests of the probes that the kubelet skipped because they could only succeed. */
export function logSteadyProbes(run: PodRun): void {
  const until = Math.min(run.now, run.state.machine.offSince ?? run.now);
  for (const { id, end, instance } of run.pod.containers) {
    if (instance.steadyProbes === undefined) continue;
    const last = Math.min(until, end?.at ?? until) - 1;
    const requests: { at: Micros; request: PodRequest }[] = [];
    const entries = Object.entries(instance.steadyProbes).map(([type, probe]) => {
      const { nextAt, period, port, path } = probe;
      const count = Math.max(0, Math.floor((last - nextAt) / period) + 1);
      for (let i = Math.max(0, count - MAX_REPLAYED_PROBES); i < count; i += 1)
        requests.push({ at: nextAt + i * period, request: buildProbeRequest(run, port, path) });
      return [type, { ...probe, nextAt: nextAt + count * period }] as const;
    });
    if (requests.length === 0) continue;
    updateInstance(run, id, { steadyProbes: Object.fromEntries(entries) });
    for (const { at, request } of requests.sort((a, b) => a.at - b.at)) serve(run, request, at);
  }
}
