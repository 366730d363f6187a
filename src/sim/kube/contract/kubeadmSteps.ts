/**
 * The milestones that `kubeadm init`, `join` and `reset` record as notes in the simulation's event
 * trace, so that the UI can show their progress.
 */

export type KubeadmStep =
  | 'checked'
  | 'discovered'
  | 'downloaded'
  | 'certs'
  | 'kubeconfig'
  | 'manifests'
  | 'bootstrapped'
  | 'kubelet'
  | 'configured'
  | 'uploaded'
  | 'promoted'
  | 'marked'
  | 'token'
  | 'addons'
  | 'blocked'
  // The node's etcd member has been removed from the etcd cluster.
  | 'left'
  | 'cleaned';

export const KUBEADM_NOTE = 'kubeadmStep';

export interface KubeadmNote {
  readonly step: KubeadmStep;
  readonly node: string;
  /** Depending on the step: the paths of the written files, the add-on's name, or the error. */
  readonly names: readonly string[];
  /** The sequence number of the terminal command that ran kubeadm. */
  readonly number: number;
}
