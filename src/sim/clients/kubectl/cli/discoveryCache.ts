/** Without a cache, kubectl fails in discovery and never sends its request (client-go discovery). */

import { stampLine } from '../../../kube/component-base/klog';
import { createClientError, createRequestError, type KubectlError } from '../errors';
import type { RequestResult } from '../types';
import { type Program, type Shell, sendRequest } from './program';

/** Only whether this file exists matters. The workstation always has a cache. */
const CACHE_FILE = '/root/.kube/cache/discovery/servergroups.json';
const CREDENTIALS_ERROR = 'the server has asked for the client to provide credentials';

/** Returns the error after `tries` failures, or null. With `--token`, a 401 counts despite a cache. */
export function* tryDiscovery(shell: Shell, tries: number): Program<KubectlError | null> {
  const isCached = !shell.node || shell.read(CACHE_FILE) !== undefined;
  if (isCached && !shell.hasFlag('token')) return null;
  for (let i = 1; ; i += 1) {
    const result = yield* sendRequest(shell, {
      method: 'GET',
      path: isCached ? '/api' : '/api?timeout=32s',
    });
    if (isCached && result.code !== 401) return null;
    if (result.error === '') {
      shell.write(CACHE_FILE, `${JSON.stringify(result.body)}\n`);
      return null;
    }
    // Go repeats a GET whose connection was closed.
    if (result.error.endsWith(': EOF') && i < tries) continue;
    const [cause, error] = describeFailure(result);
    const text = JSON.stringify(`couldn't get current server API group list: ${cause}`);
    shell.err(
      `${stampLine(`E memcache.go:265] "Unhandled Error" err=${text}`, Math.round(shell.now() * 1_000))}\n`,
    );
    if (i >= tries) return error;
  }
}

/** The discovery client does not decode the server's Status. */
function describeFailure(result: RequestResult): [cause: string, error: KubectlError] {
  if (result.code === 401)
    return [
      CREDENTIALS_ERROR,
      createClientError(`You must be logged in to the server (${CREDENTIALS_ERROR})`),
    ];
  if (result.code !== 403) return [result.error, createRequestError(result)];
  return [
    'unknown',
    createRequestError({ ...result, body: { reason: 'Forbidden', message: 'unknown' } }),
  ];
}
