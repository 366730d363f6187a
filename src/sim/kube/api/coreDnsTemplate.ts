/**
 * The fields of kubeadm's CoreDNS pod template that depend on its Corefile (arguments, probes and
 * the volume), with the API server's defaults filled in.
 */

import { isSameJson } from '../../base/kernel/json';
import type { Container } from './containerTypes';
import type { PodTemplate } from './types';

const createProbe = (path: string, port: number) => ({
  httpGet: { path, port, scheme: 'HTTP' },
  failureThreshold: 3,
  periodSeconds: 10,
  successThreshold: 1,
  timeoutSeconds: 1,
});

export const COREDNS_CONTAINER_FIELDS = {
  args: ['-conf', '/etc/coredns/Corefile'],
  livenessProbe: {
    ...createProbe('/health', 8080),
    failureThreshold: 5,
    initialDelaySeconds: 60,
    timeoutSeconds: 5,
  },
  readinessProbe: createProbe('/ready', 8181),
  volumeMounts: [{ mountPath: '/etc/coredns', name: 'config-volume', readOnly: true }],
};

export const COREDNS_VOLUMES = [
  {
    name: 'config-volume',
    configMap: {
      defaultMode: 0o644,
      items: [{ key: 'Corefile', path: 'Corefile' }],
      name: 'coredns',
    },
  },
];

/**
 * Returns the form of a pod template from which the hash in its pods' names is computed.
 *
 * Commands in saved links refer to CoreDNS pods by names that were hashed without
 * `COREDNS_CONTAINER_FIELDS` and `COREDNS_VOLUMES`. To keep those names valid, these fields are
 * removed unless the user has changed them. A template from a real cluster, recognized by its
 * `securityContext`, is returned unchanged.
 */
export function withoutCoreDnsFields(template: PodTemplate): PodTemplate {
  if (template.spec?.serviceAccountName !== 'coredns') return template;
  const {
    volumes,
    containers: [first, ...others],
    ...spec
  } = template.spec;
  const { args, livenessProbe, readinessProbe, volumeMounts, ...container } = first as Container;
  const isUnchanged =
    container.securityContext === undefined &&
    isSameJson(
      [volumes, { args, livenessProbe, readinessProbe, volumeMounts }],
      [COREDNS_VOLUMES, COREDNS_CONTAINER_FIELDS],
    );
  return isUnchanged
    ? { ...template, spec: { ...spec, containers: [container, ...others] } }
    : template;
}
