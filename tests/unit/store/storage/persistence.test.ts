import { afterEach, expect, test, vi } from 'vitest';
import { storageKey } from '../../../../src/store/storage/keys';
import { FakeStorage } from '../../../support/fakeStorage';

afterEach(() => void vi.unstubAllGlobals());

test.each([
  ['AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36', 1],
  ['AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.0 Safari/605.1.15', 1],
  ['Gecko/20100101 Firefox/140.0', 0],
])('stored work makes %s get %i requests for persistent storage', async (userAgent, count) => {
  const persist = vi.fn(async () => true);
  vi.stubGlobal('navigator', { userAgent, storage: { persist } });
  vi.resetModules();
  vi.stubGlobal('localStorage', new FakeStorage());
  const { updateStored } = await import('../../../../src/store/storage/storage');
  updateStored(storageKey('lastDraft'), () => 'a');
  expect(persist).not.toHaveBeenCalled();
  for (const key of ['b', 'c']) updateStored(storageKey('speakerNote', key), () => '1');
  expect(persist).toHaveBeenCalledTimes(count);
});
