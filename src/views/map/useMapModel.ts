import { useContext, useMemo, useRef } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { HidesCausesContext, IsSolvedContext, type PanelProps } from '../../hooks/viewProps';
import { addTroubles } from './addTroubles';
import { buildMapModel } from './buildMapModel';
import { concealCauses, concealFloodSenders, concealMachines } from './concealCauses';
import type { MapModel } from './mapModel';
import { useDistinctTones } from './useDistinctTones';

/** Builds each model from the one before, so that unchanged nodes are not laid out again. */
export function useMapModel(objects: PanelProps['instant']['objects']): MapModel {
  const previous = useRef<MapModel>(undefined);
  const start = useOrrery().labRules?.start;
  useDistinctTones(
    objects,
    useOrreryState(({ run }) => run?.input.scenario.id),
  );
  previous.current = useMemo(
    () => buildMapModel(objects, previous.current, [], start),
    [objects, start],
  );
  const problems = useOrreryState(({ diagnosis }) => diagnosis.problems);
  const built = previous.current;
  const model = useMemo(() => addTroubles(built, problems, objects), [built, problems, objects]);
  const kubectl = objects.get(model.kubectl.id);
  const hidesCauses = useHidesCauses();
  const isGuide = useOrreryState(({ run }) => run?.input.scenario.lab?.parts !== undefined);
  const [commands, transcript] = useMemo(() => {
    const all = kubectl?.kind === 'kubectl' ? kubectl.commands : [];
    const own = all.filter(({ since }) => start !== undefined && since >= start);
    return [own, own.flatMap(({ line, output }) => [line, ...output]).join('\n')] as const;
  }, [kubectl, start]);
  const isUnsolved = useContext(HidesCausesContext);
  // A large cluster's heartbeats queue up for a moment, which must not look like the flood that is over.
  const isRepaired = useContext(IsSolvedContext) && problems?.length === 0;
  if (start === undefined) return model;
  if (isRepaired && model.apiserver.flood)
    return { ...model, apiserver: { ...model.apiserver, flood: undefined } };
  const shown = isUnsolved ? concealFloodSenders(model) : model;
  return concealCauses(hidesCauses ? concealMachines(shown, commands, isGuide) : shown, transcript);
}

/** Whether the student has to find out how the machines are doing. A guided lab has nothing to find. */
export function useHidesCauses(): boolean {
  const hidesCauses = useContext(HidesCausesContext);
  return useOrreryState(
    ({ run }) => hidesCauses && run?.input.scenario.cluster.kube?.controlPlane !== undefined,
  );
}
