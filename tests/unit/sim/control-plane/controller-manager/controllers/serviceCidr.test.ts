import { serviceCidrController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/serviceCidr';
import { testSyncs } from '../../../../../support/controllerBench';
import { ago, meta, ready, spec, stored } from '../../../../../support/kubeObjects';

const range = (...more: object[]) =>
  stored('ServiceCIDR', 'extra', spec({ cidrs: ['10.9.0.0/24'] }), ...more);
const WITH_FINALIZER = meta({ finalizers: ['networking.k8s.io/service-cidr-finalizer'] });

testSyncs(serviceCidrController, 'extra', [
  [
    'a new range gets a finalizer and becomes ready',
    [range()],
    ['PATCH servicecidrs/extra', 'PATCH servicecidrs/extra/status'],
  ],
  ['a ready range is left alone', [range(WITH_FINALIZER, ready('True'))], []],
  [
    'a deleted range stays for 10 s',
    [range(WITH_FINALIZER, meta({ deletionTimestamp: ago(9) }))],
    { writes: [], queued: ['extra +1'] },
  ],
  [
    'a deleted range loses its finalizer after 10 s',
    [range(WITH_FINALIZER, meta({ deletionTimestamp: ago(10) }))],
    ['PATCH servicecidrs/extra'],
  ],
]);
