/** What ties kubeadm's CoreDNS pod to its Corefile, as the API server stores it. */

import { isSameJson } from '../kernel/json';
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
 * Returns a pod template as it is hashed for the names of its pods. Saved commands contain the names
 * of CoreDNS's pods, which came from a template without the fields above, so those are left out while
 * they are unchanged. A template from a real cluster, known by its security context, is hashed whole.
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
