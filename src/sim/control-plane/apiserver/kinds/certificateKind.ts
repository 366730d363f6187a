/**
 * CertificateSigningRequest (pkg/registry/certificates/certificates,
 * pkg/apis/certificates/validation).
 *
 * Simplified: A CertificateSigningRequest's signature is not verified.
 */

import { isSameJson } from '../../../base/kernel/json';
import {
  CSR_RESOURCE,
  type CertificateSigningRequest as Csr,
  formatCsrStatus,
  hasCsrCondition,
} from '../../../kube/api/certificates';
import { checkDnsLabel, checkDnsSubdomain } from '../../../kube/api/nameRules';
import { formatHumanDuration } from '../../../kube/api/time';
import { parseX509Request, readPemBlocks } from '../../../kube/api/x509';
import { AGE_COLUMN, column, NAME_COLUMN, NONE_CELL } from './columns';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  required,
  validateEach,
  validateEnum,
} from './fieldErrors';
import { defineTypedKind, type Kind, withEmptyStatus, withField } from './kind';

const USAGES =
  'any,cert sign,client auth,code signing,content commitment,crl sign,data encipherment,decipher only,digital signature,email protection,encipher only,ipsec end system,ipsec tunnel,ipsec user,key agreement,key encipherment,microsoft sgc,netscape sgc,ocsp signing,s/mime,server auth,signing,timestamping'.split(
    ',',
  );
const MIN_EXPIRATION_SECONDS = 600;
const DECISIONS = ['Approved', 'Denied'];
const PERMANENT_CONDITIONS = [...DECISIONS, 'Failed'];

export const certificateRequestKind = defineTypedKind<Csr>({
  ...CSR_RESOURCE,
  kind: 'CertificateSigningRequest',
  isNamespaced: false,
  shortNames: ['csr'],
  subresources: ['approval', 'status'],
  // Any name is allowed, and kubelets use some with capitals and underscores.
  name: () => [],
  prepareForCreate: withEmptyStatus,
  // The requester cannot be chosen.
  recordCreator: (object, { name, uid, groups }) => {
    const { uid: _uid, extra: _extra, ...spec } = (object as Csr).spec;
    return withField(object, 'spec', { ...spec, username: name, groups, ...(uid && { uid }) });
  },
  prepareForUpdate: (object, before) => ({ ...before, metadata: object.metadata }),
  validate: ({ spec }) => validateSpec(spec),
  fields: ({ spec }) => ({ 'spec.signerName': spec.signerName }),
  columns: [
    NAME_COLUMN,
    AGE_COLUMN,
    column<Csr>('SignerName', ({ spec }) => spec.signerName),
    column<Csr>('Requestor', ({ spec }) => spec.username ?? ''),
    column<Csr>('RequestedDuration', ({ spec: { expirationSeconds: seconds } }) =>
      seconds === undefined ? NONE_CELL : formatHumanDuration(seconds * 1_000_000),
    ),
    column<Csr>('Condition', formatCsrStatus),
  ],
});

function validateSpec({
  request,
  usages = [],
  signerName,
  expirationSeconds,
}: Csr['spec']): FieldErrors {
  const parsed = parseX509Request(request);
  return [
    ...(typeof parsed === 'string' ? [invalidValue('spec.request', request || null, parsed)] : []),
    ...errorsIf(usages.length === 0, required('spec.usages')),
    ...validateEach(usages, 'spec.usages', (usage, at, i) => [
      ...validateEnum(at, usage, USAGES),
      ...errorsIf(usages.indexOf(usage) < i, duplicate(at, usage)),
    ]),
    ...validateSignerName(signerName),
    ...errorsIf(
      (expirationSeconds ?? MIN_EXPIRATION_SECONDS) < MIN_EXPIRATION_SECONDS,
      invalidValue(
        'spec.expirationSeconds',
        expirationSeconds,
        'may not specify a duration less than 600 seconds (10 minutes)',
      ),
    ),
  ];
}

function validateSignerName(name: string): FieldErrors {
  const field = 'spec.signerName';
  if (name === '') return [required(field)];
  if (name === 'kubernetes.io/legacy-unknown')
    return [invalidValue(field, name, 'the legacy signerName is not allowed via this API version')];
  const [domain = '', path, extra] = name.split('/');
  if (path === undefined || extra !== undefined)
    return [
      invalidValue(
        field,
        name,
        "must be a fully qualified domain and path of the form 'example.com/signer-name'",
      ),
    ];
  const validateLabels = (text: string, check: typeof checkDnsLabel) => {
    const label = text.split('.').find((part) => check(part).length > 0);
    return (label === undefined ? [] : check(label)).map((problem) =>
      invalidValue(field, text, `validating label "${label}": ${problem}`),
    );
  };
  return [
    ...validateLabels(domain, checkDnsLabel),
    ...errorsIf(
      !domain.includes('.'),
      invalidValue(
        field,
        domain,
        'should be a domain with at least two segments separated by dots',
      ),
    ),
    ...validateLabels(path, checkDnsSubdomain),
  ];
}

/** Takes the conditions from a write to `approval` or `status`, and from `status` the certificate. */
export function applyCsrStatus(requested: Csr, before: Csr, subresource: string, now: string): Csr {
  const { certificate } = (subresource === 'status' ? requested : before).status ?? {};
  const conditions = (requested.status?.conditions ?? []).map((condition) => {
    const old = before.status?.conditions?.find(
      ({ type, status }) => type === condition.type && status === condition.status,
    );
    return {
      ...condition,
      lastUpdateTime: condition.lastUpdateTime ?? now,
      lastTransitionTime: condition.lastTransitionTime ?? old?.lastTransitionTime ?? now,
    };
  });
  const status = {
    ...(conditions.length > 0 && { conditions }),
    ...(certificate && { certificate }),
  };
  return { ...before, metadata: requested.metadata, status };
}

/** Validates a write to the `approval` or `status` subresource. */
export function validateCsrStatus(csr: Csr, before: Csr, subresource: string): FieldErrors {
  const field = 'status.conditions';
  const { conditions = [], certificate } = csr.status ?? {};
  const types = conditions.map(({ type }) => type);
  const getConditions = ({ status }: Csr, type: string) =>
    status?.conditions?.filter((condition) => condition.type === type) ?? [];
  const forbid = (verb: string, type: string) =>
    forbiddenField(field, `updates may not ${verb} a condition of type "${type}"`);
  return [
    ...validateEach(conditions, field, ({ type = '', status = '' }, at, i) => [
      ...errorsIf(type === '', required(`${at}.type`)),
      ...(status === ''
        ? [required(`${at}.status`)]
        : validateEnum(
            `${at}.status`,
            status,
            PERMANENT_CONDITIONS.includes(type) ? ['True'] : ['False', 'True', 'Unknown'],
          )),
      ...errorsIf(
        DECISIONS.includes(type) &&
          DECISIONS.every((decision) => types.slice(0, i + 1).includes(decision)),
        invalidValue(field, type, 'Approved and Denied conditions are mutually exclusive'),
      ),
      ...errorsIf(type !== '' && types.indexOf(type) < i, duplicate(`${at}.type`, type)),
    ]),
    ...(certificate ? validateCertificate(certificate) : []),
    ...PERMANENT_CONDITIONS.filter(
      (type) => hasCsrCondition(before, type) && !types.includes(type),
    ).map((type) => forbid('remove', type)),
    ...DECISIONS.filter(
      (type) =>
        subresource === 'status' &&
        types.includes(type) &&
        !isSameJson(getConditions(csr, type), getConditions(before, type)),
    ).map((type) => forbid(hasCsrCondition(before, type) ? 'modify' : 'add', type)),
    ...errorsIf(
      before.status?.certificate && before.status.certificate !== certificate,
      forbiddenField('status.certificate', 'updates may not modify existing certificate content'),
    ),
  ];
}

function validateCertificate(certificate: string): FieldErrors {
  const blocks = readPemBlocks(certificate);
  const other = blocks.find(({ type }) => type !== 'CERTIFICATE');
  const detail = other
    ? `only CERTIFICATE PEM blocks are allowed, found "${other.type}"`
    : 'must contain at least one CERTIFICATE PEM block';
  return errorsIf(
    other || blocks.length === 0,
    invalidValue('status.certificate', '<certificate data>', detail),
  );
}

export function isCsrStatusWrite({ type }: Kind, subresource: string): boolean {
  return subresource !== '' && type === 'CertificateSigningRequest';
}
