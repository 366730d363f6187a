/** The notes' index: the lessons' terms under each component. */

import './termIndex.css';
import { useEffect } from 'react';
import { useOrreryState } from '../../../hooks/useOrrery';
import { formatEditionParam } from '../../../scenario/editions/chooseEdition';
import { DigestsFailure } from '../../session/catalog/DigestsFailure';
import { groupTerms, type TermGroup } from '../../session/catalog/termGroups';
import { useDigests } from '../../session/catalog/useDigests';
import { notesTexts } from './notesTexts';

export const termIndexTexts = {
  en: {
    hint: 'Each term opens the lesson step that introduces it.',
    cluster: 'Cluster',
    node: 'Nodes',
    stores: 'Distributed databases',
  },
  ko: {
    hint: '용어를 누르면 그 용어가 처음 나오는 레슨 단계가 열려요.',
    cluster: '클러스터',
    node: '노드',
    stores: '분산 데이터베이스',
  },
} as const;

export default function TermIndex() {
  const lang = useOrreryState(({ view }) => view.lang);
  const { status, lessons, retry } = useDigests();
  const labels = termIndexTexts[lang];
  useEffect(() => {
    window.scrollTo(0, 0);
  }, []);
  function getName(component: TermGroup['component']): string {
    if (component === null) return labels.stores;
    if (component === 'cluster' || component === 'node') return labels[component];
    return component === 'etcd' || component.startsWith('cloud') ? component : `kube-${component}`;
  }
  return (
    <div className="term-index">
      <h2>{notesTexts[lang].terms}</h2>
      <p>{labels.hint}</p>
      {status === 'failed' && <DigestsFailure retry={retry} />}
      {groupTerms(lessons, lang).map(({ component, terms }) => (
        <section key={component} className={`term-group tone-${getTone(component)}`}>
          <h3>{getName(component)}</h3>
          <ul>
            {terms.map(({ name, stepId, lesson }) => (
              <li key={name[lang]}>
                <a
                  href={`#/s/${lesson.id}${stepId && `?s=${stepId}${formatEditionParam(lesson.id, stepId)}`}`}
                  title={lesson.title[lang]}
                >
                  {name[lang]}
                  {name[lang] !== name.en && <small lang="en"> {name.en}</small>}
                </a>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

function getTone(component: TermGroup['component']): string {
  if (component === null || component === 'cluster') return 'ink';
  return component === 'node' ? 'kubelet' : component;
}
