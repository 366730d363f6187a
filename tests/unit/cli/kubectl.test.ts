import { basename } from 'node:path';
import { describe, expect, test } from 'vitest';
import { declareVectorTests } from '../../conformance/declareVectorTests';
import { isSameOutput } from '../../conformance/drivers/kubectl/compare';
import { listVectorFiles } from '../../conformance/vectorCases';
import { nightlyUnless } from '../../support/nightly';

/**
 * A real kubectl command takes 0.1 s or more, so CI uses only these files, which
 * together cover everything.
 */
const FILES_IN_CI = [
  'describe-deployment',
  'apply-create-change',
  'discovery',
  'explain',
  'get-nodes',
  'get-workloads',
  'label-annotate',
  'scale-rollout',
  'watch-rollout',
].map((name) => `${name}.json`);

test('output comparison ignores nondeterministic order and padding, and nothing else', () => {
  expect(isSameOutput('Warning: a: x; b: y\n', 'Warning: b: y; a: x\n', 'unordered')).toBe(true);
  expect(isSameOutput('Warning: a: x; b: y\n', 'Warning: b: x; a: y\n', 'unordered')).toBe(false);
  expect(isSameOutput('1 of 2\ndone\n', '0 of 2\n1 of 2\n1 of 2\ndone\n', 'rollout')).toBe(true);
  expect(isSameOutput('1 of 2\ndone\n', '1 of 3\ndone\n', 'rollout')).toBe(false);
  expect(isSameOutput('1 of 2\ndone\n', '1 of 2\n', 'rollout')).toBe(false);
  const head = 'NAME\tNAMESPACE\tREVISION\tUPDATED  \tSTATUS  \tCHART\n';
  expect(isSameOutput(head, head.replace('UPDATED ', 'UPDATED'), 'exact')).toBe(true);
  expect(isSameOutput(head, head.replace('STATUS ', 'STATUS'), 'exact')).toBe(false);
});

for (const file of listVectorFiles('tests/conformance/vectors/kubectl'))
  describe(basename(file, '.json'), nightlyUnless(FILES_IN_CI.includes(basename(file))), () =>
    declareVectorTests([file]),
  );
