/** The Event kind in its two API groups: conversion, validation, field selectors and columns. */

import { checkDnsSubdomain, checkPathSegment } from '../../../kube/api/nameRules';
import type { KubeEvent, KubeObject } from '../../../kube/api/types';
import { type AgeFormatter, column, NAME_COLUMN, wideColumn } from './columns';
import { validateEvent, validateEventsApiWrite } from './eventRules';
import { defineKind, type Kind } from './kind';

export const eventKind = defineKind({
  apiVersion: 'v1',
  kind: 'Event',
  resource: 'events',
  isNamespaced: true,
  shortNames: ['ev'],
  subresources: [],
  name: checkPathSegment,
  isCreatedByUpdate: true,
  prepareForCreate: (object) => object,
  prepareForUpdate: (object) => object,
  validate: (object) => validateEvent(object as KubeEvent),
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

/** The core group's field names, and those of `events.k8s.io` (pkg/apis/events/v1/conversion.go). */
const EVENTS_API_NAMES = new Map([
  ['involvedObject', 'regarding'],
  ['message', 'note'],
  ['reportingComponent', 'reportingController'],
  ['source', 'deprecatedSource'],
  ['firstTimestamp', 'deprecatedFirstTimestamp'],
  ['lastTimestamp', 'deprecatedLastTimestamp'],
  ['count', 'deprecatedCount'],
]);
const CORE_NAMES = new Map([...EVENTS_API_NAMES].map(([core, renamed]) => [renamed, core]));

/** The fields that Go writes even if they are not set. */
const ZERO_FIELDS = {
  involvedObject: {},
  source: {},
  firstTimestamp: null,
  lastTimestamp: null,
  eventTime: null,
};

const EVENTS_API_VERSION = 'events.k8s.io/v1';

/** A second view of the stored core Events, with other field names and stricter validation. */
export const eventsApiKind: Kind = {
  ...eventKind,
  apiVersion: EVENTS_API_VERSION,
  type: 'EventsEvent',
  name: checkDnsSubdomain,
  applyDefaults: (object) =>
    ({
      ...ZERO_FIELDS,
      reportingComponent: '',
      reportingInstance: '',
      ...renameFields(object, CORE_NAMES),
      apiVersion: eventKind.apiVersion,
    }) as unknown as KubeObject, // the object has its kind and metadata
  shown: (object) => {
    const fields = Object.entries(renameFields({ ...ZERO_FIELDS, ...object }, EVENTS_API_NAMES));
    const setFields = Object.fromEntries(fields.filter(([, value]) => value !== '' && value !== 0));
    return { ...setFields, apiVersion: EVENTS_API_VERSION } as unknown as KubeObject; // as above
  },
  validate: (object, before) =>
    validateEventsApiWrite(object as KubeEvent, before as KubeEvent | null),
  fields: (object) => {
    const { source: _, ...fields } = eventKind.fields(object);
    return Object.fromEntries(
      Object.entries(fields).map(([path, value]) => [
        path.replace(/^\w+/, (name) => EVENTS_API_NAMES.get(name) ?? name),
        value,
      ]),
    );
  },
};

/** True for Events of either API group. */
export function isEventKind({ prefix }: Kind): boolean {
  return prefix === eventKind.prefix;
}

function renameFields(object: object, names: ReadonlyMap<string, string>): object {
  return Object.fromEntries(
    Object.entries(object).map(([name, value]) => [names.get(name) ?? name, value]),
  );
}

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
