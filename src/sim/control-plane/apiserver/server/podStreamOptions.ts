/**
 * Reads and validates the query of pods/log, pods/exec and pods/attach (pkg/apis/core/validation,
 * ValidatePodLogOptions; registry/core/pod/strategy.go, validateContainer).
 */

import { type LogOptions, type SessionOptions, TUNNEL_HEADER } from '../../../kube/api/podStreams';
import { getQueryValues, parseBoolParam } from '../../../kube/api/requestUrl';
import { findTimeError, toRunMicros } from '../../../kube/api/time';
import type { Pod, Status, StatusCause } from '../../../kube/api/types';
import { forbiddenField } from '../kinds/fieldErrors';
import type { InFlightRequest } from '../types';
import type { ApiServerContext } from './etcdClient';
import { getIntegerError } from './requestOptions';
import { badRequestStatus, invalidStatus } from './status';

const MINIMUMS = { tailLines: 0, limitBytes: 1, sinceSeconds: 1 } as const;

export function parseLogOptions(
  { state, now }: ApiServerContext,
  { info: { query, name } }: InFlightRequest,
): LogOptions | Status {
  const sinceTime = query.sinceTime ? toRunMicros(state.epoch, query.sinceTime) : null;
  const decodingError =
    getIntegerError(query.sinceSeconds) ||
    (query.sinceTime && findTimeError(query.sinceTime)) ||
    getIntegerError(query.tailLines) ||
    getIntegerError(query.limitBytes);
  if (decodingError !== '') return badRequestStatus(decodingError);
  const numbers: Partial<Record<string, number>> = {};
  const causes: StatusCause[] = [];
  for (const [field, minimum] of Object.entries(MINIMUMS)) {
    const text = query[field];
    if (text === undefined) continue;
    const value = Number(text);
    numbers[field] = value;
    const rule = minimum === 0 ? 'greater than or equal to 0' : 'greater than 0';
    if (value < minimum && (field !== 'sinceSeconds' || sinceTime === null))
      causes.push({
        reason: 'FieldValueInvalid',
        field,
        message: `Invalid value: ${value}: must be ${rule}`,
      });
  }
  const { tailLines = null, limitBytes = null, sinceSeconds } = numbers;
  if (sinceTime !== null && sinceSeconds !== undefined)
    causes.push({
      reason: 'FieldValueForbidden',
      field: '[]',
      message: 'Forbidden: at most one of `sinceTime` or `sinceSeconds` may be specified',
    });
  if (query.stream !== undefined) causes.push(forbiddenField('stream', 'may not be specified'));
  if (causes.length > 0)
    return invalidStatus({ apiVersion: 'v1', kind: 'PodLogOptions' }, name, causes);
  return {
    kind: 'log',
    follow: parseBoolParam(query.follow) === true,
    previous: parseBoolParam(query.previous) === true,
    timestamps: parseBoolParam(query.timestamps) === true,
    since: sinceSeconds === undefined ? sinceTime : now - sinceSeconds * 1_000_000,
    tailLines,
    limitBytes,
  };
}

export function parseSessionOptions(
  kind: SessionOptions['kind'],
  { request, info: { query } }: InFlightRequest,
): SessionOptions {
  const isSet = (name: string) => parseBoolParam(query[name]) === true;
  return {
    kind,
    command: kind === 'exec' ? getQueryValues(request.path, 'command') : [],
    stdin: isSet('stdin'),
    stdout: isSet('stdout'),
    stderr: isSet('stderr'),
    tty: isSet('tty'),
    ...(request.headers?.[TUNNEL_HEADER] !== undefined && { isDelegated: true }),
  };
}

/** Returns the container that a request names, or the pod's only one. */
export function selectContainer({ metadata, spec }: Pod, requested = ''): string | Status {
  const names = [...(spec.initContainers ?? []), ...spec.containers].map(({ name }) => name);
  if (requested !== '')
    return names.includes(requested)
      ? requested
      : badRequestStatus(`container ${requested} is not valid for pod ${metadata.name}`);
  const [first, second] = spec.containers;
  return first !== undefined && second === undefined
    ? first.name
    : badRequestStatus(
        `a container name must be specified for pod ${metadata.name}, choose one of: [${names.join(' ')}]`,
      );
}
