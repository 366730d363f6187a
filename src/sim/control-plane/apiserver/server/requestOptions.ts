/**
 * The options of a request (apimachinery pkg/apis/meta/v1/types.go). This is the only file that
 * knows how query parameters map to them. `optionValidation.ts` rejects malformed options before
 * any later stage reads them.
 */

import { isJsonObject } from '../../../base/kernel/json';
import type { Micros } from '../../../base/kernel/types';
import { getGoJsonTypeName } from '../../../kube/api/fieldTypes';
import { getQueryValues, parseBoolParam } from '../../../kube/api/requestUrl';
import { parseGoDuration } from '../../../kube/config/flags';
import type { InFlightRequest, RequestInfo } from '../types';
import { parseBody } from './bodyText';
import { decodeAs } from './decoding';
import { getContentType } from './mediaTypes';

type WithQuery = Pick<RequestInfo, 'query'>;
type Request = Pick<InFlightRequest, 'request' | 'info'>;

/** An empty string or 0 means that the option is not set. */
export interface ListOptions {
  readonly labelSelector: string;
  readonly fieldSelector: string;
  readonly resourceVersion: string;
  readonly resourceVersionMatch: string;
  readonly continueToken: string;
  readonly limit: number;
  readonly timeoutSeconds: number;
  readonly watch: boolean;
  readonly allowWatchBookmarks: boolean;
  readonly sendInitialEvents: boolean | undefined;
}

export function getListOptions({ query }: WithQuery): ListOptions {
  return {
    labelSelector: query.labelSelector ?? '',
    fieldSelector: query.fieldSelector ?? '',
    resourceVersion: query.resourceVersion ?? '',
    resourceVersionMatch: query.resourceVersionMatch ?? '',
    continueToken: query.continue ?? '',
    limit: Number(query.limit ?? 0),
    timeoutSeconds: Number(query.timeoutSeconds ?? 0),
    watch: parseBoolParam(query.watch) ?? false,
    allowWatchBookmarks: parseBoolParam(query.allowWatchBookmarks) ?? false,
    sendInitialEvents: parseBoolParam(query.sendInitialEvents),
  };
}

/** Returns the error of the first integer that Go cannot parse, or ''. */
export function getListDecodingError({ query }: WithQuery): string {
  return getIntegerError(query.timeoutSeconds) || getIntegerError(query.limit);
}

export function getGetOptions({ query }: WithQuery) {
  return {
    resourceVersion: query.resourceVersion ?? '',
    export: parseBoolParam(query.export) ?? false,
  };
}

export function getTableOptions({ query }: WithQuery) {
  return { includeObject: query.includeObject || 'Metadata' };
}

/** CreateOptions, UpdateOptions and PatchOptions. Only a patch uses `force`. */
export function getWriteOptions({ request, info }: Request) {
  const { query } = info;
  return {
    dryRun: query.dryRun === undefined ? [] : getQueryValues(request.path, 'dryRun'),
    fieldManager: query.fieldManager ?? '',
    fieldValidation: query.fieldValidation || 'Warn',
    force: parseBoolParam(query.force),
  };
}

export interface DeleteOptions {
  readonly dryRun?: readonly string[] | undefined;
  readonly gracePeriodSeconds?: number | undefined;
  readonly propagationPolicy?: string | undefined;
  readonly orphanDependents?: boolean | undefined;
  readonly preconditions?: {
    readonly uid?: string | undefined;
    readonly resourceVersion?: string | undefined;
  };
}

export function hasBody({ request }: Pick<Request, 'request'>): boolean {
  return request.body !== undefined && request.body !== '';
}

/**
 * Returns the options or the decoding error. If there is a body, the query is ignored, even its
 * `dryRun` (endpoints/handlers/delete.go).
 */
export function decodeDeleteOptions(inFlight: Request): DeleteOptions | string {
  if (hasBody(inFlight)) {
    const options = deleteBodyCache.get(inFlight.request) ?? decodeDeleteBody(inFlight);
    deleteBodyCache.set(inFlight.request, options);
    return options;
  }
  const { gracePeriodSeconds, propagationPolicy, orphanDependents, uid, resourceVersion } =
    inFlight.info.query;
  return (
    getIntegerError(gracePeriodSeconds) || {
      dryRun: getWriteOptions(inFlight).dryRun,
      gracePeriodSeconds: gracePeriodSeconds === undefined ? undefined : Number(gracePeriodSeconds),
      propagationPolicy,
      orphanDependents: parseBoolParam(orphanDependents),
      preconditions: { uid: uid || undefined, resourceVersion: resourceVersion || undefined },
    }
  );
}

/** Most stages of a delete read its options. */
const deleteBodyCache = new WeakMap<Request['request'], DeleteOptions | string>();

function decodeDeleteBody(inFlight: Request): DeleteOptions | string {
  const { body } = inFlight.request;
  const isYaml = getContentType(inFlight).endsWith('yaml');
  const parsed = typeof body === 'string' ? parseBody(body, isYaml) : { value: body };
  const prefix = "couldn't get version/kind; json parse error: ";
  if (typeof parsed === 'string') return isYaml ? parsed : prefix + parsed;
  const fields = parsed.value ?? {};
  const typeError = getTypeMetaError(fields);
  if (!isJsonObject(fields) || typeError !== '') return typeError;
  if (fields.kind && fields.kind !== 'DeleteOptions')
    return `no kind "${fields.kind}" is registered for version "${fields.apiVersion ?? ''}" in scheme "pkg/apis/meta/internalversion/scheme/register.go:27"`;
  const { value, error } = decodeAs('DeleteOptions', fields);
  // The policy is a pointer in Go, so an empty one counts as set.
  const emptyPolicy = fields.propagationPolicy === '' && { propagationPolicy: '' };
  return error || { ...(value as DeleteOptions), ...emptyPolicy };
}

/** Returns the error of reading a body's apiVersion and kind, or '' (serializer/json/meta.go). */
export function getTypeMetaError(body: unknown): string {
  const prefix = "couldn't get version/kind; json parse error: json: cannot unmarshal";
  if (!isJsonObject(body))
    return `${prefix} ${getGoJsonTypeName(body)} into Go value of type ${TYPE_META_STRUCT}`;
  for (const name of ['apiVersion', 'kind'])
    if (typeof (body[name] ?? '') !== 'string')
      return `${prefix} ${getGoJsonTypeName(body[name])} into Go struct field .${name} of type string`;
  return /\/.*\//.test(`${body.apiVersion}`)
    ? `unexpected GroupVersion string: ${body.apiVersion}`
    : '';
}

const TYPE_META_STRUCT = String.raw`struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" }`;

/** Returns the options of a delete or an eviction. */
export function getDeleteOptions(inFlight: InFlightRequest): DeleteOptions {
  if (inFlight.info.subresource === 'eviction')
    return (
      (inFlight.sent as { readonly deleteOptions?: DeleteOptions } | null)?.deleteOptions ?? {}
    );
  const options = decodeDeleteOptions(inFlight);
  return typeof options === 'string' ? {} : options;
}

export function isDryRun(inFlight: InFlightRequest): boolean {
  const { request, info } = inFlight;
  if (info.verb === 'delete' && getDeleteOptions(inFlight).dryRun?.length) return true;
  return (
    request.method !== 'DELETE' &&
    info.query.dryRun !== undefined &&
    getWriteOptions(inFlight).dryRun.length > 0
  );
}

/** Returns the query with which a collection delete deletes each object. */
export function formatItemDeleteQuery({ query }: WithQuery): string {
  return [
    'dryRun',
    'gracePeriodSeconds',
    'propagationPolicy',
    'orphanDependents',
    'uid',
    'resourceVersion',
  ]
    .flatMap((name) =>
      query[name] === undefined ? [] : `${name}=${encodeURIComponent(query[name])}`,
    )
    .join('&');
}

/** Returns the `timeout` parameter; null = not set (endpoints/filters/request_deadline.go). */
export function getTimeoutParam({ query }: WithQuery): Micros | Error | null {
  return query.timeout ? parseGoDuration(query.timeout) : null;
}

/** `verbose` counts whatever its value is (pkg/server/healthz). */
export function getHealthOptions({ request, info }: Request) {
  return {
    isVerbose: info.query.verbose !== undefined,
    excluded: getQueryValues(request.path, 'exclude').map((name) => name.trim()),
  };
}

/** Returns the error of strconv.ParseUint, or ''. */
export function getResourceVersionError(text: string): string {
  const problem = !/^\d*$/.test(text)
    ? 'invalid syntax'
    : text.length > 19 && BigInt(text) >= 2n ** 64n && 'value out of range';
  return problem ? `strconv.ParseUint: parsing ${JSON.stringify(text)}: ${problem}` : '';
}

/** Returns the error of strconv.ParseInt, or ''. An empty value is an error. */
export function getIntegerError(text: string | undefined): string {
  if (text === undefined) return '';
  const problem = !/^[-+]?\d+$/.test(text)
    ? 'invalid syntax'
    : BigInt.asIntN(64, BigInt(text)) !== BigInt(text) && 'value out of range';
  return problem ? `strconv.ParseInt: parsing ${JSON.stringify(text)}: ${problem}` : '';
}
