import { isSameJson } from '../../../kernel/json';
import { keyOf } from '../../../kube/api';
import type { Labels, Node } from '../../../kube/types';
import { isTrue } from '../../apiserver/objects';
import { allKnown, known } from '../../controllers/sim/machinery/caches';
import { getting, patching, updating } from '../../controllers/sim/machinery/owning';
import {
  ask,
  controller,
  fail,
  ROUND,
  type Sync,
  type SyncContext,
} from '../../controllers/sim/machinery/syncing';
import { flag } from '../cloudFlags';
import { type Machine, UNINITIALIZED, ZONAL } from '../types';
import { askCloud } from './provider';

/** The two controllers that keep Nodes true to their machines (k8s.io/cloud-provider, controllers/node and nodelifecycle). */

const SHUTDOWN = { key: 'node.cloudprovider.kubernetes.io/shutdown', effect: 'NoSchedule' };

function has({ spec }: Node, { key }: { readonly key: string }): boolean {
  return spec?.taints?.some((one) => one.key === key) === true;
}

function instanceOf({ metadata, spec }: Node) {
  return { name: metadata.name, providerID: spec?.providerID ?? '' };
}

/** A node takes no pods until this one has written down which machine it is. */
export const cloudNodeController = controller({
  name: 'cloud-node-controller',
  account: 'node-controller',
  period: flag('node-status-update-frequency'),
  workers: flag('concurrent-node-syncs'),
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  hears: {
    nodes({ type, object }, desk) {
      if (type !== 'deleted' && (has(object, UNINITIALIZED) || strayLabels(object)))
        desk.queue(keyOf(object));
    },
  },
  *sync(job) {
    if (job.key === ROUND) return yield* refreshAddresses(job);
    const node = known(job.caches, 'nodes', job.key);
    if (node === null) return;
    if (has(node, UNINITIALIZED)) return yield* initialize(job, node);
    const labels = strayLabels(node);
    const answer = labels && (yield* ask(patching('nodes', node, { metadata: { labels } })));
    if (answer?.error) yield* fail(answer.error);
  },
});

/** The beta label is still the one that counts (labelReconcileInfo); null = all agree. */
function strayLabels({ metadata: { labels = {} } }: Node): Labels | null {
  const stray = Object.values(ZONAL).flatMap(([stable, beta]) =>
    beta in labels && labels[stable] !== labels[beta] ? [[stable, labels[beta]]] : [],
  );
  return stray.length > 0 ? Object.fromEntries(stray) : null;
}

/** UpdateNodeSpecBackoff. */
const UPDATE_TRIES = 20;

function* initialize(job: SyncContext<null>, first: Node): Sync {
  const { name, providerID } = instanceOf(first);
  const { error, body: machine } = yield* askCloud('InstanceMetadata', { name, providerID });
  if (error !== '' || !(providerID || machine.providerID)) {
    const why = error || `cloud provider does not set node provider ID for node ${name}`;
    yield* fail(`failed to get instance metadata for node ${name}: ${why}`);
  }
  if (addressesOf(first, machine) === null)
    yield* fail(`provided node ip for node "${name}" is not valid`);
  for (let tries = 1; ; tries += 1) {
    const node = known(job.newest, 'nodes', name) ?? (yield* fail(`node "${name}" not found`));
    const written = yield* ask(updating('nodes', initialized(node, machine)));
    if (written.error === '') break;
    if (written.code !== 409 || tries === UPDATE_TRIES) yield* fail(written.error);
  }
  job.note('nodeInitialized', { node: name });
  yield* writeAddresses(first, machine);
  job.report(first, 'Normal', 'Synced', 'Node synced successfully');
}

function initialized(node: Node, machine: Machine): Node {
  const labels = Object.entries(ZONAL).flatMap(([field, keys]) => {
    const value = machine[field as keyof typeof ZONAL];
    return value ? keys.map((key) => [key, value]) : [];
  });
  const { taints: all = [], providerID, ...spec } = node.spec;
  const taints = all.filter(({ key }) => key !== UNINITIALIZED.key);
  return {
    ...node,
    metadata: {
      ...node.metadata,
      labels: { ...node.metadata.labels, ...Object.fromEntries(labels) },
    },
    spec: {
      ...spec,
      providerID: providerID || machine.providerID,
      ...(taints.length > 0 && { taints }),
    },
  };
}

/** A kubelet's --node-ip comes first, in place of others of its type; null = the machine does not have it. */
function addressesOf(
  { metadata, status }: Node,
  { addresses }: Machine,
): Machine['addresses'] | null {
  const isName = ({ type }: { readonly type: string }) => type === 'Hostname';
  const all = addresses.some(isName)
    ? addresses
    : [...addresses, ...(status?.addresses?.filter(isName) ?? [])];
  const said = metadata.annotations?.['alpha.kubernetes.io/provided-node-ip']?.split(',') ?? [];
  const chosen = said.map((ip) => all.filter(({ address }) => address === ip));
  if (chosen.some(({ length }) => length === 0)) return null;
  const first = chosen.flat();
  return [...first, ...all.filter(({ type }) => first.every((one) => one.type !== type))];
}

function* writeAddresses(node: Node, machine: Machine): Sync {
  const addresses = machine.addresses.length > 0 ? addressesOf(node, machine) : null;
  if (addresses === null || isSameJson(addresses, node.status?.addresses)) return;
  // Merged by their type, two of one type would become one.
  const status = { addresses: [...addresses, { $patch: 'replace' }] };
  yield* ask(patching('nodes', node, { status }, 'status'));
}

function* refreshAddresses({ caches }: SyncContext<null>): Sync {
  for (const node of allKnown(caches, 'nodes').filter((one) => !has(one, UNINITIALIZED))) {
    const { error, body } = yield* askCloud('InstanceMetadata', instanceOf(node));
    if (error === '') yield* writeAddresses(node, body);
  }
}

/** Asks about nodes that are not ready, and only about them. It believes a "no"; after an error it does nothing. */
export const cloudNodeLifecycleController = controller({
  name: 'cloud-node-lifecycle-controller',
  account: 'node-controller',
  period: 'node-monitor-period',
  workers: 1,
  retries: 0,
  memory: null,
  hears: {},
  reads: ['nodes'],
  *sync(job) {
    for (const node of allKnown(job.caches, 'nodes'))
      yield* isTrue(node.status?.conditions, 'Ready')
        ? markShutDown(node, false)
        : inquire(job, node);
  },
});

function* inquire(job: SyncContext<null>, node: Node): Sync {
  const { name, uid } = node.metadata;
  const exists = yield* askCloud('InstanceExists', instanceOf(node));
  if (exists.error !== '') return;
  if (!exists.body) {
    job.note('machineMissing', { node: name });
    const message = `Deleting node ${name} because it does not exist in the cloud provider`;
    job.report({ kind: 'Node', name, uid }, 'Normal', 'DeletingNode', message);
    yield* ask({ ...getting('nodes', name), method: 'DELETE' });
    return;
  }
  const isOff = yield* askCloud('InstanceShutdown', instanceOf(node));
  if (isOff.error !== '' || !isOff.body || has(node, SHUTDOWN)) return;
  job.note('machineShutDown', { node: name });
  yield* markShutDown(node, true);
}

/** Others write taints too, so it reads the node anew before each try (node/helpers/taints.go). */
function* markShutDown(seen: Node, isOff: boolean): Sync {
  for (let tries = 0; tries < 5 && has(seen, SHUTDOWN) !== isOff; tries += 1) {
    const { error, body } = yield* ask(getting('nodes', keyOf(seen)));
    if (error !== '') return;
    const { metadata, spec } = body as Node;
    const others = spec?.taints?.filter(({ key }) => key !== SHUTDOWN.key) ?? [];
    const taints = isOff ? [...others, SHUTDOWN] : others;
    const patch = {
      metadata: { resourceVersion: metadata.resourceVersion },
      spec: { taints: taints.length > 0 ? taints : null },
    };
    if ((yield* ask(patching('nodes', seen, patch))).code !== 409) return;
  }
}
