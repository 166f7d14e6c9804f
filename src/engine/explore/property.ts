import type { Milestone } from '../kernel/milestone.ts'
import type { Address } from '../kernel/role.ts'
import type { StepEvent } from '../kernel/tap.ts'
import type { LiveWorld, World } from '../kernel/world.ts'

/** How a property stands in one state. */
export interface Verdict {
  readonly holds: boolean
  /** The nodes or keys that stand in its way, when it does not hold. */
  readonly where?: readonly Address[]
  /** Why it is no failure that it does not hold: what the property assumes is not the case yet. */
  readonly outside?: string
  /** Nobody can say whether it holds: there is nothing to judge, or to find out would take too long. */
  readonly isUndecided?: true
  /** It is undecided only because there is nothing to check, so it meets an expectation of `holds`. */
  readonly isVacuous?: true
}

export const HOLDS: Verdict = { holds: true }

/** Neither a claim that a property holds nor a failure; `why` in a few words, such as "no gets yet". */
export const undecided = (why: string): Verdict => ({ holds: false, outside: why, isUndecided: true })

/** The verdict on a statement about all keys, reads or nodes when there are none. */
export const vacuous = (why: string): Verdict => ({ ...undecided(why), isVacuous: true })

export const UNDECIDED: Verdict = undecided('undecided')

/** Of a property that belongs to another protocol of the same lab: results leave it out. */
export const NOT_APPLICABLE: Verdict = undecided('does not apply to this protocol')

/** While one action crashes many nodes, one step each: they fail at once, so there is no world in between. */
export const IN_BETWEEN: Verdict = undecided('not checked while nodes are crashing')

export type Outcome = 'holds' | 'violated' | 'undecided'

export function outcomeOf({ holds, isUndecided }: Verdict): Outcome {
  if (isUndecided) return 'undecided'
  return holds ? 'holds' : 'violated'
}

/** A verdict that holds when nothing stands in its way. */
export function holdsUnless(where: readonly Address[]): Verdict {
  return where.length === 0 ? HOLDS : { holds: false, where }
}

/** A statement about the whole world, evaluated after every step. */
export interface Property {
  /** The name that scenarios and results use, such as `OrderedRing`. */
  readonly name: string
  /** The words on screen. */
  readonly label: string
  /** What it says, in one sentence, with its source. */
  readonly meaning: string
  /** What the entries of a verdict's `where` are, such as "key". By default they are nodes. */
  readonly offenderNoun?: string
  /** `always`: a state without it is a failure. `eventually`: the protocol is still working towards it. */
  readonly kind: 'always' | 'eventually'
  /** Of a property that holds eventually: the runs in which it must always hold, by their configuration. */
  readonly alwaysIn?: (config: unknown) => boolean
  /** Once violated, it stays violated, so a run that ends without a violation needs no check of the earlier steps. */
  readonly isViolationPermanent?: true
  /** The milestone at a step that makes it hold again. */
  readonly restored?: Milestone | MilestoneRule
  /** The milestone at a step after which it no longer holds, unless the step has a milestone of its own. */
  readonly lost?: MilestoneRule
}

/** A step that has changed the verdict of a property. */
export interface VerdictChange {
  readonly event: StepEvent
  /** The latest event, up to this one, that started or stopped a node, or partitioned or healed the network. */
  readonly topologyChange: StepEvent | undefined
  readonly config: unknown
  /** Whether the property with this name holds after the step. */
  holds(property: string): boolean
}

/** Chooses the milestone of a step, if it has one. */
export type MilestoneRule = (change: VerdictChange) => Milestone | undefined

/** Whether it is a failure that a property stands so, in a run of this configuration. */
export function isBroken({ kind, alwaysIn }: Property, { holds, outside }: Verdict, config: unknown): boolean {
  return !holds && outside === undefined && (kind === 'always' || alwaysIn?.(config) === true)
}

/** The properties of a protocol, and how they are judged: all at once, because they look at the same things. */
export interface PropertySuite<S> {
  readonly properties: readonly Property[]
  /** The verdicts in the order of `properties`. */
  check(world: World<S>): readonly Verdict[]
  /** The verdict of one property, which looks at nothing else. */
  judge(world: World<S>, name: string): Verdict
  /** The same for a run that is recorded, where worlds are so large that to look at all of one takes long. */
  follow?(world: LiveWorld<S>): RunningJudge
}

/**
 * Judges a run as it goes on, at the cost of what has changed. It says how each property stands; which nodes stand in
 * the way, only `check` says. States must not change in place while it follows them.
 */
export interface RunningJudge {
  /** A message is on its way, or is not any more. */
  sent(message: unknown): void
  ended(message: unknown): void
  /** The verdicts on the world as it is now, without `where`. */
  verdicts(): readonly Verdict[]
}

/** A suite whose properties are all judged on one survey of the world. */
export function propertySuite<S, V>(
  survey: (world: World<S>) => V,
  properties: readonly (Property & { readonly check: (survey: V) => Verdict })[],
  follow?: (world: LiveWorld<S>) => RunningJudge,
): PropertySuite<S> {
  return {
    properties,
    ...(follow === undefined ? {} : { follow }),
    check(world) {
      const view = survey(world)
      return properties.map((property) => property.check(view))
    },
    judge(world, name) {
      const property = properties.find((one) => one.name === name)
      if (property === undefined) throw new Error(`Unknown invariant: ${name}`)
      return property.check(survey(world))
    },
  }
}
