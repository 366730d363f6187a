/** Where a chain of causes is drawn, on a map of a few given marks. */

import { expect, test } from 'vitest';
import type { Link } from '../../../../src/explain/why/types';
import { layoutChain } from '../../../../src/views/map/layoutChain';
import { area, areasOverlap } from '../../../../src/viz/geometry';
import { createKitMark } from '../../../../src/viz/kit/kitMark';
import type { Mark } from '../../../../src/viz/marks';
import { getMark, hasMark, readTone } from '../../../support/drawnMarks';

type LinkFields = Pick<Link, 'subject'> & Partial<Link>;

const MAP = [
  createKitMark('box', { id: 'card apiserver' }, 'ink', area(20, 20, 260, 100), {}),
  createKitMark('box', { id: 'card scheduler' }, 'ink', area(20, 200, 260, 100), {}),
  createKitMark('box', { id: 'card controller-manager' }, 'ink', area(400, 200, 260, 100), {}),
  createKitMark('box', { id: 'kubelet/n1' }, 'ink', area(20, 380, 260, 100), {}),
  createKitMark('link', { id: 'wire scheduler' }, 'ink', area(100, 120, 0, 80), {}),
  createKitMark('link', { id: 'wire controller-manager' }, 'ink', area(280, 70, 200, 130), {}),
];

/** Each link explains the one before it. */
function draw(...links: LinkFields[]): Mark[] {
  const chain = links.map((link, i) => ({
    text: { en: '', ko: '' },
    parent: i === 0 ? null : i - 1,
    ...link,
  }));
  return layoutChain(MAP, chain, { width: 800, height: 500 }, 'en');
}

test.each<[LinkFields, string]>([
  [{ subject: 'scheduler/kube-scheduler' }, 'card scheduler'],
  [{ subject: 'scheduler/kube-scheduler', peer: 'apiserver/a' }, 'wire scheduler'],
  [{ subject: 'node/n1' }, 'kubelet/n1'],
  [{ subject: 'deployment/default/web' }, 'card controller-manager'],
])('the disc of %j is on %s', (link, key) => {
  const disc = getMark(draw(link), 'cause/0');
  expect(MAP.filter((mark) => areasOverlap(mark, disc)).map((mark) => mark.key)).toEqual([key]);
});

test('a cause that is not drawn has its disc right after the one that it explains', () => {
  const marks = draw({ subject: 'node/n1' }, { subject: 'configmap/default/settings' });
  const [first, second] = [getMark(marks, 'cause/0'), getMark(marks, 'cause/1')];
  expect(second.y).toBe(first.y);
  expect(second.x).toBeGreaterThan(first.x + first.width);
});

test('both ends of a connection and its wire stay visible, and the rest fades', () => {
  const marks = draw({ subject: 'scheduler/kube-scheduler', peer: 'apiserver/a' });
  expect(marks.filter(({ opacity = 1 }) => opacity < 1).map(({ key }) => key)).toEqual([
    'card controller-manager',
    'kubelet/n1',
    'wire controller-manager',
  ]);
});

test('the disc of an unknown origin is gray', () => {
  const marks = draw({ subject: 'node/n1' }, { subject: 'node/n1', origin: { kind: 'unknown' } });
  expect([readTone(marks, 'cause/0'), readTone(marks, 'cause/1')]).toEqual(['fail', 'muted']);
});

test('a diff replaces a card that has no part in the problem, and removes its wire', () => {
  const subject = 'scheduler/kube-scheduler';
  const marks = draw(
    { subject },
    { subject, change: { place: 'config', removed: [], added: ['a'] } },
  );
  expect(
    ['change 1', 'card scheduler', 'card controller-manager', 'wire controller-manager'].map(
      (key) => hasMark(marks, key),
    ),
  ).toEqual([true, true, false, false]);
});

test('only what has the problem gets a red outline', () => {
  const marks = draw({ subject: 'node/n1' });
  const outlined = MAP.filter(({ key }) =>
    getMark(marks, key).parts?.some(({ stroke }) => stroke === 'fail'),
  );
  expect(outlined.map(({ key }) => key)).toEqual(['kubelet/n1']);
});

test("an origin has its disc at the cause that it explains, and not at its own subject's", () => {
  const marks = draw(
    { subject: 'node/n1' },
    { subject: 'scheduler/a', origin: { kind: 'unknown' } },
  );
  expect(areasOverlap(getMark(marks, 'cause/1'), getMark(marks, 'kubelet/n1'))).toBe(true);
});

test.each([
  ['90 pixels above', 20, 210, true],
  ['91 pixels above', 20, 211, false],
  ['diagonally above', 400, 210, false],
])('a diff that is %s what it configures has a line to it (%#)', (_place, x, y, hasLeader) => {
  const marks = [
    createKitMark('box', { id: 'card etcd' }, 'ink', area(20, 20, 260, 100), {}),
    createKitMark('box', { id: 'kubelet/n1' }, 'ink', area(x, y, 260, 100), {}),
  ];
  const change = { place: 'config', removed: [], added: ['a'] };
  const link = { subject: 'node/n1', text: { en: '', ko: '' }, parent: null, change };
  const drawn = layoutChain(marks, [link], { width: 800, height: 500 }, 'en');
  expect(hasMark(drawn, 'change 0 leader')).toBe(hasLeader);
});

test('a diff is titled with the name of its file, and long lines keep the part that differs', () => {
  const toLine = (file: string) => `/etc/kubernetes/pki/some/deep/folder/${file}`;
  const change = { place: '/etc/app.conf', removed: [toLine('a.crt')], added: [toLine('b.crt')] };
  const { texts = [] } = getMark(draw({ subject: 'node/n1', change }), 'change 0');
  expect(texts.map(({ text }) => text)).toEqual([
    'app.conf',
    expect.stringMatching(/^− ….*\/a\.crt$/),
    expect.stringMatching(/^\+ ….*\/b\.crt$/),
  ]);
});
