import { type ReactNode, useState } from 'react';
import { useChart, useIsStill, useObject } from '../../../ui/asking';
import { EntityLink, Fields, ProcessCard } from '../../../ui/card';
import { part } from '../../../ui/later';
import { printTime } from '../../../ui/narration';
import { useOrreryState } from '../../../ui/orrery';
import { short } from '../../explanation';
import { schedulerNameOf } from '../schedulerConfig';
import type { QueuePart, SchedulerView } from '../types';
import { ScoringForm } from './ScoringForm';

// Brings the layout library along.
const StatechartFigure = part(() => import('../../../ui/chart/Statechart'));

/** Names and order of the queue's parts are the scheduler's own. */
const PARTS = [
  'activeQ',
  'backoffQ',
  'errorBackoffQ',
  'unschedulablePods',
] as const satisfies readonly QueuePart[];

/** Which pod a kube-scheduler looks for a node for, and which ones wait. */
export default function SchedulerCard({ id }: { id: string }) {
  const words = schedulerTexts[useOrreryState(({ view }) => view.lang)];
  const leaseName = useOrreryState(({ instant }) => {
    const view = instant.objects.get(id);
    return view?.kind === 'scheduler' ? view.configuration.leaderElection.resourceName : '';
  });
  const lease = useObject(`lease/kube-system/${leaseName}`);
  const holder = lease?.facts.find(({ name }) => name === 'Holder')?.value ?? '';
  return (
    <ProcessCard
      id={id}
      kind="scheduler"
      sentence={({ isLeading }) => (isLeading ? words.leads : words.standsBy)}
    >
      {(scheduler) => (
        <>
          <section>
            <Fields
              isWide
              rows={[
                ...(holder === '' ? [] : [{ name: words.holder, value: holder }]),
                ...PARTS.map((name) => ({
                  name,
                  value: String(scheduler.queue.filter(({ part }) => part === name).length),
                })),
              ]}
            />
          </section>
          {scheduler.configuration.profiles.map((profile) => (
            <Folded key={schedulerNameOf(profile)} title={words.scores(schedulerNameOf(profile))}>
              <ScoringForm
                key={JSON.stringify(profile)}
                target={scheduler.name}
                profile={profile}
              />
            </Folded>
          ))}
          <Folded title={words.cycle}>
            <Cycle scheduler={scheduler} />
          </Folded>
          <Working scheduler={scheduler} />
          {scheduler.queue.length > 0 && (
            <section>
              <h3>{words.waiting}</h3>
              <ul className="times">
                {scheduler.queue.map(({ pod, until, part, message }) => (
                  <li key={pod}>
                    <time>{until === null ? '' : printTime(until)}</time>
                    <span>
                      <EntityLink id={pod}>{short(pod)}</EntityLink> {part}
                      <span className="answer" lang="en">
                        {message}
                      </span>
                    </span>
                  </li>
                ))}
              </ul>
            </section>
          )}
        </>
      )}
    </ProcessCard>
  );
}

/** What it holds is made, and its libraries are fetched, when it is opened. */
function Folded({ title, children }: { title: string; children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details className="raw" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && children}
    </details>
  );
}

function Cycle({ scheduler: { id, status, cycle } }: { scheduler: SchedulerView }) {
  const lang = useOrreryState(({ view }) => view.lang);
  const isStill = useIsStill();
  const chart = useChart(id, `${status} ${cycle?.phase}`);
  // Nothing of it can be set off by hand.
  return (
    chart && (
      <StatechartFigure opensWhole chart={chart} lang={lang} isStill={isStill} onFire={() => {}} />
    )
  );
}

/** The pod whose node it seeks, and those that are being written on theirs. */
function Working({ scheduler: { cycle, bindings } }: { scheduler: SchedulerView }) {
  const words = schedulerTexts[useOrreryState(({ view }) => view.lang)];
  if (cycle === null && bindings.length === 0) return null;
  return (
    <section>
      <h3>{words.now}</h3>
      <ul className="plain">
        {cycle !== null && (
          <li>
            <EntityLink id={cycle.pod}>{short(cycle.pod)}</EntityLink> {cycle.phase}
          </li>
        )}
        {bindings.map(({ pod, node }) => (
          <li key={pod}>
            <EntityLink id={pod}>{short(pod)}</EntityLink> →{' '}
            <EntityLink id={`node/${node}`}>{node}</EntityLink>
          </li>
        ))}
      </ul>
    </section>
  );
}

export const schedulerTexts = {
  en: {
    leads: 'Works: it finds a node for each pod that has none.',
    standsBy: 'Stands by: it does not hold the lease.',
    holder: 'lease holder',
    scores: (profile: string) => `How ${profile} scores`,
    cycle: 'Scheduling cycle',
    now: 'Now',
    waiting: 'Pods that wait',
  },
  ko: {
    leads: '일하고 있어요. 노드가 없는 파드마다 노드를 찾아요.',
    standsBy: '대기 중이에요. 리스를 쥐고 있지 않아요.',
    holder: '리스 보유자',
    scores: (profile: string) => `${profile}의 점수 설정`,
    cycle: '스케줄링 사이클',
    now: '지금',
    waiting: '기다리는 파드',
  },
};
