import type { Address } from '../../engine/kernel/role.ts'
import type { MesosAgentFact, MesosAgentOrFrameworkFact } from '../../protocols/mesos/facts.ts'
import { formatTruncatedNameList } from '../../protocols/mesos/messages.ts'
import { formatResourcesInWords } from '../../protocols/mesos/resources.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { changedValueInSentence, nodeInSentence, say } from '../sentence.ts'
import { formatNumberOfTasks, formatTaskAndJobNames } from './phrases.ts'
import { formatMesosTask, formatMesosTaskAfterOwner } from './taskLabels.ts'

const subject = (self: Address, role = 'agent') =>
  say`${role === 'agent' ? 'Agent' : 'Framework'} ${nodeInSentence(self)}`

export const mesosAgentSentences: SentencesByFactKind<MesosAgentOrFrameworkFact | MesosAgentFact> = {
  registrationConfirmed: ({ role }, self) => ({
    says: say`${subject(self, role)} receives the master’s confirmation that it is registered`,
  }),
  otherMasterIgnored: ({ role, leader }, self) => ({
    says: say`${subject(self, role)} ignores the message, because it accepts messages only from its current leader, ${nodeInSentence(leader)}`,
  }),

  agentRegistering: ({ total, taskCount }, self) => ({
    line: 'register.send',
    value: formatResourcesInWords(total),
    says: say`${subject(self)} has ${formatResourcesInWords(total)} and is running ${formatNumberOfTasks(taskCount)}`,
    sends: say`registers with the master`,
  }),
  reportSent: ({ taskCount }, self) => ({
    line: 'report.send',
    value: formatNumberOfTasks(taskCount),
    says: say`${subject(self)} is running ${formatNumberOfTasks(taskCount)}`,
    sends: say`sends its periodic report to the master`,
  }),
  taskStarted({ launch, isNewExecutor }, self, world) {
    const { framework, task, job } = launch
    const runs = say`${changedValueInSentence(`runs ${formatTaskAndJobNames(formatMesosTask(world, framework, task), job)}`)} with ${formatResourcesInWords(launch)}`
    return [
      { line: 'run.executor', value: 'no executor', outcome: isNewExecutor },
      {
        line: 'run.start',
        value: `${framework}, ${task}`,
        says: isNewExecutor
          ? say`${subject(self)} starts an executor for ${nodeInSentence(framework)}, which ${runs}`
          : say`${subject(self)} ${runs} in ${nodeInSentence(framework)}’s existing executor`,
        sends: say`sends a status update to the master`,
      },
    ]
  },
  oldLaunchIgnored: ({ launch: { framework, task } }, self, world) => ({
    says: say`${subject(self)} ignores a duplicate or outdated request to run ${nodeInSentence(framework)}’s ${formatMesosTaskAfterOwner(world, framework, task)}`,
  }),
  taskFinished: ({ launch }, self, world) => ({
    line: 'ends.send',
    value: `${launch.task} finished`,
    says: say`${subject(self)} ${changedValueInSentence(`finishes ${launch.framework}’s ${formatTaskAndJobNames(formatMesosTaskAfterOwner(world, launch.framework, launch.task), launch.job)}`)}, which used ${formatResourcesInWords(launch)}`,
    sends: say`sends a status update to the master`,
  }),
  statusAcknowledged: ({ update: { framework, task, state } }, self, world) => ({
    line: 'report.send',
    says: say`${subject(self)} learns that ${nodeInSentence(framework)} received the status update for ${formatMesosTask(world, framework, task)} (${state}), so the agent need not resend it`,
  }),
  executorStopped: ({ framework, killed }, self) => ({
    line: 'shutdown.kill',
    value: formatTruncatedNameList(killed),
    says: say`${subject(self)} stops ${nodeInSentence(framework)}’s executor and ${changedValueInSentence(`kills ${formatNumberOfTasks(killed.length)}`)}`,
    ...(killed.length > 0 && { sends: say`sends status updates to the master` }),
  }),
  agentShutDown: ({ taskCount }, self) => ({
    line: 'shutdown.kill',
    says: say`${subject(self)} was removed from the cluster by the master, so it ${changedValueInSentence(`kills ${formatNumberOfTasks(taskCount)}`)}`,
  }),
  oldShutdownIgnored: (_, self) => ({
    says: say`${subject(self)} ignores an outdated shutdown message, because it has registered again since then`,
  }),
}
