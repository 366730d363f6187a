/** Finalizers, annotations, labels and objects that several components know by name. */

export const FOREGROUND_FINALIZER = 'foregroundDeletion';
export const ORPHAN_FINALIZER = 'orphan';
export const DELETION_COST_ANNOTATION = 'controller.kubernetes.io/pod-deletion-cost';
export const REVISION_ANNOTATION = 'deployment.kubernetes.io/revision';
export const HOSTNAME_LABEL = 'kubernetes.io/hostname';
export const ZONE_LABEL = 'topology.kubernetes.io/zone';
export const ROOT_CA_CONFIG_MAP = 'kube-root-ca.crt';
