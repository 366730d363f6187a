/** The texts in public/archive, as one chunk that only older links need. */

const texts = import.meta.glob<string>('../../../public/archive/*.yaml', {
  query: '?text',
  import: 'default',
  eager: true,
});

export function findArchivedText(id: string): string | null {
  return texts[`../../../public/archive/${id}.yaml`] ?? null;
}
