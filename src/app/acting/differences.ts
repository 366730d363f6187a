import type { ViewObject } from '../../components/viewObject';
import type { Lang } from '../../i18n/text';
import type { Objects } from '../../store/shownObjects';
import { texts } from './branchTexts';

/** What two branches of a Kubernetes run differ in, as whoever runs the cluster would ask: revisions and leases always do. */
export function differences(one: Objects, other: Objects, lang: Lang) {
  const found = [...new Set([...one.keys(), ...other.keys()])].flatMap((id) => {
    const [here, there] = [standingOf(one.get(id), lang), standingOf(other.get(id), lang)];
    const known = here ?? there;
    // Its owner's count tells of it, and its twin may only have drawn another name.
    if (known === null || (known.isCounted && !(here && there))) return [];
    const i = known.facts.findIndex((_, i) => here?.facts[i] !== there?.facts[i]);
    if (i < 0) return [];
    const { absent } = texts[lang];
    return { ...known, here: here?.facts[i] ?? absent, there: there?.facts[i] ?? absent };
  });
  // A Deployment's ReplicaSets mostly repeat it, under names that nobody chose.
  const plain = found.filter(({ rank }) => rank < LAST);
  return (plain.length > 0 ? plain : found)
    .sort((a, b) => a.rank - b.rank)
    .map(({ what, here, there }) => ({ what, here, there }));
}

const LAST = 4;

interface Standing {
  readonly what: string;
  /** The lowest is told first. */
  readonly rank: number;
  /** The first that differs is told. */
  readonly facts: readonly string[];
  readonly isCounted?: boolean;
}

function standingOf(one: ViewObject | undefined, lang: Lang): Standing | null {
  const words = texts[lang];
  switch (one?.kind) {
    case 'workload':
      return {
        what: `${one.type} ${one.name}`,
        rank: one.owner ? LAST : 0,
        facts: [`${one.ready}/${one.wanted}`, one.image, one.progressing || words.absent],
      };
    case 'listed':
      return one.type === 'withoutEffect'
        ? null
        : {
            what: `${one.type} ${one.name}`,
            rank: one.owner === '' ? 0 : 3,
            facts: [one.gist, one.rolls?.image ?? ''],
          };
    case 'pod':
      return {
        what: `${words.pod} ${one.name}`,
        rank: 1,
        facts: [one.node || 'Pending', one.printedStatus, readiness(one)],
        isCounted: one.owner !== '',
      };
    case 'node':
      return {
        what: `${words.node} ${one.name}`,
        rank: 2,
        facts: [`${readiness(one)}${one.isCordoned ? ',SchedulingDisabled' : ''}`],
      };
    case 'apiserver':
    case 'scheduler':
    case 'controllers':
    case 'kubelet':
    case 'member':
      return {
        what: `${one.kind === 'member' ? 'etcd ' : one.kind === 'kubelet' ? 'kubelet ' : ''}${one.name}`,
        rank: 2,
        facts: [words.statuses[one.status] ?? one.status],
      };
    default:
      return null;
  }
}

function readiness({ isReady }: { readonly isReady: boolean }): string {
  return isReady ? 'Ready' : 'NotReady';
}
