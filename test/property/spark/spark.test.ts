/** @module-tag slow */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { loadNarratedSparkProtocol } from '../../../src/narration/spark/protocol.ts'
import { recorded } from '../../support/scenarios.ts'
import { describeFailure, type Law } from '../laws.ts'
import { sparkLaws, sparkRunsWithCrashes } from './laws.ts'
import { findRepeatedWork } from './recomputation.ts'

const sparkProtocol = await loadNarratedSparkProtocol()

async function expectHolds(law: Law, runs: number): Promise<void> {
  const failure = await law.check(runs)
  expect(failure && describeFailure(failure)).toBeUndefined()
}

// There is no timeout, so a slow machine tries the same inputs.
for (const law of sparkLaws) test(law.title, { timeout: 0 }, () => expectHolds(law, law.runs))

test('the random runs use every operation, and their crashes destroy needed data', async () => {
  const scenarios = await fc.sample(sparkRunsWithCrashes, { numRuns: 100, seed: 1 })
  const programs = scenarios.map(({ config }) => config.program).join('\n')
  const operations =
    `textFile parallelize map flatMap filter mapValues keys values union distinct groupByKey reduceByKey
    join partitionBy cache collect count reduce take mapPartitions coalesce repartition sortBy sortByKey aggregateByKey
    combineByKey cogroup leftOuterJoin rightOuterJoin fullOuterJoin persist unpersist first top takeOrdered countByKey
    countByValue sum foreach saveAsTextFile broadcast`.split(/\s+/)
  expect(operations.filter((name) => !programs.includes(`.${name}(`))).toEqual([])

  const repeated = scenarios.map((scenario) => findRepeatedWork(recorded(sparkProtocol, scenario)))
  const runsThatRepeat = (kind: string) => repeated.filter((run) => run.some(({ data }) => data.startsWith(kind)))
  expect(runsThatRepeat('partition').length).toBeGreaterThan(10)
  expect(runsThatRepeat('file').length).toBeGreaterThan(10)
})
