/**
 * Generates placeholder downloads for the releases of Kubernetes, etcd and the container runtime.
 * Each has the file names and layout of the real download, but each binary is a small file that
 * starts the simulated program.
 */

import { sha256Hex } from '../../base/kernel/sha256';
import { describeStandIn, type StandIn } from '../../clients/unmodeled/modeledAddons';
import { formatReleaseVersion } from '../../kube/api/release';
import type { KubeSpec } from '../../kube/config/spec';
import { CNI_PLUGINS } from '../../nodes/host/cniFiles';
import { compress } from '../../nodes/shell/commands/archives';
import { formatArchive, type Member } from '../../nodes/shell/commands/tarFormat';
import { formatProgramCopy } from '../../nodes/shell/lookup';

const VERSION = String.raw`\d+\.\d+\.\d+(?:-(?:alpha|beta|rc)\.?\d+)?`;
const ARCHITECTURE = '(?:amd64|arm64|arm)';
const KUBERNETES_RELEASES = String.raw`(?:dl\.k8s\.io(?:/release)?|storage\.googleapis\.com/kubernetes-release/release)`;

const toUrlPattern = (source: string): RegExp => new RegExp(`^https://${source}$`);

/** Builds the pattern of a GitHub release URL. `repository` and `file` are regex sources. */
const toGitHubPattern = (repository: string, file: string): RegExp =>
  toUrlPattern(String.raw`github\.com/${repository}/releases/download/v${VERSION}/${file}`);

const STABLE_VERSION_URL = toUrlPattern(String.raw`${KUBERNETES_RELEASES}/stable\.txt`);

/** The URLs of single binaries. Each pattern captures the program's name. */
const PROGRAM_URLS: readonly RegExp[] = [
  toUrlPattern(
    `${KUBERNETES_RELEASES}/v${VERSION}/bin/linux/${ARCHITECTURE}/(kube(?:ctl|adm|let|-proxy|-scheduler|-apiserver|-controller-manager))`,
  ),
  toGitHubPattern('opencontainers/runc', String.raw`(runc)\.${ARCHITECTURE}`),
];

interface Archive {
  readonly name: string;
  readonly url: RegExp;
  /** The archive's folder that holds the programs. If absent, `url` captures the folder's name. */
  readonly folder?: string;
  readonly programs: readonly string[];
}

const ARCHIVES: readonly Archive[] = [
  {
    name: 'etcd',
    url: toUrlPattern(
      String.raw`(?:github\.com/(?:etcd-io|coreos)/etcd/releases/download|storage\.googleapis\.com/etcd)/v${VERSION}/(etcd-v${VERSION}-linux-${ARCHITECTURE})\.tar\.gz`,
    ),
    programs: ['etcd', 'etcdctl', 'etcdutl'],
  },
  {
    name: 'containerd',
    url: toGitHubPattern(
      'containerd/containerd',
      String.raw`containerd-(?:static-)?${VERSION}[-.]linux-${ARCHITECTURE}\.tar\.gz`,
    ),
    folder: 'bin/',
    programs: ['containerd', 'containerd-shim-runc-v2', 'containerd-stress', 'ctr'],
  },
  {
    name: 'crictl',
    url: toGitHubPattern(
      'kubernetes-(?:sigs|incubator)/cri-tools',
      String.raw`crictl-v${VERSION}-linux-${ARCHITECTURE}\.tar\.gz`,
    ),
    folder: '',
    programs: ['crictl'],
  },
  {
    name: 'CNI plugins',
    url: toGitHubPattern(
      'containernetworking/plugins',
      String.raw`cni-plugins-(?:linux-)?${ARCHITECTURE}-v${VERSION}\.tgz`,
    ),
    folder: './',
    programs: CNI_PLUGINS,
  },
];

function createArchive(folder: string, programs: readonly string[], modifiedAt: number): string {
  const members = programs.map(
    (name): Member => ({
      name: folder + name,
      entry: { kind: 'file', mode: 0o755, modifiedAt, text: formatProgramCopy(name) },
    }),
  );
  if (folder !== '') members.unshift({ name: folder, entry: { kind: 'directory', modifiedAt } });
  return compress(formatArchive(members));
}

/** Returns the name and content of the binary or archive at `url`, or null if it is unknown. */
function findProgramDownload(url: string, epoch: number): { name: string; text: string } | null {
  for (const pattern of PROGRAM_URLS) {
    const name = pattern.exec(url)?.[1];
    if (name !== undefined) return { name, text: formatProgramCopy(name) };
  }
  const archive = ARCHIVES.find((candidate) => candidate.url.test(url));
  if (archive === undefined) return null;
  const folder = archive.folder ?? `${archive.url.exec(url)?.[1]}/`;
  return { name: archive.name, text: createArchive(folder, archive.programs, epoch) };
}

export function findReleaseFile(url: string, kube: KubeSpec): StandIn | undefined {
  const isBare = kube.controlPlane?.isBare;
  if (STABLE_VERSION_URL.test(url))
    return {
      text: formatReleaseVersion(kube.release),
      notice: describeStandIn(`the ${isBare ? 'simulated' : 'installed'} release`, url),
    };
  const programUrl = url.replace(/\.sha256$/, '');
  const download = findProgramDownload(programUrl, kube.epoch);
  if (download === null) return undefined;
  if (programUrl !== url)
    return {
      text: sha256Hex(download.text),
      notice: describeStandIn("the stand-in's checksum", url),
    };
  const what = isBare ? `a simulation of ${download.name}` : 'the installed release';
  return { text: download.text, notice: describeStandIn(what, url) };
}
