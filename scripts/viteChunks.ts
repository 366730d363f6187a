import { resolve } from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';

/**
 * Dynamic imports decide what is fetched when. Left alone, the bundler makes a file for every combination of importers,
 * and a lesson then waits for dozens of tiny ones. A group joins its modules, and all that they import statically and
 * no earlier group has, into one file. `npm run size` shows the effect.
 */
interface ChunkGroup {
  readonly name: string;
  /** Files, or folders with a trailing slash, from the repository's root. */
  readonly paths: readonly string[];
}

/** The chunk that starts the page. index.html preloads it. */
export const PAGE_CHUNK = 'page';

const PAGE_GROUPS: readonly ChunkGroup[] = [
  // Includes what home shares with lessons, so that home does not fetch the next group.
  {
    name: PAGE_CHUNK,
    paths: [
      'src/app/main.tsx',
      'src/app/notices/Notice.tsx',
      'src/ui/Menu.tsx',
      'src/ui/styles/acting.css',
    ],
  },
  // The lesson page and the drawing kit that figures share.
  {
    name: 'lesson',
    paths: ['src/app/lesson/LessonPage.tsx', 'src/ui/Sheets.tsx', 'src/ui/svg.ts'],
  },
  // The only figure that is made of many small modules which Explore's panels import too.
  { name: 'RingFigure', paths: ['src/components/etcd/page/RingFigure.tsx'] },
];

/** A worker cannot preload, so every level of static imports between its files costs a round trip. */
const WORKER_GROUPS: readonly ChunkGroup[] = [
  // Clusters and consistency labs both run etcd members.
  { name: 'etcd', paths: ['src/components/etcd/part.ts'] },
  // What the first picture of every lesson needs.
  {
    name: 'queries',
    paths: [
      'src/player/inquiry.ts',
      'src/player/eventPace.ts',
      'src/components/network/part.ts',
      'src/components/etcd/inquiries.ts',
    ],
  },
  {
    name: 'lab',
    paths: ['src/components/laboratory/part.ts', 'src/components/laboratory/inquiries.ts'],
  },
  {
    name: 'kubernetes',
    paths: [
      'src/components/apiserver/part.ts',
      'src/components/scheduler/part.ts',
      'src/components/controllers/part.ts',
      'src/components/kubelet/part.ts',
      'src/components/kubectl/part.ts',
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

  function createTest({ paths }: ChunkGroup): (id: string) => boolean {
    const root = normalizePath(resolve());
    return (id) => {
      const matches = paths.filter((path) => normalizePath(id).startsWith(`${root}/${path}`));
      for (const path of matches) unmatchedPaths.delete(path);
      return matches.length > 0;
    };
  }

  function toOptions(groups: readonly ChunkGroup[]): Rolldown.CodeSplittingOptions {
    return {
      groups: [
        // The entry keeps its own imports; otherwise it would wait for the group that took them.
        { name: 'entry', tags: ['$initial'] },
        ...groups.map((group) => ({ name: group.name, test: createTest(group) })),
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
            `No module matches ${[...unmatchedPaths].join(', ')}. Update the groups in scripts/viteChunks.ts.`,
          );
      },
    },
  };
}
