/**
 * Validation of Events (pkg/apis/core/validation/events.go). In both API groups, most errors use
 * the names of the internal type.
 */

import { isSameJson } from '../../../base/kernel/json';
import { checkQualifiedName } from '../../../kube/api/nameRules';
import type { KubeEvent } from '../../../kube/api/types';
import { errorsIf, type FieldErrors, invalidValue, NO_ERRORS, required } from './fieldErrors';
import { toInternal } from './goValues';
import { getField } from './kind';
import { validateWith } from './metadataRules';

const MAX_FIELD_BYTES = 128;
const MAX_NOTE_BYTES = 1024;

/** The rules of both API groups (legacyValidateEvent). Errors name one field as its group does. */
export function validateEvent(event: KubeEvent, reporterField = 'reportingComponent'): FieldErrors {
  const { involvedObject, metadata, eventTime, reportingComponent = '' } = event;
  const { namespace = '' } = involvedObject ?? {};
  if (!eventTime && metadata.namespace === (namespace || 'default')) return NO_ERRORS;
  const mismatch = invalidValue(
    'involvedObject.namespace',
    namespace,
    'does not match event.namespace',
  );
  if (!eventTime) return [mismatch];
  return [
    ...errorsIf(
      namespace === '' && metadata.namespace !== 'default' && metadata.namespace !== 'kube-system',
      mismatch,
    ),
    ...errorsIf(reportingComponent === '', required(reporterField)),
    ...validateWith(reporterField, reportingComponent, checkQualifiedName),
    ...(['reportingInstance', 'action', 'reason'] as const).flatMap((field) => [
      ...errorsIf(!event[field], required(field)),
      ...validateLength(field, event[field], MAX_FIELD_BYTES),
    ]),
    ...validateLength('message', event.message, MAX_NOTE_BYTES),
  ];
}

function validateLength(field: string, text: string | undefined, max: number): FieldErrors {
  return errorsIf(
    (text ?? '').length > max,
    invalidValue(field, '', `can have at most ${max} characters`),
  );
}

/** The rules of a write through `events.k8s.io/v1`. `before` is null on create. */
export function validateEventsApiWrite(event: KubeEvent, before: KubeEvent | null): FieldErrors {
  return [
    ...validateEvent(event, 'reportingController'),
    ...(isSameJson(event.series, before?.series) ? [] : validateSeries(event)),
    ...(before === null ? validateNewEvent(event) : validateUnchanged(event, before)),
  ];
}

function validateSeries({ series }: KubeEvent): FieldErrors {
  if (series === undefined) return [];
  return [
    ...errorsIf(series.count < 2, invalidValue('series.count', '', 'should be at least 2')),
    ...errorsIf(!series.lastObservedTime, required('series.lastObservedTime')),
  ];
}

function validateNewEvent(event: KubeEvent): FieldErrors {
  const { eventTime, type = '', firstTimestamp, lastTimestamp, count, source } = event;
  const oldFields = {
    firstTimestamp,
    lastTimestamp,
    count,
    source: source?.component || source?.host,
  };
  return [
    ...errorsIf(!eventTime, required('eventTime')),
    ...errorsIf(
      type !== 'Normal' && type !== 'Warning',
      invalidValue('type', '', `has invalid value: ${type}`),
    ),
    ...Object.entries(oldFields).flatMap(([field, value]) =>
      errorsIf(value, invalidValue(field, '', 'needs to be unset')),
    ),
  ];
}

/** Everything but the series and the metadata, each with Go's zero value. */
const IMMUTABLE_FIELDS = [
  ['involvedObject', {}],
  ['reason', ''],
  ['message', ''],
  ['source', {}],
  ['firstTimestamp', null],
  ['lastTimestamp', null],
  ['count', 0],
  // Upstream checks the reason twice.
  ['reason', ''],
  ['type', ''],
  ['eventTime', null],
  ['action', ''],
  ['related', null],
  ['reportingComponent', ''],
  ['reportingInstance', ''],
] as const;

function validateUnchanged(event: KubeEvent, before: KubeEvent): FieldErrors {
  return IMMUTABLE_FIELDS.flatMap(([field, zero]) => {
    const value = getField(event, field) ?? zero;
    return errorsIf(
      !isSameJson(value, getField(before, field) ?? zero),
      invalidValue(
        field.replace('Component', 'Controller'),
        /^(involvedObject|related)$/.test(field) ? toInternal('ObjectReference', value) : value,
        'field is immutable',
      ),
    );
  });
}
