/** Samples and summarizes latency distributions. */

import { unreachable } from '../kernel/assert';
import { type RandomStream, randomFraction } from '../kernel/random';
import type { LatencyModel } from './types';

/**
 * Samples a latency in whole microseconds from random number `n` of `stream`. A model uses at most
 * two random numbers.
 */
export function sampleLatency(
  model: LatencyModel,
  seed: number,
  stream: RandomStream,
  n: number,
): number {
  const u = randomFraction(seed, stream, n);
  switch (model.kind) {
    case 'constant':
      return model.value;
    case 'uniform':
      return model.min + Math.floor(u * (model.max - model.min + 1));
    case 'exponential':
      return Math.round(model.min - model.mean * Math.log(1 - u));
    case 'pareto': {
      // The mixture of Bailis et al., "Probabilistically Bounded Staleness" (2012): a body and a
      // heavy tail.
      const name = typeof stream === 'string' ? stream : stream.name;
      const v = randomFraction(seed, `${name}/tail`, n);
      return u < model.weight
        ? Math.round(model.scale / (1 - v) ** (1 / model.shape))
        : Math.round(model.min + v * (model.max - model.min));
    }
    case 'trace':
      return model.values[n % model.values.length] ?? 0;
    default:
      return unreachable(model);
  }
}

/**
 * Returns a representative latency: the midpoint without tails, the mean of an exponential, or the
 * median of a trace.
 */
export function getTypicalLatency(model: LatencyModel): number {
  switch (model.kind) {
    case 'constant':
      return model.value;
    case 'uniform':
    case 'pareto':
      return Math.round((model.min + model.max) / 2);
    case 'exponential':
      return model.min + model.mean;
    case 'trace': {
      const sorted = [...model.values].sort((a, b) => a - b);
      return sorted[Math.ceil(sorted.length / 2) - 1] ?? 0;
    }
    default:
      return unreachable(model);
  }
}
