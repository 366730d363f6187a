import { nanosOf } from '../kube/quantity';
import { FEATURE_GATES } from '../kube/release';
import type { KubeObject } from '../kube/types';
import { FLAG_NAMES, removedIn } from './apiserver/commandLine';
import type { IdleKind } from './apiserver/objects';
import { isForManager } from './apiserver/verbs';
import { CLOUD_FLAGS } from './cloud/schema';
import type { Refused } from './contract';
import { MANAGER_FLAGS } from './controllers/flagNames';
import { nameErrorOf, pullErrorOf, repositoryOf } from './kubelet/sim/registry';
import { type Guess, guessesIn } from './kubelet/sim/software';
import type { KubeSpec } from './spec';
import { PROVISIONERS } from './storage/types';
import type { Deed } from './verb';

/**
 * What an object may say that a real cluster acts on and this one does not: one table, for kubectl's warnings, a
 * document's doubts and the object's card. No simulation reads it. Whoever models one of them removes its line.
 */
interface Gap {
  /** Kind and field, as `Pod.spec.containers.0.image`; a template counts as a Pod. */
  readonly at: RegExp;
  /** Values with which nobody is misled. `holder` = the container that has the field, or else the `spec`. */
  readonly unless?: (value: string, kube: KubeSpec | null, holder: unknown) => boolean;
  /** What happens here, and what one has to know or can do. */
  readonly en: (value: string, holder: unknown) => readonly [string, string];
  readonly ko: Gap['en'];
  readonly isAssumed?: true;
}

const IMAGE = /^Pod\.spec\.(initC|c)ontainers\.\d+\.image$/;
/** Up to some 16Mi; also `128m` and `128`, where the unit is a slip. */
const TINY = /^(([1-9]|1[0-6])Mi?|[1-9]\d{0,3}(Ki|k)|[1-9]\d{0,6}m?)$/;

/** What one would expect of the idle kinds, in English and Korean. */
const IDLE = {
  Ingress: [
    'a real ingress controller routes requests by it',
    '실제로는 인그레스 컨트롤러가 이것을 보고 요청을 보내요',
  ],
  IngressClass: [
    'the controller that it names does not run here',
    '여기에 적힌 컨트롤러는 이곳에서 돌지 않아요',
  ],
  NetworkPolicy: [
    'a real network plugin filters traffic by it',
    '실제로는 네트워크 플러그인이 이것을 보고 트래픽을 걸러요',
  ],
  CustomResourceDefinition: [
    'no operator acts on its objects',
    '그 오브젝트에 따라 움직이는 오퍼레이터는 없어요',
  ],
} as const satisfies Record<IdleKind, unknown>;

/** It has an effect, though its objects have none. */
const DEFINITION = 'CustomResourceDefinition';

function idle(): Gap[] {
  return Object.entries(IDLE).map(([kind, real]) => ({
    at: new RegExp(`^${kind}\\.kind$`),
    en: () => [
      kind === DEFINITION
        ? 'The new kind is served and checked by its schema'
        : `This ${kind} is stored, without effect`,
      real[0],
    ],
    ko: () => [
      kind === DEFINITION
        ? '새 종류는 제공되고 스키마로 검증돼요'
        : `이 ${kind} 오브젝트는 저장되지만 아무 효과가 없어요`,
      real[1],
    ],
  }));
}

function guess(which: Guess, en: readonly [string, string], ko: typeof en): Gap {
  const statementOf = (container: unknown) => {
    const [image = ''] = textsAt(container, 'image');
    return guessesIn(image, textsAt(container, 'command'), textsAt(container, 'args'))[which];
  };
  return {
    at: /^Pod\.spec\.(initC|c)ontainers\.\d+\.(command|args)\.0$/,
    unless: (_, __, container) => statementOf(container) === undefined,
    en: (_, container) => [
      `No program really runs, so "${statementOf(container)}" is taken ${en[0]}`,
      en[1],
    ],
    ko: (_, container) => [
      `프로그램을 실제로 실행하지 않아서 "${statementOf(container)}" 명령은 ${ko[0]} 것으로 쳐요`,
      ko[1],
    ],
  };
}

const GAPS: readonly Gap[] = [
  ...idle(),
  {
    at: /WebhookConfiguration\.webhooks\.\d+\.clientConfig\.service\.name$/,
    unless: (_, kube) =>
      /"orrery\/(label|deny|warn|delay|silent|untrusted)"/.test(JSON.stringify(kube?.objects)),
    en: (name) => [
      `No program really runs, so ready pods of "${name}" allow everything`,
      'unless their Service has the annotation orrery/deny, orrery/label or orrery/silent',
    ],
    ko: (name) => [
      `프로그램을 실제로 실행하지 않아서 "${name}"의 준비된 파드는 모든 요청을 허용해요`,
      '다르게 하려면 Service에 orrery/deny, orrery/label, orrery/silent 어노테이션을 붙이세요',
    ],
  },
  {
    at: /WebhookConfiguration\.webhooks\.\d+\.clientConfig\.url$/,
    en: (url) => [
      `There is nothing outside the cluster, so each call of ${url} fails`,
      'name a Service instead',
    ],
    ko: (url) => [
      `클러스터 바깥은 모델에 없어서 ${url} 호출은 늘 실패해요`,
      '대신 Service를 지정하세요',
    ],
  },
  {
    at: /WebhookConfiguration\.webhooks\.\d+\.clientConfig\.caBundle$/,
    en: () => [
      'Certificates are not verified, so any PEM will do as caBundle',
      'for the x509 error, annotate the Service with orrery/untrusted=true',
    ],
    ko: () => [
      '인증서를 검증하지 않아서 caBundle은 PEM이기만 하면 돼요',
      'x509 오류를 보려면 Service에 orrery/untrusted=true 어노테이션을 붙이세요',
    ],
  },
  {
    at: /^HorizontalPodAutoscaler\.kind$/,
    unless: (_, kube) => kube?.hasMetrics === true,
    en: () => [
      'This cluster has no metrics, so the autoscaler only keeps its minimum and maximum',
      'write cluster.metrics: true in the scenario, and a load in its timeline',
    ],
    ko: () => [
      '이 클러스터에는 메트릭이 없어서 오토스케일러는 최솟값과 최댓값만 지켜요',
      '시나리오에 cluster.metrics: true를 적고 타임라인에 load를 넣으세요',
    ],
  },
  {
    at: /^HorizontalPodAutoscaler\.spec\.metrics\..*\.metric\.name$/,
    en: (name) => [
      `Only cpu and memory are measured, so "${name}" stays unknown`,
      'a real cluster needs an adapter for it',
    ],
    ko: (name) => [
      `cpu와 memory만 측정해서 "${name}" 값은 알 수 없어요`,
      '실제 클러스터에서도 어댑터가 필요해요',
    ],
  },
  {
    at: /^(?!Pod\.metadata\.).*\.annotations\.orrery\/load$/,
    en: () => ['orrery/load has no effect here', 'annotate pods, or their template'],
    ko: () => ['orrery/load는 이 자리에서는 효과가 없어요', '파드나 파드 템플릿에 붙이세요'],
  },
  {
    at: /^Pod\.metadata\.annotations\.orrery\/load$/,
    unless: (cpu) => (nanosOf(cpu) ?? -1n) >= 0n,
    en: (cpu) => [`"${cpu}" is no amount of CPU, so there is no load`, 'write one such as 600m'],
    ko: (cpu) => [`"${cpu}" 값은 CPU 양이 아니라서 부하가 없어요`, '600m처럼 적으세요'],
  },
  {
    at: /^Secret\.type$/,
    unless: (type) => type !== 'kubernetes.io/service-account-token',
    en: () => [
      'The token controller is not modelled yet, so this Secret gets no token',
      'use kubectl create token',
    ],
    ko: () => [
      '토큰 컨트롤러는 아직 모델에 없어서 이 Secret에 토큰이 채워지지 않아요',
      '대신 kubectl create token을 쓰세요',
    ],
  },
  {
    at: /^Service\.metadata\.annotations\.service\.kubernetes\.io\/topology-(mode|aware-hints)$/,
    unless: (mode) => !/^auto$/i.test(mode),
    en: () => [
      'Hints by the share of each zone are not modelled, so these endpoints get none',
      'spec.trafficDistribution gives hints',
    ],
    ko: () => [
      '존의 비중에 따른 힌트는 모델에 없어서 엔드포인트에 힌트가 붙지 않아요',
      'spec.trafficDistribution을 쓰면 힌트가 붙어요',
    ],
  },
  {
    at: /^APIService\.spec\.service\.name$/,
    unless: isLeftBehind,
    en: (name) => [
      `No program really runs, so "${name}" serves no resources`,
      'only whether it is available is modelled',
    ],
    ko: (name) => [
      `프로그램을 실제로 실행하지 않아서 "${name}"에는 리소스가 없어요`,
      '사용 가능한지만 모델에 있어요',
    ],
  },
  {
    at: /^(PersistentVolumeClaim|StatefulSet\.spec\.volumeClaimTemplates\.\d+)\.spec\.dataSource(Ref)?\.name$/,
    en: (name) => [
      `Snapshots and clones are not modelled, so nothing is copied from "${name}" and the volume is empty`,
      'a real claim stays Pending while that source is missing',
    ],
    ko: (name) => [
      `스냅샷과 복제는 모델에 없어서 "${name}"에서 아무것도 복사하지 않고 빈 볼륨을 만들어요`,
      '실제 클레임은 원본이 없는 동안 Pending이에요',
    ],
  },
  {
    at: /^StorageClass\.provisioner$/,
    unless: (name, kube) =>
      name === 'kubernetes.io/no-provisioner' ||
      name === (kube?.storage && PROVISIONERS[kube.storage.driver]),
    en: (name) => [
      `No provisioner "${name}" runs here, so it makes and deletes no volumes`,
      'create a PersistentVolume for each claim, or write cluster.storage: local in the scenario and use the class standard',
    ],
    ko: (name) => [
      `"${name}" 프로비저너는 여기서 돌지 않아서 볼륨을 만들거나 지우지 않아요`,
      'PersistentVolume을 직접 만들거나, 시나리오에 cluster.storage: local을 적고 standard 클래스를 쓰세요',
    ],
  },
  {
    at: /^PersistentVolume\.spec\.csi\.driver$/,
    unless: (_, kube) => (kube?.storage?.driver ?? 'local') !== 'local',
    en: (name) => [
      `Without cluster.storage: csi nothing is attached, so a volume of "${name}" is mounted at once, even on two nodes`,
      'a real ReadWriteOnce disk keeps the second pod waiting with a Multi-Attach error',
    ],
    ko: (name) => [
      `cluster.storage: csi가 없으면 연결(attach)을 건너뛰어서 "${name}" 볼륨이 노드 두 곳에서도 바로 마운트돼요`,
      '실제 ReadWriteOnce 디스크라면 두 번째 파드는 Multi-Attach 오류로 기다려요',
    ],
  },
  {
    at: /^PersistentVolume\.spec\.persistentVolumeReclaimPolicy$/,
    unless: (policy) => policy !== 'Recycle',
    en: () => [
      'Recycle is not modelled, so the volume stays Released',
      'a real one is emptied and becomes Available again',
    ],
    ko: () => [
      'Recycle은 모델에 없어서 볼륨이 Released에 머물러요',
      '실제 볼륨은 비워진 뒤 다시 Available이 돼요',
    ],
  },
  {
    at: /^StorageClass\.allowVolumeExpansion$/,
    unless: (value) => value !== 'true',
    en: () => [
      'Resizing is not modelled yet, so a claim that asks for more keeps its capacity',
      'a real driver makes the volume grow',
    ],
    ko: () => [
      '크기 조정은 아직 모델에 없어서 클레임이 더 요청해도 용량은 그대로예요',
      '실제 드라이버는 볼륨을 키워요',
    ],
  },
  {
    at: /^CustomResourceDefinition\..*\.(x-kubernetes-validations|allOf|anyOf|oneOf|not|multipleOf|conversion\.webhook)\b/,
    en: () => [
      'CEL rules, combined schemas and conversion webhooks of a definition are not modelled, so they refuse and change nothing',
      'types, required, enum, bounds, patterns and defaults do hold',
    ],
    ko: () => [
      '정의의 CEL 규칙, 조합 스키마, 변환 웹훅은 모델에 없어서 아무것도 거절하거나 바꾸지 않아요',
      '타입, required, enum, 범위, 패턴, 기본값은 적용돼요',
    ],
  },
  {
    at: IMAGE,
    unless: (image, kube, container) =>
      !/^(postgres|mysql)$/.test(repositoryOf(image)) ||
      isTold(image, kube) ||
      textsAt(container, 'command', 'envFrom').length > 0 ||
      textsAt(container, 'env').some((text) =>
        /^(POSTGRES_(PASSWORD|HOST_AUTH_METHOD)|MYSQL_(ROOT|RANDOM_ROOT|ALLOW_EMPTY)_PASSWORD)/.test(
          text,
        ),
      ),
    en: (image) => [
      `No program really runs, so "${image}" runs on without a password`,
      'a real one with no data yet exits unless env gives it one',
    ],
    ko: (image) => [
      `프로그램을 실제로 실행하지 않아서 "${image}" 컨테이너가 비밀번호 없이도 계속 돌아요`,
      '실제로는 데이터가 아직 없고 env에 비밀번호도 없으면 종료돼요',
    ],
  },
  {
    at: IMAGE,
    unless: (image, kube, container) =>
      !/^(python|node|perl)$/.test(repositoryOf(image)) ||
      isTold(image, kube) ||
      textsAt(container, 'command', 'args').length > 0 ||
      textsAt(container, 'stdin').includes('true'),
    en: (image) => [
      `No program really runs, so "${image}" runs on without a command`,
      'a real interpreter ends at once where nobody types',
    ],
    ko: (image) => [
      `프로그램을 실제로 실행하지 않아서 "${image}" 컨테이너가 명령 없이도 계속 돌아요`,
      '실제 인터프리터는 입력이 없으면 바로 끝나요',
    ],
  },
  guess(
    'runs',
    ['to run for ever', 'a real one may end, fail or not be found'],
    ['끝없이 도는', '실제로는 끝나거나, 실패하거나, 없는 명령일 수 있어요'],
  ),
  guess(
    'idles',
    [
      'to run for ever and of itself uses no CPU, memory or disk',
      'give its image "uses" under cluster.images in the scenario',
    ],
    [
      'CPU, 메모리, 디스크를 쓰지 않고 끝없이 도는',
      '사용량은 시나리오의 cluster.images에서 그 이미지의 uses에 적으세요',
    ],
  ),
  guess(
    'succeeds',
    ['to succeed at once', "a real one may fail; for a failure write sh -c 'exit 1'"],
    ['바로 성공하는', "실제로는 실패할 수 있어요. 실패하게 하려면 sh -c 'exit 1'을 쓰세요"],
  ),
  guess(
    'exists',
    ['to exist', 'busybox and alpine come with sh alone, so a real container may not start'],
    ['있는', 'busybox와 alpine에는 sh만 있어서 실제 컨테이너는 시작하지 못할 수 있어요'],
  ),
  {
    at: /^Pod\.spec\.(.*\.)?securityContext\.(runAsUser|readOnlyRootFilesystem)$/,
    unless: (value, _, holder) =>
      ['0', 'false'].includes(value) ||
      !textsAt(holder, 'image', 'containers.0.image').some(
        (image) => repositoryOf(image) === 'nginx',
      ),
    en: () => [
      'No program really runs, so nginx starts without root or a writable file system',
      'the real image crashes unless it can write to /var/cache/nginx and /run',
    ],
    ko: () => [
      '프로그램을 실제로 실행하지 않아서 root나 쓰기 가능한 파일 시스템 없이도 nginx가 시작돼요',
      '실제 이미지는 /var/cache/nginx와 /run에 쓸 수 없으면 죽어요',
    ],
  },
  {
    at: /^Pod\.spec\.volumes\.\d+\.hostPath\.type$/,
    unless: (type) => type === '' || type.endsWith('OrCreate'),
    en: (type) => [
      `Nodes have no files, so the hostPath is taken to be a ${type}`,
      'a real kubelet does not mount one that is missing',
    ],
    ko: (type) => [
      `노드에는 파일이 없어서 hostPath가 ${type} 유형으로 존재한다고 쳐요`,
      '실제 kubelet은 없는 경로를 마운트하지 않아요',
    ],
  },
  {
    at: /^Pod\.spec\.(.*\.)?securityContext\.runAsNonRoot$/,
    unless: (value, _, holder) =>
      value !== 'true' || textsAt(holder, 'securityContext.runAsUser').some((user) => user !== '0'),
    en: () => [
      'runAsNonRoot is not modelled yet, so the container starts',
      'a real kubelet refuses one that would run as root',
    ],
    ko: () => [
      'runAsNonRoot는 아직 모델에 없어서 컨테이너가 시작돼요',
      '실제 kubelet은 root로 실행될 컨테이너를 거절해요',
    ],
  },
  {
    at: /^Pod\.spec\.(initC|c)ontainers\.\d+\.resources\.limits\.memory$/,
    unless: (limit) => !TINY.test(limit),
    en: (limit) => [
      `A container uses no memory unless its image says so (uses), so a limit of ${limit} is taken to be enough`,
      'a real container that needs more is OOMKilled or does not start',
    ],
    ko: (limit) => [
      `이미지에 uses가 없으면 메모리를 쓰지 않는 것으로 보아 ${limit} 제한도 충분한 것으로 쳐요`,
      '실제 컨테이너는 더 필요하면 OOMKilled 되거나 시작하지 못해요',
    ],
  },
  {
    at: /^Pod\.spec\.(initC|c)ontainers\.\d+\.lifecycle\.postStart\./,
    en: () => [
      'postStart is not modelled yet, so the hook is skipped',
      'a real kubelet waits for it, and kills the container if it fails',
    ],
    ko: () => [
      'postStart는 아직 모델에 없어서 훅을 건너뛰어요',
      '실제 kubelet은 훅을 기다리고, 실패하면 컨테이너를 종료해요',
    ],
  },
  {
    at: IMAGE,
    unless: isAccountedFor,
    isAssumed: true,
    en: (image) => [
      `No registry is asked, so the image "${image}" is taken to exist`,
      `if it does not, use the tag :broken, or write cluster.images: {"${image}": {missing: true}} in the scenario (false if it does)`,
    ],
    ko: (image) => [
      `레지스트리에 묻지 않아서 "${image}" 이미지도 있는 것으로 쳐요`,
      `없는 이미지라면 :broken 태그를 쓰거나 시나리오에 cluster.images: {"${image}": {missing: true}}를 적으세요(있다면 false)`,
    ],
  },
];

/** The images of everybody's examples, with a tag that looks like one of theirs: a warning would be noise. */
const ORDINARY =
  /^(docker\.io\/(library\/)?|registry\.k8s\.io\/)?(nginx|httpd|redis|memcached|postgres|mysql|mongo|busybox|alpine|debian|ubuntu|fedora|bash|python|node|perl|pause|hello-world)(:(latest|stable|alpine|\d\d?(\.\d\d?(\.[0-2]?\d)?)?)(-(alpine|slim))?)?$/;

function isAccountedFor(image: string, kube: KubeSpec | null): boolean {
  return ORDINARY.test(image) || isTold(image, kube);
}

/** It fails here too, or the scenario's author has said what there is to say of its tags. */
function isTold(image: string, kube: KubeSpec | null): boolean {
  const described = Object.keys(kube?.kubelets[0]?.images ?? {}).map(repositoryOf);
  return (
    (nameErrorOf(image) ?? pullErrorOf(image, null)) !== null ||
    described.includes(repositoryOf(image))
  );
}

/** Each text and number with the way to it: a manifest that nobody has judged yet may have any shape. */
function* leavesOf(value: unknown, path: Refused['path']): Generator<[Refused['path'], string]> {
  if (value == null || value === '') return;
  if (typeof value !== 'object') yield [path, String(value)];
  else
    for (const [key, one] of Array.isArray(value) ? value.entries() : Object.entries(value))
      yield* leavesOf(one, [...path, key]);
}

function valueAt(value: unknown, path: Refused['path']): unknown {
  return path.reduce<unknown>((one, key) => Object(one)[key], value);
}

function textsAt(holder: unknown, ...fields: readonly string[]): string[] {
  return fields.flatMap((field) =>
    [...leavesOf(valueAt(holder, field.split('.')), [])].map(([, text]) => text),
  );
}

/** The document has this Service and no pod beside it: a real API of that kind serves nothing either. */
function isLeftBehind(name: string, kube: KubeSpec | null): boolean {
  const objects = (kube?.objects ?? []) as readonly Partial<KubeObject>[]; // the schema wants a name of each
  const service = objects.find((one) => one.kind === 'Service' && one.metadata?.name === name);
  const beside = objects.filter((one) => one.metadata?.namespace === service?.metadata?.namespace);
  return service !== undefined && beside.every(({ kind }) => kind === 'Service');
}

function once(found: readonly Refused[]): Refused[] {
  return found.filter(({ message }, i) => found.findIndex((one) => one.message === message) === i);
}

export function unmodelledOf(
  object: { readonly kind?: unknown },
  kube: KubeSpec | null,
  lang: 'en' | 'ko' = 'en',
): Refused[] {
  return once(
    [...leavesOf(object, [])].flatMap(([path, value]) => {
      const field = [object.kind, ...path]
        .join('.')
        .replace(/^CronJob\.spec\.jobTemplate\b/, 'Job')
        .replace(
          /^(Job|Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet)\.spec\.template\b/,
          'Pod',
        );
      const list = path.findIndex((key) => key === 'containers' || key === 'initContainers');
      const holder = valueAt(
        object,
        path.slice(0, list < 0 ? path.lastIndexOf('spec') + 1 : list + 2),
      );
      const gaps = GAPS.filter(
        ({ at, unless }) => at.test(field) && !unless?.(value, kube, holder),
      );
      return gaps.map((gap) => {
        const [message, remedy] = gap[lang](value, holder);
        return { path, message, remedy, ...(gap.isAssumed && { isAssumed: gap.isAssumed }) };
      });
    }),
  );
}

interface Written {
  readonly cluster: { readonly kube: KubeSpec | null };
  readonly timeline: readonly { readonly action: Deed }[];
}

function programOf(action: Deed) {
  if (!isForManager(action as object)) return 'apiserver';
  return String(action.target).startsWith('cloud') ? 'cloud' : 'manager';
}

function idleFlags(
  kube: KubeSpec | null,
  program: 'apiserver' | 'manager' | 'cloud',
  flags: object,
  ...path: Refused['path']
): Refused[] {
  const known: readonly string[] = {
    apiserver: FLAG_NAMES,
    manager: MANAGER_FLAGS,
    cloud: CLOUD_FLAGS,
  }[program];
  const found: Refused[] = [];
  const tell = (message: string, remedy: string) => found.push({ path, message, remedy });
  const others: string[] = [];
  for (const [name, value] of Object.entries(flags)) {
    if (value === null || known.includes(name)) continue;
    if (kube && program !== 'cloud' && removedIn(kube.release, program, name))
      tell(
        `This release has no --${name} any more, so the program stops with "unknown flag"`,
        'leave it out',
      );
    else if (name === 'feature-gates')
      tell(
        '--feature-gates is not read from a command line here',
        `write featureGates: at the top of the scenario, which knows ${FEATURE_GATES.join(', ')}`,
      );
    else others.push(name);
  }
  if (others.length > 0)
    tell(
      `Not modelled, so of no effect here: --${others.join(', --')}`,
      'whether a real server takes them is not checked',
    );
  return found;
}

/** Of all flags and manifests of a scenario, each where the document says it first. */
export function unmodelledIn(
  { cluster: { kube }, timeline }: Written,
  lang: 'en' | 'ko' = 'en',
): Refused[] {
  const among = (objects: KubeSpec['objects'], ...place: Refused['path']) =>
    objects.flatMap((object, i) =>
      unmodelledOf(object, kube, lang).map((one) => ({
        ...one,
        path: [...place, 'objects', i, ...one.path],
      })),
    );
  return once([
    ...(kube?.apiserver.machines ?? []).flatMap(({ flags }) =>
      idleFlags(kube, 'apiserver', flags, 'cluster', 'apiserver'),
    ),
    ...idleFlags(kube, 'manager', kube?.controllers.line ?? {}, 'cluster', 'controllers'),
    ...idleFlags(kube, 'cloud', kube?.cloud?.line ?? {}, 'cluster', 'cloud'),
    ...timeline.flatMap(({ action }, i) =>
      action.do === 'flags'
        ? idleFlags(kube, programOf(action), action.set as object, 'timeline', i)
        : [],
    ),
    ...among(kube?.objects ?? []),
    ...timeline.flatMap(({ action }, i) =>
      action.do === 'apply' ? among(action.objects as KubeSpec['objects'], 'timeline', i) : [],
    ),
  ]);
}
