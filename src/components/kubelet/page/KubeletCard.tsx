import { EntityLink, EntityLinks, ProcessCard } from '../../../ui/card';
import { printDuration } from '../../../ui/narration';
import { useOrreryState } from '../../../ui/orrery';
import { short } from '../../explanation';
import type { NodePodView } from '../types';
import { Troubles } from './Troubles';

/** A node's kubelet, and what really runs on its machine, whatever the API server believes. */
export default function KubeletCard({ id }: { id: string }) {
  const words = kubeletTexts[useOrreryState(({ view }) => view.lang)];
  return (
    <ProcessCard id={id} kind="kubelet" sentence={() => words.works}>
      {({ name, pods, images, isOff }) => (
        <>
          <section>
            {isOff && <p>{words.off}</p>}
            <EntityLinks ids={[`node/${name}`]} />
          </section>
          <section>
            <h3>{words.pods}</h3>
            {pods.length === 0 && <p>{words.noPods}</p>}
            <ul className="plain">
              {pods.map((pod) => (
                <li key={pod.uid}>
                  <EntityLink id={pod.id}>{short(pod.id)}</EntityLink> {pod.worker}
                  <span className="answer mono">{containersOf(pod)}</span>
                  {pod.cpu.wanted > 0 && (
                    <span className="answer">
                      {words.uses(pod.cpu.used / 1_000, pod.cpu.wanted / 1_000)}
                    </span>
                  )}
                  {pod.answer !== null && (
                    <span className="answer">
                      {words.heard(short(pod.answer.peer), printDuration(pod.answer.took))}
                    </span>
                  )}
                </li>
              ))}
            </ul>
          </section>
          <Troubles node={name} />
          {images.length > 0 && (
            <section>
              <h3>{words.images}</h3>
              <ul className="plain mono">
                {images.map((image) => (
                  <li key={image}>{image}</li>
                ))}
              </ul>
            </section>
          )}
        </>
      )}
    </ProcessCard>
  );
}

/** `web Running`, `web Exited (1)`: as containerd tells it. */
function containersOf({ containers }: NodePodView): string {
  return containers
    .map(({ name, isRunning, exitCode }) =>
      isRunning ? `${name} Running` : `${name} Exited${exitCode === null ? '' : ` (${exitCode})`}`,
    )
    .join(', ');
}

export const kubeletTexts = {
  en: {
    works: 'Runs the pods that the scheduler has given to its node.',
    off: 'The machine is off, and everything on it.',
    pods: 'Pods on the machine',
    noPods: 'None.',
    uses: (used: number, wanted: number) =>
      `uses ${used} CPU${used < wanted ? `, throttled from ${wanted}` : ''}`,
    heard: (peer: string, took: string) => `the last answer of ${peer} took ${took}`,
    images: 'Images on its disk',
  },
  ko: {
    works: '스케줄러가 이 노드에 맡긴 파드를 돌려요.',
    off: '머신이 꺼져서 그 위의 모든 것이 멈췄어요.',
    pods: '이 머신의 파드',
    noPods: '없어요.',
    uses: (used: number, wanted: number) =>
      `CPU ${used} 사용${used < wanted ? `, ${wanted}에서 스로틀링됨` : ''}`,
    heard: (peer: string, took: string) => `${peer}의 마지막 응답: ${took}`,
    images: '디스크에 있는 이미지',
  },
};
