import { describe, expect, test } from 'vitest'
import { DEFAULT_MODEL_CHECK_BOUNDS } from '../../../../src/engine/checker/modelCheckSpec.ts'
import { runModelCheck } from '../../../../src/engine/checker/runModelCheck.ts'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { narratedQuorumProtocol } from '../../../../src/narration/quorum/protocol.ts'
import { createQuorumModelCheckSpec } from '../../../../src/protocols/quorum/modelCheckSpec.ts'
import { validationErrors } from '../../../support/scenarios.ts'
import { get, narrateAllSteps, put, quorumDocument, quorumResult, quorumScenario } from './support.ts'

const nodes = ['big', 'mid', 'low', 'far']
const WEIGHTED = { nodes, votes: { big: 3 }, n: 4, w: 4, r: 3, placement: { K14: nodes } }
const crash = (...names: string[]) => names.map((node) => ({ do: 'crash', node }))
const run = (actions, config = {}) => quorumResult(quorumScenario(actions, { config }))
const statuses = (actions, config = {}) => run(actions, config).operations.map(({ status }) => status)
const errorPaths = (actions, config = {}) =>
  validationErrors(quorumDocument(actions, { config })).map((line) => line.split(':')[0])

describe('weighted voting', () => {
  test('a replica with 3 of 6 votes can read alone, but cannot write alone', () => {
    const actions = [put('1'), ...crash('mid', 'low', 'far'), get(), put('2')]
    const { operations, properties } = run(actions, WEIGHTED)
    expect(operations).toMatchObject([
      { status: 'ok', acks: ['big', 'mid'] },
      { status: 'ok', value: '1', answers: [{ from: 'big' }] },
      { status: 'unavailable' },
    ])
    expect(properties).toMatchObject({ EveryPutOnWReplicas: 'holds', SetsOverlap: 'holds' })
    expect(
      narrateAllSteps(quorumScenario(actions, { config: WEIGHTED })).filter((text) => /vote/.test(text)),
    ).toMatchSnapshot()
  })

  test('a get adds replicas until they have R votes, and a replica may have no vote', () => {
    const [read] = run([get(['far'])], { ...WEIGHTED, votes: { big: 3, far: 0 } }).operations
    expect(read.answers.map(({ from }) => from)).toEqual(['far', 'big'])
  })

  test('a put fails as soon as the other replicas have too few votes', () => {
    expect(statuses([{ do: 'refuse', node: 'big' }, put('1')], WEIGHTED)).toEqual(['failed'])
    expect(statuses([{ do: 'refuse', node: 'mid' }, { do: 'refuse', node: 'low' }, put('1')], WEIGHTED)).toEqual(['ok'])
  })

  test('write-back waits for W votes', () => {
    const config = { ...WEIGHTED, read: 'writeBack' }
    expect(statuses([put('1'), ...crash('mid', 'low'), get()], config)).toEqual(['ok', 'ok'])
    expect(statuses([put('1'), ...crash('big'), get()], config)).toEqual(['ok', 'unavailable'])
  })

  test('EveryPutOnWReplicas counts the votes of the replicas that lose their data', () => {
    const verdict = (node) => run([put('1'), { do: 'wipe', node }], WEIGHTED).properties.EveryPutOnWReplicas
    expect([verdict('big'), verdict('far')]).toEqual(['violated', 'holds'])
  })

  test('replicas with different votes are not interchangeable in the model checker', () => {
    const symmetric = (votes) =>
      createQuorumModelCheckSpec(
        quorumScenario([put('1')], { config: { ...WEIGHTED, votes, placement: {} } }),
        undefined,
        DEFAULT_MODEL_CHECK_BOUNDS,
      ).symmetricNodes
    expect([symmetric({ big: 3 }), symmetric({ big: 1 })]).toEqual([[], nodes])
  })

  test.each([
    [2, 'violated'],
    [3, 'holds'],
  ])('with 4 votes, W = 2 and R = %i, FreshReads is found to be "%s"', { tags: ['slow'] }, (r, outcome) => {
    const config = { nodes: ['a', 'b', 'c'], votes: { c: 2 }, n: 3, w: 2, r, placement: {} }
    const scenario = quorumScenario([put('1'), get()], { config })
    const query = {
      protocol: narratedQuorumProtocol,
      scenario,
      run: new ScenarioRun(narratedQuorumProtocol, scenario),
      property: 'FreshReads',
    }
    expect(runModelCheck(query).outcome).toBe(outcome)
  })

  test.each([
    [{ w: 7 }, 'config.w'],
    [{ votes: { big: 3, bog: 1 } }, 'config.votes.bog'],
    [{ votes: { big: -1 } }, 'config.votes.big'],
    [{ votes: null }, 'config.votes'],
    [{ n: 3, placement: {} }, 'config.n'],
    [{ sloppy: true }, 'config.sloppy'],
    [{ scheme: 'leader' }, 'config.scheme'],
  ])('%j is refused at %s', (change, path) => {
    expect(errorPaths([], { ...WEIGHTED, ...change })).toEqual([path])
  })
})

describe('the level of one request', () => {
  test.each([
    [3, 2, 1],
    ['ALL', 'QUORUM', 'ONE'],
  ])('%s, %s and %s tolerate 0, 1 and 2 failures', (all, majority, one) => {
    const actions = [
      ...crash('N4'),
      put('1', { w: all }),
      put('2', { w: majority }),
      ...crash('N3'),
      get(undefined, { r: majority }),
      get(undefined, { r: one }),
    ]
    expect(statuses(actions)).toEqual(['unavailable', 'ok', 'unavailable', 'ok'])
    expect(run(actions).operations[3].value).toBe('2')
  })

  test('QUORUM is a majority of the votes', () => {
    expect(statuses([...crash('big'), get(), get(undefined, { r: 'QUORUM' })], WEIGHTED)).toEqual(['ok', 'unavailable'])
  })

  test('a later write with a smaller W does not end the guarantee of an earlier write', () => {
    const verdict = (w) =>
      run([put('1', { w }), put('2', { w: 'ONE' }), { do: 'wipe', node: 'N1' }]).properties.EveryPutOnWReplicas
    expect([verdict('ALL'), verdict('QUORUM')]).toEqual(['violated', 'holds'])
  })

  test('a level must be possible, and needs a scheme with quorums', () => {
    expect(errorPaths([put('1', { w: 4 })])).toEqual(['actions[0].w'])
    expect(errorPaths([get(undefined, { r: 'TWO' })])).toEqual(['actions[0].r'])
    expect(errorPaths([put('1', { w: 1 })], { scheme: 'leader' })).toEqual(['actions[0].w'])
  })
})
