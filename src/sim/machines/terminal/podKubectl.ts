/** kubectl in a pod. Its requests travel the pod network, as curl's do. */

import { DEFAULT_KUBECONFIG } from '../../clients/kubectl/cli/kubeconfig';
import type { ProgramEffect } from '../../clients/kubectl/cli/program';
import { type ConsoleIo, findCommand, runKubectl } from '../../clients/kubectl/cli/runKubectl';
import type { RequestResult } from '../../clients/kubectl/types';
import type { WatchedChange } from '../../kube/api/api';
import type { KubeList, KubeObject } from '../../kube/api/types';
import type { RequestOptions } from '../../kube/client/apiClient';
import { type ClientConfig, EMPTY_CONFIG } from '../../kube/component-base/kubeconfig';
import type { KubeletEnvironment } from '../../nodes/host/kubeletContext';
import { readOptionFile } from '../../nodes/shell/commands/httpOptions';
import {
  createHttpRequest,
  defineNetworkTool,
  type Exchange,
  getAddress,
  getAddressInfo,
  parseUrl,
} from '../../nodes/shell/commands/requests';
import { writeFile } from '../../nodes/shell/files';
import { UnsimulatedError } from '../../nodes/shell/limits';
import type { Command, Context } from '../../nodes/shell/state';
import { getEnv } from '../../nodes/shell/tasks';
import { answerInquiry } from '../programs/usage';
import { toResult, withDeletionWatches } from './effectResults';

const ACCOUNT_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';
/** client-go's dial timeout. */
const TIMEOUT_MICROS = 30_000_000;
const POLL_MICROS = 1_000_000;
const MAX_WAIT_MICROS = 120_000_000;

/**
 * Builds a kubeconfig from the pod's environment and its mounted ServiceAccount token, which
 * client-go uses when there is no kubeconfig (rest.InClusterConfig). Returns undefined if either is
 * missing.
 */
function formatInClusterConfig(context: Context, env: ConsoleIo['env']): string | undefined {
  const read = (name: string) => readOptionFile(context, `${ACCOUNT_FOLDER}/${name}`);
  const token = read('token');
  const name = 'in-cluster';
  if (token === undefined || !env?.KUBERNETES_SERVICE_HOST) return undefined;
  const server = `https://${env.KUBERNETES_SERVICE_HOST}:${env.KUBERNETES_SERVICE_PORT}`;
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': name,
    clusters: [{ name, cluster: { server, 'certificate-authority': `${ACCOUNT_FOLDER}/ca.crt` } }],
    contexts: [{ name, context: { cluster: name, user: name, namespace: read('namespace') } }],
    users: [{ name, user: { token } }],
  });
}

function* send(
  context: Context,
  config: ClientConfig,
  request: RequestOptions,
  delay: number,
): Exchange<RequestResult> {
  const { method, path, headers = {}, body, credentials, timeout = TIMEOUT_MICROS } = request;
  const failure = (cause: string) => ({
    code: 0,
    body: null,
    warnings: [],
    error: `Get "${config.server}${path}": dial tcp${cause}`,
  });
  const url = parseUrl(config.server);
  const found = url && (yield* getAddressInfo(context, url.host));
  const address = found && getAddress(found);
  if (!url || !address)
    return failure(
      `: lookup ${url?.host}: ${found?.kind === 'timeout' ? 'i/o timeout' : 'no such host'}`,
    );
  const { authority, certificate, key, isInsecure } = config;
  const token = (credentials && 'token' in credentials && credentials.token) || config.token;
  const reply = yield {
    ...createHttpRequest({ ...url, path }, address, method, timeout, 'kubectl'),
    client: {
      authority,
      certificate,
      key,
      isInsecure,
      token,
      headers,
      body,
      isKubectl: true,
      delay,
    },
  };
  // With `isKubectl`, the body of an API server's response is the JSON of a `RequestResult`.
  if (reply.kind === 'response' && reply.body.startsWith('{"code":')) return JSON.parse(reply.body);
  const cause = reply.kind === 'timeout' ? 'i/o timeout' : 'connect: connection refused';
  return failure(` ${address}:${url.port}: ${cause}`);
}

/** Emulates a watch by listing once a second. `objects` holds the items of the latest list. */
interface Poll {
  readonly request: RequestOptions;
  objects: readonly KubeObject[];
}

function openPoll(request: RequestOptions, latestBody: unknown): Poll {
  const [path, query = ''] = request.path.split('?');
  const selectors = query.split('&').filter((part) => /^(field|label)Selector=/.test(part));
  const objects = (latestBody as Partial<KubeList> | null)?.items ?? [];
  return { request: { ...request, path: `${path}?${selectors.join('&')}` }, objects };
}

function listChanges(poll: Poll, { items }: KubeList): WatchedChange[] {
  const find = (list: readonly KubeObject[], { metadata }: KubeObject) =>
    list.find((other) => other.metadata.uid === metadata.uid);
  const before = poll.objects;
  poll.objects = items;
  return [
    ...before.flatMap((object): WatchedChange[] =>
      find(items, object) ? [] : [{ type: 'DELETED', object }],
    ),
    ...items.flatMap((object): WatchedChange[] => {
      const version = find(before, object)?.metadata.resourceVersion;
      return version === object.metadata.resourceVersion
        ? []
        : [{ type: version ? 'MODIFIED' : 'ADDED', object }];
    }),
  ];
}

function createIo(context: Context): Omit<ConsoleIo, 'now'> {
  const { run: shell, task, frame, resolve, args, memory, out, err } = context;
  const env = getEnv(task, frame);
  return {
    ...{ env, resolve, out, err, answerInquiry },
    files: () => [],
    read(path) {
      if (path === '-') return String(memory.input ?? '');
      const isDefault = path === DEFAULT_KUBECONFIG && args[0] !== 'config';
      return (
        readOptionFile(context, path) ??
        (isDefault ? formatInClusterConfig(context, env) : undefined)
      );
    },
    write: (path, text) => writeFile(shell, resolve(path), text ?? '', false),
    markEndless() {
      throw new UnsimulatedError('kubectl --watch or --follow in a pod');
    },
  };
}

function* run(context: Context): Exchange<number> {
  if (/^(proxy|port-forward)$/.test(findCommand(context.args)?.command.name ?? ''))
    throw new UnsimulatedError('kubectl proxy or port-forward in a pod');
  // The shell replays the command from its start after each reply, so it keeps a clock of its own.
  // `totalWait` is the sum of its waits. `nextDelay` is the wait since the last request.
  const clock = { totalWait: 0, nextDelay: 0 };
  let config = EMPTY_CONFIG;
  let poll: Poll | undefined;
  let latestBody: unknown = null;
  const program = runKubectl(context.args, {
    ...createIo(context),
    now: () => (Number(context.memory.startedAt) + clock.totalWait) / 1_000,
    setConfig(chosen) {
      config = chosen;
    },
  });
  const wait = (time: number) =>
    Object.assign(clock, { totalWait: clock.totalWait + time, nextDelay: clock.nextDelay + time });
  function* sendAfterDelay(request: RequestOptions): Exchange<RequestResult> {
    const result = yield* send(context, config, request, clock.nextDelay);
    clock.nextDelay = 0;
    latestBody = result.body;
    return result;
  }
  /** Returns the first changes, or `closed` if a list fails, or `silence` at the timeout. */
  function* awaitChanges(
    activePoll: Poll,
    timeout: number | null,
  ): Exchange<readonly WatchedChange[] | string> {
    for (let left = timeout ?? Infinity; left > 0; left -= POLL_MICROS) {
      if (clock.totalWait > MAX_WAIT_MICROS)
        throw new UnsimulatedError('a kubectl in a pod that waits for more than two minutes');
      wait(POLL_MICROS);
      const { error, body } = yield* sendAfterDelay(activePoll.request);
      const changes = error === '' ? listChanges(activePoll, body as KubeList) : 'closed';
      if (changes.length > 0) return changes;
    }
    return 'silence';
  }
  function* perform(effect: ProgramEffect): Exchange<RequestResult> {
    if (effect.kind === 'request') return yield* sendAfterDelay(effect.request);
    if (effect.kind === 'changes' && poll)
      return toResult(yield* awaitChanges(poll, effect.within));
    if (effect.kind === 'pause') wait(effect.after);
    else if (effect.kind === 'open') poll = openPoll(effect.request, latestBody);
    else throw new UnsimulatedError('this kubectl command in a pod');
    return toResult('silence');
  }
  const watchingProgram = withDeletionWatches(program);
  let step = watchingProgram.next();
  while (!step.done) step = watchingProgram.next(yield* perform(step.value));
  return step.value;
}

export const podKubectl: Command = defineNetworkTool(run, {
  // As in `-f -` or `--filename=-`.
  readsInput: (args) => args.some((arg) => /^(-|-f-|-\S+=-)$/.test(arg)),
});

/** For the terminal's tools that read a container, whose script may run kubectl. */
export const KUBELET_ENVIRONMENT: KubeletEnvironment = { getKubectl: () => podKubectl };
