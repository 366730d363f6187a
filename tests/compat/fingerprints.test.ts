import { describe, expect, test } from 'vitest';
import { loadInput } from '../../src/cli/input';
import { checkProof, computeFingerprint } from '../../src/player/fingerprint';
import { createHistory } from '../../src/player/history';
import {
  CAN_REPRODUCE_STATE_HASH,
  computeStateFingerprint,
} from '../../src/player/legacyFingerprint';
import type { ProofClaim } from '../../src/player/types';
import { OLD_STATE_FIELD_NAMES } from '../../src/protocols/aliases';
import { parseLink } from '../../src/protocols/link/link';
import { readRecorded } from './recorded';

interface RecordedMoment {
  readonly name: string;
  readonly link: string;
  readonly events: number;
  readonly stateFingerprint: string;
  readonly traceFingerprint: string;
}

const moments = readRecorded<RecordedMoment[]>('moments.json');

/** Runs a link one event past its moment, and returns what the link claims about that moment. */
async function replay(
  { link, events, stateFingerprint }: RecordedMoment,
  seed: number | null = null,
) {
  const loaded = await loadInput(link, { seed, until: null });
  if ('errors' in loaded) throw new Error(loaded.errors.join('\n'));
  const history = await createHistory(loaded.input);
  history.extend(events + 1);
  // A link to a lesson's step carries no fingerprint; the recording has the one that the page computed.
  const {
    fingerprint = stateFingerprint,
    checksums = '',
    k,
    t,
  } = (await parseLink(link)).link.view;
  const claim: ProofClaim = { fingerprint, checksums, step: k, at: t };
  return { history, claim };
}

test.each(moments)('a recorded link verifies: $name', async (moment) => {
  const { history, claim } = await replay(moment);
  const { events, stateFingerprint, traceFingerprint } = moment;
  if (claim.at !== undefined && claim.step === undefined)
    expect(history.stepAt(claim.at)).toBe(events);
  expect(await computeFingerprint(history, events), 'the events').toBe(traceFingerprint);
  expect(await checkProof(history, events, claim), 'the state; see docs/links.md').toEqual({
    found: CAN_REPRODUCE_STATE_HASH ? stateFingerprint : traceFingerprint,
    ok: true,
  });
  expect(await checkProof(history, events, claim, false)).toMatchObject({ ok: true });
});

describe('a link that does not fit its replay', () => {
  const moment = moments.find(({ name }) => name === 'first-election');
  if (moment === undefined) throw new Error('the recording has no such link');
  const { events, traceFingerprint } = moment;

  test('fails with either kind of fingerprint', async () => {
    const { history, claim } = await replay(moment, 8);
    for (const fingerprint of [claim.fingerprint, traceFingerprint])
      expect((await checkProof(history, events, { ...claim, fingerprint })).ok).toBe(false);
  });

  test('fails by its trace checksums, time or event count when the state hash cannot be reproduced', async () => {
    const [same, other] = [await replay(moment), await replay(moment, 8)];
    const withoutChecksums = { ...same.claim, checksums: '' };
    expect((await checkProof(other.history, events, same.claim, false)).ok).toBe(false);
    expect((await checkProof(other.history, events, withoutChecksums, false)).ok).toBe(false);
    expect((await checkProof(same.history, events - 1, withoutChecksums, false)).ok).toBe(false);
    expect((await checkProof(same.history, events, withoutChecksums, false)).ok).toBe(true);
  });

  test('passes if only a state fingerprint differs that cannot be reproduced', async () => {
    const { history, claim } = await replay(moment);
    const check = (fingerprint: string) =>
      checkProof(history, events, { ...claim, fingerprint }, false);
    expect((await check('00000000')).ok).toBe(true);
    expect((await check('t00000000')).ok).toBe(false);
  });
});

test("a key of a user's object is hashed as it is, even if a state field has that new name", async () => {
  const hash = (state: object) => computeStateFingerprint(state as never);
  for (const [name, oldName] of OLD_STATE_FIELD_NAMES) {
    expect(await hash({ [name]: 1 })).toBe(await hash({ [oldName]: 1 }));
    expect(await hash({ metadata: {}, spec: { [name]: 1 } })).not.toBe(
      await hash({ metadata: {}, spec: { [oldName]: 1 } }),
    );
  }
});
