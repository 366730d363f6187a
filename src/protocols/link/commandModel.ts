/**
 * Predicts the next bit of a command line by context mixing. Payload format 2 depends on every
 * number here, so none may change. Only arithmetic that IEEE 754 defines exactly is used.
 */

import { COMMAND_PRIMER } from './commandPrimer';

/** Probabilities are whole numbers below this. */
export const CERTAIN = 65_536;
const SLOTS = 2 ** 20;
const CONTEXTS = 10;
const HISTORIES = 128;
const LEARNING_RATE = 0.02;
const HISTORY_RATE = 0.04;

/** The logistic function, without `Math.exp`, whose last digit differs between browsers. */
function squash(logit: number): number {
  let power = 1 - Math.max(-11, Math.min(11, logit)) / 256;
  for (let i = 0; i < 8; i += 1) power *= power;
  return 1 / (1 + power);
}

function hash(a: number, b: number): number {
  const mixed = Math.imul(a ^ (a >>> 15), 0x2c1b3c6d) + b + 1;
  return Math.imul(mixed ^ (mixed >>> 13), 0x297a2d39);
}

/** A history is a leading 1 and then up to six bits, the newest last. Newer bits count more. */
function getInitialLogit(history: number): number {
  return history < 2 ? 0 : (history & 1 ? 0.45 : -0.45) + 0.6 * getInitialLogit(history >> 1);
}

interface Tables {
  /** A hash table of contexts: 25 bits of the hash, and the history of the bits that followed. */
  readonly slots: Int32Array;
  /** What each history says, for each kind of context. */
  readonly logits: Float64Array;
  /** How far each kind is trusted, by the number of contexts that were seen before. */
  readonly weights: Float64Array;
}

/** Gets the probability of a 1 and the bit's position in its byte, and returns the real bit. */
export type BitCoder = (probability: number, position: number) => number;

function createModel({ slots, logits, weights }: Tables): (code: BitCoder) => number {
  let [recent, older, word, lastWord, wordBefore, line, verb, wordCount] = [0, 0, 0, 0, 0, 0, 0, 0];
  const found = new Int32Array(CONTEXTS);
  const inputs = new Int32Array(CONTEXTS);

  function findSlot(key: number): number {
    const check = key & -HISTORIES;
    let index = hash(key, 0) >>> 12;
    while (slots[index] !== 0 && ((slots[index] ?? 0) & -HISTORIES) !== check)
      index = (index + 1) % SLOTS;
    slots[index] ||= check | 1;
    return index;
  }

  function codeBit(contexts: number[], partial: number, position: number, code: BitCoder): number {
    let row = 0;
    for (let i = 0; i < CONTEXTS; i += 1) {
      const slot = findSlot(hash(contexts[i] ?? 0, i * 256 + partial));
      const history = (slots[slot] ?? 0) & (HISTORIES - 1);
      found[i] = slot;
      inputs[i] = i * HISTORIES + history;
      if (history > 1) row += CONTEXTS;
    }
    let sum = 0;
    for (let i = 0; i < CONTEXTS; i += 1)
      sum += (weights[row + i] ?? 0) * (logits[inputs[i] ?? 0] ?? 0);
    const probability = squash(sum);
    const bit = code(1 + Math.floor(probability * (CERTAIN - 2)), position);
    const error = bit - probability;
    for (let i = 0; i < CONTEXTS; i += 1) {
      const input = inputs[i] ?? 0;
      const slot = found[i] ?? 0;
      const logit = logits[input] ?? 0;
      weights[row + i] = (weights[row + i] ?? 0) + LEARNING_RATE * error * logit;
      const history = (input % HISTORIES) * 2 + bit;
      if (history > 3) logits[input] = logit + HISTORY_RATE * error;
      slots[slot] =
        ((slots[slot] ?? 0) & -HISTORIES) | (history < HISTORIES ? history : 64 | (history & 63));
    }
    return bit;
  }

  return (code) => {
    const pair = hash(word, lastWord);
    const byBytes = [0, recent & 0xff, recent & 0xffff, recent & 0xffffff, hash(recent, older)];
    const byWords = [word, pair, hash(pair, wordBefore), hash(hash(word, verb), wordCount), line];
    const contexts = [...byBytes, ...byWords];
    let partial = 1;
    for (let position = 7; position >= 0; position -= 1)
      partial = partial * 2 + codeBit(contexts, partial, position, code);
    const byte = partial & 0xff;
    const char = String.fromCharCode(byte);
    older = recent >>> 24;
    recent = (recent << 8) | byte;
    line = hash(line, byte);
    word = hash(word, byte);
    if (char === '\n' || char === '\t')
      [word, lastWord, wordBefore, line, verb, wordCount] = [byte, 0, 0, byte, 0, 0];
    else if (' /=,"'.includes(char)) {
      [word, lastWord, wordBefore] = [0, word, lastWord];
      if (++wordCount === 2) verb = lastWord;
    }
    return byte;
  };
}

let primed: Tables | undefined;

/** Returns a function that codes one byte and learns from it. It has already read the primer. */
export function createCommandModel(): (code: BitCoder) => number {
  if (primed === undefined) {
    primed = {
      slots: new Int32Array(SLOTS),
      logits: Float64Array.from({ length: CONTEXTS * HISTORIES }, (_, i) =>
        getInitialLogit(i % HISTORIES),
      ),
      weights: new Float64Array(CONTEXTS * (CONTEXTS + 1)).fill(1),
    };
    const learn = createModel(primed);
    for (const byte of new TextEncoder().encode(COMMAND_PRIMER))
      learn((_, position) => (byte >> position) & 1);
  }
  const { slots, logits, weights } = primed;
  return createModel({ slots: slots.slice(), logits: logits.slice(), weights: weights.slice() });
}
