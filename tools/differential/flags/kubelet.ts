/**
 * Starts both kubelets with one more setting. They have no kubeconfig, and their runtime's socket
 * does not exist. The real one therefore exits before it listens, dials or touches a cgroup, and a
 * setting counts as accepted if the kubelet gets as far as the socket.
 */

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseScenario, runScenario } from '../../../src';
import { findKubelet } from '../../../tests/support/kubectl';
import { type Programs, requireProgram } from '../programs';
import type { OutcomePair } from '../target';
import type { FlagStep } from './generate';
import { type Outcome, RUNNING, toOutcome } from './outcome';

const SCENARIO = `apiVersion: orrery/v1
kind: Scenario
metadata: { name: kubelet, title: Kubelet }
kubeVersion: 1.34.3
until: 1s
cluster: { controlPlane: { empty: true, terminal: cp-1 }, nodes: 1 }`;

const BASE_CONFIG = `apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: { webhook: { enabled: false } }
authorization: { mode: AlwaysAllow }
`;

function readOutcome(exitCode: number, log: string): Outcome {
  // Only a kubelet that has accepted its settings tries the runtime's socket.
  if (log.includes('validate service connection')) return RUNNING;
  // klog prints an error of several lines as an indented block.
  const quoteBlock = (_: string, block: string) =>
    `err=${JSON.stringify(block.replace(/^\t/gm, ''))}`;
  return toOutcome(exitCode, log.replace(/err=<\n(.*?)\n >/gs, quoteBlock));
}

export async function prepareKubelets(
  programs: Programs,
): Promise<(step: FlagStep) => Promise<OutcomePair<Outcome>>> {
  const inScratch = (name: string) => join(programs.folder, `kubelet-${name}`);
  const configPath = inScratch('config.yaml');
  const scratchFlags = [
    `--config=${configPath}`,
    `--root-dir=${inScratch('root')}`,
    `--cert-dir=${inScratch('pki')}`,
    `--volume-plugin-dir=${inScratch('plugins')}`,
    `--container-runtime-endpoint=unix://${inScratch('absent.sock')}`,
    '--address=127.0.0.1',
  ];
  const run = await runScenario(await parseScenario(SCENARIO));
  await run.kubectl(`systemctl stop kubelet; mkdir -p ${programs.folder}`);
  return async ({ argument }) => {
    const isFlag = argument.startsWith('--');
    const config = isFlag ? BASE_CONFIG : `${BASE_CONFIG}${argument}\n`;
    const args = isFlag ? [...scratchFlags, argument] : scratchFlags;
    writeFileSync(configPath, config);
    const child = programs.start(requireProgram(findKubelet()), args);
    const [realCode] = await once(child, 'exit');
    const real = readOutcome(realCode, programs.readLog(child));
    programs.release(child);
    const command = ['kubelet', ...args.map((arg) => `'${arg}'`)].join(' ');
    const { exitCode, stdout } = await run.kubectl(
      `echo '${config}' > ${configPath}; ${command} 2>&1`,
    );
    return { real, orrery: readOutcome(exitCode ?? 0, stdout) };
  };
}
