import { expect, test } from 'vitest';
import { findTimeError } from '../../../../../src/sim/kube/api/time';

// The errors are those of the real `kubectl set image --local` for a creationTimestamp.
test.each([
  ['2026-13-01T00:00:00Z', ': month out of range'],
  ['2026-00-01T00:00:00Z', ': month out of range'],
  ['2026-02-29T00:00:00Z', ': day out of range'],
  ['2026-02-00T00:00:00Z', ': day out of range'],
  ['2026-02-30T24:00:00Z', ': hour out of range'],
  ['2026-01-01T00:60:00Z', ': minute out of range'],
  ['2026-01-01T00:00:60Z', ': second out of range'],
  ['2026-01-01T00:00:00+25:00', ': time zone offset hour out of range'],
  ['2026-01-01T00:00:00+25:61', ': time zone offset minute out of range'],
  ['2026-01-01', ' as "2006-01-02T15:04:05Z07:00": cannot parse "" as "T"'],
])('%s is rejected as Go rejects it', (text, error) => {
  expect(findTimeError(text)).toBe(`parsing time "${text}"${error}`);
});

test.each([
  '2028-02-29T00:00:00Z',
  '2026-12-31T23:59:59.5Z',
  '0001-01-31T00:00:00Z',
  '2026-01-01T00:00:00+24:60',
])('%s is a time', (text) => {
  expect(findTimeError(text)).toBeNull();
});
