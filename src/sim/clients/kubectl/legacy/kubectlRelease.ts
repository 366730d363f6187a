/** Before engine 20, every kubectl behaved like 1.34, with a few changes from later releases. */

import type { KubectlChange } from '../../../kube/api/releaseChanges';

const CHANGES: readonly KubectlChange[] = [
  'kubectlAutoscaleNamespace',
  'kubectlContextShorthand',
  'kubectlStrictExec',
  'kubectlDrainDryRun',
];

export const hasLegacyChange = (name: KubectlChange): boolean => CHANGES.includes(name);
