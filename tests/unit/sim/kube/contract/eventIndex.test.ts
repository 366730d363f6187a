import { expect, test } from 'vitest';
import { buildCausalChain } from '../../../../../src/player/causality';
import { findLastNotedEvent } from '../../../../../src/sim/kube/contract/eventIndex';
import { createHistory } from '../../../../support/components';
import { SHIPPED } from '../../../scenario/shipped/shipped';

test('queries on a live run include events added after the first query', () => {
  const scenario = SHIPPED.find(({ id }) => id === 'first-election') ?? expect.fail();
  const upTo = (now: number) => createHistory({ scenario, seed: scenario.seed, actions: [], now });
  const runQueries = (history: ReturnType<typeof upTo>) => {
    history.complete();
    return [
      findLastNotedEvent(history, history.length, 'transition', 'e2'),
      buildCausalChain(history, 0)?.downstream,
    ];
  };
  const followed = upTo(100_000);
  const early = runQueries(followed);
  followed.follow([], 2_000_000);
  expect(runQueries(followed)).toEqual(runQueries(upTo(2_000_000)));
  expect(runQueries(followed)).not.toEqual(early);
});
