/** The Lease kind (coordination.k8s.io). */

import type { Lease } from '../../../kube/api/types';
import { AGE_COLUMN, column, NAME_COLUMN } from './columns';
import { invalidValue, NO_ERRORS } from './fieldErrors';
import { defineKind } from './kind';
import { fillMissing } from './podDefaults';

export const leaseKind = defineKind({
  apiVersion: 'coordination.k8s.io/v1',
  kind: 'Lease',
  resource: 'leases',
  isNamespaced: true,
  subresources: [],
  isCreatedByUpdate: true,
  // Renewals must carry the latest resourceVersion, which guarantees a single leader.
  isUnconditional: false,
  applyDefaults: (object) => fillMissing(object, { spec: {} }),
  prepareForCreate: (object) => object,
  prepareForUpdate: (object) => object,
  validate: (object) => {
    const { leaseDurationSeconds = 1, leaseTransitions = 0 } = (object as Lease).spec ?? {};
    return [
      ...(leaseDurationSeconds > 0
        ? NO_ERRORS
        : [
            invalidValue(
              'spec.leaseDurationSeconds',
              leaseDurationSeconds,
              'must be greater than 0',
            ),
          ]),
      ...(leaseTransitions >= 0
        ? NO_ERRORS
        : [
            invalidValue(
              'spec.leaseTransitions',
              leaseTransitions,
              'must be greater than or equal to 0',
            ),
          ]),
    ];
  },
  columns: [
    NAME_COLUMN,
    column<Lease>('Holder', ({ spec }) => spec?.holderIdentity ?? ''),
    AGE_COLUMN,
  ],
});
