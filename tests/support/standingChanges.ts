/** Actions on the home page's cluster that leave a standing change, by the change's ID. */

import { createControllerSwitch } from '../../src/actions/controllerSwitches';
import { createRuleAction } from '../../src/actions/gateActions';
import { getPowerAction } from '../../src/actions/powerButtons';
import { BROKEN_IMAGE } from '../../src/actions/sampleObjects';

type Changes = Readonly<Record<string, Record<string, unknown>>>;

/** These leave the API server and etcd working, so one run can have them all. Objects come first. */
export const MILD_CHANGES: Changes = {
  'rule/authorization': createRuleAction('authorization', true),
  'rule/mutation': createRuleAction('mutation', true),
  'rule/admission': createRuleAction('admission', true),
  'cordon/node-a': { do: 'cordon', node: 'node-a' },
  'taint/node-b/repair:NoSchedule': { do: 'taint', node: 'node-b', changes: ['repair:NoSchedule'] },
  'label/node-b/disk': { do: 'label', node: 'node-b', changes: ['disk=ssd'] },
  'brokenRelease/shop': { do: 'setImage', object: 'deployment/shop', image: BROKEN_IMAGE },
  'leftOut/endpointSlice': createControllerSwitch('endpointSlice'),
  'leftOut/route': createControllerSwitch('route'),
  'outage/cloud': { do: 'cloud', outage: true },
  'slow/cloud': { do: 'cloud', latency: '5s' },
  'cloudQuota/loadBalancers': { do: 'cloud', quota: { loadBalancers: 1 } },
  'cloudRights/routes': { do: 'cloud', rights: { routes: 'denied' } },
  'strategy/scheduler': { do: 'reconfigure', strategy: 'MostAllocated' },
  'timeout/etcd': { do: 'electionTimeout', to: '2s' },
  'off/node-c': getPowerAction('node-c', false),
  'off/e2': getPowerAction('e2', false),
  'cut/scheduler': { do: 'cut', from: 'scheduler', to: 'apiserver' },
  'cut/e1/e2': { do: 'cut', from: 'e1', to: 'e2' },
  'preVote/etcd': { do: 'set', rule: 'preVote', to: false },
  'rule/authentication': createRuleAction('authentication', false),
  'rule/validation': createRuleAction('validation', false),
  'flag/authorization-mode': { do: 'flags', set: { 'authorization-mode': 'AlwaysAllow' } },
};

export const SEVERE_CHANGES: Changes = {
  'off/etcd': getPowerAction('etcd', false),
  'off/apiserver': getPowerAction('apiserver', false),
  'off/scheduler': { do: 'pause', target: 'scheduler' },
  'cut/etcd': { do: 'cut', from: 'etcd', to: 'apiserver' },
  'cut/e1': { do: 'isolate', target: 'e1' },
  'cut/network': { do: 'cutZones', zones: ['b'] },
  'slow/etcd': { do: 'network', latency: '1500ms', between: ['e1', 'e2', 'e3'] },
  'flag/bind-address': { do: 'flags', set: { 'bind-address': '127.0.0.1' } },
  'flag/tls-cert-file': {
    do: 'flags',
    set: { 'tls-cert-file': null, 'tls-private-key-file': null },
  },
};
