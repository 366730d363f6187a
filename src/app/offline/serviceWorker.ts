import { PrecacheController } from 'workbox-precaching';

/**
 * Built by itself, as `sw.js` beside the page. Workbox fetches the build's files, only the changed ones for a new
 * version, and all or none. They are stored compressed: a cache would else hold scripts at three times their size.
 * Whatever is not the build's (`class.json`, a broker, the API of `npm run serve`) is left to the browser.
 */

declare const self: ServiceWorkerGlobalScope;
/** Written by the build. A file whose name has a hash needs no revision. */
declare const BUILD: {
  readonly version: string;
  readonly files: { readonly url: string; readonly revision: string | null }[];
};

/** What a page can say. Each is answered with this worker's version. */
export interface Errand {
  readonly type: 'ask' | 'takeOver' | 'tidy';
  /** The page's own. */
  readonly version: string;
}

/** Milliseconds after which a network that does not answer is taken for none. */
const PATIENCE = 3_000;
const PACKED = 'Orrery-Stored-As';
const { scope } = self.registration;

const precache = new PrecacheController({ plugins: [{ cacheWillUpdate: pack }] });
precache.addToCacheList(BUILD.files);

self.addEventListener('install', (event) => void precache.install(event));
// Older files stay, for the tabs that still run them: see `tidy`.
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));

self.addEventListener('message', (event) => {
  const { type, version }: Errand = event.data;
  if (type === 'takeOver') event.waitUntil(self.skipWaiting());
  const done = type === 'tidy' && version === BUILD.version ? tidy(event) : Promise.resolve();
  event.waitUntil(done.then(() => event.ports[0]?.postMessage(BUILD.version)));
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(scope)) return;
  const answer = answerTo(request);
  if (answer !== null) event.respondWith(answer);
});

function answerTo(request: Request): Promise<Response> | null {
  const { search, searchParams, hash } = new URL(request.url);
  const path = request.url.slice(scope.length).replace(/[?#].*/s, '');
  if (request.mode === 'navigate') {
    // These run together with others, whose version is the server's.
    const isJoined =
      searchParams.has('follow') || searchParams.has('class') || /^#\/live/.test(hash);
    if (path === '' || path === 'index.html')
      return isJoined ? fetchOr(request, () => kept(scope, request)) : kept(scope, request);
    // A lesson's page for previews leads to the lesson.
    const [, id] = /^s\/([\w-]+)(?:\/(?:index\.html)?)?$/.exec(path) ?? [];
    if (id !== undefined)
      return fetchOr(request, async () => Response.redirect(`${scope}#/s/${id}${search}`));
  }
  const isOurs =
    /^(?:assets\/|offline-\w+\.json$)/.test(path) ||
    (path !== '' && precache.getCacheKeyForURL(scope + path) !== undefined);
  return isOurs ? kept(scope + path, request) : null;
}

async function fetchOr(request: Request, instead: () => Promise<Response>): Promise<Response> {
  const late = new Promise<null>((resolve) => setTimeout(resolve, PATIENCE, null));
  const answer = await Promise.race([fetch(request).catch(() => null), late]);
  return answer === null || answer.status >= 500 ? instead() : answer;
}

/** Also an earlier version's file. */
async function kept(url: string, request: Request): Promise<Response> {
  const { cacheName } = precache.strategy;
  const found = await caches.match(precache.getCacheKeyForURL(url) ?? url, { cacheName });
  if (found === undefined) return fetch(request);
  if (!found.headers.has(PACKED)) return found;
  return new Response(found.body?.pipeThrough(new DecompressionStream('gzip')), found);
}

/** null = it is not what was asked for, and the installation fails. */
async function pack({ request, response }: { request: Request; response: Response }) {
  const { pathname } = new URL(request.url);
  const isRight = /(?:\/|\.html)$/.test(pathname)
    ? !pathname.endsWith('/') || (await response.clone().text()).includes(BUILD.version)
    : // Some servers answer with the page for what they do not have.
      response.headers.get('Content-Type')?.startsWith('text/html') !== true;
  if (!response.ok || !isRight) return null;
  const headers = new Headers(response.headers);
  for (const name of ['Content-Encoding', 'Content-Length', 'Vary']) headers.delete(name);
  if (/\.(?:woff2|png)$/.test(pathname)) return new Response(response.body, { headers });
  headers.set(PACKED, 'gzip');
  return new Response(response.body?.pipeThrough(new CompressionStream('gzip')), { headers });
}

/** Other versions' files go when the one open tab runs this version, and no newer one is coming. */
async function tidy(event: ExtendableEvent): Promise<void> {
  const tabs = await self.clients.matchAll({ type: 'window' });
  const { installing, waiting } = self.registration;
  if (tabs.length === 1 && installing === null && waiting === null) await precache.activate(event);
}
