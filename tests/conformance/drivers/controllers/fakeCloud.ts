import {
  needsCleanup,
  needsUpdate,
} from '../../../../src/sim/cloud-controller-manager/serviceController';
import type {
  CloudCall,
  CloudMachine,
  CloudRoute,
} from '../../../../src/sim/cloud-controller-manager/types';
import { canonicalJson, isSameJson } from '../../../../src/sim/kernel/json';
import type { Component } from '../../../../src/sim/kernel/types';
import type { Service } from '../../../../src/sim/kube/types';
import { compareLoosely } from '../compare';
import type { CaseFailure } from '../types';

interface Instance extends Partial<CloudMachine> {
  readonly exists?: boolean;
  readonly shutdown?: boolean;
  readonly existsError?: string;
  readonly shutdownError?: string;
  readonly metadataError?: string;
}

export interface CloudFixture {
  readonly instances?: Readonly<Record<string, Instance>>;
  readonly routes?: readonly CloudRoute[];
  readonly clusterCIDRs?: readonly string[];
  readonly loadBalancerIP?: string;
}

type RecordedResources = Record<'routes' | 'ensured' | 'deleted', unknown[]>;

/**
 * The cloud provider for the vectors. It replies immediately with the data that the case defines.
 */
export class FakeCloud implements Component {
  private readonly recorded: RecordedResources;

  constructor(readonly given: CloudFixture) {
    this.recorded = { routes: [...(given.routes ?? [])], ensured: [], deleted: [] };
  }

  react: Component['react'] = (state, { from, body: request }) => {
    const [result, error = ''] = this.answer(request as CloudCall);
    const body = { ...request, type: 'CloudReply', code: error ? 500 : 200, error, body: result };
    return [state, [{ kind: 'send', to: from, body }]];
  };

  private answer({ call, about, given }: CloudCall): [unknown, (string | undefined)?] {
    const { recorded } = this;
    const { instances = {}, loadBalancerIP: ip = '' } = this.given;
    const found = instances[(given as CloudMachine).providerID] ?? instances[about];
    const service = about.split('/').at(-1);
    if (call === 'InstanceExists') return [found?.exists === true, found?.existsError];
    if (call === 'InstanceShutdown') return [found?.shutdown === true, found?.shutdownError];
    if (call === 'InstanceMetadata')
      return [{ addresses: [], ...found }, found ? found.metadataError : 'instance not found'];
    if (call === 'ListRoutes') return [[...recorded.routes]];
    if (call === 'GetLoadBalancer') return [!recorded.deleted.includes(service)];
    if (call === 'CreateRoute') recorded.routes.push(given);
    if (call === 'DeleteRoute')
      recorded.routes = recorded.routes.filter((item) => !isSameJson(item, given));
    if (call === 'EnsureLoadBalancer') recorded.ensured.push(service);
    if (call === 'EnsureLoadBalancerDeleted') recorded.deleted.push(service);
    return [{ ...given, ip }];
  }

  compareWith(expected: Partial<RecordedResources>): CaseFailure | null {
    const toSortedLists = (all: Partial<RecordedResources>) =>
      Object.keys(expected).map((name) =>
        all[name as keyof RecordedResources]?.map((item) => canonicalJson(item)).sort(),
      );
    return compareLoosely(
      'what the provider has',
      toSortedLists(expected),
      toSortedLists(this.recorded),
    );
  }
}

/** Builds a Service from a case, which lists metadata and spec fields in one flat object. */
function buildService({
  finalizers,
  deletionTimestamp,
  annotations,
  uid,
  ...spec
}: Record<string, unknown>) {
  const metadata = {
    finalizers,
    deletionTimestamp: deletionTimestamp || undefined,
    annotations,
    uid,
  };
  return { metadata, spec } as unknown as Service;
}

export const CLOUD_FUNCTIONS = {
  needsUpdate: (given: Record<'old' | 'new', Record<string, unknown>>) =>
    needsUpdate(buildService(given.old), buildService(given.new)),
  needsCleanup: (given: Record<string, unknown>) => needsCleanup(buildService(given)),
};
