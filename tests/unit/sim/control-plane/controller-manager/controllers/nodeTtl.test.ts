import { expect, test } from 'vitest';
import { ttlController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/nodeTtl';
import { ControllerBench } from '../../../../../support/controllerBench';
import { node } from '../../../../../support/kubeObjects';

test('the TTL rises above 100 nodes, and falls only below 90', () => {
  const bench = new ControllerBench(ttlController, []);
  const nodes = Array.from({ length: 101 }, (_, i) => node(`n${i}`));
  const getTtlAt = (count: number) => {
    for (const item of nodes.slice(0, count)) bench.see(item);
    for (const item of nodes.slice(count)) bench.see(item, true);
    return Object.values(Object(bench.sync('n0').sent['PATCH nodes/n0']).metadata.annotations)[0];
  };
  expect([100, 101, 90, 89].map(getTtlAt)).toEqual(['0', '15', '15', '0']);
});
