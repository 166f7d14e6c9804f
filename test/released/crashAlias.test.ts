import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { check, explain, run } from '../../src/index.ts'
import { readHandIn } from '../../src/loading/readHandIn.ts'
import { parseLectureFile } from '../../src/loading/readLecture.ts'
import { readScenario } from '../../src/loading/readScenario.ts'
import { parseBranchDefinitionsInLink } from '../../src/store/url/branchValidation.ts'
import { folder } from './support.ts'

const CRASH = /"do":\s*"(?:crash|fail)"/g
const withVerb = (text: string, verb: string) => text.replace(CRASH, `"do": "${verb}"`)

const scenarios = [new URL('../../public/scenarios/', import.meta.url), folder]
  .flatMap((url) =>
    readdirSync(url)
      .filter((name) => name.endsWith('.json') && !name.endsWith('.expected.json'))
      .map((name) => [name, readFileSync(new URL(name, url), 'utf8')]),
  )
  .filter(([, text]) => text.match(CRASH))

test('the scenarios with a crash are found', () => {
  expect(scenarios.length).toBeGreaterThan(40)
})

test('every scenario with a crash is read as the same value with "fail"', { tags: ['slow'] }, async () => {
  for (const [name, text] of scenarios) {
    const read = await readScenario(withVerb(text, 'fail'))
    expect(read.ok, name).toBe(true)
    expect(read, name).toEqual(await readScenario(withVerb(text, 'crash')))
  }
})

/** Most released files repeat the run of another file. */
const distinctRuns = Object.values(
  Object.fromEntries(
    scenarios.map(([name, text]) => {
      const { config, actions, seed, network, without, instead } = JSON.parse(withVerb(text, 'crash'))
      const unlabeled = actions.map(({ mark: _mark, mark_id: _markId, ...action }) => action)
      return [JSON.stringify([config, unlabeled, seed, network, without, instead]), [name, text]]
    }),
  ),
)

test.each(distinctRuns)('%s has the same explanation and verdicts with "fail"', { tags: ['slow'] }, async (_, text) => {
  const { lab, config } = JSON.parse(text)
  async function evaluate(written: string) {
    const { properties, steps } = await run(written)
    // The search of a user's protocol continues with random runs, which take seconds.
    const isSearchQuick = steps < 100 && lab !== 'custom' && (config.nodes?.count ?? 0) < 100
    const verdict = isSearchQuick && (await check(written, { states: 20 })).summary
    return { properties, verdict, explanation: await explain(written) }
  }
  expect(await evaluate(withVerb(text, 'fail'))).toEqual(await evaluate(withVerb(text, 'crash')))
})

test('every list of actions in a scenario accepts "fail"', async () => {
  const [, text] = scenarios.find(([name]) => name === 'chord-successor-lists.json')
  const lists = (verb: string) => ({
    may: [{ do: verb, node: 20 }],
    solution: [{ do: verb, node: 20, at_step: 0 }],
    allowed: [{ do: verb, times: 1 }],
  })
  const read = await readScenario(JSON.stringify({ ...JSON.parse(text), ...lists('fail') }))
  expect(read).toMatchObject({ ok: true, scenario: lists('crash') })
})

test('the tasks of a lecture accept "fail"', () => {
  const sections = (verb: string) => {
    const goals = [{ says: 'Node 20 is down.', check: [{ path: 'nodes.20.alive', equals: false }] }]
    const task = { goals, allowed: [{ do: verb, times: 1 }], solution: { actions: [{ do: verb, node: 20 }] } }
    const beats = [{ at: 'start', claim: 'Crash node 20.', task }]
    return [{ title: 'Chord', stops: [{ title: 'Crash', scenario: 'chord-join-50', beats }] }]
  }
  const parse = (verb: string) =>
    parseLectureFile(JSON.stringify({ schema: 'clusterscope-lecture/1', title: 'Chord', sections: sections(verb) }))
  expect(parse('fail')).toMatchObject({ ok: true })
  expect(parse('fail')).toEqual(parse('crash'))
})

test('the branches of a link and the moves of a hand-in accept "fail"', () => {
  const [old, current] = ['fail', 'crash'].map((verb) => ({ do: verb, node: 20, at_step: 3 }))
  expect(parseBranchDefinitionsInLink([{ parent: 0, action: old, later: [old] }])).toEqual([
    { parent: 0, action: current, later: [current] },
  ])
  const answers = { task: { moves: [old] }, question: { choice: 'fail' } }
  const read = readHandIn(JSON.stringify({ schema: 'clusterscope-handin/1', assignment: 'a', student: 's1', answers }))
  expect(read.handIn.answers).toEqual({ task: { moves: [current] }, question: { choice: 'fail' } })
})
