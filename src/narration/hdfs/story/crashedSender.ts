import type { SubprotocolEnvelope } from '../../../engine/compose/protocolPart.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import { filterByKind } from '../../../engine/text/collections.ts'
import type { HdfsMessage } from '../../../protocols/hdfs/messages.ts'
import { changedValueInSentence, nodeInSentence, say } from '../../sentence.ts'
import type { StoryStep } from '../../story/labStory.ts'

/** Names the file data that a message carries. In a run of several layers, the message is in an envelope. */
function nameTransferredData(sent: unknown): string | undefined {
  const { part = 'mapreduce', body = sent } = sent as Partial<SubprotocolEnvelope>
  const message = body as HdfsMessage
  if (part !== 'mapreduce') return undefined
  if (message.kind === 'push') return 'a record'
  const hasBlock = message.kind === 'write' || message.kind === 'replica' || message.kind === 'data'
  return hasBlock && message.data !== null ? message.block : undefined
}

/**
 * A block is one message, so it survives the crash of its sender. A run that depends on this must say so. Returns a key
 * step at the first such arrival, if there is one.
 */
export function listCrashedSenderKeySteps({ steps, messages }: Recording): StoryStep[] {
  const crashes = filterByKind(steps, 'crash')
  for (const { message, from, to, sentStep, endStep, lost } of messages) {
    if (lost !== undefined || endStep > steps.length) continue
    const hasSenderCrashed = crashes.some(({ node, index }) => node === from && sentStep < index && index < endStep)
    const data = hasSenderCrashed && nameTransferredData(message)
    if (!data) continue
    const headline = say`${changedValueInSentence('Simplification')}: ${data} reaches ${nodeInSentence(to)} although its sender ${nodeInSentence(from)} has crashed. In real HDFS, that transfer fails.`
    return [{ step: endStep, label: 'Simplification', headline }]
  }
  return []
}
