import { dispatchAction } from '../../../../src/actions/registry';
import { readDocument } from '../../../../src/scenario/read';
import { createClusterSystem, createInitialWorld } from '../../../../src/sim/cluster';
import type { ClusterWorld } from '../../../../src/sim/contract';
import type { WatchResponseBody } from '../../../../src/sim/etcd/kv/types';
import type { Operation, ResponseBody } from '../../../../src/sim/etcd/types';
import { step } from '../../../../src/sim/kernel/step';
import type { Body, SimEvent } from '../../../../src/sim/kernel/types';
import { getComponentModules } from '../../../support/components';

const SECOND = 1_000_000;
const CLIENT = 'client/probe';
/** Longer than any response takes. */
const RESPONSE_TIMEOUT = 30 * SECOND;

/** An etcd 3.4 cluster with one client, which records the responses it receives. */
export class EtcdVectorCluster {
  private readonly system;
  private world: ClusterWorld;
  private readonly responses = new Map<string, ResponseBody>();
  private readonly watchMessages = new Map<string, WatchResponseBody[]>();
  private sent = 0;

  constructor(members: number, quota: number | null) {
    const read = readDocument({
      apiVersion: 'orrery/v1',
      kind: 'Scenario',
      metadata: { name: 'vectors', title: 'Vectors' },
      until: '3600s',
      cluster: {
        etcd: { preset: 'etcd-3.4', members, ...(quota !== null && { quota }) },
        clients: [{ name: 'probe', loop: 'none' }],
      },
    });
    if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
    const { cluster } = read.scenario;
    this.system = createClusterSystem(
      { timed: [], conditional: [] },
      cluster,
      getComponentModules(cluster),
      dispatchAction,
    );
    this.world = createInitialWorld(this.system, cluster, getComponentModules(cluster), 42, []);
    this.run(this.world.at + 5 * SECOND);
  }

  /** Sends a request to a member and returns its response. */
  request(operation: Operation, member: number): ResponseBody {
    const id = this.send(operation, member);
    this.until(() => this.responses.has(id));
    const answer = this.responses.get(id);
    if (answer === undefined) throw new Error(`no answer to ${JSON.stringify(operation)}`);
    return answer;
  }

  /** Opens a watch and returns the ID to pass to `read`. */
  watch(operation: Operation, member: number): string {
    const id = this.send(operation, member);
    this.watchMessages.set(id, []);
    this.until(() => (this.watchMessages.get(id)?.length ?? 0) > 0);
    return id;
  }

  /** Returns the messages that a watch has received since the last read. */
  read(id: string): WatchResponseBody[] {
    this.wait(1);
    const heard = this.watchMessages.get(id) ?? [];
    this.watchMessages.set(id, []);
    return heard;
  }

  wait(seconds: number): void {
    this.run(this.world.at + seconds * SECOND);
  }

  stop(member: number): void {
    this.post(`etcd/e${member + 1}`, { type: 'STOP', signal: 'KILL' } as Body);
  }

  start(member: number): void {
    this.post(`etcd/e${member + 1}`, { type: 'START' });
  }

  private send(operation: Operation, member: number): string {
    this.sent += 1;
    const body = { type: 'SEND', operation, to: `etcd/e${member + 1}`, timeout: null };
    this.post(CLIENT, body);
    return `${CLIENT}#${this.sent}`;
  }

  private post(to: string, body: Body): void {
    const { at, posted, queue } = this.world;
    const pending = { at, seq: posted, kind: 'action', sentAt: at, from: 'you', to, body } as const;
    this.world = {
      ...this.world,
      posted: posted + 1,
      queue: queue.push({ ...pending, causes: [], key: '' }),
    };
  }

  private run(to: number): void {
    for (;;) {
      const next = step(this.system, this.world);
      if (next === null || next[0].at > to) break;
      this.applyStep(next);
    }
    this.world = { ...this.world, at: to };
  }

  private until(isDone: () => boolean): void {
    const limit = this.world.at + RESPONSE_TIMEOUT;
    while (!isDone() && this.world.at <= limit) {
      const next = step(this.system, this.world);
      if (next === null) return;
      this.applyStep(next);
    }
  }

  private applyStep([world, { to, body }]: readonly [ClusterWorld, SimEvent]): void {
    this.world = world;
    if (to !== CLIENT) return;
    // Members send a client only these two message types.
    if (body.type === 'Response') {
      const answer = body as ResponseBody;
      this.responses.set(answer.id, answer);
    } else if (body.type === 'Watch') {
      const message = body as WatchResponseBody;
      this.watchMessages.set(message.id, [...(this.watchMessages.get(message.id) ?? []), message]);
    }
  }
}
