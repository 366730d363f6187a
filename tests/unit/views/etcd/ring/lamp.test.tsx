import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import type { InvariantStatusView } from '../../../../../src/sim/control-plane/etcd/viewTypes';
import { summarizeLogs } from '../../../../../src/views/etcd/LogPanel';
import { summarizeRing } from '../../../../../src/views/etcd/memberDescription';
import { raftTexts } from '../../../../../src/views/etcd/raftTexts';
import { readRaftWorld } from '../../../../../src/views/etcd/raftWorld';
import { InvariantIndicator } from '../../../../../src/views/etcd/ring/EtcdRingPanel';
import { WORLDS } from './worlds';

const RULES = {
  ownTermCommit: true,
  preVote: true,
  checkQuorum: true,
  persistBeforeAnswer: true,
  oneVotePerTerm: true,
};

const renderLamp = (overrides: Partial<InvariantStatusView>): string =>
  renderToStaticMarkup(
    <InvariantIndicator
      invariantStatus={{
        kind: 'lamp',
        violations: [],
        switchedOff: [],
        rules: RULES,
        ...overrides,
      }}
      texts={raftTexts.en}
      onSelect={() => {}}
    />,
  );

test('the indicator is empty while no invariant is violated', () => {
  expect(renderLamp({})).toBe('');
});

test('a rule that is switched off is named', () => {
  expect(renderLamp({ switchedOff: ['ownTermCommit'] })).toContain('switched off: ownTermCommit');
});

test('a violated invariant is named with the conflicting events', () => {
  const markup = renderLamp({
    violations: [
      {
        invariant: 'Election Safety',
        message: 'e1 and e3 both lead term 1',
        events: [25, 29],
        at: 1,
      },
    ],
  });
  expect(markup).toContain('Election Safety is broken: events 25, 29');
  expect(markup).toContain('title="e1 and e3 both lead term 1"');
});

test('the caption says what to look at', () => {
  const getCaptions = (name: string) => {
    const world = readRaftWorld({ values: () => WORLDS[name] ?? [] });
    return [summarizeRing(world, raftTexts.en), summarizeLogs(world, raftTexts.en)];
  };
  expect(getCaptions('two-leaders')).toEqual([
    'Two leaders, in different terms',
    'The logs conflict at index 105',
  ]);
  expect(getCaptions('three-followers')[0]).toBe('No leader: election timers are running');
  expect(getCaptions('candidate')[0]).toBe('e1 asks for votes');
  expect(getCaptions('stopped-paused-learner')[0]).toBe('e1 leads term 3');
});
