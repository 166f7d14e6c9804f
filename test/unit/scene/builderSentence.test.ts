import { expect, test } from 'vitest'
import { sentenceToText } from '../../../src/engine/record/stepNote.ts'
import { say } from '../../../src/narration/sentence.ts'
import { describeSettledRun } from '../../../src/scene/builder/builderSentence.ts'
import { builtRunOf } from '../../../src/store/session/builtRunOf.ts'
import { performAction } from '../../../src/store/session/performAction.ts'
import { openBuilder, opened, setUpBuilderPage, waitForRecording, watch } from '../../support/builder.ts'

setUpBuilderPage()

const RULES = {
  nameGesture: ([first]) => (first.do === 'join' ? `added node ${first.node}` : undefined),
  describeChange: ({ before, after }) => say`From ${before.addresses.length} to ${after.addresses.length} nodes.`,
}

const describeRun = (setting?: string) => sentenceToText(describeSettledRun(RULES, builtRunOf(opened()), setting))

async function act(...actions) {
  for (const action of actions) {
    performAction(action)
    await waitForRecording()
  }
  watch()
}

const join = (node: number) => ({ do: 'join', node, via: 3 })

async function openSettledRing() {
  await openBuilder('chord-build')
  watch()
}

test('the sentence covers only the gestures since the system last settled', async () => {
  await openSettledRing()
  expect(describeRun()).toBe('From 3 to 3 nodes.')
  await act(join(10))
  await act(join(30), { do: 'crash', node: 41 })
  expect(describeRun()).toBe('You added node 30, then crashed node 41. From 4 to 5 nodes.')
})

test('the sentence names three gestures, and counts the earlier ones', async () => {
  await openSettledRing()
  await act(...[10, 12, 30, 50, 60].map(join))
  expect(describeRun()).toBe(
    'After 2 other actions, you added node 30, then added node 50, then added node 60. From 3 to 8 nodes.',
  )
})

test('the sentence names a changed setting first', async () => {
  await openSettledRing()
  expect(describeRun('the delay')).toBe('You changed the delay. From 3 to 3 nodes.')
  await act(join(10))
  expect(describeRun('the delay')).toBe(
    'You changed the delay, and the run was repeated. You added node 10. From 3 to 4 nodes.',
  )
})
