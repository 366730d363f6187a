/** The starting clusters that only guides have. Each is a shipped one without its workers. */

export interface DerivedCluster {
  /** The id of a document in `public/examples`. */
  readonly base: string;
  /** A shell line that prepares the machine before the student begins. */
  readonly preparation?: { readonly at: string; readonly command: string };
}

export const PLAIN_ETCD = 'etcd';
export const EMPTY_MACHINE = 'empty-machine';

/** etcd's own tutorials pass these variables to `--endpoints`, and set them on another page. */
const ETCD_VARIABLES = 'ENDPOINTS=127.0.0.1:2379 ENDPOINT=127.0.0.1:2379';

/** By the name that a guide's front matter gives as `cluster`. */
export const DERIVED_CLUSTERS: ReadonlyMap<string, DerivedCluster> = new Map([
  [
    'one-node',
    {
      base: 'two-nodes',
      preparation: {
        // Once the node has registered, it may run ordinary pods too.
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
