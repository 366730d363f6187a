import { resolve } from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';

/**
 * Groups modules into chunks. Dynamic imports decide what is fetched when, but by default the
 * bundler emits a file for every combination of importers, and a lesson then waits for dozens of
 * tiny ones. A group puts its modules, and their static imports that no earlier group has, into one
 * file. `npm run size` shows the effect. A page can thereby come to fetch code that it never runs,
 * which tests/e2e/loadedCode.spec.ts checks for.
 */
interface ChunkGroup {
  readonly name: string;
  /** Files, or folders with a trailing slash, from the repository's root. */
  readonly paths: readonly string[];
  /** Takes only those files of the folders whose names end in this. */
  readonly suffix?: string;
  /** In bytes. A larger group is split into several files. */
  readonly maxSize?: number;
}

/** The chunk that starts the page. index.html preloads it. */
export const PAGE_CHUNK = 'page';

const PAGE_GROUPS: readonly ChunkGroup[] = [
  // Includes what home shares with lessons, so that home does not fetch the next group.
  {
    name: PAGE_CHUNK,
    paths: [
      'src/app/main.tsx',
      'src/features/session/notices/Notice.tsx',
      'src/features/stage/Header.tsx',
      'src/hooks/useAsync.ts',
      'src/content/first-hour/firstHour.ts',
      'src/hooks/useSize.ts',
    ],
  },
  // What opens and plays a run. The home page's first picture does without it.
  {
    name: 'session',
    paths: ['src/app/pageSession.ts', 'src/features/session/links/resolveRunLink.ts'],
  },
  // The lesson page and the drawing kit that figures share.
  {
    name: 'lesson',
    paths: [
      'src/features/activities/lesson/LessonPage.tsx',
      'src/viz/SheetFigure.tsx',
      'src/viz/svg.ts',
      // Otherwise the next group takes these, and every picture waits for that figure.
      'src/actions/powerButtons.ts',
      'src/hooks/captionContext.ts',
      'src/i18n/capitalize.ts',
      'src/sim/base/kernel/lists.ts',
      'src/sim/base/kernel/time.ts',
      'src/sim/base/text/plural.ts',
      'src/viz/compareNames.ts',
      'src/viz/kit/',
      'src/viz/omissions.ts',
      'src/viz/placeLabel.ts',
      'src/viz/stack.ts',
    ],
  },
  // The only figure that is made of many small modules which Explore's panels import too.
  { name: 'RingFigure', paths: ['src/views/etcd/ring/EtcdRingFigure.tsx'] },
  // What the home page shares with the course's pages.
  {
    name: 'contents',
    paths: [
      'src/features/session/catalog/useCatalog.ts',
      'src/features/session/catalog/DigestsFailure.tsx',
    ],
  },
  // Every visit loads these once it is idle.
  {
    name: 'offline',
    paths: [
      'src/features/session/offline/OfflineStatus.tsx',
      'src/features/session/offline/prefetch.ts',
    ],
  },
  // Rarely fetched, and a few files take less of the offline copy than one for each lab and lesson.
  {
    name: 'earlier.revisions',
    paths: ['public/archive/'],
    suffix: '.revisions.json',
    maxSize: 300_000,
  },
];

/** A worker cannot preload, so every level of static imports between its files costs a round trip. */
const WORKER_GROUPS: readonly ChunkGroup[] = [
  // Clusters and consistency clusters both run etcd members.
  {
    name: 'etcd',
    paths: [
      'src/sim/control-plane/etcd/component.ts',
      // Otherwise the group `lab` takes it, and every run fetches the databases.
      'src/sim/clients/etcdctl/operations.ts',
      // Otherwise etcdctl would fetch the group `kubernetes` for it.
      'src/sim/control-plane/apiserver/storage/loadRealValues.ts',
    ],
  },
  // What the first picture of every lesson needs.
  {
    name: 'queries',
    paths: [
      'src/worker/lazyQueries.ts',
      'src/worker/run/eventPacer.ts',
      'src/sim/cluster/assembly/network/component.ts',
      'src/sim/cluster/inspection/etcd/queries.ts',
    ],
  },
  {
    name: 'lab',
    paths: ['src/sim/databases/component.ts', 'src/sim/databases/queries.ts'],
  },
  {
    name: 'kubernetes',
    paths: [
      'src/sim/cluster/assembly/apiServerComponent.ts',
      'src/sim/control-plane/scheduler/component.ts',
      'src/sim/control-plane/controller-manager/component.ts',
      'src/sim/nodes/kubelet/component.ts',
      'src/sim/clients/kubectl/component.ts',
    ],
  },
];

interface Chunking {
  readonly page: Rolldown.CodeSplittingOptions;
  readonly worker: Rolldown.CodeSplittingOptions;
  /** Fails the build if a path of a group matches no module, as after a move. */
  readonly check: Plugin;
}

export function createChunking(): Chunking {
  const unmatchedPaths = new Set([...PAGE_GROUPS, ...WORKER_GROUPS].flatMap(({ paths }) => paths));

  function createTest({ paths, suffix = '' }: ChunkGroup): (id: string) => boolean {
    const root = normalizePath(resolve());
    return (id) => {
      const matches = paths.filter((path) => normalizePath(id).startsWith(`${root}/${path}`));
      for (const path of matches) unmatchedPaths.delete(path);
      return matches.length > 0 && id.endsWith(suffix);
    };
  }

  function toOptions(groups: readonly ChunkGroup[]): Rolldown.CodeSplittingOptions {
    return {
      groups: [
        // The entry keeps its own imports; otherwise it would wait for the group that took them.
        { name: 'entry', tags: ['$initial'] },
        ...groups.map((group) => ({
          name: group.name,
          test: createTest(group),
          ...(group.maxSize && { maxSize: group.maxSize }),
        })),
      ],
    };
  }

  return {
    page: toOptions(PAGE_GROUPS),
    worker: toOptions(WORKER_GROUPS),
    check: {
      name: 'check-chunk-groups',
      apply: 'build',
      // Workers are bundled while the page's modules are transformed, so they are complete by now.
      generateBundle() {
        if (unmatchedPaths.size > 0)
          this.error(
            `No module matches ${[...unmatchedPaths].join(', ')}. Update the groups in tools/build/viteChunks.ts.`,
          );
      },
    },
  };
}
