/** Replaces a node's static pods one at a time (cmd/kubeadm/app/phases/upgrade/staticpods.go). */

import { readYaml } from '../../../base/text/yamlReader';
import { formatYaml } from '../../../base/text/yamlWriter';
import type { Program } from '../../../clients/kubectl/cli/program';
import type { MemberState } from '../../../control-plane/etcd/types';
import { isReady } from '../../../kube/api/conditions';
import type { Pod } from '../../../kube/api/types';
import type { FileEntry } from '../../../kube/component-base/files';
import { getComponentId } from '../../../kube/config/topology';
import { parseEtcdVersion } from '../../../kube/etcd-api/release';
import { formatDate } from '../../../nodes/shell/commands/format';
import {
  formatManifest,
  getBundledEtcdVersion,
  getManifestPath,
  listComponents,
} from '../../install/init/manifests';
import { MANAGED_CERTIFICATES } from '../../install/pki/catalog';
import { KUBERNETES_DIR, toFile } from '../../install/pki/certificateFiles';
import { compareVersions } from '../../install/releases';
import type { ClusterConfiguration, ComponentName } from '../../install/types';
import { getTime, listEntries, writeFiles } from '../../tool/machine';
import { inspect } from '../../tool/tool';
import { renewCertificate } from '../commands/certs';
import {
  type Client,
  type Context,
  fail,
  isEnabled,
  KubeadmError,
  poll,
  readOwnEndpoint,
  request,
  SYSTEM_PATH,
} from '../commands/command';

const TIMEOUT_SECONDS = 300;
const PHASE = '[upgrade/staticpods]';

const CERTIFICATES: Readonly<Record<ComponentName, RegExp>> = {
  etcd: /^etcd-/,
  'kube-apiserver': /^(apiserver|front-proxy)/,
  'kube-controller-manager': /^controller-manager/,
  'kube-scheduler': /^scheduler/,
};

export function getBackupPath({ io }: Context, name: string): string {
  return `${KUBERNETES_DIR}/tmp/kubeadm-${name}-${formatDate('%Y-%m-%d-%H-%M-%S', getTime(io))}`;
}

const renewsCertificates = (ctx: Context) => isEnabled(ctx, 'certificate-renewal', true);

function renewCertificates(ctx: Context, pattern: RegExp): void {
  if (!renewsCertificates(ctx)) return;
  for (const managed of MANAGED_CERTIFICATES.filter(({ name }) => pattern.test(name))) {
    const result = renewCertificate(ctx, managed);
    if (result === 'renewed') ctx.print(`${PHASE} Renewing ${managed.name} certificate`);
    if (result === 'external')
      ctx.print(`${PHASE} External CA detected, ${managed.name} certificate can't be renewed`);
  }
}

/** Backs up etcd's data. Returns false if etcd is to be left alone. */
function prepareEtcd(ctx: Context, { version, etcdDataDir = '' }: ClusterConfiguration): boolean {
  const { io } = ctx;
  if (!isEnabled(ctx, 'etcd-upgrade', true)) return false;
  const backup = `${getBackupPath(ctx, 'backup-etcd')}/etcd`;
  for (const [path, entry] of listEntries(io, etcdDataDir))
    io.putEntry(backup + path.slice(etcdDataDir.length), entry);
  const desired = `${getBundledEtcdVersion(version)}-0`;
  const installed = /image: \S+:(\S+)/.exec(io.read(getManifestPath('etcd')) ?? '')?.[1] ?? '';
  const [next, current] = [desired, installed].map(parseEtcdVersion);
  if (!next || !current || compareVersions(next, current) >= 0) return true;
  ctx.print(
    `[upgrade/etcd] Non fatal issue encountered during upgrade: the desired etcd version "${desired}" is older than the currently installed "${installed}". Skipping etcd upgrade`,
  );
  return false;
}

/** An unchanged manifest restarts nothing, so it is taken away until etcd has stopped. */
function* restartEtcd(ctx: Context, manifest: string): Program {
  const path = getManifestPath('etcd');
  const waitUntil = function* (test: (state: MemberState) => boolean): Program {
    const id = getComponentId('etcd', ctx.machine.name);
    const check = () => inspect((entities) => test(entities.get(id)?.state as MemberState));
    if (!(yield* poll(ctx, TIMEOUT_SECONDS, check))) fail('timed out waiting for etcd to restart');
  };
  ctx.io.putEntry(path, null);
  yield* waitUntil(({ status }) => status === 'stopped');
  writeFiles(ctx.io, { [path]: toFile(manifest) });
  yield* waitUntil(({ status, joining }) => status === 'running' && joining === null);
}

function* replaceManifest(
  ctx: Context,
  client: Client,
  name: ComponentName,
  manifest: string,
): Program {
  const path = `${SYSTEM_PATH}/pods/${name}-${ctx.machine.name}`;
  const subject = `static Pod hash for component ${name} on Node ${ctx.machine.name}`;
  const getHash = ({ metadata }: Pod) => metadata.annotations?.['kubernetes.io/config.hash'];
  const before = getHash(yield* request<Pod>(client, `failed to obtain ${subject}`, 'GET', path));
  writeFiles(ctx.io, { [getManifestPath(name)]: toFile(manifest) });
  let hasChanged = false;
  const isUp = yield* poll(ctx, TIMEOUT_SECONDS, function* () {
    const { error, body } = yield* client.send('GET', path);
    hasChanged = error === '' && getHash(body as Pod) !== before;
    return hasChanged && isReady(body as Pod);
  });
  if (!isUp)
    fail(hasChanged ? 'context deadline exceeded' : `${subject} did not change after 5m0s`);
}

/** The manifests are written anew from the configuration, so edits made by hand are lost. */
export function* upgradeStaticPods(
  ctx: Context,
  client: Client,
  config: ClusterConfiguration,
): Program {
  const { io, print, machine, topology } = ctx;
  const node = readOwnEndpoint(ctx);
  // A member that has data ignores the list, so it stays as it is.
  const listed = /--initial-cluster=(\S+)/.exec(io.read(getManifestPath('etcd')) ?? '')?.[1] ?? '';
  const members = listed
    .split(',')
    .flatMap((pair) => topology.machines.find(({ name }) => pair.startsWith(`${name}=`)) ?? []);
  const backups = getBackupPath(ctx, 'backup-manifests');
  const replaced: Record<string, FileEntry> = {};
  try {
    for (const name of listComponents(config)) {
      if (name === 'etcd' && !prepareEtcd(ctx, config)) continue;
      print(`${PHASE} Preparing for "${name}" upgrade`);
      const [path, backup] = [getManifestPath(name), `${backups}/${name}.yaml`];
      const old = io.read(path) ?? fail(`open ${path}: no such file or directory`);
      const manifest = formatManifest(
        name,
        config,
        node,
        members.includes(machine) ? members : [node],
      );
      const isEqual = formatYaml(readYaml(old)) === formatYaml(readYaml(manifest));
      if (isEqual && !(name === 'etcd' && renewsCertificates(ctx))) {
        print(`${PHASE} Current and new manifests of ${name} are equal, skipping upgrade`);
        continue;
      }
      renewCertificates(ctx, CERTIFICATES[name]);
      replaced[path] = toFile(old);
      writeFiles(io, { [backup]: toFile(old) });
      print(
        isEqual
          ? `${PHASE} Restarting the etcd static pod and backing up its manifest to "${backup}"`
          : `${PHASE} Moving new manifest to "${path}" and backing up old manifest to "${backup}"`,
        `${PHASE} Waiting for the kubelet to restart the component`,
        `${PHASE} This can take up to 5m0s`,
      );
      yield* isEqual ? restartEtcd(ctx, manifest) : replaceManifest(ctx, client, name, manifest);
      print(`${PHASE} Component "${name}" upgraded successfully!`);
    }
  } catch (error) {
    if (!(error instanceof KubeadmError)) throw error;
    writeFiles(io, replaced);
    fail(
      `error execution phase control-plane: couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: ${error.message}`,
    );
  }
  renewCertificates(ctx, /admin\.conf$/);
  print(
    '[upgrade/control-plane] The control plane instance for this node was successfully upgraded!',
  );
}
