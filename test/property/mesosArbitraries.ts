import * as fc from 'fast-check'
import type { Scenario, ScenarioAction } from '../../src/engine/scenario/scenario.ts'
import { narratedMesosProtocol } from '../../src/narration/mesos/protocol.ts'
import type { MesosConfig } from '../../src/protocols/mesos/scenario/config.ts'
import { mesosMasterNames } from '../../src/protocols/mesos/state.ts'
import { type Document, read } from '../support/scenarios.ts'
import {
  type ActionSeed,
  actionSeed,
  type Branching,
  branching,
  intervention,
  messageFaultAction,
  network,
  pick,
  reliableNetwork,
  seed,
  targetInFlightMessages,
  twoGroups,
  withActionTimes,
} from './arbitraries.ts'

const AGENTS = ['S1', 'S2', 'S3', 'S4']
const FRAMEWORKS = ['Hadoop', 'MPI', 'Spark']

/** Amounts are multiples of 0.1, which exposes floating-point drift in sums that are not rounded. */
const amount = (max: number) => fc.integer({ min: 1, max: max * 10 }).map((n) => n / 10)

const task = fc.record(
  {
    cpus: amount(4),
    mem_gb: amount(4),
    // Tasks are short. A running task only causes periodic reports, so a long task would cost time and test nothing
    // new.
    duration_s: fc.integer({ min: 1, max: 4 }),
    prefers: fc.subarray(['S1', 'S2']),
    count: fc.integer({ min: 1, max: 3 }),
  },
  { requiredKeys: ['cpus', 'mem_gb'] },
)

const framework = (policies: readonly string[]) =>
  fc.record(
    {
      policy: fc.constantFrom(...policies),
      weight: fc.constantFrom(1, 2, 0.5),
      wait_s: fc.integer({ min: 0, max: 6 }),
      refuse_s: fc.integer({ min: 0, max: 6 }),
      tasksPerOffer: fc.integer({ min: 1, max: 3 }),
      role: fc.constantFrom('*', 'a', 'a/b', 'c'),
      failover_timeout_s: fc.constantFrom(0, 5, 100),
      tasks: fc.array(task, { maxLength: 4 }),
    },
    { requiredKeys: ['policy', 'tasks'] },
  )

const cluster = (policies: readonly string[]) =>
  fc
    .record({
      agents: fc.array(fc.record({ cpus: amount(8), mem_gb: amount(8) }), { minLength: 2, maxLength: 4 }),
      frameworks: fc.array(framework(policies), { minLength: 1, maxLength: 3 }),
      allocator: fc.constantFrom('drf', 'fair', 'sum', 'priority'),
      registration: fc.constantFrom('inOrder', 'together'),
      allocation_interval_s: fc.constantFrom(0.2, 1, 3),
      offer_timeout_s: fc.option(fc.constantFrom(0.005, 0.5, 4), { nil: undefined, freq: 2 }),
      report_interval_s: fc.constantFrom(1, 3, 10),
      masters: fc.constantFrom(1, 1, 3),
      quota: fc.option(fc.constant([{ role: 'a', cpus: 1, limit: { mem_gb: 6 } }]), {
        nil: undefined,
        freq: 3,
      }),
    })
    .map(({ agents, frameworks, ...rest }) => ({
      ...rest,
      agents: agents.map((agent, i) => ({ name: AGENTS[i] as string, ...agent })),
      frameworks: frameworks.map((one, i) => ({ name: FRAMEWORKS[i] as string, ...one })),
    }))

interface Cluster {
  readonly agents: readonly { readonly name: string }[]
  readonly frameworks: readonly { readonly name: string }[]
}

const nodesOf = ({ agents, frameworks }: Cluster) => [...agents, ...frameworks].map(({ name }) => name)

/** Returns an action that is valid at any time. */
function anyMesosAction({ verb, a, b, c }: ActionSeed, cluster: Cluster): Document {
  const agent = pick(cluster.agents, a).name
  const { name } = pick(cluster.frameworks, b)
  const refuse = c % 2 === 0 ? {} : { refuse_s: c % 7 }
  if (verb < 10) return { do: 'allocate' }
  if (verb < 25) {
    const launch = { task: `task ${1 + (c % 4)}`, agent }
    const described = c % 3 === 0 ? { ...launch, task: `by hand ${c}`, cpus: 1 + (a % 4), mem_gb: 1 } : launch
    return { do: 'accept', framework: name, launches: c % 5 === 0 ? [] : [described], ...refuse }
  }
  if (verb < 35) return { do: 'decline', framework: name, ...(c % 2 === 0 ? { agents: [agent] } : {}), ...refuse }
  if (verb < 40) return { do: 'revive', framework: name }
  if (verb < 45) return { do: 'suppress', framework: name }
  if (verb < 55) return { do: 'finish', framework: name, task: `task ${1 + (c % 4)}` }
  if (verb < 58) return { do: 'setWeight', role: '*', weight: 1 + (c % 3) }
  if (verb < 60) return { do: 'setQuota', role: 'c', cpus: c % 3 }
  if (verb < 70)
    return {
      do: 'submit',
      framework: name,
      task: { name: `extra ${a} ${b} ${c}`, cpus: 1, mem_gb: 1, duration_s: 2 },
    }
  if (verb < 74) return { do: 'failMaster' }
  return { do: 'advance', seconds: c % 12 }
}

/** Builds a valid script, in which each action is possible for the nodes that exist at that point. */
function scriptedActions(drafts: readonly ActionSeed[], cluster: Cluster): Document[] {
  const crashed: string[] = []
  const submitted = new Set<unknown>()
  const actions = drafts.map((draft): Document | undefined => {
    const { verb, a, b, c } = draft
    const node = pick(['master', ...nodesOf(cluster)], a)
    if (c < 120) {
      if (!crashed.includes(node)) crashed.push(node)
      return { do: 'crash', node }
    }
    if (c < 240) return crashed.length === 0 ? undefined : { do: 'recover', node: crashed.pop() }
    if (c < 280) return { do: 'partition', groups: twoGroups(['master', ...nodesOf(cluster)], b) }
    if (c < 340) return { do: 'heal' }
    const action = anyMesosAction({ ...draft, verb }, cluster)
    const name = action.do === 'submit' ? (action.task as { name: string }).name : undefined
    if (name !== undefined && submitted.has(name)) return undefined
    submitted.add(name)
    return action
  })
  const closing: Document[] = [
    ...(drafts[0]?.a === 7 ? [{ do: 'removeAgent', agent: pick(cluster.agents, 1).name }] : []),
    ...(drafts.length % 4 === 3 ? [{ do: 'removeFramework', framework: pick(cluster.frameworks, 0).name }] : []),
    ...(drafts.length % 3 === 2 ? [{ do: 'addAgent', agent: { name: 'S9', cpus: 4, mem_gb: 4 } }] : []),
  ]
  return [...withActionTimes(actions, drafts), ...closing]
}

function toUserAction(one: ActionSeed & { step: number }, cluster: Cluster): Document {
  const { verb, a, b, c, step } = one
  const node = pick(['master', ...nodesOf(cluster)], a)
  const at = { at_step: step }
  if (verb < 50) return { ...messageFaultAction(verb, b, c), ...at }
  if (verb < 58) return { do: 'crash', node, ...at }
  if (verb < 68) return { do: 'recover', node, ...at }
  const action = anyMesosAction({ verb: c % 60, a, b, c, later_ms: undefined }, cluster)
  return { ...action, ...at }
}

const scenariosOn = (
  policies: readonly string[],
  net: fc.Arbitrary<unknown>,
  actions: { readonly max: number; readonly interventions: number },
): fc.Arbitrary<Scenario> =>
  fc
    .record({
      config: cluster(policies),
      drafts: fc.array(actionSeed, { maxLength: actions.max, size: 'max' }),
      interventions: fc.array(intervention, { maxLength: actions.interventions, size: 'max' }),
      network: net,
      seed,
    })
    .map(({ config, drafts, interventions, network: net, seed: one }) =>
      targetInFlightMessages(
        narratedMesosProtocol,
        read({
          schema: 'clusterscope/1',
          lab: 'mesos',
          title: 'by chance',
          seed: one,
          network: net,
          config: JSON.parse(JSON.stringify(config)),
          actions: [...scriptedActions(drafts, config), ...interventions.map((each) => toUserAction(each, config))],
        }),
      ),
    )

/** Clusters with any mix of crashes, lost and duplicated messages, partitions and manual replies to offers. */
export const mesosScenarios = scenariosOn(['greedy', 'delay', 'manual'], network, {
  max: 8,
  interventions: 4,
})

/**
 * Fault-free clusters with fast replies. Filters last until every framework has had its turn. With shorter filters, the
 * first frameworks would get every offer and the others would starve.
 */
export const faultFreeClusters = scenariosOn(['greedy', 'delay'], fc.constant({ latency_ms: 10 }), {
  max: 0,
  interventions: 0,
}).map((scenario) => {
  const { offer_timeout_s: _, quota: __, ...config } = scenario.config as MesosConfig
  const frameworks = config.frameworks.map((framework) => ({ ...framework, refuse_s: Math.max(1, framework.refuse_s) }))
  return { ...scenario, config: { ...config, frameworks, allocation_interval_s: 0.2 } }
})

/** Clusters with one crash, network partition or lost message that is never repaired. */
export const faultyClusters: fc.Arbitrary<Scenario> = fc
  .record({
    scenario: faultFreeClusters,
    fault: fc.nat({ max: 2 }),
    a: fc.nat({ max: 9 }),
    at_step: fc.nat({ max: 60 }),
  })
  .map(({ scenario, fault, a, at_step }) => {
    const names = ['master', ...nodesOf(scenario.config as Cluster)]
    const actions = [
      { do: 'crash', node: pick(names, a), at_step },
      { do: 'partition', groups: twoGroups(names, a), at_step },
      { ...messageFaultAction(0, a, 0), do: 'drop', at_step },
    ]
    return targetInFlightMessages(narratedMesosProtocol, {
      ...scenario,
      actions: [actions[fault] as unknown as ScenarioAction],
    })
  })

/** Clusters with arbitrary faults, after which all nodes recover, the network heals and time passes. */
export const repairedClusters: fc.Arbitrary<Scenario> = scenariosOn(['greedy', 'delay'], reliableNetwork, {
  max: 8,
  interventions: 4,
}).map((scenario) => {
  const { masters } = scenario.config as MesosConfig
  const nodes = [...mesosMasterNames(masters), ...nodesOf(scenario.config as Cluster)]
  const repairActions: Document[] = [
    ...nodes.map((node) => ({ do: 'recover', node })),
    { do: 'heal' },
    { do: 'advance', seconds: 300 },
  ]
  return { ...scenario, actions: [...scenario.actions, ...(repairActions as unknown as ScenarioAction[])] }
})

/** Scenario documents in which one field is removed or replaced by an arbitrary JSON value. */
export const corruptedDocuments: fc.Arbitrary<unknown> = fc
  .record({
    scenario: mesosScenarios,
    where: fc.array(fc.nat({ max: 99 }), { minLength: 1, maxLength: 6 }),
    value: fc.option(fc.jsonValue(), { nil: undefined }),
  })
  .map(({ scenario, where, value }) => {
    const document = JSON.parse(JSON.stringify(scenario)) as Document
    let at = document
    for (const [i, n] of where.entries()) {
      const names = Object.keys(at)
      const name = names[n % Math.max(1, names.length)] ?? 'extra'
      const inner = at[name]
      if (i === where.length - 1 || typeof inner !== 'object' || inner === null) {
        if (value === undefined) delete at[name]
        else at[name] = value
        return document
      }
      at = inner as Document
    }
    return document
  })

export const mesosBranchings: fc.Arbitrary<Branching> = branching(mesosScenarios, (one, { config }) => [
  toUserAction(one, config as Cluster) as unknown as ScenarioAction,
])
