import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { describe, expect, inject, test } from 'vitest'
import { stableNamesOfSteps } from '../../../../src/engine/run/stableNamesOfSteps.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { EXAMPLE_SOURCES, readExampleSource } from '../../../../src/protocols/custom/examples.ts'
import { publicScenario, publicScenarioNames, publicText, read, recorded } from '../../../support/scenarios.ts'

/** The "Break it" exercises: the violated invariant, and the options that the search needs. */
const EXERCISES = [
  { name: 'custom-two-phase-commit', property: 'Agreement', options: ['--crashes', '1'] },
  { name: 'custom-paxos', property: 'Agreement', options: [] },
  { name: 'custom-snapshot', property: 'MoneyConserved', options: [] },
  { name: 'custom-gossip', property: 'NoLostUpdate', options: [] },
  { name: 'custom-primary-backup', property: 'UniqueTickets', options: [] },
  { name: 'custom-pregel', property: 'MessagesOnTime', options: [] },
  { name: 'custom-bigtable', property: 'WritesAreDurable', options: [] },
  { name: 'custom-yarn', property: 'WithinCapacity', options: [] },
  { name: 'custom-mpi', property: 'NoDeadlock', options: [] },
]

const manual = readFileSync('docs/example-protocols.md', 'utf8')
const statedBounds = [...manual.matchAll(/^\| `(custom-[\w-]+)` \| `(--.+)` \|$/gm)].map(([, name, options]) => ({
  name,
  options,
}))

function cli(verb, input, options = []) {
  const { status, stdout } = spawnSync(process.execPath, [inject('cli'), verb, '-', ...options], {
    input,
    encoding: 'utf8',
  })
  return { status, ...JSON.parse(stdout) }
}

test('every scenario contains the current code of its file (after a change, use "npm run examples")', () => {
  const names = publicScenarioNames.filter((name) => name.startsWith('custom-'))
  expect(Object.keys(EXAMPLE_SOURCES).toSorted()).toEqual(names.toSorted())
  for (const name of names)
    expect(JSON.parse(publicText(name)).config.source, name).toBe(readExampleSource(EXAMPLE_SOURCES[name]))
})

test('the manual states bounds for every example', () => {
  expect(statedBounds.map(({ name }) => name)).toEqual(['custom-new', ...EXERCISES.map(({ name }) => name)])
})

/** `e2e/exampleProtocols.spec.ts` follows the lessons on two-phase commit and Paxos to their bugs in a browser. */
const LESSONS_WITH_BUGS = EXERCISES.filter(({ name }) => /snapshot|gossip|primary-backup/.test(name))

test.each(LESSONS_WITH_BUGS)('the lesson $name suggests its broken variant', ({ name }) => {
  expect(JSON.parse(publicText(name)).lesson.suggestion.path).toBe(`/custom/${name}-broken`)
})

describe('the command line', { tags: ['slow'], timeout: 120_000 }, () => {
  test.each(statedBounds)('finds that $name holds with $options', ({ name, options }) => {
    const { outcome, states, warnings } = cli('check', publicText(name), options.split(' '))
    expect([outcome, warnings]).toEqual(['holds', undefined])
    expect(states).toBeGreaterThan(100)
  })

  test.each(EXERCISES)('finds and replays a counterexample after the exercise of $name', (exercise) => {
    const { name, property, options } = exercise
    // As a student does, change only the code or the network. The faults that the broken scenario scripts are no help.
    const { config, network } = publicScenario(`${name}-broken`)
    const edited = { ...JSON.parse(publicText(name)), config, network }
    const { counterexample, ...report } = cli('check', JSON.stringify(edited), options)
    expect(report).toMatchObject({ status: 1, outcome: 'violated', property })
    expect(stableNamesOfSteps(recorded(getLoadedProtocol('custom'), read(counterexample)))).toMatchSnapshot()
    expect(cli('run', JSON.stringify(counterexample)).properties[property]).toBe('violated')
  })

  test.each(LESSONS_WITH_BUGS)('finds and replays a counterexample in the broken variant of $name', (lesson) => {
    const { counterexample, ...report } = cli('check', publicText(`${lesson.name}-broken`))
    expect(report).toMatchObject({ outcome: 'violated', property: lesson.property })
    expect(cli('run', JSON.stringify(counterexample)).properties[lesson.property]).toBe('violated')
  })

  test('finds that a duplicate message breaks the starter protocol', () => {
    expect(cli('check', publicText('custom-new'), ['--duplicates', '1']).outcome).toBe('violated')
  })

  const files = new Set(Object.values(EXAMPLE_SOURCES).map(({ file }) => file))
  test.each([...files])('runs the file %s', (file) => {
    const { status, properties } = cli('run', readExampleSource({ file }))
    expect([status, ...new Set(Object.values(properties))]).toEqual([0, 'holds'])
  })
})
