// @vitest-environment happy-dom

import { act } from 'react';
import { describe, expect, onTestFinished, test } from 'vitest';
import {
  FaultSetting,
  NextFaultLinks,
} from '../../../../../src/features/activities/labs/FaultSetting';
import type { OpenedLab } from '../../../../../src/features/session/saved-work/openLab';
import { updateWork } from '../../../../../src/features/session/saved-work/savedWork';
import { partial } from '../../../../support/partial';
import { renderAlone } from '../../../../support/renderAlone';

describe('the links to other faults', () => {
  async function listLinks(Links: typeof FaultSetting, seed: number) {
    const opened = partial<OpenedLab>({ source: { kind: 'lab', id: 'a' }, key: 'a', seed });
    const { container, listTexts } = renderAlone(<Links opened={opened} />);
    while (container.querySelector('a:not([href])'))
      await act(() => new Promise((resolve) => setTimeout(resolve, 1)));
    const links = [...container.querySelectorAll('a')].map(
      ({ textContent, href }) => `${textContent}: ${/seed=(\d+)/.exec(href)?.[1]}`,
    );
    return { current: listTexts('[aria-current]')[0], links };
  }

  test.each([
    [3, 'One fault', 'Two faults (hard): 1000001', 'Another fault: 4'],
    [1_000_003, 'Two faults (hard)', 'One fault: 1', 'Another pair: 1000004'],
  ])('at seed %i, the setting is "%s"', async (seed, current, otherSetting, next) => {
    expect(await listLinks(FaultSetting, seed)).toEqual({ current, links: [otherSetting, next] });
    expect((await listLinks(NextFaultLinks, seed)).links).toEqual([next, otherSetting]);
  });

  test('skip the seeds that the student has played', async () => {
    onTestFinished(() => localStorage.clear());
    for (const seed of [4, 1_000_001]) updateWork('a', seed, { hasGivenUp: true });
    expect((await listLinks(NextFaultLinks, 3)).links).toEqual([
      'Another fault: 5',
      'Two faults (hard): 1000002',
    ]);
  });
});
