/** Parts of the levels' drawings, from given data. `roles.test.ts` draws whole boards. */

import { describe, expect, test } from 'vitest';
import type { PictureNode, PicturePod } from '../../../../src/scenario/levels/roles/scheduler';
import { layoutNodeColumns } from '../../../../src/views/scheduler/node-columns/layoutNodeColumns';
import { toPodBlock } from '../../../../src/views/scheduler/node-columns/podBlock';
import { schedulerLevelTexts } from '../../../../src/views/scheduler/node-columns/schedulerTexts';
import { area, containsArea } from '../../../../src/viz/geometry';
import { getMark } from '../../../support/drawnMarks';
import { partial } from '../../../support/partial';

describe('kube-scheduler', () => {
  const texts = schedulerLevelTexts.en;

  test("groups nodes in their zones' frames, and scales the columns to the largest node", () => {
    const createColumn = (name: string, zone: string, milliCpu: number) => {
      const node: PictureNode = { name, zone, milliCpu, taints: [], isReady: true };
      return { node, pods: [] };
    };
    const columns = [
      createColumn('a', 'east', 2_000),
      createColumn('b', 'west', 8_000),
      createColumn('c', 'east', 2_000),
    ];
    const { marks, cpuHeight } = layoutNodeColumns(columns, area(0, 0, 600, 300), texts);
    const isInEast = (name: string) =>
      containsArea(getMark(marks, 'zone/east'), getMark(marks, `node/${name}`));
    expect(['a', 'b', 'c'].map(isInEast)).toEqual([true, false, true]);
    expect(8 * cpuHeight).toBeLessThan(getMark(marks, 'node/b').height);
  });

  test.each<[Partial<PicturePod>, string[]]>([
    [{}, []],
    [{ priority: -5 }, ['priority -5']],
    [{ tolerates: ['gpu'] }, ['tolerates gpu']],
  ])('notes on a pod with %j: %j', (fields, notes) => {
    const pod = partial<PicturePod>({
      name: 'web',
      milliCpu: 500,
      printedStatus: 'Running',
      priority: 0,
      tolerates: [],
    });
    expect(toPodBlock({ ...pod, ...fields }, texts).notes).toEqual(notes);
  });
});
