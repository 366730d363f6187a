import { describe, expect, it } from 'vitest';
import {
  getClusterLanes,
  getLaneIds,
  getStaticEntityKinds,
  listEntityIds,
  listEventTypes,
  listIdleEntityIds,
} from '../../../../src/sim/cluster/assembly/entityNames';
import { getEntityKind } from '../../../../src/sim/kube/contract/entities';
import { getBranchLetters, getCachedRun, SHIPPED } from './shipped';

describe('the declarations of components', () => {
  /** The runs of all shipped cluster scenarios, including their predefined branches. */
  const getRuns = () =>
    SHIPPED.filter(({ cluster }) => cluster.lab === null).flatMap((scenario) =>
      getBranchLetters(scenario).flatMap(
        (letter) => getCachedRun(scenario, scenario.seed).branchOf(letter) ?? [],
      ),
    );

  it('name exactly the entities that exist', () => {
    for (const run of getRuns()) {
      const { scenario, actions } = run.input;
      const done = [...scenario.timeline, ...actions].map(({ action }) => action);
      const there = [...run.worldAt(0).entities.keys()].filter((id) =>
        getStaticEntityKinds().includes(getEntityKind(id)),
      );
      const { cluster } = scenario;
      const declared = [...listEntityIds(cluster, done), ...listIdleEntityIds(cluster)];
      expect(there.sort()).toEqual(declared.sort());
    }
  });

  it('name every event type that occurs, so that conditions can wait for it', () => {
    const happened = new Set<string>();
    for (const run of getRuns())
      for (const { kind, body, notes } of run.iterateEvents()) {
        if (kind === 'message') happened.add(body.type);
        for (const { reason } of notes) happened.add(reason);
      }
    expect(happened.size).toBeGreaterThan(40);
    expect([...happened].filter((eventType) => !listEventTypes().includes(eventType))).toEqual([]);
  });

  it('name a lane for every event', () => {
    for (const run of getRuns()) {
      expect(run.length).toBeGreaterThan(0);
      const known = ['you', ...getLaneIds(), ...getClusterLanes(run.input.scenario.cluster)];
      const usedLanes = new Set([...run.iterateEvents()].map((event) => run.view(event).lane));
      expect(known).toEqual(expect.arrayContaining([...usedLanes]));
    }
  });
});
