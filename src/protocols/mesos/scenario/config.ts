import * as v from 'valibot'
import type { LabAction, Scenario } from '../../../engine/scenario/scenario.ts'
import {
  commonActionSchemas,
  defineActionSchema,
  integerSchema,
  limitedListSchema,
  numberSchema,
} from '../../../engine/scenario/schema.ts'
import {
  isObject,
  optionalField,
  strictObjectSchema,
  unionSchemaWithOptionSelector,
  withDescription,
} from '../../../engine/scenario/schemaHelpers.ts'
import { roundToThousandths } from '../resources.ts'

/** Size limits of a scenario, chosen so that the page can display the run and the recording fits in memory. */
export const MESOS_LIMITS = {
  /**
   * More agents would use too much memory, because the page stores a list of all agents for each step that changes an
   * allocation. A run with 2,000 tasks takes 0.4 GB with 1,000 agents, and 1.1 GB with 2,000 agents.
   */
  agents: 1000,
  /** The figure has space for the names of only this many frameworks. */
  frameworks: 20,
  tasks: 2000,
  prefers: 20,
  /** Maximum duration of a task, a filter or a wait, in seconds. */
  seconds: 100_000,
} as const

/** The pattern of a name: a letter and up to 23 more characters, of which the last is not a space. */
const NAME_PATTERN = '[A-Za-z](?:[A-Za-z0-9 _.-]{0,22}[A-Za-z0-9_.-])?'

/** Default number of seconds between two reports of an agent. */
export const DEFAULT_AGENT_REPORT_INTERVAL_s = 15

/**
 * Returns the schema of a name. Names are used as object keys, so properties of `Object.prototype` are rejected: they
 * would look like existing entries.
 */
function name(what: string) {
  const expected = `${what}: a letter, then up to 23 letters, digits, spaces, "_", "." or "-"`
  return v.pipe(
    v.string(expected),
    v.regex(new RegExp(`^${NAME_PATTERN}$`), expected),
    v.check((found) => !(found in Object.prototype), expected),
  )
}

const nodeName = name('a name')
const taskName = name('a task name')

const isThousandths = (amount: number) => Math.abs(amount * 1000 - Math.round(amount * 1000)) < 1e-6

/**
 * Returns the schema of a resource amount with at most 3 decimal places. The description must come before
 * `v.transform`, because the conversion to JSON Schema cannot represent a transform.
 */
function quantity(meaning: string, min: number, max: number) {
  const expected = `a number from ${min} to ${max} with at most 3 decimal places`
  return v.pipe(
    v.number(expected),
    v.minValue(min, expected),
    v.maxValue(max, expected),
    v.check(isThousandths, expected),
    v.description(meaning),
    v.transform(roundToThousandths),
  )
}

const cpus = quantity('Number of CPUs. Fractions are allowed.', 0.001, 10_000)
const mem_gb = quantity('Memory in GB.', 0.001, 1_000_000)
/** Resource kinds that most scenarios omit. */
const optionalResources = {
  gpus: v.optional(quantity('Number of GPUs.', 0, 10_000)),
  net_mbps: v.optional(quantity('Network bandwidth in Mb/s.', 0, 10_000_000)),
}
const resources = { cpus, mem_gb, ...optionalResources }
const weight = withDescription(
  'The weight for fair sharing. Weight 2 gives twice as large a share of the cluster as weight 1.',
  numberSchema(0.001, 1000),
)
const seconds = (min: number) => numberSchema(min, MESOS_LIMITS.seconds)
const EXPECTED_ROLE =
  '"*" or a role name of at most 24 characters. A name starts with a letter and may contain letters, digits, spaces, "_", "." and "-". Use "/" to nest roles'
const role = withDescription(
  'The name of a role: a group of frameworks that is treated as one unit when resources are shared. "*" is the default role. "a/b" is the subgroup b of the role a.',
  v.pipe(
    v.string(EXPECTED_ROLE),
    v.regex(new RegExp(`^(?:\\*|${NAME_PATTERN}(?:\\/${NAME_PATTERN}){0,4})$`), EXPECTED_ROLE),
    v.check((found) => !(found in Object.prototype), EXPECTED_ROLE),
  ),
)
const topRole = withDescription(
  'The name of a role (a group of frameworks). It cannot be a subgroup such as "a/b".',
  v.pipe(
    role,
    v.check((found) => !found.includes('/'), 'a top-level role (without "/")'),
  ),
)

const quotaFields = {
  role: topRole,
  cpus: v.optional(quantity('Number of CPUs guaranteed to the role.', 0, 10_000)),
  mem_gb: v.optional(quantity('Memory in GB guaranteed to the role.', 0, 1_000_000)),
  ...optionalResources,
  limit: optionalField(
    'The maximum resources that the role may hold. If omitted, there is no limit.',
    strictObjectSchema({
      cpus: v.optional(quantity('Number of CPUs.', 0, 10_000)),
      mem_gb: v.optional(quantity('Memory in GB.', 0, 1_000_000)),
      ...optionalResources,
    }),
  ),
}

const agent = strictObjectSchema({
  name: withDescription('The name of the agent.', nodeName),
  ...resources,
  rack: optionalField('The rack that contains the agent.', nodeName),
})

const agents = unionSchemaWithOptionSelector(
  [
    withDescription('A list of agents.', limitedListSchema(agent, MESOS_LIMITS.agents, 'agents')),
    withDescription(
      'Identical agents, named S1, S2, …',
      strictObjectSchema({
        count: withDescription('Number of agents.', integerSchema(0, MESOS_LIMITS.agents)),
        ...resources,
      }),
    ),
  ],
  'a list of agents, or {"count", "cpus", "mem_gb"}',
  (value) => (Array.isArray(value) ? 0 : isObject(value) ? 1 : undefined),
)

const prefers = limitedListSchema(nodeName, MESOS_LIMITS.prefers, 'agents')

const task = strictObjectSchema({
  name: optionalField('The name of the task. If omitted, a framework’s tasks are named task 1, task 2, …', taskName),
  job: optionalField('The job that the task belongs to.', taskName),
  ...resources,
  duration_s: optionalField(
    'Running time in seconds. If omitted, the task runs until a finish action ends it.',
    seconds(0.001),
  ),
  prefers: optionalField('The agents that store the task’s input.', prefers, []),
  remote_duration_s: optionalField(
    'Running time in seconds on an agent that does not store the task’s input. If omitted, duration_s applies everywhere. The global scheduler plans with duration_s only.',
    seconds(0.001),
  ),
  count: optionalField(
    'Number of identical tasks to create. For example, a count of 3 with the name "task 1" creates task 1, task 2 and task 3.',
    integerSchema(1, MESOS_LIMITS.tasks),
    1,
  ),
})

const tasks = limitedListSchema(task, MESOS_LIMITS.tasks, 'tasks')
const refuse_s = withDescription(
  'Seconds that the master waits before it offers declined resources to the same framework again.',
  seconds(0),
)

/** The fields for a scheduler's decision time. A value in a framework overrides the value for the whole cluster. */
const decisionTimeFields = {
  decision_s: optionalField(
    'Seconds that a scheduler needs per job to decide where the tasks run. A framework’s own value overrides the value for the whole cluster.',
    seconds(0),
  ),
  per_task_s: optionalField(
    'Seconds that a scheduler needs for each task of a job to decide where it runs. This time is added to decision_s, the time per job.',
    seconds(0),
  ),
}

const frameworkName = withDescription('The name of the framework.', nodeName)

export const mesosFrameworkSchema = strictObjectSchema({
  name: frameworkName,
  role: v.optional(role, '*'),
  weight: v.optional(weight, 1),
  policy: optionalField(
    'How the framework answers the master’s offers. With "greedy", it starts a task at once, if possible on an agent that stores the task’s input. With "delay", it waits up to wait_s seconds for such an agent. With "manual", you answer each offer.',
    v.picklist(['greedy', 'delay', 'manual']),
    'greedy',
  ),
  wait_s: optionalField(
    'The number of seconds that a job waits for an agent that stores its input. Used only if the policy is "delay".',
    seconds(0),
    5,
  ),
  refuse_s: v.optional(refuse_s, 5),
  suppresses: optionalField(
    'If true, the framework asks the master to stop sending offers while it has no waiting tasks. If false, it keeps receiving and declining offers.',
    v.boolean('true or false'),
    true,
  ),
  declines_when_idle: optionalField(
    'If true, a framework with the policy "manual" declines offers by itself while it has no waiting tasks.',
    v.boolean('true or false'),
  ),
  tasksPerOffer: optionalField(
    'Maximum number of tasks that the framework launches per offer. It declines the rest of the offer, and the master may offer those resources to it again at once.',
    integerSchema(1, MESOS_LIMITS.tasks),
  ),
  failover_timeout_s: optionalField(
    'Seconds that the framework’s tasks keep running after its scheduler disconnects. If omitted, they are never killed.',
    seconds(0),
  ),
  tasks: optionalField('The framework’s tasks, in queue order.', tasks, []),
  ...decisionTimeFields,
})

export const mesosConfigSchema = strictObjectSchema({
  agents: withDescription('The machines of the cluster.', agents),
  frameworks: withDescription(
    'The frameworks that share the cluster.',
    limitedListSchema(mesosFrameworkSchema, MESOS_LIMITS.frameworks, 'frameworks'),
  ),
  allocator: optionalField(
    'How the master picks the framework that gets the next offer. "drf" (dominant resource fairness) takes each framework’s largest share of any resource, and picks the framework for which this share is lowest. "fair" picks the framework with the lowest share of the CPUs. "sum" adds up each framework’s shares of all resources, and picks the lowest sum. "priority" prefers frameworks that are earlier in the list.',
    v.picklist(['drf', 'fair', 'sum', 'priority']),
    'drf',
  ),
  registration: optionalField(
    'When the master makes its first offer. "inOrder": as soon as one framework has registered, so that framework is offered the whole cluster. "together": when all frameworks in the list have registered, or after 10 seconds if one is missing. A master that takes over waits in the same way.',
    v.picklist(['inOrder', 'together']),
    'inOrder',
  ),
  allocation_interval_s: optionalField(
    'Seconds between allocation rounds, in which the master offers free resources. An extra round runs when a framework registers or asks for offers again.',
    seconds(0.1),
    1,
  ),
  offer_timeout_s: optionalField(
    'Seconds after which the master withdraws an offer that the framework has not answered.',
    seconds(0.001),
  ),
  min_offer_cpus: optionalField(
    'The minimum offer size. The master offers nothing on an agent until this many of its CPUs are free, so that small tasks cannot starve a large task.',
    integerSchema(1, 1000),
  ),
  report_interval_s: optionalField(
    'Seconds between the status reports (heartbeats) that each agent sends to the master. The master marks an agent dead after five missed reports.',
    seconds(0.1),
    DEFAULT_AGENT_REPORT_INTERVAL_s,
  ),
  quota: optionalField(
    'Quotas: resources that are reserved for a role (a group of frameworks), even if other roles want them.',
    limitedListSchema(strictObjectSchema(quotaFields), MESOS_LIMITS.frameworks, 'roles'),
  ),
  masters: optionalField(
    'Number of masters. The first is the leader, and the others are standbys.',
    integerSchema(1, 5),
    1,
  ),
  scheduler: optionalField(
    'The scheduler architecture. "mesos": the master offers resources, and the frameworks place their tasks. "static": each framework has its own fixed set of agents. "global": the master knows all tasks in advance and places them. "sharedState": all frameworks see all free resources, and the first framework to claim a resource gets it.',
    v.picklist(['mesos', 'static', 'global', 'sharedState']),
    'mesos',
  ),
  ...decisionTimeFields,
})

const refuse = v.optional(refuse_s)

const launch = strictObjectSchema({
  task: withDescription('The name of a waiting task or of a new task.', taskName),
  agent: withDescription('An agent that is included in the offer.', nodeName),
  cpus: v.optional(cpus),
  mem_gb: v.optional(mem_gb),
  ...optionalResources,
  duration_s: optionalField(
    'Running time of a new task in seconds. If omitted, the task runs until a finish action ends it.',
    seconds(0.001),
  ),
})

const ownActions = [
  defineActionSchema('addAgent', 'Adds an agent to the cluster.', { agent: withDescription('The new agent.', agent) }),
  defineActionSchema('removeAgent', 'Removes an agent from the cluster. Its tasks are lost.', {
    agent: withDescription('The name of the agent.', nodeName),
  }),
  defineActionSchema('addFramework', 'Adds a framework to the cluster.', {
    framework: withDescription('The new framework.', mesosFrameworkSchema),
  }),
  defineActionSchema('removeFramework', 'Removes a framework from the cluster. Its tasks are killed.', {
    framework: frameworkName,
  }),
  defineActionSchema('submit', 'Submits new tasks to a framework.', {
    framework: frameworkName,
    task: withDescription('The task to submit.', task),
  }),
  defineActionSchema(
    'accept',
    'Accepts the offers that a framework has not answered yet. The framework launches the given tasks and declines the remaining resources.',
    {
      framework: frameworkName,
      launches: withDescription(
        'The tasks to launch, each with its agent.',
        limitedListSchema(launch, MESOS_LIMITS.tasks, 'launches'),
      ),
      refuse_s: refuse,
      on_arrival: optionalField(
        'If true, and the framework holds no offer, this answer applies to the next offer that arrives, in place of the framework’s policy. The answer is discarded if its tasks do not fit that offer.',
        v.boolean('true or false'),
      ),
    },
  ),
  defineActionSchema(
    'decline',
    'Declines the offers that a framework has not answered yet, either completely or only for some agents.',
    {
      framework: frameworkName,
      agents: optionalField(
        'The agents whose resources are declined. If omitted, all offered resources are declined.',
        v.pipe(
          v.array(nodeName),
          v.minLength(1, 'at least one agent'),
          v.maxLength(MESOS_LIMITS.agents, `at most ${MESOS_LIMITS.agents} agents`),
        ),
      ),
      refuse_s: refuse,
    },
  ),
  defineActionSchema(
    'revive',
    'Makes the master send offers to a framework again, including resources that the framework declined earlier.',
    { framework: frameworkName },
  ),
  defineActionSchema(
    'suppress',
    'Makes the master stop sending offers to a framework until the framework asks for them again.',
    { framework: frameworkName },
  ),
  defineActionSchema('configure', 'Changes how a framework answers future offers.', {
    framework: frameworkName,
    refuse_s: refuse,
    suppresses: optionalField(
      'If true, the framework asks the master to stop sending offers while it has no waiting tasks.',
      v.boolean('true or false'),
    ),
  }),
  defineActionSchema('finish', 'Finishes a running task immediately.', {
    framework: frameworkName,
    task: withDescription('The name of the task.', taskName),
  }),
  defineActionSchema(
    'setWeight',
    'Changes the weight of a role (a group of frameworks), which determines its share of the cluster.',
    { role, weight },
  ),
  defineActionSchema(
    'setQuota',
    'Reserves resources for a role (a group of frameworks). It can also set the maximum that the role may hold.',
    quotaFields,
  ),
  defineActionSchema('failMaster', 'Crashes the leading master.', {}),
  defineActionSchema(
    'allocate',
    'Makes the master offer the free resources now, without waiting for its next regular round of offers.',
    {},
  ),
] as const

export const mesosActionSchema = v.variant('do', [...ownActions, ...commonActionSchemas(nodeName)])

export type MesosConfig = v.InferOutput<typeof mesosConfigSchema>
export type MesosAction = LabAction<v.InferOutput<(typeof ownActions)[number]>>
/** An action before validation has added its defaults. */
export type MesosActionInput = LabAction<v.InferInput<(typeof ownActions)[number]>>
export type MesosScenario = Scenario<MesosConfig, MesosAction>
export type AllocationModuleName = MesosConfig['allocator']
export type SchedulerArchitecture = MesosConfig['scheduler']
export type QuotaConfig = NonNullable<MesosConfig['quota']>[number]
export type MesosAgentConfig = v.InferOutput<typeof agent>
export type FrameworkConfig = v.InferOutput<typeof mesosFrameworkSchema>
export type MesosTaskConfig = v.InferOutput<typeof task>
