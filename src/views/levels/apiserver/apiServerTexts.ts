/** English and Korean texts for the levels (games) in which the student plays kube-apiserver. */

const STATUS_NAMES: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  401: 'Unauthorized',
  403: 'Forbidden',
};

const en = {
  you: 'You: kube-apiserver',
  youSeeLabel: 'You see the request, and what you can check it against.',
  moves: {
    pass: 'Let it pass',
    unauthorized: '401 Unauthorized',
    forbidden: '403 Forbidden',
    admit: 'Admit it',
    deny: 'Deny it',
    store: 'Store it',
    conflict: '409 Conflict',
  },
  differs: (yours: string, theirs: string) =>
    `You chose “${yours}”, and kube-apiserver “${theirs}”.`,
  results: (code: number) => `${code} ${STATUS_NAMES[code] ?? ''}`.trim(),

  stages: ['Authentication', 'Authorization', 'Admission'],
  stageQuestions: ['Who is it?', 'May this user do it?', 'Is this object allowed?'],
  outcomes: {
    unreached: 'does not see this request',
    passed: 'passed',
    rejected: 'rejected',
    missed: 'passed, although the rules reject it',
    overruled: 'rejected, although the rules allow it',
  },
  tokenFile: 'Token file',
  userInGroups: (user: string, groups: string) => `${user}, in ${groups}`,
  bindings: (namespace: string) => `RoleBindings in ${namespace}`,
  stranger: 'A stranger',
  askAboutAccess: (action: string) => `A client wants to \`${action}\`. How do you answer?`,
  askAboutAdmission: (name: string) => `You let the request pass. Do you admit \`${name}\` itself?`,
  unknownToken: (error: string) => `The token belongs to no user: \`${error}\`.`,
  noBinding: (user: string, action: string) =>
    `The token is that of \`${user}\`, but no binding lets that user \`${action}\`.`,
  allowed: (user: string) => `The token is that of \`${user}\`, who may do this.`,
  admitted: 'No admission plugin objected.',
  recordedReason: (message: string) => `Its reason: \`${message}\``,
  noRequests: 'No request has been answered yet.',
  unauthenticatedServed: (name: string) => `A stranger’s request for \`${name}\` was served.`,
  forbiddenForBadToken: 'A client with an invalid token was told that it only lacks a permission.',
  unauthorizedServed: (user: string, action: string) =>
    `\`${user}\` could \`${action}\` without the right to.`,
  objectStored: (name: string) => `\`${name}\` is stored, although its namespace forbids it.`,
  lockedOut: (user: string, code: number) =>
    `\`${user}\` got ${code} from a check that should pass.`,
  allHandled: 'Every request got the right answer.',
  handledCount: (count: number, total: number) => `${count} of ${total} as the rules say`,

  sent: 'In the request',
  stored: 'Stored in etcd',
  lost: 'lost',
  readAndStored: (read: string, stored: string) => `read ${read}, stored as ${stored}`,
  readAndRejected: (read: string, code: number) => `read ${read}, got ${code}`,
  rejectedInVain: (user: string) => `\`${user}\` had read the stored version, and still got 409.`,
  askAboutUpdate: (user: string, name: string) =>
    `\`${user}\` sends a new version of \`${name}\`. Do you store it?`,
  basedOn: (user: string, version: string) => `${user} had read version ${version}.`,
  stale: (sent: string, stored: string) =>
    `The request was based on version ${sent}, and version ${stored} was stored by then.`,
  current: (version: string) => `The request was based on version ${version}, the stored one.`,
  undid: (user: string, change: string) =>
    `\`${user}\` never saw \`${change}\`, and has overwritten it.`,
  nothingLost: (count: number) => `Updates stored: ${count}. None has overwritten another.`,
  updateCounts: (stored: number, lost: number) => `${stored} stored, ${lost} lost`,
};

export type ApiServerLevelTexts = typeof en;

const ko: ApiServerLevelTexts = {
  you: '나: kube-apiserver',
  youSeeLabel: '요청과, 그 요청을 검사할 기준이 보여요.',
  moves: {
    ...en.moves,
    pass: '통과시키기',
    admit: '허용하기',
    deny: '거부하기',
    store: '저장하기',
  },
  differs: (yours, theirs) => `내 선택: “${yours}”. kube-apiserver의 선택: “${theirs}”.`,
  results: en.results,

  stages: ['인증', '인가', '어드미션'],
  stageQuestions: ['누구인가요?', '이 사용자에게 권한이 있나요?', '허용되는 오브젝트인가요?'],
  outcomes: {
    unreached: '이 요청은 거치지 않아요',
    passed: '통과',
    rejected: '거부',
    missed: '규칙상 거부해야 하는데 통과',
    overruled: '규칙상 허용되는데 거부',
  },
  tokenFile: '토큰 파일',
  userInGroups: (user, groups) => `${user}, ${groups} 그룹`,
  bindings: (namespace) => `${namespace} 네임스페이스의 롤바인딩`,
  stranger: '낯선 사람',
  askAboutAccess: (action) => `클라이언트가 \`${action}\` 요청을 보냈어요. 어떻게 응답할까요?`,
  askAboutAdmission: (name) => `요청은 통과시켰어요. \`${name}\` 오브젝트도 허용할까요?`,
  unknownToken: (error) => `어느 사용자의 토큰도 아니에요: \`${error}\``,
  noBinding: (user, action) =>
    `\`${user}\` 사용자의 토큰이지만 \`${action}\` 권한을 주는 바인딩이 없어요.`,
  allowed: (user) => `\`${user}\` 사용자의 토큰이고 권한도 있어요.`,
  admitted: '거부한 어드미션 플러그인이 없었어요.',
  recordedReason: (message) => `기록된 이유: \`${message}\``,
  noRequests: '아직 응답한 요청이 없어요.',
  unauthenticatedServed: (name) => `낯선 사람의 \`${name}\` 요청이 처리됐어요.`,
  forbiddenForBadToken: '토큰이 잘못된 클라이언트에게 권한만 없다고 알렸어요.',
  unauthorizedServed: (user, action) =>
    `\`${user}\` 사용자가 권한 없이 \`${action}\` 요청에 성공했어요.`,
  objectStored: (name) => `네임스페이스가 금지하는 \`${name}\` 오브젝트가 저장됐어요.`,
  lockedOut: (user, code) => `\`${user}\` 사용자가 통과해야 할 검사에서 ${code} 응답을 받았어요.`,
  allHandled: '모든 요청이 가야 할 단계까지만 갔어요.',
  handledCount: (count, total) => `${total}개 중 ${count}개 규칙대로`,

  sent: '요청에 담긴 것',
  stored: 'etcd에 저장된 것',
  lost: '유실',
  readAndStored: (read, stored) => `${read} 읽음, ${stored} 저장`,
  readAndRejected: (read, code) => `${read} 읽음, ${code} 응답`,
  rejectedInVain: (user) => `\`${user}\` 사용자는 저장된 버전을 읽었는데도 409 응답을 받았어요.`,
  askAboutUpdate: (user, name) =>
    `\`${user}\` 사용자가 \`${name}\` 전체를 새로 보냈어요. 저장할까요?`,
  basedOn: (user, version) => `${user} 사용자는 ${version} 버전을 읽었어요.`,
  stale: (sent, stored) =>
    `요청은 ${sent} 버전을 고친 것인데, 이미 ${stored} 버전이 저장돼 있었어요.`,
  current: (version) => `요청은 저장돼 있던 ${version} 버전을 고친 것이었어요.`,
  undid: (user, change) => `\`${user}\` 사용자가 \`${change}\` 변경을 보지 못한 채 덮어썼어요.`,
  nothingLost: (count) => `업데이트 ${count}개가 저장됐고, 덮어쓴 변경은 없어요.`,
  updateCounts: (stored, lost) => `${stored}개 저장, ${lost}개 유실`,
};

export const apiServerLevelTexts = { en, ko };
