/** Generators of the commands that change or delete objects. */

import { generatePatch } from '../kubernetes/patches';
import { IMAGES, KNOWN_FILE_COMMANDS } from './createCommands';
import { POD_OWNERS, type Session, type WeightedCommands, WORKLOADS } from './session';

const SCALABLE = /^(Deployment|StatefulSet|ReplicaSet|ReplicationController)$/;
const EXPOSABLE = /^(Deployment|ReplicaSet|ReplicationController|Pod|Service)$/;

const pickNode = (s: Session) => s.word('n1 n1 n1 n2 n2 n3');

/** One object, or the objects of a type by label or all of them. */
function pickTargets(s: Session, kinds?: RegExp): string {
  const object = s.pick(kinds);
  // With `--all`, a cluster-scoped type would include what the control plane needs to run.
  const several = object.sample.isNamespaced ? '--all -lapp=web -lapp' : '-lapp=web -lapp';
  return s.random.chance(0.85) ? s.ref(object) : `${s.type(object.sample)} ${s.word(several)}`;
}

function buildPatch(s: Session): readonly (string | string[])[] {
  const object = s.pick();
  const type = s.random.pick(['strategic', 'strategic', 'merge', 'json'] as const);
  const patch = s.random.chance(0.6)
    ? JSON.stringify(generatePatch(s.random, object.sample.manifest, type))
    : s.random.pick([
        '{"spec":{"replicas":3}}',
        '{"metadata":{"labels":{"tier":"front"}}}',
        'metadata: {annotations: {a: b}}',
        '{"spec":{"type":"NodePort"}}',
        '{"spec":{"suspend":true}}',
        '{"spec":{"replicas":3}',
        '[{"op":"replace","path":"/spec/replicas","value":1}]',
      ]);
  return [
    'patch',
    s.ref(object),
    type === 'strategic' ? '' : `--type=${type}`,
    ['-p', patch],
    s.writeFlags(),
  ];
}

export const UPDATE_COMMANDS: WeightedCommands = [
  ...KNOWN_FILE_COMMANDS,
  [
    4,
    (s) => {
      const object = s.pick(EXPOSABLE);
      const isRenamed = s.random.chance(0.25);
      const name = s.add('Service', isRenamed ? 'front' : object.name);
      const port = s.maybe('--port=80 --port=80 --port=8080 --port=0 --port=http', 0.8);
      const type = s.maybe('--type=NodePort --type=LoadBalancer --type=nodeport --cluster-ip=None');
      const rest = s.flags(
        '--target-port=8080 --protocol=UDP --labels=a=b --selector=app=web --session-affinity=ClientIP',
        0.08,
      );
      return [
        'expose',
        s.ref(object),
        isRenamed ? `--name=${name}` : '',
        port,
        type,
        rest,
        s.writeFlags(),
      ];
    },
  ],
  [
    4,
    (s) => [
      'scale',
      pickTargets(s, SCALABLE),
      `--replicas=${s.word('0 1 2 3 3 4 -1 two')}`,
      s.maybe('--current-replicas=1 --current-replicas=2 --timeout=5s', 0.15),
      s.writeFlags(),
    ],
  ],
  [
    0.7,
    (s) => {
      const object = s.pick(SCALABLE);
      s.add('HorizontalPodAutoscaler', object.name);
      return [
        'autoscale',
        s.ref(object),
        s.maybe('--max=5 --max=5 --max=0', 0.9),
        s.maybe('--min=1 --min=2 --min=9'),
        s.maybe('--cpu=50% --cpu-percent=80 --cpu=500m --memory=70%', 0.6),
        s.writeFlags(),
      ];
    },
  ],
  [
    3.5,
    (s) => [
      'set image',
      pickTargets(s, POD_OWNERS),
      `${s.word('* * * nginx web httpd absent')}=${s.word(IMAGES)}`,
      s.writeFlags(),
    ],
  ],
  [
    1.5,
    (s) => [
      'set env',
      pickTargets(s, POD_OWNERS),
      s.word('A=1 A=2 MODE=slow MODE- A- --list --from=configmap/web --from=secret/web 1A=x A'),
      s.maybe('--prefix=X_ --overwrite=false -cweb', 0.15),
      s.writeFlags(),
    ],
  ],
  [
    1,
    (s) => [
      'set resources',
      pickTargets(s, POD_OWNERS),
      s.flags('--requests=cpu=100m,memory=64Mi --limits=cpu=200m', 0.7),
      s.maybe('--limits=memory=32Mi --limits=cpu=fast -cweb', 0.2),
      s.writeFlags(),
    ],
  ],
  [
    0.4,
    (s) => [
      `set ${s.word('serviceaccount sa')}`,
      s.ref(s.pick(WORKLOADS)),
      s.word('default web'),
      s.writeFlags(),
    ],
  ],
  [
    0.3,
    (s) => [
      'set selector',
      s.ref(s.pick(/^Service$/)),
      s.word('app=api app=web,tier=front app'),
      s.writeFlags(),
    ],
  ],
  [
    0.2,
    (s) => [
      'set subject',
      s.ref(s.pick(/RoleBinding$/)),
      s.word('--user=bob --group=ops --serviceaccount=default:web'),
      s.writeFlags(),
    ],
  ],
  [
    4,
    (s) => [
      'label',
      pickTargets(s),
      s.word(
        'tier=front tier=front tier=back app=other tier- app- tier a_b!=c tier=a/b disk=ssd --list',
      ),
      s.maybe('--overwrite'),
      s.writeFlags(),
    ],
  ],
  [
    2,
    (s) => [
      'annotate',
      pickTargets(s),
      s.word(
        'note=one note=two note- kubernetes.io/change-cause=update example.com/a=b=c note --list',
      ),
      s.maybe('--overwrite'),
      s.writeFlags(),
    ],
  ],
  [
    0.7,
    (s) => ['label node', pickNode(s), s.word('disk=ssd disk- zone=c'), s.maybe('--overwrite')],
  ],
  [
    2,
    (s) => [
      `taint ${s.word('node nodes')}`,
      pickNode(s),
      s.word(
        'dedicated=db:NoSchedule dedicated=db:NoSchedule gpu:NoSchedule down=yes:NoExecute dedicated- dedicated:NoSchedule- dedicated=db dedicated=db:Never',
      ),
      s.maybe('--overwrite', 0.2),
      s.writeFlags(),
    ],
  ],
  [
    2,
    (s) => [
      s.word('cordon uncordon'),
      s.random.chance(0.9) ? pickNode(s) : '-lzone=a',
      s.maybe('--dry-run=client --dry-run=server', 0.1),
    ],
  ],
  // A budget that forbids an eviction would keep the command retrying.
  [
    1.2,
    (s) => [
      'drain --timeout=4s',
      pickNode(s),
      s.flags('--ignore-daemonsets --force --delete-emptydir-data', 0.65),
      s.maybe(
        '--dry-run=client --dry-run=server --disable-eviction --pod-selector=app=web --grace-period=0',
        0.25,
      ),
    ],
  ],
  [5, buildPatch],
  [3, (s) => [`rollout ${s.word('restart restart pause resume')}`, s.ref(s.pick(WORKLOADS))]],
  [
    2,
    (s) => [
      'rollout undo',
      s.ref(s.pick(WORKLOADS)),
      s.maybe('--to-revision=1 --to-revision=2 --to-revision=9 --dry-run=client --dry-run=server'),
    ],
  ],
  [
    4,
    (s) => [
      // A finalizer would keep the command waiting.
      `delete ${s.word('--timeout=10s --timeout=10s --wait=false')}`,
      pickTargets(s, /^(?!Node$)/),
      s.maybe(
        '--cascade=orphan --cascade=foreground --now --grace-period=0 --force --ignore-not-found --dry-run=client --dry-run=server -oname',
      ),
    ],
  ],
  [
    0.7,
    (s) => [
      `delete --timeout=10s ${s.word('pods pods deploy,pods')}`,
      s.word('--all -lapp=web -lapp!=web* --field-selector=status.phase=Running'),
    ],
  ],
  [0.2, (s) => [`certificate ${s.word('approve deny')} web`]],
];
