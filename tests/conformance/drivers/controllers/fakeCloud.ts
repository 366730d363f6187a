import { needsCleanup, needsUpdate } from '../../../../src/components/cloud/sim/serviceBalancers';
import type { CloudCall, Machine, Route } from '../../../../src/components/cloud/types';
import { canonicalJson, isSameJson } from '../../../../src/kernel/json';
import type { Component } from '../../../../src/kernel/types';
import type { Service } from '../../../../src/kube/types';
import { differ } from '../differ';
import type { CaseFailure } from '../types';

interface Instance extends Partial<Machine> {
  readonly exists?: boolean;
  readonly shutdown?: boolean;
  readonly existsError?: string;
  readonly shutdownError?: string;
  readonly metadataError?: string;
}

export interface GivenCloud {
  readonly instances?: Readonly<Record<string, Instance>>;
  readonly routes?: readonly Route[];
  readonly clusterCIDRs?: readonly string[];
  readonly loadBalancerIP?: string;
}

type Kept = Record<'routes' | 'ensured' | 'deleted', unknown[]>;

/** The vectors bring their own provider: it says at once what the case has told it to say. */
export class FakeCloud implements Component {
  private readonly kept: Kept;

  constructor(readonly given: GivenCloud) {
    this.kept = { routes: [...(given.routes ?? [])], ensured: [], deleted: [] };
  }

  react: Component['react'] = (state, { from, body: asked }) => {
    const [result, error = ''] = this.answer(asked as CloudCall);
    const body = { ...asked, type: 'CloudReply', code: error ? 500 : 200, error, body: result };
    return [state, [{ kind: 'send', to: from, body }]];
  };

  private answer({ call, about, given }: CloudCall): [unknown, (string | undefined)?] {
    const { kept } = this;
    const { instances = {}, loadBalancerIP: ip = '' } = this.given;
    const found = instances[(given as Machine).providerID] ?? instances[about];
    const service = about.split('/').at(-1);
    if (call === 'InstanceExists') return [found?.exists === true, found?.existsError];
    if (call === 'InstanceShutdown') return [found?.shutdown === true, found?.shutdownError];
    if (call === 'InstanceMetadata')
      return [{ addresses: [], ...found }, found ? found.metadataError : 'instance not found'];
    if (call === 'ListRoutes') return [[...kept.routes]];
    if (call === 'GetLoadBalancer') return [!kept.deleted.includes(service)];
    if (call === 'CreateRoute') kept.routes.push(given);
    if (call === 'DeleteRoute') kept.routes = kept.routes.filter((one) => !isSameJson(one, given));
    if (call === 'EnsureLoadBalancer') kept.ensured.push(service);
    if (call === 'EnsureLoadBalancerDeleted') kept.deleted.push(service);
    return [{ ...given, ip }];
  }

  judge(expected: Partial<Kept>): CaseFailure | null {
    const setsOf = (all: Partial<Kept>) =>
      Object.keys(expected).map((name) =>
        all[name as keyof Kept]?.map((one) => canonicalJson(one)).sort(),
      );
    return differ('what the provider has', setsOf(expected), setsOf(this.kept));
  }
}

/** Cases write metadata and spec side by side. */
function serviceOf({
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
    needsUpdate(serviceOf(given.old), serviceOf(given.new)),
  needsCleanup: (given: Record<string, unknown>) => needsCleanup(serviceOf(given)),
};
