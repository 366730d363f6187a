/** Validation of the kinds of dynamic resource allocation (pkg/apis/resource/validation). */

import {
  checkDnsLabel,
  checkDnsSubdomain,
  checkLabelValue,
  checkQualifiedName,
  type NameRule,
} from '../../../kube/api/nameRules';
import type { KubeObject, NodeSelectorTerm } from '../../../kube/api/types';
import { getCelLibrary } from '../cel';
import { validateConditions, type WithConditions } from './conditionRules';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  requireFields,
  tooLongError,
  validateEach,
  validateEntries,
  validateEnum,
  validateImmutable,
  validateMaxItems,
} from './fieldErrors';
import { getCollection, toInternal } from './goValues';
import { validateOptional, validateRequired, validateWith } from './metadataRules';
import { validateNodeSelector } from './placementRules';
import { validateCsiDriverName } from './volumeRules';

interface Named {
  readonly name: string;
}
type Selectors = readonly { readonly cel?: { readonly expression: string } }[];
interface DeviceConfig {
  readonly requests?: readonly string[];
  readonly opaque?: { readonly driver: string; readonly parameters: unknown };
}
export interface DeviceCount {
  readonly deviceClassName: string;
  readonly allocationMode?: string;
  readonly count?: number;
  readonly selectors?: Selectors;
  readonly tolerations?: readonly Partial<
    Record<'key' | 'operator' | 'value' | 'effect', string>
  >[];
}
interface DeviceRequest extends Named {
  readonly exactly?: DeviceCount;
  readonly firstAvailable?: readonly (DeviceCount & Named)[];
}
export interface DeviceClaimSpec {
  readonly devices?: {
    readonly requests?: readonly DeviceRequest[] | null;
    readonly constraints?: readonly {
      readonly requests?: readonly string[];
      readonly matchAttribute?: string;
      readonly distinctAttribute?: string;
    }[];
    readonly config?: readonly DeviceConfig[];
  };
}
export interface DeviceClassSpec {
  readonly selectors?: Selectors;
  readonly config?: readonly DeviceConfig[];
}
type DeviceId = Readonly<Record<'driver' | 'pool' | 'device', string>>;
export interface ResourceClaim extends KubeObject {
  readonly spec: DeviceClaimSpec;
  readonly status?: {
    readonly allocation?: {
      readonly devices?: {
        readonly results?: readonly (DeviceId & { readonly request: string })[];
      };
      readonly nodeSelector?: ResourceSliceSpec['nodeSelector'];
    };
    readonly reservedFor?: readonly { readonly uid: string }[];
    readonly devices?: readonly (DeviceId & WithConditions)[];
  };
}
type Attribute = Partial<Record<'int' | 'bool', unknown> & Record<'string' | 'version', string>>;
export interface ResourceSliceSpec {
  readonly driver: string;
  readonly pool: Named & Record<'generation' | 'resourceSliceCount', number>;
  readonly nodeName?: string;
  readonly nodeSelector?: { readonly nodeSelectorTerms: readonly NodeSelectorTerm[] };
  readonly allNodes?: boolean;
  readonly devices?: readonly (Named & {
    readonly attributes?: Readonly<Record<string, Attribute>>;
    readonly capacity?: Readonly<Record<string, unknown>>;
  })[];
}

const MAX_LIST_ITEMS = 32;

/** Validates a bounded list, and reports repeated keys at `keyField` of an item. */
function validateSet<T>(
  list: readonly T[] | null | undefined,
  field: string,
  rule: (item: T, field: string) => FieldErrors,
  { keyField, max = MAX_LIST_ITEMS }: { readonly keyField?: string; readonly max?: number } = {},
): FieldErrors {
  const items = list ?? [];
  const keys = items.map((item) => (keyField ? Object(item)[keyField] : item));
  return [
    ...validateEach(items, field, rule),
    ...validateMaxItems(field, items, max),
    ...validateEach(keys, field, (key, at, i) =>
      errorsIf(keys.indexOf(key) < i, duplicate(keyField ? `${at}.${keyField}` : at, key)),
    ),
  ];
}

function validateSelectors(selectors: Selectors | undefined, field: string): FieldErrors {
  return validateSet(selectors, `${field}.selectors`, ({ cel }, at) => {
    if (cel === undefined) return [required(`${at}.cel`)];
    const problem = getCelLibrary().checkDeviceSelector(cel.expression);
    return errorsIf(problem, invalidValue(`${at}.cel.expression`, cel.expression, problem));
  });
}

function validateOpaqueConfig({ opaque }: DeviceConfig, field: string): FieldErrors {
  if (opaque === undefined) return [required(`${field}.opaque`)];
  const { driver, parameters } = opaque;
  const at = `${field}.opaque.parameters`;
  return [
    ...validateCsiDriverName(`${field}.opaque.driver`, driver),
    ...(parameters == null
      ? [required(at)]
      : errorsIf(
          typeof parameters !== 'object' || Array.isArray(parameters),
          invalidValue(at, '<value omitted>', 'must be a valid JSON object'),
        )),
  ];
}

export function validateDeviceClass({ selectors, config }: DeviceClassSpec): FieldErrors {
  return [
    ...validateSelectors(selectors, 'spec'),
    ...validateSet(config, 'spec.config', validateOpaqueConfig),
  ];
}

export function validateDeviceClaim(
  { devices = {} }: DeviceClaimSpec,
  specField: string,
): FieldErrors {
  const field = `${specField}.devices`;
  const validateReferences = (names: readonly string[] | undefined, at: string) =>
    validateSet(names, `${at}.requests`, (name, at) =>
      validateRequestReference(name, at, { devices }),
    );
  return [
    ...validateSet(devices.requests, `${field}.requests`, validateRequest, { keyField: 'name' }),
    ...validateSet(
      devices.constraints,
      `${field}.constraints`,
      ({ requests, matchAttribute, distinctAttribute }, at) => {
        const name = matchAttribute ?? distinctAttribute;
        const nameField = `${at}.${name === matchAttribute ? 'match' : 'distinct'}Attribute`;
        return [
          ...validateReferences(requests, at),
          ...(name === undefined ? [required(nameField)] : validateAttributeName(name, nameField)),
          ...errorsIf(
            name && !name.includes('/'),
            invalidValue(nameField, name, 'must include a domain'),
          ),
        ];
      },
    ),
    ...validateSet(devices.config, `${field}.config`, (config, at) => [
      ...validateReferences(config.requests, at),
      ...validateOpaqueConfig(config, at),
    ]),
  ];
}

function validateRequestReference(
  reference: string,
  field: string,
  { devices }: DeviceClaimSpec,
): FieldErrors {
  const segments = reference.split('/');
  const [name, subName] = segments;
  const request = devices?.requests?.findLast((other) => other.name === name);
  const exists =
    subName === undefined
      ? request
      : request?.firstAvailable?.some((other) => other.name === subName);
  const unknown = invalidValue(
    field,
    reference,
    "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'",
  );
  if (segments.length > 2) return [unknown];
  return [
    ...segments.flatMap((segment) => validateWith(field, segment, checkDnsLabel)),
    ...errorsIf(!exists, unknown),
  ];
}

function validateRequest(
  { name, exactly, firstAvailable }: DeviceRequest,
  field: string,
): FieldErrors {
  const detail = 'exactly one of `exactly` or `firstAvailable` is required';
  return [
    ...validateWith(`${field}.name`, name, checkDnsLabel),
    ...validateSet(
      firstAvailable,
      `${field}.firstAvailable`,
      (request, at) => [
        ...validateWith(`${at}.name`, request.name, checkDnsLabel),
        ...validateDeviceCount(request, at),
      ],
      { keyField: 'name', max: 8 },
    ),
    ...(exactly ? validateDeviceCount(exactly, `${field}.exactly`) : NO_ERRORS),
    ...errorsIf(!exactly && !firstAvailable, required(field, detail)),
    ...errorsIf(
      exactly && firstAvailable,
      invalidValue(field, null, `${detail}, but multiple fields are set`),
    ),
  ];
}

function validateDeviceCount(
  { deviceClassName, selectors, allocationMode: mode, count, tolerations }: DeviceCount,
  field: string,
): FieldErrors {
  return [
    ...validateRequired(`${field}.deviceClassName`, deviceClassName, checkDnsSubdomain),
    ...validateSelectors(selectors, field),
    ...validateEnum(`${field}.allocationMode`, mode, ['All', 'ExactCount']),
    ...errorsIf(
      mode === 'All' && count,
      invalidValue(`${field}.count`, count, "must not be specified when allocationMode is 'All'"),
    ),
    ...errorsIf(
      mode === 'ExactCount' && Number(count) <= 0,
      invalidValue(`${field}.count`, count, 'must be greater than zero'),
    ),
    ...validateEach(tolerations, `${field}.tolerations`, ({ key, operator, value, effect }, at) => [
      ...validateOptional(`${at}.key`, key, checkQualifiedName),
      ...errorsIf(
        operator === 'Exists' && value,
        invalidValue(`${at}.value`, value, 'must be empty for operator `Exists`'),
      ),
      ...errorsIf(operator === 'Equal', ...validateOptional(`${at}.value`, value, checkLabelValue)),
      ...validateEnum(`${at}.operator`, operator, ['Equal', 'Exists']),
      ...validateEnum(`${at}.effect`, effect, ['NoExecute', 'NoSchedule']),
    ]),
  ];
}

/** Requests with `adminAccess` need a namespace that allows it (pkg/registry/resource/utils.go). */
export function validateAdminAccess(
  spec: DeviceClaimSpec,
  namespace: KubeObject | null,
): FieldErrors {
  const label = 'resource.kubernetes.io/admin-access';
  const index =
    spec.devices?.requests?.findIndex(({ exactly }) => Object(exactly).adminAccess) ?? -1;
  return errorsIf(
    index >= 0 && namespace?.metadata.labels?.[label] !== 'true',
    forbiddenField(
      `spec.devices.requests[${index}].adminAccess`,
      `admin access to devices requires the \`${label}: true\` label on the containing namespace`,
    ),
  );
}

const checkIdentifier: NameRule = (name) =>
  /^[A-Za-z_]\w*$/.test(name)
    ? []
    : [
        "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is '[A-Za-z_][A-Za-z0-9_]*')",
      ];

function validateAttributeName(name: string, field: string): FieldErrors {
  if (name === '') return [required(field, 'name required')];
  const [id = '', domain, extra] = name.split('/').reverse();
  if (extra !== undefined) return NO_ERRORS;
  return [
    ...(domain
      ? validateCsiDriverName(field, domain)
      : errorsIf(domain === '', required(field, 'the domain must not be empty'))),
    ...errorsIf(id.length > 32, tooLongError(field, 32)),
    ...validateRequired(field, id, checkIdentifier, 'the name must not be empty'),
  ];
}

function validatePoolName(name: string, field: string): FieldErrors {
  if (name === '') return [required(field)];
  return [
    ...errorsIf(name.length > 253, tooLongError(field, 253)),
    ...name.split('/').flatMap((part) => validateWith(field, part, checkDnsSubdomain)),
  ];
}

export function validateResourceSlice(
  spec: ResourceSliceSpec,
  old: ResourceSliceSpec | undefined,
): FieldErrors {
  const { driver, pool, nodeName, nodeSelector, allNodes } = spec;
  const chosen = Object.entries({ nodeName, nodeSelector, allNodes }).flatMap(([name, value]) =>
    value ? `\`${name}\`` : [],
  );
  const choiceDetail =
    'exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required';
  return [
    ...validateCsiDriverName('spec.driver', driver),
    ...validatePoolName(pool.name, 'spec.pool.name'),
    ...errorsIf(
      pool.resourceSliceCount <= 0,
      invalidValue(
        'spec.pool.resourceSliceCount',
        pool.resourceSliceCount,
        'must be greater than zero',
      ),
    ),
    ...errorsIf(
      pool.generation < 0,
      invalidValue(
        'spec.pool.generation',
        pool.generation,
        'must be greater than or equal to zero',
      ),
    ),
    ...(old
      ? [
          ...validateImmutable('spec.pool.name', pool.name, old.pool.name),
          ...validateImmutable('spec.driver', driver, old.driver),
          ...validateImmutable('spec.nodeName', nodeName, old.nodeName),
        ]
      : NO_ERRORS),
    ...errorsIf(
      nodeName === '',
      invalidValue('spec.nodeName', '', 'must be either unset or set to a non-empty string'),
    ),
    ...validateOptional('spec.nodeName', nodeName, checkDnsSubdomain),
    ...validateNodeSelector(nodeSelector, 'spec.nodeSelector'),
    ...errorsIf(
      nodeSelector && nodeSelector.nodeSelectorTerms.length !== 1,
      invalidValue(
        'spec.nodeSelector.nodeSelectorTerms',
        toInternal('NodeSelectorTerm', nodeSelector?.nodeSelectorTerms) ??
          getCollection(nodeSelector, 'nodeSelectorTerms'),
        'must have exactly one node selector term',
      ),
    ),
    ...errorsIf(
      allNodes === false,
      invalidValue('spec.allNodes', false, 'must be either unset or set to true'),
    ),
    ...errorsIf(chosen.length === 0, required('spec', choiceDetail)),
    ...errorsIf(
      chosen.length > 1,
      invalidValue(
        'spec',
        `{${chosen.join(', ')}}`,
        `${choiceDetail}, but multiple fields are set`,
      ),
    ),
    ...validateSet(
      spec.devices,
      'spec.devices',
      ({ name, attributes, capacity }, at) => [
        ...validateWith(`${at}.name`, name, checkDnsLabel),
        ...validateEntries(attributes, `${at}.attributes`, (key, value, at) => [
          ...validateAttributeName(key, at),
          ...validateAttribute(value, at),
        ]),
        ...validateEntries(capacity, `${at}.capacity`, (key, _, at) =>
          validateAttributeName(key, at),
        ),
      ],
      { keyField: 'name', max: 128 },
    ),
  ];
}

const SEMVER_PATTERN = /^(0|[1-9]\d*)(\.(0|[1-9]\d*)){2}(-[\dA-Za-z.-]+)?(\+[\dA-Za-z.-]+)?$/;

function validateAttribute(attribute: Attribute, field: string): FieldErrors {
  const { int = null, bool = null, string = null, version = null } = attribute;
  const detail = 'exactly one value must be specified';
  const count = Object.keys(attribute).length;
  return [
    ...errorsIf(string && string.length > 64, tooLongError(`${field}.string`, 64)),
    ...errorsIf(
      version !== null && !SEMVER_PATTERN.test(version),
      invalidValue(
        `${field}.version`,
        version,
        'must be a string compatible with semver.org spec 2.0.0',
      ),
    ),
    ...errorsIf(version && version.length > 64, tooLongError(`${field}.version`, 64)),
    ...errorsIf(count === 0, required(field, detail)),
    ...errorsIf(
      count > 1,
      invalidValue(
        field,
        { IntValue: int, BoolValue: bool, StringValue: string, VersionValue: version },
        detail,
      ),
    ),
  ];
}

export function validateDeviceClaimStatus(
  { spec, status = {} }: ResourceClaim,
  before: ResourceClaim,
): FieldErrors {
  const { allocation, reservedFor, devices } = status;
  const old = before.status?.allocation;
  const results = allocation?.devices?.results;
  const validateId = ({ driver, pool, device }: DeviceId, at: string) => [
    ...validateCsiDriverName(`${at}.driver`, driver),
    ...validatePoolName(pool, `${at}.pool`),
    ...validateWith(`${at}.device`, device, checkDnsLabel),
  ];
  const isSameDevice = (a: DeviceId) => (b: DeviceId) =>
    a.driver === b.driver && a.pool === b.pool && a.device === b.device;
  // Go prints nothing of the strings in an ID.
  const shownId = { Driver: {}, Pool: {}, Device: {}, ShareID: {} };
  return [
    ...validateSet(
      reservedFor,
      'status.reservedFor',
      (consumer, at) => requireFields(consumer, at, 'resource name uid'),
      { keyField: 'uid', max: 256 },
    ),
    ...validateEach(devices, 'status.devices', (device, at, i) => [
      ...validateId(device, at),
      ...errorsIf(
        !results?.some(isSameDevice(device)),
        invalidValue(at, shownId, 'must be an allocated device in the claim'),
      ),
      ...validateConditions(device, at),
      ...errorsIf(
        devices?.findIndex(isSameDevice(device)) !== i,
        duplicate(`${at}.deviceID`, shownId),
      ),
    ]),
    ...errorsIf(
      reservedFor && !allocation,
      forbiddenField('status.reservedFor', 'may not be specified when `allocated` is not set'),
    ),
    ...(old && allocation
      ? validateImmutable('status.allocation', allocation, old, 'resource.AllocationResult')
      : [
          ...validateSet(results, 'status.allocation.devices.results', (result, at) => [
            ...validateRequestReference(result.request, `${at}.request`, spec),
            ...validateId(result, at),
          ]),
          ...validateNodeSelector(allocation?.nodeSelector, 'status.allocation.nodeSelector'),
        ]),
  ];
}
