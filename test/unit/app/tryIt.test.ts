/** @module-tag slow */
import { beforeEach, expect, test, vi } from 'vitest'
import { loadLabWithContents } from '../../../src/app/shell/labLoaders.ts'
import { buildTryItEntry } from '../../../src/app/try-it/planTryItEntry.ts'
import { TRY_IT_FEATURES } from '../../../src/app/try-it/tryItFeatures.ts'
import { DeliveryOrderEnumerator } from '../../../src/features/what-if/deliveryOrders.ts'
import { groupDeliveryOrdersByOutcome } from '../../../src/features/what-if/outcomes.ts'
import { isWhatIfAvailable } from '../../../src/features/what-if/whatIfStore.ts'
import type { Lab } from '../../../src/labs/lab.ts'
import { LABS } from '../../../src/labs/registry.ts'
import { usePendingRequestToOpenMenu } from '../../../src/store/menuRequest.ts'
import { isPanelOpen } from '../../../src/store/panel.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { publicScenario } from '../../support/scenarios.ts'
import { opened } from './testLab.ts'

// Moving to a step cancels the animation frame, and Node.js has no such function.
beforeEach(() => void vi.stubGlobal('cancelAnimationFrame', () => {}))

const labNamed = (name: string) => LABS.find(({ id }) => name.startsWith(`${id}-`)) as Lab

/** Returns the entries of the Try it tab at the end of a built-in run. */
async function entriesAtEnd(name: string) {
  const lab = await loadLabWithContents(labNamed(name))
  await mainSession.getState().open(publicScenario(name), { builtIn: name }, { cursor: Number.MAX_SAFE_INTEGER })
  const context = { opened: opened(), views: await lab.load() }
  return {
    context,
    entries: Object.fromEntries(TRY_IT_FEATURES.map((feature) => [feature.id, buildTryItEntry(feature, context)])),
  }
}

const request = () => usePendingRequestToOpenMenu.getState().request

test('from the end of a run, Drop goes to a step at which its message is in flight', async () => {
  const { entries } = await entriesAtEnd('chord-join-50')
  entries.drop.start()
  expect(opened().frame.inFlight).toHaveLength(1)
  expect(request()).toMatchObject({ message: opened().frame.inFlight[0].id })
})

test('Crash goes back into the run and proposes an agent, not the master', async () => {
  const { entries } = await entriesAtEnd('mesos-two-frameworks')
  entries.crash.start()
  const [node] = (request() as { nodes: readonly string[] }).nodes
  expect(opened().cursor).toBeLessThan(opened().length)
  expect(opened().frame.state(node)).toMatchObject({ role: 'agent' })
})

test('Disable goes to a step that runs the line', async () => {
  const { entries } = await entriesAtEnd('chord-join-50')
  entries.disable.start()
  expect(request()).toMatchObject({ line: 'stabilize.notify' })
  expect(opened().cursor).toBe(10)
})

test('Try all delivery orders opens What if? at a step with several messages in flight', async () => {
  const { entries } = await entriesAtEnd('quorum-stale-read')
  entries.orders.start()
  expect(isWhatIfAvailable(opened())).toBe(true)
  expect(isPanelOpen('Futures')).toBe(true)
})

test('in the example of Try all delivery orders, the orders give different outcomes', async () => {
  const { example, plan } = TRY_IT_FEATURES.find(({ id }) => id === 'orders')
  const { context } = await entriesAtEnd(example.name)
  const planned = plan({ ...context, opened: { ...context.opened, cursor: example.step } })
  if ('start' in planned) planned.start()
  const { protocol, scenario, cursor } = opened()
  const search = new DeliveryOrderEnumerator(protocol, scenario, cursor)
  const futures = Array.from({ length: search.total }, () => search.next())
  expect(scenario.lab).toBe(example.lab)
  expect(
    groupDeliveryOrdersByOutcome(futures, protocol.suite.properties).map(({ violated }) => violated.length),
  ).toEqual([0, 1])
})

test('a lab without a network does not offer those features', async () => {
  const { entries } = await entriesAtEnd('threads-counter')
  expect(Object.keys(entries).filter((id) => entries[id] === undefined)).toEqual(['drop', 'orders', 'logical-time'])
})

test.each(LABS)('$id: each entry starts in the first run, or in its example', { tags: ['slow'] }, async (lab) => {
  const { context, entries } = await entriesAtEnd(lab.firstScenario)
  expect(Object.keys(entries).filter((id) => entries[id] && !entries[id].start)).toEqual([])
  for (const [id, name] of Object.entries(context.views.tryIt?.examples ?? {})) {
    const example = await entriesAtEnd(name)
    expect(TRY_IT_FEATURES.find((feature) => feature.id === id).plan(example.context), name).toHaveProperty('start')
  }
})
