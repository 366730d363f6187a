/** Validation of resource names, quantities, requests and limits (pkg/apis/core/validation). */

import {
  checkDnsLabel,
  checkDnsSubdomain,
  checkQualifiedName,
  type NameRule,
} from '../../../kube/api/nameRules';
import { compareQuantities, parseQuantityNanos, toWholeUnits } from '../../../kube/api/quantity';
import { getPodResourceTotal, isExtendedResource } from '../../../kube/api/quotas';
import type { PodSpec, ResourceList, Resources } from '../../../kube/api/types';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  forbidFields,
  invalidValue,
  NO_ERRORS,
  notFound,
  required,
  unsupported,
  validateEach,
  validateEntries,
} from './fieldErrors';
import { toInternal, withEmptyFields } from './goValues';
import { validateOptional, validateRequired, validateWith } from './metadataRules';

const COUNT_RESOURCE_PATTERN =
  /^(pods|services(\.nodeports|\.loadbalancers)?|replicationcontrollers|resourcequotas|secrets|configmaps|persistentvolumeclaims)$/;
const CONTAINER_RESOURCE_PATTERN = /^(cpu|memory|ephemeral-storage)$|^hugepages-/;
export const QUOTA_RESOURCE_PATTERN = new RegExp(
  `${COUNT_RESOURCE_PATTERN.source}|^(requests\\.|limits\\.)?(cpu|memory|ephemeral-storage)$|^requests\\.storage$|^(requests\\.)?hugepages-`,
);
const STANDARD_RESOURCE_PATTERN = new RegExp(`${QUOTA_RESOURCE_PATTERN.source}|^storage$`);

/** Names without a domain must be standard Kubernetes names. */
export const checkResourceName: NameRule = (name) => {
  const problems = checkQualifiedName(name);
  return problems.length > 0 || name.includes('/') || STANDARD_RESOURCE_PATTERN.test(name)
    ? problems
    : ['must be a standard resource type or fully qualified'];
};

export const checkContainerResourceName: NameRule = (name) => {
  if (name === 'cpu' || name === 'memory') return [];
  const problems = checkResourceName(name);
  if (!name.includes('/'))
    return CONTAINER_RESOURCE_PATTERN.test(name)
      ? problems
      : [...problems, 'must be a standard resource for containers'];
  return isNative(name) || isValidExtendedName(name)
    ? problems
    : [...problems, "doesn't follow extended resource name standard"];
};

function isNative(name: string): boolean {
  return !name.includes('/') || name.includes('kubernetes.io/');
}

function isValidExtendedName(name: string): boolean {
  return isExtendedResource(name) && checkQualifiedName(`requests.${name}`).length === 0;
}

const isHugePages = (name: string) => name.startsWith('hugepages-');

/** Limits may exceed capacity, except for extended resources and huge pages. */
export function canOvercommit(name: string): boolean {
  return isNative(name) && !isHugePages(name);
}

/** Matches ValidateResourceQuantityValue. Objects and devices are counted in whole numbers. */
export function validateQuantity(field: string, name: string, amount: string): FieldErrors {
  const isCount = COUNT_RESOURCE_PATTERN.test(name) || isValidExtendedName(name);
  return [
    ...validateNonNegativeQuantity(field, amount),
    ...(isCount && (parseQuantityNanos(amount) ?? 0n) % 1_000_000_000n
      ? [invalidValue(field, amount, 'must be an integer')]
      : NO_ERRORS),
  ];
}

export function validateNonNegativeQuantity(field: string, amount: string | undefined) {
  return amount?.startsWith('-')
    ? [invalidValue(field, amount, 'must be greater than or equal to 0')]
    : NO_ERRORS;
}

interface ResourcesWithClaims extends Resources {
  readonly claims?: readonly { readonly name: string; readonly request?: string }[];
}

/** Validates requests, limits and the references to the claims of `pod`. */
export function validateResourceRequirements(
  { requests, limits, claims }: ResourcesWithClaims = {},
  field: string,
  pod: object = {},
  validateName = (at: string, name: string) => validateWith(at, name, checkContainerResourceName),
): FieldErrors {
  if (!requests && !limits && !claims) return NO_ERRORS;
  const names = Object.keys({ ...requests, ...limits });
  return [
    ...validateEntries(limits, `${field}.limits`, (name, amount, at) => [
      ...validateName(at, name),
      ...validateQuantity(at, name, amount),
      ...validatePageCount(at, name, amount),
    ]),
    ...validateEntries(requests, `${field}.requests`, (name, amount, at) => [
      ...validateName(at, name),
      ...validateQuantity(at, name, amount),
      ...validateRequestAgainstLimit(name, amount, getAmount(limits, name), field),
      ...validatePageCount(at, name, amount),
    ]),
    ...(names.some(isHugePages) && !names.includes('cpu') && !names.includes('memory')
      ? [forbiddenField(field, 'HugePages require cpu or memory')]
      : NO_ERRORS),
    ...(claims ? validateClaimReferences(claims, `${field}.claims`, pod) : NO_ERRORS),
  ];
}

/** Reads a resource whose name is not validated yet, and so may be `constructor`. */
export function getAmount(list: ResourceList | undefined, name: string): string | undefined {
  return list && Object.hasOwn(list, name) ? list[name] : undefined;
}

function validatePageCount(field: string, name: string, amount: string): FieldErrors {
  if (!isHugePages(name)) return NO_ERRORS;
  const pageBytes = toWholeUnits(name.slice('hugepages-'.length));
  return errorsIf(
    pageBytes <= 0 || amount.startsWith('-') || toWholeUnits(amount) % pageBytes !== 0,
    invalidValue(field, amount, `${amount} is not positive integer multiple of ${name}`),
  );
}

function validateRequestAgainstLimit(
  name: string,
  request: string,
  limit: string | undefined,
  field: string,
): FieldErrors {
  if (limit === undefined)
    return canOvercommit(name)
      ? NO_ERRORS
      : [required(`${field}.limits`, 'Limit must be set for non overcommitable resources')];
  const excess = compareQuantities(request, limit);
  if (excess === 0 || (excess < 0 && canOvercommit(name))) return NO_ERRORS;
  const relation = canOvercommit(name) ? 'less than or equal' : 'equal';
  return [
    invalidValue(`${field}.requests`, request, `must be ${relation} to ${name} limit of ${limit}`),
  ];
}

interface PodClaim {
  readonly name: string;
  readonly resourceClaimName?: string;
  readonly resourceClaimTemplateName?: string;
}

export function getPodClaims(pod: object): readonly PodClaim[] | undefined {
  return (pod as { readonly resourceClaims?: readonly PodClaim[] }).resourceClaims;
}

function validateClaimReferences(
  claims: NonNullable<ResourcesWithClaims['claims']>,
  field: string,
  pod: object,
): FieldErrors {
  const known = [...new Set(getPodClaims(pod)?.flatMap(({ name }) => name || []))].sort();
  const hint = `must be one of the names in pod.spec.resourceClaims${known.length > 0 ? `: ${known.join(', ')}` : ' which is empty'}`;
  const seen: string[] = [];
  return validateEach(claims, field, ({ name, request }, at) => {
    if (name === '') return [required(at)];
    const key = request ? `${name}/${request}` : name;
    const isWholeTaken = seen.includes(name);
    const isTaken = request
      ? seen.includes(key)
      : seen.some((other) => other.startsWith(`${name}/`));
    seen.push(key);
    return [
      ...(isWholeTaken ? NO_ERRORS : validateOptional(`${at}.request`, request, checkDnsLabel)),
      ...errorsIf(isWholeTaken || isTaken, duplicate(at, isWholeTaken ? name : key)),
      ...errorsIf(!known.includes(name), notFound(at, name, hint)),
    ];
  });
}

export function validatePodClaims(spec: PodSpec, field: string): FieldErrors {
  const claims = getPodClaims(spec);
  return validateEach(claims, `${field}.resourceClaims`, (claim, at, i) => {
    const { name } = claim;
    const sources = (['resourceClaimName', 'resourceClaimTemplateName'] as const).filter(
      (source) => claim[source] !== undefined,
    );
    const detail =
      sources.length === 0
        ? 'must specify one of: `resourceClaimName`, `resourceClaimTemplateName`'
        : 'at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified';
    return [
      ...(name && claims?.findIndex((other) => other.name === name) !== i
        ? [duplicate(`${at}.name`, name)]
        : validateRequired(`${at}.name`, name, checkDnsLabel)),
      ...errorsIf(
        sources.length !== 1,
        invalidValue(at, toInternal('PodResourceClaim', claim), detail),
      ),
      ...sources.flatMap((source) =>
        validateWith(`${at}.${source}`, claim[source] ?? '', checkDnsSubdomain),
      ),
    ];
  });
}

export function isPodLevelResource(name: string): boolean {
  return name === 'cpu' || name === 'memory' || isHugePages(name);
}

/** Returns the peak total of the containers, without the pod's own resources. */
export function getContainerTotal({ resources: _, ...spec }: PodSpec, amountType: keyof Resources) {
  return getPodResourceTotal(spec, amountType);
}

/** Pod-level resources must cover those of the containers (validatePodResources). */
export function validatePodResources(spec: PodSpec, specField: string): FieldErrors {
  const resources: ResourcesWithClaims | undefined = spec.resources;
  if (resources === undefined) return NO_ERRORS;
  const field = `${specField}.resources`;
  if (getPodOs(spec) === 'windows')
    return [forbiddenField(field, 'may not be set for a windows pod')];
  const validateTotal = (amountType: keyof Resources) =>
    validateEntries(
      getContainerTotal(spec, amountType),
      `${field}.${amountType}`,
      (name, total, at) => {
        const amount = getAmount(resources[amountType], name) ?? total;
        return errorsIf(
          (amountType === 'requests' || isHugePages(name)) && compareQuantities(total, amount) > 0,
          invalidValue(
            at,
            amount,
            `must be greater than or equal to aggregate container ${amountType} of ${total}`,
          ),
        );
      },
    );
  return [
    ...forbidFields(
      withEmptyFields(resources),
      field,
      'claims',
      'claims may not be set for Resources at pod-level',
    ),
    ...validateResourceRequirements(resources, field, spec, (at, name) =>
      checkResourceName(name).length > 0 || isPodLevelResource(name)
        ? validateWith(at, name, checkResourceName)
        : [unsupported(at, name, ['cpu', 'hugepages-', 'memory'])],
    ),
    ...validateTotal('requests'),
    ...validateTotal('limits'),
    ...validateEach(spec.containers, `${field}.containers`, (container, containerField) =>
      validateEntries(container.resources?.limits, containerField, (name, limit, at) => {
        const podLimit = getAmount(resources.limits, name) ?? limit;
        return errorsIf(
          compareQuantities(limit, podLimit) > 0,
          invalidValue(
            `${at}.limits`,
            limit,
            `must be less than or equal to pod limits of ${podLimit}`,
          ),
        );
      }),
    ),
  ];
}

export function getPodOs(spec: PodSpec): string | undefined {
  return (spec as { readonly os?: { readonly name: string } }).os?.name;
}
