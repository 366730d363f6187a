/** API servers store a cheaper form than the real one, whose encodings are loaded lazily. */

import type { KeyValue } from '../../../kube/etcd-api/types';

type RealValues = typeof import('./realValue');

let realValues: RealValues | undefined;

/** Only a run in which someone reads or writes etcd directly needs the real encodings. */
export async function loadRealValues(): Promise<void> {
  realValues ??= await import('./realValue');
}

export function getRealValues(): RealValues | undefined {
  return realValues;
}

/** The value as etcdctl prints it. A cluster without an API server has nothing to encode. */
export function getPrintedValue({ key, value }: Pick<KeyValue, 'key' | 'value'>): string {
  return realValues ? realValues.toRealValue(key, value) : value;
}
