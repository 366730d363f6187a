import { escaped } from '../../ui/escaped';
import { type Contents, isSource, type Label, relink } from './contents';
import { fetchContents } from './keeping';
import { offlineTexts } from './offlineTexts';

/** Packs the built files, as the page is served them, into one document that needs no server. `fileLoader.ts` opens it. */

interface Wish {
  /** The link at which it opens, from its `#` on; '' = home. */
  readonly hash: string;
  readonly signal: AbortSignal;
  /** From 0 to 1. */
  readonly onProgress: (share: number) => void;
}

/** As many as a browser asks of one server at a time. */
const AT_ONCE = 6;

/** Rejects when it is cancelled, and when a file cannot be had: no network, or a newer version on the server. */
export async function classroomFile({ hash, signal, onProgress }: Wish): Promise<Blob> {
  const contents = await fetchContents();
  const files = await fetchAll(contents, signal, onProgress);
  const sources: Record<string, string> = {};
  const binaries: Record<string, string> = {};
  for (const name of Object.keys(contents.files)) {
    signal.throwIfAborted();
    const bytes = files.get(name) ?? new ArrayBuffer();
    if (!isSource(name)) binaries[name] = await base64Of(new Blob([bytes]));
    else sources[name] = relink(new TextDecoder().decode(bytes));
  }
  const packing = new Blob([JSON.stringify(sources)])
    .stream()
    .pipeThrough(new CompressionStream('gzip'), { signal });
  const packed = await base64Of(await new Response(packing).blob());
  signal.throwIfAborted();
  const html = documentOf(contents, { entries: contents.entries, hash, binaries }, packed);
  return new Blob([html], { type: 'text/html' });
}

async function fetchAll({ files }: Contents, signal: AbortSignal, onProgress: Wish['onProgress']) {
  const waiting = Object.entries(files);
  const total = waiting.reduce((sum, [, size]) => sum + size, 0);
  const fetched = new Map<string, ArrayBuffer>();
  let done = 0;
  async function work(): Promise<void> {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      const [name, size] = next;
      // A name has its content's hash: any copy is the right one.
      const answer = await fetch(`assets/${name}`, { signal, cache: 'force-cache' });
      // Some servers answer with the page for what they do not have.
      if (!answer.ok || answer.headers.get('Content-Type')?.startsWith('text/html'))
        throw new Error(`${name}: ${answer.status}`);
      fetched.set(name, await answer.arrayBuffer());
      done += size;
      onProgress(done / total);
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  return fetched;
}

function base64Of(blob: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).replace(/^[^,]*,/, ''));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });
}

function documentOf({ loader, icon }: Contents, label: Label, packed: string): string {
  const nonce = crypto.getRandomValues(new Uint32Array(4)).join('');
  const policy = [
    "default-src 'none'",
    `script-src 'nonce-${nonce}' blob:`,
    ...['style', 'font', 'connect', 'worker'].map((kind) => `${kind}-src blob:`),
    'img-src data: blob:',
    'media-src blob:',
    // The speaker view shows this same file in a frame.
    "frame-src 'self' file:",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
  const site = escaped(location.href.replace(/[?#].*/s, ''));
  const { en, ko } = offlineTexts;
  // The loader comes before the data, so that it can speak of a file that was cut off.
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
<script type="application/json" id="label">${JSON.stringify(label).replaceAll('<', '\\u003c')}</script>
<script type="text/plain" id="sources">${packed}</script>
</body>
</html>
`;
}
