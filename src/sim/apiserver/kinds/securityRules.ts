/**
 * Validation of security contexts (pkg/apis/core/validation, validatePodSpecSecurityContext and
 * ValidateSecurityContext).
 */

import {
  duplicate,
  errorsIf,
  type FieldErrors,
  invalidValue,
  NO_ERRORS,
  required,
  validateEach,
  validateEnum,
} from './fieldErrors';
import { validateWith } from './metadataRules';
import { checkRelativePath } from './sourceRules';

interface Profile {
  readonly type: string;
  readonly localhostProfile?: string;
}

interface SecurityContext extends Partial<Record<'fsGroup' | 'runAsUser' | 'runAsGroup', number>> {
  readonly supplementalGroups?: readonly number[];
  readonly sysctls?: readonly { readonly name: string }[];
  readonly capabilities?: { readonly add?: readonly string[] };
  readonly seccompProfile?: Profile;
  readonly appArmorProfile?: Profile;
  readonly [other: string]: unknown;
}

interface SecurityContextOwner
  extends Partial<Record<'hostPID' | 'hostUsers' | 'shareProcessNamespace', boolean>> {
  readonly securityContext?: SecurityContext;
}

const SYSCTL_SEGMENT_FORMAT = '[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
const SYSCTL_FORMAT = `^(${SYSCTL_SEGMENT_FORMAT}[\\./])*${SYSCTL_SEGMENT_FORMAT}$`;

/** Works for a pod or a container, because decoding has left each with only its own fields. */
export function validateSecurityContext(owner: object, field: string, pod: object): FieldErrors {
  const {
    securityContext: context,
    hostPID,
    shareProcessNamespace,
  } = owner as SecurityContextOwner;
  if (!context) return NO_ERRORS;
  const at = `${field}.securityContext`;
  const validateChoice = (name: string, ...supported: string[]) =>
    validateEnum(`${at}.${name}`, context[name], supported);
  const validateNoEscalation = (condition: unknown, conflict: string) =>
    condition && context.allowPrivilegeEscalation === false
      ? [
          invalidValue(
            at,
            toGoStruct(context, 'SecurityContext'),
            `cannot set \`allowPrivilegeEscalation\` to false and ${conflict}`,
          ),
        ]
      : NO_ERRORS;
  return [
    ...(['fsGroup', 'runAsUser', 'runAsGroup'] as const).flatMap((name) =>
      validateUnixId(context[name], `${at}.${name}`),
    ),
    ...validateEach(context.supplementalGroups, `${at}.supplementalGroups`, validateUnixId),
    ...errorsIf(
      hostPID && shareProcessNamespace,
      invalidValue(
        `${at}.shareProcessNamespace`,
        true,
        'ShareProcessNamespace and HostPID cannot both be enabled',
      ),
    ),
    ...validateEach(context.sysctls, `${at}.sysctls`, ({ name }, at, i) => {
      if (!name) return [required(`${at}.name`)];
      return name.length > 253 || !name.match(SYSCTL_FORMAT)
        ? [
            invalidValue(
              `${at}.name`,
              name,
              `must have at most 253 characters and match regex ${SYSCTL_FORMAT}`,
            ),
          ]
        : errorsIf(
            context.sysctls?.findIndex((sysctl) => sysctl.name === name) !== i,
            duplicate(`${at}.name`, name),
          );
    }),
    ...validateChoice('fsGroupChangePolicy', 'Always', 'OnRootMismatch'),
    ...validateChoice('procMount', 'Default', 'Unmasked'),
    ...errorsIf(
      context.procMount === 'Unmasked' && (pod as SecurityContextOwner).hostUsers !== false,
      invalidValue(`${at}.procMount`, 'Unmasked', '`hostUsers` must be false to use `Unmasked`'),
    ),
    ...validateProfile(context, 'seccompProfile', at),
    ...validateNoEscalation(context.privileged, '`privileged` to true'),
    ...validateNoEscalation(
      context.capabilities?.add?.includes('CAP_SYS_ADMIN'),
      '`capabilities.Add` CAP_SYS_ADMIN',
    ),
    ...validateProfile(context, 'appArmorProfile', at),
    ...validateChoice('supplementalGroupsPolicy', 'Merge', 'Strict'),
    ...validateChoice('seLinuxChangePolicy', 'Recursive'),
  ];
}

function validateUnixId(id: number | undefined, field: string): FieldErrors {
  return id && (id < 0 || id > 2_147_483_647)
    ? [invalidValue(field, id, 'must be between 0 and 2147483647, inclusive')]
    : NO_ERRORS;
}

function validateProfile(
  context: SecurityContext,
  name: 'seccompProfile' | 'appArmorProfile',
  field: string,
): FieldErrors {
  const profile = context[name];
  if (!profile) return NO_ERRORS;
  const { type, localhostProfile: file } = profile;
  const isSeccomp = name === 'seccompProfile';
  const [typeField, at] = [`${field}.${name}.type`, `${field}.${name}.localhostProfile`];
  const requirement = `be set when ${isSeccomp ? 'seccomp' : 'AppArmor'} type is Localhost`;
  if (type !== 'Localhost')
    return [
      ...(type
        ? validateEnum(typeField, type, ['Localhost', 'RuntimeDefault', 'Unconfined'])
        : [required(typeField, `type is required when ${name} is set`)]),
      ...errorsIf(
        file,
        invalidValue(
          at,
          isSeccomp ? toGoStruct(profile, 'SeccompProfile') : file,
          `can only ${requirement}`,
        ),
      ),
    ];
  if (file === undefined) return [required(at, `must ${requirement}`)];
  return isSeccomp
    ? validateWith(at, file, checkRelativePath)
    : errorsIf(file !== file.trim(), invalidValue(at, file, 'must not be padded with whitespace'));
}

const GO_STRUCTS: Readonly<Record<string, string>> = {
  SecurityContext:
    'Capabilities Privileged SELinuxOptions WindowsOptions RunAsUser RunAsGroup RunAsNonRoot ReadOnlyRootFilesystem AllowPrivilegeEscalation ProcMount SeccompProfile AppArmorProfile',
  Capabilities: 'Add Drop',
  SeccompProfile: 'Type LocalhostProfile',
  AppArmorProfile: 'Type LocalhostProfile',
};

/** Error messages print the server's internal type, with all its fields. */
function toGoStruct(value: unknown, type: string): unknown {
  const names = GO_STRUCTS[type]?.split(' ');
  if (!value || !names) return value ?? null;
  return Object.fromEntries(
    names.map((name) => [
      name,
      toGoStruct(Object(value)[name.replace(/^SE|^./, (first) => first.toLowerCase())], name),
    ]),
  );
}
