import { useMemo } from 'react';
import { collectPodNames, type WordingContext } from '../explain/activity/describeActivity';
import type { FeedRow } from '../explain/activity/types';
import { useOrrery, useOrreryState } from './useOrrery';

/** Returns what is needed to put `rows` into words. Pods have the short names of the picture. */
export function useWordingContext(rows: readonly FeedRow[]): WordingContext {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const lanes = useOrreryState(({ run }) => run?.input.scenario.cluster.lab?.lanes);
  return useMemo(() => {
    const objects = [...store.getState().instant.objects.values()];
    const pods = objects.flatMap((object) => (object.kind === 'pod' ? object.name : []));
    return { lang, lanes: lanes ?? [], podNames: collectPodNames(rows, pods) };
  }, [store, rows, lang, lanes]);
}
