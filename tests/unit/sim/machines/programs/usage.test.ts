import { expect, test } from 'vitest';
import { answerInquiry } from '../../../../../src/sim/machines/programs/usage';

test.each([
  [['--version'], /^Kubernetes v1\.34\.3$/],
  [['--version=raw'], /^version\.Info\{Major:"1", Minor:"34", GitVersion:"v1\.34\.3"/],
  [['--version=false'], /^null$/],
  [['--version', 'extra'], /^null$/],
  [['--version', '--help'], /^Usage:/],
  [[], /^null$/],
])('kube-scheduler %j', (args, answer) => {
  expect(String(answerInquiry('kube-scheduler', args, 'v1.34.3'))).toMatch(answer);
});

test("etcd prints its version without the image's suffix", () => {
  expect(answerInquiry('etcd', ['--version'], '3.6.5-0')?.[0]).toBe('etcd Version: 3.6.5');
  expect(answerInquiry('etcd', ['-h'], '3.6.5-0')?.[0]).toBe('Usage:');
});

test("the API server's help tells the default admission plugins from the others", () => {
  expect(String(answerInquiry('kube-apiserver', ['--help'], 'v1.34.3'))).toMatch(
    /default ones: [^.]*NamespaceLifecycle[^.]*\. The others are [^.]*NodeRestriction/,
  );
});

test('only the controller manager lists its controllers', () => {
  const list =
    /All controllers: [^\n]*deployment-controller.*\n +Disabled-by-default.*token-cleaner/;
  const getHelp = (program: 'kube-controller-manager' | 'cloud-controller-manager') =>
    answerInquiry(program, ['--help'], 'v1.34.3')?.join('\n');
  expect(getHelp('kube-controller-manager')).toMatch(list);
  expect(getHelp('cloud-controller-manager')).not.toContain('All controllers');
});
