import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { runScenario } from '../../../../../src/api/runScenario';
import { parseScenario } from '../../../../../src/api/scenarios';

export const PKI = '/etc/kubernetes/pki';
export const MANIFESTS = '/etc/kubernetes/manifests';
export const TLS = `--cacert=${PKI}/etcd/ca.crt --cert=${PKI}/etcd/server.crt --key=${PKI}/etcd/server.key`;

/** Boots a scenario, and logs in to cp-1 unless the terminal starts on a machine. */
export async function openScenario(text: string) {
  const run = await runScenario(await parseScenario(text), { until: 8 });
  const type = async (line: string) => {
    const { stdout, stderr, exitCode } = await run.kubectl(line, { timeout: '8m' });
    return { output: stdout + stderr, exitCode };
  };
  const check = (succeeds: boolean) => async (line: string) => {
    const { output, exitCode } = await type(line);
    expect(exitCode === 0, `${line}\n${output}`).toBe(succeeds);
    return output;
  };
  if (!text.includes('terminal:')) await check(true)('ssh cp-1');
  return { run, type, ok: check(true), fails: check(false) };
}

export function openCluster(version = '1.37.0', controlPlane = '1', apiserver = '{}') {
  return openScenario(`apiVersion: orrery/v1
kind: Scenario
metadata: { name: a, title: A }
kubeVersion: ${version}
cluster: { controlPlane: ${controlPlane}, nodes: 1, apiserver: ${apiserver} }
start: "2026-12-27T18:18:00Z"`);
}

export function openEmptyMachines({ nodes = 1, version = '1.37.0' } = {}) {
  return openScenario(
    readFileSync('public/examples/empty-machines.yaml', 'utf8')
      .replace('empty: true', `empty: true, nodes: ${nodes}`)
      .replace(/kubeVersion: .*/, `kubeVersion: ${version}`),
  );
}
