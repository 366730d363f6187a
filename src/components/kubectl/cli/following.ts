import { pathOf } from '../../../kube/api';
import type { KubeList, KubeObject } from '../../../kube/types';
import { changes, must, openWatch, type Program, type Shell, sleep } from './program';
import type { Target } from './resources';

/**
 * Shows one object to `isOver` as it is and after each change, null while there is none (client-go, UntilWithSync).
 * `deadline` is in the shell's milliseconds, null = never; false = it has passed.
 */
export function* follow(
  shell: Shell,
  { kind, namespace, name }: Target,
  deadline: number | null,
  isOver: (object: KubeObject | null) => boolean,
): Program<boolean> {
  const path = `${pathOf(kind, { namespace })}?fieldSelector=${encodeURIComponent(`metadata.name=${name}`)}`;
  const left = () => (deadline === null ? null : (deadline - shell.now()) * 1_000);
  for (;;) {
    const { items, metadata } = yield* must<KubeList>(shell, { method: 'GET', path });
    const [first] = items;
    // The items of a list do not say what they are.
    if (isOver(first ? { ...first, apiVersion: kind.apiVersion, kind: kind.kind } : null))
      return true;
    if ((left() ?? 1) <= 0) return false;
    const from = `resourceVersion=${metadata.resourceVersion}`;
    yield* openWatch({ method: 'GET', path: `${path}&${from}&watch=true` });
    for (;;) {
      const said = yield* changes(left());
      if (said === 'silence') return false;
      if (said === 'closed' || said.some(({ type }) => type === 'ERROR')) break;
      for (const { type, object } of said)
        if (type !== 'BOOKMARK' && isOver(type === 'DELETED' ? null : object)) return true;
    }
    yield* sleep(1_000_000);
  }
}
