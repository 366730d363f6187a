/** Says in plain words what a message of the YAML parser or the API server means. */

import type { Lang, LocalizedText } from '../../../i18n/text';

/** The first pattern that matches counts. `$1` is its first group. */
const EXPLANATIONS: readonly (readonly [pattern: RegExp, text: LocalizedText])[] = [
  [
    /indented with a tab|found a tab/,
    {
      en: 'This line is indented with a tab. YAML allows only spaces.',
      ko: '이 줄은 탭으로 들여썼어요. YAML에서는 공백만 쓸 수 있어요.',
    },
  ],
  [
    /(\S+) is an HTML entity/,
    {
      en: '$1 comes from a web page. Replace it with its character.',
      ko: '웹 페이지의 HTML 엔티티($1)가 섞여 있어요. 원래 문자로 바꿔 주세요.',
    },
  ],
  [
    /curly.*yaml: /,
    {
      en: 'This line has curly quotes. Replace them with straight ones.',
      ko: '이 줄에 둥근 따옴표가 있어요. 곧은 따옴표로 바꿔 주세요.',
    },
  ],
  [
    /mapping values are not allowed/,
    {
      en: 'A key cannot start here. Indent this line like its neighbors, and check that the line above has a colon and a space. A value that contains ": " needs quotes.',
      ko: '여기서는 키를 시작할 수 없어요. 들여쓰기를 이웃한 줄에 맞추고, 윗줄에 콜론과 공백이 있는지 확인해 주세요. ": "가 들어간 값은 따옴표로 감싸야 해요.',
    },
  ],
  [
    /could not find expected ':'/,
    {
      en: 'This line is neither "key: value" nor "- item". A colon or a dash is missing, or the space after it.',
      ko: '이 줄은 "키: 값"도 "- 항목"도 아니에요. 콜론이나 대시, 또는 그 뒤의 공백이 빠졌어요.',
    },
  ],
  [
    /did not find expected key/,
    {
      en: 'This line does not line up with the lines above. Keys of one level start in the same column, and so do the dashes of one list.',
      ko: '이 줄의 들여쓰기가 윗줄들과 맞지 않아요. 같은 수준의 키끼리, 같은 목록의 대시끼리 같은 열에서 시작해야 해요.',
    },
  ],
  [
    /expected '-' indicator/,
    {
      en: 'This line is inside a list. Start a new item with "- ", or line it up with the first key of the item above.',
      ko: '이 줄은 목록 안에 있어요. "- "로 새 항목을 시작하거나 위 항목의 첫 키에 들여쓰기를 맞춰 주세요.',
    },
  ],
  [
    /block sequence entries/,
    {
      en: 'A list starts on the line below its key. Move the dash there.',
      ko: '목록은 키의 다음 줄에서 시작해요. 대시를 다음 줄로 옮겨 주세요.',
    },
  ],
  [
    /expected ',' or|expected node content/,
    {
      en: 'A bracket on this line or above is not closed, or a comma is missing.',
      ko: '이 줄이나 위쪽에서 괄호를 닫지 않았거나 쉼표가 빠졌어요.',
    },
  ],
  [
    /unexpected end of stream/,
    {
      en: 'A quote on this line or above is not closed.',
      ko: '이 줄이나 위쪽에서 따옴표를 닫지 않았어요.',
    },
  ],
  [
    /cannot start any token|unknown anchor|alphabetic or numeric|unknown escape|hexdecimal/,
    {
      en: 'This value has a character with a special meaning in YAML. Put the value in single quotes.',
      ko: '이 값에 YAML의 특수 문자가 있어요. 값을 작은따옴표로 감싸 주세요.',
    },
  ],
  [
    /must be a mapping|(?:apiVersion|kind) not set|'Kind' is missing/,
    {
      en: 'An object starts with apiVersion, kind and metadata, each as "key: value" without indentation.',
      ko: '오브젝트는 apiVersion, kind, metadata로 시작해요. 들여쓰기 없이 "키: 값" 형식으로 적어 주세요.',
    },
  ],
  [
    /unknown field|field not declared in schema/,
    {
      en: 'There is no such field at this level. Check its spelling and its indentation.',
      ko: '이 수준에는 이런 필드가 없어요. 철자와 들여쓰기를 확인해 주세요.',
    },
  ],
  [
    /cannot unmarshal .* of type \[\]/,
    {
      en: 'This field is a list. Start each item on its own line with "- ".',
      ko: '이 필드는 목록이에요. 항목마다 새 줄에서 "- "로 시작해 주세요.',
    },
  ],
  [
    /cannot unmarshal array/,
    {
      en: 'This field is not a list. Remove the dashes or brackets.',
      ko: '이 필드는 목록이 아니에요. 대시나 대괄호를 지워 주세요.',
    },
  ],
  [
    /cannot unmarshal .* of type string/,
    {
      en: 'This value must be text. Put it in quotes.',
      ko: '이 값은 문자열이어야 해요. 따옴표로 감싸 주세요.',
    },
  ],
  [
    /cannot unmarshal .* of type int/,
    {
      en: 'This value must be a whole number, without quotes.',
      ko: '이 값은 따옴표 없는 정수여야 해요.',
    },
  ],
  [
    /cannot unmarshal .* of type bool/,
    {
      en: 'This value must be true or false, without quotes.',
      ko: '이 값은 따옴표 없는 true 또는 false여야 해요.',
    },
  ],
  [
    /cannot unmarshal/,
    {
      en: 'This field holds "key: value" pairs. Indent them below it, with a space after each colon.',
      ko: '이 필드에는 "키: 값" 쌍이 들어가요. 아래 줄에 들여쓰고 콜론 뒤에 공백을 넣어 주세요.',
    },
  ],
  [
    /no matches for kind/,
    {
      en: 'This apiVersion has no such kind. kubectl api-resources lists the pairs that exist.',
      ko: '이 apiVersion에는 이런 kind가 없어요. kubectl api-resources로 올바른 조합을 확인해 주세요.',
    },
  ],
  [
    /`selector` does not match/,
    {
      en: 'The pod template must have every label that the selector lists.',
      ko: '셀렉터에 적은 레이블이 파드 템플릿에 모두 있어야 해요.',
    },
  ],
  [
    /field is immutable|updates may not change/,
    {
      en: 'This field cannot change on an existing object. Delete the object and create it again.',
      ko: '이미 만든 오브젝트에서는 이 필드를 바꿀 수 없어요. 삭제한 뒤 다시 만들어 주세요.',
    },
  ],
  [
    /metadata\.annotations: Too long/,
    {
      en: 'Annotations hold 256 KiB, and kubectl apply copies the whole object into one. Use kubectl create or kubectl apply --server-side.',
      ko: '어노테이션은 256 KiB까지인데 kubectl apply는 오브젝트 전체를 어노테이션에 복사해요. kubectl create나 kubectl apply --server-side를 써 주세요.',
    },
  ],
  [
    /quantities must match/,
    {
      en: 'A quantity has a wrong unit. Write CPU like 500m, and memory like 128Mi.',
      ko: '수량의 단위가 잘못됐어요. CPU는 500m, 메모리는 128Mi처럼 적어 주세요.',
    },
  ],
  [
    /(\w+): Required value/,
    {
      en: 'The field $1 is missing here, or is indented to another level.',
      ko: '여기에 $1 필드가 없거나 들여쓰기가 잘못됐어요.',
    },
  ],
];

/** Returns '' for a message that explains itself. `hint` is the YAML reader's. */
export function explainMistake(
  { message, hint = '' }: { readonly message: string; readonly hint?: string },
  lang: Lang,
): string {
  for (const [pattern, text] of EXPLANATIONS) {
    const match = pattern.exec(`${hint} ${message.slice(0, 2_000)}`);
    if (match !== null) return text[lang].replace('$1', () => match[1] ?? '');
  }
  return '';
}
