import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { runDifferentialCommand } from '../../../tools/differential/command';
import { findMismatch } from '../../../tools/differential/compare';
import { runDifferential } from '../../../tools/differential/differential';
import { maskOutput, maskValue } from '../../../tools/differential/kubernetes/masks';
import { Programs } from '../../../tools/differential/programs';
import type { Target } from '../../../tools/differential/target';
import { NIGHTLY } from '../../support/nightly';

function createFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-differences-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

async function runCommand(...args: string[]) {
  const output = { out: '', err: '' };
  const code = await runDifferentialCommand(args, {
    out: (text) => (output.out += text),
    err: (text) => (output.err += text),
    readStdin: () => '',
  });
  return { code, ...output };
}

/** A set of numbers that rejects duplicates. Its model forgets to reject those from 7 on. */
const setTarget: Target<number, { isAdded: boolean; id: string }> = {
  generate: (random) => Array.from({ length: 20 }, () => random.integer(0, 9)),
  start: async () => async () => {
    const members = new Set<number>();
    return {
      async play(step) {
        const isAdded = !members.has(step);
        members.add(step);
        return { real: { isAdded, id: 'a' }, orrery: { isAdded: isAdded || step >= 7, id: 'b' } };
      },
      close: async () => {},
    };
  },
  mask: ({ isAdded }) => ({ isAdded }),
  isRejected: ({ isAdded }) => !isAdded,
  hasDiverged: () => true,
  formatStep: (step) => `add ${step}`,
  area: 'sets',
  toVector: (name, played) => ({
    name,
    steps: played.map(({ step, real }) => [step, real.isAdded]),
  }),
};

describe('the differential test', () => {
  const run = (target = setTarget) =>
    runDifferential(target, { name: 'set', seed: 1, steps: 30, shrink: 1, out: createFolder() });

  test('finds a fault, shrinks it to the steps that it needs and writes it as a vector', async () => {
    const { steps, agreed, wronglyAccepted, differences } = await run();
    expect([steps, agreed, wronglyAccepted]).toEqual([
      30,
      30 - differences.length,
      differences.length,
    ]);
    const [shrunk, unshrunk] = differences;
    const number = Number(shrunk?.steps[0]?.slice(4));
    expect(number).toBeGreaterThanOrEqual(7);
    expect(shrunk).toMatchObject({ path: 'isAdded', real: false, orrery: true });
    expect(JSON.parse(readFileSync(shrunk?.vector ?? '', 'utf8')).steps).toEqual([
      [number, true],
      [number, false],
    ]);
    expect(unshrunk?.steps.length).toBeGreaterThan(2);
  });

  test('still reports a difference that a second play shows again', async () => {
    const [once, twice] = [await run(), await run({ ...setTarget, hasRaces: true })];
    expect([twice.agreed, twice.raced]).toEqual([once.agreed, 0]);
  });

  test('names the first field that differs, whatever the order of keys', () => {
    expect(findMismatch({ a: 1, b: [2] }, { b: [2], a: 1 })).toBeNull();
    expect(findMismatch({ a: [{ b: 1 }] }, { a: [{ b: 1, c: 2 }] })).toEqual({
      path: 'a[0].c',
      orrery: 2,
    });
  });

  test('masks allocated values but not requested ones', () => {
    const spec = {
      clusterIPs: ['10.96.0.50', '10.101.7.3'],
      ports: [{ nodePort: 30_080 }, { nodePort: 31_234 }],
    };
    expect(maskValue(spec)).toEqual({
      clusterIPs: ['10.96.0.50', 'CLUSTER-IP'],
      ports: [{ nodePort: 30_080 }, { nodePort: 'NODE-PORT' }],
    });
    expect(maskOutput('web-5d8f7c6b9d-x2x4z   1/1   Running   0   12s\n', [])).toBe(
      'web-HASH-RANDOM  1/1  Running  0  AGE\n',
    );
  });

  test('masks the port of the server itself, but not that of another Service', () => {
    const service = (name: string, targetPort: unknown) => ({
      metadata: { name },
      spec: { ports: [{ targetPort }] },
    });
    expect(maskValue({ items: [service('kubernetes', 40_123), service('web', 8443)] })).toEqual({
      items: [service('kubernetes', 'SERVER-PORT'), service('web', 8443)],
    });
  });

  test('reports a server that exits, with its log', async () => {
    const programs = new Programs();
    onTestFinished(() => programs.stop());
    programs.start(process.execPath, ['-e', 'console.error("no such flag")']);
    await expect(programs.waitUntil('it serves', async () => false)).rejects.toThrow(
      /has exited:\nno such flag/,
    );
  });

  test.each([
    [['helm'], 'unknown target "helm"'],
    [['--steps', '0'], '--steps needs an integer from 1'],
    [['--seed', '1.5'], '--seed needs an integer from 0'],
  ])('rejects %j', async (args, message) => {
    expect(await runCommand(...args)).toMatchObject({
      code: 2,
      err: expect.stringContaining(message),
    });
  });
});

describe('against a real control plane', NIGHTLY, () => {
  test.for([
    ['http', 200, 0.99],
    ['selectors', 300, 0.99],
    ['parameters', 300, 0.99],
    ['crd-schemas', 300, 0.99],
    ['crd-objects', 300, 0.99],
    ['kubectl', 60, 0.9],
    ['etcdctl', 100, 0.97],
    ['etcd-kv', 200, 0.99],
  ] as const)(
    'most %s steps agree',
    { timeout: 900_000 },
    async ([target, steps, minShare], { skip }) => {
      const options = [
        '--steps',
        String(steps),
        '--shrink',
        '0',
        '--out',
        createFolder(),
        '--json',
      ];
      const { code, out, err } = await runCommand(target, ...options);
      if (code === 2 && err.includes('on the PATH')) skip(err);
      expect(err).toBe('');
      const report = JSON.parse(out);
      expect(report.agreed, out).toBeGreaterThanOrEqual(steps * minShare);
      expect(report.rejected).toBeGreaterThan(0);
    },
  );
});
