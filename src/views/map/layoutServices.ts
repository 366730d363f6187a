/** The Services, each with an arrow to the pods that get its traffic. */

import { type Area, area } from '../../viz/geometry';
import { createFrameMark } from '../../viz/kit/component';
import { createLabelMark } from '../../viz/kit/label';
import { createArrowMark } from '../../viz/kit/link';
import { createTagMark } from '../../viz/kit/tag';
import type { Mark } from '../../viz/marks';
import { layoutPods } from './layoutPods';
import { describeRequest, isFailed } from './layoutRequests';
import type { MapContext } from './mapContext';
import { FRAME_TITLE_HEIGHT, type MapGeometry } from './mapGeometry';

const ROW_HEIGHT = 26;
/** From this height on, the map keeps room for Services, so that the first one moves no node. */
const MIN_RESERVING_HEIGHT = 540;

export function measureServicesHeight(
  { model }: MapContext,
  { frame, nodes, users }: MapGeometry,
): number {
  const { services } = model;
  if (users !== null && services.length === 0) return 0;
  if (frame === null) return services.length > 0 ? ROW_HEIGHT : 0;
  if (services.length === 0 && nodes.height < MIN_RESERVING_HEIGHT) return 0;
  return FRAME_TITLE_HEIGHT + Math.floor(nodes.height / 220) * ROW_HEIGHT + 2;
}

/** A Service that has had requests has a second slot for the latest result. One row gets no frame. */
export function layoutServices(context: MapContext, frame: Area): Mark[] {
  const { model, texts } = context;
  const [top, inset] = frame.height > ROW_HEIGHT ? [FRAME_TITLE_HEIGHT, 14] : [0, 0];
  const columns = top > 0 ? 1 : Math.max(1, Math.floor(frame.width / 175));
  const width = (frame.width - inset) / columns - 8;
  const rows = model.services
    .flatMap((service) => [
      { service, showsResults: false },
      ...(service.request ? [{ service, showsResults: true }] : []),
    ])
    .slice(0, columns * Math.floor((frame.height - top) / ROW_HEIGHT));
  const hiddenCount = model.services.length - rows.filter((row) => !row.showsResults).length;
  const note = hiddenCount > 0 ? texts.more(hiddenCount) : texts.endpointsNote;
  const title = { id: 'services', kind: 'group', title: texts.services, note } as const;
  const marks = top > 0 ? [createFrameMark(title, frame)] : [];
  if (rows.length === 0) {
    const at = { x: frame.x + 16, y: frame.y + top + 12 };
    marks.push(createLabelMark({ id: 'no services', text: texts.noServices, style: 'quiet' }, at));
  }
  for (const [i, { service, showsResults }] of rows.entries()) {
    const { id, name, endpoints, endpointCount } = service;
    const left = frame.x + inset + (i % columns) * (width + 8);
    const y = frame.y + top + Math.floor(i / columns) * ROW_HEIGHT + 12;
    if (showsResults && service.request) {
      const { request } = service;
      const label = describeRequest(context, request);
      const text = texts.lastRequest(String(request.status || texts.outcomes[request.outcome]));
      const style = isFailed(request) ? 'no' : 'quiet';
      const item = { id: `${id} result`, entity: request.entity, label, text, style };
      marks.push(createLabelMark(item, { x: left, y }, 12, width));
      continue;
    }
    const summary = texts.endpoints(endpointCount);
    const tag = createTagMark(
      { id, text: name, isCode: true, label: `Service ${name}: ${summary}` },
      { x: left, y: y - 10 },
      12,
      width * 0.45,
    );
    const x = tag.x + tag.width + 22;
    const row = area(x, y - 12, left + width - x, 24);
    const pods = endpoints.map((pod) => ({ ...pod, id: `${id} ${pod.id}`, entity: pod.id }));
    const style = endpointCount === 0 ? 'no' : 'quiet';
    marks.push(
      tag,
      createArrowMark({ id: `${id} arrow`, route: [x - 19, x - 4].map((end) => ({ x: end, y })) }),
      ...(pods.length === endpointCount && endpointCount > 0
        ? layoutPods(pods, row)
        : [
            createLabelMark({ id: `${id} summary`, text: summary, style }, { x, y }, 12, row.width),
          ]),
    );
  }
  return marks;
}
