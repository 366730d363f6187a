/**
 * The pods through which the logs of the control plane are read. They are not stored, so only a
 * request with `CONTROL_PLANE_HEADER` finds them.
 */

import { CONTROL_PLANE_HEADER } from '../../../kube/api/podStreams';
import type { KubeList } from '../../../kube/api/types';
import { podKind } from '../kinds/podKind';
import type { ControlPlanePod, InFlightRequest, Reply } from '../types';
import type { ApiServerContext } from './etcdClient';
import { listCachedByPrefix } from './watchCache';
import { getObjectFilter } from './watchers';

export function findControlPlanePod(
  { state }: ApiServerContext,
  namespace: string,
  name: string,
): ControlPlanePod | undefined {
  return state.controlPlanePods?.find(
    ({ pod: { metadata } }) => metadata.name === name && metadata.namespace === namespace,
  );
}

const COMPONENT_PATH =
  /\/kube-system\/pods\/(etcd|kube-(apiserver|scheduler|controller-manager))(-|$)/;
const MANAGED_NOTE =
  'Orrery: this cluster has a managed control plane, whose components are not pods';

function isManagedComponent(ctx: ApiServerContext, path: string): boolean {
  return (
    COMPONENT_PATH.test(path) &&
    listCachedByPrefix(ctx, `${podKind.prefix}kube-system/kube-apiserver-`).length === 0
  );
}

/** Adds the pods to the response to a get or list. A 404 names them in a warning. */
export function withControlPlanePods(
  ctx: ApiServerContext,
  { request, info, kind }: InFlightRequest,
  reply: Reply,
): Reply & { readonly warning?: string } {
  if (request.headers?.[CONTROL_PLANE_HEADER] === undefined)
    return reply.code === 404 && isManagedComponent(ctx, info.path)
      ? { ...reply, warning: MANAGED_NOTE }
      : reply;
  const pods = ctx.state.controlPlanePods?.map(({ pod }) => pod) ?? [];
  if (kind?.type !== 'Pod' || info.namespace !== 'kube-system' || pods.length === 0) return reply;
  if (info.verb === 'list' && reply.code === 200) {
    const list = reply.body as KubeList;
    const stored = new Set(list.items.map(({ metadata }) => metadata.name));
    const matching = pods.filter(getObjectFilter(podKind, info));
    const items = [...list.items, ...matching.filter(({ metadata }) => !stored.has(metadata.name))];
    return { ...reply, body: { ...list, items } };
  }
  if (info.verb !== 'get' || reply.code !== 404) return reply;
  const found = findControlPlanePod(ctx, info.namespace, info.name);
  if (found !== undefined) return { code: 200, body: found.pod };
  const names = pods.map(({ metadata }) => metadata.name).join(', ');
  return { ...reply, warning: `Orrery: the control plane has logs under these names: ${names}` };
}
