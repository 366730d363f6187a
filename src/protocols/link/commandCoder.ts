/** Payload format 2: a run's actions, one command a line, under a binary arithmetic coder. */

import { CERTAIN, createCommandModel } from './commandModel';

/** Longer texts fit no QR code, and would fill the model's table. */
const MAX_TEXT_BYTES = 4_000;
/** The usual time between two commands, in microseconds, which a line leaves out. */
const USUAL_GAP = '2000000';
const CHECK_BYTES = 2;

/** JSON has no raw control characters, so they can mark lines, their times and their end. */
function toLines(json: string): string {
  return json
    .replace(
      /\[(\d+),"kubectl",\{"command":"((?:[^"\\]|\\.)*)"\}\]/g,
      (_, gap, command) => `\n${command}${gap === USUAL_GAP ? '' : `\t${gap}`}\r`,
    )
    .replaceAll('\r,\n', '\n');
}

function fromLines(text: string): string {
  return text.replace(
    /\n([^\t\n\r]*)(?:\t(\d+))?(\r?)/g,
    (_, command, gap = USUAL_GAP, end) =>
      `[${gap},"kubectl",{"command":"${command}"}]${end ? '' : ','}`,
  );
}

/** Any bytes decode to plausible commands, so only a checksum (FNV-1a) reveals damage. */
function getChecksum(bytes: readonly number[]): number[] {
  const sum = bytes.reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193), 0x811c9dc5);
  return [sum >>> 24, (sum >>> 8) & 0xff];
}

/** The coder's 32-bit interval. `onByte` gets each leading byte once it is settled. */
function createInterval(onByte: (byte: number) => void) {
  let [low, high] = [0, 0xffffffff];
  return {
    narrow(probability: number, choose: (middle: number) => number): number {
      const middle = low + Math.floor(((high - low) * probability) / CERTAIN);
      const bit = choose(middle);
      if (bit === 1) high = middle;
      else low = middle + 1;
      while (low >>> 24 === high >>> 24) {
        onByte(low >>> 24);
        [low, high] = [(low << 8) >>> 0, ((high << 8) | 0xff) >>> 0];
      }
      return bit;
    },
    finish: () => onByte(high >>> 24),
  };
}

/** Returns null if the text is too long for this format. */
export function compressCommands(json: string): Uint8Array | null {
  if (json.length > 10 * MAX_TEXT_BYTES) return null;
  const text = new TextEncoder().encode(`${toLines(json)}\0`);
  if (text.length > MAX_TEXT_BYTES) return null;
  const bytes: number[] = [];
  const interval = createInterval((byte) => bytes.push(byte));
  const codeByte = createCommandModel();
  for (const byte of text)
    codeByte((probability, position) => interval.narrow(probability, () => (byte >> position) & 1));
  interval.finish();
  return Uint8Array.from([...getChecksum(bytes), ...bytes]);
}

/** Returns the JSON in UTF-8. Throws if the bytes are damaged. */
export function expandCommands(packed: Uint8Array): Uint8Array {
  const bytes = [...packed.subarray(CHECK_BYTES, 2 * MAX_TEXT_BYTES)];
  if (getChecksum(bytes).some((byte, i) => byte !== packed[i])) throw new Error('wrong checksum');
  let [value, position] = [0, 0];
  const readByte = () => {
    value = ((value << 8) | (bytes[position++] ?? 0)) >>> 0;
  };
  while (position < 4) readByte();
  const interval = createInterval(readByte);
  const codeByte = createCommandModel();
  const text: number[] = [];
  while (text.at(-1) !== 0 && text.length < MAX_TEXT_BYTES)
    text.push(
      codeByte((probability) => interval.narrow(probability, (middle) => Number(value <= middle))),
    );
  if (text.pop() !== 0 || position !== bytes.length + 3) throw new Error('wrong length');
  return new TextEncoder().encode(fromLines(new TextDecoder().decode(Uint8Array.from(text))));
}
