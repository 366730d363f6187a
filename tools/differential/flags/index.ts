/** The flags target: whether a program starts with one more flag, and if not, its exit and its error. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseScenario, runScenario } from '../../../src';
import {
  findApiServer,
  findControllerManager,
  findScheduler,
} from '../../../tests/support/kubectl';
import { buildKubeconfig, formatFlags, startControlPlane } from '../kubernetes/controlPlane';
import { findFreePorts, type Programs, requireProgram } from '../programs';
import type { Target } from '../target';
import { type FlagStep, generateFlagStep, generateKubeletStep } from './generate';
import { prepareKubelets } from './kubelet';
import { type Outcome, RUNNING, toOutcome } from './outcome';

/** A program counts as running if it is still there this long after it has opened its port. */
const GRACE_MS = 500;
const FINDERS = {
  'kube-apiserver': findApiServer,
  'kube-controller-manager': findControllerManager,
  'kube-scheduler': findScheduler,
};

async function prepareRealServers(
  programs: Programs,
): Promise<(step: FlagStep) => Promise<Outcome>> {
  const plane = await startControlPlane(programs);
  const kubeconfig = join(programs.folder, 'kubeconfig');
  writeFileSync(kubeconfig, buildKubeconfig(plane));
  // As after the edit of a manifest, the program's predecessor still holds the Lease.
  for (const name of ['kube-controller-manager', 'kube-scheduler'])
    await plane.client.require({
      method: 'POST',
      path: '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases',
      body: { metadata: { name }, spec: { holderIdentity: 'other', leaseDurationSeconds: 3_600 } },
    });
  const servingFlags = Object.entries(plane.flags).filter(([name]) =>
    /^(bind-address|tls-)/.test(name),
  );
  const clientFlags = { ...Object.fromEntries(servingFlags), kubeconfig };
  const flags = {
    'kube-apiserver': plane.flags,
    'kube-controller-manager': {
      ...clientFlags,
      controllers: '*',
      'flex-volume-plugin-dir': join(programs.folder, 'plugins'),
    },
    'kube-scheduler': clientFlags,
  };
  return async (step) => {
    const { argument } = step;
    const component = step.component as keyof typeof FINDERS;
    const [port = 0] = await findFreePorts(1);
    const args = [...formatFlags({ ...flags[component], 'secure-port': port }), argument];
    const child = programs.start(requireProgram(FINDERS[component]()), args);
    await programs.waitUntil(
      `${component} ${argument} serves or exits`,
      async () => child.exitCode !== null || programs.readLog(child).includes('Serving securely'),
    );
    if (child.exitCode === null) await sleep(GRACE_MS);
    const outcome =
      child.exitCode === null ? RUNNING : toOutcome(child.exitCode, programs.readLog(child));
    programs.release(child);
    return outcome;
  };
}

const SCENARIO = `apiVersion: orrery/v1
kind: Scenario
metadata: { name: flags, title: Flags }
kubeVersion: 1.34.3
until: 6s
cluster: { controlPlane: 1, nodes: 1 }`;

async function playInOrrery({ component, argument }: FlagStep): Promise<Outcome> {
  const run = await runScenario(await parseScenario(SCENARIO));
  const runLine = async (line: string) => (await run.kubectl(line)).stdout;
  await runLine('ssh cp-1');
  // The flag goes last in the manifest's command, which ends just above `image`.
  await runLine(
    `sed -i 's|^    image:|    - ${argument}\\n&|' /etc/kubernetes/manifests/${component}.yaml; sleep 7`,
  );
  if (run.getValue(`machines.cp-1.components.${component}.restarts`) === 0) return RUNNING;
  const [containerId] = (await runLine(`crictl ps -q --state exited --name ${component}`)).split(
    '\n',
  );
  const { status } = JSON.parse(await runLine(`crictl inspect ${containerId}`));
  return toOutcome(status.exitCode, await runLine(`crictl logs ${containerId} 2>&1`));
}

export const flagsTarget: Target<FlagStep, Outcome> = {
  generate: (random) => [generateFlagStep(random)],
  async start(programs) {
    const playKubelet = await prepareKubelets(programs);
    let playReal: Awaited<ReturnType<typeof prepareRealServers>> | undefined;
    const play = async (step: FlagStep) => {
      if (step.component === 'kubelet') return playKubelet(step);
      playReal ??= await prepareRealServers(programs);
      return { real: await playReal(step), orrery: await playInOrrery(step) };
    };
    return async () => ({ play, close: async () => {} });
  },
  // klog starts a line with the time and the process ID.
  mask: ({ exitCode, line }) => ({
    exitCode,
    line: line.replace(/^([EF])\d{4} [\d:.]+ +\d+/, '$1'),
  }),
  isRejected: ({ exitCode }) => exitCode !== null,
  hasDiverged: () => true,
  formatStep: ({ component, argument }) => `${component} ${argument}`,
  area: 'control-plane',
  toVector: (id, played) =>
    played.map(({ step, real: { exitCode, line } }) => ({
      id,
      component: step.component,
      change: { append: [step.argument] },
      exitCode,
      afterSeconds: null,
      lastLines: exitCode === null ? [] : [line],
    })),
};

export const kubeletFlagsTarget: Target<FlagStep, Outcome> = {
  ...flagsTarget,
  generate: (random) => [generateKubeletStep(random)],
};
