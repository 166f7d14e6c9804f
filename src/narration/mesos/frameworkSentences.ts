import type { Address } from '../../engine/kernel/role.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { MesosFrameworkFact } from '../../protocols/mesos/facts.ts'
import { formatAgentNamesInOffer, formatTruncatedNameList } from '../../protocols/mesos/messages.ts'
import type { OfferedResourceList } from '../../protocols/mesos/resources.ts'
import { MAX_LAUNCH_ATTEMPTS } from '../../protocols/mesos/state.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { changedValueInSentence, messageInSentence, nodeInSentence, say } from '../sentence.ts'
import { formatNumberOfTasks, formatTaskAndJobNames, formatTaskLaunches, formatTotalResources } from './phrases.ts'
import { formatMesosTask, formatMesosTasks } from './taskLabels.ts'

const subject = (self: Address) => say`Framework ${nodeInSentence(self)}`
const replyWithDecline = (parts: OfferedResourceList) =>
  say`replies with ${messageInSentence(`decline(${formatAgentNamesInOffer(parts)})`)}`
const putsBack = (tasks: string) => changedValueInSentence(`puts ${tasks} back in its queue`)

export const mesosFrameworkSentences: SentencesByFactKind<MesosFrameworkFact> = {
  frameworkRegistering: ({ taskCount }, self) => ({
    line: 'register.framework',
    says: say`${subject(self)} has ${formatNumberOfTasks(taskCount)} waiting to run`,
    sends: say`registers with the master`,
  }),
  configured: ({ refuse_us, suppresses }, self) => ({
    says: say`${subject(self)} now ${changedValueInSentence(`blocks new offers of declined resources for ${refuse_us / 1e6} s`)} and ${suppresses ? 'wants no offers while idle' : 'receives offers even while idle'}`,
  }),
  tasksSubmitted: ({ tasks }, self) => ({
    line: 'submit.queue',
    value: formatTruncatedNameList(tasks),
    says: say`${subject(self)} adds ${changedValueInSentence(tasks.length === 0 ? 'no new tasks' : formatCount(tasks.length, 'new task'))} to its queue`,
  }),
  schedulerStopped: (_, self) => ({
    says: say`${subject(self)} has been removed from the cluster, so its scheduler stops`,
  }),

  duplicateOfferIgnored: (_, self) => ({ says: say`${subject(self)} ignores a duplicate of an earlier offer` }),
  offerLeftToUser: ({ parts }, self) => ({
    line: 'offer.pick',
    value: 'you decide',
    says: say`${subject(self)} is offered ${changedValueInSentence(formatTotalResources(parts))} on ${formatAgentNamesInOffer(parts)}. You are its scheduler, so you decide how to answer`,
  }),
  decisionStarted: ({ parts, think_us }, self) => ({
    line: 'offer.think',
    value: `${think_us / 1e6} s`,
    says: say`${subject(self)} sees ${formatTotalResources(parts)} available on ${formatAgentNamesInOffer(parts)} and ${changedValueInSentence(`needs ${think_us / 1e6} s to decide`)}`,
  }),
  tasksPlaced({ launches, willSuppress, scheduler }, self, world) {
    const list =
      launches.length > 2
        ? `${launches.length} tasks on ${formatTruncatedNameList(distinctItems(launches.map(({ agent }) => agent)))}`
        : launches.map(({ task, agent }) => `${formatMesosTask(world, self, task)} on ${agent}`).join(' and ')
    const value = formatTaskLaunches(launches)
    const tasks = launches.length === 1 ? 'the task' : 'the tasks'
    const accepts = willSuppress
      ? say`replies with ${messageInSentence('accept')}, declines the rest`
      : say`replies with ${messageInSentence('accept')} and declines the rest of the offer`
    const commits =
      scheduler === 'sharedState' ? say`tries to commit ${tasks} to the shared state` : say`launches ${tasks}`
    return [
      { line: 'offer.pick', value },
      {
        line: 'offer.reply',
        value,
        says: say`${subject(self)} places ${changedValueInSentence(list)}`,
        sends: scheduler === undefined ? accepts : commits,
      },
    ]
  },
  declinedForLocality: ({ parts, task, prefers }, self, world) => ({
    line: 'offer.pick',
    value: 'no preferred agent',
    says: say`${subject(self)} waits for agent ${prefers.join(' or ')}, where the input of ${formatMesosTask(world, self, task)} is stored`,
    sends: replyWithDecline(parts),
  }),
  declinedAsUnusable: ({ parts, hasWaitingTasks }, self) => ({
    line: 'offer.pick',
    value: 'no task fits',
    says: say`${subject(self)} has no ${hasWaitingTasks ? `task that fits ${parts.length > 1 ? 'a single agent in ' : ''}the offer of ${formatTotalResources(parts)} on ${formatAgentNamesInOffer(parts)}` : 'waiting tasks'}`,
    sends: replyWithDecline(parts),
  }),
  declinedByUser: ({ agents }, self) => ({
    line: 'offer.reply',
    says: say`${subject(self)} declines ${changedValueInSentence(agents === null ? 'the offer' : `the resources on ${formatTruncatedNameList(agents)}`)} at your request`,
    sends: say`sends ${messageInSentence(agents === null ? 'decline' : `decline(${formatTruncatedNameList(agents)})`)} to the master`,
  }),
  noTasksChosen: (_, self) => ({
    line: 'offer.reply',
    says: say`You chose no tasks, so framework ${nodeInSentence(self)} launches nothing`,
    sends: say`declines the offer`,
  }),
  answerPrepared: (_, self) => ({ says: say`${subject(self)} will send your answer as soon as the offer arrives` }),
  noOfferToAnswer: (_, self) => ({ says: say`${subject(self)} has no open offer to answer` }),
  offerDiscarded({ requeued, abandoned }, self, world) {
    const discards =
      requeued.length === 0
        ? 'the offer, because the master has withdrawn it'
        : say`the withdrawn offer and ${putsBack(formatMesosTasks(world, self, requeued))}`
    const abandons =
      abandoned.length === 0
        ? []
        : say`. It abandons ${changedValueInSentence(formatMesosTasks(world, self, abandoned))}, because ${MAX_LAUNCH_ATTEMPTS} attempts to launch used offers that were no longer open`
    return { line: 'offer.rescinded', says: say`${subject(self)} discards ${discards}${abandons}` }
  },
  conflictReceived: ({ requeued }, self, world) => ({
    says:
      requeued.length > 0
        ? say`${subject(self)} chose resources that were already taken, so it ${putsBack(formatMesosTasks(world, self, requeued))}`
        : say`${subject(self)} has already handled this conflict and ignores the message`,
  }),
  localityWaitEnded: ({ tasks, wait_us }, self, world) => ({
    says:
      tasks.length > 0
        ? say`${subject(self)} has waited ${wait_us / 1e6} s for data locality and now lets ${formatMesosTasks(world, self, tasks)} run ${changedValueInSentence('on any agent')}`
        : say`${subject(self)} stops waiting for data locality, because all tasks of the job are already placed`,
  }),

  offersToggledByUser: ({ wantsOffers }, self) => ({
    says: say`${subject(self)} ${wantsOffers ? 'wants offers again, including resources that it declined earlier' : 'does not need resources for now'}`,
  }),
  suppressSent: ({ scheduler }) => ({
    line: 'offer.suppress',
    sends:
      scheduler === undefined
        ? say`asks the master to stop sending offers`
        : say`tells the master that its queue is empty`,
  }),
  reviveSent: ({ scheduler }) => ({
    line: 'submit.revive',
    sends:
      scheduler === undefined
        ? say`asks the master for offers (revive)`
        : say`tells the master that it has waiting tasks`,
  }),
  heartbeatAnswered({ hasLostReplies, hasMissedOffers }, self) {
    const missed = {
      says: say`${subject(self)} learns from a heartbeat about ${changedValueInSentence('an offer that it had missed')}`,
    }
    if (!hasLostReplies)
      return hasMissedOffers ? missed : { says: say`${subject(self)} answers the master’s heartbeat` }
    const resent = {
      line: 'offer.reply',
      says: say`${subject(self)} learns from a heartbeat that the master has not received its reply to an offer`,
      sends: say`${changedValueInSentence('resends the reply')}`,
    }
    return hasMissedOffers ? [resent, missed] : resent
  },

  statusRecorded: ({ update: { task, state }, agent, job }, self, world) => ({
    line: 'update.state',
    value: state,
    says:
      state === 'running'
        ? say`${subject(self)} learns that ${changedValueInSentence(`${formatMesosTask(world, self, task)} has started`)} on agent ${nodeInSentence(agent)}`
        : say`${subject(self)} learns that ${formatTaskAndJobNames(formatMesosTask(world, self, task), job)} on agent ${nodeInSentence(agent)} ${state === 'finished' ? 'has' : 'was'} ${changedValueInSentence(state)}`,
    ...(state !== 'running' && { sends: say`acknowledges the status update` }),
  }),
  oldStatusIgnored: ({ update: { task, state }, agent }, self, world) => ({
    says: say`${subject(self)} ignores a duplicate or outdated status update for ${formatMesosTask(world, self, task)} on agent ${nodeInSentence(agent)} (${state})`,
  }),
  taskRequeued: ({ task, agent }, self, world) => ({
    line: 'update.requeue',
    value: task,
    says: say`${subject(self)} learns that ${formatMesosTask(world, self, task)} was lost on agent ${nodeInSentence(agent)}, so it ${changedValueInSentence('queues the task again')}`,
  }),
  taskAbandoned: ({ task }, self, world) => ({
    line: 'update.requeue',
    says: say`${subject(self)} abandons ${changedValueInSentence(formatMesosTask(world, self, task))} after ${MAX_LAUNCH_ATTEMPTS} failed attempts`,
  }),
}
