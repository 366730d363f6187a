/**
 * Builds the data for the `fields` figure, which illustrates server-side apply: the field managers
 * that own an object's main fields, and the latest write to the object.
 */

import { asFields } from '../../../base/kernel/json';
import { findKindByResource } from '../../../control-plane/apiserver/kinds';
import { listObjectFields } from '../../../control-plane/apiserver/managed-fields/objectFields';
import { getShape } from '../../../control-plane/apiserver/managed-fields/shapes';
import { APPLY_PATCH_TYPE } from '../../../control-plane/apiserver/server/mediaTypes';
import { parseRequestInfo } from '../../../control-plane/apiserver/server/requestInfo';
import { getNewestStore, listMembers } from '../../../control-plane/etcd/members';
import { type ApiRequest, type ApiResponse, isReadMethod } from '../../../kube/api/api';
import type { Status } from '../../../kube/api/types';
import type { QueryContext } from '../../../kube/contract/contract';
import { createEventFilter } from '../../../kube/contract/eventIndex';
import { listStoredObjects } from '../apiserver/objectViews';

export interface FieldsView {
  readonly kind: 'fields';
  /** The object's kind, such as `Deployment`. */
  readonly type: string;
  readonly name: string;
  /** The fields as they are in etcd. */
  readonly stored: readonly OwnedField[];
  /** The field managers that have written to the object, in the order of their first request. */
  readonly managers: readonly string[];
  /** The latest write to the object. */
  readonly request: FieldsRequest;
}

export interface OwnedField {
  readonly path: string;
  readonly name: string;
  readonly value: string;
  readonly managers: readonly string[];
}

interface FieldsRequest {
  readonly id: string;
  readonly operation: 'update' | 'patch' | 'apply' | 'forcedApply';
  readonly manager: string;
  readonly fields: readonly OwnedField[];
  /** Null until the response has arrived. `message` is '' unless the request was rejected. */
  readonly response: { readonly code: number; readonly message: string } | null;
}

/**
 * The paths of the fields to draw, in drawing order: replicas, images, and the entries of `data`
 * and `labels`.
 */
const SHOWN_PATHS = [/^\.spec\.replicas$/, /^\.spec\..*\.image$/, /^\.(data|metadata\.labels)\./];

const listWrites = createEventFilter(
  ({ from, body }) =>
    from.startsWith('kubectl/') &&
    body.type === 'ApiRequest' &&
    !isReadMethod((body as ApiRequest).method),
);
const listResponses = createEventFilter(
  ({ to, body }) => to.startsWith('kubectl/') && body.type === 'ApiResponse',
);

const isApply = ({ headers }: ApiRequest) => headers?.['content-type'] === APPLY_PATCH_TYPE;
const getPath = (request: ApiRequest) => parseRequestInfo(request).path;
const getManager = (request: ApiRequest) =>
  parseRequestInfo(request).query.fieldManager ?? 'kubectl';

/** Builds the view for the first object written with server-side apply. Null if there is none. */
export function buildFieldsView(context: QueryContext): FieldsView | null {
  const writes = listWrites(context).map(({ body }) => body as ApiRequest);
  const firstApply = writes.find(isApply);
  if (firstApply === undefined) return null;
  const { group, version, resource, namespace, name } = parseRequestInfo(firstApply);
  const kind = findKindByResource(group === '' ? version : `${group}/${version}`, resource);
  if (!kind) return null;
  const requests = writes.filter(
    (write) => write.method !== 'DELETE' && getPath(write) === getPath(firstApply),
  );
  const latest = requests.at(-1) ?? firstApply;
  const readFields = (object: unknown): OwnedField[] => {
    const fields = listObjectFields(asFields(object), getShape(kind.type));
    return SHOWN_PATHS.flatMap((pattern) => fields.filter(({ path }) => pattern.test(path))).map(
      ({ path, name: key, value, managers }) => ({
        path,
        name: key ?? '',
        value: String(value),
        managers: managers.map(({ manager }) => manager),
      }),
    );
  };
  const stored = listStoredObjects(getNewestStore(listMembers(context.world))).find(
    ({ kind: type, metadata }) =>
      type === kind.kind && metadata.name === name && (metadata.namespace ?? '') === namespace,
  );
  const response = listResponses(context)
    .map(({ body }) => body as ApiResponse)
    .findLast(({ id }) => id === latest.id);
  // Drop `managedFields` from the request body: a client may send any value there, and the figure
  // takes ownership from the stored object.
  const { managedFields: _, ...metadata } = asFields(asFields(latest.body).metadata);
  return {
    kind: 'fields',
    type: kind.kind,
    name,
    stored: readFields(stored),
    managers: [...new Set(requests.map(getManager))],
    request: {
      id: latest.id,
      operation: getOperation(latest),
      manager: getManager(latest),
      fields: readFields({ ...asFields(latest.body), metadata }),
      response: response ? summarizeResponse(response) : null,
    },
  };
}

function summarizeResponse({ code, body }: ApiResponse): FieldsRequest['response'] {
  const isAccepted = code < 400;
  return { code, message: isAccepted ? '' : ((body as Status).message ?? '') };
}

function getOperation(request: ApiRequest): FieldsRequest['operation'] {
  if (!isApply(request)) return request.method === 'PATCH' ? 'patch' : 'update';
  return parseRequestInfo(request).query.force === 'true' ? 'forcedApply' : 'apply';
}
