/** Finds the objects that only server-side apply can store. */

import type { Manifest } from '../../sim/kube/api/types';

/** TotalAnnotationSizeLimitB, less room for the annotation's key and the fields that kubectl adds. */
const MAX_COPIED_BYTES = 256 * 1024 - 200;

/** Client-side `kubectl apply` copies an object into one of its annotations, as Go writes JSON. */
export function isTooLargeToApply(manifest: Manifest): boolean {
  const json = JSON.stringify(manifest).replace(/[<>&]/g, '\\u0000');
  return new TextEncoder().encode(json).length > MAX_COPIED_BYTES;
}
