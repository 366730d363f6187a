/**
 * Drops the fields with which documents and actions chose an earlier simulation, up to release 1.12.
 * Revisions and work keys hash the stored form, so compute them from that.
 */

import { asFields, type Fields, isJsonObject, omitKeys } from '../sim/base/kernel/json';

/** The fields at the top of a document. */
export const ENGINE_FIELDS = ['engine', 'startEngine'];
const ACTION_FIELDS = [...ENGINE_FIELDS, 'legacyShell'];
const LAB_FIELDS = ['commandEngine', 'checkEngine'];
/** Keys whose values are the author's own data, in which any word may appear. */
const DATA_KEYS = new Set(['objects', 'cluster', 'files', 'variables']);

/** Every guide had this `engine`. */
const GUIDE_ENGINE = 16;
/** The document of a lesson's task began with this `engine`, or with the lesson's own. */
const TASK_ENGINE = 13;

/** Returns the document without the fields. The argument is not changed, and must have no cycle. */
export function dropDocumentEngines(document: unknown): unknown {
  if (!isJsonObject(document)) return document;
  // YAML aliases can share a value so often that a copy of each would not fit into memory.
  const converted = new Map<object, unknown>();
  function convert(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value;
    if (!converted.has(value))
      converted.set(value, Array.isArray(value) ? value.map(convert) : convertFields({ ...value }));
    return converted.get(value);
  }
  function convertFields(fields: Fields): unknown {
    if (typeof fields.do === 'string') return dropActionEngines(fields);
    return Object.fromEntries(
      Object.entries(fields).map(([key, field]) => [
        key,
        DATA_KEYS.has(key) ? field : convert(field),
      ]),
    );
  }
  const { lab } = document;
  return convertFields({
    ...omitKeys(document, ENGINE_FIELDS),
    ...(isJsonObject(lab) && { lab: omitKeys(lab, LAB_FIELDS) }),
  });
}

/** Converts one action, as a document, a link or a script holds it. */
export function dropActionEngines(action: unknown): unknown {
  return isJsonObject(action) ? omitKeys(action, ACTION_FIELDS) : action;
}

/** Returns a guide in the form whose hash is the key of a student's work, and any other as it is. */
export function toKeyedDocument(document: unknown): unknown {
  const { apiVersion, kind, engine, ...rest } = asFields(document);
  const isGuide = asFields(rest.lab).parts !== undefined;
  return isGuide && engine === undefined
    ? { apiVersion, kind, engine: GUIDE_ENGINE, ...rest }
    : document;
}

/** Returns the form in which earlier releases hashed the document, if it is that of a lesson's task. */
export function toEarlierTask(document: unknown): unknown {
  return { engine: TASK_ENGINE, ...asFields(document) };
}
