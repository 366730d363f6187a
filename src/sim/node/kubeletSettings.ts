/** The kubelet's ports, DNS settings and marks. A flag overrides the field of the same meaning. */

import { isIPv4, parseBool } from '../apiserver/flags';
import { canKubeletSetLabel } from '../kube/labelSelectors';
import type { Taint } from '../kube/types';
import { ANY_ADDRESS, LOOPBACK } from './sockets';
import type { KubeletSettings } from './types';

export interface SettingFields {
  readonly authentication?: {
    readonly anonymous?: { readonly enabled?: boolean };
    readonly webhook?: { readonly enabled?: boolean };
    readonly x509?: { readonly clientCAFile?: string };
  };
  readonly authorization?: { readonly mode?: string };
  readonly clusterDNS?: readonly string[];
  readonly clusterDomain?: string;
  readonly healthzBindAddress?: string;
  readonly healthzPort?: number;
  readonly readOnlyPort?: number;
  readonly registerWithTaints?: KubeletSettings['taints'];
}

export function readKubeletSettings(
  flags: Readonly<Record<string, string>>,
  file: SettingFields,
  clientAuthority: string,
): KubeletSettings | Error {
  const readList = (flag: string) => flags[flag]?.split(',').filter(Boolean);
  const labels = Object.fromEntries(
    (readList('node-labels') ?? []).map((pair) => `${pair}=`.split('=', 2)),
  );
  const reserved = Object.keys(labels).filter((key) => !canKubeletSetLabel(key));
  if (reserved.length > 0)
    return new Error(
      `failed to validate kubelet flags: unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: [${reserved.sort().join(' ')}]`,
    );
  const mode = flags['authorization-mode'] ?? file.authorization?.mode ?? 'Webhook';
  if (mode !== 'Webhook' && mode !== 'AlwaysAllow')
    return new Error(`failed to run Kubelet: unknown authorization mode ${mode}`);
  const isAnonymous =
    parseBool(flags['anonymous-auth'] ?? `${file.authentication?.anonymous?.enabled}`) === true;
  const isStandalone = !flags.kubeconfig;
  const webhook =
    flags['authentication-token-webhook'] ?? `${file.authentication?.webhook?.enabled}`;
  const needsClient =
    parseBool(webhook) !== false ? 'authentication' : mode === 'Webhook' && 'authorization';
  if (isStandalone && needsClient)
    return new Error(
      `failed to run Kubelet: no client provided, cannot use webhook ${needsClient}`,
    );
  const healthPort = Number(flags['healthz-port'] ?? file.healthzPort ?? 10_248);
  const sockets = [
    {
      address: flags['healthz-bind-address'] ?? file.healthzBindAddress ?? LOOPBACK,
      port: healthPort,
    },
    { address: ANY_ADDRESS, port: 10_250, isTls: true },
    { address: ANY_ADDRESS, port: Number(flags['read-only-port'] ?? file.readOnlyPort ?? 0) },
  ];
  return {
    isStandalone,
    sockets: sockets.filter(({ port }) => port > 0),
    healthPort,
    clientAuthority,
    anonymousStatus: isAnonymous ? (mode === 'Webhook' ? 403 : 200) : 401,
    dns: {
      servers: (readList('cluster-dns') ?? file.clusterDNS ?? []).filter(isIPv4),
      domain: flags['cluster-domain'] ?? file.clusterDomain ?? '',
    },
    labels,
    taints: readList('register-with-taints')?.map(toTaint) ?? file.registerWithTaints ?? [],
  };
}

/** The API server checks the effect. */
function toTaint(text: string): Taint {
  const [, key, value, effect] = /^([^=:]*)=?(.*):(.*)$/s.exec(text) ?? [];
  return { key, ...(value && { value }), effect } as Taint;
}
