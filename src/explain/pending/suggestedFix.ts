/** The type of a suggested fix, and what all fix suggesters share. */

import type { NodeInfo, PluginRefusal, Snapshot } from '../../sim/control-plane/scheduler/types';
import type { Release } from '../../sim/kube/api/release';
import type { Node, Pod } from '../../sim/kube/api/types';
import type { ExplanationValues } from '../../sim/kube/contract/explanation';
import { type FieldEdit, formatEditsAsDiff } from './edits';

/**
 * One suggested change to the pod or the cluster; `of` says which of the two it changes. The field
 * names are part of `explain --json`.
 */
export interface SuggestedFix {
  // biome-ignore format: a row
  readonly type: 'uncordon' | 'tolerate' | 'recover' | 'label' | 'respell' | 'unselect' | 'accept' | 'port' | 'less' | 'without' | 'move' | 'honor' | 'minDomains' | 'skew' | 'anyway' | 'near' | 'apart' | 'theirs' | 'volume';
  readonly of: 'pod' | 'cluster';
  /** Values for the change's sentence. */
  readonly values: ExplanationValues;
  /** How much of a requirement it gives up: a fraction of a request, or 1 for a whole rule. */
  readonly amount: number;
  /**
   * It works but is rarely wanted: using the control plane, wasting a GPU node, or running without
   * a GPU or without the data.
   */
  readonly isLastResort: boolean;
  readonly edits: readonly FieldEdit[];
  /** Empty if the change is an edit to a manifest. */
  readonly commands: readonly string[];
  /** The diff of that manifest. */
  readonly diff: readonly string[];
}

/** One rejection by one node, after the changes so far. */
export interface RefusalContext {
  readonly pod: Pod;
  readonly node: Node;
  readonly nodeInfo: NodeInfo;
  readonly snapshot: Snapshot;
  readonly release: Release;
  readonly refusal: PluginRefusal;
  /** Prefer labeling the node to changing the pod's selector. */
  readonly prefersLabel: boolean;
  /** Reruns the same filter after some edits, or with different pods on the node. */
  recheck(edits: readonly FieldEdit[], info?: NodeInfo): PluginRefusal | null;
  /** Caches a fix that is the same for many nodes. */
  memoize(key: string, create: () => SuggestedFix): SuggestedFix;
}

export function createFix(
  type: SuggestedFix['type'],
  values: ExplanationValues,
  edits: readonly FieldEdit[],
  overrides: Partial<SuggestedFix> = {},
): SuggestedFix {
  const of = overrides.commands === undefined ? 'pod' : 'cluster';
  const diff =
    overrides.commands === undefined
      ? formatEditsAsDiff(edits.filter(({ key }) => key === edits[0]?.key))
      : [];
  return {
    type,
    of,
    values,
    amount: 1,
    isLastResort: false,
    edits,
    diff,
    commands: [],
    ...overrides,
  };
}

export const REQUIRED_AFFINITY = 'requiredDuringSchedulingIgnoredDuringExecution';
export const PREFERRED_AFFINITY = 'preferredDuringSchedulingIgnoredDuringExecution';
