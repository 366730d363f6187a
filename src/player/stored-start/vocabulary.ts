/**
 * Gives names to the classes and constants in the simulation's state, so that `objectGraph.ts` can
 * serialize the state as JSON and restore it. The build fails if the state contains a value that is
 * neither plain data nor listed here.
 */

import { AppendList } from '../../sim/base/kernel/appendList';
import { FixedKeyMap } from '../../sim/base/kernel/fixedKeyMap';
import { Heap } from '../../sim/base/kernel/heap';
import { LargeLinkedMap, LinkedMap } from '../../sim/base/kernel/linkedMap';
import { OrderedMap } from '../../sim/base/kernel/orderedMap';
import { SortedMap } from '../../sim/base/kernel/sortedMap';
import { Vector } from '../../sim/base/kernel/vector';
import type { LinkLookup } from '../../sim/base/network/links';
import { KIND_VERSIONS } from '../../sim/control-plane/apiserver/kinds';
import { StoredChange } from '../../sim/control-plane/apiserver/server/storedChange';
import { KeyHistory } from '../../sim/kube/etcd-api/keys';
import { INITIAL_TRAFFIC_STATE } from '../../sim/nodes/kube-proxy/traffic';
import type { GraphVocabulary } from './objectGraph';

/**
 * `linkBetween` is the lookup function in the network's state. It is a parameter because each run
 * creates a separate instance.
 */
export function createVocabulary(linkBetween: LinkLookup): GraphVocabulary {
  const kinds = KIND_VERSIONS.map((kind) => [`${kind.apiVersion}/${kind.resource}`, kind]);
  return {
    classes: {
      AppendList: AppendList.prototype,
      FixedKeyMap: FixedKeyMap.prototype,
      Heap: Heap.prototype,
      KeyHistory: KeyHistory.prototype,
      LargeLinkedMap: LargeLinkedMap.prototype,
      LinkedMap: LinkedMap.prototype,
      OrderedMap: OrderedMap.prototype,
      SortedMap: SortedMap.prototype,
      StoredChange: StoredChange.prototype,
      Vector: Vector.prototype,
    },
    constants: {
      ...Object.fromEntries(kinds),
      linkBetween,
      // Plain data must be listed too if the simulation compares it by identity (`===`).
      INITIAL_TRAFFIC_STATE,
    },
  };
}
