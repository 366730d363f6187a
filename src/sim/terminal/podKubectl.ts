/** kubectl in a pod. Its requests travel the pod network, as curl's do. */

import type { ClientConfig } from '../control-plane/kubeconfig';
import type { RequestOptions } from '../kube/client/apiClient';
import type { KubeList } from '../kube/types';
import { DEFAULT_KUBECONFIG } from '../kubectl/cli/kubeconfig';
import { type ConsoleIo, runKubectl } from '../kubectl/cli/runKubectl';
import type { RequestResult } from '../kubectl/types';
import type { Context } from '../shell/commands/context';
import { readOptionFile } from '../shell/commands/httpOptions';
import {
  createHttpRequest,
  defineNetworkTool,
  type Exchange,
  getAddress,
  parseUrl,
  resolveHost,
} from '../shell/commands/requests';
import { writeFile } from '../shell/files';
import { UnsimulatedError } from '../shell/limits';
import { getEnv } from '../shell/tasks';
import { toResult } from './effects';

const ACCOUNT_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';
/** client-go's limit for a dial. */
const TIMEOUT_MICROS = 30_000_000;
const DELETION_POLL_MICROS = 1_000_000;

/** Without a kubeconfig, client-go uses the pod's variables and its mounted token (rest.InClusterConfig). */
function formatInClusterConfig(context: Context, env: ConsoleIo['env']): string | undefined {
  const read = (name: string) => readOptionFile(context, `${ACCOUNT_FOLDER}/${name}`);
  const [token, name] = [read('token'), 'in-cluster'];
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
  const failure = (why: string) => ({
    code: 0,
    body: null,
    warnings: [],
    error: `Get "${config.server}${path}": dial tcp${why}`,
  });
  const url = parseUrl(config.server);
  const address = url && getAddress(yield* resolveHost(context, url.host));
  if (!url || !address) return failure(`: lookup ${url?.host}: no such host`);
  const { authority, certificate, key, isInsecure } = config;
  const token = credentials && 'token' in credentials ? credentials.token : config.token;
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
  if (reply.kind === 'response' && reply.body.startsWith('{"code":')) return JSON.parse(reply.body);
  const cause = reply.kind === 'timeout' ? 'i/o timeout' : 'connect: connection refused';
  return failure(` ${address}:${url.port}: ${cause}`);
}

/** Lists again and again, where the real one watches. */
function* awaitDeletion(
  context: Context,
  config: ClientConfig,
  watch: RequestOptions,
): Exchange<RequestResult> {
  const [path, query = ''] = watch.path.split('?');
  const selector = query.split('&').find((part) => part.startsWith('fieldSelector='));
  for (let delay = 0; ; delay = DELETION_POLL_MICROS) {
    const result = yield* send(context, config, { ...watch, path: `${path}?${selector}` }, delay);
    if (result.error !== '' || (result.body as KubeList).items.length === 0) return result;
  }
}

function* run(context: Context): Exchange<number> {
  const { run: shell, task, frame, resolve } = context;
  const env = getEnv(task, frame);
  let config: ClientConfig | undefined;
  const program = runKubectl(context.args, {
    env,
    resolve,
    now: () => shell.machine.now / 1_000,
    out: context.out,
    err: context.err,
    files: () => [],
    read(path) {
      if (path === '-')
        throw new UnsimulatedError('standard input of kubectl in a pod', 'name a file');
      const text = readOptionFile(context, path);
      return (
        text ?? (path === DEFAULT_KUBECONFIG ? formatInClusterConfig(context, env) : undefined)
      );
    },
    write: (path, text) => writeFile(shell, resolve(path), text ?? '', false),
    setConfig(chosen) {
      config = chosen;
    },
  });
  let [step, delay] = [program.next(), 0];
  while (!step.done) {
    const effect = step.value;
    if (effect.kind === 'pause' && !effect.isEndless) {
      delay += effect.after;
      step = program.next(toResult('silence'));
    } else if (config && effect.kind === 'deletion')
      step = program.next(yield* awaitDeletion(context, config, effect.request));
    else if (config && effect.kind === 'request') {
      step = program.next(yield* send(context, config, effect.request, delay));
      delay = 0;
    } else throw new UnsimulatedError('a kubectl in a pod that watches or streams');
  }
  return step.value;
}

export const podKubectl = defineNetworkTool(run);
