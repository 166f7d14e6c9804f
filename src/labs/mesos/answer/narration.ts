import type { Sentence } from '../../../engine/record/stepNote.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { changedValueInSentence, nodeInSentence, say } from '../../../narration/sentence.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import { RESOURCE_LABELS, sumOfferedResourcesByAgent, sumResources } from '../../../protocols/mesos/resources.ts'
import { getMesosOperationsAbout } from '../../../protocols/mesos/result.ts'
import { frameworkStateOf, type MesosWorld } from '../../../protocols/mesos/world.ts'
import { formatMesosTaskLabel, getAllFrameworkStyles } from '../model/frameworkStyle.ts'
import { getUnansweredOffers, type OfferAwaitingUser } from '../model/openOffers.ts'
import { formatResourcesInWords } from '../text.ts'
import {
  findAgentsWithRoomForTask,
  getUnusedOfferedResources,
  getWaitingTask,
  previewTaskPlacement,
  type UnsentOfferAnswer,
} from './draft.ts'

/** Says what the user's answers have done so far. Returns undefined before the first answer. */
export function narrateSentOfferAnswers(world: MesosWorld, framework: string): Sentence | undefined {
  const offers = getMesosOperationsAbout(world, 'offer').filter(
    ({ description }) => description.framework === framework,
  )
  const identity = getAllFrameworkStyles(world).get(framework)
  const tasks = Object.entries(frameworkStateOf(world, framework).tasks)
  const launched = tasks.flatMap(([name, { job, agent }]) =>
    agent === null ? [] : `${formatMesosTaskLabel(identity, name, job)} on ${agent}`,
  )
  const outcomes = offers.map(({ result }) => (result as { outcome: string } | undefined)?.outcome)
  const hasDeclined = outcomes.findLast((outcome) => outcome === 'accepted' || outcome === 'declined') === 'declined'
  if (launched.length === 0 && !hasDeclined) return undefined
  const move = hasDeclined
    ? say`You ${changedValueInSentence('declined the offer')}, so its resources returned to the master.`
    : say`You launched ${changedValueInSentence(formatTruncatedNameList(launched))}. Any unused resources returned to the master.`
  const { cpus } = sumResources([...sumOfferedResourcesByAgent(getUnansweredOffers(world, framework)).values()])
  return cpus > 0 ? say`${move} Your new offer has ${formatCount(cpus, 'CPU')}.` : move
}

/** Returns the narration while the user composes an answer. It previews the effect of the next placement. */
export function narrateUnsentOfferAnswer(
  answer: OfferAwaitingUser,
  draft: UnsentOfferAnswer,
  labelOf: (task: string) => string,
  feedback?: string,
): Sentence {
  const { places, held, over } = draft
  const you = say`You are ${nodeInSentence(answer.framework)}’s scheduler.`
  if (held === undefined) {
    const placed = Object.entries(places).map(([task, agent]) => `${labelOf(task)} on ${agent}`)
    if (placed.length > 0 && feedback !== undefined)
      return say`You will launch ${formatTruncatedNameList(placed)}. ${changedValueInSentence(feedback)}`
    if (placed.length > 0)
      return say`${you} You will launch ${changedValueInSentence(formatTruncatedNameList(placed))} and decline the rest of the offer.`
    return answer.waiting.length === 0
      ? say`${you} You have no waiting tasks, so decline the offer and let other frameworks use the resources.`
      : say`${you} Place tasks on the offered agents. Resources that you do not use return to the master.`
  }
  const name = labelOf(held)
  const task = getWaitingTask(answer, held)
  if (over === undefined) {
    const { [held]: _, ...others } = places
    const agents = findAgentsWithRoomForTask(task, getUnusedOfferedResources(answer, others))
    return agents.length === 0
      ? say`${you} ${name} needs ${formatResourcesInWords(task)} and ${changedValueInSentence('fits on none of the offered agents')}.`
      : say`${you} ${name} needs ${formatResourcesInWords(task)} and fits on ${formatTruncatedNameList(agents)}.`
  }
  const { isPossible, left, spent, stranded, others } = previewTaskPlacement(answer, places, held, over)
  if (!isPossible)
    return say`${you} ${name} needs ${formatResourcesInWords(task)}, but agent ${over} has only ${changedValueInSentence(formatResourcesInWords(left))} left.`
  const remainderText =
    spent.length === 0
      ? `that agent has ${formatResourcesInWords(left)} left`
      : `that agent has no ${spent.map((kind) => RESOURCE_LABELS[kind]).join(' or ')} left`
  if (stranded.length === 0) return say`${you} If you place ${name} on ${over}, ${remainderText}.`
  const verb = stranded.length === 1 ? 'fits' : 'fit'
  const loss = say`${you} If you place ${name} on ${over}, ${remainderText}, and ${changedValueInSentence(`${formatTruncatedNameList(stranded.map(labelOf))} no longer ${verb} anywhere`)}.`
  return others.length === 0 ? loss : say`${loss} You could use ${formatTruncatedNameList(others)} instead.`
}
