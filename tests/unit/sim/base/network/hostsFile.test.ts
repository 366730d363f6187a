import { expect, test } from 'vitest';
import { resolveLocally } from '../../../../../src/sim/base/network/hostsFile';

const HOSTS = '# 10.0.0.1 hidden\n10.0.0.2 Web web.local # old\n10.0.0.3 web db\nnonsense cache\n';

test.each([
  ['WEB', '10.0.0.2'],
  ['db', '10.0.0.3'],
  ['localhost', '127.0.0.1'],
  ['127.1', '127.0.0.1'],
  ['10.1.258', '10.1.1.2'],
  ['256.1', undefined],
  ['hidden', undefined],
  ['old', undefined],
  ['cache', undefined],
])('%s resolves to %s without DNS', (name, address) => {
  expect(resolveLocally(HOSTS, name)).toBe(address);
});
