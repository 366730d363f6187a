/** Names the two ends of a call in a scenario's `cluster.calls`: a workload and a Service. */

import type { Pod } from '../api/types';

/** Returns the `NAMESPACE/NAME` of a pod's Deployment, of any other owner, or else of the pod. */
export function getWorkloadKey({ metadata }: Pick<Pod, 'metadata'>): string {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  const suffix = `-${metadata.labels?.['pod-template-hash']}`;
  const name = owner?.name.endsWith(suffix) ? owner.name.slice(0, -suffix.length) : owner?.name;
  return `${metadata.namespace}/${name ?? metadata.name}`;
}

/**
 * Returns the `NAMESPACE/NAME` of the Service that a host name refers to, or '' if the name does not
 * have a Service's form. `caller` is the `NAMESPACE/NAME` of the calling pod or workload.
 */
export function getCalledService(host: string, caller: string): string {
  // `NAME`, or `NAME.NAMESPACE.svc` with or without the cluster's domain.
  const [, name, namespace = caller.split('/')[0]] =
    /^([^.]+)(?:\.([^.]+)\.svc(?:\..*)?)?$/.exec(host) ?? [];
  return name === undefined ? '' : `${namespace}/${name}`;
}

const ADDRESS =
  /^(?:[\w+:]+\/\/(?:[^/]*@)?)?([a-z0-9][a-z0-9.-]{0,252})(?::(\d{1,5}))?(?:[/?].*)?$/;

/** Reads a variable's value that is one URL, `HOST:PORT` or host. Returns null for any other. */
export function parseAddress(value: string): { host: string; port: number | undefined } | null {
  const [, host, port] = ADDRESS.exec(value) ?? [];
  return host === undefined ? null : { host, port: port ? Number(port) : undefined };
}
