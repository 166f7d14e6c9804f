import type { Bounds, Exploring } from '../explore/exploring.ts'
import type { PropertySuite } from '../explore/property.ts'
import type { Instruction } from '../kernel/instruction.ts'
import type { RandomStream } from '../kernel/random.ts'
import type { Address, Behaviour, Sentence } from '../kernel/role.ts'
import type { StepEvent } from '../kernel/tap.ts'
import type { LiveWorld, Operation, World } from '../kernel/world.ts'
import type { Fault } from '../scenario/fault.ts'
import type { ScenarioFormat } from '../scenario/parse.ts'
import type { Action, Scenario } from '../scenario/scenario.ts'
import type { InvariantMonitors } from './invariantMonitor.ts'

/** A run of lines of pseudo-code, as the listing shows it. */
export interface Procedure {
  readonly name: string
  /** Its head, such as `n.stabilize()`. */
  readonly signature: string
  readonly lines: readonly ListingLine[]
}

export interface ListingLine {
  /** What `Note.line` calls it: `procedure.name`. */
  readonly id: string
  readonly indent: number
  readonly text: string
}

/** Work that is still undone when nothing goes on by itself any more. */
export interface Stuck {
  /** What waits, and for what: "8 does not know 10 yet". */
  readonly says: Sentence
  /** What would set it going again; absent where nothing can. */
  readonly remedy?: {
    /** What a button says: "Stabilize 8". */
    readonly label: string
    /** Done in this order, each when the one before has settled. */
    readonly actions: readonly Action[]
  }
}

/**
 * A protocol as the runner, the recorder and the views need it: the roles, and how a scenario's words become
 * nodes and instructions. `S` is a node's state, `M` a message, `T` a timer, `C` a command.
 */
export interface Protocol<S, M, T, C> {
  readonly lab: string
  readonly suite: PropertySuite<S>
  /** Cheap step-by-step checks of invariants, for runs that are not recorded. */
  monitors?(world: LiveWorld<S>): InvariantMonitors
  /** Fields of a node's state that only say what it waits for: a change of one is not what a step is about. */
  readonly bookkeeping?: readonly string[]
  /** Display names of the fields of node states, at any depth, such as `votedFor` → "voted for". */
  readonly fieldLabels?: Readonly<Record<string, string>>
  /** A crash or a recovery may name a machine, which is no node: `instructions` says which nodes that means. */
  readonly hasMachines?: true
  /** The pseudo-code of a variant of the protocol. */
  listing(scenario: Scenario): readonly Procedure[]
  /** What a user can set, by name, each in words such as `W = 3`: so an edited run says what it is. */
  parameters?(scenario: Scenario): Readonly<Record<string, string>>
  /** The code of the nodes. */
  behaviour(scenario: Scenario): Behaviour<S, M, T, C>
  /** The nodes that exist at the start, in the order in which they are created. */
  population(scenario: Scenario, workload: RandomStream): Iterable<readonly [Address, S]>
  /** What the nodes do by themselves at the start, before the first action: one step each, in this order. */
  opening?(scenario: Scenario, world: World<S>): Iterable<Instruction<C>>
  /**
   * What an action of the lab's own makes happen, in order. Each instruction is asked for when the one before has
   * been given, so a generator sees the world as it is then, and many rounds take no memory.
   */
  instructions(action: Action, world: World<S>, scenario: Scenario): Iterable<Instruction<C>>
  /** Why an action cannot be done in the world as it is; empty when it can. Its shape has been checked. */
  objections?(action: Action, world: World<S>): readonly Fault[]
  /**
   * Whether an action that is due now finds nothing to act on, such as an answer without an offer. Undefined means the
   * default: an action is skipped if it causes no step.
   */
  skipsAction?(action: Action, world: World<S>): boolean | undefined
  /** What is worth remembering about an answer at the moment when it is given. */
  judge?(operation: Operation, world: LiveWorld<S>): unknown
  /**
   * What only an onlooker knows of an answer, at the end of the sentence that tells it: ", which is stale". Asked after
   * the step that gave it has been judged.
   */
  remark?(operation: Operation, world: World<S>): Sentence | undefined
  /** Whether the first release had no such timer: the numbers in its links do not count it. */
  isLater?(timer: T): boolean
  /** Whether a run that has settled must go on, because work is left that only background timers move. */
  unfinished?(world: World<S>): boolean
  /** Background work that starts only on demand. Asked whenever the run has settled, until it returns undefined. */
  whenSettled?(world: World<S>, scenario: Scenario): Instruction<C> | undefined
  /** Where things may never settle: whether the script waits no longer, so long after its last action. */
  givesUp?(world: World<S>, waited_us: number, scenario: Scenario): boolean
  /** What the script has told all nodes meanwhile, for one that recovers. */
  missedWhileDown?(node: Address, world: World<S>): readonly Instruction<C>[]
  /** What a run that has come to its end leaves undone, what matters most first; empty when all is done. */
  stuck?(world: World<S>, scenario: Scenario): readonly Stuck[]
  /** What an explorer should know that asks for a property, or for all, so that it looks at what matters. */
  exploring?(scenario: Scenario, property: string | undefined, bounds: Bounds): Exploring<S, M, T>
  /** What of the scenario's own made the run fail, from its end: it is told wherever the run stands. */
  ownFault?(end: World<S>): Stuck | undefined
  /** A message in the words of its capsule, such as `notify(50)`. */
  label(message: M): string
  /** The kind of milestone that ends the setup of a run. Derived key steps start at its first occurrence. */
  readonly lessonStartsAt?: string
  /** An event in a few words, where that a message arrives or a timer goes off says too little. */
  eventWords?(event: StepEvent): string | undefined
  /** What is told of a node that crashes, where there is more to say than that: who notices, and when. */
  crashMeans?(node: Address, world: World<S>): Sentence | undefined
  /** What the loss of a message means to its sender, as a clause; undefined where the sender will find out. */
  lossMeans?(message: M, from: Address): Sentence | undefined
  /** Whether the loss of a message is no news, because the like is sent again and again: stepping passes over it. */
  isLossRoutine?(message: M): boolean
  /** What a result says of the scenario itself, such as the names behind its numbers. */
  legend?(scenario: Scenario): Record<string, unknown>
  /** What the command line prints of the lab, with the field names in docs/scenarios.md. */
  result(world: World<S>): Record<string, unknown>
}

/** A protocol that has a lab: it can read its part of a scenario file, too. */
export interface LabProtocol<S, M, T, C> extends Protocol<S, M, T, C> {
  readonly format: ScenarioFormat
  /** How many steps a page records by itself, where they take little memory: a few hundred bytes each. */
  readonly recordedSteps?: number
}
