/**
 * What the `nginx` executable checks before it serves.
 *
 * Simplified: nginx reads `listen`, `server_name`, `root`, `alias`, `index`, `autoindex`, `return`,
 * `try_files`, `include`, and prefix and exact locations. A request that needs `proxy_pass` or
 * `rewrite` says that it is not simulated, and counts as a success for a probe.
 */

import type { FileTree } from '../../../kube/component-base/files';
import { getContainerSpec } from '../../host/containerd';
import type { RuntimeContainer } from '../../host/kubeletTypes';
import { type NginxConfig, readNginxConfig } from '../../host/runtime/nginxConfig';
import { getEnvironment, getImage, getUser } from './environment';
import { isWithin, readFiles } from './fileSystem';
import type { PodRun } from './podRun';
import { getMounts } from './volumeMounts';

const TEMPLATE_PATTERN = /^\/etc\/nginx\/templates\/(.+)\.template$/;

export function getNginxConfigPath(argv: readonly string[]): string {
  return (argv.includes('-c') && argv[argv.indexOf('-c') + 1]) || '/etc/nginx/nginx.conf';
}

/** Whether nothing can have changed the image's own configuration, which then need not be read. */
export function hasDefaultNginxConfig(
  container: RuntimeContainer,
  argv: readonly string[],
): boolean {
  const { volumeMounts = [], securityContext } = getContainerSpec(container);
  const { files, snapshot } = container.instance;
  return (
    !files &&
    !argv.includes('-c') &&
    !securityContext &&
    snapshot.pod.spec.securityContext?.runAsUser === undefined &&
    volumeMounts.every(({ mountPath }) => mountPath.startsWith('/var/run/secrets/'))
  );
}

/** Returns the configuration, or why nginx cannot start. */
export function loadNginxConfig(
  run: PodRun,
  container: RuntimeContainer,
  argv: readonly string[],
): NginxConfig | string {
  const config = readNginxConfig(renderTemplates(run, container), getNginxConfigPath(argv));
  if (typeof config === 'string') return config;
  // An image for a user other than root keeps its files in /tmp.
  const isUnprivileged = getImage(run, container).record.user !== undefined;
  const cache = isUnprivileged ? '/tmp/proxy_temp' : '/var/cache/nginx/client_temp';
  const cacheError = config.usesCacheDirectory && findWriteError(run, container, cache);
  if (cacheError) return `mkdir() "${cache}" failed (${cacheError})`;
  const pidError = findWriteError(run, container, config.pidFile);
  return pidError ? `open() "${config.pidFile}" failed (${pidError})` : config;
}

/** The entrypoint script fills /etc/nginx/templates with variables (20-envsubst-on-templates.sh). */
function renderTemplates(run: PodRun, container: RuntimeContainer): FileTree {
  const files = { ...readFiles(run, container) };
  const env = new Map(Object.entries(getEnvironment(run, container)));
  for (const [path, { text = '' }] of Object.entries(files)) {
    const name = TEMPLATE_PATTERN.exec(path)?.[1];
    if (name === undefined) continue;
    const filled = text.replace(
      /\$(\w+)|\$\{(\w+)\}/g,
      (match, bare, braced) => env.get(bare ?? braced) ?? match,
    );
    files[`/etc/nginx/conf.d/${name}`] = { kind: 'file', text: filled };
  }
  return files;
}

/** /var/run is a link to /run. */
function findWriteError(run: PodRun, container: RuntimeContainer, path: string): string | null {
  const resolve = (text: string) => text.replace(/^\/var\/run\b/, '/run');
  const mount = getMounts(run, container).findLast((item) =>
    isWithin(resolve(path), resolve(item.path)),
  );
  if (mount?.isReadOnly ?? getContainerSpec(container).securityContext?.readOnlyRootFilesystem)
    return '30: Read-only file system';
  return mount || isWithin(path, '/tmp') || getUser(run, container).uid === 0
    ? null
    : '13: Permission denied';
}
