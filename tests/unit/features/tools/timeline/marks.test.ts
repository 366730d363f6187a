import { describe, expect, it } from 'vitest';
import { findEvents, findNextMatch } from '../../../../../src/features/tools/timeline/eventSearch';
import { getBranchPointTime } from '../../../../../src/player/branchPoint';
import type { UserAction } from '../../../../../src/scenario/format/types';
import type { EventView } from '../../../../../src/sim/kube/contract/contract';
import { type Branch, ORIGINAL_BRANCH } from '../../../../../src/store/branches';
import {
  dropBookmark,
  findBreakHitAt,
  NO_MARKS,
  renameBookmark,
  toggleBookmark,
} from '../../../../../src/store/timelineMarks';

const event = (id: number, label: string, more: Partial<EventView> = {}): EventView => ({
  id,
  at: id * 1000,
  lane: 'log',
  shape: 'write',
  entities: ['etcd/e1'],
  label,
  visible: true,
  causes: [],
  ...more,
});
const heal = (at: number): UserAction => ({ at, action: { do: 'heal' } as UserAction['action'] });
const branch = (name: string, actions: readonly UserAction[], label = ''): Branch => {
  return { name, label, actions, parent: 'A', forkedAt: actions[0]?.at ?? 0 };
};

describe('a search over events', () => {
  const events = [
    event(0, 'e1 commit 104'),
    event(1, 'PUT x=1', { entities: ['client/c1'] }),
    event(2, 'e3 commit 105', { entities: ['etcd/e3'] }),
  ];

  it('matches all words against labels and entities, ignoring case', () => {
    expect(findEvents(events, 'COMMIT', 1e6)).toEqual([0, 2]);
    expect(findEvents(events, 'commit etcd/e3', 1e6)).toEqual([2]);
    expect(findEvents(events, 'c1', 1e6)).toEqual([1]);
  });

  it('returns null for a blank query and stops at an open question', () => {
    expect(findEvents(events, '  ', 1e6)).toBeNull();
    expect(findEvents(events, 'commit', 1500)).toEqual([0]);
  });

  it('goes to the nearest match in the given direction', () => {
    expect(findNextMatch([0, 2, 5, 7], 2, 1)).toBe(5);
    expect(findNextMatch([0, 2, 5, 7], 5, -1)).toBe(2);
  });

  it('wraps around at both ends', () => {
    expect(findNextMatch([0, 2], 0, 1)).toBe(2);
    expect(findNextMatch([0, 2], 2, 1)).toBe(0);
    expect(findNextMatch([0, 2], 0, -1)).toBe(2);
    expect(findNextMatch([], 0, 1)).toBeNull();
  });
});

describe('other branches', () => {
  it('diverge at the first action that is not in both', () => {
    expect(getBranchPointTime(ORIGINAL_BRANCH, branch('B', [heal(2e6)]))).toBe(2e6);
    const [b, c] = [branch('B', [heal(2e6)]), branch('C', [heal(2e6), heal(5e6)])];
    expect(getBranchPointTime(b, c)).toBe(5e6);
    expect(getBranchPointTime(branch('B', [heal(4e6)]), branch('C', [heal(3e6)]))).toBe(3e6);
    expect(getBranchPointTime(b, b)).toBeNull();
  });
});

describe('bookmarks', () => {
  it('can be added, renamed and removed', () => {
    const put = toggleBookmark(toggleBookmark(NO_MARKS, 5, ''), 2, '');
    expect(put.bookmarks.map(({ at }) => at)).toEqual([2, 5]);
    expect(renameBookmark(put, 5, 'the split').bookmarks[1]?.label).toBe('the split');
    expect(dropBookmark(put, 2).bookmarks).toEqual([{ at: 5, label: '' }]);
  });
});

describe('a condition', () => {
  it('is met when the cursor is at one of its events', () => {
    const hits = [{ specIndex: 0, event: 3, at: 3000, label: 'e3 leader, term 4' }];
    expect(findBreakHitAt({ ...NO_MARKS, breakpointHits: hits }, 3000)?.label).toBe(
      'e3 leader, term 4',
    );
    expect(findBreakHitAt({ ...NO_MARKS, breakpointHits: hits }, 3001)).toBeNull();
  });
});
