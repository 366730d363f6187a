import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MANIFESTS, openEmptyMachines, PKI } from './cluster';

interface Case {
  readonly config?: string;
  /** Orrery is known to answer differently. The test fails once it agrees. */
  readonly differs?: true;
  readonly steps: readonly { line: string; exit: number; output: string }[];
}

const CASES: readonly Case[] = JSON.parse(
  readFileSync('tests/conformance/control-plane/kubeadm/mistakes.json', 'utf8'),
);

test('configurations and single phases get the answers of kubeadm 1.34.3', async () => {
  const { ok, type } = await openEmptyMachines({ version: '1.34.3' });
  for (const { config = 'junk\n', differs = false, steps } of CASES) {
    await ok(`rm -rf ${PKI} /etc/kubernetes/*.conf ${MANIFESTS}/*
      echo ${btoa(config)} | base64 -d > /c.yaml`);
    const actual = [];
    for (const { line } of steps) {
      const { output, exitCode } = await type(line);
      actual.push({ line, exit: exitCode, output: output.replace(/^Orrery:.*\n/gm, '') });
    }
    if (differs) expect.soft(actual, config).not.toEqual(steps);
    else expect.soft(actual, config).toEqual(steps);
  }
});
