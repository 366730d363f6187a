/**
 * Converts objects to Table and PartialObjectMetadata responses (apiserver
 * endpoints/handlers/response.go, asTable). Clients such as kubectl know no columns and only align
 * the server's cells.
 */

import type { Micros } from '../../kernel/types';
import type { WatchedChange } from '../../kube/api';
import { formatHumanDuration, toRunMicros } from '../../kube/time';
import type { KubeList, KubeObject } from '../../kube/types';
import type { AgeFormatter } from '../kinds/columns';
import type { Kind } from '../kinds/kind';
import type { Reply, RequestInfo, ResponseFormat, Watcher } from '../types';
import type { ApiServerContext } from './etcdClient';
import { createFailureStatus, getApiGroup, toErrorReply } from './status';

/**
 * Parses a header such as `Accept: application/json;as=Table;v=v1;g=meta.k8s.io,application/json`.
 * The first supported format wins.
 */
export function parseResponseFormat(accept = ''): ResponseFormat {
  return (ACCEPT_FORMAT_PATTERN.exec(accept)?.[1] ?? '') as ResponseFormat; // the pattern captures only these formats
}
const ACCEPT_FORMAT_PATTERN =
  /^(?:[^,]*protobuf[^,]*, *)*application\/json(?=[^,]*\bg=meta\.k8s\.io\b)[^,]*\bas=(Table|PartialObjectMetadata(?:List)?)\b/;

/** Returns only metadata, for clients such as the garbage collector. */
export function toPartialMetadataReply(
  form: ResponseFormat,
  kind: Kind,
  body: KubeObject | KubeList,
): Reply {
  const isList = body.kind !== kind.kind;
  if (isList !== form.endsWith('List')) {
    const type = `*${getApiGroup(kind.apiVersion).split('.')[0] || 'core'}.${body.kind}`;
    const message = `you requested ${form}, but the requested object is ${isList ? '' : 'not '}a list (${type})`;
    return toErrorReply(createFailureStatus(406, 'NotAcceptable', message));
  }
  const items = isList ? { items: (body as KubeList).items.map(toPartialMetadata) } : {};
  return { code: 200, body: { ...toPartialMetadata(body as KubeObject), kind: form, ...items } };
}

function toPartialMetadata({ metadata }: KubeObject): KubeObject {
  return { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata };
}

export interface Table {
  readonly kind: 'Table';
  readonly apiVersion: 'meta.k8s.io/v1';
  readonly metadata: KubeList['metadata'];
  readonly columnDefinitions: readonly {
    readonly name: string;
    readonly type: string;
    readonly format: '' | 'name';
    readonly description: '';
    /** 0 = always shown, 1 = only in wide output. */
    readonly priority: 0 | 1;
  }[];
  readonly rows: readonly {
    readonly cells: readonly (string | number | boolean | null)[];
    readonly object?: object;
  }[];
}

/** Converts one object or a list. */
export function toTable(
  ctx: Pick<ApiServerContext, 'now' | 'state'>,
  kind: Kind,
  { query }: Pick<RequestInfo, 'query'>,
  body: KubeObject | KubeList,
): Table {
  const formatAge = createAgeFormatter(ctx);
  // Compare kinds, because a custom resource can have its own `items` field.
  const isList = body.kind !== kind.kind;
  const items = isList ? (body as KubeList).items : [body as KubeObject];
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata: isList ? body.metadata : { resourceVersion: body.metadata.resourceVersion },
    columnDefinitions: kind.columns.map(({ name, isWide, type }) => ({
      name,
      type: type ?? 'string',
      format: name === 'Name' ? 'name' : '',
      description: '',
      priority: isWide === true ? 1 : 0,
    })),
    rows: items.map((object) => ({
      cells: kind.columns.map(({ cell }) => cell(object, formatAge)),
      ...getRowObject(object, query.includeObject),
    })),
  };
}

/** Returns the object data that accompanies a row's cells, for example for its labels. */
function getRowObject(object: KubeObject, includeObject = 'Metadata') {
  if (includeObject === 'None') return {};
  if (includeObject === 'Object') return { object };
  return { object: toPartialMetadata(object) };
}

/** Converts a watch event to the watcher's format. As a table, each event has one row. */
export function convertWatchEvent(
  ctx: Pick<ApiServerContext, 'now' | 'state'>,
  { responseFormat, kind, info }: Watcher,
  change: WatchedChange,
): WatchedChange {
  if (change.type === 'ERROR') return change;
  if (responseFormat !== 'Table') return { ...change, object: toPartialMetadata(change.object) };
  if (change.type === 'BOOKMARK') return change;
  // A client that asked for tables expects one here.
  const object = toTable(ctx, kind, info, change.object) as unknown as KubeObject;
  return { ...change, object };
}

/** Returns a function that formats ages as of a given time in the run. */
export function createAgeFormatter({
  now,
  state,
}: {
  readonly now: Micros;
  readonly state: Pick<ApiServerContext['state'], 'epoch'>;
}): AgeFormatter {
  return (time) =>
    time == null || time === ''
      ? '<unknown>'
      : formatHumanDuration(now - toRunMicros(state.epoch, time));
}
