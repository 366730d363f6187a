import { type Causes, duplicate, each, FINE, invalidValue, oneOf, required, when } from './causes';
import { judged } from './metadataRules';
import { relative } from './sourceRules';

/** pkg/apis/core/validation: validatePodSpecSecurityContext and ValidateSecurityContext. */

interface Profile {
  readonly type: string;
  readonly localhostProfile?: string;
}

interface Security extends Partial<Record<'fsGroup' | 'runAsUser' | 'runAsGroup', number>> {
  readonly supplementalGroups?: readonly number[];
  readonly sysctls?: readonly { readonly name: string }[];
  readonly capabilities?: { readonly add?: readonly string[] };
  readonly seccompProfile?: Profile;
  readonly appArmorProfile?: Profile;
  readonly [other: string]: unknown;
}

interface Owner
  extends Partial<Record<'hostPID' | 'hostUsers' | 'shareProcessNamespace', boolean>> {
  readonly securityContext?: Security;
}

const SEGMENT = '[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
const SYSCTL = `^(${SEGMENT}[\\./])*${SEGMENT}$`;

/** Of a pod or one of its containers: decoding has left to each only its own fields. */
export function securityCauses(owner: object, field: string, pod: object): Causes {
  const { securityContext: given, hostPID, shareProcessNamespace } = owner as Owner;
  if (!given) return FINE;
  const at = `${field}.securityContext`;
  const among = (name: string, ...known: string[]) => oneOf(`${at}.${name}`, given[name], known);
  const escalates = (isSo: unknown, how: string) =>
    isSo && given.allowPrivilegeEscalation === false
      ? [
          invalidValue(
            at,
            inGo(given, 'SecurityContext'),
            `cannot set \`allowPrivilegeEscalation\` to false and ${how}`,
          ),
        ]
      : FINE;
  return [
    ...(['fsGroup', 'runAsUser', 'runAsGroup'] as const).flatMap((name) =>
      idCauses(given[name], `${at}.${name}`),
    ),
    ...each(given.supplementalGroups, `${at}.supplementalGroups`, idCauses),
    ...when(
      hostPID && shareProcessNamespace,
      invalidValue(
        `${at}.shareProcessNamespace`,
        true,
        'ShareProcessNamespace and HostPID cannot both be enabled',
      ),
    ),
    ...each(given.sysctls, `${at}.sysctls`, ({ name }, at, i) => {
      if (!name) return [required(`${at}.name`)];
      return name.length > 253 || !name.match(SYSCTL)
        ? [
            invalidValue(
              `${at}.name`,
              name,
              `must have at most 253 characters and match regex ${SYSCTL}`,
            ),
          ]
        : when(
            given.sysctls?.findIndex((one) => one.name === name) !== i,
            duplicate(`${at}.name`, name),
          );
    }),
    ...among('fsGroupChangePolicy', 'Always', 'OnRootMismatch'),
    ...among('procMount', 'Default', 'Unmasked'),
    ...when(
      given.procMount === 'Unmasked' && (pod as Owner).hostUsers !== false,
      invalidValue(`${at}.procMount`, 'Unmasked', '`hostUsers` must be false to use `Unmasked`'),
    ),
    ...profileCauses(given, 'seccompProfile', at),
    ...escalates(given.privileged, '`privileged` to true'),
    ...escalates(
      given.capabilities?.add?.includes('CAP_SYS_ADMIN'),
      '`capabilities.Add` CAP_SYS_ADMIN',
    ),
    ...profileCauses(given, 'appArmorProfile', at),
    ...among('supplementalGroupsPolicy', 'Merge', 'Strict'),
    ...among('seLinuxChangePolicy', 'Recursive'),
  ];
}

function idCauses(id: number | undefined, field: string): Causes {
  return id && (id < 0 || id > 2_147_483_647)
    ? [invalidValue(field, id, 'must be between 0 and 2147483647, inclusive')]
    : FINE;
}

function profileCauses(
  given: Security,
  name: 'seccompProfile' | 'appArmorProfile',
  field: string,
): Causes {
  const profile = given[name];
  if (!profile) return FINE;
  const { type, localhostProfile: file } = profile;
  const isSeccomp = name === 'seccompProfile';
  const [ofType, at] = [`${field}.${name}.type`, `${field}.${name}.localhostProfile`];
  const only = `be set when ${isSeccomp ? 'seccomp' : 'AppArmor'} type is Localhost`;
  if (type !== 'Localhost')
    return [
      ...(type
        ? oneOf(ofType, type, ['Localhost', 'RuntimeDefault', 'Unconfined'])
        : [required(ofType, `type is required when ${name} is set`)]),
      ...when(
        file,
        invalidValue(at, isSeccomp ? inGo(profile, 'SeccompProfile') : file, `can only ${only}`),
      ),
    ];
  if (file === undefined) return [required(at, `must ${only}`)];
  return isSeccomp
    ? judged(at, file, relative)
    : when(file !== file.trim(), invalidValue(at, file, 'must not be padded with whitespace'));
}

const STRUCTS: Readonly<Record<string, string>> = {
  SecurityContext:
    'Capabilities Privileged SELinuxOptions WindowsOptions RunAsUser RunAsGroup RunAsNonRoot ReadOnlyRootFilesystem AllowPrivilegeEscalation ProcMount SeccompProfile AppArmorProfile',
  Capabilities: 'Add Drop',
  SeccompProfile: 'Type LocalhostProfile',
  AppArmorProfile: 'Type LocalhostProfile',
};

/** A refusal quotes the server's inner type, with all its fields. */
function inGo(value: unknown, type: string): unknown {
  const names = STRUCTS[type]?.split(' ');
  if (!value || !names) return value ?? null;
  return Object.fromEntries(
    names.map((name) => [
      name,
      inGo(Object(value)[name.replace(/^SE|^./, (first) => first.toLowerCase())], name),
    ]),
  );
}
