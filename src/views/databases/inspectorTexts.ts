/**
 * Texts of the consistency cluster's inspector cards. Names of states, fields, statecharts and
 * settings are not translated.
 */

import type { Lang } from '../../i18n/text';

const en = {
  configuration: 'Configuration',
  nodes: 'Nodes',
  clients: 'Clients',
  inProgress: 'In progress',
  belongsTo: 'Belongs to',
  operation: 'Operation',
  goToResponse: 'To the event that ended it',
  goToCall: 'To the event that began it',
  noChart: 'No node has a chart for it now: it is over, or this protocol keeps requests in a list.',
  requestGone:
    'No node is handling this request now. Go to an event between its call and its response.',
  pauseToRead: 'Pause to read its fields.',
  term: (term: number) => `term ${term}`,
  side: (letter: string) => `side ${letter}`,
  request: (chartId: string, node: string) => `The ${chartId} that ${node} has for one request`,
  watcher: (node: string) => `Monitor beside ${node}`,
  client: (node: string) => `Register client beside ${node}`,
  roamingClient: 'Register client that switches nodes',
  setClient: (node: string) => `Set client beside ${node}`,
  status: { running: 'running', stopped: 'stopped', paused: 'paused' },
  outcome: {
    open: 'no answer yet',
    ok: 'ok',
    fail: 'rejected, certainly without effect',
    info: 'unknown: it may have happened',
  },
  mark: { stale: 'stale', inversion: 'inversion', phantom: 'phantom' },
};

export type LaneInspectorTexts = typeof en;

const ko: LaneInspectorTexts = {
  configuration: '구성',
  nodes: '노드',
  clients: '클라이언트',
  inProgress: '여기서 진행 중',
  belongsTo: '속한 곳',
  operation: '연산',
  goToResponse: '끝낸 이벤트로',
  goToCall: '시작한 이벤트로',
  noChart:
    '지금 이 연산의 상태도를 가진 노드가 없어요. 이미 끝났거나, 이 프로토콜은 요청을 목록으로만 가지고 있어요.',
  requestGone:
    '지금 이 요청을 다루는 노드가 없어요. 요청과 응답 사이의 이벤트로 가면 볼 수 있어요.',
  pauseToRead: '멈추면 필드를 읽을 수 있어요.',
  term: (term) => `임기 ${term}`,
  side: (letter) => `${letter} 쪽`,
  request: (chartId, node) => `${node} 노드가 요청 하나를 위해 가진 ${chartId}`,
  watcher: (node) => `${node} 옆의 모니터`,
  client: (node) => `${node} 옆의 레지스터 클라이언트`,
  roamingClient: '노드를 옮겨 다니는 레지스터 클라이언트',
  setClient: (node) => `${node} 옆의 집합 클라이언트`,
  status: { running: '실행 중', stopped: '멈춤', paused: '일시 정지' },
  outcome: {
    open: '아직 응답 없음',
    ok: '성공',
    fail: '거부, 반영되지 않음',
    info: '알 수 없음, 반영됐을 수도 있음',
  },
  mark: { stale: '오래된 값', inversion: '역전', phantom: '없는 값' },
};

export const laneInspectorTexts: Readonly<Record<Lang, LaneInspectorTexts>> = { en, ko };
