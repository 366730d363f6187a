/**
 * Packs the built files into one HTML document that needs no server. The file loader script unpacks
 * it.
 *
 * The classroom file is not a separate build, so it runs the tested code. A reference that the
 * packer cannot follow fails the build.
 */

import { escapeHtml } from '../../../viz/escapeHtml';
import {
  type BuildContents,
  type ClassroomFileManifest,
  isScriptOrStyle,
  relink,
} from './buildContents';
import { fetchContents } from './offlineCache';
import { offlineTexts } from './offlineTexts';

interface ClassroomFileOptions {
  /** The URL hash at which the file opens; '' for the home page. */
  readonly hash: string;
  readonly signal: AbortSignal;
  /** From 0 to 1. */
  readonly onProgress: (fraction: number) => void;
}

/** The number of connections that a browser opens to one server. */
const MAX_PARALLEL_FETCHES = 6;

/**
 * Rejects if canceled, or if a file cannot be fetched because the network is down or the server has
 * a newer version.
 */
export async function buildClassroomFile({
  hash,
  signal,
  onProgress,
}: ClassroomFileOptions): Promise<Blob> {
  const contents = await fetchContents();
  const files = await fetchAll(contents, signal, onProgress);
  const sources: Record<string, string> = {};
  const binaries: Record<string, string> = {};
  for (const name of Object.keys(contents.files)) {
    signal.throwIfAborted();
    const bytes = files.get(name) ?? new ArrayBuffer();
    if (!isScriptOrStyle(name)) binaries[name] = await toBase64(new Blob([bytes]));
    else sources[name] = relink(new TextDecoder().decode(bytes));
  }
  const compressed = new Blob([JSON.stringify(sources)])
    .stream()
    .pipeThrough(new CompressionStream('gzip'), { signal });
  const packed = await toBase64(await new Response(compressed).blob());
  signal.throwIfAborted();
  const html = renderDocument(contents, { entries: contents.entries, hash, binaries }, packed);
  return new Blob([html], { type: 'text/html' });
}

async function fetchAll(
  { files }: BuildContents,
  signal: AbortSignal,
  onProgress: ClassroomFileOptions['onProgress'],
) {
  const queue = Object.entries(files);
  const total = queue.reduce((sum, [, size]) => sum + size, 0);
  const fetched = new Map<string, ArrayBuffer>();
  let done = 0;
  async function fetchQueued(): Promise<void> {
    for (let next = queue.pop(); next !== undefined; next = queue.pop()) {
      const [name, size] = next;
      // File names contain a content hash, so any cached copy is correct.
      const response = await fetch(`assets/${name}`, { signal, cache: 'force-cache' }).catch(
        (error) => {
          // Offline, the fonts for rare syllables are missing. A system font then draws them.
          if (name.endsWith('.woff2') && !signal.aborted) return new Response('');
          throw error;
        },
      );
      // Some servers return index.html for missing files.
      if (!response.ok || response.headers.get('Content-Type')?.startsWith('text/html'))
        throw new Error(`${name}: ${response.status}`);
      fetched.set(name, await response.arrayBuffer());
      done += size;
      onProgress(done / total);
    }
  }
  await Promise.all(Array.from({ length: MAX_PARALLEL_FETCHES }, fetchQueued));
  return fetched;
}

function toBase64(blob: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).replace(/^[^,]*,/, ''));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });
}

function renderDocument(
  { loader, icon }: BuildContents,
  manifest: ClassroomFileManifest,
  packed: string,
): string {
  const nonce = crypto.getRandomValues(new Uint32Array(4)).join('');
  const policy = [
    "default-src 'none'",
    `script-src 'nonce-${nonce}' blob:`,
    ...['style', 'font', 'connect', 'worker'].map((kind) => `${kind}-src blob:`),
    'img-src data: blob:',
    'media-src blob:',
    // The speaker view loads this same file in an iframe.
    "frame-src 'self' file:",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
  const site = escapeHtml(location.href.replace(/[?#].*/s, ''));
  const { en, ko } = offlineTexts;
  // The loader precedes the data, so that it can report a truncated file.
  return `<!doctype html>
<html lang="en" data-site="${site}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<link rel="icon" href="data:image/svg+xml,${encodeURIComponent(icon)}">
<title>Orrery</title>
<script nonce="${nonce}">${loader}</script>
</head>
<body>
<div id="root"></div>
<noscript><p>${en.noScript}</p><p lang="ko">${ko.noScript}</p></noscript>
<div id="damaged" role="alert" hidden><p>${en.damaged}</p><p lang="ko">${ko.damaged}</p><a href="${site}">${site}</a></div>
<script type="application/json" id="label">${JSON.stringify(manifest).replaceAll('<', '\\u003c')}</script>
<script type="text/plain" id="sources">${packed}</script>
</body>
</html>
`;
}
