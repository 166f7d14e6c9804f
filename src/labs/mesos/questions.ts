import { sentenceToText } from '../../engine/record/stepNote.ts'
import {
  createQuizChoiceForNode,
  messagesSentByStep,
  type QuizQuestionGenerator,
} from '../../features/predict/question.ts'
import { masterAsSentenceSubject } from '../../narration/mesos/phrases.ts'
import { formatMesosTask } from '../../narration/mesos/taskLabels.ts'
import { nodeInSentence, say } from '../../narration/sentence.ts'
import { narrateStepWithoutSends } from '../../narration/stepSentence.ts'
import { formatTruncatedNameList, type MesosMessage } from '../../protocols/mesos/messages.ts'
import { addResources, formatResourcesInWords, isLargeEnoughToOffer } from '../../protocols/mesos/resources.ts'
import type { MesosNodeState } from '../../protocols/mesos/state.ts'

const askWhichFramework: QuizQuestionGenerator = (step, trace) => {
  const master = step.before as MesosNodeState | undefined
  const offer = messagesSentByStep(step, trace).find(({ message }) => (message as MesosMessage).kind === 'offer')
  if (master?.role !== 'master' || offer === undefined) return undefined
  return {
    kind: 'offered',
    reason: sentenceToText(narrateStepWithoutSends(step, trace.names) ?? []),
    prompt: say`${masterAsSentenceSubject(step.node)} has free resources. Which framework gets the next offer?`,
    choices: Object.entries(master.frameworks).map(([name, { allocated, offered, suppressed }]) => {
      const held = addResources(allocated, offered)
      return {
        ...createQuizChoiceForNode(name, name === offer.to),
        detail: `holds ${isLargeEnoughToOffer(held) ? formatResourcesInWords(held) : 'nothing'}`,
        ...(suppressed && { whyNot: `${name} has asked not to receive offers, so the master skips it.` }),
      }
    }),
  }
}

const askWhichAgent: QuizQuestionGenerator = (step, trace) => {
  const offer = step.input as MesosMessage
  if (step.kind !== 'message' || offer.kind !== 'offer' || offer.tasks !== undefined) return undefined
  const [launch] = messagesSentByStep(step, trace)
    .map(({ message }) => message as MesosMessage)
    .flatMap((message) => (message.kind === 'accept' ? message.launches : []))
  const chosenPart = offer.parts.find(({ agent }) => agent === launch?.agent)
  if (launch === undefined || chosenPart === undefined) return undefined
  const framework = step.before as MesosNodeState
  const prefers = (framework.role === 'framework' && framework.tasks[launch.task]?.prefers) || []
  const preferenceText =
    prefers.length > 0 ? `The task prefers ${formatTruncatedNameList(prefers)}` : 'The task has no preferred agent'
  return {
    kind: 'agent',
    given: `${preferenceText}. The framework picks the first agent with enough resources.`,
    prompt: say`Framework ${nodeInSentence(step.node)} receives an offer. On which agent does it place ${formatMesosTask(trace.recording.frame(step.index), step.node, launch.task)}, which needs ${formatResourcesInWords(launch)}?`,
    choices: offer.parts.map((part) => ({
      ...createQuizChoiceForNode(part.agent, part === chosenPart),
      detail: formatResourcesInWords(part),
    })),
    reason: `The framework chooses the agent, not the master. ${chosenPart.agent} is the first ${prefers.includes(chosenPart.agent) ? 'preferred agent' : 'agent in the offer'} with at least ${formatResourcesInWords(launch)} available.`,
  }
}

export default [askWhichFramework, askWhichAgent]
