import { act } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { LaneView } from '../../../../src/sim/databases/laneView';
import CapIndex from '../../../../src/views/databases/CapIndex';
import { consistencyTexts, type Lang } from '../../../../src/views/databases/consistencyTexts';
import { LaneCheck } from '../../../../src/views/databases/LaneCheck';
import { LaneCounts } from '../../../../src/views/databases/LaneCounts';
import { LettersTable } from '../../../../src/views/databases/LettersTable';
import { PacelcPlane } from '../../../../src/views/databases/PacelcPlane';
import { AVAILABLE_LANE, ETCD_LANE, HEALTHY_LANE } from './worlds';

// @vitest-environment happy-dom

interface DetailsProps {
  readonly lanes?: readonly LaneView[] | undefined;
  readonly lang?: Lang;
  readonly tableView?: boolean;
  readonly onSelect?: (id: string | null) => void;
}

/** The sections of the overview, unfolded. */
function Details({ lanes = [ETCD_LANE, AVAILABLE_LANE], lang = 'en', ...rest }: DetailsProps) {
  const props = {
    lanes,
    lang,
    texts: consistencyTexts[lang],
    width: 388,
    scale: 1,
    tableView: false,
    onSelect: () => {},
    ...rest,
  };
  return (
    <>
      <PacelcPlane {...props} view="pacelc" />
      <LettersTable {...props} />
      {lanes.map((lane) => (
        <div key={lane.id}>
          <LaneCounts {...props} lane={lane} />
          <LaneCheck {...props} lane={lane} onSave={() => {}} />
        </div>
      ))}
    </>
  );
}
const render = (overrides: DetailsProps = {}, lanes?: readonly LaneView[]) =>
  renderToStaticMarkup(<Details {...overrides} lanes={lanes} />);
/** Strips the tags, leaving the visible text. */
const toText = (html: string) => html.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ');

describe("the panel's text", () => {
  test('says what each store is, what its clients got and what the checker found', () => {
    const text = toText(render());
    expect(text).toContain('raft, 5 nodes, linearizable reads');
    expect(text).toContain('leaderless, N=5 R=1 W=1, lww');
    expect(text).toContain('20 × context deadline exceeded on B, after 1 000 ms (median)');
    expect(text).toContain('A: 300 of 300 ok. B: 20 of 20 timed out, 0 stale.');
    expect(text).toContain('? not linearizable r 434 began 19 ms after w 435 had returned');
    expect(text).toContain('no error; a side cannot know that it is behind');
  });

  test('says why a store in which the last write wins has lost additions', () => {
    const explains = (lane: LaneView, lost: number) =>
      render({}, [{ ...lane, durability: { acknowledged: 105, lost } }]).includes(
        'without a quorum read',
      );
    expect([
      explains(AVAILABLE_LANE, 72),
      explains(AVAILABLE_LANE, 0),
      explains(ETCD_LANE, 72),
    ]).toEqual([true, false, false]);
  });

  test('marks only the counts of stale reads as suspect', () => {
    const rows = render()
      .split('<tr')
      .filter((row) => row.includes('<td class="suspect"'));
    expect(new Set(rows.map((row) => /data-count="(\w+)"/.exec(row)?.[1]))).toEqual(
      new Set(['stale']),
    );
  });

  test('says the same in Korean, and leaves errors and settings as they are', () => {
    const text = toText(render({ lang: 'ko' }));
    expect(text).toContain('선형화 불가 w 435 완료 19 ms 뒤에 r 434 시작');
    expect(text).toContain('20 × context deadline exceeded B쪽, 1 000 ms 뒤(중앙값)');
    expect(text).toContain('raft, 5 nodes, linearizable reads');
    expect(text).not.toMatch(/timed out|rejected|offered/);
  });

  test('has a row for every count, with refused and timed out separate', () => {
    const heads = [...render().matchAll(/<tr data-count="(\w+)"/g)].map(([, name]) => name);
    expect(heads.slice(0, 8)).toEqual([
      'offered',
      'sent',
      'ok',
      'refused',
      'timedOut',
      'p50',
      'p99',
      'stale',
    ]);
  });

  test('never shows a letter without its counts', () => {
    const chips = [
      ...render({}, [ETCD_LANE, AVAILABLE_LANE, HEALTHY_LANE]).matchAll(
        /<dd data-letter.*?<\/dd>/g,
      ),
    ];
    expect(chips).toHaveLength(10);
    for (const [chip] of chips)
      expect(toText(chip.replace(/<span role="tooltip".*?<\/span>/, ''))).toMatch(/\d/);
  });

  test('labels a side only with what its nodes show', () => {
    const text = toText(render());
    expect(text).toContain('A n1 n2 n3: leader, majority B n4 n5: no leader');
    expect(text).toContain('A n1 n2 n3: 3 up, 1 needed B n4 n5: 2 up, 1 needed');
    const nodes = ETCD_LANE.nodes.map((node, i) => ({ ...node, side: i === 0 ? 'A' : 'B' }));
    expect(toText(render({}, [{ ...ETCD_LANE, nodes }]))).toContain(
      'A n1: leader, no majority B n2 n3 n4 n5: majority, no leader',
    );
  });
});

describe('the mounted panel', () => {
  let root: Root;
  let host: HTMLElement;
  beforeEach(() => {
    vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
    host = document.body.appendChild(document.createElement('div'));
    root = createRoot(host);
  });
  afterEach(() => {
    act(() => root.unmount());
    host.remove();
    vi.unstubAllGlobals();
  });
  const mount = (overrides: DetailsProps) => act(() => root.render(<Details {...overrides} />));
  const find = (selector: string) => {
    const found = host.querySelector<HTMLElement>(selector);
    if (found === null) throw new Error(`nothing matches ${selector}`);
    return found;
  };
  const click = (selector: string) =>
    act(() => {
      find(selector).dispatchEvent(new MouseEvent('click', { bubbles: true }));
    });

  test('a bar selects its event, and a point its store', () => {
    const onSelect = vi.fn();
    mount({ onSelect });
    click('[data-lane="always"] g[data-entity="event/6031"] .body');
    click('.cap-scatter g[data-entity="lab/always"] .body');
    expect(onSelect.mock.calls.map(([id]) => id)).toEqual(['event/6031', 'lab/always']);
  });

  test('has every operation in the table view', () => {
    mount({ tableView: true });
    expect(host.querySelectorAll('tr[data-event]')).toHaveLength(14 + 20);
  });

  test('each drawing is one Tab stop, and every mark in it has a name', () => {
    mount({});
    for (const drawing of host.querySelectorAll('svg[role="group"]')) {
      const marks = [...drawing.querySelectorAll('[role="button"]')];
      expect(marks.filter((mark) => mark.getAttribute('tabindex') === '0')).toHaveLength(1);
      for (const mark of marks) expect(mark.getAttribute('aria-label')).toMatch(/\S/);
    }
  });

  test('a focused letter shows its definition, and Escape closes it', () => {
    mount({});
    const button = find('.cap-letters dd .cap-term button');
    const meaning = find('.cap-letters dd .cap-definition');
    expect(meaning.hidden).toBe(true);
    act(() => button.focus());
    expect(meaning.hidden).toBe(false);
    expect(meaning.textContent).toContain('linearizable');
    act(() => {
      button.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
    });
    expect(meaning.hidden).toBe(true);
  });

  test('the circles of the CAP index open their scenarios', () => {
    const onOpen = vi.fn();
    act(() => root.render(<CapIndex lang="en" width={388} scale={1} onOpen={onOpen} />));
    for (const corner of ['C', 'A', 'CA', 'EL', 'etcd']) click(`g[data-entity="${corner}"] .body`);
    expect(onOpen.mock.calls.map(([id]) => id)).toEqual([
      'cap-side-by-side',
      'cap-side-by-side',
      'ca-illusion',
      'pacelc-else',
      'pacelc-point',
    ]);
  });
});
