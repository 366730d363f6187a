import { canonicalJson, isSameJson } from '../../../kernel/json';
import { timestamp } from '../../../kube/time';
import type { KubeObject, ObjectMeta, Pod, Status } from '../../../kube/types';
import { plainRange } from '../../etcd/mvcc/keys';
import { KINDS } from '../kinds';
import { type Causes, invalidValue } from '../kinds/causes';
import { fieldOf, type Kind, withField } from '../kinds/kind';
import { metadataCauses } from '../kinds/metadataRules';
import { BY_POLICY } from '../kinds/podRules';
import { TOKEN_REQUEST } from '../kinds/rbacKinds';
import type { InFlight, Reply, Verdict } from '../types';
import { mutate, mutatedBy, shownOf } from './admission/chain';
import { namespaceOf } from './admission/plugin';
import { doubtsIn, parseBody, strictText } from './bodyText';
import { decodeKind, jsonTypeOf } from './decoding';
import { deleteCollection, ending, isDryRun, isOver } from './deleting';
import { drawName, drawUid } from './draws';
import { askEtcd, REGISTRY, type ServerTurn, withVersion, writing } from './etcd';
import { applied, type Entries, ownersAfter, unconvertible, withOwners } from './fields/managers';
import { printed } from './fields/merging';
import { fieldsIn } from './fields/shapes';
import { leaseFor } from './housekeeping';
import { contentTypeOf, isApply } from './negotiation';
import { isFields, jsonPatched, mergePatched, strategicPatched } from './patching';
import { askPage, registryKey } from './reading';
import {
  alreadyExists,
  badRequest,
  conflict,
  DONE,
  forbidden,
  invalid,
  MODIFIED,
  notFound,
  REJECTED,
  refuse,
  success,
  unknownError,
} from './status';
import { bound, SCALE, scaled, scaleOf, withPhaseTime, withStatus } from './subresources';

/** Creates and changes objects: each is one transaction of etcd, repeated where somebody else was quicker. */

const PASSED: Verdict = { event: 'PASSED' };
const WAITS: Verdict = { event: 'WAITS' };

function isStatus(value: KubeObject | Status | null): value is Status {
  return value?.kind === 'Status' && value.apiVersion === 'v1';
}

/** The body as an object of its version. */
export function decodeBody(_turn: ServerTurn, given: InFlight): Verdict {
  const { info, request } = given;
  if (!['create', 'update', 'patch'].includes(info.verb)) return PASSED;
  const expected = expectedBy(given);
  const parsed =
    typeof request.body === 'string'
      ? parseBody(request.body, contentTypeOf(given).endsWith('yaml'))
      : null;
  if (typeof parsed === 'string') return refuse(badRequest(unreadable(given, expected) + parsed));
  const flight = parsed === null ? given : { ...given, parsed };
  if (info.verb === 'patch') return { event: 'PASSED', flight };
  const body = bodyOf(flight);
  if (!isFields(body))
    return refuse(
      badRequest(`the object provided is unrecognized (must be of type ${expected.kind})`),
    );
  const wrong = versionError(body, expected);
  if (wrong !== '') return refuse(badRequest(wrong));
  const read = typed(flight, expected, body);
  if (isStatus(read.object)) return refuse(read.object);
  // An eviction is a deletion that asks first whether the pod can be missed.
  const asked = info.subresource === 'eviction' ? ({ ...info, verb: 'delete' } as const) : info;
  return {
    event: 'PASSED',
    flight: { ...flight, ...read, object: read.object, sent: read.object, info: asked },
  };
}

function bodyOf({ parsed, request }: InFlight): unknown {
  return parsed === undefined ? request.body : parsed.value;
}

/** What stands before a parser's own words. */
function unreadable(flight: InFlight, { kind }: Expected): string {
  const type = contentTypeOf(flight);
  if (isApply(flight)) return 'error decoding YAML: error converting YAML to JSON: ';
  if (flight.info.verb === 'patch')
    return type.includes('strategic') ? '' : 'error decoding patch: ';
  const how = type.endsWith('yaml') ? '' : "couldn't get version/kind; json parse error: ";
  return `the object provided is unrecognized (must be of type ${kind}): ${how}`;
}

type Expected = Pick<Kind, 'apiVersion' | 'kind'>;

/** Subresources have types of their own. */
function expectedBy({ info, kind }: InFlight): Expected {
  if (info.subresource === 'scale') return SCALE;
  if (info.subresource === 'token') return TOKEN_REQUEST;
  if (info.subresource === 'binding') return { apiVersion: 'v1', kind: 'Binding' };
  if (info.subresource === 'eviction') return { apiVersion: 'policy/v1', kind: 'Eviction' };
  return kind as Kind; // routing has found it
}

/** What a body says of itself that does not fit its path; '' = nothing. */
function versionError(body: Readonly<Record<string, unknown>>, expected: Expected): string {
  const { apiVersion = expected.apiVersion, kind = expected.kind } = body;
  if (apiVersion === expected.apiVersion && kind === expected.kind) return '';
  const version = String(apiVersion).replace(/^.*\//, '');
  const cannot = `${kind} in version "${version}" cannot be handled as a ${expected.kind}`;
  if (!KINDS.some((one) => one.apiVersion === apiVersion && one.kind === kind))
    return `${cannot}: no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/api/legacyscheme/scheme.go:30"`;
  if (apiVersion !== expected.apiVersion)
    return `the API version in the data (${apiVersion}) does not match the expected API version (${expected.apiVersion})`;
  return `${cannot}: converting (v1.${kind}) to (core.${expected.kind}): unknown conversion`;
}

interface Typed {
  readonly object: KubeObject | Status;
  readonly warnings: readonly string[];
  /** Of an apply, which settles them itself. */
  readonly owners?: Entries;
}

/** Takes what its type knows; what it does not know is refused, warned of or ignored, as the client wants it. */
function typed(
  { info, warnings, parsed, request }: InFlight,
  expected: Expected,
  body: unknown,
  refusal = (why: string) => {
    const { apiVersion, kind } = expected;
    const version = apiVersion.replace(/^.*\//, '');
    return badRequest(`${kind} in version "${version}" cannot be handled as a ${kind}: ${why}`);
  },
  doubts = parsed?.doubts ?? [],
): Typed {
  const { apiVersion, kind } = expected;
  // An empty list clears the owners as an empty entry does, but would not outlive decoding.
  const isCleared = isSameJson(fieldsIn(fieldsIn(body).metadata).managedFields, []);
  const whole = isCleared ? mergePatched(body, { metadata: { managedFields: [{}] } }) : body;
  const { value, unknown, error } = decodeKind(expected, whole);
  if (error !== '') return { object: refusal(error), warnings };
  const isOneText = info.verb !== 'patch' && doubts[0]?.startsWith('duplicate');
  const said = isOneText
    ? doubtsIn(String(request.body), unknown)
    : [...doubts, ...unknown.map((path) => `unknown field "${path}"`)];
  const { fieldValidation = 'Warn' } = info.query;
  if (said.length > 0 && fieldValidation === 'Strict')
    return { object: refusal(`strict decoding error: ${strictText(said)}`), warnings };
  const read = value as KubeObject; // of that type
  const object = read.metadata === undefined ? { ...read, metadata: {} as ObjectMeta } : read;
  const isNamed = object.apiVersion === apiVersion && object.kind === kind;
  return {
    object: isNamed ? object : { ...object, apiVersion, kind },
    warnings: fieldValidation === 'Ignore' ? warnings : [...new Set([...warnings, ...said])],
  };
}

export function matchNames(_turn: ServerTurn, flight: InFlight): Verdict {
  const { object } = flight;
  const wrong = object === null ? '' : nameError(flight, object);
  return wrong === '' ? PASSED : refuse(badRequest(wrong));
}

/** An object that says another name or namespace than its path; '' = it does not. */
function nameError({ info, kind }: InFlight, { metadata }: KubeObject): string {
  const { name = '', namespace = '' } = metadata;
  if (info.subresource === 'eviction' && name !== info.name)
    return 'name in URL does not match name in Eviction object';
  if (info.name !== '' && name !== '' && name !== info.name)
    return `the name of the object (${name}) does not match the name on the URL (${info.name})`;
  return kind?.isNamespaced === true && namespace !== '' && namespace !== info.namespace
    ? 'the namespace of the provided object does not match the namespace sent on the request'
    : '';
}

/** What shall be stored: made of the request and of what is there (registry/rest/update.go, GuaranteedUpdate). */
export function intend(turn: ServerTurn, flight: InFlight): Verdict {
  const kind = flight.kind as Kind; // routing has found it
  const { info, isCurrent, request } = flight;
  if (info.verb === 'deletecollection')
    return isCurrent ? deleteCollection(turn, flight, kind) : askPage(turn, flight, kind, 0);
  const needsNamespace = kind.isNamespaced && request.method !== 'DELETE';
  if (needsNamespace && flight.namespace === null && namespaceOf(turn, flight) === null) {
    const key = `${REGISTRY}namespaces/${info.namespace}`;
    askEtcd(turn, plainRange({ key, end: '' }), 'namespace', request.id);
    return WAITS;
  }
  if (info.verb === 'create' && info.subresource === '') return create(turn, flight, kind);
  const key = registryKey(kind, info.namespace, info.name);
  // Who deletes looks at etcd first (store.go, Delete); who writes trusts the cache until it is refused.
  const cached = info.verb === 'delete' ? null : (turn.state.cache.objects.get(key) ?? null);
  const before = isCurrent || flight.paused !== null ? flight.existing : cached;
  if (before !== null) {
    const judged = { ...flight, existing: before };
    return { flight: judged, ...change(turn, judged, kind, before) };
  }
  if (!isCurrent) {
    askEtcd(turn, plainRange({ key, end: '' }), 'object', request.id);
    return WAITS;
  }
  if (isApply(flight) && info.subresource === '') return createByApply(turn, flight, kind);
  if (info.verb !== 'update' || info.subresource !== '' || !kind.isCreatedByUpdate)
    return refuse(notFound(kind, info.name));
  // Who names a uid means an object that has gone, and no new one.
  const wanted = flight.sent as KubeObject; // decoded before
  const nobody = { ...wanted, metadata: { ...wanted.metadata, uid: '' } };
  const stale = wanted.metadata.uid ? versionRefusal(kind, flight, wanted, nobody) : null;
  return stale === null ? create(turn, flight, kind) : refuse(stale);
}

function createByApply(turn: ServerTurn, flight: InFlight, kind: Kind): Verdict {
  const { object, warnings, owners } = appliedTo(turn, flight, null, null);
  if (isStatus(object)) return refuse(object);
  const { name } = flight.info;
  const { uid } = object.metadata;
  const gone = `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`;
  if (uid) return refuse(conflict(kind, name, gone));
  const wrong = object.metadata.name
    ? nameError(flight, object)
    : `the name of the object (${name} based on URL) was undeterminable: name must be provided`;
  if (wrong !== '') return refuse(badRequest(wrong));
  return create(turn, { ...flight, sent: object, warnings }, kind, owners);
}

/** Names that were drawn are drawn again so often (store.go, maxNameGenerationCreateAttempts). */
const DRAWN_MOST = 8;

function create(turn: ServerTurn, flight: InFlight, kind: Kind, owners?: Entries): Verdict {
  const { info, existing, tries } = flight;
  const given = flight.sent?.metadata;
  const [generateName, name] = [given?.generateName ?? '', given?.name ?? info.name];
  const isDrawn = name === '' && generateName !== '';
  if (existing !== null && (!isDrawn || tries >= DRAWN_MOST)) {
    const refused = alreadyExists(kind, existing.metadata.name);
    const isEnding = existing.metadata.deletionTimestamp !== undefined;
    const prefix = isEnding ? 'object is being deleted: ' : '';
    // Another try would find the same.
    return refuse({ ...refused, message: `${prefix}${refused.message}` });
  }
  const body = flight.sent as KubeObject; // decoded before
  // Plugins that mutate see neither a drawn name nor a uid (endpoints/handlers/create.go).
  const own = {
    ...(isDrawn && { name: drawName(turn, generateName) }),
    uid: drawUid(turn),
    creationTimestamp: timestamp(turn.state.epoch, turn.now),
    resourceVersion: '',
    ...(kind.renewed !== null && { generation: 1 }),
  };
  const { deletionTimestamp, deletionGracePeriodSeconds, namespace: _, ...wanted } = body.metadata;
  const metadata = { ...wanted, name, ...(kind.isNamespaced && { namespace: info.namespace }) };
  const asked = admitted(turn, { ...flight, existing: null }, { ...body, metadata }, null, owners);
  if ('event' in asked) return asked;
  const named = { ...asked.object, metadata: { ...asked.object.metadata, ...own } };
  // Some defaults are made of the name.
  return prepared(
    asked,
    kind.created(isDrawn && !kind.isNamespaced ? kind.defaulted(named) : named),
  );
}

/** What defaults and mutating admission make of what was asked for. */
function admitted(
  turn: ServerTurn,
  from: InFlight,
  asked: KubeObject,
  before: KubeObject | null,
  settled?: Entries,
) {
  const { kind, info, paused } = from;
  const object =
    info.subresource === ''
      ? (kind as Kind).defaulted(asked, turn.state.release)
      : (info.subresource === 'status' && kind?.statusDefaulted?.(asked)) || asked;
  const mutations = [{ by: 'request', object: asked }];
  const flight = paused === null ? mutatedBy({ ...from, mutations }, 'defaults', object) : from;
  const result = mutate(turn, flight, { object, before });
  if ('event' in result) return result;
  // A writer owns his defaults, in his version, but nothing that admission adds.
  const wanted = object === asked ? asked : (kind?.shown?.(object) ?? object);
  const owners =
    settled ?? ownersAfter(turn, from, { before: from.existing, live: before, wanted });
  return { flight: result.flight, object: result.object ?? object, owners };
}

/** The kind's own rules have had the last word. */
function prepared(
  { flight, owners }: { flight: InFlight; owners: Entries },
  made: KubeObject,
): Verdict {
  const object = withOwners(made, owners, flight.existing);
  return { event: 'PASSED', flight: { ...mutatedBy(flight, 'strategy', made), object } };
}

function change(turn: ServerTurn, from: InFlight, kind: Kind, before: KubeObject): Verdict {
  const { info } = from;
  if (info.verb === 'delete') {
    const asked = mutate(turn, from, shownOf(from));
    if ('event' in asked) return asked;
    const ended = ending(turn, from, kind, before);
    return isStatus(ended)
      ? refuse(ended)
      : { event: 'PASSED', flight: { ...asked.flight, object: ended } };
  }
  const wished = wish(turn, from, kind, before);
  if ('event' in wished) return wished;
  const { object: wanted, flight } = wished;
  if (isStatus(wanted)) return { ...refuse(wanted), flight };
  const stale = versionRefusal(kind, flight, wanted, before);
  if (stale !== null) return { ...refuse(stale), flight };
  const asked = { ...wanted, metadata: metadataOf(wanted.metadata, before.metadata) };
  const object = endpointOf(turn, flight, kind, asked, before);
  const isRenewed = info.subresource !== 'status' && info.subresource !== 'binding';
  const { generation = 0 } = before.metadata;
  const counted =
    isRenewed && kind.renewed?.(object, before) === true
      ? { ...object, metadata: { ...object.metadata, generation: generation + 1 } }
      : object;
  return prepared(wished, counted);
}

/** What of a change its endpoint may write. */
function endpointOf(
  turn: ServerTurn,
  { info }: InFlight,
  kind: Kind,
  asked: KubeObject,
  before: KubeObject,
): KubeObject {
  switch (info.subresource) {
    case 'status':
      return withPhaseTime(turn, withStatus(kind, asked, before), before);
    case 'binding':
    case 'scale':
      return asked;
    case 'finalize':
      return withField(before, 'spec', fieldOf(asked, 'spec'));
    default:
      return kind.updated(asked, before);
  }
}

/** What only the server writes stays. Metadata that says the same is the same object. */
function metadataOf(wanted: ObjectMeta, before: ObjectMeta): ObjectMeta {
  const {
    generation,
    deletionTimestamp,
    deletionGracePeriodSeconds,
    namespace: _,
    ...rest
  } = wanted;
  const { name, namespace, uid, creationTimestamp, resourceVersion } = before;
  const metadata: ObjectMeta = {
    ...withoutEmpty(rest),
    name,
    ...(namespace !== undefined && { namespace }),
    uid,
    creationTimestamp,
    resourceVersion,
    ...(before.generation !== undefined && { generation: before.generation }),
    ...(before.deletionTimestamp !== undefined && { deletionTimestamp: before.deletionTimestamp }),
    ...(before.deletionGracePeriodSeconds !== undefined && {
      deletionGracePeriodSeconds: before.deletionGracePeriodSeconds,
    }),
  };
  return isSameJson(metadata, before) ? before : metadata;
}

const LISTS = ['annotations', 'finalizers', 'labels', 'ownerReferences'] as const;

/** What has lost its last entry is not there any more: Go writes no empty maps and lists. */
function withoutEmpty<M extends Pick<ObjectMeta, (typeof LISTS)[number]>>(metadata: M): M {
  const empty = LISTS.filter((name) => Object.keys(metadata[name] ?? { some: '' }).length === 0);
  if (empty.length === 0) return metadata;
  const rest = { ...metadata };
  for (const name of empty) delete rest[name];
  return rest;
}

/** Whoever says which version or which object he means is held to it; null = it is this one. */
function versionRefusal(
  kind: Kind,
  { info }: InFlight,
  wanted: KubeObject,
  { metadata }: KubeObject,
): Status | null {
  const { resourceVersion = '', uid = '' } = wanted.metadata;
  const { name } = metadata;
  if (uid !== '' && uid !== metadata.uid) {
    // A patch has no preconditions: it is told that it would change the uid.
    if (info.verb === 'patch')
      return invalid(kind, name, [invalidValue('metadata.uid', uid, 'field is immutable')]);
    const key = registryKey(kind, info.namespace, info.name);
    const why = `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${metadata.uid}`;
    return conflict(
      kind,
      name,
      `StorageError: invalid object, Code: 4, Key: ${key}, ResourceVersion: 0, AdditionalErrorMsg: ${why}`,
    );
  }
  if (resourceVersion !== '' && resourceVersion !== '0')
    return resourceVersion === metadata.resourceVersion ? null : conflict(kind, name, MODIFIED);
  const needsVersion = info.subresource === '' || (info.subresource === 'status' && kind.custom);
  if (kind.isUnconditional || !needsVersion) return null;
  const field = 'metadata.resourceVersion';
  // Here the server names the resource, not the kind.
  return invalid({ ...kind, kind: kind.resource }, name, [
    invalidValue(field, 0, 'must be specified for an update'),
  ]);
}

/** The whole object as its writer wants it, once mutating admission has seen what the endpoint takes. */
function wish(turn: ServerTurn, flight: InFlight, kind: Kind, before: KubeObject) {
  const { info, sent } = flight;
  const isScale = info.subresource === 'scale';
  const isBinding = info.subresource === 'binding';
  const shown = isScale ? scaleOf(before, kind) : (kind.shown?.(before) ?? before);
  const { object, warnings, owners }: Typed = isApply(flight)
    ? appliedTo(turn, flight, before, shown)
    : info.verb === 'patch'
      ? patched(flight, isScale ? SCALE : kind, shown)
      : { object: sent as KubeObject, warnings: flight.warnings }; // decoded before
  if (isStatus(object)) return refuse(object);
  const wrong = nameError(flight, object);
  if (wrong !== '') return refuse(badRequest(wrong));
  // Nobody owns what a binding writes.
  const settled = isBinding ? (before.metadata.managedFields ?? []) : owners;
  const asked = admitted(turn, { ...flight, warnings }, object, isBinding ? null : shown, settled);
  if ('event' in asked) return asked;
  if (isBinding) return { ...asked, object: bound(turn, flight, before as Pod) };
  return isScale ? { ...asked, object: scaled(asked.object, before, kind) } : asked;
}

function appliedTo(
  turn: ServerTurn,
  flight: InFlight,
  before: KubeObject | null,
  live: KubeObject | null,
): Typed {
  const { warnings, parsed, info } = flight;
  const wanted = bodyOf(flight) ?? {};
  const refused = (why: string): Typed => ({ object: badRequest(why), warnings });
  if (!isFields(wanted))
    return refused(
      `error decoding YAML: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${Array.isArray(wanted) ? 'array' : typeof wanted} into Go value of type map[string]interface {}`,
    );
  const result = applied(turn, flight, { before, live, wanted });
  if (!('owners' in result)) return { object: result, warnings };
  if (parsed?.doubts.length && info.query.fieldValidation === 'Strict')
    return refused(
      `error strict decoding YAML: error converting YAML to JSON: ${strictText(parsed.doubts)}`,
    );
  const { value, owners } = result;
  const refusal = (why: string) => unconvertible(value, ofConverter(why));
  const expected = expectedBy(flight);
  const read = typed(flight, expected, value, refusal);
  if (expected !== flight.kind || !flight.kind.custom || isStatus(read.object))
    return { ...read, owners };
  // A custom object is not pruned on this way: a null stays, and validation will refuse it.
  return { ...read, object: { ...(value as KubeObject), metadata: read.object.metadata }, owners };
}

/** What is merged as maps is converted and not decoded, which has other words for a number (runtime/converter.go). */
function ofConverter(why: string): string {
  const [, digits, type] =
    /^json: cannot unmarshal number (\S+ )?into .* of type (string|int\d+)$/.exec(why) ?? [];
  return type === undefined ? why : `cannot convert ${digits ? 'float64' : 'int64'} to ${type}`;
}

/** endpoints/handlers/patch.go. */
function patched(flight: InFlight, expected: Expected, before: KubeObject): Typed {
  const body = bodyOf(flight);
  const type = contentTypeOf(flight);
  const refused = (object: Status): Typed => ({ object, warnings: flight.warnings });
  const wrong = (shown: string, why: string) =>
    invalid({ apiVersion: '', kind: '' }, '', [invalidValue('patch', shown, why)]);
  const decoded = (value: unknown, doubts?: readonly string[]) =>
    typed(flight, expected, value, (why) => wrong(canonicalJson(value), why), doubts);
  if (type === 'application/json-patch+json') {
    const unread = (value: unknown, go: string) =>
      refused(
        badRequest(
          `error decoding patch: json: cannot unmarshal ${jsonTypeOf(value)} into Go value of type ${go}`,
        ),
      );
    if (!Array.isArray(body)) return unread(body, '[]handlers.jsonPatchOp');
    const odd = body.find((one) => !isFields(one));
    if (odd !== undefined)
      return odd === null ? refused(REJECTED) : unread(odd, 'handlers.jsonPatchOp');
    const { value, error } = jsonPatched(before, body);
    if (error !== '') return refused(REJECTED);
    const unknown = body.flatMap((one, i) =>
      Object.keys(fieldsIn(one))
        .filter((name) => !['op', 'path', 'from', 'value'].includes(name))
        .map((name) => `unknown field "[${i}].${name}"`),
    );
    const doubts = [...(flight.parsed?.doubts ?? []), ...unknown].map((one) => `json patch ${one}`);
    return decoded(value, doubts);
  }
  if (!isFields(body)) return refused(badRequest('error decoding patch: json: cannot unmarshal'));
  if (type === 'application/merge-patch+json') return decoded(mergePatched(before, body));
  const { value, error } = strategicPatched(expected.kind, before, body);
  if (error !== '') return refused(unknownError(error));
  return typed(flight, expected, value, (why) => wrong(printed(body), ofConverter(why)));
}

export function validate(turn: ServerTurn, flight: InFlight): Verdict {
  const { object, existing, info, kind: found } = flight;
  const kind = found as Kind; // routing has found it
  if (object === null || info.verb === 'delete' || (info.subresource === 'status' && !kind.custom))
    return PASSED;
  if (existing === null && kind.custom?.isEnding)
    return refuse(
      forbidden(
        kind,
        object.metadata.name,
        'create not allowed while custom resource definition is terminating',
      ),
    );
  const causes: Causes = [
    ...metadataCauses(
      object,
      existing,
      kind.name,
      kind.custom !== null || kind.type === 'CustomResourceDefinition',
    ),
    ...(info.subresource === 'binding' ? [] : kind.refused(object, existing)),
  ].filter(
    ({ message }) => !(turn.state.options['allow-privileged'] && message?.endsWith(BY_POLICY)),
  );
  if (causes.length > 0) return refuse(invalid(kind, object.metadata.name, causes));
  const warnings = [...new Set([...flight.warnings, ...kind.warned(object, existing)])];
  return { event: 'PASSED', flight: { ...flight, warnings } };
}

export function store(turn: ServerTurn, flight: InFlight): Verdict {
  const { object, existing, request, info } = flight;
  const kind = flight.kind as Kind; // routing has found it
  const isNew = existing === null;
  const resourceVersion = flight.sent?.metadata.resourceVersion ?? '';
  if (info.verb === 'create' && isNew && resourceVersion !== '' && resourceVersion !== '0')
    return refuse(unknownError('resourceVersion should not be set on objects to be created'));
  // Nothing to change: nothing is written, and no revision is spent.
  if (!isNew && object !== null && isSameJson(object, existing) && !isOver(object))
    return { event: 'ANSWERED', reply: { code: 200, body: answerOf(flight, existing) } };
  if (isDryRun(flight)) return { event: 'ANSWERED', reply: told(flight, object ?? existing) };
  const lease = kind.type === 'Event' && object !== null ? leaseFor(turn) : 0;
  if (lease === null) return WAITS;
  const { name, namespace = '' } = (object ?? existing)?.metadata ?? {};
  const key = registryKey(kind, namespace, name ?? '');
  const revision = Number(existing?.metadata.resourceVersion ?? 0);
  // A pod that nobody has to wait for is marked first, and goes with the next write.
  const goes = object === null || (info.verb !== 'delete' && isOver(object));
  askEtcd(turn, writing(key, goes ? null : object, revision, lease), 'write', request.id);
  return WAITS;
}

/** The transaction has succeeded: what the client hears, or what is still to be done. */
export function conclude(_turn: ServerTurn, flight: InFlight, revision: number): Reply | InFlight {
  const { object, existing, info } = flight;
  const stored = withVersion((object ?? existing) as KubeObject, revision); // one of them was written
  if (info.verb === 'delete' && object !== null && isOver(object))
    return { ...flight, object: null, existing: stored, isCurrent: true };
  return told(flight, stored);
}

function told(flight: InFlight, object: KubeObject | null): Reply {
  const { info, existing } = flight;
  const kind = flight.kind as Kind; // routing has found it
  const stored = object as KubeObject; // there is one to tell of
  const { name, uid } = stored.metadata;
  if (info.subresource === 'binding' || info.subresource === 'eviction')
    return { code: 201, body: DONE };
  if (info.verb === 'delete' && flight.object === null && !kind.returnsDeleted)
    return { code: 200, body: success(kind, name, uid) };
  const isNew = existing === null;
  return { code: isNew ? 201 : 200, body: answerOf(flight, stored) };
}

function answerOf({ info, kind }: InFlight, object: KubeObject): KubeObject {
  if (info.subresource === 'scale') return scaleOf(object, kind);
  const { resourceVersion, ...metadata } = object.metadata;
  // What was only tried has no version, and Go writes no empty text.
  return resourceVersion === '' ? ({ ...object, metadata } as KubeObject) : object;
}
