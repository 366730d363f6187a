/**
 * Converts the retired names in a stored scenario: keys, the action `mend`, event types and bare
 * etcdctl errors. It drops the fields that no longer have an effect. Revisions and editions are
 * hashes of the stored form, so compute them from that.
 */

import { asFields, type Fields, isJsonObject } from '../sim/base/kernel/json';
import { renameOldKeys } from './oldKeys';

const RENAMED_MESSAGES: ReadonlyMap<unknown, string> = new Map([
  ['PodQuestion', 'PodRequest'],
  ['PodAnswer', 'PodResponse'],
]);

/** Keys whose values are the author's own data, in which any word may appear. */
const DATA_KEYS = new Set(['objects', 'cluster', 'files', 'variables']);
/** Keys of maps whose own keys the author chooses. */
const NAMED_MAP_KEYS = new Set(['moments', 'facts']);

/** The fields that no longer have an effect, by the key of their map or of its list. */
const UNUSED_FIELDS: ReadonlyMap<string, readonly string[]> = new Map([
  ['lesson', ['noteRef', 'panels']],
  ['summary', ['note']],
  ['actions', ['show', 'through']],
]);

const CLIENT_TEXT_PATH = /^clients\.[^.]+\.last\.text$/;
const BARE_ETCD_ERROR = /^(?:etcdserver: |rpc error: |context deadline exceeded$)/;
/** The commands whose errors etcdctl wraps, as in `failed to grant lease (ERROR)`. */
const WRAPPING_COMMAND = /"command":"[^"]*\b(?:lease +(?:grant|revoke)|endpoint +status|defrag)\b/;

/**
 * Returns the document with today's names. The argument is not changed. Every value keeps its
 * place, so only the path of a renamed key needs `toWrittenPath`.
 */
export function convertOldNames<T>(document: T): T {
  const renamed = renameOldKeys(document);
  function convert(value: unknown, key: string): unknown {
    if (DATA_KEYS.has(key)) return value;
    if (Array.isArray(value)) return value.map((item) => convert(item, key));
    if (key === 'draft' && typeof value === 'string')
      return value.replace(/\bdo: *(["']?)mend\1(?![\w-])/g, 'do: reconnect');
    if (!isJsonObject(value)) return value;
    if (NAMED_MAP_KEYS.has(key)) return mapFields(value, (field) => convert(field, ''));
    if (typeof value.do === 'string') {
      // An action's other fields may hold a manifest or a request's body.
      const action = convertOldAction(value);
      return 'when' in action ? { ...action, when: convert(action.when, 'when') } : action;
    }
    if (key === 'event' || key === 'count') return convertEventPattern(value);
    if (key === 'fly') return convertEventType(value);
    if (expectsWrappedError(value, asFields(renamed))) {
      const { equals, ...check } = value;
      return { ...check, contains: equals };
    }
    return mapFields(value, convert, UNUSED_FIELDS.get(key));
  }
  // The cast is safe for callers that treat a document as a map of unknown keys.
  return convert(renamed, '') as T;
}

/** Converts one action, as a document, a link or a guide holds it. */
export function convertOldAction<T>(action: T): T {
  return asFields(action).do === 'mend' ? { ...action, do: 'reconnect' } : action;
}

function convertEventType(event: Fields): Fields {
  // The network's note has the name of its action.
  const type = event.type === 'mend' ? 'reconnect' : RENAMED_MESSAGES.get(event.type);
  return type === undefined ? event : { ...event, type };
}

/** The old messages were only those of an image's `asks`, and not other requests to pods. */
function convertEventPattern(pattern: Fields): Fields {
  const { type, where = {} } = pattern;
  return RENAMED_MESSAGES.has(type) && isJsonObject(where)
    ? { ...convertEventType(pattern), where: { ...where, asks: true } }
    : convertEventType(pattern);
}

/** Whether a check compares with the bare form of an error that etcdctl may now wrap. */
function expectsWrappedError(
  { path, equals, contains }: Fields,
  { timeline, branches, summary }: Fields,
): boolean {
  return (
    typeof path === 'string' &&
    typeof equals === 'string' &&
    contains === undefined &&
    CLIENT_TEXT_PATH.test(path) &&
    BARE_ETCD_ERROR.test(equals) &&
    WRAPPING_COMMAND.test(JSON.stringify([timeline, branches, asFields(summary).actions]))
  );
}

function mapFields(
  fields: Fields,
  map: (value: unknown, key: string) => unknown,
  dropped: readonly string[] = [],
): Fields {
  const kept = Object.entries(fields).filter(([key]) => !dropped.includes(key));
  return Object.fromEntries(kept.map(([key, value]) => [key, map(value, key)]));
}
