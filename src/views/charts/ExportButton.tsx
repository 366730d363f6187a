/** Downloads a statechart's definition as JSON for XState. */

import type { ReactElement } from 'react';
import { saveFile } from '../../components/saveFile';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { ChartShape } from '../../sim/base/kernel/chartShape';
import { chartTexts } from '../../viz/statechart/texts';

export function ExportButton({
  shape,
}: {
  readonly shape: Pick<ChartShape, 'id' | 'states'>;
}): ReactElement {
  const { session } = useOrrery();
  const labels = chartTexts[useOrreryState(({ view }) => view.lang)];
  async function download(): Promise<void> {
    const file = await session.query('statechart', { id: shape.id, states: shape.states });
    if (file !== null) saveFile(`${file.name}.json`, file.json, 'application/json');
  }
  return (
    <button type="button" className="quiet" title={labels.exportHint} onClick={download}>
      {labels.export}
    </button>
  );
}
