/** Panel that traces a Service from its selector to its endpoints. */

import { useEffect, useState } from 'react';
import { Select } from '../../../components/Select';
import { usePanelQuery } from '../../../hooks/queryHooks';
import {
  useAllowsAction,
  useIsCompared,
  useOrrery,
  useOrreryState,
} from '../../../hooks/useOrrery';
import type { PanelProps } from '../../../hooks/viewProps';
import { select } from '../../../store/store';
import { ExplainedDrawing } from '../../../viz/ExplainedDrawing';
import { FLUID_SIZES } from '../../../viz/fluidCanvas';
import { area, clamp } from '../../../viz/geometry';
import { useLabelScale } from '../../../viz/useLabelScale';
import { DeleteButton } from './DeleteButton';
import { layoutService, layoutServicePlaceholders } from './serviceLayout';
import { texts } from './serviceTexts';

/** Height of the content above and below the drawing. */
const HEADER_AND_FOOTER_HEIGHT = 128;
/** In the kit's units. A laptop's frame is just wider. */
const MIN_WIDE_WIDTH = 590;
const MIN_WIDTH = 280;
const MIN_HEIGHT = 190;

/** Shows the most recently selected Service, and buttons that create one. */
export default function ServicesPanel({ instant, size, variant }: PanelProps) {
  const isCompared = useIsCompared();
  const { store, session } = useOrrery();
  const allowsAction = useAllowsAction();
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = texts[lang];
  const selectedId = useOrreryState(({ selection }) =>
    selection?.kind === 'entity' ? selection.id : '',
  );
  const [id, setId] = useState('');
  const [targetId, setTargetId] = useState('');
  const [clickedId, setClickedId] = useState<string | null>(null);
  useEffect(() => {
    if (selectedId.startsWith('service/')) setId(selectedId);
  }, [selectedId]);
  const scale = useLabelScale(size, variant);
  const result = usePanelQuery('services', { id });
  if (result === undefined) return <div data-busy />;
  const { service, choices, exposable } = result;
  const target = exposable.find((workload) => workload.id === targetId) ?? exposable[0];
  const width = (size.width - (variant === 'article' ? 4 : 16)) / scale;
  const isNarrow = width < MIN_WIDE_WIDTH;
  const { max } = FLUID_SIZES[isNarrow ? 'narrow' : 'wide'];
  const room =
    variant === 'article' ? max.height : (size.height - HEADER_AND_FOOTER_HEIGHT) / scale;
  const paper = {
    width: clamp(width, MIN_WIDTH, max.width),
    height: clamp(room, MIN_HEIGHT, max.height),
  };
  const bounds = area(2, 2, paper.width - 2, paper.height);
  const marks = service
    ? layoutService(service, bounds, { objects: instant.objects, lang, isNarrow })
    : layoutServicePlaceholders(bounds, labels);
  const height = Math.max(0, ...marks.map((mark) => mark.y + mark.height)) + 4;
  function handleSelect(entity: string | null): void {
    setClickedId(entity);
    const object = entity === 'balancer' ? service?.id : entity;
    if (object && instant.objects.get(object)) select(store, { kind: 'entity', id: object });
  }
  async function expose(isLoadBalancer: boolean): Promise<void> {
    const [kind, namespace = '', name = ''] = target?.id.split('/') ?? [];
    let serviceName = name;
    for (let i = 2; choices.includes(`service/${namespace}/${serviceName}`); i += 1)
      serviceName = `${name}-${i}`;
    setId(`service/${namespace}/${serviceName}`);
    await session.act([
      {
        do: 'expose',
        object: `${kind}/${name}`,
        namespace,
        ...(!target?.hasPorts && { port: 80 }),
        ...(isLoadBalancer && { type: 'LoadBalancer' as const }),
        ...(serviceName !== name && { service: serviceName }),
      },
    ]);
  }
  return (
    <ExplainedDrawing
      className="services-drawing"
      caption={labels.caption}
      marks={{ width: paper.width + 2, height, marks }}
      scale={scale}
      height={size.height}
      selectedId={clickedId}
      onSelect={handleSelect}
      header={
        <>
          {service && (
            <ObjectSelect
              label={labels.service}
              value={service.id}
              ids={choices}
              onChange={setId}
            />
          )}
          <b>{service ? labels.conclusion(service) : labels.empty}</b>
        </>
      }
    >
      {!isCompared && (
        <>
          {target && allowsAction('expose') ? (
            <>
              <ObjectSelect
                label={labels.target}
                value={target.id}
                ids={exposable.map((workload) => workload.id)}
                onChange={setTargetId}
              />
              {[labels.expose, labels.exposeAsLoadBalancer].map((buttonLabel, i) => (
                <button
                  key={buttonLabel}
                  type="button"
                  className="btn"
                  onClick={() => void expose(i > 0)}
                >
                  {buttonLabel}
                </button>
              ))}
            </>
          ) : (
            !service && !target && labels.nothingToExpose
          )}
          {service && (
            <DeleteButton
              object={`service/${service.name}`}
              namespace={service.namespace}
              label={labels.remove(service.name)}
            />
          )}
        </>
      )}
    </ExplainedDrawing>
  );
}

function ObjectSelect(props: {
  label: string;
  value: string;
  ids: readonly string[];
  onChange(id: string): void;
}) {
  return (
    <Select
      translate="no"
      aria-label={props.label}
      value={props.value}
      options={props.ids.map((id) => [id, id.replace('/default/', '/')])}
      onChange={props.onChange}
    />
  );
}
