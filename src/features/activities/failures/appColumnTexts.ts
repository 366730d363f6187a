/** The texts of the failure table's columns for workloads, nodes and zones. */

import { type AppColumn, readAppColumn } from '../../../diagnosis/failures/appColumns';
import type { Check, ColumnGroup } from '../../../diagnosis/failures/types';

/** Where a group asks otherwise than the control plane's columns do. */
type Questions = Readonly<Record<ColumnGroup, Partial<Record<Check, string>>>>;

function formatName(column: AppColumn, zoneWord: string): string {
  const subject = readAppColumn(column);
  if (!('namespace' in subject))
    return subject.kind === 'zone' ? `${zoneWord} ${subject.name}` : subject.name;
  const { kind, name, namespace } = subject;
  return `${kind} ${namespace === 'default' ? name : `${namespace}/${name}`}`;
}

const en = {
  groupChoice: 'What is down',
  groups: {
    'control-plane': 'Control plane',
    workloads: 'Workloads',
    nodes: 'Nodes',
  } satisfies Record<ColumnGroup, string>,
  page: (page: number, count: number) => `Columns, page ${page} of ${count}`,
  previousColumns: 'Previous columns',
  nextColumns: 'Next columns',
  invitations: {
    workloads: 'Which workloads can your users not do without? Press a cell, guess, and watch.',
    nodes:
      'Do your users get through the loss of a node or a zone? Press a cell, guess, and watch.',
  },
  notes: {
    workloads: 'A workload is down when all of its pods are stopped and stay so, as at 0 replicas.',
    nodes: 'Each loses power and stays off. A time in the first row is how long requests fail.',
  },
  name: (column: AppColumn) => formatName(column, 'zone'),
  down(column: AppColumn): string {
    const { kind } = readAppColumn(column);
    const name = formatName(column, 'zone');
    if (kind === 'node') return `${name} has lost power.`;
    if (kind === 'zone') return `Every node in ${name} has lost power.`;
    if (kind === 'Pod') return `${name} is deleted, and has no controller.`;
    if (kind === 'DaemonSet') return `${name} now selects no node, so its pods stop.`;
    return `${name} is scaled to 0.`;
  },
  questions: {
    'control-plane': {},
    workloads: {
      restart: 'A container of another workload crashes. Does it restart?',
      scale: 'You scale another workload up by one. Does its new pod start?',
    },
    nodes: {
      users: 'Are all users served, immediately or after a while?',
      restart: 'A container on another node crashes. Does it restart?',
      'lost-node': 'Are the Deployments’ lost pods replaced on other nodes?',
    },
  } as Questions,
  servedAgain: (duration: string) => `Yes, but requests fail for ${duration}`,
  recovered: (time: string) => `Requests failed, and all users were served again after ${time}.`,
};

const ko: typeof en = {
  groupChoice: '멈출 대상',
  groups: { 'control-plane': '컨트롤 플레인', workloads: '워크로드', nodes: '노드' },
  page: (page, count) => `열, ${count}쪽 중 ${page}쪽`,
  previousColumns: '이전 열',
  nextColumns: '다음 열',
  invitations: {
    workloads: '사용자에게 꼭 필요한 워크로드는 무엇일까요? 칸을 누르고 예측한 뒤 지켜보세요.',
    nodes: '노드나 영역이 꺼져도 사용자는 응답을 받을까요? 칸을 누르고 예측한 뒤 지켜보세요.',
  },
  notes: {
    workloads: '레플리카가 0개일 때처럼 워크로드의 파드를 모두 멈춘 채로 둬요.',
    nodes: '전원을 끈 채로 둬요. 첫 행의 시간은 요청이 실패한 기간이에요.',
  },
  name: (column) => formatName(column, '영역'),
  down(column) {
    const subject = readAppColumn(column);
    const name = formatName(column, '영역');
    if (subject.kind === 'node') return `${name} 노드의 전원이 나갔어요.`;
    if (subject.kind === 'zone') return `${name}의 모든 노드에서 전원이 나갔어요.`;
    if (subject.kind === 'Pod') return `컨트롤러가 없는 ${subject.name} 파드를 삭제했어요.`;
    if (subject.kind === 'DaemonSet') return `${name}의 대상 노드를 없애서 파드가 모두 멈춰요.`;
    return `${name}의 레플리카를 0개로 줄였어요.`;
  },
  questions: {
    'control-plane': {},
    workloads: {
      restart: '다른 워크로드의 컨테이너가 죽으면 다시 시작될까요?',
      scale: '다른 워크로드의 레플리카를 하나 늘리면 새 파드가 시작될까요?',
    },
    nodes: {
      users: '바로, 또는 시간이 지난 뒤에 모든 사용자가 응답을 받을까요?',
      restart: '다른 노드의 컨테이너가 죽으면 다시 시작될까요?',
      'lost-node': '디플로이먼트가 잃은 파드는 다른 노드에서 교체될까요?',
    },
  },
  servedAgain: (duration) => `예, 하지만 ${duration} 동안 요청이 실패해요`,
  recovered: (time) => `요청이 실패하다가 ${time} 뒤에 모든 사용자가 다시 응답을 받았어요.`,
};

export const appColumnTexts = { en, ko };
