import {
  type Area,
  area,
  heightOf,
  type Line,
  line,
  type Mark,
  sheet,
  within,
  word,
  wrapped,
} from '../../../../ui/marks';
import {
  NARROW,
  SheetFigure,
  type SheetInput,
  SheetPanel,
  type Sheets,
  WIDE,
} from '../../../../ui/Sheets';
import type { FigureProps, PanelProps } from '../../../../ui/viewProps';
import type { NamespaceView } from '../../views/serviceViews';
import { type Hand, layoutService, tie } from './serviceLayout';
import { texts } from './serviceTexts';

export const sheets: Sheets = {
  name: 'namespace',
  caption: { en: 'A namespace and what is in it', ko: '네임스페이스와 그 안에 든 것' },
  empty: {
    en: ['Nobody has made a namespace yet.', 'Apply one, and it is drawn here.'],
    ko: ['아직 만든 네임스페이스가 없어요.', '네임스페이스를 적용하면 여기에 그려져요.'],
  },
  live: ['account', 'service', 'endpoints', 'held', 'apis', 'backend', 'conditions', 'retry'],
  layout,
};

export default function NamespaceFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

export function NamespacePanel(props: PanelProps) {
  return <SheetPanel {...props} sheets={sheets} />;
}

interface Setting extends Hand, Pick<SheetInput, 'show'> {
  readonly view: NamespaceView;
}

const SECOND = 1_000_000;

/** The namespace has all of the paper until its Service has gone; then it makes room for those who are asked. */
function layout({ instant, show, lang, isNarrow }: SheetInput): Mark[] {
  const view = instant.objects.get('namespace');
  if (view?.kind !== 'namespace') return [];
  const paper = isNarrow ? NARROW : WIDE;
  // Air under the sentence, unless narrow paper is full.
  const top = isNarrow && view.cause !== 'gone' ? 0 : 20;
  const [width, height] = [paper.width, paper.height - top];
  const [type, small] = isNarrow ? [14, 12] : [22, 18];
  const setting = { view, show, say: texts[lang], type, small, isNarrow };
  const service = show.has('service') ? view.service : null;
  const isAsking = show.has('apis') && view.cause !== 'active' && service === null;
  const frame = !isAsking
    ? area(0, 0, width, height)
    : isNarrow
      ? area(0, 0, width, view.silent.length > 0 || view.cause === 'gone' ? 140 : 200)
      : area(0, 0, 460, height);
  const [pad, head] = isNarrow ? [8, 32] : [28, 64];
  const inside = area(pad, head, frame.width - 2 * pad, frame.height - head - pad / 2);
  const strip = isNarrow ? 38 : 12;
  return [
    ...folder(setting, frame, inside, isAsking),
    ...(isAsking ? within('apis', questions(setting, frame)) : []),
    ...(service
      ? layoutService(
          service,
          { ...inside, y: head + strip, height: inside.height - strip },
          setting,
        )
      : []),
    ...(service || view.cause === 'active'
      ? belongings(setting, inside, service === null)
      : within('account', remains(setting, inside, isAsking))),
  ].map((mark) => ({ ...mark, y: mark.y + top }));
}

function ageOf({ view: { now, deletedAt }, say }: Setting): string {
  return say.seconds(Math.floor((now - (deletedAt ?? now)) / SECOND));
}

function folder(
  { view, say, type }: Setting,
  frame: Area,
  inside: Area,
  isAsking: boolean,
): Mark[] {
  const [isGone, isGoing] = [view.cause === 'gone', view.deletedAt !== null];
  // A click does not give the answer away.
  const why = isGoing && !isAsking ? say.terminating : say.stay(view);
  return [
    {
      ...sheet(view.id, isGone ? 'vacant' : 'leaf', frame, why, []),
      words: [
        word(
          `${say.namespace} ${view.name}`,
          inside.x,
          inside.y / 2,
          type,
          isGone ? 'quiet' : 'strong',
        ),
        word(
          isGone ? '' : isGoing ? 'Terminating' : 'Active',
          inside.x + inside.width,
          inside.y / 2,
          type,
          `right mono ${isGoing ? 'strong no' : 'quiet'}`,
        ),
      ],
    },
    ...(isGone ? [] : [line('rule', area(0, inside.y, frame.width, 0))]),
  ];
}

/** The account is large while it is alone. */
function belongings(
  { view, say, type, small, isNarrow }: Setting,
  inside: Area,
  isAlone: boolean,
): Mark[] {
  const held = view.held.find(({ finalizers }) => finalizers.length > 0);
  const corner = isNarrow ? area(inside.x, inside.y + 6, 166, 26) : area(inside.x, 338, 299, 42);
  const [width, height] = isNarrow ? [300, 140] : [540, 220];
  const account = isAlone
    ? sheet(
        'account',
        'leaf kept',
        area(
          inside.x + (inside.width - width) / 2,
          inside.y + (inside.height - height) / 2,
          width,
          height,
        ),
        say.accountWhy,
        [
          [say.account, type, 'middle'],
          ['default', 2 * small, 'middle mono strong own'],
          [say.accountIs, type, 'middle'],
          ['', small, ''],
          [say.accountBy, small, 'middle quiet'],
        ],
      )
    : {
        ...sheet('account', 'leaf', corner, say.accountWhy, [
          [say.account, small, 'quiet', 'default', 'mono'],
        ]),
        key: 'small account',
      };
  return [
    ...within('account', view.hasAccount ? [account] : []),
    ...within(
      'held',
      held
        ? [
            sheet(
              `early ${held.id}`,
              'leaf kept',
              { ...corner, x: inside.x + inside.width - corner.width },
              say.heldWhy,
              [[held.type, small, 'quiet', held.name.slice(0, 10), 'mono']],
            ),
          ]
        : [],
    ),
  ];
}

/** In a deleted one: what is held and what the controller has written, or else only the time that passes. */
function remains(setting: Setting, inside: Area, isAsking: boolean): Mark[] {
  const { view, show, say, type, small, isNarrow } = setting;
  const big = isNarrow ? 32 : 64;
  if (view.cause === 'gone')
    return [
      sheet('gone', 'plain', inside, say.stay(view), [[say.gone, big * 0.75, 'middle quiet']]),
    ];
  const size = isNarrow ? 12 : 17;
  const gap = isNarrow ? 4 : 16;
  const marks: Mark[] = [];
  let y = inside.y + gap;
  function add(key: string, look: string, why: string, lines: Line[]): void {
    const height = heightOf(lines) + (look === 'plain' ? 0 : gap);
    if (y + height > inside.y + inside.height + 4) return;
    marks.push(sheet(key, look, { ...inside, y, height }, why, lines));
    y += height + gap;
  }
  const [held] = show.has('held') ? view.held : [];
  if (held?.finalizers.length)
    add(held.id, 'leaf kept', say.heldWhy, [
      [`${held.type} ${held.name}`, type, 'strong'],
      [`${say.finalizer} ${held.finalizers.join(', ')}`, small, 'own'],
    ]);
  for (const { reason, message } of show.has('conditions') ? view.conditions : [])
    add(reason, 'plain', say.conditionWhy(view.name), [
      [`${say.condition}: ${reason}`, small, 'strong no'],
      ...wrapped(message, size, inside.width, 'mono').map((text): Line => [text, size, 'mono']),
    ]);
  const rest = { ...inside, y, height: inside.y + inside.height - y };
  const clock: Line[] = [
    [ageOf(setting), big, 'middle strong'],
    [say.since, type, 'middle quiet'],
  ];
  if (rest.height >= heightOf(clock))
    marks.push(
      sheet(
        'clock',
        'plain',
        area(
          rest.x + rest.width / 2 - 120,
          y + (rest.height - heightOf(clock)) / 2,
          240,
          heightOf(clock),
        ),
        isAsking ? say.stay(view) : say.terminating,
        clock,
      ),
    );
  return marks;
}

/** Three APIs that a student knows, the others together, and the first that is silent. */
function questions({ view, show, say, type, small, isNarrow }: Setting, frame: Area): Mark[] {
  const known = Object.entries(say.holds);
  const others = view.apis.filter(({ group }) => !(group in say.holds));
  const answers = [
    ...known.map(([group, holds]) => ({
      title: `${group}: ${holds}`,
      apis: view.apis.filter((one) => one.group === group),
    })),
    { title: say.others(others.length), apis: others },
  ];
  const [silent] = view.silent;
  const asker = isNarrow ? area(0, frame.height + 4, frame.width, 24) : area(490, 85, 180, 130);
  const row = (i: number) =>
    isNarrow ? area(18, asker.y + 27 + 26 * i, 340, 23) : area(730, 62 * i, 370, 52);
  const wait =
    show.has('retry') && view.retryAt !== null
      ? say.retry(Math.ceil((view.retryAt - view.now) / SECOND))
      : '';
  function asked(i: number, answer: Mark, look = ''): Mark[] {
    const way = tie(`asks ${i}`, isNarrow ? { ...row(i), x: 6, width: 0 } : asker, row(i), look);
    return [way, answer].map((one) => ({ ...one, span: [0.5 + 0.08 * i, 0.68 + 0.08 * i] }));
  }
  const marks = [
    isNarrow
      ? line('trunk', area(6, asker.y + 24, 0, 14.5 + 26 * (silent ? 4 : 3)))
      : tie('tends', { ...asker, x: frame.width, width: 0 }, asker),
    sheet(
      'controller',
      'working',
      asker,
      say.asking,
      isNarrow
        ? [[say.controller, small, 'strong', wait || say.asks]]
        : [
            ...say.controller.split(' ').map((text): Line => [text, type, 'middle strong']),
            ['', 6, ''],
            [wait || say.asks, small, 'middle'],
          ],
    ),
    ...answers.flatMap(({ title, apis }, i) => {
      const left = apis.reduce((sum, one) => sum + one.left, 0);
      const why = say.answered(apis.map(({ group }) => group).join(', '), left);
      return asked(
        i,
        sheet(`api ${i}`, left > 0 ? 'leaf denied' : 'leaf', row(i), why, [
          [title, small + 1, '', say.answer(left), left > 0 ? 'strong no' : 'own'],
        ]),
      );
    }),
  ];
  if (silent === undefined) return marks;
  const at = row(answers.length);
  marks.push(
    ...asked(
      answers.length,
      sheet('silent', 'vacant denied', at, `APIService ${silent.name}, ${silent.message}`, [
        [silent.group, small + 1, 'mono strong', say.silence, 'strong no'],
      ]),
      'waiting',
    ),
  );
  const { service } = silent;
  if (service === null) return marks;
  const stem = area(at.x + at.width / 2, at.y + at.height, 0, isNarrow ? 10 : 22);
  const title = `${say.service} ${service.name}`;
  const state = service.total === 0 ? say.none : say.share(service.ready, service.total);
  return marks.concat(
    within('backend', [
      line('stem', stem),
      sheet(
        service.id,
        'leaf',
        { ...at, y: stem.y + stem.height, height: isNarrow ? 26 : 78 },
        say.verdict(service),
        isNarrow
          ? [[title, small + 1, '', state, 'no']]
          : [
              [title, type, 'strong'],
              [service.total === 0 ? say.noPod : '', small, 'quiet', state, 'no'],
            ],
      ),
    ]),
  );
}
