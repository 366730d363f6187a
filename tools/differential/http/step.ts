/** A step of the HTTP target, and how it is played against one server. */

import type { KubeList, KubeObject } from '../../../src/sim/kube/api/types';
import type { ApiClient, RawRequest, RawResponse } from '../kubernetes/apiClient';
import { applyEdits, type Edit } from '../kubernetes/edits';

/**
 * In the path and the body, `$resourceVersion` and `$uid` stand for those of `object`, and
 * `$continue` for the token of the latest list.
 */
export interface HttpStep extends RawRequest {
  /** The path of the object that the request is about. It is read again after a write. */
  readonly object?: string;
  /** If set, the body is `object` as this server has it, with these edits; `body` if it has none. */
  readonly edits?: readonly Edit[];
}

export interface HttpOutcome extends RawResponse {
  /** The object after a write, or the status code of reading it. */
  readonly stored?: unknown;
}

/** Both sides start with the namespace `default` and this account, which no controller creates. */
export const SETUP: RawRequest = {
  method: 'POST',
  path: '/api/v1/namespaces/default/serviceaccounts',
  body: { metadata: { name: 'default' } },
};

/** The real server closes the connection when a handler panics. That counts as a rejection. */
function toAbortedResponse(error: NodeJS.ErrnoException): RawResponse {
  if (error.code !== 'ECONNRESET') throw error;
  return { code: 500, type: '', warnings: [], body: 'the connection was closed' };
}

export class HttpSide {
  private continueToken = '';

  /** `settle` waits until the server's own caches and controllers have seen a write. */
  constructor(
    private readonly client: ApiClient,
    private readonly settle: (step: HttpStep) => unknown,
  ) {}

  async play(step: HttpStep): Promise<HttpOutcome> {
    const response = await this.client.send(await this.resolve(step)).catch(toAbortedResponse);
    this.continueToken =
      (response.body as KubeList | null)?.metadata?.continue ?? this.continueToken;
    if (step.method === 'GET') return response;
    if (response.code < 300 && !step.path.endsWith('?dryRun=All')) await this.settle(step);
    if (step.object === undefined) return response;
    const { code, body } = await this.client.send({ method: 'GET', path: step.object });
    return { ...response, stored: code === 200 ? body : code };
  }

  private async resolve({ object, edits, ...request }: HttpStep): Promise<RawRequest> {
    const needsObject =
      edits !== undefined || /\$(uid|resourceVersion)/.test(JSON.stringify(request));
    const read =
      object && needsObject ? await this.client.send({ method: 'GET', path: object }) : null;
    const current = read?.code === 200 ? (read.body as KubeObject) : null;
    const body = edits ? applyEdits(current ?? request.body, edits) : request.body;
    const text = JSON.stringify({ ...request, body })
      .replaceAll('$resourceVersion', current?.metadata.resourceVersion ?? '1')
      .replaceAll('$uid', current?.metadata.uid ?? 'none')
      .replaceAll('$continue', encodeURIComponent(this.continueToken));
    return JSON.parse(text);
  }
}
