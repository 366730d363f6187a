import { VERSION_VARIABLE } from '../../../src/sim/clients/kubectl/cli/clientVersion';
import { loadApiDescriptions } from '../../../src/sim/clients/kubectl/cli/descriptions';
import { toGoJson } from '../../../src/sim/control-plane/apiserver/server/encoding';
import type { ApiServerState } from '../../../src/sim/control-plane/apiserver/types';
import type { Method } from '../../../src/sim/kube/api/api';
import { formatTimestamp } from '../../../src/sim/kube/api/time';
import { KubeCluster } from '../../../tests/support/kubeCluster';
import { SHARED_FLAGS } from '../kubernetes/controlPlane';
import { MANAGER_FLAGS, NodeScript, type Send } from './nodeScript';
import {
  type CommandOutput,
  formatCommand,
  type KubectlOutcome,
  type KubectlStep,
  ObjectReader,
  type Revisions,
} from './step';

const SECONDS = { tick: 0.1, quiet: 1.5, quietWhileTerminating: 7, maxCommand: 20, maxSettle: 20 };
/** Keys that change all the time. */
const BUSY_KEY = /^\/registry\/(leases|events)\//;
/** The real server has these objects from its start. The simulated one writes them when asked. */
const ON_DEMAND_LISTS = ['/apis/networking.k8s.io/v1/servicecidrs'];

let booted: Promise<KubeCluster> | undefined;

/** The cluster is always 1.34, like the real one. `kubectlVersion` selects another client. */
export async function openOrrery(
  kubectlVersion?: string,
): Promise<(step: KubectlStep) => Promise<KubectlOutcome>> {
  booted ??= boot();
  const side = new OrrerySide((await booted).fork());
  const reader = new ObjectReader(side.send, side.listRevisions());
  return async (step) => {
    const output = await side.run(step, kubectlVersion);
    await side.settle();
    return { ...output, objects: await reader.readChanged(side.listRevisions()) };
  };
}

async function boot(): Promise<KubeCluster> {
  await loadApiDescriptions();
  const cluster = new KubeCluster({
    // Masks leave the dates of 2025 alone.
    start: '2026-06-01T00:00:00Z',
    ready: 15,
    cluster: {
      nodes: 0,
      etcd: { members: 1 },
      network: { latency: '200us', clientLatency: '200us' },
      apiserver: { flags: SHARED_FLAGS },
      controllers: { flags: MANAGER_FLAGS },
    },
  });
  const side = new OrrerySide(cluster);
  await side.script.registerNodes();
  for (const path of ON_DEMAND_LISTS) await side.send({ method: 'GET', path });
  cluster.runFor(10);
  return cluster;
}

class OrrerySide {
  readonly send: Send = async ({ method, path, body, headers }) => {
    const agent = { 'user-agent': 'differential' };
    const response = this.cluster.request(method as Method, path, body, { ...agent, ...headers });
    return { code: response.code, body: toGoJson(response.body) };
  };
  readonly script = new NodeScript(this.send, () =>
    formatTimestamp(this.server.epoch, this.cluster.world.at),
  );
  private syncedState = '';

  constructor(private readonly cluster: KubeCluster) {}

  private get server(): ApiServerState {
    return this.cluster.getState('apiserver/apiserver');
  }

  listRevisions(): Revisions {
    const entries = [...this.server.cache.objects].filter(([key]) => !BUSY_KEY.test(key));
    return new Map(entries.map(([key, { metadata }]) => [key, Number(metadata.resourceVersion)]));
  }

  async run(step: KubectlStep, kubectlVersion?: string): Promise<CommandOutput> {
    const { cluster } = this;
    const index = cluster.commands.length;
    const assignment = kubectlVersion ? `${VERSION_VARIABLE}=${kubectlVersion} ` : '';
    cluster.runAction({
      do: 'kubectl',
      command: assignment + formatCommand(step),
      files: step.files,
    });
    const end = cluster.now + SECONDS.maxCommand;
    while (cluster.commands[index]?.exit === undefined && cluster.now < end) await this.tick();
    const { said = [], exit = null } = cluster.commands[index] ?? {};
    if (exit === null) cluster.runAction({ do: 'interrupt' });
    const getText = (isError: boolean) =>
      said.flatMap((chunk) => (chunk.isError === isError ? chunk.text : [])).join('');
    return { stdout: getText(false), stderr: getText(true), exit };
  }

  /** Runs until nothing has changed for a while. A namespace's contents go only after 5 s. */
  async settle(): Promise<void> {
    const { cluster } = this;
    const end = cluster.now + SECONDS.maxSettle;
    for (let changedAt = cluster.now; cluster.now < end; ) {
      if (await this.tick()) changedAt = cluster.now;
      const isTerminating = this.server.cache.objects
        .range('/registry/namespaces/', '/registry/namespaces0')
        .some(([, { metadata }]) => metadata.deletionTimestamp !== undefined);
      if (cluster.now - changedAt > (isTerminating ? SECONDS.quietWhileTerminating : SECONDS.quiet))
        return;
    }
  }

  /** Lets time pass, and reports whether an object has changed. */
  private async tick(): Promise<boolean> {
    this.cluster.runFor(SECONDS.tick);
    const state = [...this.listRevisions().values()].join();
    if (state === this.syncedState) return false;
    this.syncedState = state;
    await this.script.syncPods();
    return true;
  }
}
