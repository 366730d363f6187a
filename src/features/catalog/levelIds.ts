/**
 * The ids of the shipped levels, the exercises named `be-ROLE-…` in which a student plays a
 * component. They come from the file names, so that the home page counts them without loading them.
 */
export const LEVEL_IDS: readonly string[] = Object.keys(
  import.meta.glob('../../../public/labs/be-*.yaml', { query: '?lab' }),
).map((path) => path.slice(path.lastIndexOf('/') + 1, -'.yaml'.length));
