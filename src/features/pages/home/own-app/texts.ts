/** English and Korean texts of the tab *Your own app*. */

import { useOrreryState } from '../../../../hooks/useOrrery';
import { APP_LIMITS } from '../../../../scenario/own-app/appLimits';
import { formatCount } from '../../../../sim/base/text/plural';

const MEGABYTES = APP_LIMITS.characters / 1_000_000;

const en = {
  invitation: 'Drop your manifests here, and watch them run.',
  about:
    'Drop files or a folder, or paste YAML. Your app gets a cluster that fits it, and users who call it.',
  privacy: 'Your app stays in this browser until you share it. Its Secrets get made-up values.',
  chooseFiles: 'Choose files…',
  chooseFolder: 'Choose a folder…',
  write: 'Paste YAML…',
  samples: 'Or try a sample',
  yourApps: 'Your apps',
  untitled: 'Your manifests',
  hasDraft: 'has changes that have not run',
  delete: 'Delete',
  deleted: 'Deleted',
  undo: 'Undo',
  arrival: 'Are these part of this app?',
  add: 'Add to this app',
  runAlone: 'Run as another app',
  leftActions: (amount: number) => `This run leaves out ${amount} of your actions.`,
  earlierRun: 'Return to the earlier run',
  reading: (files: number) => `Reading your files: ${files} so far`,
  service: 'Users call',
  nodes: 'Nodes',
  zones: 'Zones',
  edit: 'Edit manifests',
  editShort: 'Edit',
  title: 'Your manifests',
  file: 'File',
  run: 'Run',
  discard: 'Discard changes',
  restore: 'Restore changes',
  close: 'Close',
  problems: (amount: number) => formatCount(amount, 'problem'),
  othersRun: 'What is listed here is left out or missing. The other objects run.',
  nothingRuns: 'There is no object to run yet.',
  notes: (amount: number) => `What this run assumes (${amount})`,
  notesShort: (amount: number) => `Notes (${amount})`,
  place: (file: string, line: number) => `${file}, line ${line}`,
  more: (amount: number) => `and ${amount} more`,
  defaultFix: 'Correct this line, or remove the object.',
  unknownKindFix: 'Correct apiVersion or kind. kubectl api-resources lists the pairs that exist.',
  missingObject: (user: string, needed: string) =>
    `${user} needs the ${needed}, which no file has.`,
  missingKeys: (user: string, needed: string, amount: number, keys: string) =>
    `${user} needs the ${amount === 1 ? 'key' : 'keys'} ${keys}, which the ${needed} lacks.`,
  missingFix: 'Correct the name, or add what is missing.',
  missingInExportFix:
    'kubectl get all prints no Secrets, ConfigMaps or claims. Export them too, or add made-up ones.',
  addStandIns: (amount: number): string =>
    amount === 1 ? 'Add it with made-up values' : `Add all ${amount} with made-up values`,
  exported: (dropped: number) =>
    `This is an export, so what its cluster wrote is left out: status, versions, addresses and node names${dropped > 0 ? `, and ${formatCount(dropped, 'object')} that the cluster made or runs for itself` : ''}.`,
  rebuilt: (titles: string) =>
    `The export has only the pods or ReplicaSets of these, so they were rebuilt: ${titles}`,
  operatorObjects: (titles: string) =>
    `No operator runs here, so the objects of kinds that operators add are left out: ${titles}`,
  largeObject: (title: string) =>
    `${title} is too large for kubectl apply, which copies it into an annotation. Use kubectl create, or kubectl apply --server-side as this run does.`,
  limits: {
    characters: `These files are too large. An app can have ${MEGABYTES} MB of manifests, so choose a smaller folder.`,
    objects: `There are too many objects. An app can have ${APP_LIMITS.objects}, so choose a smaller folder.`,
    pods: `There are too many pods. An app can have ${APP_LIMITS.pods}, so lower its replicas.`,
  },
  tools: {
    helm: (file: string) =>
      `${file} belongs to a Helm chart, which is not run. This prints its manifests:`,
    kompose: (file: string) =>
      `${file} is a Compose file, which is not run. This turns it into manifests:`,
    kustomize: (file: string) =>
      `${file} is a Kustomization, which is not applied. This prints its manifests:`,
  },
  skipped: (amount: number, names: string) =>
    `Skipped ${formatCount(amount, 'file')} without plain manifests: ${names}`,
  duplicate: (title: string, used: string, dropped: string) =>
    `${title} is used from ${used}, and not from ${dropped}.`,
  duplicates: (amount: number) =>
    `${amount} objects are written more than once, and one copy of each is used.`,
  unknownImages: (amount: number) =>
    `No registry is asked, so ${amount} images are taken to exist.`,
  unknownImageFix: 'to see a failed pull, give it the tag :broken',
  otherNamespace: (name: string) =>
    `All your pods are in the namespace ${name}, so kubectl needs -n ${name}.`,
  supplied: {
    Namespace: (names: string) => `No file creates these namespaces, so they were added: ${names}`,
    ServiceAccount: (names: string) =>
      `No file creates these ServiceAccounts, so they were added: ${names}`,
    StorageClass: (names: string) =>
      `The cluster was given the StorageClasses that your claims name: ${names}`,
    CSIDriver: (names: string) =>
      `Volumes of these CSI drivers are mounted without being attached: ${names}`,
    PriorityClass: (names: string) =>
      `The cluster was given these PriorityClasses, with the default priority of 0: ${names}`,
    RuntimeClass: (names: string) =>
      `The cluster was given these RuntimeClasses, with the default runtime: ${names}`,
    Secret: (names: string) =>
      `An operator would create these Secrets, so they were added: ${names}`,
  },
  otherProvisioners: (names: string) =>
    `The simulated storage driver does the work of these provisioners: ${names}`,
  noDefaultClass:
    'The cluster has no default StorageClass, so that your claims get the volumes that they ask for.',
  fileShares:
    'A claim that is ReadWriteMany or ReadOnlyMany gets a file share, which all nodes reach.',
  nodeImages: (names: string) =>
    `Each node already has the images that your pods never pull: ${names}`,
  nodePaths: (paths: string) => `Each node was given the paths of your hostPath volumes: ${paths}`,
  hostNames: (pairs: string) =>
    `These nodes are labeled with the host names that your pods or volumes require: ${pairs}`,
  maxPods: (amount: number, usual: number) =>
    `Each node accepts ${amount} pods instead of the usual ${usual}, so that yours fit.`,
  madeUpSecrets: (names: string) => `These Secrets keep their keys, with made-up values: ${names}`,
  noService: 'No Service has a port to call, so this app has no users.',
  noPrograms: 'No image really runs. Each container is a model that starts, listens and answers.',
  nodeLabels: (labels: string) =>
    `The nodes were given the labels that your pods require: ${labels}`,
  poolLabels: (labels: string) =>
    `Your pods require different labels, so each was given to some of the nodes: ${labels}`,
  nodeResources: (resources: string) =>
    `Each node was given the resources that your pods request: ${resources}`,
  namedZones: 'The zones are named after those that your pods require.',
  refusedLabels: (name: string, labels: string) =>
    `${name} requires ${labels}, which no node can be given. The nodes here are Linux workers, named node-a and so on.`,
};

const ko: typeof en = {
  invitation: '매니페스트를 여기에 끌어다 놓고 실행되는 모습을 보세요.',
  about:
    '파일이나 폴더를 끌어다 놓거나 YAML을 붙여 넣으세요. 앱에 맞는 클러스터와 앱을 호출하는 사용자가 생겨요.',
  privacy: '앱은 공유하기 전까지 이 브라우저에만 있어요. 시크릿의 값은 지어낸 값으로 바뀌어요.',
  chooseFiles: '파일 고르기…',
  chooseFolder: '폴더 고르기…',
  write: 'YAML 붙여 넣기…',
  samples: '예제로 해 보기',
  yourApps: '내 앱 목록',
  untitled: '내 매니페스트',
  hasDraft: '실행하지 않은 변경 있음',
  delete: '삭제',
  deleted: '삭제됨',
  undo: '실행 취소',
  arrival: '지금 실행 중인 앱의 일부인가요?',
  add: '이 앱에 추가',
  runAlone: '다른 앱으로 실행',
  leftActions: (amount) => `이 실행에는 내 동작 ${amount}개가 빠져 있어요.`,
  earlierRun: '이전 실행으로 돌아가기',
  reading: (files) => `파일을 읽는 중: 지금까지 ${files}개`,
  service: '호출할 서비스',
  nodes: '노드',
  zones: '영역',
  edit: '매니페스트 편집',
  editShort: '편집',
  title: '내 매니페스트',
  file: '파일',
  run: '실행',
  discard: '변경 취소',
  restore: '변경 복원',
  close: '닫기',
  problems: (amount) => `문제 ${amount}개`,
  othersRun: '여기에 나온 것은 빠졌거나 파일에 없어요. 나머지 오브젝트는 실행돼요.',
  nothingRuns: '아직 실행할 오브젝트가 없어요.',
  notes: (amount) => `이 실행이 가정하는 것 ${amount}가지`,
  notesShort: (amount) => `참고 ${amount}가지`,
  place: (file, line) => `${file} ${line}행`,
  more: (amount) => `외 ${amount}개`,
  defaultFix: '이 줄을 고치거나 오브젝트를 지워 주세요.',
  unknownKindFix:
    'apiVersion이나 kind를 고쳐 주세요. 올바른 조합은 kubectl api-resources로 확인할 수 있어요.',
  missingObject: (user, needed) => `${user}에 필요한 ${needed} 오브젝트가 어느 파일에도 없어요.`,
  missingKeys: (user, needed, _amount, keys) => `${user}에 필요한 ${keys} 키가 ${needed}에 없어요.`,
  missingFix: '이름을 고치거나 없는 것을 추가해 주세요.',
  missingInExportFix:
    'kubectl get all은 시크릿, 컨피그맵, 클레임을 출력하지 않아요. 함께 내보내거나 지어낸 값으로 추가해 주세요.',
  addStandIns: (amount) =>
    amount === 1 ? '지어낸 값으로 추가' : `지어낸 값으로 ${amount}개 모두 추가`,
  exported: (dropped) =>
    `클러스터에서 내보낸 파일이라서 클러스터가 적은 상태, 버전, 주소, 노드 이름은 뺐어요.${dropped > 0 ? ` 클러스터가 만들었거나 스스로 쓰는 오브젝트 ${dropped}개도 뺐어요.` : ''}`,
  rebuilt: (titles) => `파드나 레플리카셋만 들어 있어서 다음 워크로드를 다시 만들었어요: ${titles}`,
  operatorObjects: (titles) =>
    `이곳에서는 오퍼레이터가 실행되지 않아서 오퍼레이터가 추가하는 kind의 오브젝트는 뺐어요: ${titles}`,
  largeObject: (title) =>
    `${title}: kubectl apply는 오브젝트를 어노테이션에 복사하는데, 그러기에는 너무 커요. kubectl create를 쓰거나 이 실행처럼 kubectl apply --server-side를 쓰세요.`,
  limits: {
    characters: `파일이 너무 커요. 매니페스트는 ${MEGABYTES} MB까지 쓸 수 있으니 더 작은 폴더를 골라 주세요.`,
    objects: `오브젝트가 너무 많아요. ${APP_LIMITS.objects}개까지 쓸 수 있으니 더 작은 폴더를 골라 주세요.`,
    pods: `파드가 너무 많아요. ${APP_LIMITS.pods}개까지 쓸 수 있으니 replicas를 줄여 주세요.`,
  },
  tools: {
    helm: (file) =>
      `${file} 파일은 Helm 차트의 일부라서 실행하지 않아요. 다음 명령이 매니페스트를 출력해요.`,
    kompose: (file) =>
      `${file} 파일은 Compose 파일이라서 실행하지 않아요. 다음 명령이 매니페스트로 바꿔 줘요.`,
    kustomize: (file) =>
      `${file} 파일은 Kustomization이라서 적용하지 않아요. 다음 명령이 매니페스트를 출력해요.`,
  },
  skipped: (amount, names) => `일반 매니페스트가 없는 파일 ${amount}개를 건너뛰었어요: ${names}`,
  duplicate: (title, used, dropped) =>
    `${title}: ${used}의 것을 쓰고, ${dropped}의 것은 쓰지 않아요.`,
  duplicates: (amount) => `오브젝트 ${amount}개가 여러 번 적혀 있어서 하나씩만 써요.`,
  unknownImages: (amount) => `레지스트리에 묻지 않으므로 이미지 ${amount}개가 있다고 가정해요.`,
  unknownImageFix: '이미지를 받지 못하는 경우를 보려면 :broken 태그를 쓰세요',
  otherNamespace: (name) =>
    `파드가 모두 ${name} 네임스페이스에 있어서 kubectl에 -n ${name} 옵션을 붙여야 해요.`,
  supplied: {
    Namespace: (names) => `다음 네임스페이스를 만드는 파일이 없어서 추가했어요: ${names}`,
    ServiceAccount: (names) => `다음 서비스어카운트를 만드는 파일이 없어서 추가했어요: ${names}`,
    StorageClass: (names) => `클레임에 적힌 스토리지클래스를 클러스터에 추가했어요: ${names}`,
    CSIDriver: (names) => `다음 CSI 드라이버의 볼륨은 연결(attach) 없이 마운트해요: ${names}`,
    PriorityClass: (names) =>
      `다음 프라이어리티클래스를 기본 우선순위인 0으로 추가했어요: ${names}`,
    RuntimeClass: (names) => `다음 런타임클래스를 기본 런타임으로 추가했어요: ${names}`,
    Secret: (names) => `오퍼레이터가 만들 시크릿을 대신 추가했어요: ${names}`,
  },
  otherProvisioners: (names) =>
    `시뮬레이션의 스토리지 드라이버가 다음 프로비저너를 대신해요: ${names}`,
  noDefaultClass:
    '클레임이 지정한 볼륨을 받을 수 있도록 클러스터에 기본 스토리지클래스를 두지 않았어요.',
  fileShares: 'ReadWriteMany나 ReadOnlyMany 클레임은 모든 노드가 접근하는 파일 공유를 받아요.',
  nodeImages: (names) => `파드가 내려받지 않는 이미지를 노드마다 미리 넣었어요: ${names}`,
  nodePaths: (paths) => `hostPath 볼륨의 경로를 노드마다 만들었어요: ${paths}`,
  hostNames: (pairs) => `파드나 볼륨이 요구하는 호스트 이름을 노드에 레이블로 붙였어요: ${pairs}`,
  maxPods: (amount, usual) =>
    `파드가 모두 들어가도록 노드마다 파드를 ${usual}개가 아니라 ${amount}개까지 받아요.`,
  madeUpSecrets: (names) => `다음 시크릿은 키만 그대로 두고 값을 지어낸 값으로 바꿨어요: ${names}`,
  noService: '호출할 포트가 있는 서비스가 없어서 이 앱에는 사용자가 없어요.',
  noPrograms:
    '이미지가 실제로 실행되지는 않아요. 컨테이너는 시작하고, 포트를 열고, 응답하는 모델이에요.',
  nodeLabels: (labels) => `파드가 요구하는 레이블을 노드에 붙였어요: ${labels}`,
  poolLabels: (labels) => `파드마다 요구하는 레이블이 달라서 노드에 나눠 붙였어요: ${labels}`,
  nodeResources: (resources) => `파드가 요청하는 리소스를 노드마다 넣었어요: ${resources}`,
  namedZones: '영역 이름은 파드가 요구하는 이름을 따랐어요.',
  refusedLabels: (name, labels) =>
    `${name}: 요구하는 ${labels} 레이블은 노드에 붙일 수 없어요. 이곳의 노드는 모두 Linux 워커이고, 이름은 node-a부터 차례로 붙어요.`,
};

export type OwnAppTexts = typeof en;

export const OWN_APP_TEXTS = { en, ko } as const;

export function useOwnAppTexts(): OwnAppTexts {
  return OWN_APP_TEXTS[useOrreryState(({ view }) => view.lang)];
}
