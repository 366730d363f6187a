import { expect, test } from 'vitest';
import { loadApiDescriptions } from '../../../../../src/sim/clients/kubectl/cli/descriptions';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';

await loadApiDescriptions();
const cluster = new KubeCluster();

// The expected lines are those of kubectl against a 1.34.3 server.
test.each([
  ['rolebinding --recursive', '  subjects\t<[]Subject>\n'],
  ['rolebinding --recursive', '      fieldsV1\t<FieldsV1>\n'],
  ['cronjob --recursive', '    concurrencyPolicy\t<string>\n    enum: Allow, Forbid, Replace\n'],
  ['svc.spec.ipFamilies', 'ExternalName.\n    \n    This field'],
  ['netpol', '  spec\t<NetworkPolicySpec>\n    spec represents the specification of the desired'],
  ['deploy.spec.strategy.type', '- `"Recreate"` Kill all existing pods before creating new ones.'],
  [
    'svc.spec.ports.targetPort',
    'DESCRIPTION:\n    Number or name of the port to access on the pods',
  ],
])('explain %s prints %j', (args, text) => {
  expect(runConsoleCommand(cluster, `kubectl explain ${args}`).stdout).toContain(text);
});
