/** Expected values follow kubectl's pkg/cmd/label, annotate and taint. */

import { describe } from 'vitest';
import { createLineTests } from '../../../../support/lineCases';
import { createStillCluster, read } from './stillCluster';

const testLines = createLineTests(() =>
  createStillCluster(
    'kubectl create cm a',
    'kubectl create cm b',
    'kubectl label cm a k=1',
    'kubectl taint node node-a t=1:NoSchedule t=1:NoExecute',
  ),
);

const labels = (name: string) => read(`cm ${name}`, '{.metadata.labels}');

describe('label and annotate', () => {
  testLines([
    ['an empty value is a value', ['kubectl label cm b k=', labels('b')], '{"k":""}'],
    [
      'a key cannot be both set and removed',
      'kubectl label cm a x=1 x-',
      /can not both modify and remove a label/,
    ],
    ['a label has one equals sign', 'kubectl label cm a x=1=2', /invalid label spec: x=1=2/],
    [
      'an annotation may have more',
      ['kubectl annotate cm a x=1=2', read('cm a', '{.metadata.annotations.x}')],
      '1=2',
    ],
    [
      'a conflict leaves the whole object alone',
      `kubectl label cm a k=2 x=1 2>/dev/null; ${labels('a')}`,
      '{"k":"1"}',
    ],
    ['--list changes nothing', ['kubectl label cm a x=1 --list', labels('a')], '{"k":"1"}'],
    [
      'a dry run changes nothing',
      [
        'kubectl label cm a k- --dry-run=client',
        'kubectl label cm a k- --dry-run=server',
        labels('a'),
      ],
      '{"k":"1"}',
    ],
    [
      '--all refuses a selector',
      'kubectl label cm --all -l k=1 x=1',
      /cannot set --all and --selector/,
    ],
    [
      'a stale resource version is a conflict',
      'kubectl label cm a x=1 --resource-version=1',
      /the object has been modified/,
    ],
    [
      'a resource version is for one object',
      'kubectl label cm a b x=1 --resource-version=1',
      /only be used with a single resource/,
    ],
    [
      'the change cause needs no --overwrite',
      [
        'kubectl annotate cm a kubernetes.io/change-cause=1',
        'kubectl annotate cm a kubernetes.io/change-cause=2',
      ],
      'configmap/a annotated',
    ],
  ]);
});

const taint = (changes: string) => `kubectl taint node node-a ${changes}`;
const TAINTS = read('node node-a', '[{range .spec.taints[*]}{.key}={.value}:{.effect},{end}]');

describe('taint', () => {
  testLines([
    ['a key alone removes every effect', [taint('t-'), TAINTS], '[]'],
    [
      'a key with an effect removes only that',
      [taint('t:NoSchedule-'), TAINTS],
      '[t=1:NoExecute,]',
    ],
    ['a removal ignores the value', [taint('t=9:NoExecute-'), TAINTS], '[t=1:NoSchedule,]'],
    ['another effect needs no --overwrite', taint('t=2:PreferNoSchedule'), 'node/node-a tainted'],
    [
      '--overwrite replaces only the same effect',
      [taint('t=2:NoExecute --overwrite'), TAINTS],
      '[t=2:NoExecute,t=1:NoSchedule,]',
    ],
    [
      'a missing taint stops the other changes',
      `${taint('t- no-')} 2>/dev/null; ${TAINTS}`,
      '[t=1:NoSchedule,t=1:NoExecute,]',
    ],
    ['adding and removing is a modification', taint('u:NoSchedule t-'), 'node/node-a modified'],
    [
      'a key and effect cannot be given twice',
      taint('u=1:NoSchedule u=2:NoSchedule'),
      /duplicated taints/,
    ],
    [
      'a key cannot be both added and removed',
      taint('u:NoSchedule u-'),
      /can not both modify and remove/,
    ],
    ['a taint needs an effect', taint('u=1'), /invalid taint spec: u=1/],
    ['its value is a label value', taint('u=a/b:NoSchedule'), /invalid taint spec/],
    ['only nodes have taints', 'kubectl taint cm a u:NoSchedule', /only node types are supported/],
    [
      'all nodes need --all',
      'kubectl taint node u:NoSchedule',
      /at least one resource name must be specified/,
    ],
  ]);
});
