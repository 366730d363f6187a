/** The Event kind: validation, field selectors and table columns. */

import type { KubeEvent } from '../../kube/types';
import { type AgeFormatter, column, NAME_COLUMN, wideColumn } from './columns';
import { invalidValue, NO_ERRORS } from './fieldErrors';
import { defineKind } from './kind';

export const eventKind = defineKind({
  apiVersion: 'v1',
  kind: 'Event',
  resource: 'events',
  isNamespaced: true,
  shortNames: ['ev'],
  subresources: [],
  isCreatedByUpdate: true,
  prepareForCreate: (object) => object,
  prepareForUpdate: (object) => object,
  // An Event must be in the namespace of its involved object (pkg/apis/core/validation/events.go,
  // legacyValidateEvent).
  validate: (object) => {
    const { involvedObject, metadata } = object as KubeEvent;
    const { namespace = 'default' } = involvedObject ?? {};
    if (metadata.namespace === (namespace === '' ? 'default' : namespace)) return NO_ERRORS;
    return [invalidValue('involvedObject.namespace', namespace, 'does not match event.namespace')];
  },
  fields: (object) => {
    const { involvedObject = {}, reason, type, source, reportingComponent } = object as KubeEvent;
    const involvedFields = Object.entries(INVOLVED_OBJECT_FIELDS).map(([field, name]) => [
      field,
      involvedObject[name] ?? '',
    ]);
    return {
      ...(Object.fromEntries(involvedFields) as Record<string, string>),
      reason,
      type,
      reportingComponent,
      source: source?.component ?? reportingComponent,
    };
  },
  columns: [
    column<KubeEvent>('Last Seen', formatLastSeen),
    column<KubeEvent>('Type', ({ type = '' }) => type),
    column<KubeEvent>('Reason', ({ reason = '' }) => reason),
    column<KubeEvent>('Object', ({ involvedObject: { kind = '', name = '' } }) =>
      [kind.toLowerCase(), name].filter((part) => part !== '').join('/'),
    ),
    wideColumn<KubeEvent>('Subobject', ({ involvedObject }) => involvedObject.fieldPath ?? ''),
    wideColumn<KubeEvent>('Source', formatEventSource),
    column<KubeEvent>('Message', ({ message = '' }) => message.trim()),
    wideColumn<KubeEvent>('First Seen', formatFirstSeen),
    wideColumn<KubeEvent>('Count', ({ series, count = 0 }) => series?.count ?? Math.max(1, count)),
    { ...NAME_COLUMN, isWide: true },
  ],
});

const INVOLVED_OBJECT_FIELDS = {
  'involvedObject.kind': 'kind',
  'involvedObject.namespace': 'namespace',
  'involvedObject.name': 'name',
  'involvedObject.uid': 'uid',
  'involvedObject.apiVersion': 'apiVersion',
  'involvedObject.resourceVersion': 'resourceVersion',
  'involvedObject.fieldPath': 'fieldPath',
} as const;

function formatFirstSeen(
  { firstTimestamp, eventTime }: KubeEvent,
  formatAge: AgeFormatter,
): string {
  return formatAge(firstTimestamp ?? eventTime);
}

function formatLastSeen(event: KubeEvent, formatAge: AgeFormatter): string {
  const last = event.series?.lastObservedTime ?? event.lastTimestamp;
  return last == null ? formatFirstSeen(event, formatAge) : formatAge(last);
}

/** For example `kubelet, node-a`. Newer clients use the `reporting*` fields instead of `source`. */
function formatEventSource({ source, reportingComponent, reportingInstance }: KubeEvent): string {
  const parts = [source?.component || reportingComponent, source?.host || reportingInstance];
  return parts.filter((part) => (part ?? '') !== '').join(', ');
}
