// Settings shows some of these fields, so this file imports no parser.
import type { ProblemField, ProblemFieldTexts } from '../definition.ts'

export const TYPED_JOB_LIMITS = { splits: 8, charactersPerSplit: 300, reducers: 6, charactersPerKey: 16 } as const

export const usesKeyRanges = ({ partitioner }: ProblemFieldTexts): boolean => partitioner === 'firstLetter'

export const JOB_FIELDS = {
  maps: { label: `Splits (one per line, up to ${TYPED_JOB_LIMITS.splits})`, width: 340, lines: 3 },
  reducers: { label: 'Reducers', range: { min: 1, max: TYPED_JOB_LIMITS.reducers } },
  combiner: { label: 'Combiner', options: { off: 'Off', on: 'On' } },
  partitioner: {
    label: 'Partition by',
    options: { firstLetter: 'First letter', hash: 'Java String hash', text: 'Hadoop Text hash' },
    advancedOptions: ['text'],
  },
  boundaries: {
    label: 'Range boundaries (optional), such as k',
    width: 260,
    isAdvanced: true,
    isHidden: (texts: ProblemFieldTexts) => !usesKeyRanges(texts),
  },
  words: {
    label: 'Read each split as',
    options: {
      plain: 'words, ignoring case and punctuation',
      asTheyStand: 'words, keeping case and punctuation',
      pairs: 'pairs such as (a, 1), or ASCII words',
    },
    fallback: 'pairs',
    isAdvanced: true,
  },
} satisfies Record<string, ProblemField>
