import { randomFraction } from '../../src/sim/base/kernel/random';

/** The random choices of one generated sequence. */
export class Random {
  private count = 0;

  constructor(
    private readonly seed: number,
    private readonly stream: string,
  ) {}

  /** Both bounds are included. */
  integer(min: number, max: number): number {
    return min + Math.floor(this.fraction() * (max - min + 1));
  }

  chance(probability: number): boolean {
    return this.fraction() < probability;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.integer(0, items.length - 1)] as T;
  }

  list<T>(min: number, max: number, create: () => T): T[] {
    return Array.from({ length: this.integer(min, max) }, create);
  }

  /** Picks one of the space-separated words. */
  word(words: string): string {
    return this.pick(words.trim().split(/\s+/));
  }

  weighted<T>(choices: readonly (readonly [weight: number, value: T])[]): T {
    let rest = this.fraction() * choices.reduce((sum, [weight]) => sum + weight, 0);
    for (const [weight, value] of choices) {
      rest -= weight;
      if (rest < 0) return value;
    }
    throw new Error('no choice has a weight');
  }

  private fraction(): number {
    this.count += 1;
    return randomFraction(this.seed, this.stream, this.count);
  }
}
