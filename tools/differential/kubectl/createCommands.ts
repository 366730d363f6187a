/** Generators of the commands that create objects, from flags or from files. */

import { applyEdits, generateEdits } from '../kubernetes/edits';
import { findSample, pickSample, SAMPLES, type Sample } from '../kubernetes/manifests';
import type { CommandGenerator, Session, WeightedCommands } from './session';

const STORED_SAMPLES = SAMPLES.filter(({ name }) => name !== '');
export const IMAGES =
  'nginx nginx:1.29 nginx:1.28 httpd:2.4 redis:7 registry.example.com/team/app:v2';

/** `kubectl create SUBCOMMAND NAME FLAGS`. A `+` joins the two words of a subcommand. */
const create =
  (
    subcommands: string,
    kind: string,
    getFlags: (session: Session) => string | readonly string[] = () => '',
  ): CommandGenerator =>
  (s) => [
    `create ${s.word(subcommands).replace('+', ' ')}`,
    s.add(kind),
    s.writeFlags(),
    s.flags('--save-config', 0.04),
    getFlags(s),
  ];

const getLiterals = (s: Session) =>
  `--from-literal=mode=fast ${s.maybe('--from-literal=b=2 --from-literal=mode=slow --from-literal=novalue --from-literal=a/b=1 --from-file=absent.txt --append-hash')}`;
const getRule = (s: Session) =>
  `--verb=${s.word('get get,list,watch * create read')} --resource=${s.word('pods pods,services deployments deployments.apps pods/log cm gadgets')} ${s.maybe('--resource-name=web', 0.15)}`;
const getSubjects = (s: Session) =>
  s.word('--user=alice --user=alice --group=dev --serviceaccount=default:web --serviceaccount=web');

export const CREATE_COMMANDS: WeightedCommands = [
  [
    9,
    create(
      'deployment deploy',
      'Deployment',
      (s) =>
        `--image=${s.word(IMAGES)} ${s.maybe('--replicas=2 --replicas=3 --replicas=0 --replicas=-1', 0.5)} ${s.maybe('--port=80', 0.4)}`,
    ),
  ],
  [
    5,
    (s) => [
      `run ${s.add('Pod')} --image=${s.word(IMAGES)}`,
      s.flags(
        '--port=80 --labels=app=web,tier=front --env=A=1 --restart=Never --expose --annotations=a=b --image-pull-policy=Always --privileged',
        0.1,
      ),
      s.writeFlags(),
      s.random.pick(['', '', '', '-- sleep 3600', '--command -- true']),
    ],
  ],
  [1, create('configmap cm', 'ConfigMap', getLiterals)],
  [
    1,
    create(
      'secret+generic',
      'Secret',
      (s) => `${getLiterals(s)} ${s.maybe('--type=kubernetes.io/basic-auth', 0.1)}`,
    ),
  ],
  [
    0.2,
    create('secret+docker-registry', 'Secret', (s) =>
      s.flags(
        '--docker-username=me --docker-password=pw --docker-server=registry.example.com',
        0.85,
      ),
    ),
  ],
  [
    0.7,
    (s) => [
      `create ${s.word('namespace ns')}`,
      s.add('Namespace', s.word('team team dev Team')),
      s.writeFlags(),
    ],
  ],
  [0.6, create('serviceaccount sa', 'ServiceAccount')],
  [
    1,
    create('service+clusterip service+nodeport svc+loadbalancer', 'Service', (s) =>
      s.word('--tcp=80:8080 --tcp=80 --tcp=80:http,443:8443 --tcp=70000 --clusterip=None'),
    ),
  ],
  [
    0.2,
    create('service+externalname', 'Service', (s) =>
      s.maybe('--external-name=db.example.com', 0.9),
    ),
  ],
  [
    1.2,
    create('job', 'Job', (s) =>
      s.random.pick([
        '--image=busybox:1.37 -- true',
        '--image=busybox:1.37 -- sleep 3600',
        '--from=cronjob/yearly',
        '--from=cronjob/web',
      ]),
    ),
  ],
  [
    0.8,
    create('cronjob cj', 'CronJob', (s) => [
      '--image=busybox:1.37',
      `--schedule=${s.random.pick(['0 3 29 2 *', '0 3 29 2 *', '@yearly', 'daily', '* * *'])}`,
    ]),
  ],
  [0.8, create('role', 'Role', getRule)],
  [0.4, create('clusterrole', 'ClusterRole', getRule)],
  [
    0.8,
    create(
      'rolebinding',
      'RoleBinding',
      (s) => `${s.word('--role=web --clusterrole=view --clusterrole=edit')} ${getSubjects(s)}`,
    ),
  ],
  [
    0.4,
    create(
      'clusterrolebinding',
      'ClusterRoleBinding',
      (s) => `--clusterrole=${s.word('view web cluster-admin')} ${getSubjects(s)}`,
    ),
  ],
  [
    0.5,
    create(
      'quota resourcequota',
      'ResourceQuota',
      (s) => `--hard=${s.word('pods=10 pods=20,services=1 cpu=4,memory=4Gi pods=many gadgets=1')}`,
    ),
  ],
  [
    0.6,
    create(
      'pdb poddisruptionbudget',
      'PodDisruptionBudget',
      (s) =>
        `--selector=app=web ${s.word('--min-available=1 --min-available=50% --max-unavailable=1')}`,
    ),
  ],
  [
    0.3,
    create(
      'priorityclass pc',
      'PriorityClass',
      (s) =>
        `--value=${s.word('1000 -5 2000000000')} ${s.flags('--global-default --description=high --preemption-policy=Never')}`,
    ),
  ],
  [
    0.5,
    create(
      'ingress ing',
      'Ingress',
      (s) =>
        `--rule=${s.word('web.example.com/=web:80 web.example.com/api*=api:http,tls=cert /=web:80 web')} ${s.flags('--class=nginx --default-backend=web:80 --annotation=a=b')}`,
    ),
  ],
  [
    0.2,
    (s) => [
      `create token ${s.word('default web')}`,
      s.maybe('--duration=1h --duration=1m --audience=api'),
    ],
  ],
];

function writeManifest(s: Session, sample: Sample, editChance: number): unknown {
  const { manifest } = sample;
  return applyEdits(manifest, s.random.chance(editChance) ? generateEdits(s.random, manifest) : []);
}

function writeNewFile(s: Session): string {
  const samples = Array.from({ length: s.random.pick([1, 1, 1, 2, 3]) }, () =>
    pickSample(s.random, STORED_SAMPLES),
  );
  if (
    samples.some(({ resource }) => resource === 'widgets') &&
    !s.has(/^CustomResourceDefinition$/)
  )
    samples.splice(0, samples.length, findSample('CustomResourceDefinition'));
  for (const sample of samples) s.add(sample, sample.name);
  return s.file(...samples.map((sample) => writeManifest(s, sample, 0.15)));
}

/** Writes the manifest of an object that the session has created, mostly with changes. */
function writeKnownFile(s: Session, editChance = 0.7): string {
  const { sample, name } = s.pick(/^(?!Node$)/);
  const manifest = applyEdits(sample.manifest, [{ path: ['metadata', 'name'], value: name }]);
  return s.file(writeManifest(s, { ...sample, manifest }, editChance));
}

const APPLY_FLAGS =
  '--server-side --server-side --validate=false --validate=warn --overwrite=false --force';

export const FILE_COMMANDS: WeightedCommands = [
  [11, (s) => ['apply', writeNewFile(s), s.maybe(APPLY_FLAGS, 0.15), s.writeFlags()]],
  [
    3,
    (s) => [
      'create',
      writeNewFile(s),
      s.maybe('--save-config --validate=false', 0.15),
      s.writeFlags(),
    ],
  ],
];

export const KNOWN_FILE_COMMANDS: WeightedCommands = [
  [5, (s) => ['apply', writeKnownFile(s), s.maybe(APPLY_FLAGS, 0.2), s.writeFlags()]],
  [
    0.5,
    (s) => [
      'apply --server-side',
      writeKnownFile(s),
      s.flags('--force-conflicts --field-manager=ci', 0.5),
    ],
  ],
  [1.5, (s) => ['replace', writeKnownFile(s), s.writeFlags()]],
  [1, (s) => ['diff', writeKnownFile(s)]],
  [0.7, (s) => ['delete --wait=false', writeKnownFile(s, 0)]],
  [0.7, (s) => [s.word('get describe'), writeKnownFile(s, 0)]],
  [0.3, (s) => [s.word('apply create delete'), '-f absent.yaml']],
  [0.3, (s) => ['apply view-last-applied', s.ref(), s.maybe('-ojson')]],
];
