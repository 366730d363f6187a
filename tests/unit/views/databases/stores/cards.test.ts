import { expect, test } from 'vitest';
import { STORE_CHOICES } from '../../../../../src/actions/storeChoices';
import { observeWorld } from '../../../../../src/sim/cluster/assembly/observer';
import { describeStore } from '../../../../../src/views/databases/stores/databaseStoresCards';
import { runTouches } from '../../../../support/captions';

test.each(STORE_CHOICES)('the cards of $id say whether a real replica rejects writes', ({ id }) => {
  const history = runTouches(
    'try-partition',
    [[0, { do: 'useStore', lane: 'cassandra', store: id }]],
    0.1,
  );
  const world = history.worldAt(history.length);
  const objects = observeWorld(world, world.at, () => undefined, history.runContext);
  const context = {
    objects,
    cluster: history.runContext.cluster,
    lang: 'en',
    panel: 'cap',
  } as const;
  for (const entity of ['lab/cassandra', 'lab/cassandra/n3'])
    expect(describeStore(entity, context)?.sentence.includes('real ones reject them')).toBe(
      /^(postgresql|mongodb|redis|hbase)/.test(id),
    );
});
