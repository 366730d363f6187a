/** Adds the diagnosis of a Service or a namespace to the figures that draw it. */

import { buildNamespaceView, buildServicesView } from '../../diagnosis/services/serviceViews';
import type { QueryHandlers } from '../../sim/kube/contract/contract';

export const serviceFigureHandlers: QueryHandlers = {
  kinds: [],
  queries: {},
  *buildFigureViews(moment, { figure }) {
    if (figure === 'services')
      yield [figure, { kind: figure, service: buildServicesView(moment, { id: '' }).service }];
    const namespace = figure === 'namespace' ? buildNamespaceView(moment, { id: '' }) : null;
    if (namespace !== null) yield [figure, namespace];
  },
};
