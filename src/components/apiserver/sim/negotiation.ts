import type { Status, StatusCause } from '../../../kube/types';
import { forbiddenField, invalidValue, required, unsupported } from '../kinds/causes';
import type { InFlight } from '../types';
import { isFields } from './patching';
import { failure, invalid } from './status';

/** Formats and options of a request: what a client may send, and what it wants back (endpoints/handlers/negotiation). */

const MERGE_TYPES = [
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
];
const APPLY = 'application/apply-patch+yaml';
const BODY_TYPES = ['application/json', 'application/yaml', 'application/vnd.kubernetes.protobuf'];
const ANSWERS = [
  ...BODY_TYPES,
  'application/json;stream=watch',
  'application/vnd.kubernetes.protobuf;stream=watch',
];

/** The type of a body without its parameters; absent = JSON, and for a patch a merge patch. */
export function contentTypeOf({ request, info }: Pick<InFlight, 'request' | 'info'>): string {
  const given = request.headers?.['content-type'];
  if (given !== undefined) return (given.split(';')[0] ?? '').trim();
  return info.verb === 'patch' ? 'application/merge-patch+json' : 'application/json';
}

export function isApply(flight: Pick<InFlight, 'request' | 'info'>): boolean {
  return flight.info.verb === 'patch' && contentTypeOf(flight) === APPLY;
}

/** null = both sides understand each other. */
export function negotiate(flight: InFlight): Status | null {
  const { request, info } = flight;
  const accept = request.headers?.accept ?? '*/*';
  const wanted = accept.split(',').map((one) => (one.split(';')[0] ?? '').trim());
  if (!wanted.some((one) => one === '*/*' || one === 'application/*' || BODY_TYPES.includes(one)))
    return failure(
      406,
      'NotAcceptable',
      `406: Not Acceptable\n\nAvailable representations: ${ANSWERS.join(', ')}`,
      {},
    );
  const type = contentTypeOf(flight);
  if (info.verb === 'patch') {
    // Only Go types say how their lists are merged.
    if (flight.kind?.custom && type.includes('strategic'))
      return unsupportedType(
        `the body of the request was in an unknown format - accepted media types include: ${[...MERGE_TYPES.slice(0, 2), APPLY].join(', ')}`,
      );
    if (type === APPLY) return null;
    return MERGE_TYPES.includes(type) ? null : unsupportedType('415: Unsupported Media Type');
  }
  const hasBody = info.verb === 'create' || info.verb === 'update';
  return !hasBody || BODY_TYPES.includes(type)
    ? null
    : unsupportedType(
        `the body of the request was in an unknown format - accepted media types include: ${BODY_TYPES.join(', ')}`,
      );
}

function unsupportedType(message: string): Status {
  return failure(415, 'UnsupportedMediaType', message, {});
}

const OPTIONS: Readonly<Record<string, string>> = {
  create: 'CreateOptions',
  update: 'UpdateOptions',
  patch: 'PatchOptions',
  delete: 'DeleteOptions',
  deletecollection: 'DeleteOptions',
  list: 'ListOptions',
  watch: 'ListOptions',
};

/** What is wrong with the query (meta/v1/validation, meta/internalversion/validation). */
export function checkOptions(flight: InFlight): Status | null {
  const { verb, query } = flight.info;
  const kind = OPTIONS[verb];
  if (kind === undefined) return null;
  const causes = ['create', 'update', 'patch'].includes(verb) ? managerCauses(flight) : [];
  const { body } = flight.request;
  const told = kind === 'DeleteOptions' && isFields(body) ? body.dryRun : undefined;
  const dryRun = Array.isArray(told) ? told : [query.dryRun ?? 'All'];
  if (kind !== 'ListOptions' && dryRun.some((one) => one !== 'All'))
    causes.push(unsupported('dryRun', dryRun, ['All']));
  const validation = query.fieldValidation ?? '';
  if (!['', 'Ignore', 'Warn', 'Strict'].includes(validation))
    causes.push(unsupported('fieldValidation', validation, ['', 'Ignore', 'Strict', 'Warn']));
  if (verb === 'watch') causes.push(...watchCauses(query));
  if (verb === 'list') causes.push(...listCauses(query));
  return causes.length === 0 ? null : invalid({ apiVersion: 'meta.k8s.io/v1', kind }, '', causes);
}

function managerCauses(flight: InFlight): StatusCause[] {
  const { fieldManager: name = '', force } = flight.info.query;
  const causes: StatusCause[] = [];
  if (isApply(flight)) {
    if (name === '') causes.push(required('fieldManager', 'is required for apply patch'));
  } else if (force !== undefined && flight.info.verb === 'patch')
    causes.push(forbiddenField('force', 'may not be specified for non-apply patch'));
  if (name === '') return causes;
  if (name.length > 128)
    causes.push({
      reason: 'FieldValueTooLong',
      message: 'Too long: may not be more than 128 bytes',
      field: 'fieldManager',
    });
  for (const { 0: letter, index } of name.matchAll(/\p{C}/gu)) {
    const code = letter.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0');
    causes.push(
      invalidValue('fieldManager', name, `invalid character U+${code} (at position ${index})`),
    );
  }
  return causes;
}

type Query = InFlight['info']['query'];
const MATCH = 'resourceVersionMatch';
const NEWER = 'NotOlderThan';

function watchCauses({
  resourceVersionMatch: match = '',
  sendInitialEvents,
}: Query): StatusCause[] {
  const causes: StatusCause[] = [];
  if (sendInitialEvents !== undefined && match !== NEWER)
    causes.push(forbiddenField(MATCH, `sendInitialEvents requires setting ${MATCH} to ${NEWER}`));
  if (match !== '' && sendInitialEvents === undefined)
    causes.push(
      forbiddenField(MATCH, `${MATCH} is forbidden for watch unless sendInitialEvents is provided`),
    );
  if (match !== '' && match !== NEWER) causes.push(unsupported(MATCH, match, [NEWER]));
  return causes;
}

function listCauses(query: Query): StatusCause[] {
  const { resourceVersionMatch: match = '', resourceVersion = '', sendInitialEvents } = query;
  const causes: StatusCause[] = [];
  if (match !== '' && resourceVersion === '')
    causes.push(forbiddenField(MATCH, `${MATCH} is forbidden unless resourceVersion is provided`));
  if (match !== '' && query.continue !== undefined)
    causes.push(forbiddenField(MATCH, `${MATCH} is forbidden when continue is provided`));
  if (match !== '' && match !== 'Exact' && match !== NEWER)
    causes.push(unsupported(MATCH, match, ['Exact', NEWER, '']));
  if (match === 'Exact' && resourceVersion === '0')
    causes.push(forbiddenField(MATCH, `${MATCH} "exact" is forbidden for resourceVersion "0"`));
  if (sendInitialEvents !== undefined)
    causes.push(forbiddenField('sendInitialEvents', 'sendInitialEvents is forbidden for list'));
  return causes;
}
