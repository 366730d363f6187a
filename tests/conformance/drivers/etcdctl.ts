/** Plays the etcdctl vectors that `npm run differential` writes. */

import { findMismatch } from '../../../tools/differential/compare';
import { maskOutcome } from '../../../tools/differential/etcd/masks';
import { createOrrerySide } from '../../../tools/differential/etcd/orrery';
import { type CtlStep, formatCtlStep, Session } from '../../../tools/differential/etcd/session';
import type { Driver } from './types';

export const etcdctlDriver: Driver = async ({ etcdVersion, steps }) => {
  const session = new Session(createOrrerySide(String(etcdVersion)));
  for (const { expect, ...rest } of steps as readonly { readonly expect: unknown }[]) {
    const step = rest as CtlStep;
    const mismatch = findMismatch(expect, maskOutcome(await session.play(step), step));
    if (mismatch === null) continue;
    const message = `${formatCtlStep(step)}: ${mismatch.path}`;
    return { message, expected: mismatch.real, actual: mismatch.orrery };
  }
  return null;
};
