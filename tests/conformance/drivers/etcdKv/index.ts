import type { ResponseBody } from '../../../../src/sim/etcd/types';
import { compareLoosely, omitZeroValues } from '../compare';
import type { CaseFailure, Driver } from '../types';
import { EtcdVectorCluster } from './cluster';
import { toKvRequest, type VectorOp } from './requests';
import { toVectorError, toVectorResponse, toVectorWatchResponse } from './responses';

type VectorResponse = Record<string, unknown>;

interface KvCase {
  readonly server?: { readonly members?: number; readonly quotaBackendBytes?: number };
  readonly ops: readonly VectorOp[];
  readonly expect: readonly VectorResponse[];
}

/**
 * Replays a recorded etcd session against a simulated cluster. Requests go over the network and
 * through the Raft log.
 */
export function etcdKvDriver(): Driver {
  return (testCase) => {
    // The files follow the README's format.
    const { server, ops, expect } = testCase as unknown as KvCase;
    const runner = new OperationRunner(
      new EtcdVectorCluster(server?.members ?? 1, server?.quotaBackendBytes ?? null),
    );
    for (const [i, op] of ops.entries()) {
      const actual = runner.play(op);
      const failure = compareResponse(`operation ${i}, ${op.op}`, expect[i] ?? {}, actual);
      if (failure !== null) return failure;
    }
    return null;
  };
}

class OperationRunner {
  private token: string | undefined;
  private readonly watches = new Map<unknown, string>();

  constructor(private readonly cluster: EtcdVectorCluster) {}

  play(op: VectorOp): VectorResponse {
    const member = typeof op.member === 'number' ? op.member : 0;
    switch (op.op) {
      case 'wait':
        this.cluster.wait(Number(op.seconds));
        return {};
      case 'stopMember':
        this.cluster.stop(Number(op.target));
        return {};
      case 'startMember':
        this.cluster.start(Number(op.target));
        this.cluster.wait(Number(op.settle ?? 0));
        return {};
      case 'watch':
      case 'watchOpen': {
        const id = this.cluster.watch({ op: 'kv', kv: toKvRequest(op), ...this.auth() }, member);
        if (op.op === 'watchOpen') this.watches.set(op.id, id);
        return toVectorWatchResponse(this.cluster.read(id));
      }
      case 'watchRead':
        return toVectorWatchResponse(this.cluster.read(this.watches.get(op.id) ?? ''));
      case 'fill':
        return this.fill(op, member);
      case 'compactToCurrent': {
        const { revision } = this.request({ op: 'leases' }, member);
        return toVectorResponse(this.request({ op: 'compact', rev: revision }, member));
      }
      default: {
        const answer = this.request(op, member);
        if (answer.response?.op === 'authLogin') this.token = answer.response.token;
        return toVectorResponse(answer);
      }
    }
  }

  private request(op: VectorOp, member: number): ResponseBody {
    return this.cluster.request({ op: 'kv', kv: toKvRequest(op), ...this.auth() }, member);
  }

  private auth(): { token?: string } {
    return this.token === undefined ? {} : { token: this.token };
  }

  /** Writes until the server refuses. */
  private fill({ key, bytes, sameKey }: VectorOp, member: number): VectorResponse {
    for (let i = 0; i < 10_000; i += 1) {
      const name = sameKey === true ? key : `${key}${String(i).padStart(4, '0')}`;
      const answer = this.request({ op: 'put', key: name, bigValue: bytes }, member);
      if (!answer.ok) return { stoppedBy: toVectorError(answer), atLeastPuts: i > 0 };
    }
    return { stoppedBy: null };
  }
}

/**
 * The response must have exactly the expected fields, except for the revision, which some cases
 * omit.
 */
function compareResponse(
  message: string,
  expected: VectorResponse,
  actual: VectorResponse,
): CaseFailure | null {
  const { ttlAtMost, ...exact } = expected;
  const observed: VectorResponse = { ...actual };
  if (ttlAtMost !== undefined) {
    if (!(Number(observed.ttl) >= 0 && Number(observed.ttl) <= Number(ttlAtMost)))
      return { message: `${message}: ttl`, expected, actual };
    delete observed.ttl;
  }
  if (!('rev' in exact)) delete observed.rev;
  const pruned =
    'kvs' in exact ? { ...observed, kvs: pickExpectedFields(exact.kvs, observed.kvs) } : observed;
  return compareLoosely(message, omitZeroValues(exact), omitZeroValues(pruned));
}

/** Reduces each key-value to the fields that are expected of it. The lease is always compared. */
function pickExpectedFields(expected: unknown, actual: unknown): unknown {
  if (!Array.isArray(expected) || !Array.isArray(actual)) return actual;
  return actual.map((kv: VectorResponse, i) => {
    const fields = Object.keys((expected[i] ?? kv) as VectorResponse);
    return Object.fromEntries(
      Object.entries(kv).filter(([name]) => fields.includes(name) || name === 'lease'),
    );
  });
}
