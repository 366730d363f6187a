/**
 * Review kinds and token requests, which are returned with a status and never stored
 * (pkg/registry/auth*).
 *
 * Simplified: Reviews skip admission, and a TokenRequest passes only validating admission.
 */

import { aggregateErrors } from '../../../base/text/goFormat';
import { signToken, TOKEN_ISSUER, type TokenClaims } from '../../../kube/api/accountTokens';
import { generateUid } from '../../../kube/api/generatedNames';
import { checkLabelValue, checkQualifiedName } from '../../../kube/api/nameRules';
import { formatTimestamp } from '../../../kube/api/time';
import type { KubeObject, Pod, Requirement } from '../../../kube/api/types';
import { runValidatingAdmission } from '../admission/chain';
import { secretKind, serviceAccountKind } from '../kinds/configKinds';
import {
  errorsIf,
  type FieldErrors,
  invalidValue,
  NO_ERRORS,
  required,
  validateEach,
} from '../kinds/fieldErrors';
import type { Kind } from '../kinds/kind';
import { validateWith } from '../kinds/metadataRules';
import { nodeKind } from '../kinds/nodeKind';
import { validateValueCount } from '../kinds/placementRules';
import { podKind } from '../kinds/podKind';
import { TOKEN_REQUEST } from '../kinds/rbacKinds';
import { updateManagedFields, withManagedFields } from '../managed-fields/fieldManager';
import type { ApiServerContext } from '../server/etcdClient';
import { getRegistryKey } from '../server/reading';
import { PASSED } from '../server/stageResults';
import {
  badRequestStatus,
  conflictStatus,
  invalidStatus,
  notFoundStatus,
  rejectWith,
} from '../server/status';
import { toGoEncoding } from '../server/typedWalk';
import { updateRequest } from '../server/updates';
import type {
  AuthorizerAttributes,
  InFlightRequest,
  RequestStage,
  StageResult,
  UserInfo,
} from '../types';
import { authenticateToken, createServiceAccountUser } from './authentication';
import { getDecisionReason, isGranted, runAuthorizers } from './authorization';
import { getNodeNameFromUser } from './nodeAuthorizer';
import { EMPTY_ATTRIBUTES, getUserRules } from './rbacAuthorizer';

type StageHandler = (ctx: ApiServerContext, inFlight: InFlightRequest) => StageResult;

const REVIEW_STAGE_HANDLERS: Partial<Record<RequestStage, StageHandler>> = {
  naming: (_ctx, { info, object }) =>
    info.namespace === '' || (object?.metadata.namespace || info.namespace) === info.namespace
      ? PASSED
      : rejectWith(
          badRequestStatus(
            'the namespace of the provided object does not match the namespace sent on the request',
          ),
        ),
  mutation: prepareReview,
  validation: (ctx, inFlight) =>
    inFlight.info.subresource === 'token'
      ? checkTokenRequest(ctx, inFlight)
      : checkReview(inFlight),
  admission: (ctx, inFlight) =>
    inFlight.info.subresource === 'token' ? runValidatingAdmission(ctx, inFlight) : PASSED,
  storage: evaluateReview,
};

/**
 * Returns the stage's handler for a review or token request; undefined = use the normal handler.
 */
export function getReviewStageHandler({
  kind,
  info,
  stage,
}: InFlightRequest): StageHandler | undefined {
  return kind?.isQuestion || info.subresource === 'token'
    ? REVIEW_STAGE_HANDLERS[stage]
    : undefined;
}

interface ReviewSelector {
  readonly rawSelector?: string;
  readonly requirements?: readonly Requirement[];
}

/** The fields of all review types. Decoding has left only those of the request's type. */
interface ReviewSpec {
  readonly user?: string;
  readonly groups?: readonly string[];
  readonly resourceAttributes?: Partial<Omit<AuthorizerAttributes, 'fieldSelector'>> & {
    readonly fieldSelector?: ReviewSelector;
    readonly labelSelector?: ReviewSelector;
  };
  readonly nonResourceAttributes?: { readonly path?: string; readonly verb?: string };
  readonly namespace?: string;
  readonly token?: string;
  readonly audiences?: readonly string[];
  readonly expirationSeconds?: number;
  readonly boundObjectRef?: Partial<Record<'apiVersion' | 'kind' | 'name' | 'uid', string>>;
}

function getReviewObject({ object }: InFlightRequest): KubeObject & { readonly spec: ReviewSpec } {
  return { spec: {}, ...(object as KubeObject) }; // set by the decoding stage
}

/** Like every create, a review loses the server's own metadata and gets a manager (create.go). */
function prepareReview(ctx: ApiServerContext, inFlight: InFlightRequest): StageResult {
  const { object: sent, info } = inFlight;
  if (sent === null) return PASSED;
  const kept = Object.entries(sent.metadata).filter(([name]) => !SERVER_METADATA.has(name));
  const metadata = {
    ...Object.fromEntries(kept),
    ...(info.namespace && { namespace: info.namespace }),
  };
  const object = { ...sent, metadata } as KubeObject;
  const defaults = { expirationSeconds: TOKEN_LIFETIME_SECONDS.default };
  const { spec } = getReviewObject(inFlight);
  const wanted =
    info.subresource === 'token' ? { ...object, spec: { ...defaults, ...spec } } : object;
  const owners = updateManagedFields(ctx, inFlight, { before: null, live: null, wanted });
  const flight = updateRequest(inFlight, { object: withManagedFields(object, owners, null) });
  return { event: 'PASSED', flight };
}

const SERVER_METADATA = new Set([
  'creationTimestamp',
  'deletionGracePeriodSeconds',
  'deletionTimestamp',
  'namespace',
  'selfLink',
  'uid',
]);

function checkReview(inFlight: InFlightRequest): StageResult {
  const { apiVersion, kind, spec } = getReviewObject(inFlight);
  if (kind === 'TokenReview' && !spec.token)
    return rejectWith(badRequestStatus('token is required for TokenReview in authentication'));
  if (kind === 'SelfSubjectRulesReview' && !spec.namespace)
    return rejectWith(badRequestStatus('no namespace on request'));
  const causes = kind.endsWith('AccessReview') ? validateAccessReview(inFlight) : [];
  // The real server omits the kind's name in this message.
  return causes.length === 0
    ? PASSED
    : rejectWith(invalidStatus({ apiVersion, kind: '' }, '', causes));
}

function validateAccessReview(inFlight: InFlightRequest): FieldErrors {
  const { kind, metadata, spec } = getReviewObject(inFlight);
  const { resourceAttributes: resource, nonResourceAttributes: nonResource } = spec;
  const { namespace: _, creationTimestamp: __, managedFields, ...otherMetadata } = metadata;
  const isLocal = kind.startsWith('Local');
  const goStruct = { Path: nonResource?.path ?? '', Verb: nonResource?.verb ?? '' };
  const resourceNamespace = resource?.namespace ?? '';
  return [
    resource &&
      nonResource &&
      invalidValue(
        'spec.nonResourceAttributes',
        goStruct,
        'cannot be specified in combination with resourceAttributes',
      ),
    !resource &&
      !nonResource &&
      invalidValue(
        'spec.resourceAttributes',
        null,
        'exactly one of nonResourceAttributes or resourceAttributes must be specified',
      ),
    !kind.startsWith('Self') &&
      !spec.user &&
      !spec.groups?.length &&
      invalidValue('spec.user', '', 'at least one of user or group must be specified'),
    validateSelector(spec, 'fieldSelector'),
    validateSelector(spec, 'labelSelector'),
    Object.values(otherMetadata).some(Boolean) &&
      invalidValue(
        'metadata',
        toGoEncoding('ObjectMeta', metadata),
        `must be empty${isLocal ? ' except for namespace' : ''}`,
      ),
    isLocal &&
      resource &&
      resourceNamespace !== inFlight.info.namespace &&
      invalidValue(
        'spec.resourceAttributes.namespace',
        resourceNamespace,
        'must match metadata.namespace',
      ),
    isLocal &&
      nonResource &&
      invalidValue('spec.nonResourceAttributes', goStruct, 'disallowed on this kind of request'),
  ].flatMap((cause) => cause || []);
}

/** Unknown operators are allowed, because a newer client may send them. */
function validateSelector(spec: ReviewSpec, name: 'fieldSelector' | 'labelSelector'): FieldErrors {
  const selector = spec.resourceAttributes?.[name];
  if (selector === undefined) return NO_ERRORS;
  const { rawSelector, requirements = [] } = selector;
  const field = `spec.resourceAttributes.${name}`;
  return [
    ...errorsIf(
      rawSelector && requirements.length > 0,
      invalidValue(
        `${field}.rawSelector`,
        rawSelector,
        'may not specified at the same time as requirements',
      ),
    ),
    ...errorsIf(
      !rawSelector && requirements.length === 0,
      required(
        `${field}.requirements`,
        `when ${field} is specified, requirements or rawSelector is required`,
      ),
    ),
    ...validateEach(requirements, `${field}.requirements`, ({ key, operator, values = [] }, at) => {
      const countErrors = ['In', 'NotIn', 'Exists', 'DoesNotExist'].includes(operator)
        ? validateValueCount(operator, values.length, at)
        : NO_ERRORS;
      if (name === 'fieldSelector')
        return [...errorsIf(!key, required(`${at}.key`, 'must be specified')), ...countErrors];
      return [
        ...countErrors,
        ...validateWith(`${at}.key`, key, checkQualifiedName),
        ...validateEach(values, `${at}.values`, (value, at) =>
          validateWith(at, value, checkLabelValue),
        ),
      ];
    }),
  ];
}

function respondWithReview({ object, info }: InFlightRequest, fields: object): StageResult {
  const metadata = { ...object?.metadata, ...(info.namespace && { namespace: info.namespace }) };
  return { event: 'ANSWERED', reply: { code: 201, body: { ...object, metadata, ...fields } } };
}

function evaluateReview(ctx: ApiServerContext, inFlight: InFlightRequest): StageResult {
  const { kind, spec } = getReviewObject(inFlight);
  const caller = inFlight.user as UserInfo; // authentication has set the user
  switch (kind) {
    case 'TokenRequest':
      return issueToken(ctx, inFlight);
    case 'TokenReview': {
      const { user, error, audiences } = authenticateToken(
        ctx,
        spec.token ?? '',
        getAudiences(spec),
      );
      const status =
        user === null
          ? { user: {}, error }
          : { authenticated: true, user: toUserInfo(user), audiences };
      return respondWithReview(inFlight, { status });
    }
    case 'SelfSubjectReview': {
      const metadata = { creationTimestamp: formatTimestamp(ctx.state.epoch, ctx.now) };
      return respondWithReview(inFlight, { metadata, status: { userInfo: toUserInfo(caller) } });
    }
    case 'SelfSubjectRulesReview':
      return respondWithReview(inFlight, {
        metadata: {},
        spec: {},
        status: listSubjectRules(ctx, caller, spec.namespace ?? ''),
      });
    default: {
      // The reviewed user is taken as given and is not added to `system:authenticated`.
      const user = kind.startsWith('Self')
        ? caller
        : { name: spec.user ?? '', groups: spec.groups ?? [] };
      const decisions = runAuthorizers(ctx, user, getReviewAttributes(spec));
      const reason = getDecisionReason(decisions);
      return respondWithReview(inFlight, {
        status: { allowed: isGranted(decisions), ...(reason && { reason }) },
      });
    }
  }
}

function getAudiences({ audiences }: ReviewSpec): readonly string[] {
  return audiences?.length ? audiences : [TOKEN_ISSUER];
}

function toUserInfo({ name, uid, groups, extra }: UserInfo): object {
  return { username: name, ...(uid && { uid }), groups, ...(extra && { extra }) };
}

function getReviewAttributes({
  resourceAttributes,
  nonResourceAttributes,
}: ReviewSpec): AuthorizerAttributes {
  if (resourceAttributes === undefined)
    return { ...EMPTY_ATTRIBUTES, ...nonResourceAttributes, isResource: false };
  const { rawSelector, requirements = [] } = resourceAttributes.fieldSelector ?? {};
  const terms = requirements
    .filter(({ operator, values }) => operator === 'In' && values?.length === 1)
    .map(({ key, values }) => `${key}=${values}`);
  return { ...EMPTY_ATTRIBUTES, ...resourceAttributes, fieldSelector: rawSelector || terms.join() };
}

/** Answers `kubectl auth can-i --list` with the rules that the modes can enumerate. */
function listSubjectRules({ state }: ApiServerContext, user: UserInfo, namespace: string): object {
  const modes = state.options['authorization-mode'];
  const { rules, errors } = modes.includes('RBAC')
    ? getUserRules(state.cache, user, namespace)
    : { rules: [], errors: [] };
  const wildcard = ['*'];
  if (modes.includes('AlwaysAllow'))
    rules.push(
      { verbs: wildcard, apiGroups: wildcard, resources: wildcard },
      { verbs: wildcard, nonResourceURLs: wildcard },
    );
  const incomplete = modes.includes('Node') && getNodeNameFromUser(user) !== null;
  if (incomplete) errors.unshift('node authorizer does not support user rule resolution');
  return {
    resourceRules: rules.filter((rule) => rule.resources?.length),
    nonResourceRules: rules.filter((rule) => rule.nonResourceURLs?.length),
    incomplete,
    ...(errors.length > 0 && { evaluationError: aggregateErrors(errors) }),
  };
}

/** From pkg/apis/authentication (v1/defaults.go, validation). */
const TOKEN_LIFETIME_SECONDS = { default: 3600, min: 600, max: 2 ** 32 };

function checkTokenRequest(ctx: ApiServerContext, inFlight: InFlightRequest): StageResult {
  const { metadata, spec } = getReviewObject(inFlight);
  const { namespace, name } = inFlight.info;
  if (metadata.name && metadata.name !== name)
    return rejectWith(
      invalidStatus(TOKEN_REQUEST, name, [
        invalidValue(
          'metadata.name',
          metadata.name,
          'must match the service account name if specified',
        ),
      ]),
    );
  // The account is looked up before the spec is validated (token.go).
  if (getCachedObject(ctx, serviceAccountKind, namespace, name) == null)
    return rejectWith(notFoundStatus(serviceAccountKind, name));
  const { expirationSeconds: lifetime = TOKEN_LIFETIME_SECONDS.default } = spec;
  if (lifetime >= TOKEN_LIFETIME_SECONDS.min && lifetime <= TOKEN_LIFETIME_SECONDS.max)
    return PASSED;
  const detail =
    lifetime < TOKEN_LIFETIME_SECONDS.min ? 'less than 10 minutes' : 'larger than 2^32 seconds';
  return rejectWith(
    invalidStatus(TOKEN_REQUEST, '', [
      invalidValue('spec.expirationSeconds', lifetime, `may not specify a duration ${detail}`),
    ]),
  );
}

/** Handles `kubectl create token` (pkg/registry/core/serviceaccount/storage/token.go). */
function issueToken(ctx: ApiServerContext, inFlight: InFlightRequest): StageResult {
  const { namespace, name } = inFlight.info;
  const { metadata, spec } = getReviewObject(inFlight);
  const uid = getCachedObject(ctx, serviceAccountKind, namespace, name)?.metadata.uid;
  if (uid === undefined) return rejectWith(notFoundStatus(serviceAccountKind, name));
  const boundClaims = resolveBoundObject(ctx, inFlight);
  if ('event' in boundClaims) return boundClaims;
  const { expirationSeconds = TOKEN_LIFETIME_SECONDS.default, boundObjectRef = null } = spec;
  const { epoch } = ctx.state;
  const iat = Math.floor((epoch + ctx.now) / 1_000_000);
  const claims: TokenClaims = {
    aud: getAudiences(spec),
    exp: iat + expirationSeconds,
    iat,
    iss: TOKEN_ISSUER,
    jti: generateUid(ctx.state.seed, `token/${inFlight.request.id}`, iat),
    'kubernetes.io': { ...boundClaims, namespace, serviceaccount: { name, uid } },
    nbf: iat,
    sub: createServiceAccountUser(namespace, name).name,
  };
  return respondWithReview(inFlight, {
    metadata: {
      ...metadata,
      name,
      namespace,
      uid,
      creationTimestamp: formatTimestamp(epoch, ctx.now),
    },
    spec: { audiences: claims.aud, expirationSeconds, boundObjectRef },
    status: {
      token: signToken(ctx.state.hosting?.signingKeys.at(-1)?.key ?? ctx.state.seed, claims),
      expirationTimestamp: formatTimestamp(0, claims.exp * 1_000_000),
    },
  });
}

function getCachedObject({ state }: ApiServerContext, kind: Kind, namespace: string, name: string) {
  return state.cache.objects.get(getRegistryKey(kind, namespace, name));
}

/** Returns the claims for the object that the token is bound to, or a rejection. */
function resolveBoundObject(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
): Partial<TokenClaims['kubernetes.io']> | StageResult {
  const { boundObjectRef } = getReviewObject(inFlight).spec;
  if (boundObjectRef === undefined) return {};
  const { apiVersion = '', kind: type = '', name = '', uid } = boundObjectRef;
  const isCore = !apiVersion.includes('/');
  const kind = [podKind, secretKind, nodeKind].find(
    (candidate) => isCore && candidate.kind === type,
  );
  if (kind === undefined)
    return rejectWith(
      badRequestStatus(
        `cannot bind token to object of type ${isCore ? '/' : ''}${apiVersion}, Kind=${type}`,
      ),
    );
  const { namespace, name: account } = inFlight.info;
  const object = getCachedObject(ctx, kind, namespace, name);
  if (object === undefined) return rejectWith(notFoundStatus(kind, name));
  const podSpec = kind === podKind ? (object as Pod).spec : null;
  if (podSpec !== null && podSpec.serviceAccountName !== account)
    return rejectWith(
      badRequestStatus(
        `cannot bind token for serviceaccount "${account}" to pod running with different serviceaccount name.`,
      ),
    );
  if (uid && uid !== object.metadata.uid) {
    const detail = `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`;
    return rejectWith(conflictStatus({ ...kind, resource: type }, name, detail));
  }
  const nodeName = podSpec?.nodeName;
  return {
    [kind.singular]: { name, uid: object.metadata.uid },
    ...(nodeName && {
      node: { name: nodeName, uid: getCachedObject(ctx, nodeKind, '', nodeName)?.metadata.uid },
    }),
  };
}
