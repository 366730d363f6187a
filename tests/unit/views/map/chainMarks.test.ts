/** Where a chain of causes is drawn, on a map of a few given marks. */

import { expect, test } from 'vitest';
import type { ActionOrigin, Link } from '../../../../src/explain/why/types';
import { layoutChain } from '../../../../src/views/map/layoutChain';
import { area, areasOverlap, containsArea } from '../../../../src/viz/geometry';
import { createKitMark } from '../../../../src/viz/kit/kitMark';
import type { Mark } from '../../../../src/viz/marks';
import { getMark, hasMark, readTone } from '../../../support/drawnMarks';
import { partial } from '../../../support/partial';

type LinkFields = Pick<Link, 'subject'> & Partial<Link>;

const MAP = [
  createKitMark('box', { id: 'card apiserver' }, 'ink', area(20, 20, 260, 100), {}),
  createKitMark('box', { id: 'card scheduler' }, 'ink', area(20, 200, 260, 100), {}),
  createKitMark('box', { id: 'card controller-manager' }, 'ink', area(400, 200, 260, 100), {}),
  createKitMark('node', { id: 'kubelet/n1' }, 'ink', area(20, 380, 260, 100), {}),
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
  ['unproved', true],
  ['proved', false],
] as const)(
  'the line, the disc and the diff of an action that is %s are dashed: %s',
  (proof, isDashed) => {
    const origin = partial<ActionOrigin>({ kind: 'action', proof, command: { en: 'edit' } });
    const change = { place: 'config', removed: [], added: ['a'] };
    const marks = draw({ subject: 'node/n1' }, { subject: 'node/n1', origin, change });
    const strokes = [
      getMark(marks, 'cause line 1').parts?.[0],
      getMark(marks, 'cause/1').parts?.[0],
      getMark(marks, 'change 1').body,
    ];
    expect(strokes.map((stroke) => stroke?.dash !== undefined)).toEqual(Array(3).fill(isDashed));
  },
);

test('a file is drawn on its own machine, or not at all', () => {
  const drawFile = (node: string) =>
    draw({ subject: 'node/n1', change: { place: '/a', node, removed: [], added: ['a'] } });
  const marks = drawFile('n1');
  expect(containsArea(getMark(marks, 'kubelet/n1'), getMark(marks, 'change 0'))).toBe(true);
  expect(hasMark(drawFile('n2'), 'change 0')).toBe(false);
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
