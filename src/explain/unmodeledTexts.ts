/** Translations of the warnings about fields that the simulation does not model. */

import type { Lang } from '../i18n/text';
import type { InertKind } from '../sim/clients/unmodeled/inertKinds';
import { CRD_KIND, type GapTranslations } from '../sim/clients/unmodeled/unmodeled';
import { formatReleaseVersion, NEWEST_VERSION } from '../sim/kube/api/release';

const KOREAN_INERT_KIND_FIXES: Readonly<Record<InertKind, string>> = {
  Ingress: '실제로는 인그레스 컨트롤러가 이것을 보고 요청을 보내요',
  IngressClass: '여기에 적힌 컨트롤러는 이곳에서 실행되지 않아요',
  NetworkPolicy: '실제로는 네트워크 플러그인이 이것을 보고 트래픽을 걸러요',
  CustomResourceDefinition: '그 오브젝트에 따라 움직이는 오퍼레이터는 없어요',
  CSIStorageCapacity: '실제로는 스케줄러가 스토리지가 부족한 노드를 피해요',
  DeviceClass: '시뮬레이션의 스케줄러는 장치를 할당하지 않아요',
  IPAddress: '실제로는 API 서버가 이 주소를 다른 서비스에 할당하지 않아요',
  ResourceClaim: '시뮬레이션의 스케줄러는 이 클레임을 쓰는 파드를 장치 없이 배치해요',
  ResourceClaimTemplate: '실제로는 컨트롤러가 이 템플릿으로 파드마다 ResourceClaim을 만들어요',
  ResourceSlice: '시뮬레이션의 스케줄러는 장치를 할당하지 않아요',
  ServiceCIDR: '실제로는 API 서버가 이 범위의 주소를 서비스에 할당해요',
  VolumeAttributesClass: '실제로는 CSI 드라이버가 이 파라미터를 볼륨에 적용해요',
};

const ko: GapTranslations = {
  newerRelease: (version) => [
    `쿠버네티스 ${version} 버전은 Orrery가 아는 버전보다 새로워서 ${formatReleaseVersion(NEWEST_VERSION)} 버전으로 실행해요`,
    '그 뒤의 변경은 시뮬레이션하지 않아요',
  ],
  newerEtcd: (version, known) => [
    `etcd ${version} 버전은 Orrery가 아는 버전보다 새로워서 ${known} 버전으로 실행해요`,
    '그 뒤의 변경은 시뮬레이션하지 않아요',
  ],
  idleGate: (gate) => [
    `${gate} 기능 게이트는 켜든 끄든 시뮬레이션하지 않아요`,
    '실제 클러스터는 이 설정에 따라 다르게 동작해요',
  ],
  idleFeature: (gate) => [
    `${gate} 기능은 시뮬레이션하지 않아서 이 설정은 효과가 없거나 거부돼요`,
    '이 기능 게이트가 켜진 실제 클러스터는 다르게 동작해요',
  ],
  restartAll: () => [
    'RestartAllContainers는 시뮬레이션하지 않아서 종료된 컨테이너만 재시작해요',
    '실제 kubelet은 파드의 모든 컨테이너를 재시작해요',
  ],
  idleKind: (kind) => [
    kind === CRD_KIND
      ? '새 종류는 제공되고 스키마로 검증돼요'
      : `이 ${kind} 오브젝트는 저장되지만 아무 효과가 없어요`,
    KOREAN_INERT_KIND_FIXES[kind as InertKind], // the gap matches only these kinds
  ],
  unknownProgram: (program) => [
    `"${program}" 프로그램은 시뮬레이션하지 않아서 계속 실행되는 것으로, Job이나 초기화 컨테이너에서는 성공하는 것으로 가정해요`,
    "실제로는 실패할 수 있어요. 실패하게 하려면 sh -c 'exit 1'을 쓰세요",
  ],
  resourceUse: (program) => [
    `시뮬레이션에서 "${program}" 명령은 CPU, 메모리, 디스크를 쓰지 않아요`,
    '사용량은 시나리오의 cluster.images에서 그 이미지의 uses에 적으세요',
  ],
  databasePassword: (image) => [
    `"${image}" 컨테이너에 비밀번호가 없어요. 데이터 디렉터리 밖에 클레임이나 hostPath를 마운트했을 때만 거기에 데이터베이스가 있다고 가정하고 시작해요`,
    '실제로는 데이터가 아직 없고 env에 비밀번호도 없으면 종료돼요',
  ],
  runAsNonRoot: () => [
    '이미지의 사용자를 알 수 없어서 runAsNonRoot를 만족한다고 가정해요',
    '실제 kubelet은 root로 실행되는 이미지를 거부해요. 시나리오의 cluster.images에 user를 적으세요',
  ],
  webhookService: (name) => [
    `프로그램을 실제로 실행하지 않아서 "${name}"의 준비된 파드는 모든 요청을 허용해요`,
    '다르게 하려면 Service에 orrery/deny, orrery/label, orrery/silent 어노테이션을 붙이세요',
  ],
  webhookUrl: (url) => [
    `클러스터 바깥은 모델에 없어서 ${url} 호출은 늘 실패해요`,
    '대신 Service를 지정하세요',
  ],
  webhookCaBundle: () => [
    '인증서를 검증하지 않아서 caBundle은 PEM이기만 하면 돼요',
    'x509 오류를 보려면 Service에 orrery/untrusted=true 어노테이션을 붙이세요',
  ],
  autoscalerWithoutMetrics: () => [
    'metrics-server가 없으면 오토스케일러는 최솟값과 최댓값만 지켜요',
    '시나리오에 cluster.metrics: true를 적고 타임라인에 load를 넣으세요',
  ],
  customMetric: (name) => [
    `cpu와 memory만 측정해서 "${name}" 값은 알 수 없어요`,
    '실제 클러스터에서도 어댑터가 필요해요',
  ],
  misplacedLoad: () => [
    'orrery/load는 이 자리에서는 효과가 없어요',
    '파드나 파드 템플릿에 붙이세요',
  ],
  invalidLoad: (cpu) => [`"${cpu}" 값은 CPU 양이 아니라서 부하가 없어요`, '600m처럼 적으세요'],
  topologyHints: () => [
    '영역의 비중에 따른 힌트는 모델에 없어서 엔드포인트에 힌트가 붙지 않아요',
    'spec.trafficDistribution을 쓰면 힌트가 붙어요',
  ],
  aggregatedApi: (name) => [
    `프로그램을 실제로 실행하지 않아서 "${name}"에는 리소스가 없어요`,
    '사용 가능한지만 모델에 있어요',
  ],
  volumeDataSource: (name) => [
    `스냅샷과 복제는 모델에 없어서 "${name}"에서 아무것도 복사하지 않고 빈 볼륨을 만들어요`,
    '실제 클레임은 원본이 없는 동안 Pending이에요',
  ],
  unknownProvisioner: (name) => [
    `"${name}" 프로비저너는 여기서 실행되지 않아서 볼륨을 만들거나 지우지 않아요`,
    'PersistentVolume을 직접 만들거나, 시나리오에 cluster.storage: local을 적고 standard 클래스를 쓰세요',
  ],
  csiAttachment: (name) => [
    `cluster.storage: csi가 없으면 연결(attach)을 건너뛰어서 "${name}" 볼륨이 노드 두 곳에서도 바로 마운트돼요`,
    '실제 ReadWriteOnce 디스크라면 두 번째 파드는 Multi-Attach 오류로 기다려요',
  ],
  recyclePolicy: () => [
    'Recycle은 모델에 없어서 볼륨이 Released에 머물러요',
    '실제 볼륨은 비워진 뒤 다시 Available이 돼요',
  ],
  unsignedCertificate: () => [
    '실제 키로 만든 요청인데 Orrery에는 암호 연산이 없어서 인증서에 실제 서명이 들어가지 않아요. 로그인에는 쓸 수 없어요',
    '이 터미널의 openssl로 키와 요청을 만드세요',
  ],
  conversionWebhook: () => [
    '변환 웹훅은 모델에 없어서 오브젝트의 apiVersion만 바뀌어요',
    '실제 API 서버는 웹훅을 호출해 버전을 변환해요',
  ],
  laterValidation: (value) => [
    `정의는 1.34 기준으로 검증해서 "${value}" 항목을 지원하지 않아요`,
    '이후 릴리스에서는 적용될 수 있어요',
  ],
  hostPathType: (path) => [
    `노드에는 새 리눅스 호스트의 경로만 있어서 "${path}" 경로는 만들기 전에는 이 유형으로 마운트할 수 없어요`,
    'DirectoryOrCreate를 쓰거나 시나리오의 cluster.nodes[].paths에 경로를 적으세요',
  ],
  externalVolume: (kind) => [
    `${kind} 볼륨은 시뮬레이션하지 않아서 파드에 빈 디렉터리가 마운트돼요`,
    '실제 파드는 노드가 볼륨을 마운트할 때까지 ContainerCreating 상태로 기다려요',
  ],
  profileRules: (name) => [
    `"${name}" 프로파일은 노드에 있어야 하지만 그 안의 규칙은 적용하지 않아요`,
    'seccomp 프로파일은 /var/lib/kubelet/seccomp에서, AppArmor 프로파일은 /etc/apparmor.d에서 읽어요',
  ],
  uncheckedField: (field) => [
    `시뮬레이션의 노드는 ${field} 필드를 적용하지 않아요`,
    '실제 노드에서는 이 필드 때문에 파드가 실패할 수 있어요',
  ],
  uncheckedValue: (value) => [
    `시뮬레이션의 런타임은 "${value}" 값을 검사하지 않고 받아들여요`,
    '실제로는 workingDir 값이 절대 경로여야 하고, sysctl 값은 커널이 받아들이는 값이어야 해요',
  ],
  assumedSysctl: (name) => [
    `"${name}" sysctl 설정을 허용한 노드에는 그 설정이 있다고 가정해요`,
    '실제로는 커널에 없거나 머신 전체에만 적용되는 설정이면 파드가 ContainerCreating 상태에 머물러요',
  ],
  assumedLocalPath: (path) => [
    `로컬 볼륨의 "${path}" 경로가 있다고 가정해요`,
    '실제로는 노드에 그 경로가 생길 때까지 파드가 ContainerCreating 상태에 머물러요',
  ],
  assumedProbe: () => [
    '프로브와 훅은 항상 파드 자신의 주소로 보내고, 프로토콜은 맞다고 가정해요',
    '실제로는 호스트, 스킴, 프로토콜이 틀리면 실패해요',
  ],
  gitRepoVolume: () => [
    'gitRepo 볼륨은 시뮬레이션하지 않아서 아무것도 복제하지 않은 채 파드가 시작돼요',
    '1.33부터 실제 kubelet은 이 볼륨을 마운트하지 못해요. 초기화 컨테이너로 emptyDir에 복제하세요',
  ],
  tinyMemoryLimit: (limit) => [
    `이미지에 uses가 없으면 메모리를 쓰지 않는 것으로 보아 ${limit} 제한도 충분한 것으로 쳐요`,
    '실제 컨테이너는 더 필요하면 OOMKilled 되거나 시작하지 못해요',
  ],
  unknownImage: (image) => [
    `레지스트리에 묻지 않아서 "${image}" 이미지도 있는 것으로 쳐요`,
    `없는 이미지라면 :broken 태그를 쓰거나 시나리오에 cluster.images: {"${image}": {missing: true}}를 적으세요(있다면 false)`,
  ],
};

/**
 * Translations by language. English has no entry, because its messages are defined next to the
 * rules.
 */
export const GAP_TRANSLATIONS: Readonly<Partial<Record<Lang, GapTranslations>>> = { ko };
