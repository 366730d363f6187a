import { pathOf } from '../../../../kube/api';
import { compareQuantities, sumOf } from '../../../../kube/quantity';
import { isInScope, namesAbout, type ResourceQuota, usageOf } from '../../../../kube/quotas';
import { timestamp } from '../../../../kube/time';
import type { KubeObject, Pod, ResourceList, Status } from '../../../../kube/types';
import { resourceQuotaKind } from '../../kinds/quotaKinds';
import { objectsUnder } from '../cache';
import { qualified } from '../status';
import { ALLOWED, type Attributes, containersOf, forbid, type Plugin } from './plugin';

interface Charging {
  /** Quotas that have taken the charge. */
  readonly done: readonly string[];
  /** The one that is being written; '' = it waits for somebody else's write. */
  readonly writing: string;
  readonly conflicts: number;
}
const NOT_BEGUN: Charging = { done: [], writing: '', conflicts: 0 };

/** After so many more tries the client gets the conflict (resourcequota/controller.go, checkAttributes). */
const RETRIES = 3;

/**
 * Adds what an object will use to `status.used` before it is stored, on the version that it has judged by: of two who
 * want the last share, at whichever servers, one is judged again (apiserver pkg/admission/plugin/resourcequota).
 */
export const resourceQuota: Plugin<KubeObject | null, Charging> = {
  name: 'ResourceQuota',
  validate: (attributes) => {
    const { turn, namespace, heard, isDryRun, memo = NOT_BEGUN } = attributes;
    if (!mayUseMore(attributes)) return ALLOWED;
    let { done, conflicts } = memo;
    if (memo.writing !== '' && heard !== undefined) {
      if (heard.code < 400) done = [...done, memo.writing];
      else if (conflicts === RETRIES) return { refused: heard.body as Status };
      else conflicts += 1;
    }
    const charged = charges(
      attributes,
      quotasOf(attributes).filter(({ metadata }) => !done.includes(metadata.name)),
    );
    if (typeof charged === 'string') return forbid(attributes, charged);
    const [next] = charged;
    if (next === undefined || isDryRun) return ALLOWED;
    // A server works on one namespace at a time, so that it does not conflict with itself.
    const ahead = turn.state.inFlight.find(
      ({ request, info }) =>
        request.client === turn.self &&
        info.verb === 'update' &&
        info.resource === resourceQuotaKind.resource &&
        info.namespace === namespace,
    );
    if (ahead !== undefined)
      return { waits: { behind: ahead.request.id }, memo: { done, conflicts, writing: '' } };
    const { name } = next.metadata;
    const path = pathOf(resourceQuotaKind, { namespace, name, sub: 'status' });
    return { waits: { method: 'PUT', path, body: next }, memo: { done, conflicts, writing: name } };
  },
};

function mayUseMore({ kind, subresource, operation, object, before }: Attributes): boolean {
  if (!kind.isNamespaced || subresource !== '') return false;
  if (operation !== 'UPDATE') return operation === 'CREATE';
  if (kind.kind !== 'Pod') return kind.kind === 'Service' || kind.kind === 'PersistentVolumeClaim';
  // A deadline takes a pod into another scope.
  return (
    !(object as Pod).spec.activeDeadlineSeconds !== !(before as Pod).spec.activeDeadlineSeconds
  );
}

/** What the server has just written, its cache may not have yet. */
function quotasOf({ turn, namespace, heard }: Attributes): ResourceQuota[] {
  const known = objectsUnder(turn, `${resourceQuotaKind.prefix}${namespace}/`) as ResourceQuota[];
  if (heard?.code !== 200) return known;
  const written = heard.body as ResourceQuota;
  const { uid, resourceVersion } = written.metadata;
  return known.map((one) =>
    one.metadata.uid === uid && Number(one.metadata.resourceVersion) < Number(resourceVersion)
      ? written
      : one,
  );
}

/** The quotas that change, as they shall be; a text = why not. Only a status restricts (CheckRequest). */
function charges(
  attributes: Attributes,
  quotas: readonly ResourceQuota[],
): ResourceQuota[] | string {
  const object = attributes.object as KubeObject; // nothing is deleted
  const namesOf = (quota: ResourceQuota) =>
    namesAbout(qualified(attributes.kind), quota.status?.hard);
  const concerned = quotas.filter((quota) => namesOf(quota).length > 0 && isInScope(quota, object));
  for (const quota of concerned) {
    const names = namesOf(quota);
    const unsaid = object.kind === 'Pod' ? unspecified(object as Pod, names) : '';
    if (unsaid !== '') return `failed quota: ${quota.metadata.name}: must specify ${unsaid}`;
    if (names.some((name) => quota.status?.used?.[name] === undefined))
      return `status unknown for quota: ${quota.metadata.name}, resources: ${names.join(',')}`;
  }
  const charged: ResourceQuota[] = [];
  for (const quota of concerned) {
    const { hard = {}, used = {} } = quota.status ?? {};
    const requested = growthOf(attributes, quota, namesOf(quota));
    const sums = Object.entries(requested).map(
      ([name, more]) => [name, sumOf(used[name] ?? '0', more)] as const,
    );
    const exceeded = sums.filter(([name, sum]) => compareQuantities(sum, hard[name] ?? '0') > 0);
    const said = (amounts: ResourceList) =>
      exceeded.map(([name]) => `${name}=${amounts[name]}`).join(',');
    if (exceeded.length > 0)
      return `exceeded quota: ${quota.metadata.name}, requested: ${said(requested)}, used: ${said(used)}, limited: ${said(hard)}`;
    if (sums.length > 0)
      charged.push({ ...quota, status: { hard, used: { ...used, ...Object.fromEntries(sums) } } });
  }
  return charged;
}

/** What it needs beyond what it had. What it needs less, only the controller gives back. */
function growthOf(
  { turn, kind, object, before }: Attributes,
  quota: ResourceQuota,
  names: readonly string[],
): ResourceList {
  const time = timestamp(turn.state.epoch, turn.now);
  const usage = (one: KubeObject | null) =>
    one !== null && isInScope(quota, one) ? usageOf(qualified(kind), one, time) : {};
  const [now, old] = [usage(object), usage(before)];
  const changes = names.map(
    (name) => [name, sumOf(now[name] ?? '0', `-${old[name] ?? 0}`)] as const,
  );
  return Object.fromEntries(changes.filter(([, change]) => compareQuantities(change, '0') > 0));
}

/** Of processor and memory alone every container must say what it takes, unless the pod says it for all. */
function unspecified({ spec }: Pod, names: readonly string[]): string {
  if (Object.keys({ ...spec.resources?.requests, ...spec.resources?.limits }).length > 0) return '';
  const missing = names.flatMap((name) => {
    const [, what, resource] = /^(?:(requests|limits)\.)?(cpu|memory)$/.exec(name) ?? [];
    if (resource === undefined) return [];
    const silent = containersOf(spec).filter(
      ({ resources }) =>
        resources?.[what === 'limits' ? what : 'requests']?.[resource] === undefined,
    );
    return silent.length === 0
      ? []
      : `${name} for: ${silent
          .map((one) => one.name)
          .sort()
          .join(',')}`;
  });
  return missing.join('; ');
}
