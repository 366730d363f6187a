import * as v from 'valibot';
import { expect, it } from 'vitest';
import { type Action, getActionDefinition } from '../../../../src/actions/registry';
import { createLabelAction } from '../../../../src/actions/sampleObjects';
import type { Scenario } from '../../../../src/scenario/format/types';
import { getActionCommand } from '../../../../src/scenario/run/actionCommand';

function getCommand(written: { do: string }, preset = 'etcd-linearizable', earlier: Action[] = []) {
  const fields = v.parse(v.object(getActionDefinition(written).fields), written);
  const protocol = { kind: 'raft', reads: preset.split('-')[1] };
  const scenario = { cluster: { lab: { lanes: [{ name: 'first', preset, protocol }] } } };
  return getActionCommand(
    { ...fields, do: written.do } as Action,
    scenario as unknown as Scenario,
    { earlier, memberId: '8e9e05c52164694d' },
  );
}

const AT_E1 = { client: 'c1', member: 'e1', key: 'x' };
const POD = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'shop-1' } };

it.each([
  [{ do: 'delete', object: 'pod/a', namespace: 'b' }, 'kubectl delete pod a -n b'],
  [{ do: 'scale', object: 'deployment/a', replicas: 4 }, 'kubectl scale deployment a --replicas=4'],
  [{ do: 'taint', node: 'a', changes: ['b:NoSchedule'] }, 'kubectl taint node a b:NoSchedule'],
  [{ do: 'apply', objects: [POD] }, 'kubectl apply -f shop-1.yaml'],
  [{ do: 'put', ...AT_E1, value: 'a b' }, "etcdctl put x 'a b' --endpoints=e1:2379"],
  [
    { do: 'put', ...AT_E1, value: '-1', timeout: '500ms' },
    'etcdctl put --endpoints=e1:2379 --command-timeout=0.5s -- x -1',
  ],
  [
    { do: 'get', ...AT_E1, consistency: 'serializable' },
    'etcdctl get x --endpoints=e1:2379 --consistency=s',
  ],
  [
    { do: 'send', node: 'n1', key: 'price', value: '11' },
    'etcdctl put price 11 --endpoints=n1:2379',
  ],
  [{ do: 'send', node: 'n3', key: 'price' }, 'etcdctl get price --endpoints=n3:2379'],
  [{ do: 'editFile', node: 'cp-1', path: '/a', moveTo: '/b' }, 'ssh cp-1 sudo mv /a /b'],
  [{ do: 'systemctl', node: 'a', verb: 'stop' }, 'ssh a sudo systemctl stop kubelet'],
  // zsh rejects a pattern without a match, and expands =word (zshexpn(1), NOMATCH and EQUALS).
  [
    { do: 'setImage', object: 'deployment/a', image: 'b:1' },
    "kubectl set image deployment a '*=b:1'",
  ],
  [{ do: 'delete', object: 'pod', selector: 'a in (b),!c' }, "kubectl delete pod -l 'a in (b),!c'"],
  [{ do: 'put', ...AT_E1, value: '=ls' }, "etcdctl put x '=ls' --endpoints=e1:2379"],
  [createLabelAction('default', 'a', null), 'kubectl label pod a app-'],
  [createLabelAction('b', 'a', 'shop'), 'kubectl label pod a app=shop --overwrite -n b'],
  [
    { do: 'addMember', member: 'e4', learner: true },
    'etcdctl member add e4 --peer-urls=http://e4:2380 --learner',
  ],
  [{ do: 'removeMember', member: 'e1' }, 'etcdctl member remove 8e9e05c52164694d'],
  [{ do: 'crash', target: 'e1' }, null],
  [{ do: 'heal' }, null],
  [{ do: 'get', ...AT_E1, consistency: 'leader-local' }, null],
  [{ do: 'send', node: 'n1', lane: 'second' }, null],
])('gives %j the command %s', (action, command) => {
  expect(getCommand(action)).toBe(command);
});

it('reads as the store of a consistency cluster does', () => {
  const read = { do: 'send', node: 'n1' };
  expect(getCommand(read, 'etcd-serializable')).toBe(
    'etcdctl get x --endpoints=n1:2379 --consistency=s',
  );
  const switched: Action = { do: 'reads', lane: 'first', mode: 'serializable' };
  expect(getCommand(read, 'etcd-linearizable', [switched])).toContain('--consistency=s');
  expect(getCommand(read, 'cassandra-one')).toBeNull();
});
