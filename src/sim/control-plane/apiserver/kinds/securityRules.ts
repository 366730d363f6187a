/**
 * Validation of security contexts (pkg/apis/core/validation, validatePodSpecSecurityContext and
 * ValidateSecurityContext).
 */

import { checkDnsSubdomain } from '../../../kube/api/nameRules';
import type { PodSpec } from '../../../kube/api/types';
import { validateAllContainers } from './containerLists';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  forbidFields,
  invalidValue,
  NO_ERRORS,
  required,
  unsupported,
  validateEach,
  validateEnum,
} from './fieldErrors';
import { toInternal } from './goValues';
import { validateIfSet, validateWith } from './metadataRules';
import { getPodOs } from './resourceRules';
import { checkRelativePath } from './sourceRules';

interface Profile {
  readonly type: string;
  readonly localhostProfile?: string;
}

interface WindowsOptions
  extends Partial<
    Record<'gmsaCredentialSpecName' | 'gmsaCredentialSpec' | 'runAsUserName', string>
  > {
  readonly hostProcess?: boolean;
}

interface SecurityContext extends Partial<Record<'fsGroup' | 'runAsUser' | 'runAsGroup', number>> {
  readonly supplementalGroups?: readonly number[];
  readonly sysctls?: readonly { readonly name: string }[];
  readonly capabilities?: { readonly add?: readonly string[] };
  readonly windowsOptions?: WindowsOptions;
  readonly seccompProfile?: Profile;
  readonly appArmorProfile?: Profile;
  readonly [other: string]: unknown;
}

interface SecurityContextOwner
  extends Partial<
    Record<'hostIPC' | 'hostNetwork' | 'hostPID' | 'hostUsers' | 'shareProcessNamespace', boolean>
  > {
  readonly securityContext?: SecurityContext;
}

/** A server with --allow-privileged ignores errors with this message, in any kind. */
export const DISALLOWED_BY_POLICY = 'disallowed by cluster policy';

const SYSCTL_SEGMENT_FORMAT = '[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
const SYSCTL_FORMAT = `^(${SYSCTL_SEGMENT_FORMAT}[\\./])*${SYSCTL_SEGMENT_FORMAT}$`;

/** Works for a pod or a container, because decoding has left each with only its own fields. */
export function validateSecurityContext(owner: object, field: string, pod: object): FieldErrors {
  const { securityContext: context } = owner as SecurityContextOwner;
  if (!context || Object.keys(context).length === 0) return validateSharedProcesses(owner, field);
  const at = `${field}.securityContext`;
  const validateChoice = (name: string, ...supported: string[]) =>
    validateEnum(`${at}.${name}`, context[name], supported);
  const validateNoEscalation = (condition: unknown, conflict: string) =>
    condition && context.allowPrivilegeEscalation === false
      ? [
          invalidValue(
            at,
            toInternal('SecurityContext', context),
            `cannot set \`allowPrivilegeEscalation\` to false and ${conflict}`,
          ),
        ]
      : NO_ERRORS;
  return [
    ...errorsIf(context.privileged, forbiddenField(`${at}.privileged`, DISALLOWED_BY_POLICY)),
    ...(['fsGroup', 'runAsUser', 'runAsGroup'] as const).flatMap((name) =>
      validateUnixId(context[name], `${at}.${name}`),
    ),
    ...validateEach(context.supplementalGroups, `${at}.supplementalGroups`, validateUnixId),
    ...validateSharedProcesses(owner, field),
    ...validateSysctls(owner, `${at}.sysctls`),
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
    ...validateWindowsOptions(context.windowsOptions, `${at}.windowsOptions`),
    ...validateProfile(context, 'appArmorProfile', at),
    ...validateChoice('supplementalGroupsPolicy', 'Merge', 'Strict'),
    ...validateChoice('seLinuxChangePolicy', 'Recursive'),
  ];
}

export function validateUnixId(id: number | undefined, field: string): FieldErrors {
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
        file !== undefined && (isSeccomp || type === 'RuntimeDefault' || type === 'Unconfined'),
        invalidValue(
          at,
          isSeccomp ? toInternal('SeccompProfile', profile) : file,
          `can only ${requirement}`,
        ),
      ),
    ];
  if (file === undefined || (!isSeccomp && file === ''))
    return [required(at, `must ${requirement}`)];
  return isSeccomp
    ? validateWith(at, file, checkRelativePath)
    : errorsIf(file !== file.trim(), invalidValue(at, file, 'must not be padded with whitespace'));
}

function validateSharedProcesses(
  { hostPID, shareProcessNamespace }: SecurityContextOwner,
  field: string,
): FieldErrors {
  return hostPID && shareProcessNamespace
    ? [
        invalidValue(
          `${field}.securityContext.shareProcessNamespace`,
          true,
          'ShareProcessNamespace and HostPID cannot both be enabled',
        ),
      ]
    : NO_ERRORS;
}

/** The sysctls of the namespaces that a pod can share with its host (component-helpers node/util/sysctl). */
const HOST_SYSCTL_PATTERNS = [
  ['hostNetwork', /^net[./]/],
  [
    'hostIPC',
    /^(kernel[./](sem|shm(all|max|mni|_rmid_forced)?|msg(max|mnb|mni)?)$|fs[./]mqueue[./])/,
  ],
] as const;

function validateSysctls(pod: SecurityContextOwner, field: string): FieldErrors {
  const sysctls = pod.securityContext?.sysctls;
  return validateEach(sysctls, field, ({ name }, at, i) => {
    const reject = (detail: string) => invalidValue(`${at}.name`, name, detail);
    if (!name) return [required(`${at}.name`)];
    return [
      ...(name.length > 253 || !name.match(SYSCTL_FORMAT)
        ? [reject(`must have at most 253 characters and match regex ${SYSCTL_FORMAT}`)]
        : errorsIf(
            sysctls?.findIndex((other) => other.name === name) !== i,
            duplicate(`${at}.name`, name),
          )),
      ...HOST_SYSCTL_PATTERNS.filter(([flag, pattern]) => pod[flag] && pattern.test(name)).map(
        ([flag]) => reject(`may not be specified when '${flag}' is true`),
      ),
    ];
  });
}

function validateWindowsOptions(options: WindowsOptions = {}, field: string): FieldErrors {
  return [
    ...validateIfSet(
      `${field}.gmsaCredentialSpecName`,
      options.gmsaCredentialSpecName,
      checkDnsSubdomain,
    ),
    ...validateIfSet(`${field}.gmsaCredentialSpec`, options.gmsaCredentialSpec, (text) => {
      if (text === '') return ['gmsaCredentialSpec cannot be an empty string'];
      return text.length > 64 * 1024 ? ['gmsaCredentialSpec size must be under 64 KiB'] : [];
    }),
    ...validateIfSet(`${field}.runAsUserName`, options.runAsUserName, checkWindowsUser),
  ];
}

const NETBIOS_PATTERN = /^[^\\/:*?"<>|.][^\\/:*?"<>|]{0,14}$/;
const WINDOWS_DNS_PATTERN =
  /^[a-z\d]([a-z\d-]{0,61}[a-z\d])?(\.[a-z\d]([a-z\d-]{0,61}[a-z\d])?)*$/i;

function checkWindowsUser(name: string): string[] {
  const [user = '', domain, extra] = name.split('\\').reverse();
  if (name === '') return ['runAsUserName cannot be an empty string'];
  if (/\p{Cc}/u.test(name)) return ['runAsUserName cannot contain control characters'];
  if (extra !== undefined) return ['runAsUserName cannot contain more than one backslash'];
  return [
    (domain?.length ?? 0) >= 256 && 'Domain length must be under 256 characters',
    domain !== undefined &&
      !NETBIOS_PATTERN.test(domain) &&
      !WINDOWS_DNS_PATTERN.test(domain) &&
      "Domain doesn't match the NetBios nor the DNS format",
    user === '' && 'User cannot be empty',
    user.length > 104 && 'User length must not be longer than 104 characters',
    /^[. ]+$/.test(user) && 'User cannot contain only periods or spaces',
    /["/\\:;|=,+*?<>@[\]]/.test(user) &&
      'User cannot contain the following characters: "/\\:;|=,+*?<>@[]',
  ].flatMap((problem) => (problem ? `runAsUserName's ${problem}` : []));
}

/** Validates Windows host processes, and what a pod with its own user namespace may not use. */
export function validateHostAccess(spec: PodSpec, field: string): FieldErrors {
  const pod: SecurityContextOwner = Object(spec);
  const errors = validateHostProcesses(spec, field);
  if (pod.hostUsers !== false) return errors;
  const detail = 'when `hostUsers` is false';
  return [
    ...errors,
    // Upstream capitalizes two of these names.
    ...forbidFields(
      { hostNetwork: pod.hostNetwork, HostPID: pod.hostPID, HostIPC: pod.hostIPC },
      field,
      'hostNetwork HostPID HostIPC',
      detail,
    ),
    ...validateAllContainers(spec, field, (container, at) =>
      forbidFields(container, at, 'volumeDevices', detail),
    ),
  ];
}

function validateHostProcesses(spec: PodSpec, field: string): FieldErrors {
  const isHostProcess = (owner: object) =>
    (owner as SecurityContextOwner).securityContext?.windowsOptions?.hostProcess;
  const podValue = isHostProcess(spec);
  const values: boolean[] = [];
  const errors = validateAllContainers(spec, field, (container, at) => {
    const value = isHostProcess(container) ?? podValue;
    values.push(value ?? false);
    return value === (podValue ?? value)
      ? NO_ERRORS
      : [
          invalidValue(
            `${at}.securityContext.windowsOptions.hostProcess`,
            value,
            `pod hostProcess value must be identical if both are specified, was ${podValue}`,
          ),
        ];
  });
  if (!values.includes(true)) return errors;
  return [
    ...errors,
    ...errorsIf(
      values.includes(false),
      invalidValue(
        field,
        '',
        'If pod contains any hostProcess containers then all containers must be HostProcess containers',
      ),
    ),
    ...errorsIf(
      !spec.hostNetwork,
      invalidValue(
        `${field}.hostNetwork`,
        false,
        'hostNetwork must be true if pod contains any hostProcess containers',
      ),
    ),
    forbiddenField(field, `hostProcess containers are ${DISALLOWED_BY_POLICY}`),
  ];
}

/** Forbids the fields that the pod's operating system does not have. */
export function validatePodOs(spec: PodSpec, field: string): FieldErrors {
  const os = getPodOs(spec);
  if (os === undefined) return NO_ERRORS;
  if (os === '') return [required(`${field}.os.name`)];
  if (os !== 'linux' && os !== 'windows')
    return [unsupported(`${field}.os`, os, ['linux', 'windows'])];
  const detail = `${os === 'linux' ? 'windows options ' : ''}cannot be set for a ${os} pod`;
  const forbidInContext = (owner: object, at: string, names: string) =>
    forbidFields(Object(owner).securityContext ?? {}, `${at}.securityContext`, names, detail);
  const forbidInContainers = (names: string) =>
    validateAllContainers(spec, field, (container, at) => forbidInContext(container, at, names));
  if (os === 'linux')
    return [
      ...forbidInContext(spec, field, 'windowsOptions'),
      ...forbidInContainers('windowsOptions'),
    ];
  return [
    ...forbidInContext(spec, field, 'appArmorProfile seLinuxOptions'),
    ...forbidFields(spec, field, 'hostUsers hostPID hostIPC', detail),
    ...forbidInContext(spec, field, 'seccompProfile fsGroup fsGroupChangePolicy sysctls'),
    ...forbidFields(spec, field, 'shareProcessNamespace', detail),
    ...forbidInContext(
      spec,
      field,
      'runAsUser runAsGroup supplementalGroups supplementalGroupsPolicy seLinuxChangePolicy',
    ),
    ...forbidInContainers(
      'appArmorProfile seLinuxOptions seccompProfile capabilities readOnlyRootFilesystem privileged allowPrivilegeEscalation procMount runAsUser runAsGroup',
    ),
  ];
}
