/** Validates a CRD's schema and what refers to it. A schema without CEL rules does not need the library. */

import { asFields, isSameJson } from '../../../base/kernel/json';
import { checkDns1035Label } from '../../../kube/api/nameRules';
import { findFormatCheck } from '../../../kube/api/schemaFormats';
import type { KubeObject } from '../../../kube/api/types';
import { getCelLibrary } from '../cel';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  validateEach,
  validateMaxItems,
  validateRequiredEnum,
} from './fieldErrors';
import { validateClientConfig, type Webhook } from './matchRules';
import { validateWith } from './metadataRules';
import { applyDeepDefaults, fillMissing } from './podDefaults';
import { validateEmbeddedResources, validateListTypes } from './schemaExtensions';
import { type CrdSchema, getPropertySchema, pruneUnknownFields } from './schemaRules';
import { validateAgainstSchema, validateDefaultNames } from './schemaValidation';
import { listSchemas, validateStructuralSchema } from './structuralRules';

function hasRules(root: CrdSchema): boolean {
  return listSchemas([root, '']).some(([schema]) => schema['x-kubernetes-validations']?.length);
}

/** Rules are compiled only against a valid schema. */
export function validateCrdSchema(
  schema: CrdSchema,
  field: string,
  hasStatus: boolean,
): FieldErrors {
  const { errors, keywordErrors, isStructural } = validateStructuralSchema(
    schema,
    field,
    hasStatus,
  );
  const defaultErrors = isStructural ? validateDefaults(schema, field) : NO_ERRORS;
  const canCompile = isStructural && defaultErrors.length === 0;
  return [
    ...errors,
    ...defaultErrors,
    ...keywordErrors,
    ...(hasRules(schema)
      ? getCelLibrary().validateRuleDefinitions(schema, field, keywordErrors, canCompile)
      : NO_ERRORS),
  ];
}

/** The real server does not look at the defaults of a map's values. */
function validateDefaults(schema: CrdSchema, field: string): FieldErrors {
  const { items, properties = {} } = schema;
  return [
    ...(schema.default == null ? NO_ERRORS : validateDefault(schema, `${field}.default`)),
    ...(items ? validateDefaults(items, `${field}.items`) : NO_ERRORS),
    ...Object.entries(properties).flatMap(([name, child]) =>
      validateDefaults(child, `${field}.properties[${name}]`),
    ),
  ];
}

function validateDefault(schema: CrdSchema, field: string): FieldErrors {
  const unknown: string[] = [];
  const value = pruneUnknownFields(schema, schema.default, unknown, field);
  let errors = validateEmbeddedResources(schema, value, field);
  // The real server does not hold a default to `x-kubernetes-int-or-string`.
  if (errors.length === 0)
    errors = validateAgainstSchema(schema, schema.default, field).filter(
      ({ message }) => !message?.includes('must be of type integer,string'),
    );
  errors = [...errors, ...validateDefaultNames(schema, field)];
  if (errors.length === 0 && hasRules(schema))
    errors = getCelLibrary().evaluateDefault(schema, field);
  return [
    ...errorsIf(
      unknown.length > 0,
      invalidValue(field, schema.default, 'must not have unknown fields'),
    ),
    ...errors,
  ];
}

export function getFormatWarnings(root: CrdSchema = {}): string[] {
  return listSchemas([root, '']).flatMap(([{ type, format }]) =>
    type === 'string' && format && !findFormatCheck(format)
      ? `unrecognized format ${JSON.stringify(format)}`
      : [],
  );
}

/** Rules rely on the types, required fields and sizes of the schema (hasBlockingErr). */
const BLOCKING_REASON = /^FieldValue(NotSupported|Required|TooLong|TooMany|TypeInvalid)$/;
const RULES_SKIPPED = invalidValue(
  '<nil>',
  null,
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
);

/** Returns the validation of the objects of one CRD version. */
export function createCustomValidator(schema: CrdSchema, hasStatus: boolean) {
  const usesCel = hasRules(schema);
  return {
    validate(object: KubeObject, before: KubeObject | null): FieldErrors {
      const [status, oldStatus] = [asFields(object).status, asFields(before).status];
      const isStatusWrite =
        hasStatus && before !== null && status !== undefined && !isSameJson(status, oldStatus);
      const errors = [
        ...(isStatusWrite
          ? validateAgainstSchema(schema.properties?.status ?? {}, status, 'status', oldStatus)
          : validateAgainstSchema(schema, object, '', before)),
        ...validateEmbeddedResources(schema, object),
        // An object that had duplicates may keep them.
        ...(validateListTypes(schema, before).length > 0
          ? NO_ERRORS
          : validateListTypes(schema, object)),
      ];
      if (!usesCel) return errors;
      return errors.some(({ reason = '' }) => BLOCKING_REASON.test(reason))
        ? [...errors, RULES_SKIPPED]
        : [...errors, ...getCelLibrary().evaluateValidationRules(schema, object, before).errors];
    },
    getWarnings(object: KubeObject, before: KubeObject | null): string[] {
      const ratcheted =
        usesCel && before !== null
          ? getCelLibrary().evaluateValidationRules(schema, object, before).ratcheted
          : NO_ERRORS;
      return ratcheted.map(({ field, message }) => `${field}: ${message}`);
    },
  };
}

export function validateSelectableFields(
  fields: readonly { readonly jsonPath: string }[] | undefined,
  field: string,
  schema: CrdSchema | undefined,
): FieldErrors {
  if (fields && !schema)
    return [invalidValue(field, '', 'may only be set when validations.schema is included')];
  return [
    ...validateEach(fields, field, ({ jsonPath: path }, itemField, i) => {
      const at = `${itemField}.jsonPath`;
      const [first, ...names] = path.split('.');
      const target = names.reduce(
        (parent, name) => parent && getPropertySchema(parent, name),
        schema,
      );
      const reject = (detail: string) => [invalidValue(at, path, detail)];
      if (path === '') return [required(at)];
      if (first !== '') return reject(`is an invalid path: expected [ or . but got: ${first}`);
      if (target === undefined)
        return reject('is an invalid path: does not refer to a valid field');
      if (names[0] === 'metadata') return reject('must not point to fields in metadata');
      if (!['string', 'boolean', 'integer'].includes(target.type ?? ''))
        return reject(
          'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.',
        );
      return errorsIf(
        fields?.findIndex((other) => other.jsonPath === path) !== i,
        duplicate(at, path),
      );
    }),
    ...validateMaxItems(field, fields ?? [], 8),
  ];
}

export interface Conversion {
  readonly strategy: string;
  readonly webhook?: {
    readonly clientConfig?: Webhook['clientConfig'];
    readonly conversionReviewVersions: readonly string[];
  };
}

/** The server stores a webhook's fields beside the strategy, so an empty webhook disappears. */
export function applyConversionDefaults(
  webhook: NonNullable<Conversion['webhook']>,
): Conversion['webhook'] {
  if (!webhook.clientConfig && webhook.conversionReviewVersions.length === 0) return undefined;
  return applyDeepDefaults(webhook, {
    clientConfig: (config: object) =>
      applyDeepDefaults(config, {
        service: (service: object) => fillMissing(service, { port: 443 }),
      }),
  });
}

export function validateConversion({ strategy, webhook }: Conversion): FieldErrors {
  const { clientConfig, conversionReviewVersions: versions = [] } = webhook ?? {};
  const [configField, versionsField] = [
    'spec.conversion.webhookClientConfig',
    'spec.conversion.conversionReviewVersions',
  ];
  const unused = 'should not be set when strategy is not set to Webhook';
  if (strategy !== 'Webhook')
    return [
      ...validateRequiredEnum('spec.conversion.strategy', strategy, ['None', 'Webhook']),
      ...errorsIf(clientConfig, forbiddenField(configField, unused)),
      ...errorsIf(versions.length > 0, forbiddenField(versionsField, unused)),
    ];
  return [
    ...(clientConfig
      ? validateClientConfig(clientConfig, configField)
      : [required(configField, 'required when strategy is set to Webhook')]),
    ...(versions.length === 0
      ? [required(versionsField)]
      : [
          ...validateEach(versions, versionsField, (version, at, i) =>
            versions.indexOf(version) < i
              ? [invalidValue(at, version, 'duplicate version')]
              : validateWith(at, version, checkDns1035Label),
          ),
          ...errorsIf(
            !versions.includes('v1') && !versions.includes('v1beta1'),
            invalidValue(versionsField, versions, 'must include at least one of v1, v1beta1'),
          ),
        ]),
  ];
}
