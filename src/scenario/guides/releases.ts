/**
 * Infers the Kubernetes and etcd versions for a guide whose commands need an older release than the
 * default.
 */

import { NEWEST_VERSION, OLDEST_MINOR } from '../../sim/kube/api/release';
import { type Draft, joinTexts } from './draft';
import type { Folder } from './folder';
import { listCloneUrls } from './repository';
import { BARE_CLUSTER, inferStartingCluster } from './startingCluster';

/**
 * Captures the minor and patch version of an upgrade's target, as in
 * `kubeadm upgrade apply v1.33.2` or `apt install kubeadm=1.33.2`.
 */
const UPGRADE = /\bkubeadm(?: upgrade apply (?:-\S+ ){0,3}v?|='?)1\.(\d+)\.(\d+)/;
/** `etcdctl snapshot restore` and `status`, which etcd 3.6 has only in etcdutl. */
const OLD_ETCDCTL = /\betcdctl\b(?:[^\n`]|(?<=\\)\n){0,400}? snapshot (?:restore|status)\b/;

/** URLs of release binaries. The groups are the version and, for Kubernetes, its minor. */
const KUBERNETES_DOWNLOAD = /\/v(1\.(\d+)\.\d+)\/bin\/linux\/\S{1,20}\/kube-apiserver\b/;
const ETCD_DOWNLOAD = /\/etcd-v(3\.[4-6])\.\S{1,20}-linux-/;

/**
 * For a guide that installs Kubernetes by hand, returns the versions of the binaries that it
 * downloads. The URLs may be in the guide's text or in a file of its repository.
 */
function findDownloadedReleases(draft: Draft, folder: Folder): Readonly<Record<string, string>> {
  if ((draft.settings.cluster ?? inferStartingCluster(draft)) !== BARE_CLUSTER) return {};
  const files = [
    ...draft.files.map(({ text }) => text),
    ...listCloneUrls(draft, folder).map(([, text]) => text),
  ];
  const text = [joinTexts(draft), ...files].join('\n');
  const [, kubeVersion, minor] = KUBERNETES_DOWNLOAD.exec(text) ?? [];
  const [, etcdVersion] = ETCD_DOWNLOAD.exec(text) ?? [];
  const isKnown = Number(minor) >= OLDEST_MINOR && Number(minor) <= NEWEST_VERSION.minor;
  return { ...(isKnown && { kubeVersion }), ...(etcdVersion && { etcdVersion }) };
}

/**
 * Returns `kubeVersion` and `etcdVersion` for the scenario, where they can be inferred. The caller
 * lets the front matter override them.
 */
export function inferReleases(draft: Draft, folder: Folder): Readonly<Record<string, string>> {
  const text = joinTexts(draft);
  const choose = (key: string, value: string, reason: string) => {
    if (key in draft.settings) return {};
    const source = { file: draft.path, line: 1 };
    folder.warn(
      source,
      `${reason}, so it runs with ${key} ${value}`,
      'front matter can set another',
    );
    return { [key]: value };
  };
  const [, minor = 0, patch] = UPGRADE.exec(text)?.map(Number) ?? [];
  // An upgrade to 1.N.0 starts from 1.(N-1).0. An upgrade to a later patch starts from 1.N.0.
  const startMinor = patch === 0 ? minor - 1 : minor;
  const isKnown = startMinor >= OLDEST_MINOR && minor <= NEWEST_VERSION.minor;
  return {
    ...findDownloadedReleases(draft, folder),
    ...(isKnown &&
      choose('kubeVersion', `1.${startMinor}.0`, `the guide upgrades to 1.${minor}.${patch}`)),
    ...(OLD_ETCDCTL.test(text) &&
      choose('etcdVersion', '3.5', 'the guide reads a snapshot with etcdctl')),
  };
}
