import type { Names } from '../contract';

const names: NonNullable<Names['entities']>[string] = ({ kube }) => kube?.apiserver.names ?? [];

/** Ids of the objects that make pods. */
export const WORKLOAD =
  /^(deployment|replicaset|replicationcontroller|statefulset|daemonset|job|cronjob)\//;

export const apiserverNames: Names = {
  entities: { apiserver: names },
  processes: { apiserver: names },
  machines: names,
  happenings: [
    'ApiRequest',
    'ApiResponse',
    'ApiWatch',
    'ApiHangUp',
    'ApiRefused',
    'ApiDial',
    'ApiAccepted',
    'listFailed',
    'PodCall',
    'PodReply',
    'Scrape',
    'Scraped',
    'StaticPod',
    'relist',
    'replied',
    'audited',
    'enqueued',
    'turnedAway',
  ],
  laneIds: ['api'],
  // Of etcd's own doings the roles are enough.
  ownLanes: ({ kube }) =>
    kube === null ? [] : ['api', 'controllers', 'scheduler', 'nodes', 'raft'],
};
