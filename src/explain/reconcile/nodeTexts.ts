/** The texts of the node lifecycle controller's reconcile. */

import type { nodeLifecycleChart } from '../../sim/control-plane/controller-manager/controllers/nodeLifecycle/chart';
import { IS_PERIODIC, TAKE_KEY } from './commonTexts';
import type { ReconcileTexts } from './types';

export const nodeLifecycleTexts: ReconcileTexts<typeof nodeLifecycleChart> = {
  name: { en: 'Node lifecycle', ko: '노드 라이프사이클' },
  states: {
    takeKey: TAKE_KEY,
    monitorNodeHealth: [
      { en: 'Check heartbeats', ko: '하트비트 확인' },
      {
        en: 'Notes which nodes have sent a heartbeat since the last pass.',
        ko: '지난 점검 이후 하트비트를 보낸 노드를 확인해요.',
      },
    ],
    updateNodeHealth: [
      { en: 'Update nodes', ko: '노드 갱신' },
      {
        en: 'Registers new nodes, marks silent nodes Unknown and their pods not ready, and corrects existing NoExecute taints.',
        ko: '새 노드를 등록하고, 응답 없는 노드는 Unknown으로, 그 파드는 Ready가 아닌 것으로 표시해요. 기존 NoExecute 테인트도 바로잡아요.',
      },
    ],
    handleDisruption: [
      { en: 'Next zone', ko: '다음 영역' },
      { en: 'Goes through the zones one by one.', ko: '가용성 영역을 하나씩 살펴봐요.' },
    ],
    computeZoneState: [
      { en: 'Rate the zone', ko: '영역 상태 판단' },
      {
        en: "Sets the zone's eviction rate from its share of unready nodes.",
        ko: 'Ready가 아닌 노드의 비율로 영역의 축출 속도를 정해요.',
      },
    ],
    doNoExecuteTaintingPass: [
      { en: 'Taint NoExecute', ko: 'NoExecute 테인트' },
      {
        en: 'Taints unready nodes as fast as the rate allows. The taint starts the eviction of their pods.',
        ko: '허용된 속도로 Ready가 아닌 노드에 테인트를 붙여요. 이 테인트 때문에 파드 축출이 시작돼요.',
      },
    ],
    removeTaints: [
      { en: 'Cancel evictions', ko: '축출 취소' },
      {
        en: 'Removes the NoExecute taints that this controller added.',
        ko: '이 컨트롤러가 붙인 NoExecute 테인트를 제거해요.',
      },
    ],
    saveNodeHealth: [
      { en: 'Remember', ko: '결과 저장' },
      {
        en: 'Keeps the heartbeat times and zone states for the next pass.',
        ko: '다음 점검을 위해 하트비트 시각과 영역 상태를 저장해요.',
      },
    ],
    applyNoExecuteTaint: [
      { en: 'Taint one node', ko: '노드 1개 테인트' },
      {
        en: 'Gives the node the NoExecute taint that its condition calls for.',
        ko: '노드의 컨디션에 맞는 NoExecute 테인트를 붙여요.',
      },
    ],
    processPod: [
      { en: 'Mark the pod', ko: '파드 표시' },
      {
        en: 'Marks the pod not ready if its node is not ready.',
        ko: '노드가 Ready가 아니면 파드도 Ready가 아닌 것으로 표시해요.',
      },
    ],
    doNoScheduleTaintingPass: [
      { en: 'Sync NoSchedule', ko: 'NoSchedule 반영' },
      {
        en: "Makes the node's NoSchedule taints match its conditions, and corrects its beta labels.",
        ko: '노드의 NoSchedule 테인트를 컨디션에 맞추고 베타 레이블을 바로잡아요.',
      },
    ],
  },
  guards: {
    isMonitorPass: IS_PERIODIC,
    isTaintDue: {
      label: { en: 'taint due', ko: '테인트 차례' },
      yes: {
        en: "The rate limit has reached this node's turn for a NoExecute taint.",
        ko: '속도 제한에 따라 이 노드에 NoExecute 테인트를 붙일 차례예요.',
      },
      no: { en: 'The key is not a delayed taint.', ko: '미뤄 둔 테인트에 대한 키가 아니에요.' },
    },
    isPodKey: {
      label: { en: 'a pod', ko: '파드' },
      yes: {
        en: 'The key names a pod that was bound to an unready node.',
        ko: '키가 Ready가 아닌 노드에 바인딩된 파드를 가리켜요.',
      },
      no: { en: 'The key names a node.', ko: '키가 노드를 가리켜요.' },
    },
    hasSilentNode: {
      label: { en: 'node silent', ko: '응답 없는 노드' },
      yes: ({ node, seconds, grace }) => ({
        en: `No heartbeat from ${node} for ${seconds} s, and the grace period is ${grace} s: mark it Unknown.`,
        ko: `${node} 노드의 하트비트가 ${seconds}초 동안 없었고 유예 시간은 ${grace}초예요. Unknown으로 표시해요.`,
      }),
      no: ({ grace }) => ({
        en: `No further node has been silent for more than ${grace} s.`,
        ko: `${grace}초 넘게 응답이 없는 노드가 새로 생기지 않았어요.`,
      }),
    },
    hasNewNode: {
      label: { en: 'new node', ko: '새 노드' },
      yes: ({ node }) => ({
        en: `${node} is new to this controller.`,
        ko: `${node} 노드는 이 컨트롤러가 처음 보는 노드예요.`,
      }),
      no: { en: 'No node is new.', ko: '새 노드가 없어요.' },
    },
    hasTaintedNode: {
      label: { en: 'node tainted', ko: '테인트된 노드' },
      yes: ({ node }) => ({
        en: `${node} has a NoExecute taint: check that it still applies.`,
        ko: `${node} 노드에 NoExecute 테인트가 있어요. 아직 필요한지 확인해요.`,
      }),
      no: {
        en: 'No node has a NoExecute taint from this controller.',
        ko: '이 컨트롤러의 NoExecute 테인트가 붙은 노드가 없어요.',
      },
    },
    hasUncheckedZone: {
      label: { en: 'zone left', ko: '영역 남음' },
      yes: ({ zone }) =>
        zone === ''
          ? { en: 'Next are the nodes without a zone.', ko: '영역이 없는 노드를 살펴볼 차례예요.' }
          : { en: `Next is the zone ${zone}.`, ko: `${zone} 영역을 살펴볼 차례예요.` },
      no: { en: 'All zones have been checked.', ko: '모든 영역을 살펴봤어요.' },
    },
    areAllNodesDown: {
      label: { en: 'all nodes down', ko: '모든 노드 중단' },
      yes: ({ ready, total }) => ({
        en: `${ready} of ${total} nodes ready: the fault is more likely the control plane's, so evict nothing.`,
        ko: `노드 ${total}개 중 ${ready}개가 Ready예요. 컨트롤 플레인 쪽 문제일 가능성이 커서 축출하지 않아요.`,
      }),
      no: ({ ready, total }) => ({
        en: `${ready} of ${total} nodes ready.`,
        ko: `노드 ${total}개 중 ${ready}개가 Ready예요.`,
      }),
    },
    isZoneSettled: {
      label: { en: 'taints up to date', ko: '테인트 처리 완료' },
      yes: {
        en: 'No node in the zone is waiting for a NoExecute taint.',
        ko: '이 영역에 NoExecute 테인트를 기다리는 노드가 없어요.',
      },
      no: ({ waiting }) => ({
        en: `Unready nodes without their NoExecute taint: ${waiting}.`,
        ko: `Ready가 아닌데 NoExecute 테인트가 없는 노드가 ${waiting}개 있어요.`,
      }),
    },
    isEvictionStopped: {
      label: { en: 'evictions stopped', ko: '축출 중단' },
      yes: ({ state }) => ({
        en: `The zone is in state ${state} and its eviction rate is 0: taint no node.`,
        ko: `영역이 ${state} 상태이고 축출 속도가 0이라서 테인트를 붙이지 않아요.`,
      }),
      no: ({ state, rate }) => ({
        en: `The zone is in state ${state}: taint at most ${rate} nodes per second.`,
        ko: `영역이 ${state} 상태예요. 1초에 노드 ${rate}개까지 테인트를 붙여요.`,
      }),
    },
  },
};
