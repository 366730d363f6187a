/** Actions that select a run's releases. `scenario/runCluster.ts` applies them before it starts. */

import * as v from 'valibot';
import {
  isNewerThanKnown,
  NEWEST_VERSION,
  OLDEST_MINOR,
  parseVersion,
} from '../sim/kube/api/release';
import { NEWEST_ETCD_MINOR, parseEtcdVersion } from '../sim/kube/etcd-api/release';
import { LAST_IN_TREE_MINOR } from '../sim/nodes/storage/types';
import { defineAction } from './definition';

const KUBERNETES_HELP = `write a release from "1.${OLDEST_MINOR}" to "1.${NEWEST_VERSION.minor}", in quotation marks`;

const useKubernetes = defineAction('useKubernetes', {
  requires: 'kubernetes',
  description:
    'Runs the cluster under another Kubernetes `version`. It is meant for a branch, and applies from the start of the run, whatever its own time.',
  example: { version: '1.36.3' },
  fields: {
    version: v.pipe(
      v.string(KUBERNETES_HELP),
      v.check((text) => {
        const version = parseVersion(text);
        return version !== null && version.minor >= OLDEST_MINOR && !isNewerThanKnown(version);
      }, KUBERNETES_HELP),
    ),
  },
  validate: ({ version }, _consistency, kube) =>
    kube?.storage?.driver === 'in-tree' && (parseVersion(version)?.minor ?? 0) > LAST_IN_TREE_MINOR
      ? {
          field: 'version',
          message: `in-tree storage is simulated only up to 1.${LAST_IN_TREE_MINOR}`,
          fix: 'write storage: csi',
        }
      : null,
  dispatch: () => [],
  phrases: {
    en: ({ version }) => `Kubernetes ${version}`,
    past: ({ version }) => `switched to Kubernetes ${version}`,
    ko: ({ version }) => `쿠버네티스 ${version}`,
  },
});

const ETCD_HELP = `write a release from "3.4" to "3.${NEWEST_ETCD_MINOR}", in quotation marks`;

const useEtcd = defineAction('useEtcd', {
  requires: 'member',
  description: 'Runs the cluster under another etcd `version`, as `useKubernetes` does.',
  example: { version: '3.6.16' },
  fields: {
    version: v.pipe(
      v.string(ETCD_HELP),
      v.check(
        (text) => (parseEtcdVersion(text)?.minor ?? Number.NaN) <= NEWEST_ETCD_MINOR,
        ETCD_HELP,
      ),
    ),
  },
  dispatch: () => [],
  phrases: {
    en: ({ version }) => `etcd ${version}`,
    past: ({ version }) => `switched to etcd ${version}`,
    ko: ({ version }) => `etcd 버전 ${version}`,
  },
});

export const releaseActions = [useKubernetes, useEtcd] as const;
