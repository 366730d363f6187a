import { expect, test } from 'vitest';
import { checkHostPath } from '../../../../../src/sim/nodes/kubelet/hostFiles';

test.each([
  ['', '/none', {}],
  ['Directory', '/etc', {}],
  ['Directory', '/et', { error: 'hostPath type check failed: /et is not a directory' }],
  ['File', '/etc', { error: 'hostPath type check failed: /etc is not a file' }],
  ['DirectoryOrCreate', '/a/b', { created: '/a/b/' }],
  [
    'DirectoryOrCreate',
    '/etc/hosts',
    { error: 'hostPath type check failed: /etc/hosts is not a directory' },
  ],
  ['FileOrCreate', '/tmp/a', { created: '/tmp/a' }],
  ['FileOrCreate', '/a/b', { error: 'open /a/b: no such file or directory' }],
  ['Socket', '/var/run/containerd/containerd.sock', {}],
  [
    'BlockDevice',
    '/dev/null',
    { error: 'hostPath type check failed: /dev/null is not a block device' },
  ],
])('the hostPath type "%s" at %s gives %j', (type, path, result) => {
  expect(checkHostPath({ path, type }, [])).toEqual(result);
});
