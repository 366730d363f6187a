/** What the build tells about itself (`scripts/viteOffline.ts`), and how its files refer to each other. */

/** `offline-VERSION.json`, beside the page. Names are those within `assets/`. */
export interface Contents {
  /** Bytes by name. */
  readonly files: Readonly<Record<string, number>>;
  /** What the document itself names, in its order. */
  readonly entries: readonly string[];
  /** The script of `fileLoader.ts`. */
  readonly loader: string;
  readonly icon: string;
  /** Bytes that the service worker stores. */
  readonly stored: number;
  /** Bytes of the classroom file, to within a few percent. */
  readonly packed: number;
}

/** What the classroom file holds beside its code. */
export interface Label {
  readonly entries: readonly string[];
  /** The link at which it opens, from its `#` on; '' = home. */
  readonly hash: string;
  /** All that is neither script nor style, in base64. */
  readonly binaries: Readonly<Record<string, string>>;
}

/** Scripts and sheets of style by name. */
export type Sources = Readonly<Record<string, string>>;

export function isSource(name: string): boolean {
  return /\.(?:js|css)$/.test(name);
}

/** A static import after `relink`; its group is the name. */
export const IMPORTED = /"orrery:([\w.-]+)"/g;

/** Whatever a script can come to need after `relink`; its group is the name. */
export const NEEDED = /(?:"orrery:|orreryFile\.(?:load|address)\(")([\w.-]+)"/g;

/**
 * A built script that asks the loader for its neighbours instead of a server. Nothing else in it changes. Built names
 * end in a hash, so no other text is taken for one; the build fails if a way to name a file is missing here.
 */
export function relink(code: string): string {
  return code
    .replace(/\b(from|import)\s*["'`]\.\/([\w.-]+-[\w-]{8}\.js)["'`]/g, '$1"orrery:$2"')
    .replace(/\bimport\(["'`]\.\/([\w.-]+-[\w-]{8}\.js)["'`]\)/g, 'orreryFile.load("$1")')
    .replace(
      /new URL\(["'`](?:\.\/)?([\w.-]+-[\w-]{8}\.\w+)["'`],import\.meta\.url\)\.href/g,
      'orreryFile.address("$1")',
    )
    .replace(/__vite__mapDeps\(\[[\d,]*\]\)/g, 'orreryFile.style($&)');
}
