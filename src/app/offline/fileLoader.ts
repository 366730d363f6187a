import { IMPORTED, type Label, NEEDED, type Sources } from './contents';

/**
 * The one script of the classroom file, built by itself. It gives the packed files `blob:` addresses and starts the
 * page. Under `file:` Chromium starts no module worker and lets no worker import a blob of the page, so a worker is this
 * same script as a classic one, with the sources that it needs, and makes its own blobs.
 */

interface Thread {
  readonly entry: string;
  readonly sources: Sources;
  readonly loader: string;
}

const TYPES: Readonly<Record<string, string>> = {
  js: 'text/javascript',
  css: 'text/css',
  svg: 'image/svg+xml',
};

function blobOf(name: string, content: BlobPart): string {
  const type = TYPES[name.replace(/.*\./, '')] ?? '';
  return URL.createObjectURL(new Blob([content], { type }));
}

function once<T>(make: (name: string) => T): (name: string) => T {
  const made = new Map<string, T>();
  return (name) => {
    if (!made.has(name)) made.set(name, make(name));
    return made.get(name) as T;
  };
}

function bytesOf(base64: string): Uint8Array<ArrayBuffer> {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i += 1) bytes[i] = text.charCodeAt(i);
  return bytes;
}

/** A script is named by its address only to be started as a worker. What was not packed (a head start) has none. */
function addresses(sources: Sources, binaries: Label['binaries'], loader: string) {
  globalThis.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, { ...options, type: 'classic' });
    }
  };
  return once((entry) => {
    const binary = binaries[entry];
    if (binary !== undefined) return blobOf(entry, bytesOf(binary));
    if (sources[entry] === undefined) return undefined;
    const needed = new Map([[entry, sources[entry]]]);
    for (const [, code] of needed)
      for (const [, name = ''] of code.matchAll(NEEDED)) needed.set(name, sources[name] ?? '');
    const thread: Thread = { entry, sources: Object.fromEntries(needed), loader };
    return blobOf(entry, `self.orreryThread=${JSON.stringify(thread)};${loader}`);
  });
}

async function startThread({ entry, sources, loader }: Thread): Promise<void> {
  // Workers have no import maps. Their imports go in no circle: the build sees to that.
  const linked: (name: string) => string = once((name) =>
    blobOf(
      name,
      (sources[name] ?? '').replace(IMPORTED, (_all, other) => `"${linked(other)}"`),
    ),
  );
  const load = (name: string) => import(/* @vite-ignore */ linked(name));
  Object.assign(self, { orreryFile: { load, address: addresses(sources, {}, loader) } });
  // A module worker would hear nothing before its code has run.
  const early: MessageEvent[] = [];
  const hold = (event: MessageEvent) => {
    event.stopImmediatePropagation();
    early.push(event);
  };
  addEventListener('message', hold);
  await load(entry);
  removeEventListener('message', hold);
  for (const { data, ports } of early)
    dispatchEvent(new MessageEvent('message', { data, ports: [...ports] }));
}

/** Reads a block of data and lets its megabytes go. */
function take(id: string): string {
  const block = document.getElementById(id);
  block?.remove();
  return block?.textContent ?? '';
}

function addToHead<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]>,
): HTMLElement {
  return document.head.appendChild(Object.assign(document.createElement(tag), properties));
}

async function startPage({ nonce = '', textContent: loader }: HTMLOrSVGScriptElement) {
  await new Promise((resolve) => addEventListener('DOMContentLoaded', resolve));
  const { entries, hash, binaries }: Label = JSON.parse(take('label'));
  const packed = new Blob([bytesOf(take('sources'))]).stream();
  const sources: Sources = await new Response(
    packed.pipeThrough(new DecompressionStream('gzip')),
  ).json();
  const address = addresses(sources, binaries, loader ?? '');

  const imports = Object.entries(sources)
    .filter(([name]) => name.endsWith('.js'))
    .map(([name, code]) => [`orrery:${name}`, blobOf(name, code)]);
  const textContent = JSON.stringify({ imports: Object.fromEntries(imports) });
  addToHead('script', { type: 'importmap', nonce, textContent });
  // Whoever has the file can read its nonce. From here on it allows nothing.
  addToHead('meta', { httpEquiv: 'Content-Security-Policy', content: 'script-src blob:' });

  let styled: Promise<unknown> = Promise.resolve();
  const addSheet = once((name) => {
    const css = (sources[name] ?? '').replace(
      /url\(\.\/([^)]+)\)/g,
      (_all, file) => `url(${address(file)})`,
    );
    const link = addToHead('link', { rel: 'stylesheet', href: blobOf(name, css) });
    const loaded = new Promise((resolve) => {
      for (const end of ['load', 'error']) link.addEventListener(end, resolve);
    });
    styled = Promise.all([styled, loaded]);
  });
  /** Takes what the bundler would preload, and leaves it nothing. Sheets come in the order in which a served page gets them. */
  function style(paths: readonly string[]): [] {
    for (const path of paths) if (path.endsWith('.css')) addSheet(path.replace('./', ''));
    return [];
  }
  const load = (name: string) => styled.then(() => import(/* @vite-ignore */ `orrery:${name}`));
  Object.assign(window, { orreryFile: { load, address, style } });

  if (location.hash === '' && hash !== '') history.replaceState(null, '', hash);
  style(entries);
  for (const name of entries) if (name.endsWith('.js')) await load(name);
}

const { orreryThread } = globalThis as { orreryThread?: Thread };
if (orreryThread !== undefined) startThread(orreryThread).catch(reportError);
else if (document.currentScript !== null)
  startPage(document.currentScript).catch((error: unknown) => {
    document.getElementById('damaged')?.removeAttribute('hidden');
    reportError(error);
  });
