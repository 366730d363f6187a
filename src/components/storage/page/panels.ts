import { workload } from '../../controllers/page/panels';
import { figure, panel } from '../../panel';

/** Pods, their claims, the volumes of these and where they are attached. `heir` has the ages only where a pod is younger than its disk; `doubt` hides what a deleted claim comes to. */
export const disks = figure({
  name: 'disks',
  layers: [
    'pods',
    'claims',
    'volumes',
    'nodes',
    'ages',
    'heir',
    'doubt',
    'holds',
    'guards',
    'troubles',
  ],
  asks: 'below',
  glides: true,
  load: () => import('./DisksFigure'),
});

export const disksPanel = panel({
  ...workload,
  name: 'disks',
  title: { en: 'Disks', ko: '디스크' },
  figure: 'disks',
  isOnlyView: true,
  asked: {
    open: { en: 'Show claims and their volumes', ko: '클레임과 볼륨 보기' },
    close: { en: 'Close the disks', ko: '디스크 보기 닫기' },
    words: 'disks storage pvc pv attachment finalizer 디스크 스토리지 파이널라이저',
  },
  load: () => import('./DisksPanel'),
});
