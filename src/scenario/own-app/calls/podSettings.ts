/** Lists the host names that a pod is given: in its commands, environment, ConfigMaps and Secrets. */

import { asFields, type Fields } from '../../../sim/base/kernel/json';
import { memoizeByIdentity } from '../../../sim/base/kernel/memoize';
import type { Manifest } from '../../../sim/kube/api/types';
import { parseAddress } from '../../../sim/kube/config/workloadCalls';
import { getField, toList } from '../workloads';
import { type HostMention, listSettingHosts, listTextHosts } from './hostMentions';

/** Returns a ConfigMap or Secret of the pod's namespace. */
export type FindSource = (kind: 'ConfigMap' | 'Secret', name: unknown) => Manifest | undefined;

/** A name that the pod resolves by itself may be no host, so it counts only if a Service has it. */
export function listPodHosts(podSpec: Fields, findSource: FindSource): HostMention[] {
  const listHosts = (container: Fields, isRunning: boolean) => [
    ...listVariableHosts(container, findSource, isRunning),
    ...listTextHosts([...toList(container.command), ...toList(container.args)].join(' ')),
  ];
  const mentions = [
    ...toList(podSpec.containers).flatMap((container) => listHosts(asFields(container), true)),
    ...toList(podSpec.initContainers).flatMap((container) => listHosts(asFields(container), false)),
    ...toList(podSpec.volumes).flatMap((volume) => listVolumeHosts(volume, findSource)),
  ];
  const aliases = new Set([
    ...toList(podSpec.hostAliases).flatMap((alias) => toList(getField(alias, 'hostnames'))),
    ...mentions.flatMap(({ host, isAlias }) => (isAlias ? host : [])),
  ]);
  return mentions.map((it) => (aliases.has(it.host) ? { ...it, isSurelyHost: false } : it));
}

/** A later variable replaces an earlier one, and `env` comes after `envFrom`. */
function listVariableHosts(
  { env, envFrom }: Fields,
  findSource: FindSource,
  isRunning: boolean,
): HostMention[] {
  const variables = new Map<string, readonly HostMention[]>();
  /** The run follows a variable that is one address, unless its value is a Secret's, and so made up. */
  function add(
    variable: string,
    value: string,
    hosts: readonly HostMention[],
    isSecret: boolean,
  ): void {
    const address = isRunning && !isSecret ? parseAddress(value) : null;
    variables.set(
      variable,
      hosts.map((it) => (it.host === address?.host ? { ...it, variable } : it)),
    );
  }
  for (const { configMapRef, secretRef } of toList(envFrom).map(asFields)) {
    const { name } = asFields(secretRef ?? configMapRef);
    const source = findSource(secretRef ? 'Secret' : 'ConfigMap', name);
    if (source === undefined) continue;
    for (const [key, hosts] of getHostsByKey(source))
      add(key, readEntries(source).get(key) ?? '', hosts, secretRef !== undefined);
  }
  for (const { name, value, valueFrom } of toList(env).map(asFields)) {
    const { configMapKeyRef, secretKeyRef } = asFields(valueFrom);
    const reference = asFields(secretKeyRef ?? configMapKeyRef);
    const source = findSource(secretKeyRef ? 'Secret' : 'ConfigMap', reference.name);
    const text = String(value ?? (source && readEntries(source).get(String(reference.key))) ?? '');
    add(String(name), text, listSettingHosts(String(name), text), secretKeyRef !== undefined);
  }
  return [...variables.values()].flat();
}

function listVolumeHosts(volume: unknown, findSource: FindSource): HostMention[] {
  return [volume, ...toList(getField(volume, 'projected', 'sources'))]
    .map(asFields)
    .flatMap(({ configMap, secret }) => {
      const { name, secretName, items } = asFields(secret ?? configMap);
      const source = findSource(secret ? 'Secret' : 'ConfigMap', secretName ?? name);
      const keys = toList(items).map((item) => getField(item, 'key'));
      return [...(source ? getHostsByKey(source) : [])]
        .filter(([key]) => keys.length === 0 || keys.includes(key))
        .flatMap(([, hosts]) => hosts);
    });
}

/** Many workloads may share one source, so it is searched once. */
const getHostsByKey = memoizeByIdentity(
  (source: Manifest): ReadonlyMap<string, readonly HostMention[]> =>
    new Map([...readEntries(source)].map(([key, value]) => [key, listSettingHosts(key, value)])),
);

const readEntries = memoizeByIdentity((source: Manifest): ReadonlyMap<string, string> => {
  const read = (field: string) =>
    Object.entries(asFields(getField(source, field))).map(
      ([key, value]) => [key, String(value)] as const,
    );
  if (source.kind !== 'Secret') return new Map(read('data'));
  const decoded = read('data').map(([key, value]) => [key, decodeSecretValue(value)] as const);
  return new Map([...decoded, ...read('stringData')]);
});

/** Host names are ASCII, so the bytes need no further decoding. */
function decodeSecretValue(base64: string): string {
  try {
    return atob(base64);
  } catch {
    return '';
  }
}
