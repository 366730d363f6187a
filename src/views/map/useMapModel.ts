import { useMemo, useRef } from 'react';
import { useOrrery } from '../../hooks/useOrrery';
import type { PanelProps } from '../../hooks/viewProps';
import { buildMapModel } from './buildMapModel';
import { concealCauses } from './concealCauses';
import type { MapModel } from './mapModel';

/** Builds each model from the one before, so that unchanged nodes are not laid out again. */
export function useMapModel(objects: PanelProps['instant']['objects']): MapModel {
  const previous = useRef<MapModel>(undefined);
  const start = useOrrery().labRules?.start;
  previous.current = useMemo(
    () => buildMapModel(objects, previous.current, [], start),
    [objects, start],
  );
  const kubectl = objects.get(previous.current.kubectl.id);
  const transcript = useMemo(() => {
    if (start === undefined) return null;
    const commands = kubectl?.kind === 'kubectl' ? kubectl.commands : [];
    return commands
      .flatMap(({ since, line, output }) => (since >= start ? [line, ...output] : []))
      .join('\n');
  }, [kubectl, start]);
  return transcript === null ? previous.current : concealCauses(previous.current, transcript);
}
