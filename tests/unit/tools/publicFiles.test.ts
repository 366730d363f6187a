import { readFileSync } from 'node:fs';
import { createLogger, createServer } from 'vite';
import { expect, onTestFinished, test, vi } from 'vitest';
import { publicFilesPlugin } from '../../../tools/build/vitePublicFiles';

test('in development, a public file can be downloaded and imported without a warning', async () => {
  const warn = vi.fn();
  const server = await createServer({
    configFile: false,
    customLogger: { ...createLogger('silent'), warn },
    optimizeDeps: { noDiscovery: true },
    plugins: [publicFilesPlugin()],
    server: { host: '127.0.0.1', port: 0, watch: null, ws: false },
  });
  onTestFinished(() => server.close());
  const [origin] = (await server.listen()).resolvedUrls.local;
  const download = await fetch(`${origin}scenarios/taints.yaml`);
  expect(await download.text()).toBe(readFileSync('public/scenarios/taints.yaml', 'utf8'));
  // An author's next edit must be served too.
  expect(download.headers.get('cache-control')).toBe('no-store');
  const module = await fetch(`${origin}public/scenarios/taints.yaml?import&raw`);
  expect(await module.text()).toMatch(/^export default/);
  expect(warn).not.toHaveBeenCalled();
});
