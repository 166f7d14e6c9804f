import { describe, expect, test } from 'vitest'
import type { Recording } from '../../../src/engine/record/recording.ts'
import { sentenceToText } from '../../../src/engine/record/stepNote.ts'
import type { AnyProtocol } from '../../../src/narration/registry.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { narrationForFrame } from '../../../src/scene/caption.ts'
import { visibleMessages } from '../../../src/scene/visibleMessages.ts'
import { publicScenario, recorded, shortScenarioNames } from '../../support/scenarios.ts'
import { testScenarios } from '../../support/testScenarios.ts'

interface Recorded {
  readonly protocol: AnyProtocol
  readonly recording: Recording<unknown>
}

function recordingOf(name: string): Recorded {
  const scenario = publicScenario(name)
  const protocol = getLoadedProtocol(scenario.lab)
  return { protocol, recording: recorded(protocol, scenario) }
}

/** Returns the messages of a frame as `kind>receiver`, grouped by tone. */
function tonesAt({ recording }: Recorded, cursor: number) {
  const found = { told: [], next: [], waiting: [], lost: [] } as Record<string, string[]>
  for (const { record, look } of visibleMessages(recording.frame(cursor)))
    found[look.tone]?.push(`${record.message.kind}>${record.to}`)
  return found
}

const firstStepOfKind = ({ recording }: Recorded, kind: string) =>
  recording.steps.find((step) => step.kind === kind).index

/** Compares the tone of each message with the narration, at every stop of a scenario. */
function checkTones(name: string) {
  const { protocol, recording } = recordingOf(name)
  const mistakes: string[] = []
  let quotedMessages = 0
  for (let cursor = recording.stopAfter(0); cursor > 0;) {
    const frame = recording.frame(cursor)
    const sentence = narrationForFrame(frame, protocol, '')
    const quoted = new Set(sentence.flatMap((part) => part.call ?? []))
    const named = new Set(sentence.flatMap((part) => part.node ?? []))
    const isQuoted = ({ record }) => quoted.has(protocol.label(record.message))
    const shown = visibleMessages(frame)
    const sent = shown.filter((item) => item.look.sentNow && isQuoted(item))
    quotedMessages += sent.length
    const pale = sent.filter(({ look }) => look.tone !== 'told' && look.tone !== 'lost')
    // If the narration quotes a sent message, messages that it does not mention must not be highlighted.
    const unnamed = shown.filter(
      (item) => sent.length > 0 && item.look.tone === 'told' && !isQuoted(item) && !named.has(item.record.to),
    )
    for (const { record } of [...pale, ...unnamed])
      mistakes.push(`step ${cursor}, message ${record.id}: ${sentenceToText(sentence)}`)
    const next = recording.stopAfter(cursor)
    cursor = next > cursor ? next : 0
  }
  return { mistakes, quotedMessages }
}

describe('the highlighted message', () => {
  // The ring of 4,096 nodes is skipped, because the small rings cover the same lookup steps.
  const names = shortScenarioNames.filter((name) => name !== 'chord-4096-nodes')
  testScenarios(names, 'is the one that the sentence names, at every step of %s', (name) => {
    expect(checkTones(name).mistakes).toEqual([])
  })

  // Some scenarios send nothing, and some sentences quote no message.
  test.each(['chord-join-50', 'quorum-put-k14', 'mapreduce-word-count'])(
    'is checked against sentences that quote a message in %s',
    (name) => {
      expect(checkTones(name).quotedMessages).toBeGreaterThan(3)
    },
  )

  test('is the data that a worker sends, not the request that arrives next', () => {
    const run = recordingOf('mapreduce-worker-fails')
    const { told, next, waiting } = tonesAt(run, 261)
    expect({ told, next }).toEqual({ told: ['piece>w2'], next: ['fetch>w2'] })
    expect(waiting).toHaveLength(1)
  })

  test('is absent if the narration describes an arrival, and the next message to arrive is outlined', () => {
    const run = recordingOf('quorum-put-k14')
    expect(tonesAt(run, 6)).toEqual({ told: [], next: ['refused>writer'], waiting: ['ack>writer'], lost: [] })
  })

  test('includes every message if the narration mentions several', () => {
    expect(tonesAt(recordingOf('quorum-put-k14'), 9).told).toEqual(['read>N1', 'read>N3'])
  })

  test('is the message that the user delayed', () => {
    const run = recordingOf('quorum-write-back')
    expect(tonesAt(run, 2).told).toHaveLength(1)
  })
})

describe('a lost message is shown only at the step that loses it', () => {
  test('when it is dropped in flight', () => {
    const run = recordingOf('chord-lost-notify')
    const at = firstStepOfKind(run, 'drop')
    expect(tonesAt(run, at).lost).toEqual(['notify>58'])
    expect(tonesAt(run, at + 1).lost).toEqual([])
  })

  test('when its receiver is down', () => {
    const run = recordingOf('chord-replicas-15')
    const lost = visibleMessages(run.recording.frame(firstStepOfKind(run, 'lost')))
    expect(lost.map(({ look }) => look)).toMatchObject([{ tone: 'lost', lostAtReceiver: true }])
  })
})
