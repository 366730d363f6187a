import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { applyPatch, createPatch } from '../../../../src/player/patch';
import type { RunInput, UserAction } from '../../../../src/scenario/format/types';
import { applyFrame, EMPTY_INSTANT } from '../../../../src/store/instant';
import { InProcessPlayer } from '../../../../src/worker/inProcessPlayer';
import type { Frame, OpenOptions, RunView } from '../../../../src/worker/protocol/types';
import { RunViewDecoder, RunViewEncoder, toWireFrame } from '../../../../src/worker/protocol/wire';
import { SHIPPED } from '../../scenario/shipped/shipped';

const plain = fc.jsonValue({ maxDepth: 3 });
const list = fc.array(fc.record({ index: fc.nat(5), term: fc.nat(2) }), { maxLength: 12 });

describe('a patch', () => {
  it('turns the earlier value into the later one without mutating it', () => {
    fc.assert(
      fc.property(plain, plain, (before, after) => {
        const original = JSON.stringify(before);
        const patch = createPatch(before, after);
        const result = patch === null ? before : applyPatch(before, patch);
        expect(result).toEqual(after);
        expect(JSON.stringify(before)).toBe(original);
      }),
    );
  });

  it.each(['constructor', 'valueOf', '__proto__'])(
    'adds, changes and removes a field %s',
    (name) => {
      const texts = ['{}', `{"${name}":{}}`, `{"${name}":{"a":1}}`];
      for (const before of texts)
        for (const after of texts.filter((text) => text !== before)) {
          const patch = structuredClone(createPatch(JSON.parse(before), JSON.parse(after)));
          expect(JSON.stringify(applyPatch(JSON.parse(before), patch))).toBe(after);
        }
    },
  );

  it('encodes a sliding window compactly', () => {
    fc.assert(
      fc.property(list, fc.nat(12), list, (before, dropped, more) => {
        const after = [...before.slice(dropped), ...more];
        const patch = createPatch(before, after);
        expect(patch === null ? before : applyPatch(before, patch)).toEqual(after);
      }),
    );
    const log = Array.from({ length: 64 }, (_, i) => ({ index: i + 1, term: 1 }));
    const later = [...log.slice(2), { index: 65, term: 2 }];
    const patch = createPatch(log, later);
    expect(patch).toEqual({ d: 2, k: 62, e: [], p: [{ index: 65, term: 2 }] });
    const result = applyPatch(log, patch ?? { v: null }) as typeof log;
    expect(result[0]).toBe(log[2]);
  });

  it('is null for equal values', () => {
    fc.assert(fc.property(plain, (value) => createPatch(value, structuredClone(value)) === null));
  });
});

const noopListener = { onProgress: () => {}, onRestarted: () => {} };

function createInput(id: string, seed: number, actions: readonly UserAction[] = []): RunInput {
  const scenario = SHIPPED.find((candidate) => candidate.id === id);
  if (scenario === undefined) throw new Error(`${id} is shipped`);
  return { scenario, seed, actions };
}

describe('frames on the wire', () => {
  it('decode to what was sent, at less than half the size', async () => {
    const player = new InProcessPlayer();
    let [whole, packed] = [0, 0];
    const pass = (frame: Frame) => {
      const sent = JSON.stringify(toWireFrame(frame));
      whole += JSON.stringify(frame.changed.map(({ key, value }) => ({ key, value }))).length;
      packed += JSON.stringify(toWireFrame(frame).changed).length;
      expected = applyFrame(expected, frame);
      shown = applyFrame(shown, JSON.parse(sent));
      expect(JSON.parse(JSON.stringify(shown))).toEqual(JSON.parse(JSON.stringify(expected)));
    };
    let [shown, expected] = [EMPTY_INSTANT, EMPTY_INSTANT];
    for (const seed of [42, 7]) {
      const input = createInput('log-replication', seed);
      pass(await player.load(input));
      for (let at = 0; at < input.scenario.until; at += 130_000) pass(await player.seek({ at }));
      pass(await player.seek('start'));
      pass(await player.seek('end'));
    }
    expect(packed).toBeLessThan(whole / 2);
  });
});

describe('a run on the wire', () => {
  const opening = {
    at: 'start',
    branch: 'A',
    otherBranches: {},
    breaks: [],
    waitForTarget: true,
  } as const;

  it('is sent once, however many branches share its past', async () => {
    const player = new InProcessPlayer();
    const [sender, receiver] = [new RunViewEncoder(), new RunViewDecoder()];
    /** Returns the number of characters sent. */
    const pass = (run: RunView) => {
      const sent = JSON.stringify(sender.pack(run));
      expect(receiver.unpack(JSON.parse(sent))).toEqual(JSON.parse(JSON.stringify(run)));
      return sent.length;
    };
    const first = await computeCompleteRun(player, createInput('minority-leader', 42), opening);
    const all = pass(first);
    expect(all).toBeGreaterThan(10_000);
    const crash = { do: 'crash', target: 'e4', signal: 'KILL' } as const;
    const late = createInput('minority-leader', 42, [{ at: 11_500_000, action: crash }]);
    const next = await computeCompleteRun(player, late, {
      ...opening,
      branch: 'B',
      otherBranches: { A: [] },
    });
    expect(pass(next)).toBeLessThan(all / 5);
    // Switching back sends only what differs.
    const back = await computeCompleteRun(player, createInput('minority-leader', 42), {
      ...opening,
      otherBranches: { B: late.actions },
    });
    expect(pass(back)).toBeLessThan(all / 5);
  });
});

/** Opens a run with its branches and waits until it is fully computed. */
async function computeCompleteRun(
  player: InProcessPlayer,
  input: RunInput,
  opening: OpenOptions,
): Promise<RunView> {
  let { run } = await player.open(input, opening, {
    ...noopListener,
    onProgress: (grown) => (run = grown),
  });
  await player.query('timeline', {});
  while (!run.isComplete) await new Promise((resolve) => setTimeout(resolve, 0));
  return run;
}
