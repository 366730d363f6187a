import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

/** Paths of all files that git tracks or would track. */
export const files = execFileSync('git', ['ls-files', '-co', '--exclude-standard'], {
  encoding: 'utf8',
})
  .split('\n')
  .filter((file) => file !== '' && existsSync(file));

/** Source text of the TypeScript modules in `src`, by path. */
export const modules: ReadonlyMap<string, string> = new Map(
  files
    .filter((file) => /^src\/.*\.tsx?$/.test(file))
    .map((file) => [file, readFileSync(file, 'utf8')]),
);
