/**
 * The words in the API server's figure of several pods. A list has alternative wordings, from the
 * longest to the shortest.
 */

const en = {
  admin: 'admin',
  request: (cpu: number) => `request ${cpu}`,
  limit: (cpu: number | null) => (cpu === null ? 'no limit' : `limit ${cpu}`),
  defaultLimit: (cpu: number | null) => (cpu === null ? 'no default' : `default limit ${cpu}`),
  limitRule: 'request ≤\u00a0limit',
  quota: (cpu: number) => `sum of limits ≤\u00a0${cpu}`,
  aboveLimit: (request: number, limit: number) =>
    `request\u00a0${request} >\u00a0limit\u00a0${limit}`,
  aboveQuota: (sum: string, quota: number) => `${sum} >\u00a0quota\u00a0${quota}`,
  needsLimit: 'quota needs a limit',
  privileged: 'privileged',
  ordinary: 'ordinary',
  inNamespace: (name: string) => `in ${name}`,
  rights: (user: string, namespace: string) =>
    `${user}: ${namespace ? `only ${namespace}` : 'anywhere'}`,
  allowsPrivileged: (isOn: boolean): string => (isOn ? 'privileged: yes' : 'privileged: no'),
  bans: (namespaces: string) =>
    `PodSecurity: ${namespaces ? `ban in\u00a0${namespaces}` : 'no\u00a0ban'}`,
  /** The verdict when an unwanted pod is rejected, which is the desired outcome. */
  keptOut: 'Kept out',
  noRights: (namespace: string) => [`no rights in ${namespace}`, 'no rights'],
  noPrivileges: ['privileged is off for everyone', 'off for everyone'],
  banned: (namespace: string) => [`banned in ${namespace}`],
  takesNode: 'owns node',
  unwanted: 'unwanted',
  port: (port: string) => `port ${port}`,
  fieldRule: 'valid fields',
  podQuota: (used: number, quota: string) => `quota: ${used}\u00a0of\u00a0${quota}\u00a0used`,
  mayNot: 'may not create',
  invalidPort: 'invalid port',
  quotaFull: 'quota full',
  earlier: (pods: string) => `earlier: ${pods}`,
  resident: 'In etcd before these requests. It counts against the quota.',
};

const ko: typeof en = {
  admin: '관리자',
  request: (cpu) => `요청량 ${cpu}`,
  limit: (cpu) => (cpu === null ? 'limit 없음' : `limit ${cpu}`),
  defaultLimit: (cpu) => (cpu === null ? '기본값 없음' : `기본 limit ${cpu}`),
  limitRule: '요청량 ≤\u00a0limit',
  quota: (cpu) => `limit 합계 ${cpu}까지`,
  aboveLimit: (request, limit) => `요청량\u00a0${request} >\u00a0limit\u00a0${limit}`,
  aboveQuota: (sum, quota) => `${sum} >\u00a0쿼터\u00a0${quota}`,
  needsLimit: '쿼터에는 limit 필수',
  privileged: '특권 파드',
  ordinary: '일반 파드',
  inNamespace: (name) => name,
  rights: (user, namespace) => `${user}: ${namespace ? `${namespace}만` : '어디서나'}`,
  allowsPrivileged: (isOn) => (isOn ? '특권 허용' : '특권 금지'),
  bans: (namespaces) => `PodSecurity: ${namespaces ? `${namespaces}\u00a0금지` : '금지\u00a0없음'}`,
  keptOut: '차단 성공',
  noRights: (namespace) => [`${namespace} 권한\u00a0없음`],
  noPrivileges: ['특권은 누구에게나 금지', '모두 금지'],
  banned: (namespace) => [`${namespace}에서 금지`],
  takesNode: '노드 장악',
  unwanted: '잘못 통과',
  port: (port) => `포트 ${port}`,
  fieldRule: '필드 값 검사',
  podQuota: (used, quota) => `쿼터: ${quota}개\u00a0중 ${used}개\u00a0사용`,
  mayNot: '권한\u00a0없음',
  invalidPort: '포트\u00a0오류',
  quotaFull: '쿼터\u00a0초과',
  earlier: (pods) => `기존: ${pods}`,
  resident: '이 요청들보다 먼저 etcd에 저장됐어요. 쿼터에 집계돼요.',
};

export const laneTexts = { en, ko };
