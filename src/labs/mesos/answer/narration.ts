import type { Sentence } from '../../../engine/record/stepNote.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { changedValueInSentence, say } from '../../../narration/sentence.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import { RESOURCE_LABELS, sumOfferedResourcesByAgent, sumResources } from '../../../protocols/mesos/resources.ts'
import { getMesosOperationsAbout } from '../../../protocols/mesos/result.ts'
import { frameworkStateOf, type MesosWorld } from '../../../protocols/mesos/world.ts'
import { formatMesosTaskLabel, getAllFrameworkStyles } from '../model/frameworkStyle.ts'
import { getUnansweredOffers, type OfferOpenToUser } from '../model/openOffers.ts'
import { formatResourcesInWords } from '../text.ts'
import {
  type DraftTaskPlacements,
  findAgentsWithRoomForTask,
  getUnusedOfferedResources,
  getWaitingTask,
  previewTaskPlacement,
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

/** Returns a function that gives the short label of a framework's task, such as "H1". */
export function createTaskLabeler(world: MesosWorld, framework: string): (task: string) => string {
  const identity = getAllFrameworkStyles(world).get(framework)
  const { tasks } = frameworkStateOf(world, framework)
  return (task) => formatMesosTaskLabel(identity, task, tasks[task]?.job)
}

/** Describes the placements that the user has not sent yet. */
export function narrateUnsentOfferAnswer(
  places: DraftTaskPlacements,
  labelOf: (task: string) => string,
  feedback?: string,
): Sentence {
  const placed = formatTruncatedNameList(Object.entries(places).map(([task, agent]) => `${labelOf(task)} on ${agent}`))
  return feedback === undefined
    ? say`You will launch ${changedValueInSentence(placed)} and decline the rest of the offer.`
    : say`You will launch ${placed}. ${changedValueInSentence(feedback)}`
}

/** Previews the effect of dropping a task on an agent. Without an agent, it says where the task fits. */
export function narrateTaskPlacement(
  answer: OfferOpenToUser,
  places: DraftTaskPlacements,
  held: string,
  over: string | undefined,
  labelOf: (task: string) => string,
): Sentence {
  const name = labelOf(held)
  const task = getWaitingTask(answer, held)
  if (over === undefined) {
    const { [held]: _, ...others } = places
    const agents = findAgentsWithRoomForTask(task, getUnusedOfferedResources(answer, others))
    return agents.length === 0
      ? say`Task ${name} needs ${formatResourcesInWords(task)} and ${changedValueInSentence('fits on none of the offered agents')}.`
      : say`Task ${name} needs ${formatResourcesInWords(task)} and fits on ${formatTruncatedNameList(agents)}.`
  }
  if (!answer.offered.has(over))
    return say`Task ${name} cannot run on agent ${over}, because ${changedValueInSentence(`the offer to ${answer.framework} does not include ${over}`)}.`
  const { isPossible, left, spent, stranded, others } = previewTaskPlacement(answer, places, held, over)
  if (!isPossible)
    return say`Task ${name} needs ${formatResourcesInWords(task)}, but the offer has only ${changedValueInSentence(formatResourcesInWords(left))} left on agent ${over}.`
  const remainderText =
    spent.length === 0
      ? `that agent has ${formatResourcesInWords(left)} left`
      : `that agent has no ${spent.map((kind) => RESOURCE_LABELS[kind]).join(' or ')} left`
  if (stranded.length === 0) return say`If you place ${name} on ${over}, ${remainderText}.`
  const verb = stranded.length === 1 ? 'fits' : 'fit'
  const loss = say`If you place ${name} on ${over}, ${remainderText}, and ${changedValueInSentence(`${formatTruncatedNameList(stranded.map(labelOf))} no longer ${verb} anywhere`)}.`
  return others.length === 0 ? loss : say`${loss} You could use ${formatTruncatedNameList(others)} instead.`
}
