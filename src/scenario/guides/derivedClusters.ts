/**
 * Defines the starting clusters that are available only to guides. Each is a cluster from
 * `public/examples` with its worker nodes removed.
 */

export interface DerivedCluster {
  /** The id of a document in `public/examples`. */
  readonly base: string;
  /** A shell line that prepares the machine before the student begins. */
  readonly preparation?: { readonly at: string; readonly command: string };
}

export const PLAIN_ETCD = 'etcd';
export const EMPTY_MACHINE = 'empty-machine';

/**
 * etcd's tutorials pass these variables to `--endpoints` but define them on another page, so they
 * are exported in advance.
 */
const ETCD_VARIABLES = 'ENDPOINTS=127.0.0.1:2379 ENDPOINT=127.0.0.1:2379';

/** The keys are the values of `cluster` in a guide's front matter. */
export const DERIVED_CLUSTERS: ReadonlyMap<string, DerivedCluster> = new Map([
  [
    'one-node',
    {
      base: 'two-nodes',
      preparation: {
        // The node has registered by this time. Removing its taint lets it run ordinary pods.
        at: '12s',
        command: 'kubectl taint nodes --all node-role.kubernetes.io/control-plane-',
      },
    },
  ],
  [
    PLAIN_ETCD,
    {
      base: 'empty-machines',
      preparation: {
        at: '3s',
        command: `export ${ETCD_VARIABLES}; nohup etcd --data-dir=/var/lib/etcd > /var/log/etcd.log 2>&1 &`,
      },
    },
  ],
  [EMPTY_MACHINE, { base: 'empty-machines' }],
]);
