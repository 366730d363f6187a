/**
 * The service worker, built separately as `sw.js`. Workbox precaches the build's files atomically,
 * fetching only changed files for a new version. They are stored compressed, because scripts would
 * otherwise take three times the space. Other requests (`class.json`, a broker, the API of `npm run
 * serve`) are left to the browser.
 */

import { PrecacheController } from 'workbox-precaching';

declare const self: ServiceWorkerGlobalScope;
/** Written by the build. A file whose name has a hash needs no revision. */
declare const BUILD: {
  readonly version: string;
  readonly files: { readonly url: string; readonly revision: string | null }[];
};

/** A message from a page. The reply is always this worker's version. */
export interface ServiceWorkerRequest {
  readonly type: 'ask' | 'takeOver' | 'tidy';
  /** The page's version. */
  readonly version: string;
}

/** The network counts as unavailable after this time. */
const NETWORK_TIMEOUT_MS = 3_000;
const COMPRESSED_HEADER = 'Orrery-Stored-As';
const { scope } = self.registration;

const precache = new PrecacheController({ plugins: [{ cacheWillUpdate: compressResponse }] });
precache.addToCacheList(BUILD.files);

self.addEventListener('install', (event) => void precache.install(event));
// Old files are kept for tabs that still use them; see `deleteOldVersions`.
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));

self.addEventListener('message', (event) => {
  const { type, version }: ServiceWorkerRequest = event.data;
  if (type === 'takeOver') event.waitUntil(self.skipWaiting());
  const done =
    type === 'tidy' && version === BUILD.version ? deleteOldVersions(event) : Promise.resolve();
  event.waitUntil(done.then(() => event.ports[0]?.postMessage(BUILD.version)));
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(scope)) return;
  const response = handleRequest(request);
  if (response !== null) event.respondWith(response);
});

function handleRequest(request: Request): Promise<Response> | null {
  const { search, searchParams, hash } = new URL(request.url);
  const path = request.url.slice(scope.length).replace(/[?#].*/s, '');
  if (request.mode === 'navigate') {
    // Classes and live runs involve other clients, so they must use the server's version.
    const needsServerVersion =
      searchParams.has('follow') || searchParams.has('class') || /^#\/live/.test(hash);
    if (path === '' || path === 'index.html')
      return needsServerVersion
        ? fetchWithFallback(request, () => readFromCache(scope, request))
        : readFromCache(scope, request);
    // Offline, a lesson's static page redirects to the lesson.
    const [, id] = /^s\/([\w-]+)(?:\/(?:index\.html)?)?$/.exec(path) ?? [];
    if (id !== undefined)
      return fetchWithFallback(request, async () =>
        Response.redirect(`${scope}#/s/${id}${search}`),
      );
  }
  const isBuildFile =
    /^(?:assets\/|offline-\w+\.json$)/.test(path) ||
    (path !== '' && precache.getCacheKeyForURL(scope + path) !== undefined);
  return isBuildFile ? readFromCache(scope + path, request) : null;
}

async function fetchWithFallback(
  request: Request,
  fallback: () => Promise<Response>,
): Promise<Response> {
  const timeout = new Promise<null>((resolve) => setTimeout(resolve, NETWORK_TIMEOUT_MS, null));
  // Without a network, the fallback answers.
  const response = await Promise.race([fetch(request).catch(() => null), timeout]);
  return response === null || response.status >= 500 ? fallback() : response;
}

/** Also finds the files of earlier versions. */
async function readFromCache(url: string, request: Request): Promise<Response> {
  const { cacheName } = precache.strategy;
  const cached = await caches.match(precache.getCacheKeyForURL(url) ?? url, { cacheName });
  if (cached === undefined) return fetch(request);
  if (!cached.headers.has(COMPRESSED_HEADER)) return cached;
  return new Response(cached.body?.pipeThrough(new DecompressionStream('gzip')), cached);
}

/** Returns null for an unexpected response, which fails the installation. */
async function compressResponse({ request, response }: { request: Request; response: Response }) {
  const { pathname } = new URL(request.url);
  const isExpected = /(?:\/|\.html)$/.test(pathname)
    ? !pathname.endsWith('/') || (await response.clone().text()).includes(BUILD.version)
    : // Some servers return index.html for missing files.
      response.headers.get('Content-Type')?.startsWith('text/html') !== true;
  if (!response.ok || !isExpected) return null;
  const headers = new Headers(response.headers);
  for (const name of ['Content-Encoding', 'Content-Length', 'Vary']) headers.delete(name);
  if (/\.(?:woff2|png)$/.test(pathname)) return new Response(response.body, { headers });
  headers.set(COMPRESSED_HEADER, 'gzip');
  return new Response(response.body?.pipeThrough(new CompressionStream('gzip')), { headers });
}

/**
 * Deletes other versions' files if the only open tab runs this version and no newer one is
 * installing.
 */
async function deleteOldVersions(event: ExtendableEvent): Promise<void> {
  const tabs = await self.clients.matchAll({ type: 'window' });
  const { installing, waiting } = self.registration;
  if (tabs.length === 1 && installing === null && waiting === null) await precache.activate(event);
}
