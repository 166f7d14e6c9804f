import * as v from 'valibot'
import type { Latency } from '../network/latency.ts'
import { DEFAULT_NETWORK } from '../network/network.ts'
import { SCHEMA } from './scenario.ts'
import { about, choice, fields, isObject } from './shapes.ts'

/** The maximum number of actions in a scenario, of nodes in a list, and of characters in a text field. */
export const LIMITS = { actions: 10_000, nodes: 1_000_000, text: 2_000 } as const

/** Returns a schema for an integer in a range. All of its errors have the same message. */
export function integer(min: number, max: number, what = 'an integer') {
  const words = `${what} from ${min} to ${max}`
  return v.pipe(v.number(words), v.integer(words), v.minValue(min, words), v.maxValue(max, words))
}

/** Returns a schema for a finite number from `min` to `max`. */
export function atLeast(min: number, max = 1e9) {
  const words = `a number from ${min} to ${max}`
  return v.pipe(v.number(words), v.finite(words), v.minValue(min, words), v.maxValue(max, words))
}

const probability = atLeast(0, 1)
const positive = v.pipe(
  v.number('a number above 0'),
  v.gtValue(0, 'a number above 0'),
  v.maxValue(1e9, 'a number up to 1e9'),
)

type Fields = Record<string, v.GenericSchema>

const uniform = {
  kind: v.literal('uniform'),
  min: about('The shortest delay in milliseconds.', atLeast(0)),
  max: about('The longest delay in milliseconds.', atLeast(0)),
}
const exponential = {
  kind: v.literal('exponential'),
  mean: about('The mean delay in milliseconds.', positive),
}
const pareto = {
  kind: v.literal('pareto'),
  xm: about('The minimum delay in milliseconds.', positive),
  alpha: about('The shape of the distribution. A smaller value makes very long delays more likely.', positive),
}
const weight = about(
  'How often this distribution is chosen, relative to the other distributions in the mixture.',
  positive,
)
const parts = v.pipe(
  v.array(
    v.variant('kind', [
      fields({ weight, ...uniform }),
      fields({ weight, ...exponential }),
      fields({ weight, ...pareto }),
    ]),
  ),
  v.minLength(1, 'at least one distribution'),
  v.maxLength(100, 'at most 100 distributions'),
  v.description('The distributions that make up the mixture.'),
)

/** A delay in milliseconds, or a distribution of delays. */
export const latencySchema = v.pipe(
  choice(
    [
      about('A constant delay in milliseconds.', atLeast(0, 1e7)),
      v.variant('kind', [
        about('A uniform distribution: every delay between min and max is equally likely.', fields(uniform)),
        about('An exponential distribution: many short delays and a few long ones.', fields(exponential)),
        about('A Pareto distribution: a few delays are far longer than the rest.', fields(pareto)),
        about(
          'A mixture: each delay is drawn from one of several distributions.',
          fields({ kind: v.literal('mixture'), parts }),
        ),
      ]),
    ],
    'a number of milliseconds, or a distribution (uniform, exponential, pareto, mixture)',
    (value) => (typeof value === 'number' ? 0 : isObject(value) ? 1 : undefined),
  ),
  v.check((latency) => isInOrder(latency), 'a min that is not greater than max'),
)

function isInOrder(latency: Latency): boolean {
  if (typeof latency === 'number') return true
  if (latency.kind === 'mixture') return latency.parts.every(isInOrder)
  return latency.kind !== 'uniform' || latency.min <= latency.max
}

/** The limit is long enough for an event name, which has two node names and a kind. */
const name = v.pipe(v.string(), v.maxLength(300, 'at most 300 characters'))

export const actionFields = {
  at_ms: v.optional(
    about(
      'The simulated time at which the action starts. By default, it starts when the previous action has finished. If at_step is also given, the action happens after that step, and the clock first advances to this time.',
      atLeast(0),
    ),
  ),
  at_step: v.optional(
    about('The action happens right after this step, even if messages are still in flight.', integer(0, 10_000_000)),
  ),
  at_event: v.optional(
    about(
      'The name of the event that the action follows, such as "notify 50>58 #2". If this name and at_step disagree, the name is used.',
      name,
    ),
  ),
  mark: v.optional(
    about(
      'The label of a milestone that marks this action on the timeline.',
      v.pipe(v.string(), v.maxLength(60, 'at most 60 characters')),
    ),
  ),
  mark_id: v.optional(
    about(
      'The id that key steps use to refer to this action’s milestone. By default, the id is the milestone’s label.',
      name,
    ),
  ),
}

type Schema = v.GenericSchema

/** Returns the schema of one action: its `do` value, its own fields and the common fields. */
export function action<D extends string, F extends Fields>(name: D, meaning: string, own: F) {
  return about(meaning, fields({ do: v.literal(name), ...own, ...actionFields }))
}

/** Returns the schemas of the actions that all labs support. `address` is the lab's schema for a node address. */
export function commonActions<A extends Schema, B extends Schema = A>(address: A, whom: A | B = address) {
  const message = about(
    'The id of a message in flight, as shown in the trace.',
    integer(1, Number.MAX_SAFE_INTEGER, 'a message id'),
  )
  const message_name = v.optional(
    about(
      'The name of the message, made of its kind, sender, receiver and a running number. If the name and the message id disagree, the name is used.',
      name,
    ),
  )
  const node = about('The node that the action applies to.', whom)
  const group = v.pipe(v.array(address), v.maxLength(LIMITS.nodes, `at most ${LIMITS.nodes} nodes`))
  const groups = v.pipe(v.array(group), v.maxLength(1000, 'at most 1000 groups'))
  return [
    action('crash', 'Crashes a node. Its timers are canceled, and it stays down until it recovers.', {
      node,
    }),
    action('fail', 'Crashes a node. This is another name for the action "crash".', { node }),
    action('fire', 'Fires one of the node’s timers immediately.', {
      node,
      timer: about(
        'The timer to fire, such as `{"kind": "heartbeat"}` for a Raft leader. The model checker writes this field in counterexamples.',
        v.record(v.pipe(v.string(), v.maxLength(60, 'at most 60 characters')), v.union([v.string(), v.number()])),
      ),
    }),
    action('recover', 'Restarts a crashed node with the state that it had before the crash.', { node }),
    action('partition', 'Partitions the network, so that messages are delivered only within a group.', {
      groups: about(
        'Two nodes can communicate if a group contains both. Groups may overlap. A node in no group is isolated.',
        groups,
      ),
    }),
    action('heal', 'Ends the network partition.', {}),
    action('steady', 'Stops random message loss and duplication for the rest of the run.', {}),
    action('advance', 'Advances the simulated clock before the next action.', {
      seconds: about('The amount of simulated time, in seconds.', atLeast(0, 1e6)),
    }),
    action('deliver', 'Delivers a message immediately.', { message, message_name }),
    action('drop', 'Drops a message, so that it never arrives.', { message, message_name }),
    action('duplicate', 'Duplicates a message, so that it arrives twice.', { message, message_name }),
    action('delay', 'Delays a message.', {
      message,
      message_name,
      ms: about('The extra delay in milliseconds.', atLeast(0, 1e7)),
    }),
  ] as const
}

const text = (max: number) => v.pipe(v.string(), v.maxLength(max, `at most ${max} characters`))

const checks = (meaning: string) =>
  about(
    meaning,
    v.pipe(
      v.array(
        fields({
          path: about(
            'The path of a field in the result of the run, such as "nodes.50.successor". List items are selected by id, name or index.',
            text(200),
          ),
          equals: about(
            'The expected value. A number is compared only up to the last decimal place that you write.',
            v.union(
              [v.null(), v.boolean(), v.number(), text(LIMITS.text), v.array(v.unknown())],
              'a value or a list of values',
            ),
          ),
        }),
      ),
      v.minLength(1, 'at least one check'),
      v.maxLength(20, 'at most 20 checks'),
    ),
  )

const beat = fields({
  at: about(
    'The position of the key step: the id of a milestone such as "adopt(58, 50)", the name of an event such as "notify 50>58", "start" or "end".',
    name,
  ),
  label: v.optional(about('A short name for the key step, shown on the timeline.', text(40))),
  claim: about(
    'The headline of the key step. Write `*phrase*` to highlight a phrase, and `[N3]` to draw node N3.',
    text(200),
  ),
  check: checks(
    'Conditions that the run must meet for the headline to be true. If a condition is not met, the headline is not shown.',
  ),
  question: v.optional(about('A question that the lecturer can ask the class at this key step.', text(200))),
  notes: v.optional(about('Speaker notes, which the audience does not see.', text(LIMITS.text))),
})

const goal = fields({
  says: about('The goal of the challenge, in one sentence.', text(200)),
  parts: about(
    'The conditions that must hold at the end of the run. Each is checked separately.',
    v.pipe(
      v.array(
        fields({
          says: about('A short description of the condition.', text(100)),
          check: checks('The checks that decide whether the condition is met.'),
          ever: v.optional(
            about(
              'If true, the condition is met if it holds at any step of the run, not only at the end.',
              v.boolean(),
            ),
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
  const allowance = fields({
    do: about('The kind of action that the student may use.', v.picklist(verbs)),
    times: v.optional(about('How many times the student may use the action.', integer(1, 100)), 1),
    nodes: v.optional(
      about(
        'The nodes that the action may be applied to. By default, any node.',
        v.pipe(v.array(v.union([v.string(), v.number()], 'the name of a node')), v.maxLength(100, 'at most 100 nodes')),
      ),
    ),
  })
  return {
    goal: v.optional(
      about('Turns the scenario into a challenge: the student must reach this goal with their own moves.', goal),
    ),
    allowed: v.optional(
      about(
        'The moves that are allowed in a challenge. By default, all moves are allowed.',
        v.pipe(
          v.array(allowance),
          v.minLength(1, 'at least one allowed move'),
          v.maxLength(20, 'at most 20 allowed moves'),
        ),
      ),
    ),
    hints: v.optional(
      about(
        'Hints for a student who is stuck. They are revealed one at a time.',
        v.pipe(v.array(text(300)), v.maxLength(10, 'at most 10 hints')),
      ),
    ),
    solution: v.optional(
      about(
        'One of the shortest solutions: a list of actions that reach the goal. Each action gives its step in at_step.',
        v.pipe(v.array(step), v.minLength(1, 'at least one action'), v.maxLength(20, 'at most 20 actions')),
      ),
    ),
  }
}

/** The name of a file in `public/scenarios`. */
const BUILT_IN = /^[a-z0-9][a-z0-9-]{0,99}$/

/** Builds a lab's scenario schema from the schemas of its configuration and its actions. */
export function scenarioSchema<L extends string, Config extends Schema, Step extends Schema>(
  lab: L,
  config: Config,
  step: Step,
) {
  const network = fields({
    latency_ms: v.optional(
      about('The one-way delay of each message.', latencySchema),
      DEFAULT_NETWORK.latency_ms as number,
    ),
    loss: v.optional(about('The probability that a message is lost.', probability), DEFAULT_NETWORK.loss),
    duplication: v.optional(
      about('The probability that a message is duplicated.', probability),
      DEFAULT_NETWORK.duplication,
    ),
  })
  const expectation = fields({
    property: about('The name of one of the lab’s invariants.', text(60)),
    outcome: about(
      'The expected status of the invariant at the end of the run. If the invariant has nothing to check, for example in a run without reads, both "holds" and "undecided" are accepted.',
      v.picklist(['holds', 'violated', 'undecided']),
    ),
  })
  return fields({
    $schema: v.optional(about('The JSON Schema of this format, for editors.', v.string())),
    schema: about('The version of the file format.', v.literal(SCHEMA)),
    lab: about('The lab that runs this scenario.', v.literal(lab)),
    title: about('The title shown in the scenario picker.', text(120)),
    summary: v.optional(about('A one-paragraph description, shown in the scenario picker.', text(LIMITS.text)), ''),
    basedOn: v.optional(
      about(
        'If this scenario is an edited copy of a built-in scenario, the name of the original.',
        v.pipe(v.string(), v.regex(BUILT_IN, 'the name of a built-in scenario')),
      ),
    ),
    seed: v.optional(
      about('The random seed. The same seed always gives the same run.', integer(0, Number.MAX_SAFE_INTEGER)),
      1,
    ),
    network: v.optional(about('The latency, loss and duplication of messages.', network), {}),
    config: about('The initial configuration of the system.', config),
    actions: about(
      'The actions to perform, in order. An action without a time starts when the previous one has finished.',
      v.pipe(v.array(step), v.maxLength(LIMITS.actions, `at most ${LIMITS.actions} actions`)),
    ),
    without: v.optional(
      about(
        'The ids of pseudocode lines to disable.',
        v.pipe(v.array(text(60)), v.maxLength(100, 'at most 100 lines')),
      ),
    ),
    instead: v.optional(
      about(
        'The pseudocode lines to replace. Each key is the id of a line, and its value names the variant to run instead.',
        v.record(text(60), text(60)),
      ),
    ),
    may: v.optional(
      about(
        'Additional actions that the model checker may perform at any time and any number of times.',
        v.pipe(v.array(step), v.maxLength(100, 'at most 100 actions')),
      ),
    ),
    until_ms: v.optional(
      about('The simulated time at which the run ends. By default, the run ends when no work is left.', atLeast(0)),
    ),
    choices: v.optional(
      about(
        'Fixes the first random choices that nodes make. For example, [0, 2] selects the first option of the first choice and the third option of the second choice. Later choices depend on the seed.',
        v.pipe(v.array(integer(0, 1_000_000)), v.maxLength(LIMITS.actions, `at most ${LIMITS.actions} choices`)),
      ),
    ),
    expect: v.optional(
      about(
        'The expected status of invariants at the end of the run. If a result differs, the command exits with code 1.',
        v.pipe(v.array(expectation), v.maxLength(100, 'at most 100 expectations')),
      ),
      [],
    ),
    beats: v.optional(
      about(
        'The key steps: the moments at which a lecture stops, in order.',
        v.pipe(v.array(beat), v.maxLength(50, 'at most 50 key steps')),
      ),
    ),
    ...challengeFields(step),
  })
}
