/** The real side of the kubectl target: a whole control plane, the node script and kubectl. */

import { execFile, execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { findControllerManager, findKubectl, findScheduler } from '../../../tests/support/kubectl';
import {
  buildKubeconfig,
  type ControlPlane,
  formatFlags,
  startControlPlane,
} from '../kubernetes/controlPlane';
import { type Programs, requireProgram } from '../programs';
import { MANAGER_FLAGS, NodeScript, type Send } from './nodeScript';
import { type CommandOutput, type KubectlStep, ObjectReader, type Revisions } from './step';

/** The console's user, as in a line of a token file. */
const CONSOLE_USER = 'kubernetes-admin,,system:masters';
const MILLIS = {
  poll: 25,
  /** The silence that suffices if the cluster is in the expected state. */
  quiet: 70,
  /** The silence that suffices in any state. The Job controller batches changes for a second. */
  longQuiet: 2_500,
  /** The namespace controller starts after 5 s. */
  quietWhileTerminating: 8_000,
  maxCommand: 20_000,
  maxSettle: 20_000,
};
/** The default rate limits would make the controllers slow. */
const COMPONENT_FLAGS = {
  'leader-elect': 'false',
  'secure-port': 0,
  'kube-api-qps': 500,
  'kube-api-burst': 500,
};

/** Returns the release of the real kubectl, such as `1.36.4`. */
export function readKubectlVersion(): string {
  const text = execFileSync(requireProgram(findKubectl()), ['version', '--client', '-o', 'json']);
  return JSON.parse(String(text)).clientVersion.gitVersion.replace(/^v/, '');
}

export async function startRealCluster(programs: Programs): Promise<RealCluster> {
  const [kubectl, manager, scheduler] = [findKubectl, findControllerManager, findScheduler].map(
    (find) => requireProgram(find()),
  ) as [string, string, string];
  const controlPlane = await startControlPlane(programs, CONSOLE_USER);
  const kubeconfig = join(programs.folder, 'kubeconfig');
  writeFileSync(kubeconfig, buildKubeconfig(controlPlane));
  const managerFlags = {
    ...MANAGER_FLAGS,
    'use-service-account-credentials': 'true',
    'flex-volume-plugin-dir': join(programs.folder, 'plugins'),
  };
  programs.start(manager, formatFlags({ ...COMPONENT_FLAGS, ...managerFlags, kubeconfig }));
  programs.start(scheduler, formatFlags({ ...COMPONENT_FLAGS, kubeconfig }));
  const cluster = new RealCluster(controlPlane, programs, kubectl);
  await cluster.prepare();
  return cluster;
}

export class RealCluster {
  private readonly send: Send = (request) => this.controlPlane.client.send(request);
  private readonly script = new NodeScript(
    this.send,
    () => `${new Date().toISOString().slice(0, 19)}Z`,
  );
  private revisions: Revisions = new Map();
  private revision = 0;
  private changedAt = 0;
  private reader = new ObjectReader(this.send, this.revisions);

  constructor(
    private readonly controlPlane: ControlPlane,
    private readonly programs: Programs,
    private readonly kubectl: string,
  ) {}

  async prepare(): Promise<void> {
    await this.script.registerNodes();
    await this.programs.waitUntil('the controllers have started', async () => {
      const { body } = await this.send({ method: 'GET', path: '/api/v1/nodes' });
      const account = await this.send({
        method: 'GET',
        path: '/api/v1/namespaces/default/serviceaccounts/default',
      });
      return account.code === 200 && !JSON.stringify(body).includes('not-ready');
    });
    await this.waitForQuiet(MILLIS.longQuiet);
    await this.controlPlane.store.save();
    this.reader = new ObjectReader(this.send, this.revisions);
  }

  /** Controllers may write while their objects disappear, so this repeats until nothing is left. */
  async reset(): Promise<void> {
    const hadDefinition = [...this.revisions.keys()].some((key) =>
      key.includes('customresourcedefinitions'),
    );
    while (await this.controlPlane.store.restore()) await this.waitForQuiet(4 * MILLIS.quiet);
    // kubectl caches discovery.
    if (hadDefinition)
      rmSync(join(this.programs.folder, '.kube'), { recursive: true, force: true });
    this.reader = new ObjectReader(this.send, this.revisions);
  }

  async run({ args, files = {} }: KubectlStep): Promise<CommandOutput> {
    const { folder } = this.programs;
    const cwd = join(folder, 'files');
    rmSync(cwd, { recursive: true, force: true });
    mkdirSync(cwd);
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    const env = {
      PATH: process.env.PATH,
      HOME: folder,
      TMPDIR: folder,
      KUBECONFIG: join(folder, 'kubeconfig'),
      TZ: 'UTC',
      GOGC: 'off',
      GOMAXPROCS: '1',
    };
    const options = {
      cwd,
      env,
      timeout: MILLIS.maxCommand,
      killSignal: 'SIGKILL',
      maxBuffer: 2 ** 26,
    } as const;
    const finished = new Promise<CommandOutput>((resolve) => {
      const child = execFile(this.kubectl, args, options, (_, stdout, stderr) =>
        resolve({ stdout, stderr, exit: child.exitCode }),
      );
      child.stdin?.end();
    });
    // Commands such as `delete` and `drain` wait for the nodes.
    for (;;) {
      const output = await Promise.race([finished, sleep(4 * MILLIS.poll)]);
      await this.poll();
      if (output !== undefined) return output;
    }
  }

  /**
   * Returns the changed objects once the controllers are done. Nothing announces that, so it waits
   * for silence: briefly if the objects are as expected, and otherwise long enough to be sure.
   */
  async settle(isExpected: (objects: readonly unknown[]) => boolean): Promise<unknown[]> {
    const start = performance.now();
    for (;;) {
      await this.waitForQuiet(MILLIS.quiet);
      const objects = await this.reader.readChanged(this.revisions);
      const isTerminating = JSON.stringify(objects).includes('"phase":"Terminating"');
      const quiet = performance.now() - Math.max(start, this.changedAt);
      const isOver = quiet > (isTerminating ? MILLIS.quietWhileTerminating : MILLIS.longQuiet);
      if (isExpected(objects) || isOver || performance.now() - start > MILLIS.maxSettle)
        return objects;
      await sleep(4 * MILLIS.poll);
    }
  }

  private async waitForQuiet(millis: number): Promise<void> {
    const end = performance.now() + MILLIS.maxSettle;
    await this.poll();
    while (performance.now() < Math.min(end, this.changedAt + millis)) {
      await sleep(MILLIS.poll);
      await this.poll();
    }
  }

  /** Notes what has changed, and lets the nodes react. */
  private async poll(): Promise<void> {
    const { store } = this.controlPlane;
    if ((await store.getRevision()) === this.revision) return;
    const { revision, kvs } = await store.list(true);
    this.revision = revision;
    this.revisions = new Map(kvs.map(({ key, mod_revision }) => [atob(key), Number(mod_revision)]));
    await this.script.syncPods();
    this.changedAt = performance.now();
  }
}
