import { describe, expect, test } from 'vitest';
import type { ClientView, CompletedRequest } from '../../../../src/sim/clients/etcdctl/types';
import { getRequestsAt, layoutLatency } from '../../../../src/views/etcd-client/latencyLayout';
import { latencyTexts } from '../../../../src/views/etcd-client/latencyTexts';
import { drawMarks } from '../../../../src/viz/drawMarks';
import { getCenter } from '../../../../src/viz/geometry';
import { expectReference } from '../reference';

// @vitest-environment happy-dom

const MS = 1_000;
const END = 20_000 * MS;

function createAnswer(
  event: number,
  at: number,
  took: number,
  more: Partial<CompletedRequest> = {},
): CompletedRequest {
  return {
    event,
    at: at * MS,
    sentAt: (at - took) * MS,
    client: 'c1',
    label: `put x=${event}`,
    member: 'e1',
    outcome: 'ok',
    text: 'OK',
    ...more,
  };
}

/** Fast responses, a slow one, one that timed out, and one that failed at once. */
const ANSWERS: readonly CompletedRequest[] = [
  ...[8, 12, 9, 30, 11, 11, 14, 9].map((took, i) => createAnswer(10 + i, 1_000 * (i + 1), took)),
  createAnswer(40, 9_000, 900, { client: 'c2', label: 'get x' }),
  createAnswer(50, 14_500, 5_000, { outcome: 'unknown', text: 'context deadline exceeded' }),
  createAnswer(60, 15_000, 2, {
    client: 'c2',
    label: 'get x',
    outcome: 'failed',
    text: 'etcdserver: no leader',
  }),
];

/** A client whose last request is never answered. */
const STUCK: ClientView = {
  kind: 'client',
  id: 'client/c1',
  name: 'c1',
  counts: { ok: 8, failed: 0, unknown: 1 },
  running: [],
  operations: [
    {
      id: 11,
      label: 'put x=99',
      member: 'e2',
      sentAt: 15_500 * MS,
      outcome: 'waiting',
      answeredAt: null,
      text: '',
    },
  ],
};

function marksAt(millis: number, selection: string | null = null, width = 480) {
  const now = millis * MS;
  const clients = now >= 15_500 * MS ? [STUCK] : [];
  const known = getRequestsAt(now, ANSWERS, clients);
  const texts = latencyTexts.en;
  return inspect(
    layoutLatency({ requests: known, now, end: END, width, height: 240, selection, texts }),
  );
}

function inspect(drawing: ReturnType<typeof layoutLatency>) {
  const find = (key: string) => drawing.marks.find((mark) => mark.key === key);
  const requests = drawing.marks.flatMap(({ target, className, parts, ...bounds }) =>
    target === undefined
      ? []
      : {
          ...getCenter(bounds),
          id: target.entity,
          label: target.label,
          outcome: className.match(/request-(\w+)/)?.[1],
          tailLength: -Number(parts?.[0]?.path.split('h')[1]),
        },
  );
  return { ...drawing, find, requests, cursorX: find('cursor')?.x ?? Number.NaN };
}

function only<T>(found: readonly T[]): T {
  const [first] = found;
  if (first === undefined || found.length > 1) throw new Error(`there is one, not ${found.length}`);
  return first;
}

describe('requests over time', () => {
  test('nothing is shown before it has happened', () => {
    const { requests, cursorX } = marksAt(4_500);
    expect(requests.map(({ id }) => id)).toEqual(['event/10', 'event/11', 'event/12', 'event/13']);
    expect(requests.every(({ x }) => x <= cursorX)).toBe(true);
  });

  test('a pending request grows until its response replaces it', () => {
    const waits = [10_000, 12_000].map((at) =>
      only(marksAt(at).requests.filter(({ outcome }) => outcome === 'waiting')),
    );
    const [early, late] = waits;
    expect(early?.id).toBe('client/c1');
    expect(late?.tailLength).toBeGreaterThan(early?.tailLength ?? 0);
    expect(late?.y).toBeLessThan(early?.y ?? 0);
    const ended = only(marksAt(14_500).requests.filter(({ outcome }) => outcome === 'unknown'));
    expect(ended.id).toBe('event/50');
    expect(ended.tailLength).toBeGreaterThan(late?.tailLength ?? 0);
  });

  test('a request that is never answered is pending until the end of the run', () => {
    const mark = only(marksAt(20_000).requests.filter(({ outcome }) => outcome === 'waiting'));
    expect(mark.label).toBe('c1: put x=99 at e2, waiting for 4.5\u00a0s');
  });

  test('the duration axis is logarithmic, and the cursor is at its time', () => {
    const { find, cursorX } = marksAt(10_000);
    const durationTicks = find('y axis')?.texts ?? [];
    const steps = durationTicks.slice(1).map(({ y }, i) => (durationTicks[i]?.y ?? 0) - y);
    for (const step of steps) expect(step).toBeCloseTo(steps[0] ?? 0);
    expect(durationTicks.map(({ text }) => text.replace('\u00a0', ' '))).toEqual([
      '1 ms',
      '10 ms',
      '100 ms',
      '1 s',
      '10 s',
    ]);
    expect(cursorX).toBeCloseTo(getCenter(find('x axis') ?? expect.fail()).x);
  });

  test('the median appears once there are enough requests', () => {
    expect(marksAt(7_500).find('median')).toBeUndefined();
    expect(marksAt(8_500).find('median')?.texts?.[0]?.text).toBe('median 11\u00a0ms');
  });

  test("requests at the same position merge into one mark, which takes the selected one's id", () => {
    const many = Array.from({ length: 3_000 }, (_, i) => createAnswer(i, 5_000 + i / 100, 10));
    const known = getRequestsAt(END, many, []);
    const input = {
      requests: known,
      now: END,
      end: END,
      width: 480,
      height: 240,
      texts: latencyTexts.en,
    };
    const mark = only(inspect(layoutLatency({ ...input, selection: null })).requests);
    expect(mark.label).toContain('and 2999 more like it');
    const selected = only(inspect(layoutLatency({ ...input, selection: 'event/7' })).requests);
    expect(selected.id).toBe('event/7');
  });
});

const CSS = '@import url(/src/styles/tokens.css);@import url(/src/viz/kit/kit.css);';

test.each(['light', 'dark'])('the latency drawing matches its reference, %s', (theme) => {
  const marks = marksAt(18_000, 'event/50');
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  drawMarks(svg as unknown as SVGSVGElement, marks);
  // SVG does not define the `&nbsp;` entity.
  const inner = svg.innerHTML
    .replaceAll('&nbsp;', '\u00a0')
    .replaceAll('><g', '>\n<g')
    .replaceAll(/(\d+\.\d{3})\d+/g, '$1');
  expect(inner).not.toContain('NaN');
  expectReference(
    `tests/unit/views/etcd-client/reference/latency-${theme}.svg`,
    `<svg xmlns="http://www.w3.org/2000/svg" class="latency" data-theme="${theme}" width="${marks.width + 48}" height="${marks.height + 48}" viewBox="-24 -24 ${marks.width + 48} ${marks.height + 48}">
<style>${CSS}</style><rect x="-24" y="-24" width="100%" height="100%" fill="var(--bg)"/>
<svg class="latency-drawing" width="${marks.width}" height="${marks.height}">${inner}</svg>
</svg>
`,
  );
});
