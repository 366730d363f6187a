/** The ServiceAccount admission plugin. */

import { randomInteger } from '../../../base/kernel/random';
import { extend } from '../../../base/kernel/update';
import { buildApiPath } from '../../../kube/api/api';
import { generateSuffix } from '../../../kube/api/generatedNames';
import { isMirrorPod } from '../../../kube/api/pods';
import type { KubeObject, Pod, PodSpec, Status } from '../../../kube/api/types';
import { serviceAccountKind } from '../kinds/configKinds';
import { listApiObjectReferences } from './nodeRestriction';
import {
  type AdmissionAttributes,
  type AdmissionDecision,
  type AdmissionPlugin,
  ALLOWED,
  forbid,
  getAllContainers,
  getCachedByKey,
  mapContainers,
  withSpec,
} from './plugin';

/** Fields that both an account and a pod can set. The pod's value wins. */
interface SharedAccountFields {
  readonly automountServiceAccountToken?: boolean;
  readonly imagePullSecrets?: readonly NameReference[];
}
type NameReference = { readonly name?: string };
type Account = KubeObject & SharedAccountFields & { readonly secrets?: readonly NameReference[] };
/** The memo counts the lookups of the account. */
type PodAttributes = AdmissionAttributes<Pod, number>;

/**
 * Ensures that a pod's service account exists, and mounts a token for it
 * (plugin/pkg/admission/serviceaccount).
 */
export const serviceAccount: AdmissionPlugin<Pod, number> = {
  name: 'ServiceAccount',
  handles: ['CREATE pods'],
  mutate: (attributes) =>
    withServiceAccount(attributes, (account) => {
      const { object } = attributes;
      const { name } = account.metadata;
      const podFields = object.spec as SharedAccountFields;
      const { imagePullSecrets } = podFields.imagePullSecrets?.length ? podFields : account;
      const accountFields = {
        serviceAccountName: name,
        serviceAccount: name,
        ...(imagePullSecrets && { imagePullSecrets }),
      };
      const pod = withSpec(object, accountFields);
      const wantsToken =
        podFields.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true;
      return { object: wantsToken ? mountToken(attributes, pod) : pod };
    }),
  validate: (attributes) => withServiceAccount(attributes, () => ALLOWED),
};

/**
 * The `default` account of a new namespace appears a moment late, so the lookup is retried
 * (getServiceAccount).
 */
const MAX_LOOKUP_ATTEMPTS = 10;
const RETRY_DELAY_MICROS = { min: 100_000, max: 200_000 };

function withServiceAccount(
  attributes: PodAttributes,
  decideFor: (account: Account) => AdmissionDecision<number>,
): AdmissionDecision<number> {
  const { ctx, inFlight, namespace, object, response, memo: tries = 0 } = attributes;
  if (isMirrorPod(object)) {
    const problem = checkMirrorPod(object.spec);
    return problem === '' ? ALLOWED : forbid(attributes, `a mirror pod may not ${problem}`);
  }
  const name = object.spec.serviceAccountName || 'default';
  const account =
    response?.code === 200
      ? (response.body as Account)
      : getCachedByKey<Account>(attributes, `serviceaccounts/${namespace}/${name}`);
  if (account !== undefined) {
    const problem = limitSecretReferences(account, object.spec);
    return problem === '' ? decideFor(account) : forbid(attributes, problem);
  }
  // The name is not validated yet, and must not be able to change the path.
  const path = buildApiPath(serviceAccountKind, { namespace, name: name.replace(/[^\w.-]/g, '_') });
  if (response === undefined) return { waits: { method: 'GET', path }, memo: tries + 1 };
  if (response.code === 404 && name === 'default' && tries < MAX_LOOKUP_ATTEMPTS)
    return {
      waits: { after: randomInteger(ctx.state.seed, inFlight.request.id, 0, RETRY_DELAY_MICROS) },
    };
  const error =
    response.code === 404
      ? `serviceaccount "${name}" not found`
      : (response.body as Status).message;
  return forbid(attributes, `error looking up service account ${namespace}/${name}: ${error}`);
}

function checkMirrorPod(spec: PodSpec): string {
  if (spec.serviceAccountName) return 'reference service accounts';
  const references = listApiObjectReferences(spec);
  if (references.includes('secrets')) return 'reference secrets';
  return references.includes('serviceaccounts (via projected volumes)')
    ? 'use ServiceAccountToken volume projections'
    : '';
}

/**
 * An account can restrict its pods to the secrets that it lists. Returns the first violation, or
 * ''.
 */
function limitSecretReferences(
  { metadata, secrets = [], imagePullSecrets = [] }: Account,
  spec: PodSpec,
): string {
  if (
    !/^(1|t|T|true|True|TRUE)$/.test(
      metadata.annotations?.['kubernetes.io/enforce-mountable-secrets'] ?? '',
    )
  )
    return '';
  const errorSuffix = `is not allowed because service account ${metadata.name} does not reference that`;
  const checkSecret = (subject: string, name: string | undefined) =>
    name === undefined || secrets.some((reference) => reference.name === name)
      ? []
      : `${subject} secret.secretName="${name}" ${errorSuffix} secret`;
  const [first = ''] = [
    ...(spec.volumes ?? []).flatMap(({ secret = {} }) =>
      checkSecret('volume with', (secret as { secretName?: string }).secretName),
    ),
    ...getAllContainers(spec).flatMap((container) => {
      const { name, env = [], envFrom = [] } = container;
      const subject = `${spec.initContainers?.includes(container) ? 'init ' : ''}container ${name} with`;
      return [
        ...env.flatMap(({ name, valueFrom = {} }) =>
          checkSecret(
            `${subject} envVar ${name} referencing`,
            (valueFrom as { secretKeyRef?: NameReference }).secretKeyRef?.name,
          ),
        ),
        ...envFrom.flatMap((reference) =>
          checkSecret(
            `${subject} envFrom referencing`,
            (reference as { secretRef?: NameReference }).secretRef?.name,
          ),
        ),
      ];
    }),
    ...((spec as SharedAccountFields).imagePullSecrets ?? []).flatMap(({ name }, i) =>
      imagePullSecrets.some((reference) => reference.name === name)
        ? []
        : `imagePullSecrets[${i}].name="${name}" ${errorSuffix} imagePullSecret`,
    ),
  ];
  return first;
}

const TOKEN_MOUNT_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';
const TOKEN_VOLUME_PREFIX = 'kube-api-access-';

/** A copy of a running pod already has the volume. */
function mountToken({ ctx, inFlight }: AdmissionAttributes<Pod, number>, pod: Pod): Pod {
  const { volumes = [] } = pod.spec;
  const existingName = volumes
    .map(({ name }) => String(name))
    .find((volumeName) => volumeName.startsWith(TOKEN_VOLUME_PREFIX));
  const name =
    existingName ??
    TOKEN_VOLUME_PREFIX + generateSuffix(ctx.state.seed, `volume/${inFlight.newObject?.uid}`, 0);
  const mount = { name, readOnly: true, mountPath: TOKEN_MOUNT_PATH };
  const mounted = mapContainers(pod, (container) => {
    const { volumeMounts = [] } = container;
    return volumeMounts.some(({ mountPath }) => mountPath === TOKEN_MOUNT_PATH)
      ? container
      : extend(container, { volumeMounts: [...volumeMounts, mount] });
  });
  return mounted === pod || existingName !== undefined
    ? mounted
    : withSpec(mounted, { volumes: [...volumes, { name, projected: TOKEN_PROJECTION }] });
}

const TOKEN_PROJECTION = {
  sources: [
    { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
    { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
    {
      downwardAPI: {
        items: [
          {
            path: 'namespace',
            fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' },
          },
        ],
      },
    },
  ],
  defaultMode: 420,
};
