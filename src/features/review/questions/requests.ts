/** Questions about the API server's status codes, and about faults in a manifest. */

import { apply, command, createCluster, createPod, IMAGE, readLastOutput } from './manifests';
import { combine, type Topic, text } from './topic';

const CALLERS = {
  stranger: text('A client with an unknown token', '등록되지 않은 토큰을 쓰는 클라이언트가'),
  reader: text('A user who may only read pods', '파드 조회 권한만 있는 사용자가'),
  writer: text('A user who may create pods', '파드 생성 권한이 있는 사용자가'),
};

const status: Topic = {
  id: 'status',
  lesson: 'rejected',
  rule: text(
    'The first stage that objects decides: authentication (401), authorization (403), validation (422), validating admission such as a quota (403), then storage (409).',
    '가장 먼저 거부하는 단계가 코드를 정해요. 인증(401), 인가(403), 유효성 검사(422), 쿼터 같은 검증 어드미션(403), 저장(409) 순서예요.',
  ),
  labels: {
    created: text('201 Created'),
    Unauthorized: text('401 Unauthorized'),
    Forbidden: text('403 Forbidden'),
    AlreadyExists: text('409 Conflict'),
    Invalid: text('422 Invalid'),
  },
  variants: combine(Object.entries(CALLERS), [80, 80000], [1, 2, 5], ['web', 'shop'])
    .filter(([[token], , quota]) => token === 'writer' || quota === 5)
    .map(([[token, caller], containerPort, quota, name]) => ({
      parameters: [token, containerPort, quota, name],
      prompt: text(
        `A namespace holds one pod, web, and has a pod quota of ${quota}. ${caller.en} posts a pod named ${name} with containerPort ${containerPort}. What is the response?`,
        `네임스페이스에 파드 web 하나가 있고, 파드 쿼터는 ${quota}개예요. ${caller.ko} ${name} 파드(containerPort: ${containerPort}) 하나를 POST해요. 응답은 무엇일까요?`,
      ),
      experiment: {
        cluster: {
          ...createCluster(1),
          apiserver: { tokens: 'reader,reader,1\nwriter,writer,2\n' },
        },
        panels: ['pipeline'],
        timeline: [
          apply(4, createPod('web')),
          command(5, `kubectl create quota pods --hard=pods=${quota}`),
          command(
            6,
            `kubectl create role pods --resource=pods --verb=${token === 'writer' ? 'create' : 'get'}`,
          ),
          command(7, `kubectl create rolebinding pods --role=pods --user=${token}`),
          {
            ...command(9, `kubectl create -f pod.json --validate=false --token=${token}`),
            files: {
              'pod.json': JSON.stringify(
                createPod(name, {
                  containers: [{ name: 'app', image: IMAGE, ports: [{ containerPort }] }],
                }),
              ),
            },
          },
        ],
        seconds: 10,
      },
      readAnswer: (get) =>
        /created|Unauthorized|Forbidden|AlreadyExists|Invalid/.exec(readLastOutput(get))?.[0],
    })),
};

const FAULTS = [
  ['name: web', 'name: Web'],
  ['name: web', 'name: web_1'],
  ['labels: {app: web}', 'labels: {app: shop}'],
  ['labels: {app: web}', 'labels: {run: web}'],
  ['Always', 'Never'],
  ['Always', 'OnFailure'],
  ['250m', '250'],
  ['250m', '0.6'],
] as const;

const manifest: Topic = {
  id: 'manifest',
  lesson: 'rejected',
  rule: text(
    'A name has only lowercase letters, digits, hyphens and dots. The template’s labels must match the selector, its restartPolicy must be Always, and a request may not exceed its limit.',
    '이름에는 소문자, 숫자, 하이픈, 점만 쓸 수 있어요. 템플릿의 레이블은 셀렉터와 맞아야 하고, restartPolicy는 Always여야 하며, 요청량은 상한을 넘을 수 없어요.',
  ),
  labels: Object.fromEntries(
    ['metadata.name', 'metadata.labels', 'spec.restartPolicy', 'resources.requests'].map((path) => [
      path,
      text(path.replace(/^.*\./, '')),
    ]),
  ),
  variants: combine(['Deployment', 'ReplicaSet'], FAULTS).map(([kind, [valid, invalid]]) => {
    const listing = `apiVersion: apps/v1
kind: ${kind}
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      restartPolicy: Always
      containers:
      - name: app
        image: ${IMAGE}
        resources:
          requests: {cpu: 250m}
          limits: {cpu: 500m}`.replace(valid, invalid);
    return {
      parameters: [kind, invalid],
      prompt: text(
        'The API server rejects this manifest. Which field does it name?',
        'API 서버가 이 매니페스트를 거부해요. 어느 필드가 문제일까요?',
      ),
      listing,
      experiment: {
        cluster: createCluster(1),
        timeline: [{ ...command(4, 'kubectl apply -f web.yaml'), files: { 'web.yaml': listing } }],
        seconds: 5,
      },
      readAnswer: (get) =>
        /(\w+\.\w+): (?:Invalid|Unsupported) value/.exec(readLastOutput(get))?.[1],
    };
  }),
};

export const REQUEST_TOPICS = [status, manifest];
