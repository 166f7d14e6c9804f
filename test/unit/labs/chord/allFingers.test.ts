import { expect, test } from 'vitest'
import { selectFingerMoves } from '../../../../src/labs/chord/fingers/fingerMoves.ts'
import { buildFingerScene, type FingerScene } from '../../../../src/labs/chord/fingers/fingerScene.ts'
import { findMovedRanges } from '../../../../src/labs/chord/fingers/movedRanges.ts'
import { findFingerOfHop } from '../../../../src/labs/chord/model/lookupPreview.ts'
import { listChordToggles } from '../../../../src/labs/chord/model/ringToggles.ts'
import { createStillSceneInput } from '../../../../src/scene/sceneInput.ts'
import { publicScenario, recordedChord } from '../../../support/scenarios.ts'
import { AREAS } from '../../../support/scenes.ts'

const JOIN = { do: 'join', node: 50, via: 15, stabilize: true }
const LOOKUP = { do: 'lookup', from: 15, key: 55 }
const fixFingers = (node: number) => ({ do: 'fixFingers', node })

/** Returns the scene at the end of a run, with key steps at its start and at its end. */
function buildLastScene(actions: object[], { isQuestion = false, box = AREAS.desktop.box, settings = {} } = {}) {
  const base = publicScenario('chord-lookup-54')
  const config = { ...base.config, nodes: [4, 8, 15, 20, 32, 35, 44, 58], keys: {}, ...settings }
  const recording = recordedChord({ ...base, config, actions, beats: [], expect: [] })
  const toggles = Object.fromEntries(
    listChordToggles(config).map(({ name, on }) => [name, on || name === 'allFingers']),
  )
  const keyStep = { step: recording.length, subjects: {}, checkedPaths: [], isQuestion }
  const input = createStillSceneInput(recording.frame(recording.length), config, box, toggles)
  return buildFingerScene({ ...input, keyStep, keySteps: [keyStep] })
}

const listStale = ({ allFingers }: FingerScene) =>
  allFingers?.tables.flatMap(({ id, fingers }) => fingers.flatMap(({ isStale }, i) => (isStale ? `${id}.${i}` : [])))
const listCaptions = ({ shapes }: FingerScene) => shapes.captions?.map(({ text }) => text)

test('after a join, only the fingers that start in the new node’s range are stale', () => {
  const scene = buildLastScene([JOIN])
  expect(listStale(scene)).toEqual(['15.5', '32.4', '44.0', '44.1', '44.2'])
  expect(scene.allFingers).toMatchObject({ movedRanges: [{ from: 44, to: 50 }], incomplete: [50], excerpt: undefined })
})

test('after a crash, the range is the crashed node’s, and its table has no entries', () => {
  const { allFingers } = buildLastScene([{ do: 'crash', node: 44 }])
  expect(allFingers?.movedRanges).toEqual([{ from: 35, to: 44 }])
  expect(allFingers?.tables.find(({ id }) => id === 44)).toEqual({ id: 44, status: 'down', fingers: [] })
})

test('two crashed neighbors give one range, and many changes give none', () => {
  const members = [10, 20, 30, 40]
  const pointingAt = (...nodes: number[]) => nodes.map((node) => ({ start: node - 1, node }))
  expect(findMovedRanges(pointingAt(16, 13), members)).toEqual([{ from: 10, to: 16 }])
  expect(findMovedRanges(pointingAt(5, 15, 25, 35), members)).toEqual([])
})

test('fingers that change together share their arrows and the label of their starts', () => {
  const scene = buildLastScene([JOIN, fixFingers(44)])
  expect(scene.shapes.fingers.map(({ to, tone }) => [to, tone])).toEqual([
    [58, 'old'],
    [50, 'new'],
  ])
  expect(scene.shapes.measurements?.ticks?.map(({ id }) => id)).toEqual([45, 46, 48])
  expect(listCaptions(scene)?.join()).toMatch(/45, 46, 48.*0 to 2/)
})

test('a lookup marks the fingers of its hops, and the hop that a stale finger has shortened', () => {
  const scene = buildLastScene([JOIN, LOOKUP])
  expect(scene.allFingers?.hops.map((hop) => [hop.from, findFingerOfHop(hop)]).toReversed()).toEqual([
    [15, 4],
    [32, 3],
    [44, undefined],
    [50, undefined],
  ])
  const halves = scene.shapes.measurements?.arcs.filter(({ distance }) => distance === undefined)
  expect(halves?.map(({ to, isDashed }) => [to, isDashed])).toEqual([
    [32.5, true],
    [41, false],
    [47, false],
  ])
})

test('a question hides the stale and changed entries, the range, the hops and the half distances', () => {
  for (const actions of [
    [JOIN, fixFingers(44)],
    [JOIN, LOOKUP],
  ]) {
    const scene = buildLastScene(actions, { isQuestion: true })
    expect(listStale(scene)).toEqual([])
    expect(scene.allFingers).toMatchObject({ movedRanges: [], hops: [] })
    expect([scene.shapes.fingers, scene.shapes.measurements]).toEqual([[], undefined])
  }
})

test('above 16 nodes, only the tables with a stale or empty entry are listed, except during a question', () => {
  const settings = { nodes: Array.from({ length: 16 }, (_, i) => 4 * i + 3) }
  const listTables = (isQuestion: boolean) =>
    buildLastScene([JOIN], { settings, isQuestion }).allFingers?.tables.map(({ id }) => id)
  expect(listTables(false)).toEqual([47, 50])
  expect(listTables(true)).toHaveLength(17)
})

test('in a narrow box, the tables replace the ring', () => {
  const isAlone = (width: number) => buildLastScene([JOIN], { box: { width, height: 520 } }).toggles.table === true
  expect([390, 690].map(isAlone)).toEqual([true, false])
})

test('a repair is animated even if many messages follow it before the next key step', () => {
  const recording = recordedChord(publicScenario('chord-join-50-fingers'))
  const steps = recording.steps.filter(({ node, before }) => node === 44 && before?.fingers[0] === 58)
  const repair = steps.at(-1).index
  const moves = selectFingerMoves(
    recording.steps.filter(({ index }) => index >= repair),
    recording,
  )
  expect(moves[0]).toEqual({ step: repair, phase: 'changing' })
  expect(moves.slice(1).map(({ phase }) => phase)).toEqual(Array(5).fill('landing'))
})
