import { onTestFinished, vi } from 'vitest';
import { forgetUnstored } from '../../src/store/storage/unstored';

/** A `Storage` whose items a test can read and set, and which it can fill. */
export class FakeStorage {
  readonly items: Map<string, string>;
  /** A write that would make all keys and values together longer than this is refused. */
  quota = Number.POSITIVE_INFINITY;

  constructor(items: Readonly<Record<string, string>> = {}) {
    this.items = new Map(Object.entries(items));
  }

  get length() {
    return this.items.size;
  }
  key = (index: number) => [...this.items.keys()][index] ?? null;
  getItem = (key: string) => this.items.get(key) ?? null;
  removeItem = (key: string) => void this.items.delete(key);
  clear = () => this.items.clear();

  setItem(key: string, value: string) {
    if (measure(new Map(this.items).set(key, value)) > this.quota)
      throw new Error('QuotaExceededError');
    this.items.set(key, value);
  }

  /** Leaves no room to grow. */
  fill() {
    this.quota = measure(this.items);
  }
}

function measure(items: ReadonlyMap<string, string>): number {
  return [...items].flat().join('').length;
}

/** Replaces localStorage until the test ends. */
export function stubLocalStorage(items?: Readonly<Record<string, string>>): FakeStorage {
  const storage = new FakeStorage(items);
  vi.stubGlobal('localStorage', storage);
  forgetUnstored();
  onTestFinished(() => {
    forgetUnstored();
    vi.unstubAllGlobals();
  });
  return storage;
}
