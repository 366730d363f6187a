import { isSameJson } from '../../../kernel/json';
import type { Condition, KubeObject } from '../../../kube/types';
import { type Causes, each, FINE, invalidValue, oneOf, required, unchanged, when } from './causes';
import { AGE, type Column, CREATED_AT, NAME } from './columns';
import { hasOtherSpec, type Kind, kind, type ScalePaths, typedKind } from './kind';
import { finalizerWarnings, serviceName, subdomain } from './metadataRules';
import { completed } from './podDefaults';
import { type Schema, schemaCauses, valueCauses, withDefaults } from './schemaRules';

/** CustomResourceDefinitions, and the kinds that they define (apiextensions-apiserver pkg/apis/apiextensions, pkg/registry). */
export interface Definition extends KubeObject {
  readonly spec: {
    readonly group: string;
    readonly scope: string;
    readonly names: Names;
    readonly versions: readonly Version[];
    readonly preserveUnknownFields?: boolean;
    readonly conversion: { readonly strategy: string };
  };
  readonly status: {
    readonly acceptedNames?: Names;
    readonly conditions?: readonly Condition[] | null;
    readonly storedVersions?: readonly string[];
  };
}
export interface Names {
  readonly plural: string;
  readonly singular?: string;
  readonly kind: string;
  readonly listKind?: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
}
interface Version {
  readonly name: string;
  readonly served: boolean;
  readonly storage: boolean;
  readonly deprecated?: boolean;
  readonly deprecationWarning?: string;
  readonly schema?: { readonly openAPIV3Schema?: Schema };
  readonly subresources?: { readonly status?: object; readonly scale?: ScalePaths };
  readonly additionalPrinterColumns?: readonly Printed[];
  readonly selectableFields?: readonly { readonly jsonPath: string }[];
}
interface Printed {
  readonly name: string;
  readonly type: NonNullable<Column['type']> | 'string';
  readonly jsonPath: string;
  readonly priority?: number;
}

export const NO_NAMES: Names = { plural: '', kind: '' };

export const definitionKind = typedKind<Definition>({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  resource: 'customresourcedefinitions',
  isNamespaced: false,
  shortNames: ['crd', 'crds'],
  categories: ['api-extensions'],
  prefix: '/registry/apiextensions.k8s.io/customresourcedefinitions/',
  isUnconditional: false,
  defaulted: (definition) => {
    const { kind } = definition.spec.names;
    const names = { singular: kind.toLowerCase(), listKind: kind && `${kind}List` };
    return completed(definition, {
      spec: {
        names,
        conversion: { strategy: 'None' },
        versions: [{ served: false, storage: false }],
      },
    });
  },
  created: (definition) => withStored(definition, { conditions: null, acceptedNames: NO_NAMES }),
  updated: (definition, before) => withStored(definition, before.status),
  renewed: hasOtherSpec,
  refused: (definition, before) => {
    const { group, scope, names, versions, conversion, preserveUnknownFields } = definition.spec;
    const { name } = definition.metadata;
    return [
      ...when(
        before === null && name !== `${names.plural}.${group}`,
        invalidValue('metadata.name', name, 'must be spec.names.plural+"."+spec.group'),
      ),
      ...groupCauses(group),
      ...(scope === ''
        ? [required('spec.scope')]
        : oneOf('spec.scope', scope, ['Cluster', 'Namespaced'])),
      ...versionCauses(versions),
      ...nameCauses(names),
      ...partCauses(versions),
      ...oneOf('spec.conversion.strategy', conversion.strategy, ['None', 'Webhook']),
      ...(before === null ? FINE : changeCauses(definition, before)),
      ...storedCauses(definition),
      ...approvalCauses(definition),
      ...when(
        preserveUnknownFields === true,
        invalidValue(
          'spec.preserveUnknownFields',
          true,
          'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead',
        ),
      ),
    ];
  },
  columns: [NAME, CREATED_AT],
});

export function holds({ status }: Definition, type: string): boolean {
  return status.conditions?.some((one) => one.type === type && one.status === 'True') ?? false;
}

/** Objects may lie in etcd in every version that has ever been the stored one. */
function withStored(definition: Definition, status: Definition['status']): Definition {
  const stored = definition.spec.versions.find(({ storage }) => storage)?.name ?? [];
  return {
    ...definition,
    status: {
      ...status,
      storedVersions: [...new Set((status.storedVersions ?? []).concat(stored))],
    },
  };
}

/** Here all that is wrong with a name is one cause. */
function joined(field: string, value: string, wrong = serviceName(value), lead = ''): Causes {
  return when(wrong.length > 0, invalidValue(field, value, lead + wrong.join(',')));
}

function groupCauses(group: string): Causes {
  if (group === '') return [required('spec.group')];
  const wrong = subdomain(group);
  return joined(
    'spec.group',
    group,
    wrong.length > 0 || group.includes('.') ? wrong : ['should be a domain with at least one dot'],
  );
}

function nameCauses(names: Names): Causes {
  const given = (['plural', 'singular', 'kind', 'listKind'] as const).flatMap((which) => {
    const [field, name] = [`spec.names.${which}`, names[which]];
    if (!name) return [required(field)];
    return /kind/i.test(which)
      ? joined(
          field,
          name,
          serviceName(name.toLowerCase()),
          'may have mixed case, but should otherwise match: ',
        )
      : joined(field, name);
  });
  return [
    ...given,
    ...each(names.shortNames, 'spec.names.shortNames', (name, at) => joined(at, name)),
    ...when(
      names.kind !== '' && names.kind === names.listKind,
      invalidValue('spec.names.listKind', names.kind, 'kind and listKind may not be the same'),
    ),
    ...each(names.categories, 'spec.names.categories', (name, at) => joined(at, name)),
  ];
}

function versionCauses(versions: readonly Version[]): Causes {
  const field = 'spec.versions';
  const shown = versions.map(({ name, served, storage }) => ({
    Name: name,
    Served: served,
    Storage: storage,
    Deprecated: false,
    DeprecationWarning: null,
    Schema: null,
    Subresources: null,
    AdditionalPrinterColumns: null,
    SelectableFields: null,
  }));
  return [
    ...each(versions, field, ({ schema }, at) =>
      when(!schema?.openAPIV3Schema, required(`${at}.schema.openAPIV3Schema`)),
    ),
    ...each(versions, field, ({ name }, at) => joined(`${at}.name`, name)),
    ...when(
      new Set(versions.map(({ name }) => name)).size < versions.length,
      invalidValue(field, shown, 'must contain unique version names'),
    ),
    ...when(
      versions.filter(({ storage }) => storage).length !== 1,
      invalidValue(
        field,
        shown.length > 0 ? shown : null,
        'must have exactly one version marked as storage version',
      ),
    ),
    ...(versions[0]?.name ? joined('spec.version', versions[0].name) : FINE),
  ];
}

/** What all versions have in common is judged once, under the name that it had in v1beta1. */
function partCauses(versions: readonly Version[]): Causes {
  const part = <P extends keyof Version>(
    name: P,
    rule: (part: Version[P] | undefined, field: string) => Causes,
  ) =>
    versions.every((one) => isSameJson(one[name], versions[0]?.[name]))
      ? rule(versions[0]?.[name], `spec.${name === 'schema' ? 'validation' : name}`)
      : each(versions, 'spec.versions', (one, at) => rule(one[name], `${at}.${name}`));
  return [
    ...part('schema', (schema, at) =>
      schema?.openAPIV3Schema
        ? schemaCauses(schema.openAPIV3Schema, `${at}.openAPIV3Schema`)
        : FINE,
    ),
    ...part<'subresources'>('subresources', ({ scale } = {}, at) =>
      (['spec', 'status'] as const).flatMap((under) =>
        scale
          ? pathCauses(
              `${at}.scale.${under}ReplicasPath`,
              scale[`${under}ReplicasPath`],
              `.${under}`,
            )
          : FINE,
      ),
    ),
    ...part('additionalPrinterColumns', (columns, field) => each(columns, field, columnCauses)),
  ];
}

function pathCauses(field: string, path: string, under = ''): Causes {
  if (path === '') return [required(field)];
  const why = path.startsWith('.')
    ? `should be a json path under ${under}`
    : 'must be a simple json path starting with .';
  return when(!path.startsWith(`${under}.`), invalidValue(field, path, why));
}

const CELLS = ['boolean', 'date', 'integer', 'number', 'string'];

function columnCauses({ name, type, jsonPath }: Printed, field: string): Causes {
  const why = `must be one of ${CELLS.join(',')}`;
  return [
    ...when(name === '', required(`${field}.name`)),
    ...when(
      !CELLS.includes(type),
      type ? invalidValue(`${field}.type`, type, why) : required(`${field}.type`, why),
    ),
    ...pathCauses(`${field}.JSONPath`, jsonPath),
  ];
}

function changeCauses({ spec }: Definition, before: Definition): Causes {
  const served = holds(before, 'Established') ? before.spec : spec;
  return [
    ...unchanged('spec.scope', spec.scope, served.scope),
    ...unchanged('spec.names.kind', spec.names.kind, served.names.kind),
    ...unchanged('spec.group', spec.group, before.spec.group),
    ...unchanged('spec.names.plural', spec.names.plural, before.spec.names.plural),
  ];
}

function storedCauses({
  spec: { versions },
  status: { storedVersions: stored = [] },
}: Definition): Causes {
  const field = 'status.storedVersions';
  if (stored.length === 0)
    return [invalidValue(field, null, 'must have at least one stored version')];
  return [
    ...versions
      .filter(({ name, storage }) => storage && !stored.includes(name))
      .map(({ name }) => invalidValue(field, stored, `must have the storage version ${name}`)),
    ...each(stored, field, (name, at) =>
      when(
        !versions.some((one) => one.name === name),
        invalidValue(
          at,
          name,
          `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`,
        ),
      ),
    ),
  ];
}

const APPROVAL = 'api-approved.kubernetes.io';

function approvalCauses({ metadata, spec }: Definition): Causes {
  const given = metadata.annotations?.[APPROVAL] ?? '';
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(spec.group) || /^(unapproved|\w+:\/\/.)/.test(given))
    return FINE;
  const field = `metadata.annotations[${APPROVAL}]`;
  const why = (how: string) =>
    `protected groups must have approval annotation "${APPROVAL}"${how}, see https://github.com/kubernetes/enhancements/pull/1111`;
  return [
    given === ''
      ? required(field, why(''))
      : invalidValue(
          field,
          given,
          why(' with either a URL or a reason starting with "unapproved"'),
        ),
  ];
}

const defined = new WeakMap<Definition, readonly Kind[]>();

/** One kind for each of its versions, served or not; none before it is established. */
export function definedBy(definition: Definition | undefined): readonly Kind[] {
  if (definition === undefined || !holds(definition, 'Established')) return [];
  const kinds =
    defined.get(definition) ?? definition.spec.versions.map((one) => customKind(definition, one));
  defined.set(definition, kinds);
  return kinds;
}

function customKind({ metadata, spec, status }: Definition, version: Version): Kind {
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
  const { subresources = {}, selectableFields = [], additionalPrinterColumns: printed } = version;
  const schema = version.schema?.openAPIV3Schema ?? {};
  const apiVersion = `${group}/${version.name}`;
  // Without a webhook versions differ in nothing but their names.
  const inVersion = (wanted: string) => (object: KubeObject) => ({
    ...(withDefaults(schema, object) as KubeObject),
    apiVersion: wanted,
  });
  const content = ({ apiVersion, metadata, ...rest }: KubeObject) => withDefaults(schema, rest);
  return kind({
    apiVersion,
    kind: name,
    type: 'CustomResource',
    resource: plural,
    singular,
    shortNames,
    categories,
    isNamespaced: spec.scope === 'Namespaced',
    prefix: `/registry/${group}/${plural}/`,
    subresources: (['status', 'scale'] as const).filter((one) => one in subresources),
    custom: {
      schema,
      listKind,
      scale: subresources.scale,
      isServed: version.served,
      isEnding: metadata.deletionTimestamp !== undefined,
    },
    isUnconditional: false,
    deprecation: version.deprecated
      ? (version.deprecationWarning ?? `${apiVersion} ${name} is deprecated`)
      : '',
    defaulted: inVersion(`${group}/${versions.find(({ storage }) => storage)?.name}`),
    warned: finalizerWarnings,
    shown: inVersion(apiVersion),
    ...(!subresources.status && { created: (object) => object, updated: (object) => object }),
    renewed: (object, before) => !isSameJson(content(object), content(before)),
    refused: (object, before) => [
      ...valueCauses(schema, object, '', before),
      ...replicaCauses(object, subresources.scale),
    ],
    fields: (object) =>
      Object.fromEntries(
        selectableFields.map(({ jsonPath }) => [
          jsonPath.slice(1),
          textOf(valueAt(object, jsonPath) ?? ''),
        ]),
      ),
    columns: [NAME, ...(printed?.map(columnOf) ?? [{ ...AGE, type: 'date' } as const])],
  });
}

function replicaCauses(object: KubeObject, scale: ScalePaths | undefined): Causes {
  return (scale ? [scale.specReplicasPath, scale.statusReplicasPath] : []).flatMap((path) => {
    const count = Number(valueAt(object, path));
    return when(count < 0, invalidValue(path, count, 'should be a non-negative integer'));
  });
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

function columnOf({ name, type, jsonPath, priority = 0 }: Printed): Column {
  return {
    name,
    ...(type !== 'string' && { type }),
    ...(priority > 0 && { isWide: true }),
    cell: (object, since) => {
      const value = valueAt(object, jsonPath);
      if (value == null) return null;
      if (type === 'string') return textOf(value);
      if (type === 'date') return typeof value === 'string' ? since(value) : null;
      if (type === 'boolean') return typeof value === 'boolean' ? value : null;
      return typeof value === 'number' ? value : null;
    },
  };
}

const STEP =
  /\.((?:\\.|[^.[])+)|\['([^']*)'\]|\[(-?\d+|\*)\]|\[\?\(@(\S+?) *([=!])= *["']?(.*?)["']?\)\]/g;

/** The first match of a JSONPath of fields, positions, `[*]` and `[?(@.type=="Ready")]`. */
export function valueAt(object: unknown, path: string): unknown {
  let found = [object];
  for (const [, plain, quoted, position, key = '', sign, wanted] of path.matchAll(STEP)) {
    const name = (plain ?? quoted)?.replaceAll('\\', '');
    found = found.flatMap((value) => {
      if (name !== undefined)
        return Object.hasOwn(Object(value), name) ? [Object(value)[name]] : [];
      if (!Array.isArray(value)) return [];
      if (position !== undefined) return position === '*' ? value : [value.at(Number(position))];
      return value.filter((one) => (textOf(valueAt(one, key)) === wanted) === (sign === '='));
    });
  }
  return found[0];
}
