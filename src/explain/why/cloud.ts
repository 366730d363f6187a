/**
 * Checks the simulated cloud provider and the cloud-controller-manager. Part of the "Why?"
 * diagnosis, whose terms are defined in `finding.ts`.
 */

import {
  findDisabledCloudController,
  type ManagedResourceType,
} from '../../diagnosis/components/cloudControllers';
import { diagnoseProvider } from '../../diagnosis/components/provider';
import { PROVIDER_ID } from '../../sim/control-plane/cloud-controller-manager/types';
import { CLOUD_MANAGER, type CloudResourceType } from '../../sim/kube/config/cloudSpec';
import { checkLeader } from './clients';
import { createStartSuspect, type Suspects, type WhyFinding } from './finding';
import { findCuts } from './network';
import { isEdit, suspectFields } from './objectChanges';
import { suspectSettings } from './processChanges';
import type { Scope } from './scope';
import { WHY_TEXTS } from './texts';

const CONTROLLER_FLAGS = /--(controllers|configure-cloud-routes)/;

/**
 * Checks everything that is needed to create a cloud resource of this type: the
 * cloud-controller-manager, its connection, the provider's availability, permissions and quota.
 */
export function checkCloud(scope: Scope, type: CloudResourceType): WhyFinding | null {
  // Volumes are the CSI driver's work, and need no cloud-controller-manager.
  const manager =
    type === 'volumes' ? null : (checkLeader(scope, 'cloud') ?? checkEnabled(scope, type));
  const cutsByReplica = scope
    .listEntities('cloud')
    .map((entity) => findCuts(scope, entity, PROVIDER_ID));
  const areAllCutOff = cutsByReplica.every((cuts) => cuts.length > 0);
  const cut = areAllCutOff ? cutsByReplica.flat()[0] : undefined;
  return manager ?? cut ?? checkProvider(scope, type, true);
}

function checkEnabled(scope: Scope, type: ManagedResourceType): WhyFinding | null {
  const disabled = findDisabledCloudController(scope, type);
  if (disabled === null) return null;
  const { controller, replica: subject } = disabled;
  const listSuspects = (): Suspects => {
    const daemonSet = `daemonset/kube-system/${CLOUD_MANAGER}`;
    const edits = [
      ...suspectSettings(scope, subject),
      ...suspectFields(scope, [daemonSet], /\.(command|args)/).filter(isEdit),
    ];
    const certain = edits.filter(({ changes }) =>
      changes.some(({ field, after }) => CONTROLLER_FLAGS.test(`${field} ${after}`)),
    );
    return certain.length > 0
      ? { certain }
      : { possible: edits, initial: [createStartSuspect(subject)] };
  };
  const id = `controller:${controller}`;
  const text = WHY_TEXTS.controllerOff(controller, CLOUD_MANAGER);
  return scope.once(id, () => ({ id, subject, text, listSuspects }));
}

/** Builds the root cause for one of the provider's settings, such as `quota.volumes`. */
function describeProviderSetting(
  scope: Scope,
  field: string,
  text: WhyFinding['text'],
): WhyFinding | null {
  return scope.once(`provider:${field}`, () => ({
    id: `provider:${field}`,
    subject: PROVIDER_ID,
    text,
    listSuspects() {
      const certain = suspectSettings(scope, PROVIDER_ID, new RegExp(`^${field}$`));
      return { certain: certain.length > 0 ? certain : [createStartSuspect(PROVIDER_ID)] };
    },
  }));
}

export function checkProvider(
  scope: Scope,
  type: CloudResourceType,
  createsResource = false,
): WhyFinding | null {
  const [fault] = diagnoseProvider(scope.world, type, createsResource);
  switch (fault?.kind) {
    case undefined:
      return null;
    case 'hasOutage':
      return describeProviderSetting(scope, 'outage', WHY_TEXTS.cloudOutage());
    case 'noRights':
      return describeProviderSetting(scope, `rights.${type}`, WHY_TEXTS.cloudDenies(type));
    case 'cloudQuotaFull':
      return describeProviderSetting(
        scope,
        `quota.${type}`,
        WHY_TEXTS.cloudQuota(type, fault.limit),
      );
  }
}
