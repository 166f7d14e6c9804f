import { expect, test } from 'vitest'
import { computeOwnValuesResults, loadOwnValuesForm } from '../../../src/problems/ownValuesForm.ts'
import { findOwnValuesPage } from '../../../src/problems/ownValuesPages.ts'
import { quorumSystem } from '../../../src/problems/quorum/quorumSystem.ts'
import { quorumSystemOf } from '../../support/quorumSystem.ts'
import { publicScenario, read } from '../../support/scenarios.ts'

const form = await loadOwnValuesForm(findOwnValuesPage('quorum/exercise'))

const blocked = (reads: number, writes: number) => ({
  blockedReads_percent: expect.closeTo(reads, 9),
  blockedWrites_percent: expect.closeTo(writes, 9),
})

// Version 1.1 gave these results.
test.each([
  ['', { legalPairs: 12, w: 3, r: 3 }],
  ['n=8&rule=readWrite', { legalPairs: 36, w: 5, r: 5 }],
  ['votes=3+1', { legalPairs: 22, w: 4, r: 4 }],
  ['n=2&votes=0+0+1', { legalPairs: 2, w: 2, r: 2 }],
  ['n=3&votes=2,1,1,4&w=9&r=1&rule=both&p=0.02', { legalPairs: 7, w: 4, r: 1 }],
  ['question=pairs&n=3&rule=both&w=5&r=4&p=0.02', { legalPairs: 5, w: 3, r: 3 }],
  ['question=availability', { ...blocked(0.00776192, 0.00776192), w: 3, r: 3 }],
  ['question=availability&n=4&votes=3+1+1+1&r=3', { ...blocked(0.117616, 2.000784), w: 4, r: 3 }],
  ['question=availability&n=3&w=7&p=10%25', { ...blocked(2.8, 27.1), w: 3, r: 2 }],
  ['question=availability&n=3&votes=2+1+1&rule=both&w=5&r=4&p=0.02', { ...blocked(5.8808, 5.8808), w: 4, r: 4 }],
  ['question=requests', { successfulRequests: 3, staleReads: 1 }],
  ['question=requests&n=3&w=1&r=1&requests=put+a+to+N1%0Aget+from+N2', { successfulRequests: 2, staleReads: 1 }],
])('the stored state "%s" keeps its results', (urlState, results) => {
  expect(computeOwnValuesResults(form, urlState)).toEqual(results)
})

test.each(Object.keys(form.page.questions))('a link to the question %s keeps values that do not fit', (question) => {
  const typed = { n: '3', votes: '2 1', w: '9', r: '1' }
  expect(form.codec.read(form.codec.format({ question, typed, isTrying: false })).typed).toMatchObject(typed)
})

test.each(['quorum-build', 'quorum-put-k14', 'quorum-stale-read', 'quorum-sloppy', 'quorum-leader-kept'])(
  '%s is valid with another system, and has that system',
  (name) => {
    let scenario = publicScenario(name)
    for (const texts of [
      { n: '7', votes: '', w: '5', r: '3' },
      { n: '2', votes: '3, 1', w: '4', r: '1' },
      { n: '4', votes: '', w: '2', r: '4' },
    ]) {
      scenario = read(quorumSystem.applyToScenario(scenario, quorumSystemOf(String(new URLSearchParams(texts)))))
      expect(quorumSystem.readScenario(scenario)).toEqual(texts)
    }
  },
)
