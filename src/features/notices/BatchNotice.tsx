import { lazyComponent } from '../../hooks/lazyModule';
import { useOrreryState } from '../../hooks/useOrrery';
import { isRaftBatched } from '../../sim/etcd/batchMode';

const BatchDetails = lazyComponent(() => import('./BatchDetails'));

/** Says that the run uses the coarser mode of large clusters, if it does. */
export function BatchNotice() {
  const isBatched = useOrreryState(
    ({ run }) => run !== null && isRaftBatched(run.input.scenario.cluster),
  );
  return isBatched && <BatchDetails />;
}
