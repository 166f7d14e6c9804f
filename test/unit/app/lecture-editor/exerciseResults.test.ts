import { expect, test } from 'vitest'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../../../../src/page-models/resultCalculators.ts'
import { EXERCISE_TYPES } from '../../../../src/problems/exerciseTypes.ts'
import { nameOwnValuesPage, OWN_VALUES_PAGES } from '../../../../src/problems/ownValuesPages.ts'

test('every problem type is a question of a page with own values', () => {
  const types = OWN_VALUES_PAGES.flatMap(({ questions }) => Object.values(questions))
  expect(new Set(types)).toEqual(new Set(EXERCISE_TYPES.map(({ id }) => id)))
})

test.each(OWN_VALUES_PAGES)(
  'a lecture can show every question of “$subject” with its example',
  { tags: ['slow'] },
  async (page) => {
    const computeResults = await PAGE_RESULTS_CALCULATOR_LOADERS[nameOwnValuesPage(page)]()
    for (const question of Object.keys(page.questions))
      expect(await computeResults(`question=${question}`), question).not.toEqual({})
  },
)

// The expected values were calculated by hand.
test.each([
  ['chord/exercise', 'nodes=4,20&keys=5,9,12&joins=10', { movedKeys: [5, 9], oldOwner: 20, newOwner: 10 }],
  ['chord/exercise', 'nodes=4,20&question=lookup&from=4&key=9', { owner: 20, hops: 1 }],
  ['chord/hashing-exercise', 'keys=5,31,32', { ring: { moved: 2 }, modulo: { moved: 3 } }],
  ['quorum/exercise', 'n=3', { legalPairs: 5 }],
  [
    'quorum/exercise',
    'question=availability&n=2&w=2&r=1&p=0.5',
    { blockedReads_percent: 25, blockedWrites_percent: 75 },
  ],
  ['quorum/exercise', 'question=requests&n=3', { successfulRequests: 3, staleReads: 1 }],
  ['mesos/exercise', '', { shares: [{ tasks: 3 }, { tasks: 2 }], free: { cpus: 0, mem_gb: 4 } }],
  ['mapreduce/exercise', 'splits=a+b+a%0Aa', { pairs: { emitted: 4, shuffled: 3, output: 2 } }],
  ['mapreduce/exercise', 'splits=a+b+a%0Aa', { combiner: 'on', savedPairs: 1, highestCount: 3 }],
  ['mapreduce/hdfs-exercise', 'file=300MB&block=128MB', { blockCount: 3, lastBlock_mb: 44, storage_mb: 900 }],
])('the results of %s at "%s"', async (page, urlState, expected) => {
  expect(await (await PAGE_RESULTS_CALCULATOR_LOADERS[page]())(urlState)).toMatchObject(expected)
})
