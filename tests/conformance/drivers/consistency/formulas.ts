import {
  getFractionAtMost,
  type LegDistribution,
  type PbsSetting,
  samplePbs,
} from '../../../../src/sim/databases/quorums';
import { getAckLatency, getMissProbability } from '../../../support/quorumFormulas';
import type { CaseFailure, Driver } from '../types';

type JsonObject = Record<string, unknown>;

const SEED = 1;
/** The number of trials that the vectors' README asks for. */
const TRIALS = 100_000;

/** Drivers for the consistency formula vectors, keyed by the file's `format`. */
export const formulaDrivers = {
  pbs: checkPbsRow,
  'quorum-formulas': checkFormulaRow,
} satisfies Readonly<Record<string, Driver>>;

function checkPbsRow(row: JsonObject, file: JsonObject): CaseFailure | null {
  const sample = samplePbs(parsePbsSetting(row), SEED, TRIALS);
  const tolerance = requireNumber(row.tolerance ?? file.tolerance);
  // The row is JSON of the form that the README describes.
  const points = row.points as { tMs: number; pConsistent: number }[];
  const measured = points.map(({ tMs }) => ({
    tMs,
    pConsistent: getFractionAtMost(sample.waits, tMs),
  }));
  const off = points.findIndex(
    (point, i) => !(Math.abs(point.pConsistent - (measured[i]?.pConsistent ?? -1)) <= tolerance),
  );
  return off < 0 ? null : createFailure(points, measured, `off at ${points[off]?.tMs} ms`);
}

function parsePbsSetting(row: JsonObject): PbsSetting {
  const { W, ARS } = row.distribution as JsonObject;
  const others = parseLeg(ARS as JsonObject);
  return {
    replicas: requireNumber(row.N),
    read: requireNumber(row.R),
    write: requireNumber(row.W),
    legs: { W: parseLeg(W as JsonObject), A: others, R: others, S: others },
    wanOneWay: row.wan ? parseWanDelay(row.wan as JsonObject) : null,
  };
}

/** The defaults are the README's. */
function parseWanDelay({
  localReplicas = 1,
  remoteOneWayMs = 75,
  writerAndReaderRegion = 'independent, uniform',
}: JsonObject): number {
  if (localReplicas !== 1 || writerAndReaderRegion !== 'independent, uniform')
    throw new Error('a layout of regions that the README does not know');
  return requireNumber(remoteOneWayMs);
}

function parseLeg(raw: JsonObject): LegDistribution {
  const { mix, pareto, exponential } = raw as Record<string, JsonObject | undefined>;
  if (Array.isArray(mix))
    return {
      kind: 'mix',
      parts: mix.map((part) => ({ share: requireNumber(part.p), leg: parseLeg(part) })),
    };
  if (pareto !== undefined)
    return { kind: 'pareto', xm: requireNumber(pareto.xm), alpha: requireNumber(pareto.alpha) };
  if (exponential !== undefined)
    return { kind: 'exponential', lambda: requireNumber(exponential.lambda) };
  throw new Error(`unknown distribution: ${JSON.stringify(raw)}`);
}

function checkFormulaRow(row: JsonObject): CaseFailure | null {
  if ('pMiss' in row) {
    const { N, R, W, k = 1, pMiss } = row;
    const size = { replicas: requireNumber(N), read: requireNumber(R), write: requireNumber(W) };
    const actual = getMissProbability(size, requireNumber(k));
    // The vectors are rounded to six decimals.
    const isSame = Math.abs(actual - requireNumber(pMiss)) <= 5.0001e-7;
    return isSame ? null : createFailure(pMiss, actual, 'another chance to miss');
  }
  const roundTrips = row.rttsMsToOtherMembers as number[];
  const actual = getAckLatency(roundTrips, requireNumber(row.acksNeededIncludingSelf));
  return actual === row.latencyMs ? null : createFailure(row.latencyMs, actual, 'another latency');
}

function createFailure(expected: unknown, actual: unknown, message: string): CaseFailure {
  return { expected, actual, message };
}

function requireNumber(value: unknown): number {
  if (typeof value !== 'number') throw new Error(`not a number: ${JSON.stringify(value)}`);
  return value;
}
