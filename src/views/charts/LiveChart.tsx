/** The inspector's statechart, with its export. */

import type { ComponentProps, ReactElement } from 'react';
import StatechartFigure from '../../viz/statechart/Statechart';
import { ExportButton } from './ExportButton';

export default function LiveChart(props: ComponentProps<typeof StatechartFigure>): ReactElement {
  return (
    <StatechartFigure {...props}>
      <ExportButton shape={props.chart} />
    </StatechartFigure>
  );
}
