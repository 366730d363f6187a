import { expect, test } from 'vitest';
import { arrangeMachineRows } from '../../../../../src/views/cloud-controller-manager/provider/machineRows';
import { area } from '../../../../../src/viz/geometry';

test("the provider's title has room above the machines on a phone, and at their left otherwise", () => {
  const [phone, desktop] = [true, false].map((isNarrow) => {
    const content = { isNarrow, hasCalls: false, nodeHeight: 60, hasWaitingRow: false };
    const { provider, machines } = arrangeMachineRows(
      area(0, 0, isNarrow ? 370 : 900, 340),
      content,
    );
    return { above: machines.y - provider.y, left: machines.x - provider.x };
  });
  expect(phone.above).toBeGreaterThan(desktop.above);
  expect(desktop.left).toBeGreaterThan(phone.left);
});
