/** Reads Prometheus's text format. */

/** Returns each sample's value by its name and labels, as they are printed. */
export function parseScrape(text: string): Record<string, number> {
  const samples = [...text.matchAll(/^([a-z].*) (\S+)$/gm)];
  return Object.fromEntries(samples.map(([, series, value]) => [series, Number(value)]));
}

/** Returns by how much each series has changed between two scrapes, without the unchanged ones. */
export function getIncrease(before: string, after: string): Record<string, number> {
  const earlier = parseScrape(before);
  const differences = Object.entries(parseScrape(after)).map(
    ([series, value]) => [series, value - (earlier[series] ?? 0)] as const,
  );
  return Object.fromEntries(differences.filter(([, difference]) => difference !== 0));
}
