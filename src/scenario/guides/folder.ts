/** The opened folder, as the readers of one guide see it. */

import { decodeText, formatEncodingGuess } from '../../sim/text/decode';
import type { Picture, Source } from '../labs/types';
import { FILE_LIMITS } from './files';
import { getBaseName, joinInside, resolveReference } from './paths';
import { GuideError, type GuideProblem } from './types';

const PICTURE_TYPES: Readonly<Record<string, string>> = {
  png: 'png',
  jpg: 'jpeg',
  jpeg: 'jpeg',
  gif: 'gif',
  webp: 'webp',
  svg: 'svg+xml',
};
/** With the rest of a guide, its pictures then fit the 5 MB that a link may unpack to. */
export const MAX_PICTURE_BYTES = 2_000_000;
const TOO_LARGE = `has more than ${FILE_LIMITS.fileMegabytes} MB`;

/** The content of each path. Null for a file that is too large to be read. */
export type Files = ReadonlyMap<string, Uint8Array | null>;

export class Folder {
  readonly warnings: GuideProblem[] = [];
  readonly pictures: Picture[] = [];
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

  /** Windows and macOS ignore a path's case, and files that are dropped singly lose their folders. */
  private findLoosely(path: string): string | undefined {
    const paths = [...this.files.keys()];
    const find = (name: string) => paths.find((it) => it.toLowerCase() === name.toLowerCase());
    return paths.some((it) => it.includes('/')) ? find(path) : find(getBaseName(path));
  }

  /** `base` is a second folder to look in. */
  addPicture(address: string, source: Source, base = ''): void {
    if (/^(data:|https?:|\/\/)/i.test(address)) return;
    const path = resolveReference(source.file, address);
    if (this.pictures.some((picture) => picture.path === path)) return;
    const found =
      [path, resolveReference(base, address)].find((it) => it && this.files.has(it)) ??
      this.findLoosely(path ?? '');
    const bytes = this.files.get(found ?? '');
    const type =
      PICTURE_TYPES[/\.(png|jpe?g|gif|webp|svg)$/i.exec(found ?? '')?.[1]?.toLowerCase() ?? ''];
    const skip = (why: string, fix: string) =>
      this.warn(source, `the picture ${address} ${why}`, fix);
    if (path === null || !found) skip('is not among the files', 'open the folder that has both');
    else if (type === undefined) skip('has an unknown format', 'save it as PNG, JPEG or SVG');
    else if (!bytes) skip(TOO_LARGE, 'make it smaller');
    else if (this.pictureBytes + bytes.length > MAX_PICTURE_BYTES)
      skip('is left out, because the pictures have more than 2 MB', 'make them smaller');
    else {
      this.pictureBytes += bytes.length;
      const binary = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
      this.pictures.push({ path, url: `data:image/${type};base64,${btoa(binary)}` });
    }
  }
}
