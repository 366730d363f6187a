import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { buildKubeconfig } from '../../../src/cli/serve/session';
import { findPythonClient } from '../../support/kubectl';
import { NIGHTLY } from '../../support/nightly';
import { openFastSession } from '../../support/serveSession';

test('the official Python client sees what it sees on a real 1.34.3', NIGHTLY, async ({ skip }) => {
  const python = findPythonClient();
  if ('missing' in python) return skip(python.missing);
  const session = await openFastSession();
  const folder = mkdtempSync(join(tmpdir(), 'orrery-python-'));
  onTestFinished(() => {
    rmSync(folder, { recursive: true });
    return session.close();
  });
  const kubeconfig = join(folder, 'config');
  writeFileSync(kubeconfig, buildKubeconfig(session));
  const { stdout } = await promisify(execFile)(
    python.path,
    ['tests/unit/cli/pythonClient.py', join(folder, 'discovery.json')],
    { env: { KUBECONFIG: kubeconfig } },
  );
  expect(JSON.parse(stdout)).toEqual({
    minor: '34',
    versions: ['v1'],
    pages: [['a', 'b'], ['c']],
    watch: ['ADDED a', 'ADDED b', 'ADDED c'],
    patch: [{ one: '1' }, { two: '1' }],
    delete: [
      ['a', 'b', 'c'],
      [
        [409, 'Conflict'],
        [422, 'Invalid'],
      ],
      ['a', 'b'],
    ],
    resumedWatch: ['MODIFIED a', 'MODIFIED a', 'DELETED c'],
    dynamic: [{ two: '2' }, { three: '3' }, ['ADDED']],
  });
});
