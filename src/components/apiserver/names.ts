import type { Found, Names } from '../contract';
import type { ListedView, NodeView, ObjectView, PodView, WorkloadView } from './objects';
import type { ApiServerView } from './types';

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
  lanes: { api: { en: 'api', ko: 'api' } },
  // Of etcd's own doings the roles are enough.
  ownLanes: ({ kube }) =>
    kube === null ? [] : ['api', 'controllers', 'scheduler', 'nodes', 'raft'],
  found: {
    apiserver: ({ id, name }: ApiServerView) => ({ id, title: { en: name, ko: name }, words: id }),
    workload: ({ type, ...view }: WorkloadView) => object(view, type),
    listed: (view: ListedView) => object(view, view.type),
    pod: (view: PodView) => object(view, 'Pod'),
    node: (view: NodeView) => object(view, 'Node'),
  },
};

/** Several may have one name, so each says its kind. */
function object({ id, name }: Pick<ObjectView, 'id' | 'name'>, kind: string): Found {
  return { id, title: { en: name, ko: name }, detail: { en: kind, ko: kind }, words: id };
}
