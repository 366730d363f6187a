/** The inspector card of a cloud-controller-manager, with descriptions of its flags. */

import { CLOUD_FLAG_PARSERS } from '../../sim/control-plane/cloud-controller-manager/cloudFlags';
import { CLOUD_FLAGS } from '../../sim/control-plane/cloud-controller-manager/schema';
import { CLOUD_MANAGER } from '../../sim/kube/config/cloudSpec';
import { ManagerCard } from '../controller-manager/ControllersCard';

const FLAG_DESCRIPTIONS = {
  'configure-cloud-routes': {
    en: 'Whether the route controller runs. Off where the pods’ network needs no routes of the provider.',
    ko: '라우트 컨트롤러를 돌릴지 정해요. 파드 네트워크에 공급자의 라우트가 필요 없으면 꺼요.',
  },
  'route-reconciliation-period': {
    en: 'How often routes are compared with nodes.',
    ko: '라우트를 노드와 비교하는 주기예요.',
  },
  'cluster-cidr': {
    en: 'The addresses of all pods. Routes outside of it are left alone.',
    ko: '모든 파드의 주소 범위예요. 그 밖의 라우트는 건드리지 않아요.',
  },
  'node-status-update-frequency': {
    en: 'How often the provider is asked for the nodes’ addresses.',
    ko: '공급자에 노드의 주소를 다시 묻는 주기예요.',
  },
  'concurrent-node-syncs': {
    en: 'Nodes that are initialized at a time.',
    ko: '동시에 초기화하는 노드의 수예요.',
  },
  'concurrent-service-syncs': {
    en: 'Services whose load balancers are worked on at a time.',
    ko: '동시에 로드밸런서를 맞추는 서비스의 수예요.',
  },
};

const CARD_FLAGS = {
  names: CLOUD_FLAGS,
  descriptions: {
    ...Object.fromEntries(
      (Object.keys(FLAG_DESCRIPTIONS) as (keyof typeof CLOUD_FLAG_PARSERS)[]).map((name) => [
        name,
        {
          defaultValue: CLOUD_FLAG_PARSERS[name].defaultValue,
          description: FLAG_DESCRIPTIONS[name],
        },
      ]),
    ),
    'node-monitor-period': {
      defaultValue: '5s',
      description: {
        en: 'How often the provider is asked about nodes that are not ready.',
        ko: '준비되지 않은 노드를 공급자에 물어보는 주기예요.',
      },
    },
  },
};

export default function CloudManagerCard({ id }: { id: string }) {
  return <ManagerCard id={id} kind="cloud" lease={CLOUD_MANAGER} flags={CARD_FLAGS} />;
}
