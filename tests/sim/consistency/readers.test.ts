import { expect, test } from 'vitest';
import { viewLanes } from '../../../src/components/laboratory/measure/lane';
import { readersAt } from '../../../src/components/laboratory/measure/readers';
import { SHIPPED, told } from '../../scenario/shipped';

/** What a lesson's picture says that readers have heard. */

test.each(['cap-side-by-side', 'pacelc-else'])(
  '%s: an answer is called old exactly where the checker finds it stale',
  (id) => {
    const scenario = SHIPPED.find((one) => one.id === id);
    const lab = scenario?.cluster.lab;
    if (scenario === undefined || lab == null) throw new Error(`${id} has a laboratory`);
    const { history } = told(scenario, 42);
    const { cuts } = history.watched;
    const seen = { old: 0, newest: 0 };
    for (let at = 8_000_000; at < 11_500_000; at += 97_000) {
      const readers = readersAt({ history, world: history.worldAt(history.stepAt(at)), at });
      expect(readers.length).toBeGreaterThan(lab.lanes.length);
      // The checker looks four times a second, so it has judged them a little later.
      const later = at + 300_000;
      const lanes = viewLanes(history.worldAt(history.stepAt(later)), lab, later, cuts);
      for (const reader of readers) {
        if (reader.writes || reader.heard?.outcome !== 'ok') continue;
        const client = lanes
          .find(({ name }) => name === reader.lane)
          ?.recent.clients.find(({ name }) => reader.id.endsWith(`/${name}`));
        const judged = client?.operations.findLast(({ ret }) => ret !== null && ret <= at);
        if (judged === undefined) continue;
        expect(judged.value).toBe(reader.heard.value);
        expect(reader.heard.missed !== null, `${reader.id} at ${at}`).toBe(judged.mark === 'stale');
        seen[reader.heard.missed === null ? 'newest' : 'old'] += 1;
      }
    }
    expect(seen.old).toBeGreaterThan(0);
    expect(seen.newest).toBeGreaterThan(50);
  },
);
