import { createHmac, timingSafeEqual } from 'node:crypto';

/**
 * A run has no secrets: its tokens follow from document and seed. So at the port one of them counts only with proof
 * that it comes from this session. The proof stays outside, and the run can be saved and played again.
 */

/** Who has been let in. */
export interface Visitor {
  /** The session's own token. */
  readonly secret: string;
  /** What the simulated server is shown; absent = the administrator's certificate. */
  readonly token?: string;
}

/** null = a stranger. */
export function visitorOf(secret: string, authorization = ''): Visitor | null {
  const shown = /^bearer (\S{1,4000})$/i.exec(authorization)?.[1] ?? '';
  if (isSame(shown, secret)) return { secret };
  const token = isSame(shown.slice(0, secret.length + 1), `${secret}:`)
    ? shown.slice(secret.length + 1)
    : unsealed(secret, shown);
  return token ? { secret, token } : null;
}

/** Its signature grows, so it is still a JSON web token. */
function sealed(secret: string, token: string): string {
  return token + createHmac('sha256', secret).update(token).digest('hex');
}
const SEAL_LENGTH = 64;

function unsealed(secret: string, shown: string): string | null {
  const token = shown.slice(0, -SEAL_LENGTH);
  return isSame(shown, sealed(secret, token)) ? token : null;
}

function isSame(given: string, wanted: string): boolean {
  const [a, b] = [Buffer.from(given), Buffer.from(wanted)];
  return a.length === b.length && timingSafeEqual(a, b);
}

// By the path, never by what a body calls itself: anybody's custom resource could carry a forged token out.
const ISSUING = /^\/api\/v1\/namespaces\/[\w.-]+\/serviceaccounts\/[\w.-]+\/token(\?|$)/;
const REVIEWING = /^\/apis\/authentication\.k8s\.io\/v1\/tokenreviews(\?|$)/;

/** An answer as it leaves: a token that was issued gets its seal. */
export function leaving<B>({ secret }: Visitor, path: string, body: B): B {
  return ISSUING.test(path) ? withToken(body, 'status', (token) => sealed(secret, token)) : body;
}

/** A body as it comes in: a token to be reviewed loses it. */
export function entering<B>({ secret }: Visitor, path: string, body: B): B {
  if (!REVIEWING.test(path)) return body;
  return withToken(body, 'spec', (token) => unsealed(secret, token) ?? token);
}

function withToken<B>(body: B, field: string, change: (token: string) => string): B {
  const part = (body as Record<string, { readonly token?: unknown } | null> | null)?.[field];
  if (typeof part?.token !== 'string' || part.token === '') return body;
  return { ...body, [field]: { ...part, token: change(part.token) } };
}
