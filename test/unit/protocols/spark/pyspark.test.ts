// Compares the lab with real Spark. test/pyspark/record.py explains how the expected values were recorded, and how to
// record them again. Never edit recorded.json by hand.
import { createHash } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { loadNarratedSparkProtocol } from '../../../../src/narration/spark/protocol.ts'
import { sparkDriverOf } from '../../../../src/protocols/spark/state.ts'
import { readPage, samplesOf, sectionOf } from '../../../docs/support/pages.ts'
import real from '../../../pyspark/recorded.json' with { type: 'json' }
import { publicScenario, publicScenarioNames, read, recorded } from '../../../support/scenarios.ts'

const sparkProtocol = await loadNarratedSparkProtocol()

/** The same hash as in record.py. */
const fingerprintOf = (...texts: string[]) =>
  createHash('sha256')
    .update(texts.map((text) => text.trim()).join('\n'))
    .digest('hex')
    .slice(0, 16)

/** Spark defines neither the order of records after a shuffle, nor the order in which it adds fractions. */
function normalize(value: unknown): unknown {
  const round = (_: string, item: unknown) => (typeof item === 'number' ? Number(item.toFixed(12)) : item)
  return Array.isArray(value) ? value.map((record) => JSON.stringify(record, round)).sort() : value
}

/** Returns, for each action, the number of stages that were not skipped and the number of their tasks. */
function workByAction(scenario: Scenario): { stages: number; tasks: number }[] {
  const recording = recorded(sparkProtocol, scenario)
  const launches = recording.messages.flatMap(({ message }) => (message.kind === 'launchTask' ? [message.task] : []))
  return sparkDriverOf(recording.frame(recording.length)).results.map((_, action) => {
    const tasks = launches.filter(({ results }) => results.length === action)
    return { stages: new Set(tasks.map(({ stage }) => stage)).size, tasks: new Set(tasks.map(({ id }) => id)).size }
  })
}

function expectSameAsSpark(scenario: Scenario, { actions, scala = actions }): void {
  const { results } = simulate(sparkProtocol, scenario)
  expect(results.map(normalize)).toEqual(actions.map(({ value }) => normalize(value)))

  // Spark's local mode has no executors that could crash.
  const withoutFaults = { ...scenario, actions: scenario.actions.filter((action) => action.do === 'submit') }
  expect(workByAction(withoutFaults)).toEqual(scala.map(({ stages, tasks }) => ({ stages, tasks })))
  const stagesThatRan = simulate(sparkProtocol, withoutFaults).stages.filter(({ status }) => status !== 'skipped')
  expect(stagesThatRan).toHaveLength(scala.reduce((sum, { stages }) => sum + stages, 0))
}

describe.each(publicScenarioNames.filter((name) => name.startsWith('spark-')))('the lesson %s', (name) => {
  test('has the program, the Python code and the input that were recorded', () => {
    const { program, input } = publicScenario(name).config
    const python = samplesOf(readPage('test/pyspark/lessons.md')).find(
      ({ attributes }) => attributes.title === `${name}.py`,
    )
    const fingerprint = fingerprintOf(program, python?.text ?? '', ...input.files.map(({ text }) => text))
    expect(fingerprint, 'Run test/pyspark/record.py again').toBe(real.lessons[name]?.fingerprint)
  })

  test('has the results, stages and tasks of PySpark', { tags: name.includes('pagerank') ? ['slow'] : [] }, () => {
    expectSameAsSpark(publicScenario(name), real.lessons[name])
  })
})

describe('special cases', () => {
  const page = readPage('test/pyspark/programs.md')

  test('every program was recorded', () => {
    expect([...page.text.matchAll(/^## (.*)/gm)].map(([, title]) => title)).toEqual(Object.keys(real.cases))
  })

  test.for(Object.entries(real.cases))('%s', { tags: ['slow'] }, ([title, expected]) => {
    const [program, python, scala = ''] = samplesOf(sectionOf(page, title)).map(({ text }) => text)
    expect(fingerprintOf(program, python, scala), 'Run test/pyspark/record.py again').toBe(expected.fingerprint)
    const config = { executors: 2, program }
    expectSameAsSpark(
      read({ schema: 'clusterscope/1', lab: 'spark', title, config, actions: [{ do: 'submit' }] }),
      expected,
    )
  })
})

// The graph and the formula are those of Spark's example SparkPageRank.scala, with data/mllib/pagerank_data.txt: page 1
// links to pages 2, 3 and 4, and each of them links back. Ranks start at 1 and become 0.15 + 0.85 × contributions.
test('PageRank has the ranks of Spark’s own example, to 12 decimal places', () => {
  const ranks = Object.fromEntries(simulate(sparkProtocol, publicScenario('spark-pagerank')).results[0])
  const other = expect.closeTo(0.7539975652935547, 12)
  expect(ranks).toEqual({ 1: expect.closeTo(1.7380073041193354, 12), 2: other, 3: other, 4: other })
})
