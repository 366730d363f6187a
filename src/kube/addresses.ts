/** IPv4 networks as numbers, for those who give addresses out: the manager to nodes, a node to its pods. */

export interface Span {
  readonly first: number;
  readonly size: number;
}

/** Of `10.244.0.0/16`; null = it is no such network. */
export function spanOf(cidr: string): Span | null {
  const [, ...parts] = /^(\d+)\.(\d+)\.(\d+)\.(\d+)\/(\d+)$/.exec(cidr)?.map(Number) ?? [];
  const size = 2 ** (32 - (parts.pop() ?? 33));
  if (size < 1 || parts.some((one) => one > 255)) return null;
  const address = parts.reduce((sum, one) => sum * 256 + one);
  return { first: address - (address % size), size };
}

export function dotted(address: number): string {
  return [24, 16, 8, 0].map((shift) => (address >>> shift) & 255).join('.');
}
