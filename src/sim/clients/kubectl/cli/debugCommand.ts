/** `kubectl debug node/NAME` (kubectl pkg/cmd/debug). Debugging a pod is not simulated. */

import type { Fields } from '../../../base/kernel/json';
import { generateSuffix } from '../../../kube/api/generatedNames';
import type { Pod } from '../../../kube/api/types';
import { createRequestError } from '../errors';
import { buildObject, getBuiltInKind, omitEmpty } from './generators';
import { failNotModeled, fatal, type Program, type Shell } from './program';
import { fetchObjects, resolveTargets } from './resources';
import { attachWhenStarted } from './sessionCommands';
import { createObject, getListFlag, splitOnce, withFlagValidation } from './writeHelpers';

interface Profile {
  readonly usesHostNamespaces?: true;
  readonly mountsRoot?: true;
  readonly securityContext?: Fields;
}

const GENERAL: Profile = { usesHostNamespaces: true, mountsRoot: true };
/** The values of `--profile`, as defined in kubectl's profiles.go. */
const PROFILES = new Map<string, Profile>(
  Object.entries({
    legacy: GENERAL,
    general: GENERAL,
    baseline: {},
    restricted: {
      securityContext: {
        allowPrivilegeEscalation: false,
        capabilities: { drop: ['ALL'] },
        runAsNonRoot: true,
        seccompProfile: { type: 'RuntimeDefault' },
      },
    },
    netadmin: {
      usesHostNamespaces: true,
      securityContext: { capabilities: { add: ['NET_ADMIN', 'NET_RAW'] } },
    },
    sysadmin: { ...GENERAL, securityContext: { privileged: true } },
  }),
);

function formatLegacyWarning({ hasChange }: Shell): string {
  return hasChange('kubectlGeneralProfile')
    ? '--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to specify other profile, for example "--profile=general".\n'
    : '--profile=legacy is deprecated and will be removed in the future. It is recommended to explicitly specify a profile, for example "--profile=general".\n';
}

function buildPodSpec(shell: Shell, nodeName: string, name: string, profile: Profile): Fields {
  const env = getListFlag(shell, 'env').map((pair) => {
    const [key, value] = splitOnce(pair);
    return value === undefined
      ? fatal(`${pair} must be formatted as key=value`)
      : { name: key, value };
  });
  const container = {
    name,
    image: shell.getString('image'),
    imagePullPolicy: shell.getString('image-pull-policy') || undefined,
    [shell.getBool('arguments-only') ? 'args' : 'command']: omitEmpty([...shell.argsAfterDash]),
    env: omitEmpty(env),
    resources: {},
    securityContext: profile.securityContext,
    stdin: shell.getBool('stdin') || undefined,
    tty: shell.getBool('tty') || undefined,
    volumeMounts: profile.mountsRoot && [{ mountPath: '/host', name: 'host-root' }],
  };
  return {
    containers: [container],
    ...(profile.usesHostNamespaces && { hostIPC: true, hostNetwork: true, hostPID: true }),
    nodeName,
    restartPolicy: 'Never',
    tolerations: [{ operator: 'Exists' }],
    volumes: profile.mountsRoot && [{ name: 'host-root', hostPath: { path: '/' } }],
  };
}

function* debugNode(shell: Shell, node: string, profile: Profile): Program {
  const container = shell.getString('container') || 'debugger';
  // The current time is enough to vary the suffix, so the seed and the ordinal are 0.
  const suffix = generateSuffix(0, `debug/${shell.now()}`, 0);
  const name = `node-debugger-${node}-${suffix}`;
  if (!shell.getBool('quiet'))
    shell.out(`Creating debugging pod ${name} with container ${container} on node ${node}.\n`);
  if (profile.mountsRoot && !shell.kube?.controlPlane)
    shell.err("Warning: Orrery: a managed cluster's nodes have no files, so /host is empty\n");
  const kind = getBuiltInKind('Pod');
  const pod = buildObject(shell, kind, name, {
    metadata: { labels: { 'app.kubernetes.io/managed-by': 'kubectl-debug' } },
    spec: buildPodSpec(shell, node, container, profile),
    status: {},
  });
  const response = yield* createObject(shell, kind, pod, 'kubectl-debug');
  if (response.error !== '') fatal(createRequestError(response));
  // `--attach` defaults to the value of `-i`.
  if (!shell.getBool('attach', shell.getBool('stdin'))) return;
  if (shell.getBool('tty') && profile.usesHostNamespaces)
    shell.err(`Orrery: for the node's processes, or in place of chroot /host, use ssh ${node}\n`);
  yield* attachWhenStarted(shell, response.body as Pod);
}

function* runDebug(shell: Shell): Program {
  const defaultProfile = shell.hasChange('kubectlGeneralProfile') ? 'general' : 'legacy';
  const name = shell.getString('profile', defaultProfile);
  const profile = PROFILES.get(name) ?? fatal(`unknown profile: ${name}`);
  if (shell.getString('image') === '') fatal('you must specify --image when not using --copy-to.');
  if (shell.args.length === 0) fatal('NAME or filename is required for debug');
  if (shell.getBool('tty') && !shell.getBool('stdin'))
    fatal('-i/--stdin is required for containers with -t/--tty=true');
  if (name === 'legacy') shell.err(formatLegacyWarning(shell));
  const names = shell.args.map((arg) => (arg.includes('/') ? arg : `pods/${arg}`));
  for (const info of yield* fetchObjects(shell, yield* resolveTargets(shell, names))) {
    const { apiVersion, kind } = info.kind;
    if (kind === 'Pod') failNotModeled('kubectl debug for a pod', 'try kubectl exec -it POD -- sh');
    // Go prints the core group as an empty name before the slash.
    if (kind !== 'Node')
      fatal(
        `"${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${kind}" not supported by debug`,
      );
    yield* debugNode(shell, info.name, profile);
  }
}

export const DEBUG_COMMAND = withFlagValidation({
  name: 'debug',
  description: "Start a pod on a node, with the node's files under /host",
  usage: 'node/NAME --image=IMAGE [-it] [--profile=NAME] [-- COMMAND]',
  flags: {
    image: 'text',
    'image-pull-policy': 'text',
    'container,c': 'text',
    profile: 'text',
    'stdin,i': 'switch',
    'tty,t': 'switch',
    'quiet,q': 'switch',
    attach: 'switch',
    env: 'list',
    'arguments-only': 'switch',
  },
  unmodeledFlags:
    `copy-to custom filename f replace same-node set-image share-processes target keep-labels
    keep-annotations keep-init-containers keep-liveness keep-readiness keep-startup`.split(/\s+/),
  run: runDebug,
});
