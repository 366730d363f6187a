import { KIND_VERSIONS } from '../../../../../../src/sim/control-plane/apiserver/kinds';
import { createPolicyStatusController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/policyStatus';
import { lacking, testSyncs } from '../../../../../support/controllerBench';
import { spec, status, stored } from '../../../../../support/kubeObjects';

const policy = (expression: string, apiVersions = ['v1'], ...more: object[]) =>
  stored(
    'ValidatingAdmissionPolicy',
    'p',
    spec({
      matchConstraints: {
        resourceRules: [{ apiGroups: ['apps'], apiVersions, resources: ['deployments'] }],
      },
      validations: [{ expression }],
    }),
    ...more,
  );
const finds = (typeChecking: unknown) => ({
  sent: {
    'PATCH validatingadmissionpolicies/p/status': status({ observedGeneration: 1, typeChecking }),
  },
});
const NOTHING = finds(lacking('expressionWarnings'));

testSyncs(createPolicyStatusController(KIND_VERSIONS), 'p', [
  [
    'an undefined field gets a warning',
    [policy('oldObject.replicas > 1')],
    finds({ expressionWarnings: [{ fieldRef: 'spec.validations[0].expression' }] }),
  ],
  [
    'a defined field and a method get none',
    [policy("object.metadata.name.startsWith('object.x')")],
    NOTHING,
  ],
  [
    'a rule with a wildcard is not type checked',
    [policy('object.replicas > 1', ['v1', '*'])],
    NOTHING,
  ],
  ['a generation is checked once', [policy('true', ['v1'], status({ observedGeneration: 1 }))], []],
]);
