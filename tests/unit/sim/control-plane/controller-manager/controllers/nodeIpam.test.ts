import { expect, test } from 'vitest';
import { nodeIpamController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/nodeIpam';
import { ControllerBench, testSyncs } from '../../../../../support/controllerBench';
import { DELETING, node, spec } from '../../../../../support/kubeObjects';

const FLAGS = { flags: { 'cluster-cidr': '10.0.0.0/22' } };
const nodeWithRange = (name: string, podCIDR: string) => node(name, spec({ podCIDR }));
const assigns = (podCIDR: string) => ({ sent: { 'PATCH nodes/n1': spec({ podCIDR }) } });

testSyncs(
  nodeIpamController,
  'n1',
  [
    [
      'a larger range of another node is skipped whole',
      [nodeWithRange('n0', '10.0.0.0/23'), node('n1')],
      assigns('10.0.2.0/24'),
    ],
    ['a node that is being deleted gets no range', [node('n1', DELETING)], []],
    [
      'an assignment is tried three times',
      [node('n1')],
      { writes: Array(3).fill('PATCH nodes/n1'), events: ['CIDRAssignmentFailed'] },
      { replies: { 'PATCH nodes/n1': 500 } },
    ],
  ],
  FLAGS,
);

test('a released range is not the next to be assigned', () => {
  const bench = new ControllerBench(nodeIpamController, [node('n0'), node('n1')], FLAGS);
  bench.sync('n0');
  bench.see(nodeWithRange('n0', '10.0.0.0/24'), true);
  expect(bench.sync('n1')).toMatchObject(assigns('10.0.1.0/24'));
});
