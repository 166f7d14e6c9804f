import { readFileSync } from 'node:fs'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { Recorder } from '../../src/engine/record/recorder.ts'
import { loadStopScenario } from '../../src/library/loadLecture.ts'
import { loadScenarioFromText } from '../../src/library/loadScenario.ts'
import { readLecture } from '../../src/loading/readLecture.ts'
import { runsSameScenarioAsLectureStop } from '../../src/store/player/lectureKeySteps.ts'
import { upgradeKeySteps } from '../../src/upgrade/upgradeFile.ts'
import { chordScenario, publicScenario, publicScenarioNames, publicText } from '../support/scenarios.ts'
import { get, put, quorumScenario } from '../unit/protocols/quorum/support.ts'

const keySteps = (...positions: string[]) =>
  positions.map((at) => ({ at, claim: 'A claim.', check: [{ path: 'nodes.50.successor', equals: 58 }] }))
const positionsOf = ({ beats }) => beats.map(({ at }) => at)
const upgrade = async (scenario, ...positions: string[]) =>
  positionsOf(await upgradeKeySteps({ ...scenario, beats: keySteps(...positions) }))

afterEach(() => vi.restoreAllMocks())

describe('a label of the first release', () => {
  test('becomes the id of its milestone, and other names stay', async () => {
    const others = ['adopt(44, 50)', 'notify 50>58', 'end', 'no such label']
    expect(await upgrade(publicScenario('chord-join-50'), '58 adopts 50', ...others)).toEqual([
      'adopt(58, 50)',
      ...others,
    ])
  })

  test('may name a repeated mark', async () => {
    const heal = { do: 'heal', mark: 'again' }
    expect(await upgrade(chordScenario([heal, heal]), 'again', 'again (2)')).toEqual(['again', 'again #2'])
  })

  test.each([
    ['quorum', 'abcdefghijklmnopqrst', 'get returns abcdefghijklmnopqrst'],
    ['leader', 'abcdefghijklmnopqrst', 'get returns abcdefghijklmno…'],
    ['quorum', 'a>b', 'get returns a>b'],
  ])('of a get in the %s scheme is found for the value %s', async (scheme, value, label) => {
    const scenario = quorumScenario([put(value), get()], { config: { scheme } })
    expect(await upgrade(scenario, label)).toEqual([`getOk(${value})`])
  })

  const document = { ...JSON.parse(publicText('chord-join-50')), beats: keySteps('58 adopts 50') }

  test('is replaced when the command line or the library loads a file', async () => {
    expect(positionsOf(await loadScenarioFromText(JSON.stringify(document)))).toEqual(['adopt(58, 50)'])
  })

  test('is replaced in the stops of a lecture and in their own scenarios', async () => {
    const stops = [
      { title: 'Built in', scenario: 'chord-join-50', beats: document.beats },
      { title: 'Own', scenario: document },
    ]
    const file = { schema: 'clusterscope-lecture/1', title: 'Old', sections: [{ title: 'Chord', stops }] }
    const { lecture } = await readLecture(JSON.stringify(file), {
      scenarios: ['chord-join-50'],
      loadScenario: async (scenario) => (typeof scenario === 'string' ? publicScenario(scenario) : scenario),
    })
    const [builtIn, own] = lecture.sections[0].stops
    expect([builtIn, own, own.scenario].flatMap(positionsOf)).toEqual(Array(3).fill('adopt(58, 50)'))
  })
})

describe('a stop of a lecture', () => {
  const readWithStop = (stop, loadScenario) => {
    const sections = [{ title: 'Section', stops: [{ title: 'Stop', ...stop }] }]
    const file = { schema: 'clusterscope-lecture/1', title: 'Old', sections }
    return readLecture(JSON.stringify(file), { scenarios: ['chord-join-50'], loadScenario })
  }

  test('stays as written and gets a warning if its upgrade fails', async () => {
    const stop = { scenario: 'chord-join-50', beats: keySteps('58 adopts 50') }
    const { lecture, warnings } = await readWithStop(stop, () => Promise.reject(new Error('No connection.')))
    expect(positionsOf(lecture.sections[0].stops[0])).toEqual(['58 adopts 50'])
    expect(warnings).toMatchObject([{ path: 'sections[0].stops[0]', text: expect.stringContaining('No connection.') }])
  })

  const readReleased = (name: string) => JSON.parse(readFileSync(new URL(name, import.meta.url), 'utf8'))
  const wordCount = readReleased('scenarios/mapreduce-word-count.json')
  const source = readReleased('exampleProtocols.json')['gossip.js']

  test.each([
    [
      'an action of the first release',
      { ...wordCount, actions: [...wordCount.actions, { do: 'drop', message: 157, at_step: 115 }] },
    ],
    ['a released example', { schema: 'clusterscope/1', lab: 'custom', title: 'Old', config: { source }, actions: [] }],
  ])('with %s matches its opened run', { tags: ['slow'] }, async (_, scenario) => {
    vi.spyOn(console, 'error').mockImplementation(() => {})
    const { lecture } = await readWithStop({ scenario, beats: keySteps('end') }, loadStopScenario)
    const [stop] = lecture.sections[0].stops
    const run = { source: {}, scenario: await loadStopScenario(stop.scenario) }
    expect(runsSameScenarioAsLectureStop(run, stop)).toBe(true)
  })
})

test('no built-in scenario is run for an upgrade', { tags: ['slow'] }, async () => {
  const advance = vi.spyOn(Recorder.prototype, 'advance')
  for (const name of publicScenarioNames) {
    const scenario = publicScenario(name)
    expect(await upgradeKeySteps(scenario), name).toBe(scenario)
    expect(advance, name).not.toHaveBeenCalled()
  }
})
