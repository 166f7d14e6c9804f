// The result of the user's last gesture, if the job's status and time would not show it.
import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import { isBlankScenarioName } from '../../story/finishedRun.ts'
import { findJobEnd } from '../../story/jobFaults.ts'
import { textReading } from '../../story/outcome.ts'
import { formatMapReduceTasks } from '../jobPhrases.ts'
import { listTaskPlacements } from '../placement/taskPlacements.ts'
import { explainUserPlacement, noteLaterCrash, type UserPlacement } from '../placement/userPlacement.ts'
import type { JobStatement } from './jobResult.ts'
import { type FinishedJobRun, type JobValue, summarizeJobRun } from './jobSummary.ts'

const ACTION_NOUNS: Readonly<Record<string, string>> = {
  addWorker: 'start',
  crash: 'crash',
  recover: 'recovery',
  slow: 'new speed',
}

const isBasedOnBlankScenario = ({ scenario }: FinishedJobRun) => isBlankScenarioName(scenario.basedOn)

/** Returns the user's latest placement, unless the user has added an action since. */
export function findLastUserPlacement({
  scenario,
  changes,
  recording,
  end,
}: FinishedJobRun): UserPlacement | undefined {
  const chosen = scenario.config.map_workers?.at(-1)
  if (chosen === undefined) return undefined
  const actionCount = scenario.actions.filter((action) => action.do !== 'advance').length
  if (changes.length > 0 && actionCount > (chosen.after_actions ?? 0)) return undefined
  const placement = listTaskPlacements(recording).find(({ byUser }) => byUser?.task === chosen.task)?.byUser
  return placement && noteLaterCrash(placement, (worker) => isNodeUp(end, worker))
}

function describeAddedWorker(run: FinishedJobRun, node: Address, isAfterJob: boolean): JobStatement {
  const tasks = summarizeJobRun(run)
    .jobs.flatMap(({ maps, reduces }) => [...maps, ...reduces])
    .filter(({ attempts }) => attempts.some(({ worker }) => worker === node))
  if (tasks.length === 0)
    return {
      outcome: `The new worker ${node} gets no task`,
      detail: [isAfterJob ? 'the job had already finished' : 'the master placed every task on another worker'],
    }
  const isRemote = tasks.some(({ attempts }) =>
    attempts.some(({ worker, locality }) => worker === node && locality !== null && locality !== 'node'),
  )
  const outcome = `The new worker ${node} runs ${formatMapReduceTasks(distinctItems(tasks.map(({ id }) => id)))}`
  return isRemote
    ? { outcome: `${outcome}. It reads its input over the network`, detail: ['it joined with an empty disk'] }
    : { outcome }
}

function describeLastAction(run: FinishedJobRun, isOutputSafe: boolean): JobStatement | undefined {
  const { action, step } = run.changes.at(-1) ?? {}
  if (action === undefined || !step?.node) return undefined
  const { node } = step
  const isAfterJob = step.index > (findJobEnd(run)?.index ?? Infinity)
  if (action.do === 'addWorker') return describeAddedWorker(run, node, isAfterJob)
  // In a lesson, the comparison with the original run shows that a late fault changes nothing.
  if (!isAfterJob || !isBasedOnBlankScenario(run)) return undefined
  const name = run.end.state(node)?.role === 'worker' ? `worker ${node}` : `the ${node}`
  if (action.do === 'crash' && isOutputSafe)
    return {
      outcome: `The crash of ${name} loses no result`,
      detail: ['the job had already finished, and each output file still has a live replica in HDFS'],
    }
  if (action.do !== 'slow' && action.do !== 'recover') return undefined
  return {
    outcome: `The ${ACTION_NOUNS[action.do]} of ${name} changes no task`,
    detail: ['the job had already finished'],
  }
}

export function measureLastChangeOfJob(run: FinishedJobRun, isOutputSafe: boolean): JobValue[] {
  const { action, step } = run.changes.at(-1) ?? {}
  const createValue = (id: string, label: string, text: string, statement: JobStatement): JobValue => ({
    id,
    label,
    reading: textReading(text),
    isDetail: true,
    request: step?.action,
    namesItsCause: true,
    explain: () => ({ kind: 'jobDone', ...statement }),
  })
  const placement = findLastUserPlacement(run)
  if (placement) {
    const { task, worker } = placement
    return [
      createValue(`placement:${task}`, `Your choice for map task ${task}`, worker, explainUserPlacement(placement)),
    ]
  }
  const statement = describeLastAction(run, isOutputSafe)
  if (statement === undefined || action === undefined || step?.action === undefined) return []
  const text = `${ACTION_NOUNS[action.do]} of ${step.node}`
  return [createValue(`lastAction:${run.idOfAction(step.action)}`, 'Your last action', capitalize(text), statement)]
}
