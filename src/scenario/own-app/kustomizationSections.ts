/**
 * Reads a kustomization one top-level field at a time. A mistake in one field then does not hide
 * which files the others name, or which of their values are secret.
 */

import { asFields, type Fields, isJsonObject } from '../../sim/base/kernel/json';
import { cleanDocument } from '../../sim/base/text/cleanup';
import { readYaml } from '../../sim/base/text/yamlReader';
import { formatYaml, UNFOLDED_STYLE } from '../../sim/base/text/yamlWriter';
import { KUSTOMIZATION_NAMES } from '../../sim/clients/kubectl/cli/kustomize/loader';
import type { ManifestFile } from '../read/manifestDocuments';

export interface Section {
  readonly text: string;
  /** Null if the text cannot be read. Usually it has one field, or none if it is only comments. */
  readonly fields: Fields | null;
}

const SECTION_START = /^(?=["']?[A-Za-z][\w.]*["']?[ \t]*:|---)/m;

export function isKustomization({ name }: Pick<ManifestFile, 'name'>): boolean {
  return KUSTOMIZATION_NAMES.includes(name.slice(name.lastIndexOf('/') + 1));
}

export function splitSections(original: string): Section[] {
  const text = cleanDocument(original);
  const sections = text.split(SECTION_START).map(readSection);
  if (sections.every(({ fields }) => fields !== null)) return sections;
  // JSON, or an alias of an anchor in another field, can only be read as a whole.
  const { fields } = readSection(text);
  return fields === null ? sections : [{ text: formatYaml(fields, UNFOLDED_STYLE), fields }];
}

function readSection(text: string): Section {
  const read = readYaml(text);
  const value = 'value' in read ? (read.value ?? {}) : null;
  return { text, fields: isJsonObject(value) ? value : null };
}

/** Reads a field whatever its case, as Kustomize does. `name` is in lowercase. */
export function getAnyCase(holder: unknown, name: string): unknown {
  return Object.entries(asFields(holder)).findLast(([key]) => key.toLowerCase() === name)?.[1];
}

/** Takes a single value for a list of one, because the dash is easily forgotten. */
export function toList(value: unknown): unknown[] {
  return [value ?? []].flat();
}
