import type { Entity, Scene } from '../../actions/definition';
import type {
  ListedView,
  NodeView,
  ObjectView,
  PodView,
  WorkloadView,
} from '../../components/apiserver/objects';
import { roleSentence } from '../../components/etcd/page/memberWords';
import type { MemberView } from '../../components/etcd/types';
import type { ViewObject } from '../../components/viewObject';
import type { Text } from '../../i18n/text';
import type { EntityId } from '../../kernel/types';

/** Everything in view that one can look for. */
export function findable(objects: readonly ViewObject[], scene: Scene): Found[] {
  return Object.entries(SEARCH_ENTRIES).flatMap(([kind, find]) =>
    objects.filter((object) => object.kind === kind).map((object) => find(object as never, scene)),
  );
}

/** How the palette offers what is in view, by the kind of the object; it leaves out all other kinds. */
const SEARCH_ENTRIES: Readonly<Record<string, (object: never, scene: Scene) => Found>> = {
  member: (member: MemberView, { network }) => ({
    ...toEntityEntry(member),
    detail: roleSentence(member, network),
    words: `${member.id} member 멤버`,
  }),
  client: (client: Entity) => ({
    ...toEntityEntry(client),
    detail: { en: 'client', ko: '클라이언트' },
  }),
  apiserver: toEntityEntry,
  workload: ({ type, ...view }: WorkloadView) => object(view, type),
  listed: (view: ListedView) => object(view, view.type),
  pod: (view: PodView) => object(view, 'Pod'),
  node: (view: NodeView) => object(view, 'Node'),
  scheduler: toEntityEntry,
  controllers: toEntityEntry,
  // Its node has the same name.
  kubelet: (kubelet: Entity) => object(kubelet, 'kubelet'),
  kubectl: toEntityEntry,
  storage: toEntityEntry,
  provider: toEntityEntry,
  cloud: toEntityEntry,
  network: () => ({ id: 'network', title: { en: 'Network', ko: '네트워크' } }),
};

function toEntityEntry({ id, name }: Entity): Found {
  return { id, title: { en: name, ko: name }, words: id };
}

/** Several may have one name, so each says its kind. */
function object({ id, name }: Pick<ObjectView, 'id' | 'name'>, kind: string): Found {
  return { id, title: { en: name, ko: name }, detail: { en: kind, ko: kind }, words: id };
}

/** Something in view that one can look for. */
interface Found {
  readonly id: EntityId;
  readonly title: Text;
  readonly detail?: Text;
  /** Further words that find it. */
  readonly words?: string;
}
