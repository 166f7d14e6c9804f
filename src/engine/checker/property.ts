import type { Milestone } from '../kernel/milestone.ts'
import type { StepEvent } from '../kernel/observer.ts'
import type { Address } from '../kernel/role.ts'
import type { RunningWorld, World } from '../kernel/world.ts'
import { findByName } from '../text/collections.ts'

/** The result of checking a property in one state. */
export interface PropertyVerdict {
  readonly holds: boolean
  /** The nodes or keys at which the property is false. */
  readonly where?: readonly Address[]
  /**
   * Set if the property is false but this is not a violation, because one of the property's assumptions is not met. The
   * text gives the reason.
   */
  readonly outside?: string
  /** The result is unknown, because there is nothing to check or the check would take too long. */
  readonly isUndecided?: true
  /**
   * Set if the result is unknown only because there is nothing to check, as in a run without reads. A scenario that
   * expects the property to hold accepts this verdict.
   */
  readonly isVacuous?: true
}

export const VERDICT_HOLDS: PropertyVerdict = { holds: true }

/** Returns a verdict that is neither a success nor a violation. `why` is a short reason, such as "no gets yet". */
export const undecidedVerdict = (why: string): PropertyVerdict => ({ holds: false, outside: why, isUndecided: true })

/** Returns the verdict of a property that has nothing to check, such as a property of reads in a run without reads. */
export const nothingToCheckVerdict = (why: string): PropertyVerdict => ({ ...undecidedVerdict(why), isVacuous: true })

export const VERDICT_UNDECIDED: PropertyVerdict = undecidedVerdict('undecided')

/**
 * A lab may offer several protocols. This is the verdict of a property that does not apply to the selected one. Results
 * omit such properties.
 */
export const VERDICT_NOT_APPLICABLE: PropertyVerdict = undecidedVerdict('does not apply to this protocol')

/**
 * The verdict between the steps of a simultaneous crash of several nodes. The simulator crashes one node per step, so
 * the intermediate states are artificial and are not checked.
 */
export const VERDICT_SKIPPED_DURING_MULTI_NODE_CRASH: PropertyVerdict = undecidedVerdict(
  'not checked while nodes are crashing',
)

export type PropertyOutcome = 'holds' | 'violated' | 'undecided'

export function outcomeOfVerdict({ holds, isUndecided }: PropertyVerdict): PropertyOutcome {
  if (isUndecided) return 'undecided'
  return holds ? 'holds' : 'violated'
}

/** Returns a verdict that holds if the list of offending nodes or keys is empty. */
export function createVerdictFromViolations(where: readonly Address[]): PropertyVerdict {
  return where.length === 0 ? VERDICT_HOLDS : { holds: false, where }
}

/** An invariant or liveness property of the whole system. It is evaluated after every step. */
export interface Property {
  /** The name that scenarios and results use, such as `OrderedRing`. */
  readonly name: string
  /** The name shown on the page. */
  readonly label: string
  /**
   * The failure in plain words, such as "The ring is broken". It replaces the label while the property is violated.
   */
  readonly violationLabel?: string
  /** A one-sentence definition of the property, with its source. */
  readonly meaning: string
  /** The noun for the entries of a verdict's `where`, such as "key". By default they are nodes. */
  readonly offenderNoun?: string
  /**
   * `always`: an invariant, which must hold in every state. `eventually`: a liveness property, which may be temporarily
   * false.
   */
  readonly kind: 'always' | 'eventually'
  /**
   * Marks an `eventually` property that must hold in every final state, in which only recoveries and new faults can
   * still happen. It needs a fully asynchronous search, which checks it together with the invariants.
   */
  readonly isEndCondition?: true
  /**
   * Makes an `eventually` property stricter for some configurations. If it returns true for a scenario's `config`, the
   * property must hold in every state, like an invariant.
   */
  readonly alwaysIn?: (config: unknown) => boolean
  /**
   * Whether the property stays violated once it is violated. If so, a run that ends without a violation needs no check
   * of earlier steps.
   */
  readonly isViolationPermanent?: true
}

/** A step that has changed the verdict of a property. */
export interface VerdictChange {
  readonly event: StepEvent
  /**
   * The most recent event that started or stopped a node, or partitioned or healed the network. It may be `event`
   * itself.
   */
  readonly topologyChange: StepEvent | undefined
  readonly config: unknown
  /** Whether the property with this name holds after the step. */
  holds(property: string): boolean
}

/** Chooses the milestone of a step, if it has one. */
export type MilestoneRule = (change: VerdictChange) => Milestone | undefined

/** Whether a verdict counts as a violation of the property in a run with this configuration. */
export function isPropertyViolated(
  { kind, alwaysIn }: Property,
  { holds, outside }: PropertyVerdict,
  config: unknown,
): boolean {
  return !holds && outside === undefined && (kind === 'always' || alwaysIn?.(config) === true)
}

/**
 * The properties of a protocol and the functions that check them. The properties are checked together, because they
 * read the same data.
 */
export interface PropertySuite<S> {
  readonly properties: readonly Property[]
  /** Returns the verdicts in the order of `properties`. */
  check(world: World<S>): readonly PropertyVerdict[]
  /** Returns the verdict of one property without evaluating the others. */
  checkProperty(world: World<S>, name: string): PropertyVerdict
  /** Creates a checker that follows a run step by step, for systems so large that checking the whole state is slow. */
  createIncrementalChecker?(world: RunningWorld<S>): IncrementalPropertyChecker
}

/**
 * Checks properties during a run, at a cost that depends only on what changed. It reports whether each property holds;
 * only `check` reports the offending nodes. Node states must not be mutated in place while it is in use.
 */
export interface IncrementalPropertyChecker {
  /** Called when a message is sent. */
  sent(message: unknown): void
  /** Called when a message is no longer in flight. */
  ended(message: unknown): void
  /** Returns the verdicts for the current state. They do not list the offending nodes. */
  verdicts(): readonly PropertyVerdict[]
}

/**
 * Creates a suite whose properties share their input. `survey` computes one summary of the system's state, and the
 * `check` function of each property receives this summary.
 */
export function createPropertySuite<S, V>(
  survey: (world: World<S>) => V,
  properties: readonly (Property & { readonly check: (survey: V) => PropertyVerdict })[],
  createIncrementalChecker?: (world: RunningWorld<S>) => IncrementalPropertyChecker,
): PropertySuite<S> {
  return {
    properties,
    ...(createIncrementalChecker === undefined ? {} : { createIncrementalChecker }),
    check(world) {
      const view = survey(world)
      return properties.map((property) => property.check(view))
    },
    checkProperty(world, name) {
      const property = findByName(properties, name)
      if (property === undefined) throw new Error(`Unknown invariant: ${name}`)
      return property.check(survey(world))
    },
  }
}
