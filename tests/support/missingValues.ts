/** Only English is recorded, so this is what finds a value that a Korean text has lost. */
export function findMissingValues(container: Element): string[] {
  const labels = [...container.querySelectorAll('text')].map(({ textContent }) => textContent);
  return [...labels, ...listValues(container, 'aria-label')]
    .filter((text) => /\b(null|undefined|NaN)\b|\[object/.test(text))
    .map((text) => `"${text}" lacks a value`);
}

export function listValues(container: Element, attribute: string): (string | null)[] {
  return [...container.querySelectorAll(`[${attribute}]`)].map((mark) =>
    mark.getAttribute(attribute),
  );
}
