/** The two sites of `try-partition`, for the harness of claims. */

import { sum } from 'd3-array';
import { expect } from 'vitest';
import { partitionNarrator } from '../../../../../src/player/captions/partition/narrator';
import type { Caption } from '../../../../../src/player/captions/types';
import { observeWorld } from '../../../../../src/sim/inspection/observer';
import { layoutStage } from '../../../../../src/views/consistency/stageLayout';
import type { PictureAdapter } from '../../../../support/claims';
import { isCommitted, listAllClaims } from '../replicaFacts';
import {
  getClientNode,
  getStore,
  listMajority,
  listMembers,
  listRequests,
  PARTITION_CHECKS,
  STORES,
} from './checks';

/** How many requests to a node the captions give a final result for. */
function countAnswered(story: readonly Caption[], node: string): number {
  let claims = listAllClaims([]);
  return sum(story, (caption) => {
    // A sentence that is on screen is not repeated.
    if (caption.claim) claims = listAllClaims([caption]);
    const find = (pattern: RegExp) => claims.find(({ key }) => pattern.test(key))?.values;
    if (caption.kind !== 'answer' || find(/awaitsReplicas|unanswered/)) return 0;
    return getClientNode(find(/answers/)?.at) === node ? Number(find(/repeated/)?.count ?? 1) : 0;
  });
}

function findFate(captions: readonly Caption[], store: string, value: string) {
  return listAllClaims(captions).findLast(
    ({ values: { stores, values } }) =>
      Array.isArray(values) &&
      values.includes(value) &&
      [stores].flat().map(getStore).includes(store),
  )?.key;
}

export const SITES: PictureAdapter = {
  scenario: 'try-partition',
  narrator: partitionNarrator,
  startSeconds: 3,
  maxStorySeconds: 30,
  maxGestures: 8,
  draw(history, at) {
    const world = history.worldAt(history.getEventCountAt(at));
    const objects = observeWorld(world, at, (id) => history.event(id), history.runContext);
    const size = { width: 969, height: 396 };
    return layoutStage({ instant: { at, objects }, size, variant: 'study', lang: 'en' }).marks;
  },
  checks: PARTITION_CHECKS,
  checkOutcome({ at, action }, story, { history, captions, until }) {
    const [start, end] = [story[0], story.at(-1)] as [Caption, Caption];
    if (action.do === 'distance') return start.claim?.key === 'partition.youMoved';
    expect(end.claim?.key, 'the ending is an answer').not.toMatch(/\.(you|switched|mustElect)/);
    if (action.do !== 'send') {
      const isStuck = [start, end].every(
        ({ eventCount }) => listMajority(history.worldAt(eventCount)).length === 0,
      );
      return !isStuck || listAllClaims(story).some(({ key }) => /noMajority|allOff/.test(key));
    }
    const { node, value } = action;
    const lastWorld = history.worldAt(history.getEventCountAt(until));
    for (const store of STORES) {
      const sent = listRequests(history.worldAt(end.eventCount), store, node).filter(
        ({ call }) => call >= at,
      );
      expect(countAnswered(story, node)).toBeGreaterThanOrEqual(sent.length);
      if (value === undefined || sent[0]?.outcome === 'ok') continue;
      expect(findFate(story, store, value), 'what became of the write').toBeDefined();
      if (store === 'etcd' && isCommitted(listMembers(lastWorld), value))
        expect(findFate(captions, store, value)).toBe('partition.committed');
    }
    return true;
  },
};
