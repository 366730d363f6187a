/**
 * Reads the kubelet's node name, authentication, ports, DNS, labels and taints from its flags and
 * configuration file. A flag overrides the corresponding field of the file.
 */

import { toDottedSysctl } from '../../kube/api/sysctls';
import type { Taint } from '../../kube/api/types';
import { ANY_ADDRESS, KUBELET_PORT, LOOPBACK } from '../../kube/component-base/sockets';
import { isIPv4, parseBool } from '../../kube/config/flags';
import type { KubeletSettings } from '../../nodes/host/machineTypes';

const DEFAULT_HEALTH_PORT = 10_248;

export interface SettingFields {
  readonly authentication?: {
    readonly anonymous?: { readonly enabled?: boolean };
    readonly webhook?: { readonly enabled?: boolean };
    readonly x509?: { readonly clientCAFile?: string };
  };
  readonly authorization?: { readonly mode?: string };
  readonly allowedUnsafeSysctls?: readonly string[];
  readonly clusterDNS?: readonly string[];
  readonly clusterDomain?: string;
  readonly address?: string;
  readonly port?: number;
  readonly healthzBindAddress?: string;
  readonly healthzPort?: number;
  readonly providerID?: string;
  readonly readOnlyPort?: number;
  readonly registerWithTaints?: KubeletSettings['taints'];
}

export function readKubeletSettings(
  flags: Readonly<Record<string, string>>,
  file: SettingFields,
  clientAuthority: string,
  hostName: string,
): KubeletSettings | Error {
  const readList = (flag: string) => flags[flag]?.split(',').filter(Boolean);
  const nodeName = (flags['hostname-override'] || hostName).trim().toLowerCase();
  if (nodeName === '') return new Error('failed to run Kubelet: empty hostname is invalid');
  const mode = flags['authorization-mode'] ?? (file.authorization?.mode || 'Webhook');
  if (mode === '') return new Error('failed to run Kubelet: no authorization mode specified');
  if (mode !== 'Webhook' && mode !== 'AlwaysAllow')
    return new Error(`failed to run Kubelet: unknown authorization mode ${mode}`);
  const isAnonymous =
    parseBool(flags['anonymous-auth'] ?? `${file.authentication?.anonymous?.enabled}`) === true;
  const isStandalone = !flags.kubeconfig;
  const usesTokenWebhook =
    parseBool(
      flags['authentication-token-webhook'] ?? `${file.authentication?.webhook?.enabled}`,
    ) !== false;
  if (isStandalone && (usesTokenWebhook || mode === 'Webhook'))
    return new Error(
      `failed to run Kubelet: no client provided, cannot use webhook ${usesTokenWebhook ? 'authentication' : 'authorization'}`,
    );
  // The status for an anonymous caller, if anonymous access is enabled. In Webhook mode it is 403,
  // since no role grants anonymous callers access to the kubelet.
  const statusIfAuthenticated = mode === 'Webhook' ? 403 : 200;
  const healthPort = Number(flags['healthz-port'] ?? file.healthzPort ?? DEFAULT_HEALTH_PORT);
  const address = flags.address ?? (file.address || ANY_ADDRESS);
  const serverPort = Number(flags.port ?? file.port ?? KUBELET_PORT);
  const sockets = [
    {
      address: flags['healthz-bind-address'] ?? (file.healthzBindAddress || LOOPBACK),
      port: healthPort,
    },
    { address, port: serverPort, isTls: true },
    { address, port: Number(flags['read-only-port'] ?? file.readOnlyPort ?? 0) },
  ];
  const sysctls = readList('allowed-unsafe-sysctls') ?? file.allowedUnsafeSysctls;
  return {
    nodeName,
    hasCloudProvider: flags['cloud-provider'] === 'external',
    providerId: flags['provider-id'] ?? file.providerID ?? '',
    asksAuthorizer: mode === 'Webhook',
    isStandalone,
    // Port 0 turns a listener off.
    sockets: sockets.filter(({ port }) => port > 0),
    healthPort,
    clientAuthority,
    anonymousStatus: isAnonymous ? statusIfAuthenticated : 401,
    dns: {
      servers: (readList('cluster-dns') ?? file.clusterDNS ?? []).filter(isIPv4),
      domain: flags['cluster-domain'] ?? file.clusterDomain ?? '',
    },
    ...(Array.isArray(sysctls) && {
      allowedUnsafeSysctls: sysctls.map(String).map(toDottedSysctl),
    }),
    labels: readNodeLabels(flags),
    taints: readList('register-with-taints')?.map(toTaint) ?? file.registerWithTaints ?? [],
  };
}

export function readNodeLabels(flags: Readonly<Record<string, string>>): Record<string, string> {
  const pairs = flags['node-labels']?.split(',').filter(Boolean) ?? [];
  // The added `=` gives a bare key the empty value.
  return Object.fromEntries(pairs.map((pair) => `${pair}=`.split('=', 2)));
}

/** Parses `KEY[=VALUE]:EFFECT`. */
function toTaint(text: string): Taint {
  const [, key, value, effect] = /^([^=:]*)=?(.*):(.*)$/s.exec(text) ?? [];
  return { key, ...(value && { value }), effect } as Taint;
}
