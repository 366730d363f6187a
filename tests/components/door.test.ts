import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { type AnyVerb, writtenFields } from '../../src/actions/definition';
import { type Action, VERBS, verbOf } from '../../src/actions/registry';
import { kindOf } from '../../src/components/machines';
import {
  getLaneIds,
  happenings,
  namedEntities,
  namedKinds,
  ownLanes,
} from '../../src/components/names';
import { InProcessPlayer } from '../../src/player/inProcess';
import { checkAction, knownIn } from '../../src/scenario/checkTimeline';
import { unpackActions } from '../../src/scenario/packedBranches';
import { packActions } from '../../src/scenario/packing';
import { readDocument } from '../../src/scenario/read';
import { action as actionSchema } from '../../src/scenario/schema';
import type { Scenario } from '../../src/scenario/types';
import { lettersOf, SHIPPED, told } from '../scenario/shipped';
import { historyFor } from '../support/parts';

/** What holds for every component of the list. A new one is tested here by being in it. */
const verbs = VERBS as readonly AnyVerb[];

function scenarioWith(cluster: object): Scenario {
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'door', title: 'Door' },
    cluster,
  });
  if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
  return read.scenario;
}

const ROLES = ['leader', 'follower'];
const cluster = scenarioWith({ etcd: { members: 5 }, clients: [{ name: 'c1' }] });
const kubernetes = scenarioWith({ nodes: [{ name: 'node-a', zone: 'a' }, { name: 'node-b' }] });
const laboratory = scenarioWith({
  lab: { lanes: [{ name: 'etcd', preset: 'etcd-linearizable' }] },
});

const HOMES: Readonly<Record<string, Scenario>> = {
  laboratory,
  kubernetes,
  cloud: scenarioWith({ nodes: 2, cloud: {} }),
};

function exampleOf({ verb, example }: AnyVerb): Action {
  return v.parse(actionSchema, { do: verb, ...example }) as unknown as Action;
}

describe.each(verbs.map((verb) => [verb.verb, verb] as const))('the verb %s', (_name, verb) => {
  const home = HOMES[verb.on] ?? cluster;
  const known = ({ cluster }: Scenario) => knownIn(cluster, []);

  it('goes into a link and comes back unchanged', () => {
    const action = exampleOf(verb);
    const packed = JSON.parse(JSON.stringify(packActions([{ at: 1_000, action }])));
    expect(unpackActions(packed, home)).toEqual({ actions: [{ at: 1_000, action }], findings: [] });
  });

  it('is written as people write it', () => {
    // Defaults are left out; what the example names is there as it was, durations in their own unit.
    const again = { do: verb.verb, ...writtenFields(verb, exampleOf(verb)) };
    expect(v.parse(actionSchema, again)).toEqual(exampleOf(verb));
  });

  it('has words in both languages that name whom it concerns', () => {
    const action = exampleOf(verb);
    for (const lang of ['en', 'ko'] as const) {
      const words = verbOf(action).words[lang](action);
      expect(words).not.toMatch(/undefined|null|object/);
      // Whoever leads has words of his own.
      if ('target' in action && action.target != null && !ROLES.includes(action.target))
        expect(words).toContain(action.target);
    }
    expect(verb.words.ko(action)).toMatch(/[가-힣]/);
    expect(verb.label(action)).not.toMatch(/undefined|null|object/);
  });

  it('happens in a run, which goes on', async () => {
    const player = new InProcessPlayer();
    const done = [{ at: 500_000, action: exampleOf(verb) }];
    const run = { ...home, until: 600_000 };
    await player.load({ scenario: run, seed: 1, actions: done });
    const { at, event, failure } = await player.seek('end');
    // Behind a line of the console the run lasts as long again.
    const isTyped = ['kubectl', 'interrupt', 'etcdctl', 'quit'].includes(exampleOf(verb).do);
    expect({ at, failure }).toEqual({ at: isTyped ? 1_100_000 : 600_000, failure: null });
    expect(event).not.toBeNull();
  });

  it('is refused where what it is for does not exist', () => {
    const action = exampleOf(verb);
    expect(checkAction(action, known(home), [])).toEqual([]);
    const elsewhere = verb.on === 'laboratory' ? cluster : laboratory;
    const isEverywhere = verb.on === 'network' || verb.on === 'process';
    if (!isEverywhere) {
      const [finding] = checkAction(action, known(elsewhere), ['timeline', 0]);
      expect(finding?.message).toMatch(/laboratory|Kubernetes/);
      expect(finding?.remedy).not.toBe('');
    }
  });
});

describe('what components name', () => {
  /** Of clusters, with their ready-made branches. */
  const runs = SHIPPED.filter(({ cluster }) => cluster.lab === null).flatMap((scenario) =>
    lettersOf(scenario).flatMap((letter) => told(scenario, scenario.seed).branchOf(letter) ?? []),
  );

  it('are the entities that there are', () => {
    for (const run of runs) {
      const { scenario, actions } = run.input;
      const done = [...scenario.timeline, ...actions].map(({ action }) => action);
      const there = [...run.worldAt(0).entities.keys()].filter((id) =>
        namedKinds().includes(kindOf(id)),
      );
      expect(there.sort()).toEqual(namedEntities(scenario.cluster, done).sort());
    }
  });

  it('is everything that happens, so that conditions can wait for it', () => {
    const happened = new Set<string>();
    for (const run of runs)
      for (const { kind, body, notes } of run.all()) {
        if (kind === 'message') happened.add(body.type);
        for (const { reason } of notes) happened.add(reason);
      }
    expect(happened.size).toBeGreaterThan(40);
    expect([...happened].filter((one) => !happenings().includes(one))).toEqual([]);
  });

  it('has a lane for every event', () => {
    const short = historyFor({ scenario: { ...laboratory, until: 600_000 }, seed: 1, actions: [] });
    short.complete();
    for (const run of [...runs, short]) {
      expect(run.length).toBeGreaterThan(0);
      const known = ['you', ...getLaneIds(), ...ownLanes(run.input.scenario.cluster)];
      const told = new Set([...run.all()].map((event) => run.view(event).lane));
      expect(known).toEqual(expect.arrayContaining([...told]));
    }
  });
});
