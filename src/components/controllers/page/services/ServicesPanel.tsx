import '../../../../ui/sheets.css';
import '../course.css';
import { useEffect, useState } from 'react';
import { select } from '../../../../store/store';
import { useAsked } from '../../../../ui/asking';
import { Drawing } from '../../../../ui/Drawing';
import { area, drawMarks, highlighted } from '../../../../ui/marks';
import { useOrrery, useOrreryState } from '../../../../ui/orrery';
import type { PanelProps } from '../../../../ui/viewProps';
import { layoutNone, layoutService } from './serviceLayout';
import { texts } from './serviceTexts';
import { Delete } from './WhyWaiting';

/** What stands above and below the drawing. */
const LINES = 128;

/** The Service that was selected last, and the buttons that make one. */
export default function ServicesPanel({ instant, size, side, variant }: PanelProps) {
  const { store, session } = useOrrery();
  const say = texts[useOrreryState(({ view }) => view.lang)];
  const selected = useOrreryState(({ selection }) =>
    selection?.kind === 'entity' ? selection.id : '',
  );
  const [id, setId] = useState('');
  const [wanted, setWanted] = useState('');
  const [clicked, setClicked] = useState<string | null>(null);
  useEffect(() => {
    if (selected.startsWith('service/')) setId(selected);
  }, [selected]);
  const answer = useAsked('services', { id }, side);
  if (answer === undefined) return <div data-busy />;
  const { service, choices, exposable } = answer;
  const target = exposable.find((one) => one.id === wanted) ?? exposable[0];
  const width = Math.min(1_200, size.width - (variant === 'article' ? 0 : 12));
  const share = width / (service?.balancer ? 4 : 3);
  const isNarrow = share < 160;
  const [type, small] = share >= 290 ? [20, 16] : share >= 210 ? [16, 14] : [14, 12];
  const room = area(2, 2, width - 4, isNarrow ? 440 : Math.max(200, size.height - LINES));
  const hand = { say, type, small, isNarrow };
  const marks = highlighted(
    service ? layoutService(service, room, hand) : layoutNone(room, hand),
    clicked,
  );
  const height = Math.max(0, ...marks.map((mark) => mark.y + mark.height)) + 4;
  function pick(entity: string | null): void {
    setClicked(entity);
    const object = entity === 'balancer' ? service?.id : entity;
    if (object && instant.objects.get(object)) select(store, { kind: 'entity', id: object });
  }
  async function expose(isOutside: boolean): Promise<void> {
    const [kind, namespace = '', name = ''] = target?.id.split('/') ?? [];
    let free = name;
    for (let i = 2; choices.includes(`service/${namespace}/${free}`); i += 1) free = `${name}-${i}`;
    setId(`service/${namespace}/${free}`);
    await session.act([
      {
        do: 'expose',
        object: `${kind}/${name}`,
        namespace,
        ...(!target?.hasPorts && { port: 80 }),
        ...(isOutside && { type: 'LoadBalancer' as const }),
        ...(free !== name && { service: free }),
      },
    ]);
  }
  return (
    <div
      className="course services"
      style={variant === 'article' ? undefined : { height: size.height }}
    >
      <header>
        {service && (
          <Choice label={say.service} value={service.id} ids={choices} onChange={setId} />
        )}
        <p>{service ? say.verdict(service) : say.empty}</p>
      </header>
      <div className="sheets live">
        <Drawing
          className="services-drawing"
          caption={say.caption}
          marks={{ width, height, marks }}
          draw={drawMarks}
          scale={1}
          onSelect={pick}
        />
        <p aria-live="polite">{marks.find(({ is }) => is?.entity === clicked)?.is?.label}</p>
      </div>
      {side === 'own' && (
        <footer>
          {target ? (
            <>
              <Choice
                label={say.target}
                value={target.id}
                ids={exposable.map((one) => one.id)}
                onChange={setWanted}
              />
              {[say.expose, say.exposeOutside].map((words, i) => (
                <button
                  key={words}
                  type="button"
                  className="btn"
                  onClick={() => void expose(i > 0)}
                >
                  {words}
                </button>
              ))}
            </>
          ) : (
            !service && say.nothingToExpose
          )}
          {service && (
            <Delete
              object={`service/${service.name}`}
              namespace={service.namespace}
              words={say.remove(service.name)}
            />
          )}
        </footer>
      )}
    </div>
  );
}

function Choice(props: {
  label: string;
  value: string;
  ids: readonly string[];
  onChange(id: string): void;
}) {
  return (
    <select
      aria-label={props.label}
      value={props.value}
      onChange={({ target }) => props.onChange(target.value)}
    >
      {props.ids.map((id) => (
        <option key={id} value={id}>
          {id.replace('/default/', '/')}
        </option>
      ))}
    </select>
  );
}
