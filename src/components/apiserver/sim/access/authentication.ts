import { canonicalJson } from '../../../../kernel/json';
import { sha256Hex } from '../../../../kernel/sha256';
import type { ApiRequest } from '../../../../kube/api';
import { parseTime } from '../../../../kube/time';
import type { Identity, InFlight, User, Verdict } from '../../types';
import type { ServerTurn } from '../etcd';
import { failure, refusal } from '../status';

/** Who asks: a certificate says it, or a token, or nobody (pkg/kubeapiserver/authenticator/config.go). */

export const AUTHENTICATED = 'system:authenticated';
export const UNAUTHENTICATED = 'system:unauthenticated';
export const ANONYMOUS: User = { name: 'system:anonymous', groups: [UNAUTHENTICATED] };

/** Whatever was wrong, the client hears this one word. */
const UNAUTHORIZED = refusal(failure(401, 'Unauthorized', 'Unauthorized'));

export function authenticate(turn: ServerTurn, flight: InFlight): Verdict {
  const identity = identify(turn, flight.request);
  const known = { ...flight, identity, user: identity.user };
  return identity.user === null
    ? { event: 'ANSWERED', reply: UNAUTHORIZED, flight: known }
    : { event: 'PASSED', flight: known };
}

const certified = new WeakMap<object, Identity>();

function identify(turn: ServerTurn, { credentials, headers }: ApiRequest): Identity {
  if (credentials !== null && 'account' in credentials)
    return found('service account', accountUser('kube-system', credentials.account));
  if (
    credentials !== null &&
    'certificate' in credentials &&
    credentials.certificate.commonName !== ''
  ) {
    const { commonName: name, organizations: groups } = credentials.certificate;
    const identity = certified.get(credentials) ?? found('certificate', { name, groups });
    certified.set(credentials, identity);
    return identity;
  }
  // Any other scheme, and an empty token, count as no token at all (authentication/request/bearertoken).
  const token =
    credentials !== null && 'token' in credentials
      ? credentials.token
      : (/^\s*bearer (\S+)/i.exec(headers?.authorization ?? '')?.[1] ?? '');
  if (token !== '') return bearerOf(turn, token, [ISSUER]);
  return {
    by: 'nothing',
    user: turn.state.options['anonymous-auth'] ? ANONYMOUS : null,
    error: '',
  };
}

function found(by: Identity['by'], user: User): Identity {
  return { by, user: withCommonGroup(user), error: '' };
}

/** authentication/group/authenticated_group_adder.go. */
export function withCommonGroup(user: User): User {
  const { name, groups } = user;
  return name === ANONYMOUS.name ||
    groups.includes(AUTHENTICATED) ||
    groups.includes(UNAUTHENTICATED)
    ? user
    : { ...user, groups: [...groups, AUTHENTICATED] };
}

export function accountUser(namespace: string, name: string): User {
  return {
    name: `system:serviceaccount:${namespace}:${name}`,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`],
  };
}

/** --service-account-issuer; without --api-audiences it is also whom tokens for this server are meant for. */
export const ISSUER = 'https://kubernetes.default.svc';

const INVALID = 'invalid bearer token';

/** Whose token it is, for one of those audiences. */
export function bearerOf(turn: ServerTurn, token: string, wanted: readonly string[]): Identity {
  const listed = turn.state.options.tokens.find((one) => one.token === token);
  if (listed !== undefined && wanted.includes(ISSUER)) {
    const { token: _, ...user } = listed;
    return { ...found('token file', user), audiences: [ISSUER] };
  }
  const [, payload = '', signature] = token.split('.');
  if (!token.startsWith(`${HEADER}.`)) return { by: 'token file', user: null, error: INVALID };
  const by = 'service account';
  const refused = (why: string): Identity => ({ by, user: null, error: `[${INVALID}, ${why}]` });
  if (signature !== signatureOf(turn, payload))
    return refused('go-jose/go-jose: error in cryptographic primitive');
  // It is signed, so `tokenOf` has written it.
  const claims = JSON.parse(atob(payload.replaceAll('-', '+').replaceAll('_', '/'))) as Claims;
  const audiences = claims.aud.filter((one) => wanted.includes(one));
  if (audiences.length === 0)
    return refused(
      `token audiences ${goList(claims.aud)} is invalid for the target audiences ${goList(wanted)}`,
    );
  const lapsed = lapseOf(turn, claims);
  return lapsed === '' ? { ...found(by, userOf(claims)), audiences } : refused(lapsed);
}

/** `["a" "b"]`, as Go's %q writes a list. */
export function goList(texts: readonly string[]): string {
  return `[${texts.map((one) => JSON.stringify(one)).join(' ')}]`;
}

/** What the token of a service account says (pkg/serviceaccount/claims.go). Times are seconds since 1970. */
export interface Claims {
  readonly aud: readonly string[];
  readonly exp: number;
  readonly iat: number;
  readonly iss: string;
  readonly jti: string;
  readonly nbf: number;
  readonly sub: string;
  readonly 'kubernetes.io': {
    readonly namespace: string;
    readonly serviceaccount: Bound;
    readonly pod?: Bound;
    readonly secret?: Bound;
    readonly node?: Bound;
  };
}
interface Bound {
  readonly name: string;
  readonly uid?: string | undefined;
}

const HEADER = base64({ alg: 'RS256' });

/** A JSON web token. Nobody keeps it: whichever server gets it finds all that it needs within. */
export function tokenOf(turn: ServerTurn, claims: Claims): string {
  const payload = base64(claims);
  return `${HEADER}.${payload}.${signatureOf(turn, payload)}`;
}

function base64(value: object): string {
  const ascii = canonicalJson(value).replace(
    /[^ -~]/g,
    (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return btoa(ascii).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** The run's seed stands for the key that all its servers share. */
function signatureOf({ state }: ServerTurn, payload: string): string {
  return sha256Hex(`${state.seed}.${payload}`);
}

/** Granted to clocks that differ (go-jose, jwt.DefaultLeeway). */
const LEEWAY = 60_000_000;

/** A token lasts as long as its time and everything that it is bound to; '' = it holds. */
function lapseOf({ state, now }: ServerTurn, claims: Claims): string {
  const past = state.epoch + now - LEEWAY;
  if (claims.exp * 1_000_000 < past) return 'service account token has expired';
  const { namespace, serviceaccount, secret, pod, node } = claims['kubernetes.io'];
  const ties = [
    ['service account', `serviceaccounts/${namespace}`, serviceaccount],
    ['secret', `secrets/${namespace}`, secret],
    ['pod', `pods/${namespace}`, pod],
    // Beside a pod the node is only told.
    ['node', 'minions', pod === undefined ? node : undefined],
  ] as const;
  for (const [what, place, bound] of ties) {
    if (bound === undefined) continue;
    const isAccount = bound === serviceaccount;
    const there = state.cache.objects.get(`/registry/${place}/${bound.name}`)?.metadata;
    const gone = 'service account token has been invalidated';
    if (there === undefined) return isAccount ? `serviceaccounts "${bound.name}" not found` : gone;
    if (there.uid !== bound.uid) {
      const claim = isAccount ? 'claim' : `service account ${what} ref claim`;
      return `${what} UID (${there.uid}) does not match ${claim} (${bound.uid})`;
    }
    if (there.deletionTimestamp !== undefined && parseTime(there.deletionTimestamp) < past)
      return isAccount ? `service account ${namespace}/${bound.name} has been deleted` : gone;
  }
  return '';
}

function userOf(claims: Claims): User {
  const { namespace, serviceaccount, pod, node } = claims['kubernetes.io'];
  const extra = Object.entries({
    'credential-id': `JTI=${claims.jti}`,
    'node-name': node?.name,
    'node-uid': node?.uid,
    'pod-name': pod?.name,
    'pod-uid': pod?.uid,
  }).flatMap(([key, value]) => (value ? [[`authentication.kubernetes.io/${key}`, [value]]] : []));
  return {
    ...accountUser(namespace, serviceaccount.name),
    uid: serviceaccount.uid ?? '',
    extra: Object.fromEntries(extra),
  };
}
