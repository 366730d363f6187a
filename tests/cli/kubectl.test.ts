import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { testEach } from '../conformance/declare';
import { isSame } from '../conformance/drivers/kubectl/compare';
import { vectorFiles } from '../conformance/play';

/** A command of a real kubectl costs a tenth of a second and more: each day those that between them use everything. */
const DAILY = [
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

test('what a client leaves to chance is no difference, and what stands beside it is', () => {
  expect(isSame('Warning: a: x; b: y\n', 'Warning: b: y; a: x\n', 'unordered')).toBe(true);
  expect(isSame('Warning: a: x; b: y\n', 'Warning: b: x; a: y\n', 'unordered')).toBe(false);
  const head = 'NAME\tNAMESPACE\tREVISION\tUPDATED  \tSTATUS  \tCHART\n';
  expect(isSame(head, head.replace('UPDATED ', 'UPDATED'), 'exact')).toBe(true);
  expect(isSame(head, head.replace('STATUS ', 'STATUS'), 'exact')).toBe(false);
});

testEach(
  vectorFiles('tests/conformance/vectors/kubectl').filter(
    (file) => process.env.ORRERY_FULL === '1' || DAILY.includes(basename(file)),
  ),
);
