/** API servers store a cheaper form than the real one, and encode a value when etcdctl prints it. */

import type { KeyValue } from './types';

let encode = (_key: string, value: string) => value;

export function setValueEncoder(encoder: typeof encode): void {
  encode = encoder;
}

export function getPrintedValue({ key, value }: Pick<KeyValue, 'key' | 'value'>): string {
  return encode(key, value);
}
