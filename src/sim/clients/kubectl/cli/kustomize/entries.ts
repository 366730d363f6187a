/** Parsed YAML values that know their file, line and field. */

import { asArray, asFields, getOwn } from '../../../../base/kernel/json';
import { cleanDocument } from '../../../../base/text/cleanup';
import type { YamlPosition } from '../../../../base/text/yamlPositions';
import {
  createLineIndex,
  formatYamlError,
  readYamlDocuments,
} from '../../../../base/text/yamlReader';
import { refuse } from './errors';

/** A file, or a patch that is written inside a kustomization. */
export interface Source {
  readonly file: string;
  readonly text: string;
  /** The field that holds the text, or ''. */
  readonly field: string;
  /** Converts a line of the text to a line of the file. */
  toFileLine(line: number): number;
}

export interface Entry {
  readonly value: unknown;
  readonly file: string;
  /** For a missing field, the line of its parent. */
  readonly line: number;
  readonly field: string;
  readonly position: YamlPosition | undefined;
  /** The text that `position` refers to. */
  readonly text: string;
  getLineAt(offset: number): number;
}

export function createFileSource(file: string, text: string): Source {
  return { file, text, field: '', toFileLine: (line) => line };
}

/** Only a literal block has the same lines as its file. */
export function createInlineSource(entry: Entry): Source {
  const { file, field, line, text, position } = entry;
  const isBlock = position !== undefined && text[position.valueOffset] === '|';
  return {
    file,
    field,
    text: String(entry.value),
    toFileLine: (inner) => (isBlock ? line + inner : line),
  };
}

export function parseDocuments({ file, field, toFileLine, ...source }: Source): Entry[] {
  const text = cleanDocument(source.text);
  const locate = createLineIndex(text);
  const getLineAt = (offset: number) => toFileLine(locate(offset).line);
  return [...readYamlDocuments(text)].map((document) => {
    if ('error' in document) {
      const { error } = document;
      const line = getLineAt(Math.min(error.offset, text.trimEnd().length));
      const message = formatYamlError(error, text) + (error.hint && ` (${error.hint})`);
      return refuse({ file, line, field }, message, 'syntax');
    }
    const { value, position } = document;
    return { value, file, field, line: getLineAt(position.offset), position, text, getLineAt };
  });
}

export function getChild(parent: Entry, key: string | number): Entry {
  const isItem = typeof key === 'number';
  const children = parent.position?.children ?? [];
  const [, position] = (isItem ? children[key] : children.findLast(([name]) => name === key)) ?? [];
  return {
    ...parent,
    value: isItem ? asArray(parent.value)[key] : getOwn(asFields(parent.value), key),
    field: isItem ? `${parent.field}[${key}]` : [parent.field, key].filter(Boolean).join('.'),
    line: position ? parent.getLineAt(position.offset) : parent.line,
    position,
  };
}

export function listItems(list: Entry): Entry[] {
  return asArray(list.value).map((_, i) => getChild(list, i));
}

/** Returns the items of these lists, one list after the other. */
export function getItems(parent: Entry, ...keys: string[]): Entry[] {
  return keys.flatMap((key) => listItems(getChild(parent, key)));
}

/** Returns '' for a missing field, as Go does. */
export function getText({ value }: Entry, key: string): string {
  return String(asFields(value)[key] ?? '');
}

export function isSet({ value }: Entry, key: string): boolean {
  return asFields(value)[key] === true;
}
