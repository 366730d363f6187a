/** Tables of command lines, each run on its own fork of one prepared cluster. */

import { expect, test } from 'vitest';
import { runConsoleCommand } from './console';
import type { KubeCluster } from './kubeCluster';

/**
 * Of several lines, the earlier ones must succeed, and only the last is compared with `output`,
 * whatever its exit code. A string must equal all that it prints: stdout, then stderr, trimmed.
 */
type LineCase = readonly [rule: string, lines: string | readonly string[], output: string | RegExp];

/** Runs lines that must all succeed, and returns the cluster. */
export function runLines(cluster: KubeCluster, lines: readonly string[]): KubeCluster {
  for (const line of lines) {
    const { exit, stdout, stderr } = runConsoleCommand(cluster, line);
    expect(exit, `${line}\n${stdout}${stderr}`).toBe(0);
  }
  return cluster;
}

/** Returns a function that declares tests. `prepare` runs once, for the first of them. */
export function createLineTests(prepare: () => KubeCluster) {
  let prepared: KubeCluster | undefined;
  return (cases: readonly LineCase[]) =>
    test.each(cases)('%s', (_, lines, expected) => {
      prepared ??= prepare();
      const all = [lines].flat();
      const cluster = runLines(prepared.fork(), all.slice(0, -1));
      const { stdout, stderr, exit } = runConsoleCommand(cluster, all.at(-1) ?? '');
      const output = (stdout + stderr).trim();
      // A line that is still running has no exit code.
      expect(exit, output).toBeDefined();
      if (typeof expected === 'string') expect(output).toBe(expected);
      else expect(output).toMatch(expected);
    });
}
