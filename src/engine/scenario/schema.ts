import * as v from 'valibot'
import type { LatencyDistribution } from '../network/latency.ts'
import { DEFAULT_NETWORK } from '../network/network.ts'
import { COMPARISONS } from './comparisons.ts'
import { SCENARIO_SCHEMA_VERSION } from './scenario.ts'
import {
  isObject,
  optionalField,
  strictObjectSchema,
  unionSchemaWithOptionSelector,
  withDescription,
} from './schemaHelpers.ts'

/** The maximum number of actions in a scenario, of nodes in a list, and of characters in a text field. */
export const SCENARIO_LIMITS = { actions: 10_000, nodes: 1_000_000, text: 2_000 } as const

const MAX_FORM_TEXT_LENGTH = 20_000

/** Returns a schema for an integer in a range. All of its errors have the same message. */
export function integerSchema(min: number, max: number, noun = 'an integer') {
  const expected = `${noun} from ${min} to ${max}`
  return v.pipe(v.number(expected), v.integer(expected), v.minValue(min, expected), v.maxValue(max, expected))
}

/** Returns a schema for a finite number from `min` to `max`. */
export function numberSchema(min: number, max = 1e9) {
  const expected = `a number from ${min} to ${max}`
  return v.pipe(v.number(expected), v.finite(expected), v.minValue(min, expected), v.maxValue(max, expected))
}

/** Returns a schema for a string of at most `max` characters. */
export const textSchema = (max: number) => v.pipe(v.string(), v.maxLength(max, `at most ${max} characters`))

/** Returns a schema for a list of at most `max` items. `noun` is the plural for the items in the error message. */
export function limitedListSchema<Item extends v.GenericSchema>(item: Item, max: number, noun: string) {
  return v.pipe(v.array(item), v.maxLength(max, `at most ${max} ${noun}`))
}

const probability = numberSchema(0, 1)
const positive = v.pipe(
  v.number('a number above 0'),
  v.gtValue(0, 'a number above 0'),
  v.maxValue(1e9, 'a number up to 1e9'),
)

type Fields = Record<string, v.GenericSchema>

const uniform = {
  kind: v.literal('uniform'),
  min: withDescription('The shortest delay in milliseconds.', numberSchema(0)),
  max: withDescription('The longest delay in milliseconds.', numberSchema(0)),
}
const exponential = {
  kind: v.literal('exponential'),
  mean: withDescription('The mean delay in milliseconds.', positive),
}
const pareto = {
  kind: v.literal('pareto'),
  xm: withDescription('The minimum delay in milliseconds.', positive),
  alpha: withDescription(
    'The shape of the distribution. A smaller value makes very long delays more likely.',
    positive,
  ),
}
const weight = withDescription(
  'How often this distribution is chosen, relative to the other distributions in the mixture.',
  positive,
)
const parts = v.pipe(
  v.array(
    v.variant('kind', [
      strictObjectSchema({ weight, ...uniform }),
      strictObjectSchema({ weight, ...exponential }),
      strictObjectSchema({ weight, ...pareto }),
    ]),
  ),
  v.minLength(1, 'at least one distribution'),
  v.maxLength(100, 'at most 100 distributions'),
  v.description('The distributions that make up the mixture.'),
)

/** A delay in milliseconds, or a distribution of delays. */
export const latencySchema = v.pipe(
  unionSchemaWithOptionSelector(
    [
      withDescription('A constant delay in milliseconds.', numberSchema(0, 1e7)),
      v.variant('kind', [
        withDescription(
          'A uniform distribution: every delay between min and max is equally likely.',
          strictObjectSchema(uniform),
        ),
        withDescription(
          'An exponential distribution: many short delays and a few long ones.',
          strictObjectSchema(exponential),
        ),
        withDescription(
          'A Pareto distribution: a few delays are far longer than the rest.',
          strictObjectSchema(pareto),
        ),
        withDescription(
          'A mixture: each delay is drawn from one of several distributions.',
          strictObjectSchema({ kind: v.literal('mixture'), parts }),
        ),
      ]),
    ],
    'a number of milliseconds, or a distribution (uniform, exponential, pareto, mixture)',
    (value) => (typeof value === 'number' ? 0 : isObject(value) ? 1 : undefined),
  ),
  v.check((latency) => isInOrder(latency), 'a min that is not greater than max'),
)

function isInOrder(latency: LatencyDistribution): boolean {
  if (typeof latency === 'number') return true
  if (latency.kind === 'mixture') return latency.parts.every(isInOrder)
  return latency.kind !== 'uniform' || latency.min <= latency.max
}

/** The schema of an event name or milestone id. The limit leaves space for a message kind and two node names. */
const nameSchema = textSchema(300)

const commonActionFields = {
  at_ms: optionalField(
    'The simulated time at which the action starts. By default, it starts when the previous action has finished. If at_step is also given, the action happens after that step, and the clock first advances to this time.',
    numberSchema(0),
  ),
  at_step: optionalField(
    'The number of a step in the run. The action happens right after that step, even if messages are still in flight.',
    integerSchema(0, 10_000_000),
  ),
  at_event: optionalField(
    'The action happens right after this event. For example, "notify 50>58 #2" is the arrival of the second notify message from node 50 at node 58. If at_step selects a different step, at_event is used.',
    nameSchema,
  ),
  mark: optionalField(
    'A name for this action, such as "N3 recovers". The app’s timeline shows the name at the step in which the action starts.',
    textSchema(60),
  ),
  mark_id: optionalField(
    'The name by which a key step (a step at which a lecture stops) refers to this action. By default, it is the text of the field "mark". Set it if you want to reword that text without editing the key steps.',
    nameSchema,
  ),
  with_previous: optionalField(
    'If true, the user added this action together with the one before it in Build your own, so Undo removes both.',
    v.boolean(),
  ),
  omitted: optionalField(
    'If true, the action does not run. A change during a lecture sets this field on the later actions.',
    v.boolean(),
  ),
}

type Schema = v.GenericSchema

/** Returns the schema of one action: its `do` value, its own fields and the common fields. */
export function defineActionSchema<D extends string, F extends Fields>(name: D, meaning: string, ownFields: F) {
  return withDescription(meaning, strictObjectSchema({ do: v.literal(name), ...ownFields, ...commonActionFields }))
}

/** Returns the schemas of the actions that all labs support. `address` is the lab's schema for a node address. */
export function commonActionSchemas<A extends Schema, B extends Schema = A>(address: A, target: A | B = address) {
  const message = withDescription(
    'The id of a message in flight, as printed by the command "clusterscope trace".',
    integerSchema(1, Number.MAX_SAFE_INTEGER, 'a message id'),
  )
  const message_name = optionalField(
    'The message’s kind, sender and receiver, such as "write alice>N3". Used if the id does not match.',
    nameSchema,
  )
  const node = withDescription('The node that the action applies to.', target)
  const group = limitedListSchema(address, SCENARIO_LIMITS.nodes, 'nodes')
  const groups = limitedListSchema(group, 1000, 'groups')
  return [
    defineActionSchema('crash', 'Crashes a node. Its timers are canceled, and it stays down until it recovers.', {
      node,
    }),
    defineActionSchema('fire', 'Fires one of the node’s timers immediately.', {
      node,
      timer: withDescription(
        'The timer to fire, such as `{"kind": "heartbeat"}` for a Raft leader. You rarely write this action yourself: the model checker uses it to replay a run that it found.',
        v.record(textSchema(60), v.union([v.string(), v.number()])),
      ),
    }),
    defineActionSchema(
      'recover',
      'Restarts a crashed node with the state that it had before the crash. In your own protocol, only the durable fields keep their values. A cloud tier’s replica loses its cache.',
      { node },
    ),
    defineActionSchema('partition', 'Partitions the network, so that messages are delivered only within a group.', {
      groups: withDescription(
        'Two nodes can communicate if a group contains both. Groups may overlap. A node in no group is isolated.',
        groups,
      ),
    }),
    defineActionSchema('heal', 'Ends the network partition.', {}),
    defineActionSchema('steady', 'Stops random message loss and duplication for the rest of the run.', {}),
    defineActionSchema('advance', 'Advances the simulated clock before the next action.', {
      seconds: withDescription('The amount of simulated time, in seconds.', numberSchema(0, 1e6)),
    }),
    defineActionSchema('deliver', 'Delivers a message immediately.', { message, message_name }),
    defineActionSchema('drop', 'Drops a message, so that it never arrives.', { message, message_name }),
    defineActionSchema('duplicate', 'Duplicates a message, so that it arrives twice.', { message, message_name }),
    defineActionSchema('delay', 'Delays a message.', {
      message,
      message_name,
      ms: withDescription('The extra delay in milliseconds.', numberSchema(0, 1e7)),
    }),
  ] as const
}

const checkPathSchema = withDescription(
  'The path of a field in the result of the run, such as "nodes.50.successor". List items are selected by id, name or index, or by "last".',
  textSchema(200),
)

const expectedValueSchema = withDescription(
  'The expected value. A number is compared only up to the last decimal place that you write.',
  v.union(
    [v.null(), v.boolean(), v.number(), textSchema(SCENARIO_LIMITS.text), v.array(v.unknown())],
    'a value or a list of values',
  ),
)

const comparisonFields = {
  path: checkPathSchema,
  equals: v.optional(expectedValueSchema),
  at_least: optionalField('The smallest number that passes.', v.number()),
  at_most: optionalField('The largest number that passes.', v.number()),
  below: optionalField('Only a smaller number passes.', v.number()),
  includes: optionalField('Items that the list must have, in any order.', v.array(v.unknown())),
}

const hasOneComparison = <Check extends object>() =>
  v.check<Check, string>(
    (check) => COMPARISONS.filter((name) => name in check).length === 1,
    'exactly one of "equals", "at_least", "at_most", "below" and "includes"',
  )

/** A goal can have many solutions, so its checks can also compare and count. */
export const goalCheckListSchema = (meaning: string, minimum = 1) =>
  checkListSchema(
    v.pipe(
      strictObjectSchema({
        ...comparisonFields,
        where: optionalField(
          'Counts the items of the list that pass these checks, and compares that count. Their paths start at the item.',
          limitedListSchema(v.pipe(strictObjectSchema(comparisonFields), hasOneComparison()), 20, 'checks'),
        ),
      }),
      hasOneComparison(),
    ),
    meaning,
    minimum,
  )

export const runResultCheckListSchema = (meaning: string, minimum = 1) =>
  checkListSchema(strictObjectSchema({ path: checkPathSchema, equals: expectedValueSchema }), meaning, minimum)

const checkListSchema = <Check extends v.GenericSchema>(check: Check, meaning: string, minimum: number) =>
  withDescription(
    meaning,
    v.pipe(v.array(check), v.minLength(minimum, 'at least one check'), v.maxLength(20, 'at most 20 checks')),
  )

const subjectList = <Item extends v.GenericSchema>(item: Item) => limitedListSchema(item, 100, 'subjects')

export const keyStepSchema = strictObjectSchema({
  at: withDescription(
    'The step at which the lecture stops. Write "start", "end", a message such as "notify 50>58" (the notify message from node 50 arrives at node 58), or the mark_id that the command "clusterscope trace" prints for the step.',
    nameSchema,
  ),
  label: optionalField('A short name for the key step, shown on the timeline.', textSchema(40)),
  claim: withDescription(
    'The headline of the key step. Write `*phrase*` to highlight a phrase, and `[N3]` to draw node N3. Asterisks and brackets that touch a word, as in `2*f+1` and `a[50]`, are text.',
    textSchema(200),
  ),
  check: runResultCheckListSchema(
    'Conditions that the run must meet for the headline to be true. If a condition is not met, the headline is not shown.',
  ),
  subjects: optionalField(
    'The things that the figure emphasizes. If omitted, they are guessed from the English headline.',
    strictObjectSchema({
      nodes: optionalField('Nodes, the most important first.', subjectList(v.union([v.number(), textSchema(200)]))),
      keys: optionalField('Keys, such as a word of a word count.', subjectList(textSchema(200))),
      parts: optionalField('Other parts of the figure, such as "map 0" or "barrier".', subjectList(textSchema(200))),
    }),
  ),
  question: optionalField('A question that the lecturer can ask the class at this key step.', textSchema(200)),
  notes: optionalField('Speaker notes, which the audience does not see.', textSchema(SCENARIO_LIMITS.text)),
  show: optionalField(
    'The parts of the screen to switch on (true) or off (false): "pseudocode", "table", "beliefs" (in the core topics), or the name of a layer of the figure.',
    v.pipe(v.record(textSchema(40), v.boolean()), v.maxEntries(20, 'at most 20 parts')),
  ),
  in_flight: optionalField('If true, the key step stops while its message is still in flight.', v.boolean()),
  logical_time: optionalField(
    'Shows the logical time diagram in place of the figure.',
    strictObjectSchema({
      timestamps: withDescription('The timestamps beside the events.', v.picklist(['none', 'lamport', 'vector'])),
      events: optionalField(
        'The letters of one or two events to choose, such as ["i", "k"].',
        limitedListSchema(textSchema(3), 2, 'events'),
      ),
      cut: optionalField(
        'For each node from top to bottom, the number of its events inside the cut.',
        limitedListSchema(integerSchema(0, 1e6), 128, 'numbers'),
      ),
    }),
  ),
})

const goal = strictObjectSchema({
  says: withDescription('The goal of the challenge, in one sentence.', textSchema(200)),
  parts: withDescription(
    'The conditions that must hold at the end of the run. Each is checked separately.',
    v.pipe(
      v.array(
        strictObjectSchema({
          says: withDescription('A short description of the condition.', textSchema(100)),
          check: goalCheckListSchema('The checks that decide whether the condition is met.'),
          ever: optionalField(
            'If true, the condition is met if it holds at any step of the run, not only at the end.',
            v.boolean(),
          ),
        }),
      ),
      v.minLength(1, 'at least one condition'),
      v.maxLength(10, 'at most 10 conditions'),
    ),
  ),
})

/** Returns the schemas of the challenge fields. `step` is the lab's action schema. */
function challengeFields<Step extends Schema>(step: Step) {
  const { options } = step as unknown as { options: { entries: { do: { literal: string } } }[] }
  const verbs = options.map(({ entries }) => entries.do.literal)
  const allowance = strictObjectSchema({
    do: withDescription('The kind of action that the student may use.', v.picklist(verbs)),
    times: optionalField('How many times the student may use the action.', integerSchema(1, 100), 1),
    nodes: optionalField(
      'The nodes that the action may be applied to. By default, any node.',
      limitedListSchema(v.union([v.string(), v.number()], 'the name of a node'), 100, 'nodes'),
    ),
  })
  return {
    goal: optionalField(
      'Turns the scenario into a challenge: the student must reach this goal with their own moves.',
      goal,
    ),
    allowed: optionalField(
      'The moves that are allowed in a challenge. By default, all moves are allowed.',
      v.pipe(
        v.array(allowance),
        v.minLength(1, 'at least one allowed move'),
        v.maxLength(20, 'at most 20 allowed moves'),
      ),
    ),
    hints: optionalField(
      'Hints for a student who is stuck. They are revealed one at a time.',
      limitedListSchema(textSchema(300), 10, 'hints'),
    ),
    solution: optionalField(
      'One of the shortest solutions: a list of actions that reach the goal. In each action, at_step is the number of the step after which the action happens.',
      v.pipe(v.array(step), v.minLength(1, 'at least one action'), v.maxLength(20, 'at most 20 actions')),
    ),
  }
}

/** The name of a file in `public/scenarios`. */
const BUILT_IN_NAME = /^[a-z0-9][a-z0-9-]{0,99}$/

/** Builds a lab's scenario schema from the schemas of its configuration and its actions. */
export function scenarioSchema<L extends string, Config extends Schema, Step extends Schema>(
  lab: L,
  config: Config,
  step: Step,
) {
  const network = strictObjectSchema({
    latency_ms: optionalField(
      'The one-way delay of each message.',
      latencySchema,
      DEFAULT_NETWORK.latency_ms as number,
    ),
    loss: optionalField('The probability that a message is lost.', probability, DEFAULT_NETWORK.loss),
    duplication: optionalField(
      'The probability that a message is duplicated.',
      probability,
      DEFAULT_NETWORK.duplication,
    ),
    fifo: optionalField(
      'If true, the messages from one node to another arrive in the order in which they were sent. By default, a message may overtake an earlier message. Only the lab "custom" supports this field.',
      v.boolean(),
    ),
  })
  const expectation = strictObjectSchema({
    property: withDescription('The name of one of the lab’s invariants.', textSchema(80)),
    outcome: withDescription(
      'The expected status of the invariant at the end of the run: "holds" (true), "violated" (false) or "undecided" (unknown). If the invariant has nothing to check, for example in a run without reads, both "holds" and "undecided" are accepted.',
      v.picklist(['holds', 'violated', 'undecided']),
    ),
  })
  return strictObjectSchema({
    $schema: optionalField('The JSON Schema of this format, for editors.', v.string()),
    schema: withDescription('The version of the file format.', v.literal(SCENARIO_SCHEMA_VERSION)),
    lab: withDescription('The lab that runs this scenario.', v.literal(lab)),
    title: withDescription('The title shown in menus.', textSchema(120)),
    summary: optionalField(
      'A one-paragraph description, shown in About this run.',
      textSchema(SCENARIO_LIMITS.text),
      '',
    ),
    basedOn: optionalField(
      'If this scenario is an edited copy of a built-in scenario, the name of the original.',
      v.pipe(v.string(), v.regex(BUILT_IN_NAME, 'the name of a built-in scenario')),
    ),
    own_lesson: optionalField(
      'The page sets this field when you run a lesson with “Use my numbers”. It does not change the run.',
      strictObjectSchema({
        name: withDescription(
          'The name of the built-in lesson.',
          v.pipe(v.string(), v.regex(BUILT_IN_NAME, 'the name of a built-in scenario')),
        ),
        values: withDescription(
          'The text of each field of the form, by the field’s name.',
          v.pipe(v.record(textSchema(40), textSchema(MAX_FORM_TEXT_LENGTH)), v.maxEntries(40, 'at most 40 fields')),
        ),
      }),
    ),
    seed: optionalField(
      'The random seed. The same seed always gives the same run.',
      integerSchema(0, Number.MAX_SAFE_INTEGER),
      1,
    ),
    network: optionalField('The latency, loss, duplication and order of messages.', network, {}),
    config: withDescription('The initial configuration of the system.', config),
    actions: withDescription(
      'The actions to perform, in order. An action without a time starts when the previous one has finished.',
      limitedListSchema(step, SCENARIO_LIMITS.actions, 'actions'),
    ),
    without: optionalField(
      'Turns off lines of the algorithm’s pseudocode, to show why they are needed. Name each line by its id, such as "vote.once" in Raft.',
      limitedListSchema(textSchema(60), 100, 'lines'),
    ),
    instead: optionalField(
      'The pseudocode lines to replace. Each key is the id of a line, and its value names a built-in replacement. For example, "put.wait" with the value "oneLess" makes a quorum write wait for one acknowledgment too few.',
      v.record(textSchema(60), textSchema(60)),
    ),
    may: optionalField(
      'Extra actions for the model checker, which searches many runs for a violated invariant. It may try these actions at any time and any number of times.',
      limitedListSchema(step, 100, 'actions'),
    ),
    until_ms: optionalField(
      'The simulated time at which the run ends. By default, the run ends when no work is left.',
      numberSchema(0),
    ),
    choices: optionalField(
      'Sets the results of the first random choices that nodes make, so that a run can be replayed. Options are numbered from 0. For example, [0, 2] selects the first option of the first choice and the third option of the second choice. Later choices depend on the seed.',
      limitedListSchema(integerSchema(0, 1_000_000), SCENARIO_LIMITS.actions, 'choices'),
    ),
    expect: optionalField(
      'The expected status of invariants at the end of the run. If an invariant ends with another status, the command line exits with status 1.',
      limitedListSchema(expectation, 100, 'expectations'),
      [],
    ),
    beats: optionalField(
      'The key steps: the moments at which a lecture stops, in order.',
      limitedListSchema(keyStepSchema, 50, 'key steps'),
    ),
    changed_at_step: optionalField(
      'The first step that differs from the run for which the key steps were written. From this step onward, their headlines, questions and notes are not shown. The page sets this field when you change a run.',
      integerSchema(0, Number.MAX_SAFE_INTEGER),
    ),
    ...challengeFields(step),
  })
}
