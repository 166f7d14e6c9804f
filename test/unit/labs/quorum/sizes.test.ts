import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { createReplicaCountEditor } from '../../../../src/labs/quorum/actions/replicaCountEditor.ts'
import { explainWhyNoStalenessTable, replicationGuaranteeOf } from '../../../../src/labs/quorum/model/guarantee.ts'
import {
  describeQuorumGuarantee,
  explainStaleReadChance,
  formatWholePercent,
  listConditionsForFreshReads,
} from '../../../../src/labs/quorum/model/stalenessText.ts'
import type { QuorumConfig } from '../../../../src/protocols/quorum/config.ts'
import { withQuorumConfig, withReplicaCount } from '../../../../src/protocols/quorum/scenarioEdits.ts'
import { publicScenario, publicScenarioNames, validationErrors } from '../../../support/scenarios.ts'

const configOf = ({ config }: { config: unknown }) => config as QuorumConfig

describe('changing N', () => {
  const scenario = publicScenario('quorum-put-at-3-get-at-3')

  test('a smaller N limits W and R, and placements and gets keep their first replicas', () => {
    const { n, w, r, nodes, placement } = configOf(withReplicaCount(scenario, 2))
    expect([n, w, r]).toEqual([2, 2, 2])
    expect(nodes).toHaveLength(5)
    expect(placement).toEqual({ k14: ['N1', 'N2'] })
    const get = withReplicaCount(scenario, 4).actions.find((action) => action.do === 'get')
    expect(get?.from).toEqual(['N4', 'N3'])
    expect(withReplicaCount(scenario, 2).actions.find((action) => action.do === 'get')).not.toHaveProperty('from')
  })

  test('a larger N adds nodes with unused names and extends the placements', () => {
    const { nodes, placement } = configOf(withReplicaCount(scenario, 7))
    expect(nodes).toEqual(['N1', 'N2', 'N3', 'N4', 'N5', 'N6', 'N7'])
    expect(placement.k14).toEqual(nodes)
    const taken = { ...scenario, actions: [{ do: 'get', client: 'N6', key: 'k14' }] }
    expect(configOf(withReplicaCount(taken, 6)).nodes.at(-1)).toBe('N7')
  })

  test('actions on individual messages are kept, because the session decides which still apply', () => {
    for (const edited of [withReplicaCount(scenario, 5), withQuorumConfig(scenario, { w: 2 })])
      expect(edited.actions.map((action) => ({ ...action, mark: undefined }))).toEqual(
        scenario.actions.map((action) => ({ ...action, mark: undefined })),
      )
  })

  test('changing the quorums or policies keeps the marks that are still true', () => {
    const marksOf = ({ actions }: Scenario) => actions.map(({ mark }) => mark)
    const alone = publicScenario('quorum-n3-alone-nil')
    expect(marksOf(alone).at(-1)).toBeDefined()
    expect(marksOf(withQuorumConfig(alone, { r: 2 })).at(-1)).toBeUndefined()
    const stale = publicScenario('quorum-stale-read')
    expect(marksOf(withQuorumConfig(stale, { w: 3, r: 2 }))).toEqual(marksOf(stale))
    // If all replicas must acknowledge a put, its write quorum differs from the quorum that the refusal's mark
    // describes.
    const overlap = publicScenario('quorum-overlap')
    const markedRefusals = ({ actions }: Scenario) => actions.filter((action) => action.do === 'refuse' && action.mark)
    expect(markedRefusals(overlap)).toHaveLength(3)
    expect(markedRefusals(withQuorumConfig(overlap, { w: 3 }))).toEqual([])
  })

  test.each(publicScenarioNames.filter((name) => name.startsWith('quorum-')))(
    '%s is valid for every N, W and R',
    { tags: ['slow'] },
    (name) => {
      for (let n = 1; n <= 7; n++) {
        const moved = withReplicaCount(publicScenario(name), n)
        expect(validationErrors(moved)).toEqual([])
        for (let w = 1; w <= n; w++) expect(validationErrors(withQuorumConfig(moved, { w, r: n - w + 1 }))).toEqual([])
      }
    },
  )
})

describe('the slider for N', () => {
  test('returning to the original value restores the scenario', () => {
    for (const name of publicScenarioNames.filter((name) => name.startsWith('quorum-'))) {
      const scenario = publicScenario(name)
      const { n } = configOf(scenario)
      for (const sliderValues of [[1, n], [7, n], [1, 7, 2, n], [n]]) {
        const slide = createReplicaCountEditor()
        const moved = sliderValues.reduce(slide, scenario)
        expect(moved, `${name} ${sliderValues.join(' ')}`).toEqual(scenario)
      }
    }
  })

  test('values that the slider reduced are restored, but values that the user has chosen since are kept', () => {
    const slide = createReplicaCountEditor()
    const scenario = publicScenario('quorum-put-k14')
    const small = slide(scenario, 1)
    expect(configOf(small)).toMatchObject({ w: 1, r: 1, placement: { K14: ['N1'] } })
    expect(configOf(slide({ ...small, seed: 9 }, 3))).toMatchObject({ w: 2, r: 2 })
    const four = slide(slide(small, 3), 4)
    const chosen = slide(withQuorumConfig(four, { w: 4 }), 2)
    expect(configOf(slide(chosen, 4))).toMatchObject({ w: 4, r: 2 })
    expect(slide({ ...chosen, seed: 9 }, 3).seed).toBe(9)
  })

  test('it starts over for another scenario or a changed scenario', () => {
    const slide = createReplicaCountEditor()
    slide(publicScenario('quorum-put-at-3-get-at-3'), 2)
    const other = publicScenario('quorum-put-k14')
    expect(slide(other, 3)).toEqual(other)
    const grown = { ...other, actions: [...other.actions, { do: 'crash', node: 'N4' }] }
    expect(slide(grown, 3).actions.at(-1)).toEqual({ do: 'crash', node: 'N4' })
  })

  test('restoring N restores the removed actions on messages, and keeps newly added actions', () => {
    const slide = createReplicaCountEditor()
    const scenario = publicScenario('quorum-put-at-3-get-at-3')
    const moved = slide(scenario, 4)
    const left = { ...moved, actions: moved.actions.filter(({ message }) => message === undefined) }
    expect(left.actions.length).toBeLessThan(moved.actions.length)
    expect(slide(left, 5)).toEqual(scenario)
    const drop = { do: 'drop', message: 1, at_step: 1 }
    const grown = { ...slide(left, 4), actions: [...left.actions, drop] }
    expect(slide(grown, 5).actions.at(-1)).toEqual(drop)
  })

  test('a get loses its mark if it no longer reads from the replicas that the mark names', () => {
    const scenario = publicScenario('quorum-put-k14')
    const gets = ({ actions }: Scenario) => actions.filter(({ do: verb }) => verb === 'get')
    expect(gets(scenario).map(({ mark }) => mark)).not.toContain(undefined)
    for (const get of gets(withReplicaCount(scenario, 1))) expect(get).not.toHaveProperty('mark')
    expect(gets(withReplicaCount(scenario, 4))).toEqual(gets(scenario))
  })
})

describe('the text about the quorum sizes', () => {
  test('states their guarantee', () => {
    expect(describeQuorumGuarantee(9, 8, 8)).toContain('7')
    expect([
      describeQuorumGuarantee(5, 3, 3),
      describeQuorumGuarantee(5, 5, 5),
      describeQuorumGuarantee(5, 2, 3),
    ]).toMatchInlineSnapshot(`
      [
        "W + R > N: the quorums overlap in at least 1 replica.",
        "W + R > N: the quorums overlap in at least 5 replicas.",
        "W + R ≤ N: overlap is not guaranteed, so a read can be stale.",
      ]
    `)
  })

  test('says that W and R guarantee nothing in the leader and unordered schemes', () => {
    const sizes = { n: 3, w: 2, r: 2, ackAfter: 0 }
    expect(replicationGuaranteeOf({ ...sizes, scheme: 'quorum' })).toMatchObject({ on: '2 + 2 > 3', kept: true })
    expect(replicationGuaranteeOf({ ...sizes, scheme: 'everyone' })).toMatchObject({ kept: false })
    expect(replicationGuaranteeOf({ ...sizes, scheme: 'everyone' }).on).toMatchInlineSnapshot(`"Unordered"`)
    expect(replicationGuaranteeOf({ ...sizes, scheme: 'leader' })).toMatchObject({ on: 'F = 0', kept: false })
    // An F above the number of followers means all followers.
    const led = replicationGuaranteeOf({ ...sizes, scheme: 'leader', ackAfter: 9 })
    expect(led).toMatchObject({ on: 'F = 2', kept: true })
    expect(led.text).toContain('3')
    expect(led.text).toMatchInlineSnapshot(
      `"A completed write is on at least 3 of 3 replicas, so it survives a leader crash."`,
    )
  })

  test('shows probabilities only for the quorum scheme', () => {
    expect(
      (['quorum', 'leader', 'everyone'] as const).map((item) => explainWhyNoStalenessTable(item) === undefined),
    ).toEqual([true, false, false])
  })

  test.each([
    ['quorum-put-at-3-get-at-3', 0],
    ['quorum-sloppy', 1],
    ['quorum-lost-copy', 1],
  ])('%s: the overlap guarantee has %i conditions', (name, count) => {
    const conditions = listConditionsForFreshReads(publicScenario(name))
    expect(conditions).toHaveLength(count)
    expect(conditions).toMatchSnapshot()
  })

  test('lists the conditions instead of an unconditional guarantee', () => {
    const text = describeQuorumGuarantee(5, 3, 3, ['<first>', '<second>'])
    expect(text).toMatch(/<first>.*<second>/)
    expect(text).toMatchInlineSnapshot(`"W + R > N: reads see the latest write if <first> and <second>."`)
    expect(describeQuorumGuarantee(5, 2, 3, ['<first>'])).toBe(describeQuorumGuarantee(5, 2, 3))
  })

  test('counts the quorum pairs if there are few, and the formula agrees with the count', () => {
    const texts = [explainStaleReadChance(5, 2, 3), explainStaleReadChance(5, 3, 3), explainStaleReadChance(20, 1, 10)]
    expect(texts.map((text) => text.match(/\d+/g).map(Number))).toEqual([
      [10, 100, 3, 3, 5, 3, 10],
      [0, 100, 2, 3, 5, 3, 0],
      [19, 10, 20, 10, 50],
    ])
    expect(texts).toMatchInlineSnapshot(`
      [
        "No overlap in 10 of 100 quorum pairs: C(3, 3) / C(5, 3) = 10%",
        "No overlap in 0 of 100 quorum pairs: C(2, 3) / C(5, 3) = 0%",
        "C(N − W, R) / C(N, R) = C(19, 10) / C(20, 10) = 50%",
      ]
    `)
  })

  test('does not round a small probability to zero', () => {
    expect([0, 0.001, 0.1, 0.295].map(formatWholePercent)).toEqual(['0%', '<1%', '10%', '30%'])
  })
})
