/** English and Korean texts for the list of stories and examples. */

export const storyListTexts = {
  en: {
    examples: 'Examples',
    examplesAre: 'Clusters to explore, without a lesson',
    pending:
      'Paste a real cluster’s events, or drop its objects, and see what rules out each node.',
    stories: 'Stories',
    storiesAre: 'Each plays its answer. You can take over at any moment.',
  },
  ko: {
    examples: '예제',
    examplesAre: '레슨 없이 둘러보는 클러스터',
    pending: '실제 클러스터의 이벤트나 오브젝트를 넣으면 노드마다 제외된 이유를 보여 줘요.',
    stories: '이야기',
    storiesAre: '질문을 고르면 답을 재생해요. 도중에 직접 해 볼 수도 있어요.',
  },
};
