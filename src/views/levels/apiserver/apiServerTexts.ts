/** English and Korean texts for the levels in which the student plays kube-apiserver. */

const STATUS_NAMES: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  401: 'Unauthorized',
  403: 'Forbidden',
  409: 'Conflict',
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

  allowedFindings: (user: string) => [`It is ${user}`, `${user} may`, 'It is allowed'],
  deniedFindings: (user: string) => ['No such token', `${user} may not`, 'It is banned'],
  userInGroups: (user: string, groups: string) => `${user}, in ${groups}`,
  newPods: 'new pods',
  notPrivileged: 'not privileged',
  passOn: 'Pass on',
  etcdLabel: 'etcd holds the objects, and does what the API server asks.',
  token: (token: string) => `token ${token}`,
  visitor: (number: number) => `Visitor ${number}`,
  stop: 'Stop',
  stopHere: 'Stop here',
  letIn: 'Let in',
  harms: {
    leak: 'has the password',
    takeover: 'can seize a node',
    wrongGate: 'wrong error',
    lockedOut: 'wrongly stopped',
  },
  askAboutAccess: (name: string) =>
    `Someone wants \`${name}\`. Carry the request to the first gate that it fails, or let it in.`,
  askAboutCreation: (name: string) =>
    `Someone wants to create \`${name}\`. Does the request get past the first two gates?`,
  askAboutAdmission: (name: string) =>
    `The last gate looks inside \`${name}\`. Stop it, or let it in?`,
  answered: (user: string, result: string) => `${user} gets \`${result}\`.`,
  stranger: 'A stranger',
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
  handledCount: (count: number, total: number) => `${count} of ${total} as the rules say`,

  copyOf: (user: string) => `${user}’s copy`,
  storedAs: (before: string, after: string) => `was ${before}, stored as ${after}`,
  sendBack: 'Send back',
  lost: 'overwritten',
  upToDate: 'was up to date',
  reads: (version: string) => `reads ${version}`,
  takesCopy: (user: string) => `\`${user}\` takes a fresh copy.`,
  askAboutUpdate: (user: string, name: string) =>
    `\`${user}\` changed one field in a copy of \`${name}\`. Drag the whole copy to etcd, or back to \`${user}\`.`,
  rejectedInVain: (user: string) => `\`${user}\` had read the stored version, and still got 409.`,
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

  allowedFindings: (user) => [`${user} 확인됨`, `${user}: 권한 있음`, '허용되는 내용'],
  deniedFindings: (user) => ['없는 토큰', `${user}: 권한 없음`, '금지된 내용'],
  userInGroups: (user, groups) => `${user}, ${groups} 그룹`,
  newPods: '새 파드',
  notPrivileged: 'privileged 금지',
  passOn: '넘기기',
  etcdLabel: 'etcd는 오브젝트를 보관하고, API 서버가 요청하는 대로 처리해요.',
  token: (token) => `토큰 ${token}`,
  visitor: (number) => `방문자 ${number}`,
  stop: '막기',
  stopHere: '여기서 막기',
  letIn: '들여보내기',
  harms: {
    leak: '비밀번호 유출',
    takeover: '노드 장악 가능',
    wrongGate: '잘못된 오류',
    lockedOut: '잘못 막음',
  },
  askAboutAccess: (name) =>
    `누군가 \`${name}\` 오브젝트를 요청해요. 요청을 처음 걸리는 관문으로 옮기거나 들여보내세요.`,
  askAboutCreation: (name) =>
    `누군가 \`${name}\` 오브젝트를 만들려고 해요. 앞의 두 관문을 통과할 수 있나요?`,
  askAboutAdmission: (name) =>
    `마지막 관문은 \`${name}\` 오브젝트의 내용을 봐요. 막을까요, 들여보낼까요?`,
  answered: (user, result) => `${user}에게 \`${result}\` 응답이 가요.`,
  stranger: '낯선 사람',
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
  handledCount: (count, total) => `${total}개 중 ${count}개 규칙대로`,

  copyOf: (user) => `${user}의 사본`,
  storedAs: (before, after) => `저장: ${before} → ${after}`,
  sendBack: '돌려보내기',
  lost: '덮어써짐',
  upToDate: '최신이었음',
  reads: (version) => `${version} 읽음`,
  takesCopy: (user) => `\`${user}\` 사용자가 사본을 새로 읽어요.`,
  askAboutUpdate: (user, name) =>
    `\`${user}\` 사용자가 \`${name}\` 사본에서 필드 하나를 고쳤어요. 사본을 통째로 etcd에 끌어다 놓거나 돌려보내세요.`,
  rejectedInVain: (user) => `\`${user}\` 사용자는 저장된 버전을 읽었는데도 409 응답을 받았어요.`,
  basedOn: (user, version) => `${user} 사용자는 ${version} 버전을 읽었어요.`,
  stale: (sent, stored) =>
    `요청은 ${sent} 버전을 고친 것인데, 이미 ${stored} 버전이 저장돼 있었어요.`,
  current: (version) => `요청은 저장돼 있던 ${version} 버전을 고친 것이었어요.`,
  undid: (user, change) => `\`${user}\` 사용자가 \`${change}\` 변경을 보지 못한 채 덮어썼어요.`,
  nothingLost: (count) => `업데이트 ${count}개가 저장됐고, 덮어쓴 변경은 없어요.`,
  updateCounts: (stored, lost) => `${stored}개 저장, ${lost}개 유실`,
};

export const apiServerLevelTexts = { en, ko };
