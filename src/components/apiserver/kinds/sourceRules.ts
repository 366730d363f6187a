import type { ConfigMapReference, Container } from '../../../kube/types';
import { type Causes, each, FINE, invalidValue, oneOf, required, when } from './causes';
import { configKey, judged, type NameRule, needed, subdomain } from './metadataRules';

/** Where a container's files and variables come from (pkg/apis/core/validation, validateVolumeSource, ValidateEnv). */

interface Files {
  readonly name?: string;
  readonly secretName?: string;
  readonly defaultMode?: number;
  readonly sources?: readonly Sources[];
  readonly items?: readonly {
    readonly key?: string;
    readonly path: string;
    readonly mode?: number;
    readonly fieldRef?: FieldRef;
    readonly resourceFieldRef?: object;
  }[];
}
interface FieldRef {
  readonly fieldPath: string;
}
export interface Sources
  extends Readonly<Partial<Record<'configMap' | 'secret' | 'downwardAPI' | 'projected', Files>>> {
  readonly nfs?: { readonly server: string; readonly path: string };
  readonly hostPath?: { readonly path: string; readonly type?: string };
}

const HOST_TYPES = [
  '',
  'BlockDevice',
  'CharDevice',
  'Directory',
  'DirectoryOrCreate',
  'File',
  'FileOrCreate',
  'Socket',
];

export function sourceCauses(
  { configMap, secret, downwardAPI, projected, hostPath, nfs }: Sources,
  field: string,
): Causes {
  if (configMap) return fileCauses(configMap, `${field}.configMap`, 'name');
  if (secret) return fileCauses(secret, `${field}.secret`, 'secretName');
  if (hostPath)
    return [
      ...needed(`${field}.hostPath.path`, hostPath.path, descending),
      ...oneOf(`${field}.hostPath.type`, hostPath.type, HOST_TYPES),
    ];
  if (nfs)
    return [
      ...when(!nfs.server, required(`${field}.nfs.server`)),
      ...when(!nfs.path, required(`${field}.nfs.path`)),
      ...when(
        nfs.path[0] !== '/',
        invalidValue(`${field}.nfs.path`, nfs.path, 'must be an absolute path'),
      ),
    ];
  if (!downwardAPI)
    return [
      ...modeCauses(`${field}.projected.defaultMode`, projected?.defaultMode),
      ...each(projected?.sources, `${field}.projected.sources`, (one, at) =>
        one.secret ? fileCauses(one.secret, `${at}.secret`, 'name') : sourceCauses(one, at),
      ),
    ];
  const at = `${field}.downwardAPI`;
  return [
    ...modeCauses(`${at}.defaultMode`, downwardAPI.defaultMode),
    ...(downwardAPI.items ?? []).flatMap(({ path, fieldRef, resourceFieldRef, mode }) => [
      ...needed(`${at}.path`, path, relative),
      ...fieldCauses(fieldRef, at, IN_FILES),
      ...when(
        !fieldRef && !resourceFieldRef,
        required(at, 'one of fieldRef and resourceFieldRef is required'),
      ),
      ...modeCauses(`${at}.mode`, mode),
    ]),
  ];
}

function fileCauses(files: Files, field: string, name: 'name' | 'secretName'): Causes {
  return [
    ...when(!files[name], required(`${field}.${name}`)),
    ...modeCauses(`${field}.defaultMode`, files.defaultMode),
    ...each(files.items, `${field}.items`, ({ key, path, mode }, at) => [
      ...when(!key, required(`${at}.key`)),
      ...needed(`${at}.path`, path, relative),
      ...modeCauses(`${at}.mode`, mode),
    ]),
  ];
}

/** `755` without its leading zero ends here. */
function modeCauses(field: string, mode = 0): Causes {
  return mode < 0 || mode > 0o777
    ? [invalidValue(field, mode, 'must be a number between 0 and 0777 (octal), both inclusive')]
    : FINE;
}

const descending: NameRule = (path) =>
  path.split('/').includes('..') ? ["must not contain '..'"] : [];
export const relative: NameRule = (path) => [
  ...(path.startsWith('/') ? ['must be a relative path'] : []),
  ...descending(path),
];

const IDENTITY = ['metadata.name', 'metadata.namespace', 'metadata.uid'];
const IN_FILES = ['metadata.annotations', 'metadata.labels', ...IDENTITY];
const IN_VARIABLES = [
  ...IDENTITY,
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];
const OF_PODS = [
  ...IN_FILES,
  ...IN_VARIABLES,
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
];

function fieldCauses(
  reference: FieldRef | undefined,
  field: string,
  supported: readonly string[],
): Causes {
  const path = reference?.fieldPath;
  if (path === undefined || /^metadata\.(labels|annotations)\['.+'\]$/.test(path)) return FINE;
  const at = `${field}.fieldRef.fieldPath`;
  return OF_PODS.includes(path)
    ? oneOf(at, path, supported)
    : needed(at, path, () => [`error converting fieldPath: field label not supported: ${path}`]);
}

const AMOUNTS = ['limits', 'requests'].flatMap((one) =>
  ['cpu', 'ephemeral-storage', 'memory'].map((name) => `${one}.${name}`),
);
const SEVERAL = 'may not have more than one field specified at a time';

export function valueFromCauses(
  { value, valueFrom }: NonNullable<Container['env']>[number],
  field: string,
): Causes {
  if (valueFrom === undefined) return FINE;
  const resource: string | undefined = Object(valueFrom).resourceFieldRef?.resource;
  const given = Object.keys(valueFrom).length;
  return [
    ...fieldCauses(valueFrom.fieldRef, field, IN_VARIABLES),
    ...(resource?.includes('.hugepages-')
      ? FINE
      : oneOf(`${field}.resourceFieldRef.resource`, resource, AMOUNTS)),
    ...keyCauses(valueFrom.configMapKeyRef, `${field}.configMapKeyRef`),
    ...keyCauses(valueFrom.secretKeyRef, `${field}.secretKeyRef`),
    ...when(
      given === 0,
      invalidValue(
        field,
        '',
        'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`',
      ),
    ),
    ...when(
      given > (value ? 0 : 1),
      invalidValue(field, '', value ? 'may not be specified when `value` is not empty' : SEVERAL),
    ),
  ];
}

function keyCauses(reference: ConfigMapReference | undefined, field: string): Causes {
  if (reference === undefined) return FINE;
  return [
    ...judged(`${field}.name`, reference.name ?? '', subdomain),
    ...needed(`${field}.key`, reference.key, configKey),
  ];
}

export function envFromCauses({ envFrom }: Container, field: string): Causes {
  return each(envFrom, field, (source, at) => {
    const given = (['configMapRef', 'secretRef'] as const).filter((name) => source[name]);
    return [
      ...given.flatMap((name) => needed(`${at}.${name}.name`, source[name]?.name, subdomain)),
      ...when(
        given.length !== 1,
        invalidValue(
          field,
          '',
          given.length > 1 ? SEVERAL : 'must specify one of: `configMapRef` or `secretRef`',
        ),
      ),
    ];
  });
}
