import { SortedMap } from '../../../kernel/sortedMap';
import { dotted, type Span, spanOf } from '../../../kube/addresses';
import { keyOf } from '../../../kube/api';
import type { Change } from '../../../kube/client/informer';
import type { Node } from '../../../kube/types';
import { known } from './machinery/caches';
import { patching } from './machinery/owning';
import { ask, controller, fail, type SyncContext } from './machinery/syncing';
import { tellOfNode } from './nodelifecycle';

/** What a node is given when it has registered. */

interface Ranges {
  /** By the names of nodes; also what was sent and is not in the cache yet. */
  readonly held: SortedMap<Span>;
  /** The search goes on from here, so a range that was given back rests as long as it can (cidr_set.go). */
  readonly next: number;
}

/** Cuts --cluster-cidr into a range for the pods of each node (pkg/controller/nodeipam/ipam/range_allocator.go). */
export const nodeIpamController = controller<Ranges>({
  name: 'node-ipam-controller',
  account: 'node-controller',
  signs: 'cidrAllocator',
  needs: 'allocate-node-cidrs',
  workers: 1,
  retries: Number.POSITIVE_INFINITY,
  memory: { held: SortedMap.of(), next: 0 },
  hears: {
    nodes: ({ type, object, before }: Change<Node>, desk) => {
      const [name, range] = [keyOf(object), object.spec?.podCIDR];
      if (type !== 'deleted' && range === undefined) desk.queue(name);
      else if (type === 'deleted' || range !== before?.spec?.podCIDR) {
        const span = type === 'deleted' ? null : spanOf(range ?? '');
        desk.remember(({ held, next }) => ({ held: held.withAll([[name, span]]), next }));
      }
    },
  },
  *sync(job) {
    const node = known(job.caches, 'nodes', job.key);
    if (node === null || node.spec?.podCIDR || node.metadata.deletionTimestamp) return;
    const span = job.memory.held.get(job.key) ?? reserve(job);
    if (span === null) {
      tellOfNode(job, node.metadata, 'CIDRNotAvailable');
      return yield* fail(
        'failed to allocate cidr from cluster cidr at idx:0: CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range',
      );
    }
    const podCIDR = `${dotted(span.first)}/${job.flags['node-cidr-mask-size']}`;
    const patch = patching('nodes', node, { spec: { podCIDR, podCIDRs: [podCIDR] } });
    for (let tries = 1; ; tries += 1) {
      const { error } = yield* ask(patch);
      if (error === '') return;
      if (tries < 3) continue; // cidrUpdateRetries
      tellOfNode(job, node.metadata, 'CIDRAssignmentFailed');
      yield* fail(error);
    }
  },
});

function reserve(job: SyncContext<Ranges>): Span | null {
  const { flags, memory, key } = job;
  const whole = spanOf(flags['cluster-cidr']) as Span; // or the manager would not have started
  const size = 2 ** (32 - flags['node-cidr-mask-size']);
  const taken = [...memory.held.values()];
  for (let passed = 0; passed < whole.size; ) {
    const first = whole.first + ((memory.next + passed) % whole.size);
    const other = taken.find((one) => one.first < first + size && first < one.first + one.size);
    if (other === undefined) {
      const next = first + size - whole.first;
      job.remember(({ held }) => ({ held: held.with(key, { first, size }), next }));
      return { first, size };
    }
    passed += Math.max(size, other.first + other.size - first);
  }
  return null;
}
