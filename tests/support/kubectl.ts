import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';

/**
 * A real client binary. It is taken from the PATH, or else fetched from conda-forge if micromamba
 * is available. Without it, tests are skipped, or fail if `CI` is set.
 */
interface ClientSpec {
  readonly name: string;
  readonly package: string;
  /** The version that the recordings were made with. */
  readonly version: string;
  /** The arguments that print the version, which must match `versionPattern`. */
  readonly versionArgs: readonly string[];
  readonly versionPattern: RegExp;
  /** True if the program needs its whole environment, as an interpreter does. */
  readonly needsPrefix?: true;
}

/** 1.34 or newer. */
export const findKubectl = createFinder({
  name: 'kubectl',
  package: 'kubernetes-client',
  version: '1.34',
  versionArgs: ['version', '--client'],
  versionPattern: /Client Version: v1\.(3[4-9]|[4-9]\d)\b/,
});

/** A Python that has the official client. */
export const findPythonClient = createFinder({
  name: 'python3',
  package: 'python-kubernetes',
  version: '35',
  versionArgs: ['-c', 'import kubernetes; print(kubernetes.__version__)'],
  versionPattern: /^35\./,
  needsPrefix: true,
});

/** Requires 4.1, because helm's output changes between minor releases. */
export const findHelm = createFinder({
  name: 'helm',
  package: 'kubernetes-helm',
  version: '4.1',
  versionArgs: ['version', '--short'],
  versionPattern: /^v4\.1\./,
});

/** Any 3.x that kube-apiserver can store its objects in. */
export const findEtcd = createFinder({
  name: 'etcd',
  package: 'etcd',
  version: '3',
  versionArgs: ['--version'],
  versionPattern: /^etcd Version: 3\.[4-9]\./,
});

export const findEtcdctl = createFinder({
  name: 'etcdctl',
  package: 'etcd',
  version: '3',
  versionArgs: ['version'],
  versionPattern: /^etcdctl version: 3\.[4-9]\./,
});

export const findJq = createFinder({
  name: 'jq',
  package: 'jq',
  version: '1.8',
  versionArgs: ['--version'],
  versionPattern: /^jq-1\.8/,
  needsPrefix: true,
});

export const findApiServer = createServerFinder('kube-apiserver');
export const findScheduler = createServerFinder('kube-scheduler');
export const findControllerManager = createServerFinder('kube-controller-manager');

export const findKubelet = createServerFinder('kubelet', 'kubernetes-node');

function createServerFinder(
  name: string,
  condaPackage = 'kubernetes-server',
): () => ClientLocation {
  return createFinder({
    name,
    package: condaPackage,
    version: '1.34',
    versionArgs: ['--version'],
    versionPattern: /^Kubernetes v1\.34\./,
  });
}

const IS_CI = !['', 'false', '0'].includes(process.env.CI ?? '');
const FETCH_TIMEOUT_MS = 300_000;

/** The binary's path, or the reason it is unavailable. */
type ClientLocation = { readonly path: string } | { readonly missing: string };

function createFinder(client: ClientSpec): () => ClientLocation {
  let found: ClientLocation | null = null;
  return () => {
    found ??= findOnPath(client) ?? fetchFromCondaForge(client);
    if ('missing' in found && IS_CI) throw new Error(`CI needs a real client: ${found.missing}`);
    return found;
  };
}

function findOnPath(client: ClientSpec): ClientLocation | null {
  const folders = (process.env.PATH ?? '').split(delimiter);
  const path = folders.map((folder) => join(folder, client.name)).find((file) => existsSync(file));
  return path !== undefined && isSuitableVersion(client, path) ? { path } : null;
}

function isSuitableVersion({ versionArgs, versionPattern }: ClientSpec, path: string): boolean {
  return versionPattern.test(String(spawnSync(path, versionArgs).stdout));
}

function fetchFromCondaForge(client: ClientSpec): ClientLocation {
  const { name, version } = client;
  const target = resolve('node_modules/.cache', client.package, name);
  const cachedPath = client.needsPrefix ? join(target, 'bin', name) : target;
  if (!existsSync(cachedPath)) {
    // Install into a per-process prefix and rename atomically, because other processes may look for
    // it at the same time.
    const prefix = `${target}.${process.pid}`;
    const packageSpec = `${client.package}=${version}`;
    mkdirSync(dirname(target), { recursive: true });
    const { status } = spawnSync(
      'micromamba',
      [
        'create',
        '--yes',
        '--prefix',
        prefix,
        '--override-channels',
        '-c',
        'conda-forge',
        packageSpec,
      ],
      { stdio: 'ignore', timeout: FETCH_TIMEOUT_MS },
    );
    if (status === 0) renameSync(client.needsPrefix ? prefix : join(prefix, 'bin', name), target);
    rmSync(prefix, { recursive: true, force: true });
  }
  return isSuitableVersion(client, cachedPath)
    ? { path: cachedPath }
    : { missing: `no ${name} ${version} on the PATH, and no micromamba that could fetch it` };
}
