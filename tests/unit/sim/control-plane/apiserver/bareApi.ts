/** An API server without controllers, scheduler or kubelet, so that only a test changes objects. */

import { expect } from 'vitest';
import type { ClientIdentity } from '../../../../../src/sim/clients/kubectl/types';
import type { ApiResponse, ApiWatch, Method } from '../../../../../src/sim/kube/api/api';
import type { KubeObject, Status } from '../../../../../src/sim/kube/api/types';
import type { RequestOptions } from '../../../../../src/sim/kube/client/apiClient';
import { KubeCluster } from '../../../../support/kubeCluster';

export const TEAM = '/api/v1/namespaces/team';
export const PODS = `${TEAM}/pods`;
/** The path of a resource of an API group, in the namespace `team`. */
export const inGroup = (group: string, resource: string) =>
  `/apis/${group}/v1/namespaces/team/${resource}`;

/** A pod named `p` with the one container `c`. */
export function podWith(spec: object = {}, container: object = {}, metadata: object = {}) {
  return {
    metadata: { name: 'p', ...metadata },
    spec: { containers: [{ name: 'c', image: 'nginx:1', ...container }], ...spec },
  };
}

/** An object with this name. `fields` go beside its metadata, and `metadata` into it. */
export const named = (name: string, fields: object = {}, metadata: object = {}) => ({
  metadata: { name, ...metadata },
  ...fields,
});

/** The message of a refusal, or '' for a success. */
export const getRefusal = ({ code, body }: ApiResponse) =>
  code < 400 ? '' : ((body as Status).message ?? `${code}`);

/** Matches a refusal that has the text, or a success if the text is ''. */
export const refusalWith = (text: string) => text && expect.stringContaining(text);

const MERGE_PATCH = { 'content-type': 'application/merge-patch+json' };

let booted: KubeCluster | undefined;

function boot(): KubeCluster {
  const cluster = new KubeCluster({ ready: 0, cluster: { etcd: { members: 1 }, nodes: 1 } });
  for (const id of cluster.findEntityIds(/^(scheduler|controllers|kubelet)\//))
    cluster.send(id, { type: 'STOP' });
  cluster.runUntil(4);
  cluster.create('/api/v1/namespaces', named('team'));
  cluster.create(`${TEAM}/serviceaccounts`, named('default'));
  cluster.runFor(0.02);
  return cluster;
}

/** Each instance starts with the empty namespace `team`. */
export class BareApi {
  private readonly cluster: KubeCluster;

  constructor() {
    booted ??= boot();
    this.cluster = booted.fork();
  }

  /** Returns once the server's cache has the change. A PATCH is a merge patch by default. */
  send(
    method: Method,
    path: string,
    body?: unknown,
    by?: ClientIdentity,
    headers: RequestOptions['headers'] = method === 'PATCH' ? MERGE_PATCH : {},
  ): ApiResponse {
    const response = this.cluster.request(method, path, body, headers, by);
    this.cluster.runFor(0.02);
    return response;
  }

  /** Opens a watch, and returns a function that lists its events so far. */
  watch(path: string): () => ApiWatch['events'] {
    const { id } = this.send('GET', path);
    return () =>
      this.cluster.events
        .map(({ body }) => body as ApiWatch)
        .flatMap((message) =>
          message.type === 'ApiWatch' && message.id === id ? message.events : [],
        );
  }

  wait(seconds: number): void {
    this.cluster.runFor(seconds);
  }

  /** Throws unless the request succeeds. */
  must<O = KubeObject>(method: Method, path: string, body?: unknown): O {
    const response = this.send(method, path, body);
    if (response.code >= 400) throw new Error(getRefusal(response));
    return response.body as O;
  }

  /** Creates an object, and gives it the status that its controller would. */
  create<O extends KubeObject>(path: string, object: object, status?: object): O {
    const created = this.must<O>('POST', path, object);
    return status
      ? this.must('PATCH', `${path}/${created.metadata.name}/status`, { status })
      : created;
  }
}
