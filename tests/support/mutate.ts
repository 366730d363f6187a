import fc from 'fast-check';

/** Real input, damaged in a few places: what is nonsense from its first byte never gets past the first check. */

const STRANGE: readonly unknown[] = [
  ...[null, true, false, 0, -1, 0.5, 7, 1e9, 1e308, -1e308, 2 ** 53],
  ...[
    '',
    ' ',
    'x',
    '-1s',
    '1e99h',
    '0s',
    '__proto__',
    'constructor',
    '<script>',
    '\0',
    '\ud800',
    '한',
  ],
  ...[[], [null], [[]], [1, 'x'], {}, { toString: 1 }, 'x'.repeat(5_000)],
];
const MARKS = [
  ...'{}[]:,"\'\\&*!|>%#?=/.-_~ \n\t\0',
  '%00',
  '%E0%A4',
  '---\n',
  '1e999',
  '9'.repeat(30),
];

const edits = fc.array(fc.noBias(fc.tuple(fc.nat(), fc.nat(), fc.nat())), {
  minLength: 1,
  maxLength: 3,
});

function pick<T>(list: readonly T[], n: number): T {
  return list[n % list.length] as T;
}

/** Cut off, or with pieces dropped, doubled, replaced or put in. */
export function damagedText(texts: readonly string[]): fc.Arbitrary<string> {
  return fc.tuple(fc.constantFrom(...texts), edits).map(([real, all]) =>
    all.reduce((text, [how, where, what]) => {
      const at = where % (text.length + 1);
      const [head, tail, span] = [text.slice(0, at), text.slice(at), 1 + (what % 40)];
      const ways = [
        head,
        head + tail.slice(span),
        head + tail.slice(0, span) + tail,
        head + pick(MARKS, what) + tail,
        head + pick(MARKS, what) + tail.slice(1),
        head + tail.replace(/\w+/, String(JSON.stringify(pick(STRANGE, what)))),
        head + tail.replace(/\d+/, pick(['0', '-1', '99999999999', '0.0000001'], what)),
      ];
      return pick(ways, how);
    }, real),
  );
}

type Holder = Record<string, unknown>;

function placesIn(holder: Holder): [Holder, string][] {
  return Object.entries(holder).flatMap(([key, inner]): [Holder, string][] => [
    [holder, key],
    ...(typeof inner === 'object' && inner !== null ? placesIn(inner as Holder) : []),
  ]);
}

/** Still well-formed, but with values that are gone, strange, or taken from elsewhere in it. */
export function damagedValue(values: readonly unknown[]): fc.Arbitrary<unknown> {
  return fc.tuple(fc.constantFrom(...values), edits).map(([real, all]) => {
    const root: Holder = { real: JSON.parse(JSON.stringify(real)) };
    for (const [how, where, what] of all) {
      const places = placesIn(root);
      const [[holder, key], [other, otherKey]] = [pick(places, where), pick(places, what)];
      if (how % 4 > 0 || holder === root)
        holder[key] = structuredClone(how % 4 === 1 ? other[otherKey] : pick(STRANGE, what));
      else if (Array.isArray(holder)) holder.splice(Number(key), 1);
      else delete holder[key];
    }
    return root.real;
  });
}

/** JSON that is damaged in either way, mostly so that it can still be parsed. */
export function damagedJson(values: readonly unknown[]): fc.Arbitrary<string> {
  return fc.oneof(
    { weight: 3, arbitrary: damagedValue(values).map((value) => JSON.stringify(value)) },
    { weight: 1, arbitrary: damagedText(values.map((value) => JSON.stringify(value))) },
  );
}
