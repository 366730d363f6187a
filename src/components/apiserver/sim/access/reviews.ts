import { timestamp } from '../../../../kube/time';
import type { KubeObject, Pod, Requirement } from '../../../../kube/types';
import { type Causes, invalidValue } from '../../kinds/causes';
import { secretKind, serviceAccountKind } from '../../kinds/configKinds';
import type { Kind } from '../../kinds/kind';
import { nodeKind } from '../../kinds/nodeKind';
import { podKind } from '../../kinds/podKind';
import { TOKEN_REQUEST } from '../../kinds/rbacKinds';
import type { Attributes, InFlight, Stage, User, Verdict } from '../../types';
import { admit } from '../admission/chain';
import { drawUid } from '../draws';
import type { ServerTurn } from '../etcd';
import { registryKey } from '../reading';
import { badRequest, conflict, invalid, notFound, refuse } from '../status';
import { accountUser, bearerOf, type Claims, ISSUER, tokenOf } from './authentication';
import { decide, isGranted, reasonOf } from './authorization';
import { nodeNameOf } from './nodeAuthorizer';
import { BLANK, rulesOf, together } from './roleRules';

/** Questions in the shape of objects: they come back with a status, and nothing is stored (pkg/registry/auth*). */

type Rule = (turn: ServerTurn, flight: InFlight) => Verdict;
const PASSED: Verdict = { event: 'PASSED' };

const RULES: Partial<Record<Stage, Rule>> = {
  naming: (_turn, { info, object }) =>
    info.namespace === '' || (object?.metadata.namespace || info.namespace) === info.namespace
      ? PASSED
      : refuse(
          badRequest(
            'the namespace of the provided object does not match the namespace sent on the request',
          ),
        ),
  mutation: () => PASSED,
  validation: (_turn, flight) =>
    flight.info.subresource === 'token' ? checkTokenRequest(flight) : checkReview(flight),
  admission: (turn, flight) => (flight.info.subresource === 'token' ? admit(turn, flight) : PASSED),
  storage: answer,
};

/** What its stage does with a question; undefined = what it does with everything. */
export function questionRule({ kind, info, stage }: InFlight): Rule | undefined {
  return kind?.isQuestion || info.subresource === 'token' ? RULES[stage] : undefined;
}

/** The fields of all of them: decoding has left only those of its own type. */
interface Spec {
  readonly user?: string;
  readonly groups?: readonly string[];
  readonly resourceAttributes?: Partial<Omit<Attributes, 'fieldSelector'>> & {
    readonly fieldSelector?: {
      readonly rawSelector?: string;
      readonly requirements?: readonly Requirement[];
    };
  };
  readonly nonResourceAttributes?: { readonly path?: string; readonly verb?: string };
  readonly namespace?: string;
  readonly token?: string;
  readonly audiences?: readonly string[];
  readonly expirationSeconds?: number;
  readonly boundObjectRef?: Partial<Record<'apiVersion' | 'kind' | 'name' | 'uid', string>>;
}

function questionOf({ object }: InFlight): KubeObject & { readonly spec: Spec } {
  return { spec: {}, ...(object as KubeObject) }; // decoded before
}

function checkReview(flight: InFlight): Verdict {
  const { apiVersion, kind, spec } = questionOf(flight);
  if (kind === 'TokenReview' && !spec.token)
    return refuse(badRequest('token is required for TokenReview in authentication'));
  if (kind === 'SelfSubjectRulesReview' && !spec.namespace)
    return refuse(badRequest('no namespace on request'));
  const causes = kind.endsWith('AccessReview') ? accessCauses(flight) : [];
  // The real server has lost the kind's name by now.
  return causes.length === 0 ? PASSED : refuse(invalid({ apiVersion, kind: '' }, '', causes));
}

function accessCauses(flight: InFlight): Causes {
  const { kind, metadata, spec } = questionOf(flight);
  const { resourceAttributes: resource, nonResourceAttributes: other } = spec;
  const { namespace: _, creationTimestamp: __, ...said } = metadata;
  const isLocal = kind.startsWith('Local');
  const shown = { Path: other?.path ?? '', Verb: other?.verb ?? '' };
  const within = resource?.namespace ?? '';
  return [
    resource &&
      other &&
      invalidValue(
        'spec.nonResourceAttributes',
        shown,
        'cannot be specified in combination with resourceAttributes',
      ),
    !resource &&
      !other &&
      invalidValue(
        'spec.resourceAttributes',
        null,
        'exactly one of nonResourceAttributes or resourceAttributes must be specified',
      ),
    !kind.startsWith('Self') &&
      !spec.user &&
      !spec.groups?.length &&
      invalidValue('spec.user', '', 'at least one of user or group must be specified'),
    Object.values(said).some(Boolean) &&
      invalidValue('metadata', metadata, `must be empty${isLocal ? ' except for namespace' : ''}`),
    isLocal &&
      resource &&
      within !== flight.info.namespace &&
      invalidValue('spec.resourceAttributes.namespace', within, 'must match metadata.namespace'),
    isLocal &&
      other &&
      invalidValue('spec.nonResourceAttributes', shown, 'disallowed on this kind of request'),
  ].flatMap((cause) => cause || []);
}

function answered({ object, info }: InFlight, fields: object): Verdict {
  const metadata = { ...object?.metadata, ...(info.namespace && { namespace: info.namespace }) };
  return { event: 'ANSWERED', reply: { code: 201, body: { ...object, metadata, ...fields } } };
}

function answer(turn: ServerTurn, flight: InFlight): Verdict {
  const { kind, spec } = questionOf(flight);
  const caller = flight.user as User; // authenticated before
  switch (kind) {
    case 'TokenRequest':
      return issueToken(turn, flight);
    case 'TokenReview': {
      const { user, error, audiences } = bearerOf(turn, spec.token ?? '', audiencesOf(spec));
      const status =
        user === null
          ? { user: {}, error }
          : { authenticated: true, user: userInfoOf(user), audiences };
      return answered(flight, { status });
    }
    case 'SelfSubjectReview': {
      const metadata = { creationTimestamp: timestamp(turn.state.epoch, turn.now) };
      return answered(flight, { metadata, status: { userInfo: userInfoOf(caller) } });
    }
    case 'SelfSubjectRulesReview':
      return answered(flight, { spec: {}, status: rightsOf(turn, caller, spec.namespace ?? '') });
    default: {
      // Nobody is added to `system:authenticated` here: the question is taken as it is put.
      const user = kind.startsWith('Self')
        ? caller
        : { name: spec.user ?? '', groups: spec.groups ?? [] };
      const decisions = decide(turn, user, askedIn(spec));
      const reason = reasonOf(decisions);
      return answered(flight, {
        status: { allowed: isGranted(decisions), ...(reason && { reason }) },
      });
    }
  }
}

function audiencesOf({ audiences }: Spec): readonly string[] {
  return audiences?.length ? audiences : [ISSUER];
}

function userInfoOf({ name, uid, groups, extra }: User): object {
  return { username: name, ...(uid && { uid }), groups, ...(extra && { extra }) };
}

function askedIn({ resourceAttributes, nonResourceAttributes }: Spec): Attributes {
  if (resourceAttributes === undefined)
    return { ...BLANK, ...nonResourceAttributes, isResource: false };
  const { rawSelector, requirements = [] } = resourceAttributes.fieldSelector ?? {};
  const terms = requirements
    .filter(({ operator, values }) => operator === 'In' && values?.length === 1)
    .map(({ key, values }) => `${key}=${values}`);
  return { ...BLANK, ...resourceAttributes, fieldSelector: rawSelector || terms.join() };
}

/** `kubectl auth can-i --list`: what each mode can tell. */
function rightsOf({ state }: ServerTurn, user: User, namespace: string): object {
  const modes = state.options['authorization-mode'];
  const { rules, errors } = modes.includes('RBAC')
    ? rulesOf(state.cache, user, namespace)
    : { rules: [], errors: [] };
  const all = ['*'];
  if (modes.includes('AlwaysAllow'))
    rules.push(
      { verbs: all, apiGroups: all, resources: all },
      { verbs: all, nonResourceURLs: all },
    );
  const incomplete = modes.includes('Node') && nodeNameOf(user) !== null;
  if (incomplete) errors.unshift('node authorizer does not support user rule resolution');
  return {
    resourceRules: rules.filter((rule) => rule.resources?.length),
    nonResourceRules: rules.filter((rule) => rule.nonResourceURLs?.length),
    incomplete,
    ...(errors.length > 0 && { evaluationError: together(errors) }),
  };
}

/** Of a token, in seconds (pkg/apis/authentication: v1/defaults.go, validation). */
const LIFE = { usual: 3600, least: 600, most: 2 ** 32 };

function checkTokenRequest(flight: InFlight): Verdict {
  const { metadata, spec } = questionOf(flight);
  const { name } = flight.info;
  if (metadata.name && metadata.name !== name)
    return refuse(
      invalid(TOKEN_REQUEST, name, [
        invalidValue(
          'metadata.name',
          metadata.name,
          'must match the service account name if specified',
        ),
      ]),
    );
  const { expirationSeconds: life = LIFE.usual } = spec;
  if (life >= LIFE.least && life <= LIFE.most) return PASSED;
  const why = life < LIFE.least ? 'less than 10 minutes' : 'larger than 2^32 seconds';
  return refuse(
    invalid(TOKEN_REQUEST, '', [
      invalidValue('spec.expirationSeconds', life, `may not specify a duration ${why}`),
    ]),
  );
}

/** `kubectl create token` (pkg/registry/core/serviceaccount/storage/token.go). */
function issueToken(turn: ServerTurn, flight: InFlight): Verdict {
  const { namespace, name } = flight.info;
  const { spec } = questionOf(flight);
  const uid = stored(turn, serviceAccountKind, namespace, name)?.metadata.uid;
  if (uid === undefined) return refuse(notFound(serviceAccountKind, name));
  const ties = tiesOf(turn, flight);
  if ('event' in ties) return ties;
  const { expirationSeconds = LIFE.usual, boundObjectRef = null } = spec;
  const { epoch } = turn.state;
  const iat = Math.floor((epoch + turn.now) / 1_000_000);
  const claims: Claims = {
    aud: audiencesOf(spec),
    exp: iat + expirationSeconds,
    iat,
    iss: ISSUER,
    jti: drawUid(turn),
    'kubernetes.io': { ...ties, namespace, serviceaccount: { name, uid } },
    nbf: iat,
    sub: accountUser(namespace, name).name,
  };
  return answered(flight, {
    metadata: { name, namespace, uid, creationTimestamp: timestamp(epoch, turn.now) },
    spec: { audiences: claims.aud, expirationSeconds, boundObjectRef },
    status: {
      token: tokenOf(turn, claims),
      expirationTimestamp: timestamp(0, claims.exp * 1_000_000),
    },
  });
}

function stored({ state }: ServerTurn, kind: Kind, namespace: string, name: string) {
  return state.cache.objects.get(registryKey(kind, namespace, name));
}

/** The object with which a token shall end. */
function tiesOf(turn: ServerTurn, flight: InFlight): Partial<Claims['kubernetes.io']> | Verdict {
  const { boundObjectRef } = questionOf(flight).spec;
  if (boundObjectRef === undefined) return {};
  const { apiVersion = '', kind: type = '', name = '', uid } = boundObjectRef;
  const isCore = !apiVersion.includes('/');
  const kind = [podKind, secretKind, nodeKind].find((one) => isCore && one.kind === type);
  if (kind === undefined)
    return refuse(
      badRequest(
        `cannot bind token to object of type ${isCore ? '/' : ''}${apiVersion}, Kind=${type}`,
      ),
    );
  const { namespace, name: account } = flight.info;
  const object = stored(turn, kind, namespace, name);
  if (object === undefined) return refuse(notFound(kind, name));
  const pod = kind === podKind ? (object as Pod).spec : null;
  if (pod !== null && pod.serviceAccountName !== account)
    return refuse(
      badRequest(
        `cannot bind token for serviceaccount "${account}" to pod running with different serviceaccount name.`,
      ),
    );
  if (uid && uid !== object.metadata.uid) {
    const why = `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`;
    return refuse(conflict({ ...kind, resource: type }, name, why));
  }
  const node = pod?.nodeName;
  return {
    [kind.singular]: { name, uid: object.metadata.uid },
    ...(node && { node: { name: node, uid: stored(turn, nodeKind, '', node)?.metadata.uid } }),
  };
}
