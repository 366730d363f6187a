/**
 * Small kinds that are stored and printed, and that no simulated component reads.
 */

import { isSameJson } from '../../../base/kernel/json';
import {
  checkDnsSubdomain,
  checkPathSegment,
  checkQualifiedName,
  type NameRule,
} from '../../../kube/api/nameRules';
import type { KubeObject, LabelSelector, Labels, PodTemplate } from '../../../kube/api/types';
import { checkCidr, checkIpAddress, getCidrWarnings, hasRepeatedFamily } from './addressRules';
import { AGE_COLUMN, CREATED_AT_COLUMN, column, formatLabels, NAME_COLUMN } from './columns';
import {
  errorsIf,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  validateEach,
  validateImmutable,
} from './fieldErrors';
import { getCollection } from './goValues';
import { defineTypedKind, getField, withEmptyStatus } from './kind';
import { validateOptional, validateRequired, validateWith } from './metadataRules';
import { validateLabelSelector } from './placementRules';
import { applyTemplateDefaults } from './podDefaults';
import { validatePodTemplate } from './podRules';
import { getPodWarnings } from './podWarnings';
import { validateNonNegativeQuantity } from './resourceRules';
import { validateParameters } from './storageKinds';

interface PodTemplateObject extends KubeObject {
  readonly template: PodTemplate;
}

export const podTemplateKind = defineTypedKind<PodTemplateObject>({
  apiVersion: 'v1',
  kind: 'PodTemplate',
  resource: 'podtemplates',
  isNamespaced: true,
  subresources: [],
  returnsDeleted: true,
  applyDefaults: (object) => ({ ...object, template: applyTemplateDefaults(object.template) }),
  validate: ({ template }) => validatePodTemplate(template, 'template'),
  getWarnings: ({ metadata, template }, before) =>
    metadata.generation === before?.metadata.generation
      ? []
      : getPodWarnings(template, 'template.'),
  bumpsGeneration: (object, before) => !isSameJson(object.template, before.template),
  columns: [
    NAME_COLUMN,
    column<PodTemplateObject>('Containers', ({ template }) =>
      template.spec.containers.map(({ name }) => name).join(','),
    ),
    column<PodTemplateObject>('Images', ({ template }) =>
      template.spec.containers.map(({ image }) => image).join(','),
    ),
    column<PodTemplateObject>('Pod Labels', ({ template }) =>
      formatLabels(template.metadata?.labels),
    ),
  ],
});

export interface IpAddress extends KubeObject {
  readonly spec?: {
    readonly parentRef?: Partial<Record<'group' | 'resource' | 'namespace' | 'name', string>>;
  };
}

export const ipAddressKind = defineTypedKind<IpAddress>({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'IPAddress',
  resource: 'ipaddresses',
  isNamespaced: false,
  shortNames: ['ip'],
  subresources: [],
  name: checkIpAddress,
  validate: ({ spec }, before) => {
    const { parentRef: reference } = spec ?? {};
    const field = 'spec.parentRef';
    const { group = '', resource = '', namespace = '', name = '' } = reference ?? {};
    const shown = reference && {
      Group: group,
      Resource: resource,
      Namespace: namespace,
      Name: name,
    };
    return [
      ...errorsIf(!reference, required(field)),
      ...errorsIf(
        reference,
        ...validateOptional(`${field}.group`, group, checkDnsSubdomain),
        ...validateRequired(`${field}.resource`, resource, checkPathSegment),
        ...validateRequired(`${field}.name`, name, checkPathSegment),
        ...validateOptional(`${field}.namespace`, namespace, checkPathSegment),
      ),
      ...errorsIf(
        before && !isSameJson(spec, before.spec),
        invalidValue(field, shown, 'field is immutable'),
      ),
    ];
  },
  columns: [
    NAME_COLUMN,
    column<IpAddress>('ParentRef', ({ spec }) => {
      const { resource, group, namespace, name } = spec?.parentRef ?? {};
      return [group ? `${resource}.${group}` : resource, namespace, name].filter(Boolean).join('/');
    }),
    { ...AGE_COLUMN, isUndeclared: true },
  ],
});

const checkNetwork: NameRule = (cidr) =>
  checkCidr(cidr).length === 0 && getCidrWarnings('', cidr).length > 0
    ? ['must not have bits set beyond the prefix length']
    : checkCidr(cidr);

interface ServiceCidr extends KubeObject {
  readonly spec?: { readonly cidrs?: readonly string[] };
}

export const serviceCidrKind = defineTypedKind<ServiceCidr>({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'ServiceCIDR',
  resource: 'servicecidrs',
  isNamespaced: false,
  prepareForCreate: withEmptyStatus,
  validate: ({ spec }, before) => {
    const [cidrs, old] = [spec?.cidrs, before?.spec?.cidrs];
    // A range of the other IP family may be added.
    if (old && cidrs?.length === old.length)
      return validateEach(cidrs, 'spec.cidrs', (cidr, at, i) =>
        validateImmutable(at, cidr, old[i]),
      );
    if (old && cidrs?.length !== 2)
      return validateImmutable('spec.cidrs', getCollection(spec, 'cidrs'), old);
    if (!cidrs) return [required('spec.cidrs', 'at least one CIDR required')];
    if (cidrs.length > 2)
      return [invalidValue('spec.cidrs', cidrs, 'may only hold up to 2 values')];
    if (old && cidrs[0] !== old[0]) return validateImmutable('spec.cidrs[0]', cidrs[0], old[0]);
    return [
      ...validateEach(cidrs, 'spec.cidrs', (cidr, at) => validateWith(at, cidr, checkNetwork)),
      ...errorsIf(
        hasRepeatedFamily(cidrs),
        invalidValue(
          'spec.cidrs',
          cidrs,
          'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64',
        ),
      ),
    ];
  },
  columns: [
    NAME_COLUMN,
    column<ServiceCidr>('CIDRs', ({ spec }) => spec?.cidrs?.join(',') ?? ''),
    AGE_COLUMN,
  ],
});

export const storageCapacityKind = defineTypedKind<
  KubeObject & {
    readonly storageClassName: string;
    readonly capacity?: string;
    readonly nodeTopology?: LabelSelector;
  }
>({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'CSIStorageCapacity',
  resource: 'csistoragecapacities',
  isNamespaced: true,
  subresources: [],
  isUnconditional: false,
  validate: ({ storageClassName, nodeTopology, capacity }, before) => [
    ...validateLabelSelector(nodeTopology, 'nodeTopology'),
    ...validateWith('storageClassName', storageClassName, checkDnsSubdomain),
    ...validateNonNegativeQuantity('capacity', capacity),
    ...(before
      ? [
          ...validateImmutable('nodeTopology', nodeTopology, before.nodeTopology, 'LabelSelector'),
          ...validateImmutable('storageClassName', storageClassName, before.storageClassName),
        ]
      : NO_ERRORS),
  ],
  columns: [NAME_COLUMN, CREATED_AT_COLUMN],
});

interface VolumeAttributesClass extends KubeObject {
  readonly driverName: string;
  readonly parameters?: Labels;
}

export const volumeAttributesClassKind = defineTypedKind<VolumeAttributesClass>({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'VolumeAttributesClass',
  resource: 'volumeattributesclasses',
  isNamespaced: false,
  shortNames: ['vac'],
  subresources: [],
  returnsDeleted: true,
  validate: ({ driverName, parameters }, before) => [
    ...Object.entries({ driverName, parameters })
      .filter(([name, value]) => before && !isSameJson(value, getField(before, name)))
      .map(([name]) => forbiddenField(name, `updates to ${name} are forbidden.`)),
    ...validateRequired('driverName', driverName.toLowerCase(), checkQualifiedName),
    ...errorsIf(!parameters, required('parameters', 'must contain at least one key/value pair')),
    ...validateParameters(parameters),
  ],
  columns: [
    NAME_COLUMN,
    column<VolumeAttributesClass>('DriverName', ({ driverName }) => driverName),
    AGE_COLUMN,
  ],
});
