import { expect, test } from 'vitest';
import { decodeCp949 } from '../../../../../src/sim/base/text/cp949';

const decode = (hex: string) => decodeCp949(Buffer.from(hex, 'hex'));

test('ASCII, common syllables and the first, a middle and the last rare one are decoded', () => {
  expect(decode('41b0a181418c63c652a2e6')).toBe('A가갂똠힣€');
});

test.each(['b0', 'b020', 'ffff'])('the bytes %s are not CP949', (hex) => {
  expect(decode(hex)).toBeNull();
});
