/**
 * Checks one controller of kube-controller-manager. Part of the "Why?" diagnosis, whose terms are
 * defined in `finding.ts`.
 */

import { listExpected } from '../../diagnosis/components/processes';
import { isControllerDisabled } from '../../sim/cluster/inspection/controller-manager/workloads';
import { checkApi } from './apiServers';
import { checkLeader } from './clients';
import { createStartSuspect, type Suspects, type WhyFinding } from './finding';
import { suspectInputs } from './processChanges';
import type { Scope } from './scope';
import { WHY_TEXTS } from './texts';

/** Finds what keeps a controller from working: its manager, the API, or the `--controllers` flag. */
export function checkController(scope: Scope, controller: string): WhyFinding | null {
  return scope.once(`controller:${controller}`, () => {
    const outage = checkLeader(scope, 'controllers') ?? checkApi(scope);
    if (outage || !isControllerDisabled(scope.run, controller)) return outage;
    const subject = `controllers/${scope.run.leader?.name}`;
    const listSuspects = (): Suspects => {
      const changes = listExpected(scope, 'controllers').includes(subject)
        ? suspectInputs(scope, subject)
        : [];
      const certain = changes.filter((suspect) =>
        suspect.changes.some(({ field }) => field.includes('--controllers')),
      );
      return certain.length > 0
        ? { certain }
        : { possible: changes, initial: [createStartSuspect(subject)] };
    };
    return {
      id: `controller:${controller}`,
      subject,
      text: WHY_TEXTS.controllerOff(controller),
      listSuspects,
    };
  });
}
