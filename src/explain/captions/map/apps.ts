/** Names a pod's app in a sentence, if the cluster has more than one. */

import { listRoutes, type Status } from '../../../diagnosis/clusterStatus';
import { splitPodName } from '../../podNames';
import type { Sentence } from '../sentences';
import { buildSentence } from './texts';

/** Returns undefined if "the pod" is clear enough, because all pods belong to that app. */
export function findAppToName({ pods }: Status, app: string): string | undefined {
  const hasOthers = pods.some(({ metadata }) => splitPodName(metadata.name).workload !== app);
  return hasOthers ? app : undefined;
}

/** Only the pods behind the Services that users call serve them. */
export function describeHealthyCluster(status: Status): Sentence {
  const serving = [...new Set(listRoutes(status).map(({ pod }) => pod))];
  const [count, total] = [serving.length, status.pods.length];
  if (count === total) return buildSentence('opening', { count });
  const apps = new Set(serving.map((key) => splitPodName(key.replace(/.*\//, '')).workload));
  const [app = ''] = apps;
  return apps.size === 1 && app !== ''
    ? buildSentence('openingOfApp', { count, app, total })
    : buildSentence('ready', { count: total });
}
