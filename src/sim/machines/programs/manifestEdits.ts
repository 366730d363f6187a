/** On a machine, the actions `flags`, `tokens` and `reconfigure` edit the files that a person would. */

import type { CurrentEvent, Effect, Entities } from '../../base/kernel/types';
import { readYaml } from '../../base/text/yamlReader';
import { formatYaml } from '../../base/text/yamlWriter';
import { reconfigureProfiles } from '../../control-plane/scheduler/profileConfig';
import type { SchedulerState } from '../../control-plane/scheduler/types';
import type { ProcessState } from '../../kube/api/processLifecycle';
import { formatMicroTime } from '../../kube/api/time';
import { decodeFields, type Shape } from '../../kube/component-base/configFile';
import {
  AUDIT_FILE_FLAGS,
  type AuditPolicy,
  type FlagChanges,
} from '../../kube/config/commandLine';
import { TOKEN_FILE_FLAGS } from '../../kube/config/flagNames';
import { parseComponentId } from '../../kube/config/topology';
import { changeMachine, readMachine } from '../../nodes/host/access';
import { getBaseName, getParent } from '../../nodes/shell/files';

const SCHEDULER_FILE = '/etc/kubernetes/scheduler-config.yaml';

interface Manifest {
  metadata?: { annotations?: object };
  spec?: {
    containers?: { command?: string[]; volumeMounts?: { name: string; mountPath: string }[] }[];
    volumes?: object[];
  };
}
const SHAPE: Shape = {
  metadata: {},
  spec: { containers: [{ command: ['string'], volumeMounts: [{}] }], volumes: [{}] },
};

interface Edit {
  readonly set: FlagChanges;
  /** Contents by the flag that names the file. */
  readonly files: Readonly<Record<string, string>>;
}

const DEFAULT_PATHS: Readonly<Record<string, string>> = {
  ...TOKEN_FILE_FLAGS,
  ...AUDIT_FILE_FLAGS,
  config: SCHEDULER_FILE,
};

function toEdit(state: ProcessState, { body }: CurrentEvent): Edit | null {
  if (body.type === 'TOKENS')
    return { set: {}, files: { 'token-auth-file': (body as typeof body & { file: string }).file } };
  if (body.type === 'FLAGS') {
    const { set, audit } = body as typeof body & { set: FlagChanges; audit?: AuditPolicy };
    const policy = { apiVersion: 'audit.k8s.io/v1', kind: 'Policy', ...audit };
    return { set, files: audit ? { 'audit-policy-file': formatYaml(policy) } : {} };
  }
  if (body.type !== 'RECONFIGURE') return null;
  const config = {
    apiVersion: 'kubescheduler.config.k8s.io/v1',
    kind: 'KubeSchedulerConfiguration',
    clientConnection: { kubeconfig: '/etc/kubernetes/scheduler.conf' },
    ...reconfigureProfiles((state as SchedulerState).file, body as object),
  };
  return { set: { config: SCHEDULER_FILE }, files: { config: formatYaml(config) } };
}

/** Null for any other event. A manifest that is missing or broken stays as it is. */
export function editManifest(
  state: ProcessState,
  event: CurrentEvent,
  entities: Entities,
): Effect | null {
  const edit = toEdit(state, event);
  const host = edit && parseComponentId(event.to);
  if (edit === null || host === null || host.component === 'cloud-controller-manager') return null;
  const path = `/etc/kubernetes/manifests/${host.component}.yaml`;
  const files = readMachine(entities, host.node)?.files ?? {};
  const yaml = readYaml(files[path]?.text ?? '');
  const pod =
    'error' in yaml || decodeFields(yaml.value ?? 0, SHAPE) instanceof Error
      ? {}
      : (yaml.value as Manifest);
  const command = setFlags(pod.spec?.containers?.[0]?.command ?? [], edit.set);
  const getPath = (flag: string) =>
    command.findLast((word) => word?.startsWith(`--${flag}=/`))?.slice(flag.length + 3) ??
    DEFAULT_PATHS[flag] ??
    '';
  const texts = Object.fromEntries(
    Object.entries(edit.files).map(([flag, text]) => [getPath(flag), text]),
  );
  const container = pod.spec?.containers?.[0];
  if (container && event.body.type !== 'TOKENS') {
    container.command = command;
    for (const flag of Object.keys(DEFAULT_PATHS).filter((name) =>
      edit.set[name]?.startsWith('/'),
    )) {
      const file = getPath(flag);
      if (flag === 'audit-log-path') addMount(pod, getParent(file), 'DirectoryOrCreate');
      else if (file in texts || file in files) addMount(pod, file, 'File');
    }
    // A changed manifest restarts the pod, which a changed mounted file alone would not.
    const stamp = { 'kubectl.kubernetes.io/restartedAt': formatMicroTime(state.epoch, event.at) };
    pod.metadata = { ...pod.metadata, annotations: { ...pod.metadata?.annotations, ...stamp } };
    texts[path] = formatYaml(pod);
  }
  const modifiedAt = state.epoch + event.at;
  const entries = Object.entries(texts).map(([name, text]) => [
    name,
    { ...files[name], kind: 'file', text, modifiedAt },
  ]);
  return changeMachine(host.node, [{ kind: 'files', files: Object.fromEntries(entries) }]);
}

function setFlags(command: readonly string[], changes: FlagChanges): string[] {
  return [
    ...command.filter((word) => !Object.hasOwn(changes, /^--([^=]*)/.exec(word)?.[1] ?? '')),
    ...Object.entries(changes).flatMap(([name, value]) =>
      value === null ? [] : `--${name}=${value}`,
    ),
  ];
}

function addMount({ spec = {} }: Manifest, path: string, type: string): void {
  const [container = {}] = spec.containers ?? [];
  const mounts = container.volumeMounts ?? [];
  if (mounts.some((mount) => `${path}/`.startsWith(`${mount?.mountPath}/`))) return;
  const name = `${getBaseName(path)
    .toLowerCase()
    .replace(/[^a-z]/g, '')
    .slice(0, 40)}${mounts.length}`;
  container.volumeMounts = [...mounts, { name, mountPath: path }];
  spec.volumes = [...(spec.volumes ?? []), { name, hostPath: { path, type } }];
}
