/** The types of a scenario's settings for the driver that provisions and attaches volumes. */

/**
 * Provisioner names by driver: local folders, the same under the name of Rancher's provisioner, the
 * cloud's CSI driver, or the controller manager itself.
 */
export const PROVISIONERS = {
  local: 'orrery.example/local-path',
  'local-path': 'rancher.io/local-path',
  csi: 'disk.csi.orrery.example',
  'in-tree': 'kubernetes.io/gce-pd',
} as const;

/** The driver, and the settings of the default class. */
export interface StorageSpec {
  readonly driver: keyof typeof PROVISIONERS;
  readonly volumeBindingMode: 'Immediate' | 'WaitForFirstConsumer';
  readonly reclaimPolicy: 'Delete' | 'Retain';
  /** The name of the default class, if it is not the driver's usual one. */
  readonly className?: string | undefined;
  /** If false, a claim without a class waits for a volume without one. */
  readonly isDefaultClass?: boolean | undefined;
  /** The driver also serves the classes of these provisioners, such as `ebs.csi.aws.com`. */
  readonly otherProvisioners?: readonly string[] | undefined;
  /** A claim for several nodes gets an NFS share, instead of an error. */
  readonly fileShares?: boolean | undefined;
}
