/**
 * Names of the modeled kube-apiserver flags. They are separate so that every page, including the
 * landing page, can use them without loading the command-line schemas. The flag definitions load
 * with a cluster.
 */
export const FLAG_NAMES = [
  'enable-admission-plugins',
  'disable-admission-plugins',
  'allow-privileged',
  'default-not-ready-toleration-seconds',
  'default-unreachable-toleration-seconds',
  'authorization-mode',
  'anonymous-auth',
  'token-auth-file',
  'enable-bootstrap-token-auth',
  'cors-allowed-origins',
  'advertise-address',
  'bind-address',
  'endpoint-reconciler-type',
  'apiserver-count',
  'service-cluster-ip-range',
  'service-node-port-range',
  'tls-cert-file',
  'tls-private-key-file',
  'cert-dir',
  'enable-priority-and-fairness',
  'max-requests-inflight',
  'max-mutating-requests-inflight',
  'request-timeout',
  'event-ttl',
  'runtime-config',
  'audit-policy-file',
  'audit-log-path',
] as const;

/** Makes the server read the token file that the scenario provides. */
export const TOKEN_FILE_FLAGS = { 'token-auth-file': '/etc/kubernetes/tokens.csv' };
