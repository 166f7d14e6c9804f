import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { findLabById } from '../../src/labs/registry.ts'
import { checkBeliefs } from '../../src/scene/beliefs.ts'
import { jumpToStep } from '../../src/store/player/player.ts'
import { performAction } from '../../src/store/session/performAction.ts'
import { BUILDERS, openBuilder, opened, setUpBuilderPage, waitForRecording } from '../support/builder.ts'
import { inputCount } from '../support/inputCount.ts'

setUpBuilderPage()

/** The names of the nodes that a user can crash in each system. */
const CRASHABLE = /^(\d+|[NSw]\d+)$/

const listRows = (source, frame, node) => checkBeliefs(source, frame, node)?.tables.flatMap(({ rows }) => rows) ?? []

test.each(BUILDERS)('in %s, a crash changes a belief only through a message or a timer', async (name) => {
  let wrongCount = 0
  const property = fc.asyncProperty(fc.nat(999), fc.nat(99), async (step, choice) => {
    await openBuilder(name)
    const source = (await findLabById(opened().scenario.lab).load()).beliefs
    jumpToStep(step % (opened().length + 1))
    const before = opened().frame
    const candidates = before.addresses.filter((node) => CRASHABLE.test(String(node)))
    const crashed = candidates[choice % candidates.length]
    expect(performAction({ do: 'crash', node: crashed })).toBe(true)
    await waitForRecording()
    const { recording } = opened()
    for (const node of before.addresses.filter((other) => other !== crashed)) {
      const listBelieved = (frame) => listRows(source, frame, node).map(({ subject, believed }) => [subject, believed])
      const countWrong = (frame) => listRows(source, frame, node).filter(({ truth }) => truth !== undefined).length
      for (const { index, kind, node: actor } of recording.steps.slice(before.cursor)) {
        // A scripted request is a command that the node handles, like a message from its user.
        if (actor === node && ['message', 'timer', 'command'].includes(kind)) break
        const frame = recording.frame(index)
        expect(listBelieved(frame)).toEqual(listBelieved(before))
        if (kind === 'crash' && countWrong(frame) > countWrong(before)) wrongCount++
      }
    }
  })
  await fc.assert(property, { numRuns: Math.max(20, inputCount(40)), endOnFailure: true })
  expect(wrongCount).toBeGreaterThan(0)
})
