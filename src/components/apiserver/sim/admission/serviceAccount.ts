import { drawInteger } from '../../../../kernel/draw';
import { pathOf } from '../../../../kube/api';
import type { KubeObject, Pod, PodSpec, Status } from '../../../../kube/types';
import { serviceAccountKind } from '../../kinds/configKinds';
import { drawName } from '../draws';
import type { ServerTurn } from '../etcd';
import { isMirror, referencesOf } from './nodeRestriction';
import {
  ALLOWED,
  type Attributes,
  cached,
  containersOf,
  type Decision,
  forbid,
  type Plugin,
  withContainers,
  withSpec,
} from './plugin';

/** What an account and a pod can both say; the pod has the last word. */
interface Wishes {
  readonly automountServiceAccountToken?: boolean;
  readonly imagePullSecrets?: readonly Named[];
}
type Named = { readonly name?: string };
type Account = KubeObject & Wishes & { readonly secrets?: readonly Named[] };
/** It remembers how often it has asked for the account. */
type Asked = Attributes<Pod, number>;

/** Every pod runs as an account that exists, and gets a token for the API (plugin/pkg/admission/serviceaccount). */
export const serviceAccount: Plugin<Pod, number> = {
  name: 'ServiceAccount',
  handles: ['CREATE pods'],
  mutate: (attributes) =>
    judge(attributes, (account) => {
      const { turn, object } = attributes;
      const { name } = account.metadata;
      const own = object.spec as Wishes;
      const { imagePullSecrets } = own.imagePullSecrets?.length ? own : account;
      const named = {
        serviceAccountName: name,
        serviceAccount: name,
        ...(imagePullSecrets && { imagePullSecrets }),
      };
      const pod = withSpec(object, named);
      const wantsToken =
        own.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true;
      return { object: wantsToken ? withToken(turn, pod) : pod };
    }),
  validate: (attributes) => judge(attributes, () => ALLOWED),
};

/** In a new namespace `default` is a moment late: it is asked for so often, this far apart (getServiceAccount). */
const TRIES = 10;
const PAUSE = { min: 100_000, max: 200_000 };

function judge(attributes: Asked, admit: (account: Account) => Decision<number>): Decision<number> {
  const { turn, flight, namespace, object, heard, memo: tries = 0 } = attributes;
  if (isMirror(object)) {
    const why = mirrorError(object.spec);
    return why === '' ? ALLOWED : forbid(attributes, `a mirror pod may not ${why}`);
  }
  const name = object.spec.serviceAccountName || 'default';
  const account =
    heard?.code === 200
      ? (heard.body as Account)
      : cached<Account>(attributes, `serviceaccounts/${namespace}/${name}`);
  if (account !== undefined) {
    const why = foreignSecret(account, object.spec);
    return why === '' ? admit(account) : forbid(attributes, why);
  }
  // Validation has not seen the name yet: it must not become another path.
  const path = pathOf(serviceAccountKind, { namespace, name: name.replace(/[^\w.-]/g, '_') });
  if (heard === undefined) return { waits: { method: 'GET', path }, memo: tries + 1 };
  if (heard.code === 404 && name === 'default' && tries < TRIES)
    return { waits: { after: drawInteger(turn.state.seed, flight.request.id, 0, PAUSE) } };
  const error =
    heard.code === 404 ? `serviceaccount "${name}" not found` : (heard.body as Status).message;
  return forbid(attributes, `error looking up service account ${namespace}/${name}: ${error}`);
}

function mirrorError(spec: PodSpec): string {
  if (spec.serviceAccountName) return 'reference service accounts';
  const references = referencesOf(spec);
  if (references.includes('secrets')) return 'reference secrets';
  return references.includes('serviceaccounts (via projected volumes)')
    ? 'use ServiceAccountToken volume projections'
    : '';
}

/** An account can keep its pods to the secrets that it lists (limitSecretReferences). */
function foreignSecret(
  { metadata, secrets = [], imagePullSecrets = [] }: Account,
  spec: PodSpec,
): string {
  if (
    !/^(1|t|T|true|True|TRUE)$/.test(
      metadata.annotations?.['kubernetes.io/enforce-mountable-secrets'] ?? '',
    )
  )
    return '';
  const because = `is not allowed because service account ${metadata.name} does not reference that`;
  const use = (who: string, name: string | undefined) =>
    name === undefined || secrets.some((one) => one.name === name)
      ? []
      : `${who} secret.secretName="${name}" ${because} secret`;
  const [first = ''] = [
    ...(spec.volumes ?? []).flatMap(({ secret = {} }) =>
      use('volume with', (secret as { secretName?: string }).secretName),
    ),
    ...containersOf(spec).flatMap((container) => {
      const { name, env = [], envFrom = [] } = container;
      const who = `${spec.initContainers?.includes(container) ? 'init ' : ''}container ${name} with`;
      return [
        ...env.flatMap(({ name, valueFrom = {} }) =>
          use(
            `${who} envVar ${name} referencing`,
            (valueFrom as { secretKeyRef?: Named }).secretKeyRef?.name,
          ),
        ),
        ...envFrom.flatMap((one) =>
          use(`${who} envFrom referencing`, (one as { secretRef?: Named }).secretRef?.name),
        ),
      ];
    }),
    ...((spec as Wishes).imagePullSecrets ?? []).flatMap(({ name }, i) =>
      imagePullSecrets.some((one) => one.name === name)
        ? []
        : `imagePullSecrets[${i}].name="${name}" ${because} imagePullSecret`,
    ),
  ];
  return first;
}

const TOKEN_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';
const TOKEN_VOLUME = 'kube-api-access-';

/** A copy of a running pod has the volume already. */
function withToken(turn: ServerTurn, pod: Pod): Pod {
  const { volumes = [] } = pod.spec;
  const there = volumes.map(({ name }) => String(name)).find((one) => one.startsWith(TOKEN_VOLUME));
  const name = there ?? drawName(turn, TOKEN_VOLUME);
  const mount = { name, readOnly: true, mountPath: TOKEN_FOLDER };
  const mounted = withContainers(pod, (container) => {
    const { volumeMounts = [] } = container;
    return volumeMounts.some(({ mountPath }) => mountPath === TOKEN_FOLDER)
      ? container
      : { ...container, volumeMounts: [...volumeMounts, mount] };
  });
  return mounted === pod || there !== undefined
    ? mounted
    : withSpec(mounted, { volumes: [...volumes, { name, projected: TOKEN }] });
}

const TOKEN = {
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
