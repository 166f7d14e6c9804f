import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { explain } from '../../../../src/index.ts'
import { withoutCacheCalls } from '../../../../src/protocols/spark/config.ts'
import {
  applyRandomFaults,
  changeLesson,
  dropInLesson,
  findFlawsOfExplanation,
  findUnsupportedClaims,
  randomFaults,
} from '../../../support/changedRuns.ts'
import { publicScenario, publicScenarioNames } from '../../../support/scenarios.ts'

test('a lost cached partition is recomputed from the lineage', { tags: ['slow'] }, () => {
  const { conclusion } = changeLesson('spark-lazy', { actions: [{ do: 'crash', node: 'E2', at_step: 14 }] })
  expect(conclusion).toMatch(/4.3 s instead of 1.6 s.*E2 crashed.*E1 recomputed the cached partition 1 .* lineage/)
})

test('without cache(), the second action reads the file again', { tags: ['slow'] }, () => {
  const program = withoutCacheCalls(publicScenario('spark-lazy').config.program)
  const { conclusion } = changeLesson('spark-lazy', { config: { program } })
  expect(conclusion).toMatch(
    /^The last action collect\(\) returns 3 records\. Spark read the file again and ran 3 tasks that recomputed the RDD “causes”\.$/,
  )
})

test.each(['crash', 'fail'])(
  'a lesson without key steps explains its action “%s”',
  { tags: ['slow'] },
  async (verb) => {
    const { beats: _, ...lesson } = JSON.parse(readFileSync('public/scenarios/spark-recovery.json', 'utf8'))
    lesson.actions[1].do = verb
    const { conclusion } = await explain(JSON.stringify(lesson))
    expect(conclusion).toMatch(/E2 crashed.*recomputed 1 cached partition and 2 shuffle files from the lineage/)
  },
)

test('a program without an action runs no task', () => {
  expect(changeLesson('spark-lazy', { config: { program: "sc.textFile('log.txt', 3)" } }).kind).toBe('noAction')
})

test.each(publicScenarioNames.filter((name) => name.startsWith('spark-')))(
  '%s has a well-formed explanation',
  { tags: ['slow'] },
  (name) => expect(findFlawsOfExplanation(changeLesson(name))).toEqual([]),
)

test('the conclusion of a randomly changed program agrees with its result', { tags: ['slow'] }, async () => {
  const names = fc.constantFrom('spark-lazy', 'spark-reduce-by-key', 'spark-recovery')
  await fc.assert(
    fc.property(names, fc.integer({ min: 2, max: 4 }), randomFaults, (name, executors, faults) => {
      const changed = applyRandomFaults(name, faults, { config: { executors } })
      const { kind, conclusion, result, run } = changed
      expect(findFlawsOfExplanation(changed)).toEqual([])
      expect(findUnsupportedClaims(changed)).toEqual([])
      expect(kind === 'programDone' || kind === 'noEffect').toBe(result.status === 'done')
      expect(kind === 'programFailed').toBe(result.status === 'failed')
      for (const [, node] of conclusion.matchAll(/(E\d|driver) crashed/g))
        expect(run.scenario.actions).toContainEqual(expect.objectContaining({ do: 'crash', node }))
      if (conclusion.includes('from the lineage')) expect(result.bytes_recomputed).toBeGreaterThan(0)
    }),
    { numRuns: 40 },
  )
})

test('the key steps tell what the driver believes about a lost shuffle file, and its recomputation', () => {
  const { steps } = changeLesson('spark-reduce-by-key').run.recording
  const written = steps.find(({ node, facts }) => node === 'E1' && facts.some(({ kind }) => kind === 'taskComputed'))
  const { keySteps } = changeLesson('spark-reduce-by-key', {
    actions: [{ do: 'crash', node: 'E1', at_step: written.index }],
  })
  const headlineOf = (label) => keySteps.find((step) => step.label === label).headline
  expect(headlineOf('Stage 0 ends')).toMatch(
    /every task has reported.*does not know yet that E1 crashed and lost 1 shuffle file/,
  )
  expect(headlineOf('E1 marked lost')).toMatch(/cannot fetch its input from E1.*and with it 1 shuffle file\.$/)
  expect(headlineOf('Stage rerun')).toMatch(
    /E2 has recomputed the missing shuffle file of partition 0 from the lineage\.$/,
  )
})

test('a key step shows that a dropped report is repeated before its stage ends', () => {
  const { keySteps } = dropInLesson('spark-reduce-by-key', ({ message }) => message.kind === 'taskFinished')
  expect(keySteps.map(({ label }) => label).join()).toContain('Message lost,Repeated,Stage 0 ends')
})
