/** Conformance driver for the vectors that `npm run differential` writes. */

import { findMismatch } from '../../../tools/differential/compare';
import { openOrrery } from '../../../tools/differential/http/orrery';
import type { HttpStep } from '../../../tools/differential/http/step';
import { maskValue } from '../../../tools/differential/kubernetes/masks';
import type { CaseFailure, Driver } from './types';

interface VectorStep<Step> {
  readonly request: Step;
  /** The real system's outcome, masked. */
  readonly expect: unknown;
}

export function differentialDriver(file: unknown): Driver | undefined {
  return (file as { readonly format?: string }).format === 'differential-http/1'
    ? playHttp
    : undefined;
}

async function playHttp({ steps }: Record<string, unknown>): Promise<CaseFailure | null> {
  const { side, close } = await openOrrery();
  try {
    for (const { request, expect } of steps as readonly VectorStep<HttpStep>[]) {
      const mismatch = findMismatch(expect, maskValue(await side.play(request)));
      if (mismatch === null) continue;
      const message = `${request.method} ${request.path}: ${mismatch.path}`;
      return { message, expected: mismatch.real, actual: mismatch.orrery };
    }
    return null;
  } finally {
    await close();
  }
}
