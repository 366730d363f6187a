import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { getFractionAtMost, samplePbs } from '../../../../src/sim/databases/quorums';
import PbsExplorer from '../../../../src/views/databases/PbsExplorer';
import {
  clampQuorum,
  createQuorumQuery,
  type EstimateQuorum,
  LEG_PRESETS,
  layoutCurve,
  quorumsOverlap,
} from '../../../../src/views/databases/pbsEstimate';

// @vitest-environment happy-dom

/** The estimate that the app uses: the simulation's own Monte Carlo. */
const estimate: EstimateQuorum = async ({ setting, waits, latencies }) => {
  const { writes, reads, waits: from } = samplePbs(setting, 1, 4_000);
  return {
    consistent: waits.map((ms) => getFractionAtMost(from, ms)),
    reads: latencies.map((ms) => getFractionAtMost(reads, ms)),
    writes: latencies.map((ms) => getFractionAtMost(writes, ms)),
  };
};

test('overlapping quorums are consistent at once, and others only eventually', async () => {
  for (const name of ['ssd', 'disk', 'exponential', 'wan'] as const)
    for (const [r, w] of [
      [1, 1],
      [2, 1],
      [2, 2],
      [1, 3],
    ] as const) {
      const { consistent } = await estimate(createQuorumQuery({ n: 3, r, w }, name));
      if (quorumsOverlap({ n: 3, r, w })) expect(consistent[0]).toBe(1);
      else expect(consistent[0]).toBeLessThan(1);
      expect(consistent.at(-1)).toBeGreaterThan(0.98);
    }
});

test('as in the PBS paper, LinkedIn on disks with N 3, R 1, W 1 is consistent at once in 43.7 % of cases', async () => {
  const { consistent } = await estimate(createQuorumQuery({ n: 3, r: 1, w: 1 }, 'disk'));
  expect(consistent[0]).toBeCloseTo(0.437, 1);
});

test('with fewer replicas the quorums shrink with them', () => {
  expect(clampQuorum({ n: 2, r: 3, w: 1 })).toEqual({ n: 2, r: 2, w: 1 });
});

test('a curve starts and ends at the edges of its plot', () => {
  const { marks } = layoutCurve({
    width: 340,
    height: 208,
    times: [0, 5, 10],
    curves: [{ name: 'consistent', shares: [0.5, 0.9, 1] }],
    dots: [
      { wait: 5, share: 0.8 },
      { wait: 99, share: 1 },
    ],
    shaded: false,
    xTitle: 'ms',
  });
  expect(marks.find(({ key }) => key === 'consistent')?.parts?.[0]?.path).toBe(
    'M48 87L188 25.4L328 10',
  );
  expect(marks.filter(({ key }) => key.startsWith('measured'))).toHaveLength(1);
});

describe('the explorer', () => {
  beforeEach(() => void vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true));
  afterEach(() => void vi.unstubAllGlobals());

  test('draws the estimate, shades overlapping quorums, and estimates again when a slider moves', async () => {
    const host = document.body.appendChild(document.createElement('div'));
    const root = createRoot(host);
    const estimateSpy = vi.fn(estimate);
    await act(async () =>
      root.render(
        <PbsExplorer estimate={estimateSpy} measured={null} lang="en" scale={1} width={340} />,
      ),
    );
    expect(host.textContent).toContain('R + W = 2 ≤ N = 3: a read can miss the newest write');
    expect(host.querySelectorAll('.pbs-chart .kit-curve')).toHaveLength(3);
    expect(host.querySelector('.pbs-chart .kit-hatch')).toBeNull();
    const marks = [...host.querySelectorAll('.dial-marks button')];
    expect(marks.map((mark) => mark.getAttribute('aria-label'))).toEqual([
      'overlap up to here: 1',
      'overlap from here: 3',
      'overlap from here: 3',
    ]);
    for (const index of [1, 2])
      await act(async () => {
        const slider = host.querySelectorAll<HTMLInputElement>('input[type=range]')[index];
        if (slider === undefined) throw new Error('there are three sliders');
        // React tracks the element's own value setter, so the prototype's setter is needed to
        // trigger a change. A dial's value is the index of its stop.
        Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(
          slider,
          '1',
        );
        slider.dispatchEvent(new Event('input', { bubbles: true }));
      });
    expect(host.textContent).toContain('R + W = 4 > N = 3');
    expect(host.textContent).toContain('100\u00a0% after 0\u00a0ms');
    expect(host.querySelector('.pbs-chart .kit-hatch')).not.toBeNull();
    expect(estimateSpy.mock.lastCall?.[0].setting).toMatchObject({
      replicas: 3,
      read: 2,
      write: 2,
    });
    act(() => root.unmount());
  });
});

test('every latency preset has axis ranges', () => {
  for (const { maxWaitMs, maxLatencyMs } of Object.values(LEG_PRESETS))
    expect(maxWaitMs * maxLatencyMs).toBeGreaterThan(0);
});
