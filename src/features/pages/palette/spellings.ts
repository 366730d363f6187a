/** Other ways to write the lessons' terms: abbreviations, former names and Korean variants. */

/** Each row has the official name, then other names for the same thing, all in lowercase. */
// biome-ignore format: a table, one line for each concept
export const SPELLINGS: readonly (readonly string[])[] = [
  ['control plane', 'master node', 'master', '마스터 노드', '마스터', '제어 평면'],
  ['kube-apiserver', 'api server', 'api 서버'],
  ['kube-controller-manager', 'controller manager', 'kcm', '컨트롤러 매니저'],
  ['cloud-controller-manager', 'ccm', '클라우드 컨트롤러 매니저'],
  ['persistentvolumeclaim', 'pvc', '영구 볼륨 클레임'],
  ['persistentvolume', 'pv', '영구 볼륨'],
  ['replicaset', 'rs', '리플리카셋', '레플리카세트'],
  ['replicationcontroller', 'rc'],
  ['statefulset', 'sts'],
  ['daemonset', 'ds'],
  ['service', 'svc'],
  ['serviceaccount', 'sa', '서비스 계정'],
  ['namespace', 'ns'],
  ['poddisruptionbudget', 'pdb'],
  ['horizontalpodautoscaler', 'hpa'],
  ['rbac', 'role-based access control', '역할 기반 접근 제어'],
  ['reconcile', 'reconciliation', '리컨사일'],
  ['linearizable', 'linearizability', 'strong consistency', '선형성', '강한 일관성'],
  ['eviction', 'evict', '퇴거'],
  ['preemption', 'preempt', '프리엠션'],
  ['authorization', 'authorisation', 'authz', '권한 부여'],
  ['authentication', 'authn'],
  ['etcd member', 'etcd nodes', 'etcd node', 'etcd servers', 'etcd 노드'],
  ['스태틱', '정적'],
  ['개수', '갯수'],
  ['space exceeded', 'nospace'],
  ['single point of failure', 'spof'],
  ['지연 시간', '레이턴시'],
  ['요청 검증', '유효성 검사', '유효성'],
  ['예비 노드', '대기 노드'],
  ['advertise-address', '접근 주소', '접속 주소'],
  ['고가용성', '안정성'],
  ['admission', 'alwaysadmit', 'alwaysdeny'],
  ['플래그', '옵션'],
  ['레이블', '라벨'],
  ['감시', '워치'],
  ['파드', '포드', '팟'],
  ['레플리카', '리플리카'],
  ['셀렉터', '선택자'],
  ['어피니티', '친화성', '선호도'],
  ['톨러레이션', '톨러런스', '용인'],
  ['어드미션', '승인'],
  ['의도한 상태', '원하는 상태', '바라는 상태'],
  ['네트워크 분할', '네트워크 파티션', '파티션'],
  ['분할 허용성', '분할 내성', '파티션 허용성'],
  ['쿼럼', '정족수'],
  ['리더 선출', '리더 선거'],
  ['스냅샷', '스냅숏'],
  ['프로파일', '프로필'],
  ['컴팩션', '압축'],
  ['raft', '래프트', '라프트'],
  ['rdbms', 'rdb', 'relational database', '관계형 데이터베이스', '관계형 db'],
  ['mongodb', 'mongo', '몽고디비', '몽고db'],
  ['hbase', '에이치베이스'],
  ['redis', '레디스'],
  ['couchdb', '카우치디비', '카우치db'],
  ['cassandra', '카산드라'],
  ['dynamodb', '다이나모디비', '다이나모db'],
  ['riak', '리악'],
  ['kubelet', '큐블릿', '쿠블렛'],
];

/** Returns the query in lowercase, then with each other name replaced by the official one. */
export function listSpellings(query: string): string[] {
  // The spaces around the text restrict matches to whole words.
  const text = ` ${query.normalize('NFC').trim().toLowerCase().replace(/\s+/g, ' ')} `;
  const others = SPELLINGS.flatMap((names) => {
    const [typed] = names
      .filter((name) => text.includes(` ${name} `))
      .toSorted((a, b) => b.length - a.length);
    return typed === undefined ? [] : text.replace(` ${typed} `, ` ${names[0]} `);
  });
  return [...new Set([text, ...others])].map((spelling) => spelling.trim());
}

/** Two spellings of a term have the same key if they differ in case, spaces, hyphens or a plural s. */
export function toTermKey(term: string): string {
  return term
    .toLowerCase()
    .replace(/[\s…-]/g, '')
    .replace(/(?<=\w{3})s$/, '');
}
