/** `kubectl logs` (kubectl pkg/cmd/logs; pkg/polymorphichelpers/logsforobject.go). */

import { buildApiPath } from '../../../kube/api/api';
import { findContainer } from '../../../kube/api/pods';
import { findTimeError } from '../../../kube/api/time';
import type { Pod } from '../../../kube/api/types';
import { createRequestError } from '../errors';
import type { RequestResult } from '../types';
import {
  formatInvalidContainer,
  getPodTimeout,
  listPods,
  PODS,
  resolvePods,
  selectDefaultContainer,
} from './podLookup';
import { fatal, type Program, type Shell, sendRequest, sleep } from './program';
import { getStreamId, StreamReader } from './streamReader';
import { failUsage, getDurationFlag, getNumberFlag, withFlagValidation } from './writeHelpers';

interface LogSource {
  readonly pod: Pod;
  readonly container: string;
}

/** Lines per container when pods are selected by label. */
const SELECTOR_TAIL_LINES = 10;
const DEFAULT_MAX_FOLLOWED_LOGS = 5;
const RETRY_INTERVAL_MICROS = 1_000_000;

function* runLogs(shell: Shell): Program {
  const [podArg, inlineContainer, extraArg] = shell.args;
  const selector = shell.getString('selector');
  if (extraArg !== undefined || (podArg === undefined && selector === ''))
    failUsage(
      'logs',
      "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command",
    );
  if (podArg !== undefined && selector !== '')
    failUsage('logs', 'only a selector (-l) or a POD name is allowed');
  const container = inlineContainer ?? shell.getString('container');
  const query = buildLogQuery(shell);
  const pods =
    podArg === undefined
      ? (yield* listPods(shell, selector)).items
      : yield* findPods(shell, podArg);
  if (pods.length === 0) shell.err(`No resources found in ${shell.namespace} namespace.\n`);
  if (shell.getBool('all-containers') && container !== '')
    fatal(`--all-containers=true should not be specified with container name ${container}`);
  if (inlineContainer !== undefined && shell.hasFlag('container'))
    fatal('only one of -c or an inline [CONTAINER] arg is allowed');
  const sources = pods.flatMap((pod) =>
    selectContainers(shell, pod, container).map((name) => ({ pod, container: name })),
  );
  const limit = getNumberFlag(shell, 'max-log-requests', DEFAULT_MAX_FOLLOWED_LOGS);
  if (shell.getBool('follow') && sources.length > Math.max(1, limit))
    fatal(
      `you are attempting to follow ${sources.length} log streams, but maximum allowed concurrency is ${limit}, use --max-log-requests to increase the limit`,
    );
  yield* printLogs(shell, sources, query);
}

function* findPods(shell: Shell, podArg: string): Program<readonly Pod[]> {
  const fail: Shell['fail'] = (error) =>
    fatal(
      typeof error !== 'string' && error.status?.code === 404
        ? `error from server (NotFound): ${error.status.message} in namespace "${shell.namespace}"`
        : error,
    );
  const pods = yield* resolvePods(shell, podArg, 'logs', fail);
  if (pods.length === 1 || shell.getBool('all-pods')) return pods;
  shell.err(`Found ${pods.length} pods, using pod/${pods[0].metadata.name}\n`);
  return [pods[0]];
}

function selectContainers(shell: Shell, pod: Pod, requested: string): string[] {
  const { containers, initContainers = [] } = pod.spec;
  if (shell.getBool('all-containers'))
    return [...initContainers, ...containers].map(({ name }) => name);
  if (requested === '') return [selectDefaultContainer(shell, pod).name];
  return findContainer(pod, requested) === undefined
    ? fatal(formatInvalidContainer(shell, pod, requested))
    : [requested];
}

function buildLogQuery(shell: Shell): string[] {
  const sinceTime = shell.getString('since-time');
  const since = Math.round(getDurationFlag(shell, 'since') / 1_000_000);
  const limitBytes = getNumberFlag(shell, 'limit-bytes');
  const tail = getNumberFlag(shell, 'tail', shell.getString('selector') ? SELECTOR_TAIL_LINES : -1);
  const timeError = sinceTime && findTimeError(sinceTime);
  if (timeError) fatal(timeError);
  if (sinceTime !== '' && since !== 0)
    fatal('at most one of `sinceTime` or `since` may be specified');
  if (limitBytes < 0) fatal('--limit-bytes must be greater than 0');
  if (since < 0) fatal('--since must be greater than 0');
  if (tail < -1) fatal('--tail must be greater than or equal to -1');
  return [
    ...['follow', 'previous', 'timestamps'].flatMap((f) => (shell.getBool(f) ? `${f}=true` : [])),
    ...(limitBytes > 0 ? [`limitBytes=${limitBytes}`] : []),
    ...(since > 0 ? [`sinceSeconds=${since}`] : []),
    ...(sinceTime !== '' ? [`sinceTime=${encodeURIComponent(sinceTime)}`] : []),
    ...(tail >= 0 ? [`tailLines=${tail}`] : []),
  ];
}

/**
 * From 1.36, `--follow` prints each rejection and asks again, since the container may be starting.
 * Returns null if it is still rejected at the timeout.
 */
function* requestLog(shell: Shell, path: string): Program<RequestResult | null> {
  const retries =
    shell.getBool('follow') &&
    !shell.getBool('ignore-errors') &&
    shell.hasChange('kubectlLogsRetry');
  if (!retries) return yield* sendRequest(shell, { method: 'GET', path });
  const deadline = shell.now() + getPodTimeout(shell, 'logs') / 1_000;
  do {
    const response = yield* sendRequest(shell, { method: 'GET', path });
    // Code 0 means that the server did not answer, which is not retried.
    if (response.error === '' || response.code === 0) return response;
    shell.err(`${response.error}\n`);
    yield* sleep(RETRY_INTERVAL_MICROS);
  } while (shell.now() < deadline);
  return null;
}

/** Prints complete logs one after another, and followed ones as their lines arrive. */
export function* printLogs(
  shell: Shell,
  sources: readonly LogSource[],
  query: readonly string[],
): Program {
  const reader = new StreamReader();
  const printers = new Map<string, (text: string) => void>();
  const ignoresErrors = shell.getBool('ignore-errors');
  for (const source of sources) {
    const { namespace, name } = source.pod.metadata;
    const params = [`container=${source.container}`, ...query].join('&');
    const path = `${buildApiPath(PODS, { namespace, name, sub: 'log' })}?${params}`;
    const response = yield* requestLog(shell, path);
    if (response === null) {
      yield* reader.close();
      return fatal('context deadline exceeded');
    }
    const [id, print] = [getStreamId(response), createPrinter(shell, source)];
    if (id !== null) {
      reader.open.add(id);
      printers.set(id, print);
    } else if (response.error === '') print(String(response.body));
    else if (ignoresErrors) shell.out(`error: ${response.error}\n`);
    else {
      yield* reader.close();
      fatal(createRequestError(response));
    }
  }
  while (reader.open.size > 0) {
    const event = yield* reader.next();
    if ('kind' in event) continue;
    for (const { text } of event.chunks) printers.get(event.id)?.(text);
    if (event.end === undefined || !('error' in event.end)) continue;
    if (ignoresErrors) shell.out(`error: ${event.end.error}\n`);
    else {
      yield* reader.close();
      fatal(event.end.error);
    }
  }
}

function createPrinter(shell: Shell, { pod, container }: LogSource): (text: string) => void {
  if (!shell.getBool('prefix') && !shell.getBool('all-pods')) return shell.out;
  const prefix = `[pod/${pod.metadata.name}/${container}] `;
  return (text) => shell.out(text.replace(/[^\n]*\n|[^\n]+/g, (line) => prefix + line));
}

export const LOGS_COMMAND = withFlagValidation({
  name: 'logs',
  impliedKind: 'pod',
  description: 'Print the log of a container',
  usage: '(POD | TYPE/NAME | -l SELECTOR) [-c CONTAINER] [-f] [-p]',
  flags: {
    ...{ 'container,c': 'text', 'selector,l': 'text', 'follow,f': 'switch', tail: 'text' },
    ...{ 'previous,p': 'switch', since: 'text', 'since-time': 'text', timestamps: 'switch' },
    ...{ prefix: 'switch', 'all-containers': 'switch', 'all-pods': 'switch' },
    ...{ 'limit-bytes': 'text', 'ignore-errors': 'switch', 'max-log-requests': 'text' },
    'pod-running-timeout': 'text',
  },
  numericFlags: ['tail', 'limit-bytes', 'max-log-requests'],
  unmodeledFlags: ['insecure-skip-tls-verify-backend'],
  run: runLogs,
});
