import { outcomeOfVerdict } from '../../src/engine/checker/property.ts'
import type { World } from '../../src/engine/kernel/world.ts'
import { sentenceToText } from '../../src/engine/record/stepNote.ts'
import { ScenarioRun } from '../../src/engine/run/run.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { serializeScenario } from '../../src/engine/scenario/parse.ts'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { narratedMesosProtocol } from '../../src/narration/mesos/protocol.ts'
import { diagnoseStuckMesosTasks } from '../../src/narration/mesos/stuck.ts'
import { scenarioFormats } from '../../src/narration/registry.ts'
import { leadingMasterState } from '../../src/protocols/mesos/leader.ts'
import { type Resources, resourcesFit, sumResources } from '../../src/protocols/mesos/resources.ts'
import type { FrameworkState, MesosNodeState, MesosTaskAttempt } from '../../src/protocols/mesos/state.ts'
import { parseScenario } from '../support/parseScenario.ts'
import { recorded } from '../support/scenarios.ts'
import { demand, demandEqual, engineLaws, type Law, law } from './laws.ts'
import {
  corruptedDocuments,
  faultFreeClusters,
  faultyClusters,
  mesosBranchings,
  mesosScenarios,
  repairedClusters,
} from './mesosArbitraries.ts'
import { runWithRemedies } from './runWithRemedies.ts'

/** Far more steps than any of these small clusters can need. */
const MAX_STEPS = 60_000

/** The fields of the lab's result that the laws check. */
interface Result {
  readonly offers: readonly {
    readonly resources: Readonly<Record<string, Resources>>
    readonly outcome: string
  }[]
  readonly tasks: readonly ({
    readonly agent: string | null
    readonly state: string
    readonly started_us: number | null
    readonly ended_us: number | null
  } & Resources)[]
  readonly agents: readonly {
    readonly name: string
    readonly total: Resources
    readonly free: Resources
    readonly state: string
  }[]
  readonly utilization: Resources
  readonly properties: Readonly<Record<string, string>>
}

/** Returns the result of a run. Throws if the run does not end. */
function resultOf(scenario: Scenario): Result {
  const run = new ScenarioRun(narratedMesosProtocol, scenario)
  demand(run.toEnd(MAX_STEPS), () => `the run has not ended after ${MAX_STEPS} steps`)
  return simulate(narratedMesosProtocol, scenario) as unknown as Result
}

/**
 * Recomputes the resources from tasks and offers, and returns every mismatch in the master's allocation state or on an
 * agent.
 */
function findAccountingErrors(world: World<MesosNodeState>): string[] {
  const master = leadingMasterState(world)
  const errors: string[] = []
  for (const [name, { state, total, tasks, free }] of Object.entries(master.agents)) {
    if (state !== 'active') continue
    const offered = master.offers.flatMap(({ parts }) => parts.filter(({ agent }) => agent === name))
    const given = [...tasks, ...offered, free]
    if (JSON.stringify(sumResources(given)) !== JSON.stringify(total))
      errors.push(`${name}: ${JSON.stringify(sumResources(given))}`)
    if (given.some(({ cpus, mem_gb }) => cpus < 0 || mem_gb < 0)) errors.push(`${name} holds negative resources`)
  }
  for (const [name, { allocated, offered }] of Object.entries(master.frameworks)) {
    const active = Object.values(master.agents).filter(({ state }) => state === 'active')
    const tasks = active.flatMap((agent) => agent.tasks.filter(({ framework }) => framework === name))
    if (JSON.stringify(sumResources(tasks)) !== JSON.stringify(allocated))
      errors.push(`${name} holds ${JSON.stringify(allocated)}`)
    const open = master.offers.filter(({ framework }) => framework === name)
    if (JSON.stringify(sumResources(open.flatMap(({ parts }) => parts))) !== JSON.stringify(offered))
      errors.push(`${name} is offered ${JSON.stringify(offered)}`)
  }
  for (const address of world.addresses) {
    const state = world.state(address)
    if (state?.role === 'agent' && !resourcesFit(sumResources(state.tasks), state.total))
      errors.push(`${address} is over capacity`)
  }
  return errors
}

/** Returns the tasks that are running on live agents, formatted as "Hadoop’s task 1, attempt 2". */
function runningIn(world: World<MesosNodeState>): string[] {
  return world.addresses.flatMap((address) => {
    const state = world.state(address)
    return state?.role === 'agent' && world.status(address) === 'up' ? state.tasks.map(nameOf) : []
  })
}

const nameOf = ({ framework, task, attempt }: MesosTaskAttempt) => `${framework}’s ${task}, attempt ${attempt}`

const duplicates = (names: readonly string[]) => names.filter((name, i) => names.indexOf(name) !== i)

/**
 * Returns the tasks that are in two states or on two agents at once, and the offers whose operation disagrees with the
 * masters' state.
 */
function findInconsistencies(world: World<MesosNodeState>): string[] {
  const allocation = leadingMasterState(world)
  const allocatedTasks = Object.values(allocation.agents).flatMap(({ state, tasks }) =>
    state === 'active' ? tasks : [],
  )
  const inconsistencies = [...duplicates(runningIn(world)), ...duplicates(allocatedTasks.map(nameOf))]
  const open = new Set<unknown>()
  for (const address of world.addresses) {
    const state = world.state(address)
    if (state?.role === 'master') for (const { operation } of state.offers) open.add(operation)
    if (state?.role !== 'framework') continue
    const waiting = Object.keys(state.tasks).filter((name) => state.tasks[name]?.state === 'waiting')
    if (JSON.stringify(waiting.sort()) !== JSON.stringify([...state.queue].sort()))
      inconsistencies.push(`${address} queues ${state.queue.join()} while ${waiting.join()} wait`)
  }
  for (const { id, description, returned_us } of world.operations) {
    const { of, offer } = description as { of: string; offer?: number }
    if (of === 'offer' && (returned_us === undefined) !== open.has(id)) inconsistencies.push(`offer ${offer}`)
  }
  return inconsistencies
}

/** Returns the tasks on which frameworks and agents still disagree after the cluster has recovered. */
function findDisagreements(world: World<MesosNodeState>): string[] {
  const running = runningIn(world)
  const believed: string[] = []
  for (const address of world.addresses) {
    const state = world.state(address)
    if (state?.role !== 'framework' || world.status(address) !== 'up') continue
    const framework = String(address)
    for (const [task, { state: status, attempt }] of Object.entries(state.tasks))
      if (status === 'running' || status === 'staging') believed.push(nameOf({ framework, task, attempt }))
  }
  return [
    ...running.filter((name) => !believed.includes(name)).map((name) => `${name} runs without a framework`),
    ...believed.filter((name) => !running.includes(name)).map((name) => `${name} runs without an agent`),
  ]
}

export const mesosLaws: readonly Law[] = [
  ...engineLaws('mesos', narratedMesosProtocol, mesosScenarios, mesosBranchings, 20),

  law('mesos: a serialized scenario parses to the same scenario', 100, mesosScenarios, (scenario) => {
    const again = parseScenario(serializeScenario(scenario), scenarioFormats)
    demand(again.ok, () => 'the serialized scenario is rejected')
    demandEqual(again.scenario, scenario, 'the scenarios')
  }),

  law(
    'mesos: a corrupted file is either rejected with validation errors or runs, and never throws',
    300,
    corruptedDocuments,
    (document) => {
      const result = parseScenario(JSON.stringify(document), scenarioFormats)
      if (result.ok)
        demand(new ScenarioRun(narratedMesosProtocol, result.scenario).toEnd(MAX_STEPS), () => 'its run does not end')
      else
        demand(
          result.errors.every(({ text }) => text !== ''),
          () => 'a validation error has no text',
        )
    },
  ),

  law(
    'mesos: every run ends despite message loss, delay, duplication, crashes and unanswered offers',
    400,
    mesosScenarios,
    (scenario) => {
      const run = new ScenarioRun(narratedMesosProtocol, scenario)
      demand(run.toEnd(MAX_STEPS), () => `the run has not ended after ${MAX_STEPS} steps`)
    },
  ),

  law(
    'mesos: after every step, nothing is over-allocated and the allocation state is consistent',
    200,
    mesosScenarios,
    (scenario) => {
      const run = new ScenarioRun(narratedMesosProtocol, scenario)
      demandEqual(findAccountingErrors(run.kernel), [], 'the violations at the start and the empty list')
      while (run.step())
        demandEqual(
          findAccountingErrors(run.kernel),
          [],
          `the violations after step ${run.kernel.steps} and the empty list`,
        )
    },
  ),

  law(
    'mesos: at every step, a task has one state and one location, and an offer is either open or closed',
    150,
    mesosScenarios,
    (scenario) => {
      const run = new ScenarioRun(narratedMesosProtocol, scenario)
      while (run.step())
        demandEqual(
          findInconsistencies(run.kernel),
          [],
          `the inconsistencies after step ${run.kernel.steps} and the empty list`,
        )
    },
  ),

  law(
    'mesos: after crashes, partitions and message loss, all nodes agree on the running tasks once the cluster recovers',
    150,
    repairedClusters,
    (scenario) => {
      const run = new ScenarioRun(narratedMesosProtocol, scenario)
      demand(run.toEnd(MAX_STEPS), () => `the run has not ended after ${MAX_STEPS} steps`)
      const { kernel } = run
      // A user action with `at_step` may happen after the repair actions.
      const areAllUp = kernel.addresses.every((address) => kernel.status(address) !== 'crashed')
      if (areAllUp && kernel.networkPartition === undefined)
        demandEqual(findDisagreements(kernel), [], 'the disagreements and the empty list')
    },
  ),

  law('mesos: NoAgentOverCapacity and OneOfferAtATime hold at every step', 100, mesosScenarios, (scenario) => {
    const always = narratedMesosProtocol.suite.properties.map(({ kind }) => kind === 'always')
    for (const { index, verdicts } of recorded(narratedMesosProtocol, scenario).steps) {
      demand(
        verdicts.every((verdict, i) => outcomeOfVerdict(verdict) !== 'violated' || !always[i]),
        () => `violated at step ${index}`,
      )
    }
  }),

  law(
    'mesos: without faults, every task that fits on an agent finishes, or waits for a task that never ends',
    200,
    faultFreeClusters,
    (scenario) => {
      const { tasks, agents } = resultOf(scenario)
      const endless = tasks.some(({ state, ended_us }) => state === 'running' && ended_us === null)
      for (const one of tasks) {
        const fitsAnyAgent = agents.some(({ total }) => resourcesFit(one, total))
        if (!fitsAnyAgent)
          demand(one.state === 'waiting', () => `${JSON.stringify(one)} ran although no agent is large enough`)
        else if (!endless) demand(one.state === 'finished', () => `${JSON.stringify(one)} did not run`)
      }
    },
  ),

  law(
    'mesos: without faults, the allocation state eventually matches the agents, and no offer stays open',
    150,
    faultFreeClusters,
    (scenario) => {
      const result = resultOf(scenario)
      demandEqual(result.properties.BooksAgree, 'holds', 'the verdict and "holds"')
      const { offers, utilization } = result
      demandEqual(
        offers.filter(({ outcome }) => outcome === 'open'),
        [],
        'the open offers and the empty list',
      )
      demand(resourcesFit(utilization, { cpus: 1, mem_gb: 1 }), () => `utilization ${JSON.stringify(utilization)}`)
    },
  ),

  law(
    'mesos: the report at the end of a run matches the state of the tasks and nodes',
    60,
    faultyClusters,
    (scenario) => {
      const run = new ScenarioRun(narratedMesosProtocol, scenario)
      run.toEnd()
      const { kernel } = run
      const tasksOf = (framework: string) => (kernel.state(framework) as FrameworkState | undefined)?.tasks ?? {}
      /**
       * Returns whether the last attempt of a task finished. An attempt that was declared lost is retried, so it does not
       * count.
       */
      const hasFinished = (framework: string, task: string) =>
        tasksOf(framework)[task]?.state !== 'waiting' &&
        kernel.operations.some(({ description, result }) => {
          const one = description as { framework?: string; task?: string; attempt?: number }
          const { state } = Object(result) as { state?: string }
          return (
            one.framework === framework &&
            one.task === task &&
            one.attempt === tasksOf(framework)[task]?.attempt &&
            state === 'finished'
          )
        })
      for (const { claim, says } of diagnoseStuckMesosTasks(kernel)) {
        if (claim === undefined) continue
        const { kind, framework } = claim
        const tasks = kind === 'tasksWait' ? Object.keys(tasksOf(framework)) : [claim.task]
        const areFinished = tasks.every((task) => hasFinished(framework, task))
        demand(
          areFinished === (kind === 'finishedUnnoticed'),
          () => `the claim ${kind} is false: ${sentenceToText(says)}`,
        )
      }
    },
  ),

  law(
    'mesos: tasks that still wait at the end report the reason, and the suggested remedy lets them finish',
    12,
    faultyClusters,
    (scenario) => {
      const { tasks, stuck } = runWithRemedies(narratedMesosProtocol, scenario, 12) as unknown as Result & {
        stuck: unknown[]
      }
      const waiting = tasks.filter(({ state }) => state === 'waiting' || state === 'staging')
      demand(waiting.length === 0 || stuck.length > 0, () => `no reason is reported for ${JSON.stringify(waiting)}`)
    },
  ),
]
