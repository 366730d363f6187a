/** Turns Event objects and the status of pods into rows. */

import type { Fields } from '../../../sim/base/kernel/json';
import { parseTime } from '../../../sim/kube/api/time';
import type { Pod } from '../../../sim/kube/api/types';
import { isDescribed } from './describedObjects';
import { type EventRow, toObjectName } from './eventRow';

function getText(fields: Fields, ...paths: string[]): string {
  const values = paths.map((path) =>
    path
      .split('.')
      .reduce<unknown>(
        (value, key) => (value == null ? value : Reflect.get(Object(value), key)),
        fields,
      ),
  );
  return values.find((value): value is string => typeof value === 'string' && value !== '') ?? '';
}

/** Reads an Event of `v1` or of `events.k8s.io/v1`. */
export function toEventRow(event: Fields, line: number): EventRow {
  const getObjectField = (key: string) =>
    getText(event, `involvedObject.${key}`, `regarding.${key}`);
  const age = getText(
    event,
    'series.lastObservedTime',
    'lastTimestamp',
    'deprecatedLastTimestamp',
    'eventTime',
    'metadata.creationTimestamp',
  );
  return {
    ...toObjectName(
      getObjectField('kind') || 'pod',
      getObjectField('namespace'),
      getObjectField('name'),
    ),
    line,
    // Timestamps are comparable across all Event objects.
    batch: 0,
    format: 'event',
    type: getText(event, 'type'),
    reason: getText(event, 'reason'),
    source: getText(event, 'source.component', 'reportingComponent', 'reportingController'),
    age,
    time: parseTime(age) / 1e6 || null,
    message: getText(event, 'message', 'note'),
  };
}

/** Returns no rows for a manifest, which has no status. */
export function toStatusRows(pod: Pod, line: number, described?: EventRow['absence']): EventRow[] {
  const { metadata, spec, status } = pod;
  const createRow = (reason: string, message = ''): EventRow => ({
    ...toObjectName('pod', metadata.namespace ?? '', metadata.name),
    line,
    batch: line,
    format: 'status',
    type: '',
    reason,
    source: '',
    age: '',
    time: null,
    message,
  });
  const condition = status.conditions?.find(({ type }) => type === 'PodScheduled');
  if (status.phase === undefined && condition === undefined) return [];
  if (status.phase === 'Succeeded' || status.phase === 'Failed')
    return [createRow(status.reason ?? status.phase, status.message)];
  if (!spec.nodeName) {
    const gates = spec.schedulingGates?.map(({ name }) => name).join(', ');
    if (gates) return [createRow('SchedulingGated', gates)];
    const absence = isDescribed(pod) || condition ? described : 'unseen';
    // A described pod's message was taken from its events, which are rows already.
    return condition?.status === 'False' && condition.message && !isDescribed(pod)
      ? [createRow(condition.reason ?? 'Unschedulable', condition.message)]
      : [{ ...createRow('Pending'), absence, schedulerName: spec.schedulerName }];
  }
  const containers = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  const hasState = containers.some(({ state }) => Object.keys(state ?? {}).length > 0);
  const isUnready =
    status.conditions?.some((item) => item.type === 'Ready' && item.status === 'False') ?? false;
  const waiting = containers
    .flatMap(({ state }) => state?.waiting ?? [])
    .map(({ reason = '', message }) => createRow(reason, message));
  return [
    { ...createRow('Node', spec.nodeName), absence: hasState ? undefined : 'unreported' },
    ...(status.phase === 'Running' ? [{ ...createRow('Running'), isUnready }] : []),
    ...waiting,
  ];
}
