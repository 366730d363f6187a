/** CEL rules for a generated schema, from cheap to far over the budget. */

import type { CrdSchema } from '../../../src/sim/control-plane/apiserver/kinds/schemaRules';
import type { Random } from '../random';

/** `@` stands for the value. */
const RULES = {
  string: `@.size() < 4; @ == 'web'; @ != 'a'; @ == @; @.matches('^[a-z]+$'); @.startsWith('w'); @.endsWith(@)
    @.contains('e'); @.contains(@); @ in ['a', 'web']; @.lowerAscii() == @; @ + 'x' != 'ax'; @ < 'm'
    @.split('-').all(p, p.size() < 4); @.split('-', 2).exists(p, p == 'a'); @.replace('a', 'bb').contains('b')
    @.indexOf('e') < 1; @.find('[0-9]+') == ''; isIP(@); isURL(@); isQuantity(@); !isCIDR(@); @.trim() != ''
    !format.dns1123Label().validate(@).hasValue(); (@ == 'a' ? 'b' : @).matches('b'); size(bytes(@)) > 1
    isIP(@) && ip(@).family() == 4; isIP(@) && ip.isCanonical(@); isIP(@) && cidr('10.0.0.0/8').containsIP(@)
    isURL(@) && url(@).getScheme() == 'https'; isQuantity(@) && quantity(@).isLessThan(quantity('1Gi')); isSemver(@)
    @.substring(0).upperAscii() != 'A'; @.charAt(0) == 'a'; '%s!'.format([@]) == 'a!'; strings.quote(@).contains('a')
    @.findAll('a').size() < 2; matches(@, 'a'); ['a', 'web'].exists(p, @.startsWith(p)); @ in {'a': 1}; type(@) == string
    optional.of(@).orValue('a') == 'a'; optional.ofNonZeroValue(@).hasValue(); @.split('-')[0] == 'a'; dyn(@) != 1
    ${'uri uuid byte date datetime dns1123LabelPrefix labelValue'.replace(/\w+/g, 'format.$&().validate(@).hasValue();')} @ >= @`,
  duration: `@ > duration('1m'); @.getHours() < 2; duration(@) >= duration('1s'); string(@) == '5400s'; @ + @ <= duration('3h')`,
  date: `@ < timestamp('2025-02-01T00:00:00Z'); @.getFullYear() == 2025; int(timestamp(@)) > 1740000000; string(@).endsWith('00Z'); @ + duration('1h') > @; @ - @ == duration('0s')`,
  byte: `size(@) > 1; @ == b'a'`,
  either: `(type(@) == int ? @ > 0 : @.endsWith('%')); @ == 1 || @ == '50%'`,
  integer: `@ > 0; @ % 2 == 0; @ in [1, 2, 3]; @ == 1; -@ < 3; @ >= -1; double(@) / 2.0 < 1.0; @ < 2.5; [@, 1].max() == 1; [@, 2].sum() > 2; string(@) != '1'; ('n' + string(@)).size() > 2`,
  number: '@ > 0.5; @ != 1.0',
  boolean: '@; !@; @ == true',
  array: `@.size() < 3; size(@) > 0; @ == @; @.all(a, @.exists_one(b, a == b)); @.all(a, a in @)
    sets.contains(@, @); @[?0].hasValue(); @.first().hasValue(); @.last() == @[?0]; (@ + @).size() < 9; @ != []
    @.all(i, a, i < 2); @.transformList(i, a, i).size() > 1; @.map(a, true, 1).sum() < 2; sets.equivalent(@, @); @.map(a, a).size() > 1`,
  strings: `@.isSorted(); @.join(',').size() < 9; 'a' in @; @.indexOf('a') < 0; sets.intersects(@, ['a'])
    @.map(a, a + 'x').all(b, b.contains('x')); @.filter(a, a != '').all(b, b.matches('a'))`,
  map: `@.size() < 2; 'a' in @; @.all(k, k.matches('^[a-z]+$')); @.all(k, k.size() < 2); has(@.a)
    @.?a.hasValue(); @[?'a'].optMap(v, 1).orValue(0) == 1; @.transformMap(k, v, 1).size() > 1; @ != {}`,
  other: '@ == @',
};

export function generateRule(random: Random, schema: CrdSchema, self = 'self', depth = 0): string {
  const { type, items, properties, additionalProperties: values, format } = schema;
  const pick = (kind: keyof typeof RULES) =>
    random.pick(RULES[kind].split(/[;\n]\s*/)).replaceAll('@', self);
  const inner = (child: CrdSchema, name: string) => generateRule(random, child, name, depth + 1);
  const item = `x${depth}`;
  if (random.chance(0.1))
    return `(${inner(schema, self)} ${random.word('&& ||')} ${inner(schema, self)})`;
  if (properties) {
    const [name, child] = random.pick(Object.entries(properties));
    return `(!has(${self}.${name}) || ${inner(child, `${self}.${name}`)})`;
  }
  if (items)
    return random.weighted([
      [4, `${self}.${random.word('all exists exists_one')}(${item}, ${inner(items, item)})`],
      [1, `${self}.filter(${item}, ${inner(items, item)}).size() < 2`],
      [1, `(${self}.size() == 0 || ${inner(items, `${self}[0]`)})`],
      [
        3,
        pick(items.type === 'string' && !items.format && random.chance(0.6) ? 'strings' : 'array'),
      ],
    ]);
  if (typeof values === 'object')
    return random.pick([
      pick('map'),
      `${self}.all(${item}, ${inner(values, `${self}[${item}]`)})`,
      `${self}.all(k${depth}, ${item}, ${inner(values, item)})`,
    ]);
  if (schema['x-kubernetes-int-or-string']) return pick('either');
  const kind = /^(date(?=$|-)|duration|byte)/.exec(format ?? '')?.[0] ?? type ?? '';
  return pick(kind in RULES ? (kind as keyof typeof RULES) : 'other');
}

/** Rules that are mistaken for most schemas. */
export const ODD_RULES: readonly object[] = [
  ...`self; self == 1; self == 'a'; self.size() > 0; self.absent == 1; self.startsWith('a'); self > 0
    self == oldSelf; self[0] == 1; self == null; 1 in self; self.all(a, a); self.sort() == self; self && true
    self in [1, 'a']; (self ? 1 : 2) == 1; duration('1d') > duration('1h'); timestamp('now') == self; 'a'.find('(') == ''
    self + 1 > 2; self.isSorted(); self - self == self; self.join() == ''; has(self); self.a.b == self.b; self.length > 0; self == 1.0; int(self) > 0; '%d'.format(['a']) == ''`
    .split(/[;\n]\s*/)
    .map((rule) => ({ rule })),
  ...["'is ' + string(self)", "'is ' + self", 'self', "'no'"].map((messageExpression) => ({
    rule: 'true',
    messageExpression,
  })),
  { rule: 'true', fieldPath: '.a' },
  { rule: 'true', reason: 'Bad' },
  { rule: '' },
  { rule: '!oldSelf.hasValue() || oldSelf.value() == self', optionalOldSelf: true },
];
