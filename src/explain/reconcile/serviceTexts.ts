/** The texts of the Endpoints, EndpointSlice and load balancer reconciles. */

import type { loadBalancerChart } from '../../sim/control-plane/cloud-controller-manager/serviceController';
import type { endpointSliceChart } from '../../sim/control-plane/controller-manager/controllers/endpoints/endpointSlices';
import type { endpointsChart } from '../../sim/control-plane/controller-manager/controllers/endpoints/endpoints';
import { READ_CACHE, TAKE_KEY } from './commonTexts';
import type { GuardText, ReconcileTexts } from './types';

const IS_SERVICE_GONE: GuardText<unknown> = {
  label: { en: 'Service gone', ko: '서비스 삭제됨' },
  yes: { en: 'The Service is not in the cache.', ko: '캐시에 서비스가 없어요.' },
  no: { en: 'The Service is in the cache.', ko: '캐시에 서비스가 있어요.' },
};

const HAS_SELECTOR: GuardText<unknown> = {
  label: { en: 'has a selector', ko: '셀렉터 있음' },
  yes: {
    en: 'The Service selects pods by their labels.',
    ko: '서비스가 레이블로 파드를 선택해요.',
  },
  no: {
    en: 'The Service selects no pods: its endpoints are left to you.',
    ko: '파드를 선택하지 않는 서비스라서 엔드포인트는 사용자가 관리해요.',
  },
};

export const endpointsTexts: ReconcileTexts<typeof endpointsChart> = {
  name: { en: 'Endpoints', ko: '엔드포인트' },
  states: {
    getService: READ_CACHE,
    deleteEndpoints: [
      { en: 'Delete Endpoints', ko: '엔드포인트 삭제' },
      {
        en: "Deletes the Endpoints object with the Service's name.",
        ko: '서비스와 이름이 같은 엔드포인트 오브젝트를 삭제해요.',
      },
    ],
    selectPods: [
      { en: 'Select pods', ko: '파드 선택' },
      {
        en: "Lists the addresses of the selected pods. It fails if the cache lacks the controller's last write.",
        ko: '셀렉터에 맞는 파드의 주소를 모아요. 컨트롤러의 마지막 쓰기가 캐시에 없으면 실패해요.',
      },
    ],
    createEndpoints: [
      { en: 'Create Endpoints', ko: '엔드포인트 생성' },
      { en: 'Creates the Endpoints object.', ko: '엔드포인트 오브젝트를 만들어요.' },
    ],
    updateEndpoints: [
      { en: 'Update Endpoints', ko: '엔드포인트 갱신' },
      { en: 'Writes the whole list of addresses again.', ko: '주소 목록 전체를 다시 기록해요.' },
    ],
  },
  guards: {
    isServiceGone: IS_SERVICE_GONE,
    hasSelector: HAS_SELECTOR,
    isMissing: {
      label: { en: 'Endpoints needed', ko: '엔드포인트 필요' },
      yes: {
        en: 'The Service has no Endpoints object: create it.',
        ko: '서비스에 엔드포인트 오브젝트가 없어서 만들어요.',
      },
      no: { en: 'The Endpoints object exists.', ko: '엔드포인트 오브젝트가 있어요.' },
    },
    hasChanged: {
      label: { en: 'changed', ko: '달라짐' },
      yes: ({ listed, ready }) => ({
        en: `Addresses, ports or labels differ (${listed} listed as ready, ${ready} ready now): update.`,
        ko: `주소, 포트 또는 레이블이 달라져서 갱신해요(기록된 Ready 주소 ${listed}개, 현재 ${ready}개).`,
      }),
      no: ({ ready }) => ({
        en: `Nothing has changed (${ready} ready): no write.`,
        ko: `달라진 것이 없어서 기록하지 않아요(Ready 주소 ${ready}개).`,
      }),
    },
  },
};

export const endpointSliceTexts: ReconcileTexts<typeof endpointSliceChart> = {
  name: { en: 'EndpointSlice', ko: '엔드포인트슬라이스' },
  states: {
    getService: READ_CACHE,
    forgetService: [
      { en: 'Forget the Service', ko: '서비스 기록 삭제' },
      {
        en: 'Drops the record of its writes. The garbage collector deletes the slices.',
        ko: '쓰기 기록을 지워요. 슬라이스는 가비지 수집기가 삭제해요.',
      },
    ],
    planSlices: [
      { en: 'Plan slices', ko: '슬라이스 계획' },
      {
        en: 'Fits the selected pods into slices with the fewest writes. It fails if the cache lacks an earlier write.',
        ko: '쓰기가 가장 적도록 선택된 파드를 슬라이스에 나눠 담아요. 이전 쓰기가 캐시에 없으면 실패해요.',
      },
    ],
    writeSlices: [
      { en: 'Write slices', ko: '슬라이스 기록' },
      {
        en: 'Creates, updates and deletes slices, in that order.',
        ko: '슬라이스를 생성, 갱신, 삭제 순서로 처리해요.',
      },
    ],
    reportErrors: [
      { en: 'Report errors', ko: '오류 보고' },
      {
        en: "If a write failed or a pod's node is unknown, records a warning and retries.",
        ko: '쓰기가 실패했거나 파드의 노드를 찾지 못했으면 경고를 기록하고 다시 시도해요.',
      },
    ],
  },
  guards: {
    isServiceGone: IS_SERVICE_GONE,
    hasSelector: HAS_SELECTOR,
    needsWrites: {
      label: { en: 'slices differ', ko: '슬라이스 달라짐' },
      yes: ({ create, update, remove }) => ({
        en: `Slices: create ${create}, update ${update}, delete ${remove}.`,
        ko: `슬라이스 ${create}개를 만들고, ${update}개를 갱신하고, ${remove}개를 삭제해요.`,
      }),
      no: { en: 'The slices already match the pods.', ko: '슬라이스가 이미 파드와 일치해요.' },
    },
  },
};

export const loadBalancerTexts: ReconcileTexts<typeof loadBalancerChart> = {
  name: { en: 'Load balancer', ko: '로드밸런서' },
  states: {
    takeKey: TAKE_KEY,
    updateLoadBalancerHosts: [
      { en: 'Update nodes', ko: '노드 목록 갱신' },
      {
        en: 'Sends the current nodes to each load balancer whose nodes have changed.',
        ko: '노드가 바뀐 로드밸런서마다 현재 노드 목록을 보내요.',
      },
    ],
    processServiceDeletion: [
      { en: 'Clean up the old one', ko: '이전 서비스 정리' },
      {
        en: 'Deletes the load balancer of the Service that had this name before.',
        ko: '전에 이 이름을 쓰던 서비스의 로드밸런서를 삭제해요.',
      },
    ],
    getService: READ_CACHE,
    ensureLoadBalancer: [
      { en: 'Ensure load balancer', ko: '로드밸런서 반영' },
      {
        en: 'Adds the finalizer, has the provider create or update the load balancer, and writes its address.',
        ko: '파이널라이저를 붙이고, 클라우드에 로드밸런서 생성이나 갱신을 요청한 뒤 주소를 기록해요.',
      },
    ],
    getLoadBalancer: [
      { en: 'Ask the provider', ko: '클라우드에 조회' },
      {
        en: 'Asks the provider whether the load balancer exists.',
        ko: '로드밸런서가 있는지 클라우드에 물어요.',
      },
    ],
    deleteLoadBalancer: [
      { en: 'Delete load balancer', ko: '로드밸런서 삭제' },
      {
        en: 'Has the provider delete the load balancer.',
        ko: '클라우드에 로드밸런서 삭제를 요청해요.',
      },
    ],
    removeFinalizer: [
      { en: 'Remove finalizer', ko: '파이널라이저 제거' },
      {
        en: "Removes the finalizer and clears the Service's address.",
        ko: '파이널라이저를 제거하고 서비스의 주소를 지워요.',
      },
    ],
  },
  guards: {
    isNodeSync: {
      label: { en: 'nodes changed', ko: '노드 변경' },
      yes: { en: 'The set of nodes has changed.', ko: '노드 구성이 바뀌었어요.' },
      no: { en: 'The key names a Service.', ko: '키가 서비스를 가리켜요.' },
    },
    wasDeletedUnnoticed: {
      label: { en: 'deleted unnoticed', ko: '정리 없이 삭제됨' },
      yes: {
        en: 'The Service seen last time was deleted or replaced without a cleanup.',
        ko: '지난번에 본 서비스가 정리 없이 삭제되었거나 교체됐어요.',
      },
      no: {
        en: 'No earlier Service with this name needs a cleanup.',
        ko: '정리해야 할 같은 이름의 이전 서비스가 없어요.',
      },
    },
    isServiceGone: IS_SERVICE_GONE,
    wantsLoadBalancer: {
      label: { en: 'wants one', ko: '로드밸런서 필요' },
      yes: { en: "The Service's type is LoadBalancer.", ko: '서비스 타입이 LoadBalancer예요.' },
      no: ({ type, isBeingDeleted }) =>
        isBeingDeleted
          ? {
              en: 'The Service is being deleted: clean up.',
              ko: '서비스가 삭제 중이라서 정리해요.',
            }
          : {
              en: `The Service (type ${type}) needs no load balancer from this controller: clean up.`,
              ko: `이 컨트롤러의 로드밸런서가 필요 없는 서비스(${type} 타입)라서 정리해요.`,
            },
    },
    hasLoadBalancer: {
      label: { en: 'exists', ko: '있음' },
      yes: {
        en: 'The provider still has the load balancer.',
        ko: '클라우드에 로드밸런서가 아직 있어요.',
      },
      no: {
        en: 'The provider reports no load balancer.',
        ko: '클라우드에 로드밸런서가 없다는 응답을 받았어요.',
      },
    },
  },
};
