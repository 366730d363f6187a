/** Generators of the commands that only read. */

import { API_TYPES } from '../../../src/sim/kube/api/fieldTypes';
import { pickSample } from '../kubernetes/manifests';
import { type Session, type WeightedCommands, WORKLOADS } from './session';

const OUTPUTS = `-owide -owide -owide -oyaml -oyaml -ojson -okyaml -oname --show-labels --no-headers -Lapp
  -ojsonpath={.metadata.name} -ojsonpath={.items[*].metadata.name} -ojsonpath={.spec.replicas}
  -ojsonpath={.items[0].spec -ocustom-columns=NAME:.metadata.name,IMAGE:..image
  -ogo-template={{.kind}} --show-kind -otable`;
const FILTERS = `-lapp=web -lapp!=web -l!app -A -A --sort-by=.metadata.name --field-selector=metadata.name=web
  --field-selector=status.phase=Running --ignore-not-found --namespace=team -lapp=web* -lapp:web --field-selector=a=b`;
const COMMON_TYPES =
  'pods pods po deploy rs svc all nodes ns ep endpointslices deploy,rs pods,svc jobs pvc';

/** A kind and a path of up to four fields in it. */
function pickFieldPath(s: Session): string {
  const sample = pickSample(s.random);
  const words = [s.type(sample)];
  let type = sample.manifest.kind;
  for (let depth = s.random.integer(0, 4); depth > 0; depth -= 1) {
    const struct = API_TYPES[type];
    const fields = Object.entries(struct ?? {});
    if (fields.length === 0 || Array.isArray(struct)) break;
    const spec = fields.find(([name]) => name === 'spec');
    const [name, inner] = spec && s.random.chance(0.7) ? spec : s.random.pick(fields);
    words.push(name);
    type = /(\w+)!?$/.exec(inner)?.[1] ?? '';
  }
  return words.join('.');
}

export const READ_COMMANDS: WeightedCommands = [
  [8, (s) => ['get', s.ref(), s.maybe(OUTPUTS, 0.7)]],
  [6, (s) => ['get', s.type(), s.maybe(OUTPUTS, 0.5), s.maybe(FILTERS)]],
  [7, (s) => ['get', s.word(COMMON_TYPES), s.maybe(OUTPUTS, 0.5), s.maybe(FILTERS)]],
  [8, (s) => ['describe', s.ref(), s.maybe('--show-events=false', 0.1)]],
  [
    2,
    (s) => [
      'describe',
      s.random.pick(['pods', 'pods -lapp=web', 'rs', 'node n1', 'node n2', 'ns default']),
      s.maybe('--show-events'),
    ],
  ],
  [
    3,
    (s) => [
      'explain',
      pickFieldPath(s),
      s.maybe('--recursive --recursive -R', 0.4),
      s.maybe('--api-version=apps/v1 --output=plaintext', 0.05),
    ],
  ],
  [
    1.5,
    (s) => [
      'rollout status --timeout=1s',
      s.ref(s.pick(WORKLOADS)),
      s.maybe('--watch=false --revision=1', 0.2),
    ],
  ],
  [
    1.5,
    (s) => [
      'rollout history',
      s.ref(s.pick(WORKLOADS)),
      s.maybe('--revision=1 --revision=2 --revision=9'),
    ],
  ],
  [
    2.5,
    (s) => [
      `auth can-i ${s.word('get list create delete * eat')} ${s.word('pods pods deploy secrets nodes pods/web * gadgets /metrics')}`,
      s.maybe('--as=alice --as=alice --as=system:serviceaccount:default:web', 0.75),
      s.maybe('-A --namespace=team --subresource=log --quiet', 0.2),
    ],
  ],
  [0.3, (s) => [s.random.pick(['auth can-i --list --as=alice', 'auth whoami --as=alice'])]],
  [
    0.8,
    (s) => [
      'wait --timeout=1s',
      s.ref(),
      `--for=${s.word('condition=Ready condition=Available condition=complete create delete jsonpath={.status.phase}=Running ready')}`,
      s.maybe('--for=create --for=condition=Ready'),
    ],
  ],
  [
    0.4,
    (s) => [
      'api-resources',
      s.word('--api-group=apps --api-group=batch --namespaced=false --verbs=list'),
      s.maybe('-owide -oname --sort-by=name'),
    ],
  ],
  [0.1, () => ['api-versions']],
  [0.2, (s) => [`top ${s.word('pods nodes')}`]],
];
