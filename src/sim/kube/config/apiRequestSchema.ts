/**
 * The schema of `apiRequests`, with which a scenario declares the requests that a container image's
 * program sends to the API server.
 */

import * as v from 'valibot';
import { integer, parseDuration, positiveDuration } from './valueSchemas';

const VERBS = ['get', 'list', 'watch', 'create', 'patch', 'delete'] as const;
export const MIN_INTERVAL_MICROS = 100_000;

const MAX_PAGE_SIZE = 100_000;
const MAX_RETRIES = 10;
const MAX_REQUESTS = 16;
/** Matches `$(NAME)`, a reference to an environment variable of the container. */
const VARIABLE_PATTERN = /^\$\(\w+\)$/;
const DURATION_PATTERN = /^\d+(\.\d+)?(ms|s|m|h)$/;

const text = v.string('write a string in quotation marks');
const yesOrNo = v.boolean('write true or false');
const RESOURCE_HELP = 'write a plural in lower case such as pods, and its group under apiVersion';
const VERSION_HELP = 'write an apiVersion such as v1 or apps/v1';
const INTERVAL_HELP = 'write a duration of at least 100ms, or a variable such as $(INTERVAL)';

const fields = v.strictObject({
  verb: v.picklist(VERBS, `write one of ${VERBS.join(', ')}`),
  resource: v.pipe(v.string(RESOURCE_HELP), v.regex(/^[a-z][a-z\d]*$/, RESOURCE_HELP)),
  apiVersion: v.optional(
    v.pipe(v.string(VERSION_HELP), v.regex(/^([a-z\d.-]+\/)?v\d\w*$/, VERSION_HELP)),
    'v1',
  ),
  /** If absent, the request is for all namespaces or for a cluster-scoped resource. */
  namespace: v.optional(text),
  name: v.optional(text),
  labelSelector: v.optional(text),
  fieldSelector: v.optional(text),
  resourceVersion: v.optional(
    v.union([v.literal(0), text], 'write 0 to read from the watch cache, or leave it out'),
  ),
  limit: v.optional(integer(1, MAX_PAGE_SIZE)),
  protobuf: v.optional(yesOrNo),
  /** The object to create, or a merge patch. */
  body: v.optional(v.record(v.string(), v.unknown(), 'write an object')),
  /**
   * The delay between a response and the next request. If absent, the request is repeated only
   * until it succeeds.
   */
  every: v.optional(
    v.pipe(
      v.string(INTERVAL_HELP),
      v.check(
        (input) =>
          VARIABLE_PATTERN.test(input) ||
          (DURATION_PATTERN.test(input) && parseDuration(input) >= MIN_INTERVAL_MICROS),
        INTERVAL_HELP,
      ),
    ),
  ),
  /** If false, the first request is delayed by `every` instead of being sent at startup. */
  atStart: v.optional(yesOrNo),
  timeout: v.optional(positiveDuration),
  /** The maximum number of retries after responses with Retry-After. */
  retries: v.optional(integer(0, MAX_RETRIES)),
  /** The delay before the next request after a failure. */
  backoff: v.optional(
    v.pipe(positiveDuration, v.minValue(MIN_INTERVAL_MICROS, 'write at least 100ms')),
  ),
  /** The program responds only while its last successful request is younger than this. */
  expires: v.optional(positiveDuration),
});

/** A request that an image's program sends to the API server. Times are in microseconds. */
export type ImageApiRequest = v.InferOutput<typeof fields>;

const REPEATING_FIELDS = ['every', 'atStart', 'timeout', 'retries', 'backoff', 'expires'];
const SELECTOR_FIELDS = ['labelSelector', 'fieldSelector'];

const FIELDS_BY_VERB: Readonly<Record<ImageApiRequest['verb'], readonly string[]>> = {
  get: ['name', 'resourceVersion', ...REPEATING_FIELDS],
  list: [...SELECTOR_FIELDS, 'resourceVersion', 'limit', 'protobuf', ...REPEATING_FIELDS],
  watch: SELECTOR_FIELDS,
  create: ['body', ...REPEATING_FIELDS],
  patch: ['name', 'body', ...REPEATING_FIELDS],
  delete: ['name', ...SELECTOR_FIELDS, ...REPEATING_FIELDS],
};

/** Returns an error message if the fields conflict with the verb or with each other, or ''. */
function findConflict(request: ImageApiRequest): string {
  const { verb, name, body, every, atStart, expires } = request;
  const allowed = ['verb', 'resource', 'apiVersion', 'namespace', ...FIELDS_BY_VERB[verb]];
  const unused = Object.keys(request).find((field) => !allowed.includes(field));
  if (unused !== undefined) return `remove ${unused}, which the verb ${verb} does not use`;
  if (name === undefined && (verb === 'get' || verb === 'patch'))
    return `add the name of the object to ${verb}`;
  if (body === undefined && allowed.includes('body')) return `add a body for the verb ${verb}`;
  if (every === undefined && (atStart === false || expires !== undefined))
    return 'add every, such as every: 10s';
  return '';
}

export const apiRequestsSchema = v.pipe(
  v.array(
    v.pipe(
      fields,
      v.check(
        (request) => findConflict(request) === '',
        ({ input }) => findConflict(input),
      ),
    ),
    'write a list such as [{ verb: list, resource: pods, every: 10s }]',
  ),
  v.maxLength(MAX_REQUESTS, `use at most ${MAX_REQUESTS} requests`),
  v.check(
    (requests) => requests.filter(({ expires }) => expires !== undefined).length <= 1,
    'give expires to only one request',
  ),
);
