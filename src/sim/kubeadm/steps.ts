/** The progress that `kubeadm init`, `join` and `reset` record in the trace, for the page to show. */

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
  // The node's member has left etcd.
  | 'left'
  | 'cleaned';

export const KUBEADM_NOTE = 'kubeadmStep';

export interface KubeadmNote {
  readonly step: KubeadmStep;
  readonly node: string;
  /** The paths of the files that it has written, the add-on's name, or the error. */
  readonly names: readonly string[];
  /** The number of the terminal's line. */
  readonly number: number;
}
