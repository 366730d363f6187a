/** The card of an open component or node: its instances, its tabs and the panel in front. */

import { createContext, type ReactNode, useEffect, useRef } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { MAP_PART_NAMES, type MapPart, type Panel } from '../../scenario/panel';
import { askWhy } from '../../store/actions/diagnosis';
import { findSymptom, stripBackticks } from '../../store/diagnosis';
import { listMapTabs, showMainPanel } from '../../store/panelSelectors';
import { changeView } from '../../store/store';
import { describeInstance } from './layoutInstances';
import type { MapModel, MapNode } from './mapModel';
import { mapTexts } from './mapTexts';

/** The ID of the open node's kubelet. */
export const OpenNodeContext = createContext<string | undefined>(undefined);

interface OpenCardProps {
  readonly part: MapPart;
  readonly panel: Panel;
  readonly model: MapModel;
  readonly node: MapNode | undefined;
  readonly onSelect: (id: string) => void;
  readonly children: ReactNode;
}

export function OpenCard({ part, panel, model, node, onSelect, children }: OpenCardProps) {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const texts = mapTexts[lang];
  const name = part === 'node' ? (node?.name ?? texts.workerNodes) : MAP_PART_NAMES[part];
  const tabs = (scenario ? listMapTabs(part, scenario) : []).flatMap((item) =>
    [{ title: item.tabTitle ?? item.title, values: [''] }, ...(item.tabs ?? [])].map((tab) => ({
      ...tab,
      name: item.name,
    })),
  );
  const value = useOrreryState(({ view }) => view.tab);
  const ownTabs = tabs.filter((tab) => tab.name === panel.name);
  const current = ownTabs.find(({ values }) => values.includes(value)) ?? ownTabs[0];
  const instances =
    part === 'node'
      ? node && [{ id: node.id, text: texts.states[node.kubelet], label: `kubelet ${node.name}` }]
      : part === 'etcd'
        ? []
        : model[part].instances.map((instance) =>
            describeInstance({ model, texts }, part, instance),
          );
  const subjects =
    part === 'node'
      ? [node?.id ?? '', `node/${node?.name}`]
      : [...(part === 'etcd' ? [part] : []), ...model[part].instances.map(({ id }) => id)];
  const problems = useOrreryState(({ diagnosis }) => diagnosis.problems);
  const [symptom] = subjects.flatMap((subject) => findSymptom(problems, subject) ?? []);
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    // The mark that had the focus is gone. A card that a link opens leaves the focus alone.
    if (document.activeElement === document.body && navigator.userActivation?.isActive)
      ref.current?.focus({ preventScroll: true });
  }, []);
  return (
    <section
      ref={ref}
      className={`map-card tone-${part === 'node' ? 'kubelet' : part}`}
      aria-label={name}
      tabIndex={-1}
    >
      <header>
        <div className="map-card-title">
          <h2 translate="no">{name}</h2>
          <p>{part === 'node' ? texts.nodeJob : texts.jobs[part]}</p>
        </div>
        {tabs.length > 1 && (
          <nav aria-label={texts.tabs(name)}>
            {tabs.map((tab) => (
              <button
                key={tab.title.en}
                type="button"
                aria-pressed={tab === current}
                onClick={() => {
                  showMainPanel(store, tab.name);
                  changeView(store, { tab: tab.values[0] ?? '' });
                }}
              >
                {tab.title[lang]}
              </button>
            ))}
          </nav>
        )}
        <div className="map-card-instances">
          {instances?.map(({ id, text, label }) => (
            <button
              key={id}
              type="button"
              data-entity={id}
              title={label}
              onClick={() => onSelect(id)}
            >
              {text}
            </button>
          ))}
        </div>
        <button
          type="button"
          className="map-card-close"
          aria-label={texts.closeCard(name)}
          onClick={() => showMainPanel(store, 'cluster')}
        >
          <span>{texts.close}</span> ✕
        </button>
      </header>
      {symptom && (
        <p className="map-card-problem">
          {stripBackticks(symptom.text[lang])}{' '}
          <button type="button" className="link" onClick={() => askWhy(store, symptom.subject)}>
            {texts.why}
          </button>
        </p>
      )}
      <div className="map-card-body">
        <OpenNodeContext value={node?.id}>{children}</OpenNodeContext>
      </div>
    </section>
  );
}
