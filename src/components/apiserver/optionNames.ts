/**
 * Every page knows these names, the first one too, which must not fetch the schemas of `commandLine.ts` for them.
 * Their records in `flags.ts` come with a cluster.
 */
export const FLAG_NAMES = [
  'enable-admission-plugins',
  'disable-admission-plugins',
  'allow-privileged',
  'authorization-mode',
  'anonymous-auth',
  'token-auth-file',
  'cors-allowed-origins',
  'advertise-address',
  'bind-address',
  'endpoint-reconciler-type',
  'apiserver-count',
  'service-cluster-ip-range',
  'tls-cert-file',
  'tls-private-key-file',
  'cert-dir',
  'enable-priority-and-fairness',
  'max-requests-inflight',
  'max-mutating-requests-inflight',
  'request-timeout',
  'audit-policy-file',
  'audit-log-path',
] as const;
