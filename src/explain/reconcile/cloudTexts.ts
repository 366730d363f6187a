/** The texts of the cloud's node and route reconciles. */

import type {
  cloudNodeChart,
  cloudNodeLifecycleChart,
} from '../../sim/control-plane/cloud-controller-manager/cloudNodeControllers';
import type { routeChart } from '../../sim/control-plane/cloud-controller-manager/routeController';
import { HAS_FAILED, IS_PASS_COMPLETE, IS_PERIODIC, TAKE_KEY } from './commonTexts';
import type { ReconcileTexts } from './types';

export const cloudNodeTexts: ReconcileTexts<typeof cloudNodeChart> = {
  name: ['Cloud node', '클라우드 노드'],
  states: {
    takeKey: TAKE_KEY,
    refreshAddresses: [
      ['Refresh addresses', '주소 갱신'],
      [
        'Asks the provider for the addresses of each initialized node, and writes those that changed.',
        '초기화된 노드마다 클라우드에 주소를 묻고, 바뀐 주소를 기록해요.',
      ],
    ],
    getInstanceMetadata: [
      ['Ask the provider', '클라우드에 조회'],
      [
        "Asks for the machine's ID, type, zone and addresses.",
        '머신의 ID, 타입, 영역, 주소를 물어요.',
      ],
    ],
    initializeNode: [
      ['Initialize the node', '노드 초기화'],
      [
        'Writes the provider ID and labels, and removes the `uninitialized` taint.',
        '프로바이더 ID와 레이블을 기록하고 `uninitialized` 테인트를 제거해요.',
      ],
    ],
    updateNodeAddress: [
      ['Write addresses', '주소 기록'],
      [
        "Writes the machine's addresses to the node's status.",
        '머신의 주소를 노드의 status에 기록해요.',
      ],
    ],
    reconcileNodeLabels: [
      ['Correct labels', '레이블 수정'],
      [
        'Copies the beta labels to their stable names.',
        '베타 레이블의 값을 정식 레이블에 복사해요.',
      ],
    ],
  },
  guards: {
    isPeriodic: IS_PERIODIC,
    isUninitialized: {
      label: ['awaiting initialization', '초기화 대기'],
      yes: [
        'The node has the uninitialized taint, which keeps pods off it.',
        '노드에 uninitialized 테인트가 있어서 파드가 배치되지 않아요.',
      ],
      no: ['The node is already initialized.', '노드가 이미 초기화됐어요.'],
    },
    hasStaleLabels: {
      label: ['labels differ', '레이블 불일치'],
      yes: ({ labels }) => [
        `These labels differ from their beta versions: ${labels}.`,
        `다음 레이블이 베타 레이블과 달라요: ${labels}.`,
      ],
      no: ['The stable and beta labels agree.', '정식 레이블과 베타 레이블이 일치해요.'],
    },
  },
};

export const cloudNodeLifecycleTexts: ReconcileTexts<typeof cloudNodeLifecycleChart> = {
  name: ['Cloud node lifecycle', '클라우드 노드 라이프사이클'],
  states: {
    nextNode: [
      ['Next node', '다음 노드'],
      [
        'Goes through the nodes that are not ready or have the shutdown taint.',
        'Ready가 아니거나 shutdown 테인트가 있는 노드를 하나씩 살펴봐요.',
      ],
    ],
    removeShutdownTaint: [
      ['Remove taint', '테인트 제거'],
      ['Removes the shutdown taint.', 'shutdown 테인트를 제거해요.'],
    ],
    instanceExists: [
      ['Ask: does it exist?', '존재 여부 조회'],
      [
        "Asks the provider whether the node's machine exists.",
        '노드의 머신이 있는지 클라우드에 물어요.',
      ],
    ],
    deleteNode: [
      ['Delete the Node', '노드 삭제'],
      ['Deletes the Node object.', '노드 오브젝트를 삭제해요.'],
    ],
    instanceShutdown: [
      ['Ask: is it off?', '정지 여부 조회'],
      [
        'Asks the provider whether the machine is shut down.',
        '머신이 정지됐는지 클라우드에 물어요.',
      ],
    ],
    addShutdownTaint: [
      ['Add taint', '테인트 추가'],
      ['Adds the shutdown taint.', 'shutdown 테인트를 붙여요.'],
    ],
  },
  guards: {
    isPassComplete: IS_PASS_COMPLETE,
    isReady: {
      label: ['ready', 'Ready'],
      yes: ['The node is ready again.', '노드가 다시 Ready가 됐어요.'],
      no: [
        'The node is not ready: ask the provider about its machine.',
        '노드가 Ready가 아니라서 클라우드에 머신 상태를 물어요.',
      ],
    },
    hasFailed: HAS_FAILED,
    isInstanceGone: {
      label: ['machine gone', '머신 삭제됨'],
      yes: [
        'The provider reports no such machine: delete the Node.',
        '머신이 없다는 응답을 받아서 노드를 삭제해요.',
      ],
      no: ['The machine exists.', '머신이 있어요.'],
    },
    needsShutdownTaint: {
      label: ['newly shut down', '새로 정지됨'],
      yes: [
        'The machine is shut down, and the node has no shutdown taint yet.',
        '머신이 정지됐는데 노드에 아직 shutdown 테인트가 없어요.',
      ],
      no: ({ isShutDown }) =>
        isShutDown
          ? [
              'The machine is shut down, and the node already has the taint.',
              '머신이 정지됐고 노드에 이미 테인트가 있어요.',
            ]
          : [
              'The provider did not report the machine as shut down.',
              '머신이 정지됐다는 응답은 받지 않았어요.',
            ],
    },
  },
};

export const routeTexts: ReconcileTexts<typeof routeChart> = {
  name: ['Routes', '라우트'],
  states: {
    listRoutes: [
      ['List routes', '라우트 조회'],
      [
        "Asks the provider for the cloud network's routes.",
        '클라우드 네트워크의 라우트 목록을 물어요.',
      ],
    ],
    compareRoutes: [
      ['Compare with nodes', '노드와 비교'],
      [
        "Compares the routes with each node's pod address range.",
        '라우트를 각 노드의 파드 주소 범위와 비교해요.',
      ],
    ],
    deleteRoutes: [
      ['Delete routes', '라우트 삭제'],
      [
        "Deletes the stale routes within the cluster's address range.",
        '클러스터 주소 범위 안의 잘못된 라우트를 삭제해요.',
      ],
    ],
    createRoutes: [
      ['Create routes', '라우트 생성'],
      [
        'Creates a route from each missing range to its node.',
        '라우트가 없는 주소 범위마다 노드로 가는 라우트를 만들어요.',
      ],
    ],
    updateNetworkingCondition: [
      ['Update conditions', '컨디션 갱신'],
      [
        "Sets each node's NetworkUnavailable condition by whether it has its routes.",
        '라우트가 있는지에 따라 각 노드의 NetworkUnavailable 컨디션을 설정해요.',
      ],
    ],
  },
  guards: {
    hasStaleRoutes: {
      label: ['stale routes', '잘못된 라우트'],
      yes: ({ count }) => [
        `Routes that lead to no current node: ${count}.`,
        `현재 노드로 이어지지 않는 라우트가 ${count}개 있어요.`,
      ],
      no: ['No route is stale.', '잘못된 라우트가 없어요.'],
    },
    hasMissingRoutes: {
      label: ['routes missing', '라우트 부족'],
      yes: ({ count }) => [
        `Pod address ranges without a route: ${count}.`,
        `라우트가 없는 파드 주소 범위가 ${count}개 있어요.`,
      ],
      no: ['Every pod address range has its route.', '모든 파드 주소 범위에 라우트가 있어요.'],
    },
  },
};
