/** Infers the starting cluster from the text of a guide whose front matter has no `cluster`. */

import { EMPTY_MACHINE, PLAIN_ETCD } from './derivedClusters';
import { type Draft, joinTexts } from './draft';

const DEFAULT_CLUSTER = 'two-nodes';

interface ClusterRule {
  /** The id of a document in `public/examples`, or of one of `DERIVED_CLUSTERS`. */
  readonly cluster: string;
  /** Whether a guide with this Markdown and these scripts was written for that cluster. */
  readonly fits: (text: string) => boolean;
}

export const BARE_CLUSTER = 'bare-machines';

/**
 * The host names in a guide that installs Kubernetes by hand. `server` is a common word, so it
 * matches only after `@` or `ssh`.
 */
const BARE_MACHINE_NAMES = [
  /\bjumpbox\b/,
  /@server(?![\w-])|\bssh server(?![\w-])/,
  /(?<![\w-])node-0\b/,
  /(?<![\w-])node-1\b/,
];

/** A ready-made cluster may have nodes called node-0 and node-1, so a third name is needed. */
const MIN_MACHINE_NAMES = 3;

const usesBareMachines = (text: string): boolean =>
  /\b(ssh|scp) /.test(text) &&
  BARE_MACHINE_NAMES.filter((name) => name.test(text)).length >= MIN_MACHINE_NAMES;

/**
 * A row that runs etcd or one of its tools, perhaps after a prompt, variables or `sudo`.
 * The group matches only for the server itself.
 */
const ETCD_COMMAND =
  /^[ \t]*(?:[$%] +)?(?:(?:sudo|[A-Z_]+=\S*) +){0,8}(?:\S{0,80}\/)?(?:(etcd)(?= +(?:-|[&>\\])| *$)|etcd[cu]tl )/m;
const KUBERNETES_WORD =
  /\b(kubectl|kubeadm|kubelet|crictl|kube-apiserver|controlplane|node01)\b|\/etc\/kubernetes|\/registry\b|^(\$ )?k /m;

const isAboutEtcdAlone = (text: string): boolean =>
  ETCD_COMMAND.test(text) && !KUBERNETES_WORD.test(text);

/**
 * Whether the guide's first etcd command starts the server. Such a guide needs a machine on which
 * etcd's ports are free.
 */
const startsEtcdItself = (text: string): boolean =>
  isAboutEtcdAlone(text) && ETCD_COMMAND.exec(text)?.[1] !== undefined;

/** The first rule that fits decides. */
const RULES: readonly ClusterRule[] = [
  { cluster: BARE_CLUSTER, fits: usesBareMachines },
  { cluster: EMPTY_MACHINE, fits: startsEtcdItself },
  { cluster: PLAIN_ETCD, fits: isAboutEtcdAlone },
];

export function inferStartingCluster(draft: Draft): string {
  const text = joinTexts(draft);
  return RULES.find(({ fits }) => fits(text))?.cluster ?? DEFAULT_CLUSTER;
}
