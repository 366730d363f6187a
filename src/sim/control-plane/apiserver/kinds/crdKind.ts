import { isSameJson } from '../../../base/kernel/json';
import {
  countUtf8Bytes,
  formatGoValue,
  getGoTypeName,
  UNPRINTABLE,
} from '../../../base/text/goFormat';
import { findByJsonPath } from '../../../base/text/jsonPath';
import { isConditionTrue } from '../../../kube/api/conditions';
import { checkDns1035Label, checkDnsSubdomain } from '../../../kube/api/nameRules';
import type { Condition, KubeObject } from '../../../kube/api/types';
import { AGE_COLUMN, type Column, NAME_COLUMN } from './columns';
import { CRD_COLUMNS } from './crdColumns';
import {
  applyConversionDefaults,
  type Conversion,
  createCustomValidator,
  getFormatWarnings,
  validateConversion,
  validateCrdSchema,
  validateSelectableFields,
} from './crdRules';
import {
  errorsIf,
  type FieldErrors,
  invalidValue,
  NO_ERRORS,
  required,
  validateEach,
  validateEnum,
  validateImmutable,
} from './fieldErrors';
import { getCollection } from './goValues';
import { defineKind, defineTypedKind, hasSpecChanged, type Kind, type ScalePaths } from './kind';
import { validateIfSet } from './metadataRules';
import { getFinalizerWarnings } from './objectMetaRules';
import { applyDeepDefaults } from './podDefaults';
import { applySchemaDefaults, type CrdSchema } from './schemaRules';
import { hasDefaults } from './structuralRules';

/**
 * The CustomResourceDefinition kind, and the custom kinds that it defines (apiextensions-apiserver
 * pkg/apis/apiextensions, pkg/registry).
 */
export interface CustomResourceDefinition extends KubeObject {
  readonly spec: {
    readonly group: string;
    readonly scope: string;
    readonly names: CrdNames;
    readonly versions: readonly CrdVersion[];
    readonly preserveUnknownFields?: boolean;
    readonly conversion: Conversion;
  };
  readonly status: {
    readonly acceptedNames?: CrdNames;
    readonly conditions?: readonly Condition[] | null;
    readonly storedVersions?: readonly string[];
  };
}
export interface CrdNames {
  readonly plural: string;
  readonly singular?: string;
  readonly kind: string;
  readonly listKind?: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
}
interface CrdVersion {
  readonly name: string;
  readonly served: boolean;
  readonly storage: boolean;
  readonly deprecated?: boolean;
  readonly deprecationWarning?: string;
  readonly schema?: { readonly openAPIV3Schema?: CrdSchema };
  readonly subresources?: { readonly status?: object; readonly scale?: ScalePaths };
  readonly additionalPrinterColumns?: readonly PrinterColumn[];
  readonly selectableFields?: readonly { readonly jsonPath: string }[];
}
interface PrinterColumn {
  readonly name: string;
  readonly description?: string;
  readonly type: NonNullable<Column['type']> | 'string';
  readonly format?: string;
  readonly jsonPath: string;
  readonly priority?: number;
}

export const EMPTY_CRD_NAMES: CrdNames = { plural: '', kind: '' };

export const crdKind = defineTypedKind<CustomResourceDefinition>({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  resource: 'customresourcedefinitions',
  isNamespaced: false,
  shortNames: ['crd', 'crds'],
  categories: ['api-extensions'],
  prefix: '/registry/apiextensions.k8s.io/customresourcedefinitions/',
  isUnconditional: false,
  applyDefaults: (definition) => {
    const { kind } = definition.spec.names;
    const names = kind ? { singular: kind.toLowerCase(), listKind: `${kind}List` } : {};
    return applyDeepDefaults(definition, {
      spec: {
        names,
        conversion: definition.spec.conversion
          ? { webhook: applyConversionDefaults }
          : { strategy: 'None' },
        versions: [{ served: false, storage: false }],
      },
    });
  },
  prepareForCreate: (definition) =>
    withStoredVersions(definition, { conditions: null, acceptedNames: EMPTY_CRD_NAMES }),
  prepareForUpdate: (definition, before) => withStoredVersions(definition, before.status),
  bumpsGeneration: hasSpecChanged,
  validate: (definition, before) => {
    const { group, scope, names, versions, conversion, preserveUnknownFields } = definition.spec;
    return [
      ...(['generateName', 'name'] as const).flatMap((field) => {
        const name = definition.metadata[field];
        return errorsIf(
          before === null && name && name !== `${names.plural}.${group}`,
          invalidValue(`metadata.${field}`, name, 'must be spec.names.plural+"."+spec.group'),
        );
      }),
      ...validateGroup(group),
      ...(scope === ''
        ? [required('spec.scope')]
        : validateEnum('spec.scope', scope, ['Cluster', 'Namespaced'])),
      ...errorsIf(
        preserveUnknownFields &&
          versions.some(({ schema }) => hasDefaults(schema?.openAPIV3Schema ?? {})),
        invalidValue(
          'spec.preserveUnknownFields',
          true,
          'must be false in order to use defaults in the schema',
        ),
      ),
      ...validateVersions(definition.spec),
      ...validateNames(names, 'spec.names'),
      ...validatePerVersionFields(versions),
      ...errorsIf(
        preserveUnknownFields && conversion.strategy !== 'None',
        invalidValue(
          'spec.conversion.strategy',
          conversion.strategy,
          'must be None if spec.preserveUnknownFields is true',
        ),
      ),
      ...validateConversion(conversion),
      ...(before === null ? NO_ERRORS : validateCrdUpdate(definition, before)),
      ...validateStoredVersions(definition),
      ...validateApiApproval(definition),
      ...errorsIf(
        preserveUnknownFields === true,
        invalidValue(
          'spec.preserveUnknownFields',
          true,
          'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead',
        ),
      ),
    ];
  },
  getWarnings: (definition, before) => {
    const [warnings = [], earlier = []] = [definition, before].map((item) =>
      item?.spec.versions.flatMap(({ schema }) => getFormatWarnings(schema?.openAPIV3Schema)),
    );
    return warnings.filter((warning) => !earlier.includes(warning));
  },
  columns: CRD_COLUMNS,
});

/**
 * Records the storage version. etcd may hold objects in any version that was ever the storage
 * version.
 */
function withStoredVersions(
  definition: CustomResourceDefinition,
  status: CustomResourceDefinition['status'],
): CustomResourceDefinition {
  const stored = definition.spec.versions.find(({ storage }) => storage)?.name ?? [];
  return {
    ...definition,
    status: {
      ...status,
      storedVersions: [...new Set((status.storedVersions ?? []).concat(stored))],
    },
  };
}

/** CRD validation joins all problems with a name into one error. */
function validateCrdName(
  field: string,
  value: string,
  problems = checkDns1035Label(value),
  prefix = '',
): FieldErrors {
  return errorsIf(problems.length > 0, invalidValue(field, value, prefix + problems.join(',')));
}

function validateGroup(group: string): FieldErrors {
  if (group === '') return [required('spec.group')];
  const problems = checkDnsSubdomain(group);
  return validateCrdName(
    'spec.group',
    group,
    problems.length > 0 || group.includes('.')
      ? problems
      : ['should be a domain with at least one dot'],
  );
}

/** The names in a status may be missing. */
export function validateNames(
  names: CrdNames,
  at: 'spec.names' | 'status.acceptedNames',
): FieldErrors {
  const nameErrors = (['plural', 'singular', 'kind', 'listKind'] as const).flatMap((nameField) => {
    const [field, name] = [`${at}.${nameField}`, names[nameField]];
    if (!name) return errorsIf(at === 'spec.names', required(field));
    return /kind/i.test(nameField)
      ? validateCrdName(
          field,
          name,
          checkDns1035Label(name.toLowerCase()),
          'may have mixed case, but should otherwise match: ',
        )
      : validateCrdName(field, name);
  });
  return [
    ...nameErrors,
    ...validateEach(names.shortNames, `${at}.shortNames`, (name, at) => validateCrdName(at, name)),
    ...errorsIf(
      names.kind !== '' && names.kind === names.listKind,
      invalidValue(`${at}.listKind`, names.kind, 'kind and listKind may not be the same'),
    ),
    ...validateEach(names.categories, `${at}.categories`, (name, at) => validateCrdName(at, name)),
  ];
}

function checkDeprecationWarning(text: string): string[] {
  if (text === '') return ['must not be an empty string'];
  const at = text.search(UNPRINTABLE);
  return [
    ...(countUtf8Bytes(text) > 256 ? ['must be <= 256 characters long'] : []),
    ...(at < 0
      ? []
      : [
          `must only contain printable UTF-8 characters; non-printable character found at index ${countUtf8Bytes(text.slice(0, at))}`,
        ]),
  ];
}

function validateVersions(spec: CustomResourceDefinition['spec']): FieldErrors {
  const { versions } = spec;
  const field = 'spec.versions';
  const goStructs = versions.map(
    ({ name, served, storage, deprecated = false, deprecationWarning = null }) => ({
      Name: name,
      Served: served,
      Storage: storage,
      Deprecated: deprecated,
      DeprecationWarning: deprecationWarning,
      Schema: null,
      Subresources: null,
      AdditionalPrinterColumns: null,
      SelectableFields: null,
    }),
  );
  return [
    ...validateEach(versions, field, ({ schema }, at) =>
      errorsIf(!schema?.openAPIV3Schema, required(`${at}.schema.openAPIV3Schema`)),
    ),
    ...validateEach(versions, field, ({ name, deprecated, deprecationWarning: warning }, at) => [
      ...validateCrdName(`${at}.name`, name),
      ...validateIfSet(`${at}.deprecationWarning`, warning, (text) =>
        deprecated ? checkDeprecationWarning(text) : ['can only be set for deprecated versions'],
      ),
    ]),
    ...errorsIf(
      new Set(versions.map(({ name }) => name)).size < versions.length,
      invalidValue(field, goStructs, 'must contain unique version names'),
    ),
    ...errorsIf(
      versions.filter(({ storage }) => storage).length !== 1,
      invalidValue(
        field,
        goStructs.length > 0 ? goStructs : getCollection(spec, 'versions'),
        'must have exactly one version marked as storage version',
      ),
    ),
    ...(versions[0]?.name ? validateCrdName('spec.version', versions[0].name) : NO_ERRORS),
  ];
}

/** A field that is equal in all versions is validated once, under its v1beta1 path. */
function validatePerVersionFields(versions: readonly CrdVersion[]): FieldErrors {
  const validateField = <P extends keyof CrdVersion>(
    name: P,
    rule: (validateField: CrdVersion[P] | undefined, field: string) => FieldErrors,
  ) =>
    versions.every((version) => isSameJson(version[name], versions[0]?.[name]))
      ? rule(versions[0]?.[name], `spec.${name === 'schema' ? 'validation' : name}`)
      : validateEach(versions, 'spec.versions', (version, at) =>
          rule(version[name], `${at}.${name}`),
        );
  return [
    ...validateField('schema', (schema, at) =>
      schema?.openAPIV3Schema
        ? validateCrdSchema(
            schema.openAPIV3Schema,
            `${at}.openAPIV3Schema`,
            versions.some(
              (version) => version.subresources?.status && isSameJson(version.schema, schema),
            ),
          )
        : NO_ERRORS,
    ),
    ...validateField<'subresources'>('subresources', ({ scale } = {}, at) =>
      (['spec', 'status'] as const).flatMap((root) =>
        scale
          ? validateJsonPath(
              `${at}.scale.${root}ReplicasPath`,
              scale[`${root}ReplicasPath`],
              `.${root}`,
            )
          : NO_ERRORS,
      ),
    ),
    ...validateField<'subresources'>('subresources', ({ scale } = {}, at) => {
      const path = scale?.labelSelectorPath ?? '';
      const detail = path.startsWith('.')
        ? 'should be a json path under either .spec or .status'
        : 'must be a simple json path starting with .';
      return errorsIf(
        !/^(\.(spec|status)\.|$)/.test(path),
        invalidValue(`${at}.scale.labelSelectorPath`, path, detail),
      );
    }),
    ...validateField('additionalPrinterColumns', (columns, field) =>
      validateEach(columns, field, validatePrinterColumn),
    ),
    ...validateField('selectableFields', (fields, at) =>
      validateSelectableFields(
        fields,
        at,
        versions.find((version) => version.selectableFields === fields)?.schema?.openAPIV3Schema,
      ),
    ),
  ];
}

function validateJsonPath(field: string, path: string, root = ''): FieldErrors {
  if (path === '') return [required(field)];
  const detail = path.startsWith('.')
    ? `should be a json path under ${root}`
    : 'must be a simple json path starting with .';
  return errorsIf(!path.startsWith(`${root}.`), invalidValue(field, path, detail));
}

const COLUMN_FORMATS = 'byte,date,date-time,double,float,int32,int64,password';
const COLUMN_TYPES = ['boolean', 'date', 'integer', 'number', 'string'];

function validatePrinterColumn(
  { name, type, format, jsonPath }: PrinterColumn,
  field: string,
): FieldErrors {
  const detail = `must be one of ${COLUMN_TYPES.join(',')}`;
  return [
    ...errorsIf(name === '', required(`${field}.name`)),
    ...errorsIf(
      !COLUMN_TYPES.includes(type),
      type ? invalidValue(`${field}.type`, type, detail) : required(`${field}.type`, detail),
    ),
    ...errorsIf(
      format && !COLUMN_FORMATS.split(',').includes(format),
      invalidValue(`${field}.format`, format, `must be one of ${COLUMN_FORMATS}`),
    ),
    ...validateJsonPath(`${field}.JSONPath`, jsonPath),
  ];
}

function validateCrdUpdate(
  { spec }: CustomResourceDefinition,
  before: CustomResourceDefinition,
): FieldErrors {
  const servedSpec = isConditionTrue(before.status.conditions, 'Established') ? before.spec : spec;
  return [
    ...validateImmutable('spec.scope', spec.scope, servedSpec.scope),
    ...validateImmutable('spec.names.kind', spec.names.kind, servedSpec.names.kind),
    ...validateImmutable('spec.group', spec.group, before.spec.group),
    ...validateImmutable('spec.names.plural', spec.names.plural, before.spec.names.plural),
  ];
}

function validateStoredVersions({
  spec: { versions },
  status: { storedVersions: stored = [] },
}: CustomResourceDefinition): FieldErrors {
  const field = 'status.storedVersions';
  if (stored.length === 0)
    return [invalidValue(field, null, 'must have at least one stored version')];
  return [
    ...versions
      .filter(
        ({ name, storage }, i) =>
          storage &&
          (!stored.includes(name) || versions.findIndex((other) => other.name === name) < i),
      )
      .map(({ name }) => invalidValue(field, stored, `must have the storage version ${name}`)),
    ...validateEach(stored, field, (name, at) =>
      errorsIf(
        !versions.some((version) => version.name === name),
        invalidValue(
          at,
          name,
          `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`,
        ),
      ),
    ),
  ];
}

const APPROVAL_ANNOTATION = 'api-approved.kubernetes.io';

function validateApiApproval({ metadata, spec }: CustomResourceDefinition): FieldErrors {
  const approval = metadata.annotations?.[APPROVAL_ANNOTATION] ?? '';
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(spec.group) || /^(unapproved|\w+:\/\/.)/.test(approval))
    return NO_ERRORS;
  const field = `metadata.annotations[${APPROVAL_ANNOTATION}]`;
  const formatDetail = (qualifier: string) =>
    `protected groups must have approval annotation "${APPROVAL_ANNOTATION}"${qualifier}, see https://github.com/kubernetes/enhancements/pull/1111`;
  return [
    approval === ''
      ? required(field, formatDetail(''))
      : invalidValue(
          field,
          approval,
          formatDetail(' with either a URL or a reason starting with "unapproved"'),
        ),
  ];
}

const customKindCache = new WeakMap<CustomResourceDefinition, readonly Kind[]>();

/** Returns one kind per version, served or not, and none until the definition is established. */
export function getCustomKinds(definition: CustomResourceDefinition | undefined): readonly Kind[] {
  if (definition === undefined || !isConditionTrue(definition.status.conditions, 'Established'))
    return [];
  const kinds =
    customKindCache.get(definition) ??
    definition.spec.versions.map((version) => createCustomKind(definition, version));
  customKindCache.set(definition, kinds);
  return kinds;
}

function createCustomKind(
  { metadata, spec, status }: CustomResourceDefinition,
  version: CrdVersion,
): Kind {
  const {
    group,
    versions,
    names: { plural },
  } = spec;
  const {
    kind: name,
    singular = '',
    listKind = '',
    shortNames = [],
    categories = [],
  } = status.acceptedNames ?? spec.names;
  const {
    subresources = {},
    selectableFields = [],
    additionalPrinterColumns: printerColumns,
  } = version;
  const schema = version.schema?.openAPIV3Schema ?? {};
  const apiVersion = `${group}/${version.name}`;
  const storageVersion = `${group}/${versions.find(({ storage }) => storage)?.name}`;
  const validator = createCustomValidator(schema, subresources.status !== undefined);
  // Without a conversion webhook, versions differ only in name.
  const convertTo = (targetVersion: string) => (object: KubeObject) => ({
    ...(applySchemaDefaults(schema, object) as KubeObject),
    apiVersion: targetVersion,
  });
  const getContent = ({ apiVersion, metadata, ...rest }: KubeObject) =>
    applySchemaDefaults(schema, rest);
  return defineKind({
    apiVersion,
    kind: name,
    type: 'CustomResource',
    resource: plural,
    singular,
    shortNames,
    categories,
    isNamespaced: spec.scope === 'Namespaced',
    prefix: `/registry/${group}/${plural}/`,
    subresources: (['status', 'scale'] as const).filter(
      (subresource) => subresource in subresources,
    ),
    custom: {
      schema,
      listKind,
      storageVersion,
      scale: subresources.scale,
      isServed: version.served,
      isEnding: metadata.deletionTimestamp !== undefined,
    },
    isUnconditional: false,
    deprecation: version.deprecated
      ? (version.deprecationWarning ?? `${apiVersion} ${name} is deprecated`)
      : '',
    applyDefaults: convertTo(storageVersion),
    getWarnings: (object, before) => [
      ...getFinalizerWarnings(object, before),
      ...validator.getWarnings(object, before),
    ],
    shown: convertTo(apiVersion),
    ...(!subresources.status && {
      prepareForCreate: (object) => object,
      prepareForUpdate: (object) => object,
    }),
    bumpsGeneration: (object, before) => !isSameJson(getContent(object), getContent(before)),
    validate: (object, before) => [
      ...validator.validate(object, before),
      ...validateScaleReplicas(object, subresources.scale),
      ...validateScaleSelector(object, subresources.scale?.labelSelectorPath),
    ],
    fields: (object) =>
      Object.fromEntries(
        selectableFields.map(({ jsonPath }) => [
          jsonPath.slice(1),
          stringifyValue(findByJsonPath(object, jsonPath) ?? ''),
        ]),
      ),
    columns: [
      NAME_COLUMN,
      ...(printerColumns?.map(toColumn) ?? [{ ...AGE_COLUMN, type: 'date' } as const]),
    ],
  });
}

function validateScaleReplicas(object: KubeObject, scale: ScalePaths | undefined): FieldErrors {
  return (scale ? [scale.specReplicasPath, scale.statusReplicasPath] : []).flatMap((path) => {
    const count = findByJsonPath(object, path) ?? 0;
    if (typeof count !== 'number' || !Number.isInteger(count))
      return [invalidValue(path, 0, formatAccessorError(path, count, 'int64'))];
    return [
      ...errorsIf(count < 0, invalidValue(path, count, 'should be a non-negative integer')),
      ...errorsIf(
        count >= 2 ** 31,
        invalidValue(path, count, 'should be less than or equal to 2147483647'),
      ),
    ];
  });
}

function validateScaleSelector(object: KubeObject, path = ''): FieldErrors {
  const selector = path && (findByJsonPath(object, path) ?? '');
  return errorsIf(
    typeof selector !== 'string',
    invalidValue(path, '', formatAccessorError(path, selector, 'string')),
  );
}

function formatAccessorError(path: string, value: unknown, expected: string): string {
  return `${path} accessor error: ${formatGoValue(value)} is of the type ${getGoTypeName(value)}, expected ${expected}`;
}

function stringifyValue(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

function toColumn(column: PrinterColumn): Column {
  const { name, type, jsonPath, priority = 0, format = '', description } = column;
  return {
    name,
    format,
    description:
      description || `Custom resource definition column (in JSONPath format): ${jsonPath}`,
    ...(type !== 'string' && { type }),
    ...(priority > 0 && { isWide: true }),
    cell: (object, formatAge) => {
      const value = findByJsonPath(object, jsonPath);
      if (value == null) return null;
      if (type === 'string') return stringifyValue(value);
      if (type === 'date') return typeof value === 'string' ? formatAge(value) : null;
      if (type === 'boolean') return typeof value === 'boolean' ? value : null;
      return typeof value === 'number' ? value : null;
    },
  };
}
