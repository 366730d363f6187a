/**
 * The kinds of dynamic resource allocation (pkg/apis/resource). They are stored, and only a real
 * scheduler acts on them.
 */

import type { KubeObject } from '../../../kube/api/types';
import { AGE_COLUMN, column, NAME_COLUMN } from './columns';
import {
  type DeviceClaimSpec,
  type DeviceClassSpec,
  type DeviceCount,
  type ResourceClaim,
  type ResourceSliceSpec,
  validateDeviceClaim,
  validateDeviceClass,
  validateResourceSlice,
} from './deviceRules';
import { validateImmutable } from './fieldErrors';
import { defineTypedKind, hasSpecChanged, withEmptyStatus } from './kind';
import { validateTemplateMetadata } from './objectMetaRules';
import { applyDeepDefaults } from './podDefaults';

const API_VERSION = 'resource.k8s.io/v1';

interface ResourceClaimTemplate extends KubeObject {
  readonly spec: { readonly metadata?: object; readonly spec: DeviceClaimSpec };
}

interface ResourceSlice extends KubeObject {
  readonly spec: ResourceSliceSpec;
}

export const deviceClassKind = defineTypedKind<KubeObject & { readonly spec: DeviceClassSpec }>({
  apiVersion: API_VERSION,
  kind: 'DeviceClass',
  resource: 'deviceclasses',
  isNamespaced: false,
  subresources: [],
  returnsDeleted: true,
  bumpsGeneration: hasSpecChanged,
  validate: ({ spec }) => validateDeviceClass(spec),
});

export const resourceClaimKind = defineTypedKind<ResourceClaim>({
  apiVersion: API_VERSION,
  kind: 'ResourceClaim',
  // `ResourceClaim` is the type of a container's reference to a claim.
  type: 'ResourceResourceClaim',
  resource: 'resourceclaims',
  isNamespaced: true,
  returnsDeleted: true,
  applyDefaults: (claim) => ({ ...claim, spec: applyClaimDefaults(claim.spec) }),
  prepareForCreate: withEmptyStatus,
  validate: ({ spec }, before) => [
    ...validateImmutable('spec', spec, before?.spec ?? spec, 'resource.ResourceClaimSpec'),
    ...validateDeviceClaim(spec, 'spec'),
  ],
  columns: [NAME_COLUMN, column<ResourceClaim>('State', formatClaimState), AGE_COLUMN],
});

export const resourceClaimTemplateKind = defineTypedKind<ResourceClaimTemplate>({
  apiVersion: API_VERSION,
  kind: 'ResourceClaimTemplate',
  resource: 'resourceclaimtemplates',
  isNamespaced: true,
  subresources: [],
  returnsDeleted: true,
  applyDefaults: (template) => ({
    ...template,
    spec: { metadata: {}, ...template.spec, spec: applyClaimDefaults(template.spec.spec) },
  }),
  validate: ({ spec }, before) => [
    ...validateImmutable('spec', spec, before?.spec ?? spec, 'resource.ResourceClaimTemplateSpec'),
    ...validateTemplateMetadata(spec.metadata, 'spec.metadata'),
    ...validateDeviceClaim(spec.spec, 'spec.spec'),
  ],
});

export const resourceSliceKind = defineTypedKind<ResourceSlice>({
  apiVersion: API_VERSION,
  kind: 'ResourceSlice',
  resource: 'resourceslices',
  isNamespaced: false,
  subresources: [],
  returnsDeleted: true,
  bumpsGeneration: hasSpecChanged,
  validate: ({ spec }, before) => validateResourceSlice(spec, before?.spec),
  fields: ({ spec }) => ({ 'spec.nodeName': spec.nodeName ?? '', 'spec.driver': spec.driver }),
  columns: [
    NAME_COLUMN,
    column<ResourceSlice>('Node', ({ spec }) => spec.nodeName ?? ''),
    column<ResourceSlice>('Driver', ({ spec }) => spec.driver),
    column<ResourceSlice>('Pool', ({ spec }) => spec.pool.name),
    AGE_COLUMN,
  ],
});

function applyClaimDefaults({ devices = {} }: DeviceClaimSpec): DeviceClaimSpec {
  const requests = devices.requests?.map(({ exactly, firstAvailable, ...request }) => ({
    ...request,
    ...(exactly && { exactly: applyCountDefaults(exactly) }),
    ...(firstAvailable && { firstAvailable: firstAvailable.map(applyCountDefaults) }),
  }));
  return { devices: { ...devices, requests: requests ?? null } };
}

function applyCountDefaults<R extends DeviceCount>(input: R): R {
  const request = applyDeepDefaults(input, { tolerations: [{ operator: 'Equal' }] });
  const { allocationMode = 'ExactCount' } = request;
  return { ...(allocationMode === 'ExactCount' && { count: 1 }), ...request, allocationMode };
}

/** pkg/printers/internalversion/printers.go, resourceClaimState. */
function formatClaimState({ metadata, status }: ResourceClaim): string {
  const isDeleted = metadata.deletionTimestamp !== undefined;
  return [
    isDeleted && 'deleted',
    status?.allocation ? 'allocated' : !isDeleted && 'pending',
    status?.allocation && status.reservedFor?.length && 'reserved',
  ]
    .filter(Boolean)
    .join(',');
}
