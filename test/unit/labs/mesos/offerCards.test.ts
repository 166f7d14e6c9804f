import { groups, pairs, range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { locateOfferCard } from '../../../../src/labs/mesos/layout/offerCards.ts'
import { rectsOverlap } from '../../../../src/scene/graphics/geometry.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { layOutMesosFrame, publicRun, recordedMesos } from './support.ts'

const lesson = publicRun('mesos-two-frameworks')
const notesOf = (rows, field: 'marks' | 'reasons') => rows.map((row) => row[field].map(({ texts }) => texts[0]))

describe.each([
  [1366, 552],
  [690, 520],
  [390, 460],
])('on a stage of %i by %i', (width, height) => {
  const scenes = range(lesson.length + 1).map((step) => layOutMesosFrame(lesson, step, { width, height }).marks)
  const trips = groups(
    scenes.flatMap(({ offerCards, layout }, step) => offerCards.map((card) => ({ card, layout, step }))),
    ({ card }) => card.id,
  ).map(([, trip]) => trip)

  test('an offer is one card with one size and one route, from the master to the framework and back', () => {
    expect(trips.map((trip) => trip[0].card.framework)).toEqual(['Hadoop', 'MPI'])
    for (const trip of trips) {
      expect([...new Set(trip.map(({ card }) => card.stage))]).toEqual(['sent', 'answered', 'returned'])
      for (const [before, after] of pairs(trip)) {
        expect(after.step).toBe(before.step + 1)
        expect(after.card).toMatchObject({ route: before.card.route, box: { height: before.card.box.height } })
      }
      for (const { card, layout } of trip) expect(rectsOverlap(card.box, layout.master)).toBe(card.stage === 'returned')
    }
  })

  test('the reasons appear beside the framework, and are gone before the card enters the master', () => {
    const { card, layout } = trips[0].find(({ card }) => card.stage === 'answered')
    const framework = layout.frameworks.get('Hadoop')
    const gap = layout.isWide ? framework.x - card.box.x - card.box.width : card.box.y - framework.y - framework.height
    expect(gap).toBeLessThanOrEqual(12)
    expect(notesOf(card.rows, 'reasons').map(([first]) => first)).toEqual([
      '✓ H1: input is on this agent',
      '✓ H2: input is on this agent',
      'Declined: fits, but its input is elsewhere',
    ])
    expect([0, 1].map((position) => locateOfferCard(card, position).showsReasons)).toEqual([false, true])
    const { rows } = trips[0].at(-1).card
    expect(notesOf(rows, 'reasons').flat()).toEqual([])
    expect(notesOf(rows, 'marks')).toEqual([
      ['✓ H1: 2 CPUs, 4 GB', 'Rest declined'],
      ['✓ H2: 4 CPUs, 4 GB', 'Rest declined'],
      ['Declined'],
    ])
  })
})

test('a lost offer is a lost message, and a duplicate gets no second card', () => {
  const { step } = lesson.milestones.find(({ id }) => id === 'offer(Hadoop)')
  const { id } = lesson.frame(step).inFlight.find(({ message }) => message.kind === 'offer')
  const sceneAfter = (verb: string) => {
    const actions = [{ do: verb, message: id, at_step: step }]
    return layOutMesosFrame(recordedMesos({ ...publicScenario('mesos-two-frameworks'), actions }), step + 1).marks
  }
  const lost = sceneAfter('drop')
  expect(lost.offerCards).toEqual([])
  expect(lost.messages.filter(({ tone }) => tone === 'lost')).toMatchObject([{ id, label: 'offer' }])
  expect(sceneAfter('duplicate').offerCards).toHaveLength(1)
})

test('the lesson gives the true reason for the first offer: only Hadoop has registered', () => {
  const { step } = lesson.milestones.find(({ id }) => id === 'offer(Hadoop)')
  expect(Object.keys(lesson.frame(step).state('master').frameworks)).toEqual(['Hadoop'])
  expect(publicScenario('mesos-two-frameworks').beats[0].claim).toMatch(/^Hadoop registers before MPI, so/)
})
