/** Creates the objects that exist at the start of a recording. */

import type { LiveRun } from '../../../../src/cli/serve/liveRun';
import { KINDS } from '../../../../src/sim/control-plane/apiserver/kinds';
import { buildApiPath } from '../../../../src/sim/kube/api/api';
import type { KubeObject, Status } from '../../../../src/sim/kube/api/types';
import type { OnDemandPace } from './pace';
import { SECOND } from './recording';

/**
 * The recorded server let every authenticated user read these paths, as OpenShift's builds do;
 * upstream 1.34.3 does not.
 */
const WELL_KNOWN = [
  {
    kind: 'ClusterRole',
    rules: [{ verbs: ['get'], nonResourceURLs: ['/.well-known', '/.well-known/*'] }],
  },
  {
    kind: 'ClusterRoleBinding',
    roleRef: { kind: 'ClusterRole', name: 'well-known' },
    subjects: [{ kind: 'Group', name: 'system:authenticated' }],
  },
].map((item) => ({
  ...item,
  apiVersion: 'rbac.authorization.k8s.io/v1',
  metadata: { name: 'well-known' } as KubeObject['metadata'],
}));

/** How long an object may wait for its namespace's account, or for its custom kind. */
const MAX_CREATE_WAIT = 5 * SECOND;
/** --node-monitor-period: the node controller has seen a new Node after this long. */
const NODE_MONITOR_PERIOD = 5 * SECOND;

interface Definition extends KubeObject {
  readonly spec: { readonly scope: string; readonly names: Record<'kind' | 'plural', string> };
}

/** Returns the resource of a built-in kind, or of one that `setup` defines. */
export function findResource({ kind }: KubeObject, setup: readonly KubeObject[]) {
  const definition = setup
    .filter((object): object is Definition => object.kind === 'CustomResourceDefinition')
    .find(({ spec }) => spec.names.kind === kind)?.spec;
  return definition === undefined
    ? KINDS.find((candidate) => candidate.kind === kind)
    : { resource: definition.names.plural, isNamespaced: definition.scope === 'Namespaced' };
}

export function createSetup(live: LiveRun, pace: OnDemandPace, setup: readonly KubeObject[]): void {
  const create = (object: KubeObject) => {
    const { apiVersion, kind, metadata } = object;
    const { resource = '', isNamespaced } = findResource(object, setup) ?? {};
    const namespace = isNamespaced ? (metadata.namespace ?? 'default') : undefined;
    const path = buildApiPath({ apiVersion, resource }, { namespace });
    for (const end = live.now + MAX_CREATE_WAIT; ; pace.runTo(live.now + SECOND / 10)) {
      const { code, body } = post(live, path, object);
      if (code === 201) return;
      if (live.now > end) throw new Error(`${kind}: ${(body as Status | null)?.message}`);
    }
  };
  // Kubelets register their own nodes.
  if (pace.script !== null) {
    for (const object of setup) if (object.kind === 'Node') create(object);
    pace.runTo(live.now + NODE_MONITOR_PERIOD);
  }
  for (const object of [...WELL_KNOWN, ...setup]) if (object.kind !== 'Node') create(object);
}

function post(live: LiveRun, path: string, body: object) {
  const responses: { readonly code: number; readonly body: unknown }[] = [];
  live.request(
    { do: 'request', method: 'POST', path, body, headers: { 'user-agent': '' } },
    {
      onResponse: (response) => responses.push(response),
      onWatchEvents: () => {},
      onConnectionLost: () => responses.push({ code: 0, body: { message: 'no response' } }),
    },
  );
  for (;;) {
    const [response] = responses;
    if (response !== undefined) return response;
    live.advance(live.now + SECOND, () => responses.length > 0);
  }
}
