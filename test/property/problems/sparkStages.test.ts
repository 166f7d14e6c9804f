import { expect, it } from 'vitest'
import { formatPromptHtml } from '../../../src/problems/export/problemHtml.ts'
import { parseStudentAnswer } from '../../../src/problems/parseEntry.ts'
import type { ProblemPartValue } from '../../../src/problems/problem.ts'
import { expectReadableTexts } from './figureChecks.ts'
import { expectHeadlinesShown } from './keyStepChecks.ts'
import { loadGenerator, testProblemType } from './support.ts'

interface Given {
  partitions: number
  program: string
}

/** Reads the text of the program line by line, and follows the partitioner with the rules of Spark's `RDD.scala`. */
function countShufflesOfRdds(program: string) {
  const partitioned = new Set<string>()
  return [...program.matchAll(/^const rdd(\d) = (\w+)\.(\w+)\((rdd\d)?/gm)].map(
    ([, number, input, operation, other]) => {
      const needsPartitioner = /ByKey|partitionBy|join/.test(operation)
      const keepsPartitioner = /filter|mapValues/.test(operation) && partitioned.has(input)
      if (needsPartitioner || keepsPartitioner) partitioned.add(`rdd${number}`)
      const shuffled = needsPartitioner ? [input, other].filter((name) => name && !partitioned.has(name)) : []
      return { number: Number(number), operation, shuffles: shuffled.length }
    },
  )
}

function solve({ partitions, program }: Given) {
  const rdds = countShufflesOfRdds(program)
  const stages = rdds.reduce((count, { shuffles }) => count + shuffles, 1)
  const wideRdds = rdds.filter(({ shuffles }) => shuffles > 0).map(({ number }) => number)
  const answer = { wideRdds, stages, tasks: stages * partitions }
  return { answer, parts: Object.values(answer) }
}

testProblemType<Given>('spark-stages', solve, (problem) => {
  expect(problem.code).toBe((problem.given as Given).program)
  expect(solve(problem.given as Given).answer.stages).toBeGreaterThan(1)
  expectHeadlinesShown(problem)
  expectReadableTexts(problem.draw(), `seed ${problem.seed}`)
  expectReadableTexts(problem.draw([]), `seed ${problem.seed}`)
  expect(JSON.stringify(problem.draw())).not.toMatch(/stage|shuffle/i)
})

it('has joins that shuffle no input, one input and both inputs', { tags: ['slow'] }, async () => {
  const generate = await loadGenerator('spark-stages')
  const rdds = Array.from({ length: 40 }, (_, seed) => countShufflesOfRdds(generate(seed).code)).flat()
  const joins = rdds.filter(({ operation }) => operation === 'join')
  expect(new Set(joins.map(({ shuffles }) => shuffles))).toEqual(new Set([0, 1, 2]))
})

it('exports the program as one code block', { tags: ['slow'] }, async () => {
  const problem = (await loadGenerator('spark-stages'))(1)
  const [before, code, after] = formatPromptHtml(problem).split(/<pre><code>|<\/code><\/pre>/)
  expect(code).toBe(problem.code.replaceAll('>', '&gt;'))
  expect(before + after).not.toContain('const')
})

it('accepts the names of RDDs, and a number with its unit', async () => {
  const { parts } = (await loadGenerator('spark-stages'))(1)
  expect(parseStudentAnswer(parts[0], 'rdd5 and RDD 2')).toEqual({ ok: true, value: [2, 5] })
  expect(parseStudentAnswer(parts[1], '3 stages')).toEqual({ ok: true, value: 3 })
})

it('gives each usual mistake its own reason', { tags: ['slow'] }, async () => {
  const generate = await loadGenerator('spark-stages')
  const diagnose = (seed: number, part: number, value: ProblemPartValue) => generate(seed).parts[part].diagnose(value)
  expect({
    'narrow join listed as wide': diagnose(1, 0, [2, 6, 7]),
    'map listed as wide': diagnose(1, 0, [2, 5, 6]),
    'overlooks that map drops the partitioner': diagnose(5, 0, [2, 5]),
    'no result stage': diagnose(1, 1, 2),
    'shuffles partitioned inputs again': diagnose(1, 1, 5),
    'one stage for each RDD': diagnose(1, 1, 7),
    'one shuffle for a wide join': diagnose(5, 1, 4),
    'tasks for each RDD': diagnose(1, 2, 14),
  }).toMatchSnapshot()
})

// Worksheets and links name a problem by its seed, so this snapshot must never change.
it.each([1, 5, 4821])('keeps the problem of seed %i', { tags: ['slow'] }, async (seed) => {
  const { given, answer } = (await loadGenerator('spark-stages'))(seed)
  expect({ given, answer }).toMatchSnapshot()
})
