/**
 * The labels about requests, limits and usage in the lessons' scheduling figure,
 * and the format of their amounts.
 */

import { formatCount } from '../../../sim/base/text/plural';

const MEBIBYTE = 2 ** 20;
const GIBIBYTE = 2 ** 30;

/** `amount` is in millicores for `cpu`, and otherwise in bytes. */
export function formatAmount(resource: string, amount: number): string {
  if (resource === 'cpu') return String(amount / 1_000);
  if (amount < GIBIBYTE) return `${Math.round(amount / MEBIBYTE)}Mi`;
  return `${Number((amount / GIBIBYTE).toFixed(2))}Gi`;
}

const en = {
  resources: { cpu: 'CPU', memory: 'Memory' },
  schedulerTitle: 'The scheduler counts requests',
  kernelTitle: 'The kernel enforces limits',
  limit: (amount: string) => `limit ${amount}`,
  request: (amount: string) => `request ${amount}`,
  needs: (amount: string) => `needs ${amount}`,
  uses: (amount: string) => `uses ${amount}`,
  restarts: (count: number) => formatCount(count, 'restart'),
  borrows: (amount: string) => `borrows ${amount}`,
  tooSlow: 'too slow',
  rejected: 'Rejected by the API server',
  notRunning: 'Not running',
  shortages: { cpu: 'Throttled', memory: 'OOMKilled' },
  limitHints: {
    cpu: 'At its CPU limit, the kernel makes a container wait. It does not kill it.',
    memory: 'The kernel kills a container that needs more memory than its limit.',
  },
  requestHint: 'The scheduler reserves this much. A request cannot be above its limit.',
  demandHint: 'A container may use more than its request, up to its limit.',
  qosReasons: { Guaranteed: 'requests = limits', Burstable: 'may exceed its requests' } as Readonly<
    Record<string, string>
  >,
  qosHint:
    'The quality of service class is Guaranteed if every container sets both CPU and memory with requests equal to limits, BestEffort with none set, and otherwise Burstable. A missing request defaults to its limit.',
  usersHint: (served: number, failed: number) => `${served} served and ${failed} failed so far.`,
  limitSum: (cpus: number, size: string) => `Limits: ${cpus} CPU, on a node with ${size}`,
  limitSumHint: 'The sum of the pods’ CPU limits. Nothing keeps it within the node’s size.',
};

const ko: typeof en = {
  resources: { cpu: 'CPU', memory: '메모리' },
  schedulerTitle: '요청량은 스케줄러가 계산',
  kernelTitle: 'limit은 커널이 적용',
  limit: (amount) => `limit ${amount}`,
  request: (amount) => `요청량 ${amount}`,
  needs: (amount) => `${amount} 필요`,
  uses: (amount) => `${amount} 사용`,
  restarts: (count) => `재시작 ${count}번`,
  borrows: (amount) => `${amount} 빌림`,
  tooSlow: '너무 느림',
  rejected: 'API 서버가 거부',
  notRunning: '실행 전',
  shortages: { cpu: '스로틀링', memory: 'OOMKilled' },
  limitHints: {
    cpu: 'CPU를 limit만큼 쓴 컨테이너는 커널이 잠깐씩 멈춰요. 종료하지는 않아요.',
    memory: '메모리를 limit보다 많이 쓰려는 컨테이너는 커널이 강제 종료해요.',
  },
  requestHint: '스케줄러가 예약하는 양이에요. 요청량은 limit보다 클 수 없어요.',
  demandHint: '컨테이너는 요청량을 넘어 limit까지 쓸 수 있어요.',
  qosReasons: { Guaranteed: '요청량 = limit', Burstable: '요청량 초과 가능' },
  qosHint:
    '서비스 품질 클래스예요. 모든 컨테이너가 CPU와 메모리를 둘 다 적고 요청량이 limit과 같으면 Guaranteed, 아무것도 적지 않으면 BestEffort, 그 밖에는 Burstable이에요. 요청량을 생략하면 limit과 같은 값이 돼요.',
  usersHint: (served, failed) => `지금까지 ${served}건 성공, ${failed}건 실패했어요.`,
  limitSum: (cpus, size) => `limit 합계 ${cpus} CPU, 노드는 ${size}`,
  limitSumHint: '파드의 CPU limit을 모두 더한 값이에요. 노드 크기보다 커도 돼요.',
};

export const resourceTexts = { en, ko };
