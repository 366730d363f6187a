/**
 * The controllers that sign, approve and delete CertificateSigningRequests
 * (pkg/controller/certificates).
 *
 * Simplified: The signer reads its CA only at startup. A request with a real key gets well-formed
 * X.509 that is not signed.
 */

import { SECOND } from '../../../base/kernel/time';
import { buildApiPath } from '../../../kube/api/api';
import {
  CSR_RESOURCE,
  type CertificateSigningRequest as Csr,
  checkSignerRules,
  hasCsrCondition,
  SIGNERS,
  withCsrCondition,
} from '../../../kube/api/certificates';
import {
  type Certificate,
  type Extensions,
  formatCertificate,
  formatKeyId,
} from '../../../kube/api/pki/certificates';
import { PURPOSES, type SigningRequest, signRequest } from '../../../kube/api/pki/requests';
import { formatTimestamp } from '../../../kube/api/time';
import {
  createUnsignedCertificate,
  parseX509Request,
  type X509Request,
} from '../../../kube/api/x509';
import {
  type Controller,
  callApi,
  defineController,
  failSync,
  PERIODIC_KEY,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';
import { setupReconcile } from '../../../kube/controller-runtime/reconcileChart';

const HOUR = 3_600 * SECOND;
/** A certificate is valid from before it is signed, to allow for clock skew. */
const BACKDATE_MICROS = 300 * SECOND;
/** The end of a certificate this long or longer is backdated too. */
const SHORT_DURATION_MICROS = 8 * HOUR;
const INFORMER = 'certificates/requests';

const SHARED_SETTINGS = {
  account: 'certificate-controller',
  wakesOn: 'certificates',
  workers: 5,
  retries: Number.POSITIVE_INFINITY,
  limiter: { type: 'itemExponential', base: 200_000, max: 1_000 * SECOND },
  memory: null,
  eventHandlers: {},
  privateInformers: { [INFORMER]: { ...CSR_RESOURCE, query: '' } },
} as const;

const enqueueRequest: NonNullable<Controller<null>['onPrivateChange']> = (
  { informer, type, object },
  ctx,
) => {
  if (informer === INFORMER && type !== 'deleted') ctx.enqueue(object.metadata.name);
};

function getCachedRequest({ caches, key }: SyncContext<null>): Csr | undefined {
  return caches.informers.get(INFORMER)?.objects.get(key) as Csr | undefined;
}

function* readRequest({ metadata, spec }: Csr): SyncTask<X509Request> {
  const request = parseX509Request(spec.request);
  return typeof request === 'string'
    ? yield* failSync(`unable to parse csr "${metadata.name}": ${request}`)
    : request;
}

function* updateRequest(body: Csr, sub: 'approval' | 'status'): SyncTask {
  const path = buildApiPath(CSR_RESOURCE, { name: body.metadata.name, sub });
  yield* unwrapResponse(yield* callApi({ method: 'PUT', path, body }));
}

export const csrSigningController = defineController<null>({
  ...SHARED_SETTINGS,
  name: 'certificatesigningrequest-signing-controller',
  onPrivateChange: enqueueRequest,
  sync(ctx) {
    const csr = getCachedRequest(ctx);
    return signingChart.run(ctx, csr ? { ctx, csr, refusal: '' } : null);
  },
});

interface SigningSync {
  readonly ctx: SyncContext<null>;
  readonly csr: Csr;
  /** Why the signer refuses the request; '' = it does not. */
  refusal: string;
}

/** The reconcile of one request (signer/signer.go, handle). */
export const signingChart = setupReconcile<SigningSync>().createMachine({
  id: 'signing',
  controllers: ['certificatesigningrequest-signing-controller'],
  initial: 'getRequest',
  states: {
    getRequest: {
      on: {
        DONE: [
          { guard: 'isNotFound', target: 'done' },
          { guard: 'isFinished', target: 'done' },
          { guard: 'awaitsApproval', target: 'done' },
          { guard: 'hasOtherSigner', target: 'done' },
          { target: 'checkRequest' },
        ],
      },
    },
    checkRequest: {
      on: { DONE: [{ guard: 'isRefused', target: 'markFailed' }, { target: 'issueCertificate' }] },
    },
    markFailed: { on: { DONE: 'done' } },
    issueCertificate: { on: { DONE: 'done' } },
  },
  steps: {
    *checkRequest(sync) {
      sync.refusal = checkSignerRules(sync.csr.spec, yield* readRequest(sync.csr));
    },
    markFailed: ({ csr, refusal }) =>
      updateRequest(
        withCsrCondition(csr, {
          type: 'Failed',
          status: 'True',
          reason: 'SignerValidationFailure',
          message: refusal,
        }),
        'status',
      ),
    issueCertificate,
  },
  guards: {
    isFinished: ({ csr }) => ({
      answer:
        Boolean(csr.status?.certificate) ||
        hasCsrCondition(csr, 'Denied') ||
        hasCsrCondition(csr, 'Failed'),
    }),
    awaitsApproval: ({ csr }) => ({ answer: !hasCsrCondition(csr, 'Approved') }),
    hasOtherSigner: ({ ctx, csr: { spec } }) => ({
      answer: !Object.hasOwn(ctx.keys.signers, spec.signerName),
      signer: spec.signerName,
    }),
    isRefused: ({ refusal }) => ({ answer: refusal !== '', refusal }),
  },
});

const USAGE_NAMES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  keyUsage: { 'digital signature': 'Digital Signature', 'key encipherment': 'Key Encipherment' },
  extendedKeyUsage: { 'client auth': PURPOSES.clientAuth, 'server auth': PURPOSES.serverAuth },
};

/** Of the request's own extensions, only its names are kept. */
function getExtensions(
  usages: readonly string[],
  { extensions }: SigningRequest,
  authority: Certificate,
): Extensions {
  const list = (extension: string) =>
    usages.flatMap((it) => USAGE_NAMES[extension]?.[it] ?? []).join(', ');
  return {
    ...(list('keyUsage') && { keyUsage: `critical,${list('keyUsage')}` }),
    extendedKeyUsage: list('extendedKeyUsage'),
    basicConstraints: 'critical,CA:FALSE',
    authorityKeyIdentifier: formatKeyId(authority.keyId),
    ...(extensions.subjectAltName && { subjectAltName: extensions.subjectAltName }),
  };
}

/** The validity follows authority/policies.go. */
function* issueCertificate({ ctx, csr }: SigningSync): SyncTask {
  const { signerName, usages = [], expirationSeconds = Number.POSITIVE_INFINITY } = csr.spec;
  const authority = ctx.keys.signers[signerName] as Certificate; // `hasOtherSigner` has checked it.
  const now = ctx.epoch + ctx.now;
  if (now >= authority.notAfter)
    yield* failSync(
      `error auto signing csr: the signer has expired: NotAfter=${formatTimestamp(authority.notAfter, 0)}`,
    );
  const duration = Math.min(expirationSeconds * SECOND, ctx.keys.maxDuration);
  const notBefore = now - BACKDATE_MICROS;
  const notAfter = Math.min(
    (duration < SHORT_DURATION_MICROS ? now : notBefore) + duration,
    authority.notAfter,
  );
  const request = yield* readRequest(csr);
  const { simulated } = request;
  const certificate = simulated
    ? btoa(
        formatCertificate(
          signRequest(simulated, authority, {
            notBefore,
            notAfter,
            extensions: getExtensions(usages, simulated, authority),
          }),
        ),
      )
    : createUnsignedCertificate(request, {
        serialSeed: csr.metadata.uid,
        usages,
        notBefore: formatTimestamp(notBefore, 0),
        notAfter: formatTimestamp(notAfter, 0),
      });
  yield* updateRequest({ ...csr, status: { ...csr.status, certificate } }, 'status');
}

/** Approves only a kubelet's client certificate, if RBAC lets its requester have one (approver/sarapprove.go). */
export const csrApprovingController = defineController<null>({
  ...SHARED_SETTINGS,
  name: 'certificatesigningrequest-approving-controller',
  onPrivateChange: enqueueRequest,
  *sync(ctx) {
    const csr = getCachedRequest(ctx);
    if (csr?.spec.signerName !== SIGNERS.kubeletClient) return;
    if (hasCsrCondition(csr, 'Approved') || hasCsrCondition(csr, 'Denied')) return;
    const request = yield* readRequest(csr);
    if (checkSignerRules(csr.spec, request) !== '') return;
    const isOwn = csr.spec.username === request.subject.commonName.at(-1);
    for (const subresource of isOwn ? ['selfnodeclient', 'nodeclient'] : ['nodeclient']) {
      if (!(yield* isRequesterAllowed(csr, subresource))) continue;
      const message = `Auto approving ${subresource === 'nodeclient' ? '' : 'self '}kubelet client certificate after SubjectAccessReview.`;
      const approved = { type: 'Approved', status: 'True', reason: 'AutoApproved', message };
      return yield* updateRequest(withCsrCondition(csr, approved), 'approval');
    }
    yield* failSync(`recognized csr "${ctx.key}" but subject access review was not approved`);
  },
});

function* isRequesterAllowed({ spec }: Csr, subresource: string): SyncTask<boolean> {
  const apiVersion = 'authorization.k8s.io/v1';
  const resourceAttributes = {
    verb: 'create',
    group: 'certificates.k8s.io',
    resource: CSR_RESOURCE.resource,
    subresource,
  };
  const body = {
    apiVersion,
    kind: 'SubjectAccessReview',
    spec: { user: spec.username, groups: spec.groups, resourceAttributes },
  };
  const path = buildApiPath({ apiVersion, resource: 'subjectaccessreviews' });
  const response = yield* callApi({ method: 'POST', path, body });
  return (yield* unwrapResponse<{ status: { allowed: boolean } }>(response)).status.allowed;
}

/** Deletes a request an hour after it was issued, denied or failed, and any other after a day (cleaner/cleaner.go). */
export const csrCleanerController = defineController<null>({
  ...SHARED_SETTINGS,
  name: 'certificatesigningrequest-cleaner-controller',
  workers: 1,
  period: HOUR,
  *sync(ctx) {
    if (ctx.key !== PERIODIC_KEY) return;
    const isOlderThan = (time: string | null | undefined, age: number) =>
      Boolean(time) && String(time) < formatTimestamp(ctx.epoch, ctx.now - age);
    const requests = [...(ctx.caches.informers.get(INFORMER)?.objects.values() ?? [])] as Csr[];
    for (const { metadata, status: { conditions = [], certificate } = {} } of requests) {
      const finalTypes = ['Denied', 'Failed', ...(certificate ? ['Approved'] : [])];
      const isExpired =
        conditions.some(
          ({ type, lastUpdateTime }) =>
            finalTypes.includes(type) && isOlderThan(lastUpdateTime, HOUR),
        ) || isOlderThan(metadata.creationTimestamp, 24 * HOUR);
      if (isExpired)
        yield* callApi({ method: 'DELETE', path: buildApiPath(CSR_RESOURCE, metadata) });
    }
  },
});
