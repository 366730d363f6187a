/**
 * Gives access to the files that the user has opened, and collects the warnings and pictures of the
 * one guide that is being read from them.
 */

import { decodeText, formatEncodingGuess } from '../../sim/text/decode';
import type { Picture, Source } from '../labs/types';
import { FILE_LIMITS } from './files';
import { getBaseName, joinInside, resolveReference } from './paths';
import { GuideError, type GuideProblem } from './types';

const PICTURE_TYPES = new Map([
  ['png', 'png'],
  ['jpg', 'jpeg'],
  ['jpeg', 'jpeg'],
  ['gif', 'gif'],
  ['webp', 'webp'],
  ['svg', 'svg+xml'],
]);
/** With the rest of a guide, its pictures then fit the 5 MB that a link may unpack to. */
export const MAX_PICTURE_BYTES = 2_000_000;
const TOO_LARGE = `has more than ${FILE_LIMITS.fileMegabytes} MB`;

/** The content of each path. Null for a file that is too large to be read. */
export type Files = ReadonlyMap<string, Uint8Array | null>;

export class Folder {
  readonly warnings: GuideProblem[] = [];
  readonly pictures: Picture[] = [];
  /** The Markdown files that shortcodes have made part of the guide's text. */
  readonly includedPaths = new Set<string>();
  private pictureBytes = 0;

  constructor(private readonly files: Files) {}

  warn({ file, line }: Source, message: string, fix: string): void {
    this.warnings.push({ file, line, message, fix });
  }

  /** The paths below `folder`, relative to it. */
  list(folder: string): string[] {
    return [...this.files.keys()].flatMap((path) =>
      path.startsWith(folder) ? path.slice(folder.length) : [],
    );
  }

  /** Returns the path of a file that a guide names at `source`. Windows and macOS ignore its case. */
  find(folder: string, name: string, source: Source): string | undefined {
    const path = joinInside(folder, name);
    if (path === null)
      throw new GuideError(
        source,
        `${name} is outside the guide's folder`,
        'move the file into it',
      );
    if (this.files.has(path)) return path;
    return [...this.files.keys()].find((other) => other.toLowerCase() === path.toLowerCase());
  }

  /** Reads a file that the guide consists of. */
  read(path: string): string {
    const bytes = this.files.get(path);
    const source = { file: path, line: 1 };
    if (!bytes) throw new GuideError(source, `the file ${TOO_LARGE}`, 'split it');
    const { text, guess } = decodeText(bytes);
    if (text.includes('\0'))
      throw new GuideError(source, 'the file is not text', 'save it as UTF-8');
    if (guess !== null) {
      const [message = '', fix = ''] = formatEncodingGuess(guess).split('; ');
      this.warn({ file: path, line: guess.line }, message, fix);
    }
    return text;
  }

  /** Returns null for a file that the simulated machines cannot hold: a large one, or not text. */
  readIfText(path: string): string | null {
    const bytes = this.files.get(path);
    const isBinary = /\.(png|jpe?g|gif|webp|pdf|zip|gz|tgz|pptx?|docx?|xlsx?)$/i.test(path);
    const text = bytes && !isBinary ? decodeText(bytes).text : null;
    return text === null || text.includes('\0') ? null : text;
  }

  /** `base` is a second folder to look in. */
  addPicture(address: string, source: Source, base = ''): void {
    if (/^(data:|https?:|\/\/)/i.test(address)) return;
    const path = resolveReference(source.file, address);
    if (this.pictures.some((picture) => picture.path === path)) return;
    const skip = (why: string, fix: string) =>
      this.warn(source, `the picture ${address} ${why}`, fix);
    const found = path === null ? undefined : this.findPicture(path, address, base);
    if (path === null || found === undefined) {
      skip('is not among the files', 'open the folder that has both');
      return;
    }
    const bytes = this.files.get(found);
    const type = PICTURE_TYPES.get(found.slice(found.lastIndexOf('.') + 1).toLowerCase());
    if (type === undefined) skip('has an unknown format', 'save it as PNG, JPEG or SVG');
    else if (!bytes) skip(TOO_LARGE, 'make it smaller');
    else if (this.pictureBytes + bytes.length > MAX_PICTURE_BYTES)
      skip('is left out, because the pictures have more than 2 MB', 'make them smaller');
    else {
      this.pictureBytes += bytes.length;
      const binary = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
      this.pictures.push({ path, url: `data:image/${type};base64,${btoa(binary)}` });
    }
  }

  private findPicture(path: string, address: string, base: string): string | undefined {
    const exact = [path, resolveReference(base, address) ?? ''].find((candidate) =>
      this.files.has(candidate),
    );
    if (exact !== undefined) return exact;
    const paths = [...this.files.keys()];
    // Files that are dropped singly lose their folders.
    const hasFolders = paths.some((other) => other.includes('/'));
    const wanted = (hasFolders ? path : getBaseName(path)).toLowerCase();
    // An absolute address starts at the repository, or at a site's folder `static`.
    const isTail = (other: string) =>
      address.startsWith('/') && other.toLowerCase().endsWith(`/${wanted}`);
    return paths.find((other) => other.toLowerCase() === wanted) ?? paths.find(isTail);
  }
}
