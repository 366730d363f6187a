/** Texts of the network panel and of drawing a partition. Member lists are joined as `e1, e2`. */

export type PresetName = 'clean' | 'lossy' | 'twoCentres' | 'asymmetric' | 'flapping';
export type EditorColumn =
  | 'link'
  | 'from'
  | 'to'
  | 'jitter'
  | 'loss'
  | 'duplicate'
  | 'cut'
  | 'sent'
  | 'dropped';
/** Validation errors for a field of the link editor. */
export type FieldErrorKind = 'number' | 'percent' | 'order' | 'pair';

const joinNames = (names: readonly string[]) => names.join(', ');

const en = {
  empty: 'There is no network in this run.',
  connected: 'All members reach each other',
  cutAt: (time: string) => `Partitioned at ${time}`,
  someCut: (cut: number, all: number) => `${cut} of ${all} directions cut`,
  lossRate: (share: string) => `${share} of messages are lost`,
  flapping: (names: readonly string[]) =>
    names.length === 1 ? `${joinNames(names)} is flapping` : `${joinNames(names)} are flapping`,
  partition: 'partition',
  step: (number: number, entity: string) => `step ${number}, ${entity}`,
  cutWay: (from: string, to: string) => `Cut ${from} to ${to}`,
  reconnectWay: (from: string, to: string) => `Reconnect ${from} to ${to}`,
  cutHint: 'Draw a line, or select members',
  noSplit: 'That separates no members. Leave some on each side.',
  sides: (groups: readonly (readonly string[])[]) => groups.map(joinNames).join(' | '),
  cutGroup: (group: readonly string[]) => `Cut off ${joinNames(group)}`,
  oneWay: 'One way',
  oneWayTitle:
    'Drops only what the group sends; it still receives messages. Holding Alt while drawing does the same.',
  oneWayHint: (group: readonly string[]) => `messages from ${joinNames(group)} are dropped`,
  anotherCut: 'Cut again',
  cancelCut: 'Cancel',
  preset: {
    clean: 'Clean',
    lossy: 'Lossy Wi-Fi',
    twoCentres: 'Two data centers',
    asymmetric: 'Asymmetric',
    flapping: 'Flapping',
  },
  presetDescriptions: {
    clean: (delay: string) => `${delay}, nothing is lost`,
    lossy: (loss: string, late: string, isRaw: boolean) =>
      `${loss} lost${isRaw ? '' : ' and sent again'}, up to ${late} late${isRaw ? ', out of order' : ''}`,
    twoCentres: (near: string, far: string, delay: string) => `${near} | ${far}, ${delay} apart`,
    asymmetric: (target: string) => `messages from ${target} are dropped, but it still receives`,
    flapping: (target: string, out: string, every: string) =>
      `${target} is out for ${out} of every ${every}`,
  },
  columns: ['links', 'delay', 'sent', 'dropped'] as readonly [string, string, string, string],
  all: 'all',
  directionCount: (links: number) => (links === 1 ? '1 direction' : `${links} directions`),
  inside: (letter: string) => `inside ${letter}`,
  between: (from: string, to: string) => `${from} to ${to}`,
  betweenAll: 'between sides',
  cutLabel: 'cut',
  member: (name: string, side: string) =>
    side === '' ? `member ${name}` : `member ${name}, side ${side}`,
  link: (a: string, b: string, state: 'open' | 'oneWay' | 'cut', description: string) =>
    `link ${a} to ${b}, ${{ open: description, oneWay: `one way cut, ${description}`, cut: 'cut' }[state]}`,
  canvas: 'Members and their links',
  canvasKeys:
    'Arrows move. In cut mode Space takes a member into the group, Enter cuts, Escape leaves.',
  linkSummary: (a: string, b: string) => `Link between ${a} and ${b}`,
  quality: { jitter: 'jitter', loss: 'loss', duplicate: 'duplicates' },
  editor: {
    title: 'Individual links',
    hint: 'Each direction is a separate link. A change takes effect at this moment and becomes an action on the timeline.',
    columns: {
      link: 'link',
      from: 'delay from, ms',
      to: 'to, ms',
      jitter: 'jitter, ms',
      loss: 'loss, %',
      duplicate: 'duplicates, %',
      cut: 'cut',
      sent: 'sent',
      dropped: 'dropped',
    },
    apply: 'Apply',
    close: 'Close',
    unchanged: 'Nothing has changed yet. Enter a value, then apply.',
    all: 'all links',
    allHint: 'These values apply to every link and replace per-link settings.',
    field: (column: string, row: string) => `${column}, ${row}`,
    errors: {
      number: (fieldName: string) => `${fieldName}: write milliseconds from 0 to 600000.`,
      percent: (fieldName: string) => `${fieldName}: write a percentage from 0 to 100.`,
      order: (fieldName: string) =>
        `${fieldName}: write a number that is not above the one in the next field.`,
      pair: (fieldName: string) => `${fieldName}: write both ends of the delay, or neither.`,
    },
  },
};

export type NetworkTexts = typeof en;

const ko: NetworkTexts = {
  empty: '이 실행에는 네트워크가 없어요.',
  connected: '모든 멤버가 서로 닿아요',
  cutAt: (time) => `${time}에 분할`,
  someCut: (cut, all) => `${all}개 방향 중 ${cut}개 끊김`,
  lossRate: (share) => `메시지의 ${share} 손실`,
  flapping: (names) => `${joinNames(names)} 연결이 끊겼다 이어지기를 반복해요`,
  partition: '분할',
  step: (number, entity) => `${number}단계, ${entity}`,
  cutWay: (from, to) => `${from} → ${to} 끊기`,
  reconnectWay: (from, to) => `${from} → ${to} 연결`,
  cutHint: '선을 긋거나 멤버를 고르세요',
  noSplit: '나뉘는 멤버가 없어요. 양쪽에 멤버를 남기세요.',
  sides: (groups) => groups.map(joinNames).join(' | '),
  cutGroup: (group) => `${joinNames(group)} 끊기`,
  oneWay: '한 방향',
  oneWayTitle:
    '이 그룹이 보내는 메시지만 끊고, 받는 메시지는 그대로 둬요. Alt를 누르고 그어도 돼요.',
  oneWayHint: (group) => `${joinNames(group)}에서 보내는 메시지는 유실돼요`,
  anotherCut: '더 나누기',
  cancelCut: '취소',
  preset: {
    clean: '정상',
    lossy: '불안한 와이파이',
    twoCentres: '데이터센터 두 곳',
    asymmetric: '비대칭',
    flapping: '플래핑',
  },
  presetDescriptions: {
    clean: (delay) => `${delay}, 손실 없음`,
    lossy: (loss, late, isRaw) =>
      `${loss} 손실${isRaw ? '' : ' 후 재전송'}, 최대 ${late} 늦음${isRaw ? ', 순서 바뀜' : ''}`,
    twoCentres: (near, far, delay) => `${near} | ${far}, 사이 ${delay}`,
    asymmetric: (target) => `${target}에서 보내는 메시지만 유실`,
    flapping: (target, out, every) => `${every}마다 ${out} 동안 ${target} 끊김`,
  },
  columns: ['링크', '지연', '보냄', '유실'],
  all: '모두',
  directionCount: (links) => `${links}개 방향`,
  inside: (letter) => `${letter} 안`,
  between: (from, to) => `${from} → ${to}`,
  betweenAll: '서로 다른 쪽',
  cutLabel: '끊김',
  member: (name, side) => (side === '' ? `멤버 ${name}` : `멤버 ${name}, ${side}쪽`),
  link: (a, b, state, description) =>
    `링크 ${a}–${b}, ${{ open: description, oneWay: `한 방향 끊김, ${description}`, cut: '끊김' }[state]}`,
  canvas: '멤버와 링크',
  canvasKeys:
    '화살표로 옮겨 다녀요. 끊기 모드에서는 스페이스로 멤버를 고르고, 엔터로 끊고, Esc로 나가요.',
  linkSummary: (a, b) => `${a}–${b} 링크`,
  quality: { jitter: '지터', loss: '손실', duplicate: '중복' },
  editor: {
    title: '개별 링크',
    hint: '방향마다 링크가 따로예요. 바꾸면 이 순간부터 적용되고 타임라인에 남아요.',
    columns: {
      link: '링크',
      from: '지연 최소, ms',
      to: '최대, ms',
      jitter: '지터, ms',
      loss: '손실, %',
      duplicate: '중복, %',
      cut: '끊김',
      sent: '보냄',
      dropped: '유실',
    },
    apply: '적용',
    close: '닫기',
    unchanged: '아직 바뀐 것이 없어요. 칸에 값을 쓰고 적용하세요.',
    all: '모든 링크',
    allHint: '여기에 쓴 값은 모든 링크에 적용되고, 링크마다 따로 정한 값은 사라져요.',
    field: (column, row) => `${column}, ${row}`,
    errors: {
      number: (fieldName) => `${fieldName}: 0에서 600000까지의 밀리초를 쓰세요.`,
      percent: (fieldName) => `${fieldName}: 0에서 100까지의 퍼센트를 쓰세요.`,
      order: (fieldName) => `${fieldName}: 다음 칸의 수보다 크지 않은 수를 쓰세요.`,
      pair: (fieldName) => `${fieldName}: 지연의 최소와 최대를 둘 다 쓰거나 둘 다 비우세요.`,
    },
  },
};

export const texts = { en, ko } as const satisfies Readonly<Record<string, NetworkTexts>>;
