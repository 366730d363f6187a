import type { Node, Pod } from './types';

export function isConditionTrue(
  conditions: readonly { readonly type: string; readonly status: string }[] | null | undefined,
  type: string,
): boolean {
  return conditions?.some((item) => item.type === type && item.status === 'True') ?? false;
}

export function isReady({ status }: Pod | Node): boolean {
  return isConditionTrue(status?.conditions, 'Ready');
}
