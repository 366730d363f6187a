/** Benchmark of the linearizability checker. */

import { readdirSync, readFileSync } from 'node:fs';
import { randomFraction, randomInteger } from '../../src/sim/base/kernel/random';
import { checkHistory, checkKeys } from '../../src/sim/databases/checker/checkHistory';
import {
  createZones,
  observeOperations,
  type Zones,
} from '../../src/sim/databases/checker/incrementalChecker';
import { parseHistories } from '../../src/sim/databases/checker/parseHistory';
import type {
  HistoryOperation,
  OperationHistory,
  RegisterValue,
} from '../../src/sim/databases/checker/types';
import { type BenchResults, measureCpuSeconds, roundTo } from './measure';

const VECTORS_DIR = 'tests/conformance/vectors/consistency';
const HARDEST_HISTORY_ID = 'etcd-log-002';

/**
 * Measures CPU seconds for the consistency vectors (verdicts only), the hardest history, long
 * histories, and the live checker.
 */
export function benchChecker(): BenchResults {
  const histories = readVectorHistories();
  const hard = histories.filter(({ id }) => id === HARDEST_HISTORY_ID);
  const vectorSeconds = measureCpuSeconds(() => {
    for (const history of histories) checkKeys(history);
  });
  let configurations = 0;
  const hardSeconds = measureCpuSeconds(() => {
    for (const history of hard)
      for (const key of checkKeys(history)) configurations += key.configurations;
  });
  const unique = generateHistory(10_000, 'unique');
  const repeated = generateHistory(12_000, 'repeated');
  return {
    histories: histories.length,
    'vectors, verdicts only: CPU s': roundTo(vectorSeconds, 3),
    [`${HARDEST_HISTORY_ID}: configurations`]: configurations,
    [`${HARDEST_HISTORY_ID}: CPU s`]: roundTo(hardSeconds, 3),
    '10,000 ops by zones, labelled: CPU s': roundTo(
      measureCpuSeconds(() => assertLinearizable(unique)),
      3,
    ),
    '12,000 ops with cas by search: CPU s': roundTo(
      measureCpuSeconds(() => assertLinearizable(repeated)),
      3,
    ),
    ...measureLiveChecker(generateHistory(12_000, 'unique')),
  };
}

function readVectorHistories(): OperationHistory[] {
  const files = readdirSync(VECTORS_DIR).filter((file) => file.startsWith('histories-'));
  return files.sort().flatMap((file) => {
    const parsed = parseHistories(JSON.parse(readFileSync(`${VECTORS_DIR}/${file}`, 'utf8')));
    if ('problems' in parsed) throw new Error(`${file}: ${JSON.stringify(parsed.problems[0])}`);
    return parsed.histories;
  });
}

function assertLinearizable(history: OperationHistory): void {
  const { linearizable } = checkHistory(history);
  if (linearizable !== true) throw new Error(`a linearizable history was judged ${linearizable}`);
}

const CLIENTS = 5;
const OPERATION_INTERVAL_MS = 20;
const CHECK_INTERVAL_MS = 250;

/**
 * Generates the history of an atomic register under the consistency panel's workload: five clients
 * with one operation every 20 ms, responses after 1 to 60 ms, and one write in fifty unanswered.
 * `repeated` writes few distinct values and uses cas.
 */
function generateHistory(count: number, kind: 'unique' | 'repeated'): OperationHistory {
  const counter = { n: 0 };
  const nextRandomInteger = (min: number, max: number) =>
    randomInteger(1, kind, counter.n++, { min, max });
  const withProbability = (probability: number) =>
    randomFraction(1, kind, counter.n++) < probability;
  const clients = Array.from({ length: CLIENTS }, (_, i) => ({ name: `c${i}`, free: i * 4 }));
  const plans: { readonly op: HistoryOperation; readonly effect: number }[] = [];
  for (let id = 0; id < count; id += 1) {
    const client = clients[id % CLIENTS];
    if (client === undefined) break;
    const call = client.free;
    const duration = nextRandomInteger(1, 60);
    const f = withProbability(0.5)
      ? 'read'
      : kind === 'repeated' && withProbability(0.5)
        ? 'cas'
        : 'write';
    const isLost = f !== 'read' && withProbability(0.02);
    const op: HistoryOperation = {
      id,
      client: client.name,
      key: 'x',
      f,
      ...(f === 'write' ? { value: kind === 'unique' ? id + 1 : nextRandomInteger(0, 4) } : {}),
      ...(f === 'cas' ? { from: nextRandomInteger(0, 4), to: nextRandomInteger(0, 4) } : {}),
      call,
      ret: isLost ? null : call + duration,
      outcome: isLost ? 'info' : 'ok',
    };
    plans.push({
      op,
      effect:
        isLost && withProbability(0.5)
          ? Number.POSITIVE_INFINITY
          : call + nextRandomInteger(0, duration),
    });
    client.free = Math.max(call + OPERATION_INTERVAL_MS, call + duration + 1);
    if (isLost) client.name = `d${id}`;
  }
  return { initial: 0, ops: applyOperations(plans) };
}

function applyOperations(
  plans: readonly { readonly op: HistoryOperation; readonly effect: number }[],
): HistoryOperation[] {
  let registerValue: RegisterValue = 0;
  const ops: HistoryOperation[] = [];
  for (const { op, effect } of [...plans].sort((a, b) => (a.effect < b.effect ? -1 : 1))) {
    const swaps: boolean = op.f === 'cas' && op.from === registerValue;
    if (op.f === 'read') ops.push({ ...op, value: registerValue });
    else ops.push(op.f === 'cas' && op.outcome === 'ok' ? { ...op, swapped: swaps } : op);
    if (!Number.isFinite(effect)) continue;
    if (op.f === 'write') registerValue = op.value ?? null;
    if (swaps) registerValue = op.to ?? null;
  }
  return ops.sort((a, b) => a.id - b.id);
}

/** Measures observations per CPU second, each covering 250 ms of history. */
function measureLiveChecker({ ops, initial }: OperationHistory): BenchResults {
  const getEndTime = ({ ret, call }: HistoryOperation) => ret ?? call + 1_000;
  const last = ops.reduce((latest, op) => Math.max(latest, getEndTime(op)), 0);
  const windows: { newlyEnded: HistoryOperation[]; open: HistoryOperation[]; now: number }[] = [];
  for (let now = CHECK_INTERVAL_MS; now < last + CHECK_INTERVAL_MS; now += CHECK_INTERVAL_MS) {
    const newlyEnded = ops.filter(
      (op) => getEndTime(op) <= now && getEndTime(op) > now - CHECK_INTERVAL_MS,
    );
    const open = ops
      .filter((op) => op.call <= now && getEndTime(op) > now)
      .map((op): HistoryOperation => ({ ...op, ret: null, outcome: 'info' }));
    windows.push({ newlyEnded, open, now });
  }
  let zones: Zones | null = createZones(initial);
  const seconds = measureCpuSeconds(() => {
    for (const { newlyEnded, open, now } of windows)
      zones = zones && observeOperations(zones, newlyEnded, open, now);
  });
  if (zones === null) throw new Error('a linearizable history was judged false');
  return {
    'live zones, 12,000 ops: CPU s': roundTo(seconds, 3),
    'live zones: checks per CPU s': roundTo(windows.length / seconds, 0),
  };
}
