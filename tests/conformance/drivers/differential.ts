/** Conformance driver for the vectors that `npm run differential` writes. */

import { findMismatch } from '../../../tools/differential/compare';
import { openOrrery as openServer } from '../../../tools/differential/http/orrery';
import type { HttpStep } from '../../../tools/differential/http/step';
import { openOrrery as openConsole } from '../../../tools/differential/kubectl/orrery';
import {
  formatCommand,
  type KubectlStep,
  maskOutcome,
} from '../../../tools/differential/kubectl/step';
import { maskValue } from '../../../tools/differential/kubernetes/masks';
import { runInOrrery } from '../../../tools/differential/shell/orrery';
import type { CaseFailure, Driver } from './types';

interface VectorStep<Step> {
  readonly request: Step;
  /** The real system's outcome, masked. */
  readonly expect: object;
}

export function differentialDriver(file: unknown): Driver | undefined {
  const { format } = file as { readonly format?: string };
  if (format === 'differential-http/1') return playHttp;
  if (format === 'differential-shell/1') return playShell;
  return format === 'differential-kubectl/1' ? playKubectl : undefined;
}

async function playHttp({ steps }: Record<string, unknown>): Promise<CaseFailure | null> {
  const { side, close } = await openServer();
  try {
    for (const { request, expect } of steps as readonly VectorStep<HttpStep>[]) {
      const actual = maskValue(await side.play(request));
      const failure = compare(`${request.method} ${request.path}`, expect, actual);
      if (failure !== null) return failure;
    }
    return null;
  } finally {
    await close();
  }
}

/** A step expects any of `stdout`, `stderr`, `exit` and `objects`. Without a version, kubectl is 1.34. */
async function playKubectl({
  steps,
  kubectlVersion,
}: Record<string, unknown>): Promise<CaseFailure | null> {
  const play = await openConsole(kubectlVersion as string | undefined);
  for (const { request, expect } of steps as readonly VectorStep<KubectlStep>[]) {
    const actual = maskOutcome(await play(request), request);
    const failure = compare(formatCommand(request), { ...actual, ...expect }, actual);
    if (failure !== null) return failure;
  }
  return null;
}

async function playShell({ line, expect }: Record<string, unknown>): Promise<CaseFailure | null> {
  return compare(String(line), expect, await runInOrrery(String(line)));
}

function compare(step: string, expected: unknown, actual: unknown): CaseFailure | null {
  const mismatch = findMismatch(expected, actual);
  return (
    mismatch && {
      message: `${step}: ${mismatch.path}`,
      expected: mismatch.real,
      actual: mismatch.orrery,
    }
  );
}
