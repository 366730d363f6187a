/** Expected values follow kubectl's pkg/cmd/apply and diff, and apimachinery's strategicpatch. */

import { describe, expect, test } from 'vitest';
import { createThreeWayMergePatch } from '../../../../../src/sim/clients/kubectl/threeWayPatch';
import { createLineTests } from '../../../../support/lineCases';
import { createStillCluster, patch, pipeTo, read } from './stillCluster';

/** A line that pipes the ConfigMap `m` with this data to a kubectl command. */
const send = (command: string, data: object, more = {}) =>
  pipeTo(command, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'm' }, data, ...more });
const testLines = createLineTests(() => createStillCluster(send('apply', { a: '1', b: '1' })));
const DATA = read('cm m', '{.data}');
const DRIFT = patch('cm m', { data: { a: '9', c: '9' } });
const FREEZE = patch('cm m', { immutable: true });

describe('apply and diff', () => {
  testLines([
    [
      "apply resets the file's fields, drops those that left it, and keeps others",
      [DRIFT, send('apply', { a: '1' }), DATA],
      '{"a":"1","c":"9"}',
    ],
    [
      '--overwrite=false refuses to undo a change',
      [DRIFT, send('apply --overwrite=false', { a: '2' })],
      /conflicts with changes made from original to current/,
    ],
    [
      '--overwrite=false adds a field that nobody has set',
      [
        'kubectl create cm k --from-literal=c=9',
        send('apply --overwrite=false', { a: '2' }, { metadata: { name: 'k' } }),
        read('cm k', '{.data}'),
      ],
      '{"a":"2","c":"9"}',
    ],
    [
      'an immutable object is not replaced without --force',
      [FREEZE, send('apply', { a: '2' })],
      /field is immutable/,
    ],
    [
      '--force replaces it',
      [FREEZE, send('apply --force', { a: '2' }), read('cm m', '{.data}{.immutable}')],
      '{"a":"2"}',
    ],
    [
      '--force restores the old object if the new one is invalid',
      `${send('apply --force', { 'a b': '2' })} 2>/dev/null; ${DATA}`,
      '{"a":"1","b":"1"}',
    ],
    [
      '--force deletes nothing that can be patched',
      [DRIFT, send('apply --force', { a: '2' }), DATA],
      '{"a":"2","c":"9"}',
    ],
    [
      '--force is not for a server dry run',
      send('apply --force --dry-run=server', {}),
      /cannot be used with --force/,
    ],
    [
      '--force is not for a server-side apply',
      send('apply --force --server-side', {}),
      /cannot be used with --server-side/,
    ],
    [
      '--force-conflicts needs --server-side',
      send('apply --force-conflicts', {}),
      /only works with --server-side/,
    ],
    [
      'a server-side apply has no client dry run',
      send('apply --server-side --dry-run=client', {}),
      /doesn't work with --server-side/,
    ],
    [
      '--validate=warn applies a file with an unknown field',
      send('apply --validate=warn', {}, { x: 1 }),
      /configured\nWarning: unknown field "x"/,
    ],
    ['diff exits with 0 without differences', `${send('diff', { a: '1', b: '1' })}; echo $?`, '0'],
    [
      'diff shows a removal, exits with 1 and writes nothing',
      `${send('diff', { a: '1' })}; echo $?; ${DATA}`,
      /\n- {2}b: "1"\n.*\n1\n\{"a":"1","b":"1"\}$/s,
    ],
    [
      'diff exits with 2 after an error',
      `${send('diff', { 'a b': '1' })} 2>/dev/null; echo $?`,
      '2',
    ],
    [
      'diff creates nothing',
      `${send('diff', {}, { metadata: { name: 'new' } })} >/dev/null; kubectl get cm new`,
      /NotFound/,
    ],
  ]);
});

const named = (...names: string[]) => names.map((name) => ({ name }));
const ORDER = '$setElementOrder/env';

// The type, the last applied value, the file, the live object, and the patch that apply sends.
test.each([
  [
    'a null in the file clears a live field',
    'Container',
    {},
    { workingDir: null },
    { workingDir: '/a' },
    { workingDir: null },
  ],
  [
    'a list without a merge key is replaced',
    'Container',
    { args: ['a'] },
    { args: ['a'] },
    { args: ['a', 'b'] },
    { args: ['a'] },
  ],
  [
    'an equal list is not sent',
    'Container',
    {},
    { args: ['a'], env: named('a') },
    { args: ['a'], env: named('a') },
    {},
  ],
  [
    'an element that left the file is deleted',
    'Container',
    { env: named('a', 'b') },
    { env: named('a') },
    { env: named('a', 'b') },
    { env: [{ $patch: 'delete', name: 'b' }], [ORDER]: named('a') },
  ],
  [
    "another writer's element stays",
    'Container',
    { env: named('a') },
    { env: named('a') },
    { env: named('a', 'b') },
    { [ORDER]: named('a') },
  ],
  [
    'a new order is sent without elements',
    'Container',
    { env: named('a', 'b') },
    { env: named('b', 'a') },
    { env: named('a', 'b') },
    { [ORDER]: named('b', 'a') },
  ],
  [
    'a field that left an element is cleared',
    'Container',
    { env: [{ name: 'a', value: '1' }] },
    { env: named('a') },
    { env: [{ name: 'a', value: '1' }] },
    { env: [{ name: 'a', value: null }], [ORDER]: named('a') },
  ],
  [
    "only the file's own finalizers are removed",
    'ObjectMeta',
    { finalizers: ['a', 'b'] },
    { finalizers: ['a', 'd'] },
    { finalizers: ['a', 'b', 'c'] },
    {
      finalizers: ['d'],
      '$deleteFromPrimitiveList/finalizers': ['b'],
      '$setElementOrder/finalizers': ['a', 'd'],
    },
  ],
  [
    'a strategy keeps only the keys of the file',
    'DeploymentSpec',
    {},
    { strategy: { type: 'Recreate' } },
    { strategy: { type: 'RollingUpdate', rollingUpdate: {} } },
    { strategy: { type: 'Recreate', $retainKeys: ['type'] } },
  ],
  [
    'an equal strategy is not sent',
    'DeploymentSpec',
    {},
    { strategy: { type: 'Recreate' } },
    { strategy: { type: 'Recreate' } },
    {},
  ],
])('%s', (_, type, applied, file, live, expected) => {
  expect(createThreeWayMergePatch(type, applied, file, live)).toEqual(expected);
});
