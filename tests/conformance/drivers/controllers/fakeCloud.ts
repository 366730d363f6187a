import { canonicalJson, isSameJson } from '../../../../src/sim/base/kernel/json';
import type { Component } from '../../../../src/sim/base/kernel/types';
import type {
  CloudCall,
  CloudMachine,
  CloudRoute,
} from '../../../../src/sim/control-plane/cloud-controller-manager/types';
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

  /** `balancers` names the Services that have a load balancer at the start. */
  constructor(
    readonly given: CloudFixture,
    private readonly balancers: readonly string[],
  ) {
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
    const service = about.split('/').at(-1) ?? '';
    if (call === 'InstanceExists') return [found?.exists === true, found?.existsError];
    if (call === 'InstanceShutdown') return [found?.shutdown === true, found?.shutdownError];
    if (call === 'InstanceMetadata')
      return [{ addresses: [], ...found }, found ? found.metadataError : 'instance not found'];
    if (call === 'ListRoutes') return [[...recorded.routes]];
    if (call === 'GetLoadBalancer')
      return [
        [...this.balancers, ...recorded.ensured].includes(service) &&
          !recorded.deleted.includes(service),
      ];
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
        [
          ...new Set(all[name as keyof RecordedResources]?.map((item) => canonicalJson(item))),
        ].sort(),
      );
    return compareLoosely(
      'what the provider has',
      toSortedLists(expected),
      toSortedLists(this.recorded),
    );
  }
}
