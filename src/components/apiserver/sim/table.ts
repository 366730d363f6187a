import type { Micros } from '../../../kernel/types';
import type { WatchedChange } from '../../../kube/api';
import { ageOf, sinceStart } from '../../../kube/time';
import type { KubeList, KubeObject } from '../../../kube/types';
import type { Since } from '../kinds/columns';
import type { Kind } from '../kinds/kind';
import type { Form, Reply, RequestInfo, Watcher } from '../types';
import type { ServerTurn } from './etcd';
import { failure, groupOf, refusal } from './status';

/**
 * Objects as rows of a table, for whoever prints them (apiserver endpoints/handlers/response.go, asTable). Clients such
 * as kubectl know no columns: they line up what the server says.
 */

/** `Accept: application/json;as=Table;v=v1;g=meta.k8s.io,application/json`: the first form that is served counts. */
export function formOf(accept = ''): Form {
  return (FORM.exec(accept)?.[1] ?? '') as Form; // it knows no others
}
const FORM =
  /^(?:[^,]*protobuf[^,]*, *)*application\/json(?=[^,]*\bg=meta\.k8s\.io\b)[^,]*\bas=(Table|PartialObjectMetadata(?:List)?)\b/;

/** Nothing but metadata, for those who need no more, as a garbage collector does. */
export function partialOf(form: Form, kind: Kind, body: KubeObject | KubeList): Reply {
  const isList = body.kind !== kind.kind;
  if (isList !== form.endsWith('List')) {
    const type = `*${groupOf(kind.apiVersion).split('.')[0] || 'core'}.${body.kind}`;
    const message = `you requested ${form}, but the requested object is ${isList ? '' : 'not '}a list (${type})`;
    return refusal(failure(406, 'NotAcceptable', message));
  }
  const items = isList ? { items: (body as KubeList).items.map(metadataOf) } : {};
  return { code: 200, body: { ...metadataOf(body as KubeObject), kind: form, ...items } };
}

function metadataOf({ metadata }: KubeObject): KubeObject {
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
    /** 0 = always, 1 = only where there is room. */
    readonly priority: 0 | 1;
  }[];
  readonly rows: readonly {
    readonly cells: readonly (string | number | boolean | null)[];
    readonly object?: object;
  }[];
}

/** One object, or those of a list. */
export function tableOf(
  turn: Pick<ServerTurn, 'now' | 'state'>,
  kind: Kind,
  { query }: Pick<RequestInfo, 'query'>,
  body: KubeObject | KubeList,
): Table {
  const since = agesAt(turn);
  // A custom object may have `items` of its own.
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
      cells: kind.columns.map(({ cell }) => cell(object, since)),
      ...included(object, query.includeObject),
    })),
  };
}

/** What a table's reader may need beside the cells: labels, for instance. */
function included(object: KubeObject, wanted = 'Metadata') {
  if (wanted === 'None') return {};
  if (wanted === 'Object') return { object };
  return { object: metadataOf(object) };
}

/** The same for a watch: each change is a table of one row. */
export function changeInForm(
  turn: Pick<ServerTurn, 'now' | 'state'>,
  { form, kind, info }: Watcher,
  change: WatchedChange,
): WatchedChange {
  if (change.type === 'ERROR') return change;
  if (form !== 'Table') return { ...change, object: metadataOf(change.object) };
  if (change.type === 'BOOKMARK') return change;
  // Whoever has asked for tables reads one here.
  const object = tableOf(turn, kind, info, change.object) as unknown as KubeObject;
  return { ...change, object };
}

/** Ages as a table tells them at an instant of the run. */
export function agesAt({
  now,
  state,
}: {
  readonly now: Micros;
  readonly state: Pick<ServerTurn['state'], 'epoch'>;
}): Since {
  return (time) =>
    time == null || time === '' ? '<unknown>' : ageOf(now - sinceStart(state.epoch, time));
}
