import { verbOf } from '../../src/actions/registry';
import { decode } from '../../src/components/apiserver/sim/etcd';
import type { Deed } from '../../src/components/dispatch';
import { membersIn } from '../../src/components/etcd/members';
import { keysAt, prefixInterval } from '../../src/components/etcd/mvcc/keys';
import { spoken } from '../../src/components/kubectl/speaker';
import type { KubectlState, Running, Speaker } from '../../src/components/kubectl/types';
import { aroundOf } from '../../src/components/machines';
import { processKinds } from '../../src/components/names';
import type { ClusterSpec } from '../../src/components/spec';
import { step } from '../../src/kernel/step';
import type { Component, SimEvent } from '../../src/kernel/types';
import type { ApiResponse } from '../../src/kube/api';
import type { Ask } from '../../src/kube/client/apiClient';
import type { KubeObject, Status } from '../../src/kube/types';
import { readDocument } from '../../src/scenario/read';
import { compiled, partsFor } from './parts';

const SECOND = 1_000_000;

interface Given {
  /** The `cluster` section; one node where it says nothing. */
  readonly cluster?: object;
  readonly objects?: readonly object[];
  readonly seed?: number;
  readonly kubeVersion?: string;
  readonly featureGates?: object;
  /** The date and time of t = 0. */
  readonly start?: string;
  /** Etcd has a leader, and the API server answers: 3 s are enough. */
  readonly ready?: number;
}

/** The Deployment of the examples; `pod` = more of what its pods are like. */
export function web(replicas: number, image = 'nginx:1', pod: object = {}) {
  const labels = { app: 'web' };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name: 'web', image }], ...pod },
      },
    },
  };
}

/** Keeps the pods of `web` at half of the processors that they request. */
export function autoscaler(minReplicas: number, maxReplicas: number) {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
  const resource = { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } };
  return {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'web' },
    spec: { scaleTargetRef, minReplicas, maxReplicas, metrics: [{ type: 'Resource', resource }] },
  };
}

/** A Job whose pods run a script of the shell. */
export function batchJob(name: string, script: string, spec: object = {}, pod: object = {}) {
  const containers = [{ name, image: 'busybox:1', command: ['sh', '-c', script] }];
  const template = {
    spec: { containers, restartPolicy: 'Never', terminationGracePeriodSeconds: 2, ...pod },
  };
  return { apiVersion: 'batch/v1', kind: 'Job', metadata: { name }, spec: { template, ...spec } };
}

/** Everything without which an event would not have happened, by its causes alone. */
export function upstream(events: readonly SimEvent[], { id, causes }: SimEvent): Set<number> {
  const open = [...causes];
  const found = new Set([id]);
  for (let at = open.pop(); at !== undefined; at = open.pop()) {
    if (found.has(at)) continue;
    found.add(at);
    open.push(...(events[at]?.causes ?? []));
  }
  return found;
}

/** Worlds never change: a cluster that was asked for lately need not boot again. */
const booted = new Map<string, KubeCluster>();
const BOOTED_MOST = 24;

/** A whole simulated cluster in a test: one steps through it, and asks its API server as any client would. */
export class KubeCluster {
  private readonly run: ReturnType<typeof compiled>;
  readonly events: SimEvent[] = [];
  readonly spec: ClusterSpec;

  constructor({ cluster = { nodes: 1 }, seed = 1, ready = 3, ...rest }: Given = {}) {
    const document = {
      apiVersion: 'orrery/v1',
      kind: 'Scenario',
      metadata: { name: 'test', title: 'Test' },
      until: '8784h',
      cluster,
      ...rest,
    };
    const key = JSON.stringify([document, seed, ready]);
    const before = booted.get(key);
    if (before !== undefined) {
      this.run = { ...before.run };
      this.spec = before.spec;
      this.events = [...before.events];
      return;
    }
    const read = readDocument(document);
    if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
    const { system, world } = compiled({ scenario: read.scenario, seed, actions: [] });
    this.run = { system, world };
    this.spec = read.scenario.cluster;
    this.until(ready);
    booted.set(key, Object.assign(this.fork(), { events: [...this.events] }));
    for (const old of [...booted.keys()].slice(0, -BOOTED_MOST)) booted.delete(old);
  }

  /** Another cluster that begins as this one stands; what happens in one never happens in the other. */
  fork(): KubeCluster {
    const other: KubeCluster = Object.create(KubeCluster.prototype);
    return Object.assign(other, { run: { ...this.run }, events: [], spec: this.spec });
  }

  /** Ids of the entities whose ids fit. */
  entities(pattern: RegExp): string[] {
    return [...this.run.world.entities].map(([id]) => id).filter((id) => pattern.test(id));
  }

  /** Seconds since the run began. */
  get now(): number {
    return this.run.world.at / SECOND;
  }

  get world() {
    return this.run.world;
  }

  /** Runs up to an instant, in seconds since the run began. */
  until(seconds: number): void {
    while (this.next(seconds));
    (this.run as { world: object }).world = { ...this.run.world, at: Math.round(seconds * SECOND) };
  }

  for(seconds: number): void {
    this.until(this.now + seconds);
  }

  /** Runs until something holds; fails when it does not within so many seconds. */
  untilTrue(holds: (cluster: this) => boolean, within = 60): void {
    const end = this.now + within;
    while (!holds(this))
      if (!this.next(end)) throw new Error(`it does not hold within ${within} s`);
  }

  /** Does something to an entity, now: `tell('scheduler/scheduler', {type: 'STOP', signal: 'KILL'})`. */
  tell(to: string, body: { readonly type: string }): void {
    const { world } = this.run;
    const { at, posted } = world;
    const pending = {
      at,
      seq: posted,
      kind: 'action',
      sentAt: at,
      from: 'you',
      to,
      body,
      causes: [],
      key: '',
    } as const;
    (this.run as { world: object }).world = {
      ...world,
      posted: posted + 1,
      queue: world.queue.push(pending),
    };
  }

  /** Does what a verb does, now: `act({do: 'crash', target: 'e1', signal: 'KILL'})`. */
  act(action: Deed): void {
    const around = aroundOf(this.world, processKinds(), partsFor(this.spec), this.spec.kube?.zones);
    for (const { to, body } of verbOf(action).direct(action as never, around)) this.tell(to, body);
  }

  /** Types a command as a scenario would, and waits until it is over. */
  type(action: Deed): Running {
    const before = this.commands.length;
    this.act(action);
    this.untilTrue(() => this.commands[before]?.endedAt != null);
    return this.commands[before] as Running;
  }

  get commands(): KubectlState['commands'] {
    return this.stateOf<KubectlState>('kubectl/kubectl').commands;
  }

  /** Goes back to an instant that was kept; what has happened since then is forgotten. */
  back(world: KubeCluster['world']): void {
    this.events.length = world.step;
    (this.run as { world: object }).world = world;
  }

  /** The state of an entity, for tests that look inside. */
  stateOf<S>(id: string): S {
    return this.run.world.entities.get(id)?.state as S;
  }

  /** Changes the state of an entity from outside, as nothing in the run could. */
  alter<S>(id: string, change: (state: S) => S): void {
    const { entities } = this.run.world;
    const slot = entities.get(id);
    if (slot === undefined) throw new Error(`there is no ${id}`);
    const altered = entities.with(id, { ...slot, state: change(slot.state as S) });
    (this.run as { world: object }).world = { ...this.run.world, entities: altered };
  }

  /** Lets a stand-in react for an entity. */
  recast(id: string, standIn: Component): void {
    const { system } = this.run;
    const components = (one: string) => (one === id ? standIn : system.components(one));
    (this.run as { system: object }).system = { ...system, components };
  }

  /** Sends a request and runs until it is answered. */
  ask(
    method: Ask['method'],
    path: string,
    body?: unknown,
    headers: Ask['headers'] = {},
    by?: Speaker,
  ): ApiResponse {
    const ask = spoken({ method, path, headers, ...(body !== undefined && { body }) }, by);
    let seen = this.events.length;
    this.tell('kubectl/kubectl', { type: 'ASK', ask } as never);
    let id: unknown = null;
    let answer: ApiResponse | null = null;
    this.untilTrue(() => {
      for (const event of this.events.slice(seen)) {
        id ??= event.notes.find(({ reason }) => reason === 'asked')?.data.request ?? null;
        const said = event.body as ApiResponse;
        if (said.type === 'ApiResponse' && said.id === id) answer = said;
      }
      seen = this.events.length;
      return answer !== null;
    });
    return answer as unknown as ApiResponse;
  }

  /** Creates an object in its own namespace, and gives it back as it was stored. */
  create<O extends KubeObject>(path: string, object: object): O {
    const { code, body } = this.ask('POST', path, object);
    if (code !== 201) throw new Error((body as Status).message);
    return body as O;
  }

  /** What lies in etcd, at the member that has applied most: `stored('/registry/pods/')`. */
  stored<O extends KubeObject>(prefix: string): O[] {
    const [newest] = membersIn(this.run.world).sort((a, b) => b.raft.applied - a.raft.applied);
    if (newest === undefined) return [];
    return keysAt(newest.store, prefixInterval(prefix), newest.store.revision).map(
      (kv) => decode(kv) as O,
    );
  }

  private next(seconds: number): boolean {
    const stepped = step(this.run.system, this.run.world, Math.round(seconds * SECOND));
    if (stepped === null) return false;
    const [world, event] = stepped;
    (this.run as { world: object }).world = world;
    this.events.push(event);
    return true;
  }
}
