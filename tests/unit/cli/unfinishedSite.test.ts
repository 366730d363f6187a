import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { UNFINISHED_MARKER } from '../../../src/cli/packageFiles';
import { createSiteListener } from '../../../src/cli/site';

test('a start that is still being computed is no error, and is served once it exists', async () => {
  const site = mkdtempSync(join(tmpdir(), 'orrery site '));
  for (const folder of ['.vite', 'assets']) mkdirSync(join(site, folder));
  for (const file of ['404.html', UNFINISHED_MARKER]) writeFileSync(join(site, file), '');
  const server = createServer(createSiteListener(site));
  onTestFinished(() => {
    server.close().closeAllConnections();
    rmSync(site, { recursive: true });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const get = (name: string) =>
    fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/assets/${name}`);

  const pending = await get('a.json');
  expect([pending.status, pending.headers.get('Cache-Control')]).toEqual([204, 'no-store']);
  expect((await get('a.js')).status).toBe(404);
  writeFileSync(join(site, 'assets/a.json'), '1');
  expect(await (await get('a.json')).text()).toBe('1');
  rmSync(join(site, UNFINISHED_MARKER));
  expect((await get('b.json')).status).toBe(404);
});
