/** The shipped levels, by their file names, so that the home page counts them without loading them. */
export const LEVEL_IDS: readonly string[] = Object.keys(
  import.meta.glob('../../../public/labs/be-*.yaml', { query: '?lab' }),
).map((path) => path.slice(path.lastIndexOf('/') + 1, -'.yaml'.length));
